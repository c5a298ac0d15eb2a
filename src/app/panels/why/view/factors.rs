//! Names and describes the possible causes in the *Why?* panel. Each is a [`Factor`]: a fault, a request or a setting,
//! such as a crash or a slow link. It consists of one or more actions, which are its `parts`.

use super::event::clause;
use crate::app::common::view::wording::{self, language};
use crate::cause::{Factor, Kind, Part, Premise};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::sim::{Action, Command, Groups, PPM, SyncMode};
use crate::text::Sentence;
use crate::{label, tr};

/// "a, b and c"
fn list(mut items: Vec<Sentence>) -> Sentence {
    let last = items.pop().unwrap_or_default();
    match items.into_iter().reduce(|list, next| tr!("answer-list", list = list, next = next)) {
        Some(list) => tr!("factor-and", list = list, last = last),
        None => last,
    }
}

/// A noun phrase for a factor that affects `nodes` and consists of `count` actions.
fn name(session: &Session, kind: Kind, nodes: ReplicaSet, count: usize) -> Sentence {
    let message = match kind {
        Kind::Crash => "factor-crash",
        Kind::Shutdown => "factor-shutdown",
        Kind::Pause => "factor-pause",
        Kind::Partition => "factor-partition",
        Kind::BlockedLinks => "factor-blocked-links",
        Kind::HeldMessage => "factor-held-message",
        Kind::MessageLoss => "factor-message-loss",
        Kind::Latency => "factor-latency",
        Kind::Clock => "factor-clock",
        Kind::SyncTime => "factor-sync-time",
        Kind::ApplyTime => "factor-apply-time",
        Kind::SnapshotTime => "factor-snapshot-time",
        Kind::DiskStall => "factor-disk-stall",
        Kind::SyncInterval => "factor-sync-interval",
        Kind::DataLoss => "factor-data-loss",
        Kind::DroppedMessages => "factor-dropped-messages",
        Kind::DelayedMessage => "factor-delayed-message",
        Kind::CancelledTask => "factor-cancelled-task",
        Kind::ForcedTimeout => "factor-forced-timeout",
        Kind::ChangedTimer => "factor-changed-timer",
        Kind::Transfer => "factor-transfer",
        Kind::Resignation => "factor-resignation",
        Kind::MembershipChange => "factor-membership-change",
    };
    tr!(message, nodes = wording::phrases(session).nodes(nodes), count = count)
}

/// Lists `factors` by name. One that shares its name with another of `all_causes` gets its event number.
pub(super) fn names(session: &Session, some: &[Factor], all: &[Factor]) -> Sentence {
    let nodes = some.iter().map(Factor::nodes).fold(ReplicaSet::default(), ReplicaSet::union);
    if some.len() > 1 && some.len() == nodes.len() as usize && some.iter().all(|it| it.kind == Kind::Crash) {
        return name(session, Kind::Crash, nodes, some.len());
    }
    let plain = |it: &Factor| name(session, it.kind, it.nodes(), it.parts.len());
    let unique = |factor: &Factor| {
        let is_shared = factor.step() > 0 && all.iter().any(|other| other != factor && plain(other) == plain(factor));
        if is_shared { tr!("factor-at-event", name = plain(factor), event = factor.step()) } else { plain(factor) }
    };
    list(some.iter().map(unique).collect())
}

/// Names the network links that a factor affects: "the links 1 → 2 and 1 ⇄ 3", or "all links".
fn links(session: &Session, factor: &Factor) -> Sentence {
    let mut all: Vec<(ReplicaId, ReplicaId)> = Vec::new();
    for link in factor.parts.iter().filter_map(Part::link) {
        if !all.contains(&link) {
            all.push(link);
        }
    }
    let link = |&(from, to): &(ReplicaId, ReplicaId)| {
        let is_two_way = all.contains(&(to, from));
        let message = if is_two_way { "factor-two-way" } else { "factor-one-way" };
        (!is_two_way || from <= to).then(|| {
            tr!(message, from = wording::short_node_name(session, from), to = wording::short_node_name(session, to))
        })
    };
    let shown: Vec<Sentence> = all.iter().filter_map(link).collect();
    if factor.parts.iter().any(|part| part.link().is_none()) {
        tr!("factor-all-links")
    } else {
        tr!("factor-links", count = shown.len(), links = list(shown))
    }
}

fn sides(session: &Session, groups: Groups) -> Sentence {
    let ids = || session.sim().ids();
    let side = |id| ids().filter(|&other| !groups.are_apart(id, other)).collect::<ReplicaSet>();
    let firsts = ids().filter(|&id| side(id).iter().next() == Some(id));
    list(firsts.map(|id| tr!("factor-side", nodes = wording::phrases(session).nodes(side(id)))).collect())
}

/// Says whom a factor affects, and how much.
pub(super) fn sentence(session: &Session, factor: &Factor) -> Sentence {
    let (say, action) = (wording::phrases(session), factor.parts[0].action);
    let (nodes, time) = (say.nodes(factor.nodes()), |us: u32| say.duration(us.into()));
    let state = match (action, factor.kind) {
        (Action::Command(Command::SetLink { conditions, .. }), Kind::MessageLoss) => {
            tr!("cause-loss-rate", percent = conditions.loss_ppm.div_ceil(PPM / 100), links = links(session, factor))
        }
        (Action::Command(Command::SetLink { conditions, .. }), _) => {
            tr!("cause-latency", duration = time(conditions.latency_max_us), links = links(session, factor))
        }
        (Action::SetDurations { durations, .. }, kind) => {
            let (message, us) = match kind {
                Kind::SyncTime if durations.sync_mode == SyncMode::Background => {
                    ("cause-background-sync-time", durations.sync_us)
                }
                Kind::SyncTime => ("cause-sync-time", durations.sync_us),
                Kind::ApplyTime => ("cause-apply-time", durations.apply_us),
                _ => ("cause-snapshot-time", durations.snapshot_us),
            };
            tr!(message, nodes = nodes, duration = time(us), entry_word = say.terminology.entry)
        }
        (Action::SetSyncInterval { interval_us, .. }, _) => {
            tr!("cause-sync-interval", nodes = nodes, duration = time(interval_us))
        }
        (_, Kind::BlockedLinks) => tr!("cause-blocked", links = links(session, factor)),
        (_, Kind::DroppedMessages) => {
            return tr!("cause-dropped", count = factor.parts.len(), links = links(session, factor));
        }
        (Action::Command(Command::Partition { groups }), _) => {
            return tr!("cause-partition", sides = sides(session, groups));
        }
        (Action::Command(_), Kind::Crash) => return tr!("cause-crash", node = language().who(action.place())),
        (Action::RestartFromBackup { replica }, _) => return tr!("cause-restored", node = language().who(replica)),
        (Action::RestartTruncated { replica, .. }, _) => {
            return tr!("cause-restarted-damaged", node = language().who(replica));
        }
        _ => return clause(wording::action_sentence(session, &action)),
    };
    let message = if factor.step() == 0 { "cause-from-start" } else { "cause-from-now" };
    tr!(message, state = state)
}

/// Says that a fault on several links or nodes has ended.
pub(super) fn repair(session: &Session, factor: &Factor) -> Sentence {
    let fault = name(session, factor.kind, factor.nodes(), factor.parts.len());
    match factor.kind {
        Kind::BlockedLinks => tr!("cause-links-restored", links = links(session, factor)),
        Kind::MessageLoss | Kind::Latency => tr!("cause-ends-on-links", fault = fault, links = links(session, factor)),
        _ => tr!("cause-reset", fault = fault),
    }
}

/// Describes a protocol setting that the explanation depends on, such as lease reads or a changed rule.
pub(super) fn premise(session: &Session, premise: Premise) -> Sentence {
    let protocol = &session.base().protocol;
    let timing = protocol.timing();
    let (interval, timeout) = (timing.idle_interval_ms, timing.idle_timeout_ms);
    let state = match premise {
        Premise::LocalReads => return tr!("cause-local-reads"),
        Premise::LeaseReads => return tr!("cause-lease-reads"),
        Premise::ChangedRules => {
            let quoted = wording::change_names(protocol).map(|name| label!("cause-rule", name = name));
            return tr!("cause-changed-rules", rules = wording::list(quoted));
        }
        Premise::IdleInterval if wording::words(session).pulls => {
            tr!("stall-fetch-wait", interval = interval, timeout = timeout)
        }
        Premise::IdleInterval => tr!("stall-heartbeats", interval = interval, timeout = timeout),
        Premise::TimeoutRange => {
            tr!("cause-timeout-range", min = timeout, max = timeout + timing.timeout_spread_ms.unwrap_or(0))
        }
    };
    tr!("cause-from-start", state = state)
}
