//! Names and describes the possible causes in the *Why?* panel. Each is a [`Factor`]: a fault, a request or a setting,
//! such as a crash or a slow link. It consists of one or more actions, which are its `parts`.

use crate::cause::{Factor, FactorKind, Part, Premise};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, Groups, PPM, SyncMode};
use crate::text::Sentence;
use crate::{label, tr};

/// "a, b and c"
fn join_with_and(mut items: Vec<Sentence>) -> Sentence {
    let last = items.pop().unwrap_or_default();
    match items.into_iter().reduce(|list, next| tr!("answer-list", list = list, next = next)) {
        Some(list) => tr!("factor-and", list = list, last = last),
        None => last,
    }
}

/// A noun phrase for a factor that affects `nodes` and consists of `action_count` actions.
fn factor_name(session: &Session, kind: FactorKind, nodes: ReplicaSet, action_count: usize) -> Sentence {
    let message_id = match kind {
        FactorKind::Crash => "factor-crash",
        FactorKind::Shutdown => "factor-shutdown",
        FactorKind::Pause => "factor-pause",
        FactorKind::Partition => "factor-partition",
        FactorKind::BlockedLinks => "factor-blocked-links",
        FactorKind::HeldMessage => "factor-held-message",
        FactorKind::MessageLoss => "factor-message-loss",
        FactorKind::Latency => "factor-latency",
        FactorKind::Clock => "factor-clock",
        FactorKind::SyncTime => "factor-sync-time",
        FactorKind::ApplyTime => "factor-apply-time",
        FactorKind::SnapshotTime => "factor-snapshot-time",
        FactorKind::DiskStall => "factor-disk-stall",
        FactorKind::SyncInterval => "factor-sync-interval",
        FactorKind::DataLoss => "factor-data-loss",
        FactorKind::DroppedMessages => "factor-dropped-messages",
        FactorKind::DelayedMessage => "factor-delayed-message",
        FactorKind::CancelledTask => "factor-cancelled-task",
        FactorKind::ForcedTimeout => "factor-forced-timeout",
        FactorKind::ChangedTimer => "factor-changed-timer",
        FactorKind::Transfer => "factor-transfer",
        FactorKind::Resignation => "factor-resignation",
        FactorKind::MembershipChange => "factor-membership-change",
    };
    tr!(message_id, nodes = wording::phrases(session).nodes(nodes), count = action_count)
}

/// Lists `factors` by name. One that shares its name with another of `all_causes` gets its event number.
pub(super) fn factor_names(session: &Session, factors: &[Factor], all_causes: &[Factor]) -> Sentence {
    let nodes = factors.iter().map(Factor::nodes).fold(ReplicaSet::default(), ReplicaSet::union);
    // Crashes of different nodes are named together, in one phrase that lists the nodes.
    if factors.len() > 1
        && factors.len() == nodes.len() as usize
        && factors.iter().all(|factor| factor.kind == FactorKind::Crash)
    {
        return factor_name(session, FactorKind::Crash, nodes, factors.len());
    }
    let short_name = |factor: &Factor| factor_name(session, factor.kind, factor.nodes(), factor.parts.len());
    let unambiguous_name = |factor: &Factor| {
        let is_ambiguous = factor.step() > 0
            && all_causes.iter().any(|other| other != factor && short_name(other) == short_name(factor));
        if is_ambiguous {
            tr!("factor-at-event", name = short_name(factor), event = factor.step())
        } else {
            short_name(factor)
        }
    };
    join_with_and(factors.iter().map(unambiguous_name).collect())
}

/// Names the network links that a factor affects: "the links 1 → 2 and 1 ⇄ 3", or "all links".
fn affected_links(session: &Session, factor: &Factor) -> Sentence {
    let mut directed_links: Vec<(ReplicaId, ReplicaId)> = Vec::new();
    for link in factor.parts.iter().filter_map(Part::network_link) {
        if !directed_links.contains(&link) {
            directed_links.push(link);
        }
    }
    let link = |&(from, to): &(ReplicaId, ReplicaId)| {
        let is_two_way = directed_links.contains(&(to, from));
        let message_id = if is_two_way { "factor-two-way" } else { "factor-one-way" };
        // A two-way link is in the list twice, but is named once.
        (!is_two_way || from <= to).then(|| {
            tr!(message_id, from = wording::short_node_name(session, from), to = wording::short_node_name(session, to))
        })
    };
    let link_names: Vec<Sentence> = directed_links.iter().filter_map(link).collect();
    // An action that names no link applies to the whole network.
    if factor.parts.iter().any(|part| part.network_link().is_none()) {
        tr!("factor-all-links")
    } else {
        tr!("factor-links", count = link_names.len(), links = join_with_and(link_names))
    }
}

/// Lists the nodes on each side of a partition.
fn partition_sides(session: &Session, groups: Groups) -> Sentence {
    let ids = || session.sim().ids();
    let side_of = |id| ids().filter(|&other| !groups.are_apart(id, other)).collect::<ReplicaSet>();
    let first_of_each_side = ids().filter(|&id| side_of(id).iter().next() == Some(id));
    join_with_and(
        first_of_each_side.map(|id| tr!("factor-side", nodes = wording::phrases(session).nodes(side_of(id)))).collect(),
    )
}

/// Says whom a factor affects, and how much.
pub(super) fn sentence(session: &Session, factor: &Factor) -> Sentence {
    let (phrases, action) = (wording::phrases(session), factor.parts[0].command);
    let (nodes, duration_text) =
        (phrases.nodes(factor.nodes()), |duration_us: u32| phrases.duration(duration_us.into()));
    // A lasting condition, such as a slow link, is completed below with when it began. A single event, such as a crash,
    // returns its sentence at once.
    let condition = match (action, factor.kind) {
        (Command::SetLink { conditions, .. }, FactorKind::MessageLoss) => {
            tr!(
                "cause-loss-rate",
                percent = conditions.loss_ppm.div_ceil(PPM / 100),
                links = affected_links(session, factor)
            )
        }
        (Command::SetLink { conditions, .. }, _) => {
            tr!(
                "cause-latency",
                duration = duration_text(conditions.latency_max_us),
                links = affected_links(session, factor)
            )
        }
        (Command::SetDurations { durations, .. }, kind) => {
            let (message_id, duration_us) = match kind {
                FactorKind::SyncTime if durations.sync_mode == SyncMode::Background => {
                    ("cause-background-sync-time", durations.sync_us)
                }
                FactorKind::SyncTime => ("cause-sync-time", durations.sync_us),
                FactorKind::ApplyTime => ("cause-apply-time", durations.apply_us),
                _ => ("cause-snapshot-time", durations.snapshot_us),
            };
            tr!(
                message_id,
                nodes = nodes,
                duration = duration_text(duration_us),
                entry_word = phrases.terminology().entry
            )
        }
        (Command::SetSyncInterval { interval_us, .. }, _) => {
            tr!("cause-sync-interval", nodes = nodes, duration = duration_text(interval_us))
        }
        (_, FactorKind::BlockedLinks) => tr!("cause-blocked", links = affected_links(session, factor)),
        (_, FactorKind::DroppedMessages) => {
            return tr!("cause-dropped", count = factor.parts.len(), links = affected_links(session, factor));
        }
        (Command::Partition { groups }, _) => {
            return tr!("cause-partition", sides = partition_sides(session, groups));
        }
        (Command::Crash { .. }, _) => return tr!("cause-crash", node = language().who(action.place())),
        (Command::RestartFromBackup { replica }, _) => return tr!("cause-restored", node = language().who(replica)),
        (Command::RestartTruncated { replica, .. }, _) => {
            return tr!("cause-restarted-damaged", node = language().who(replica));
        }
        _ => return wording::action_sentence(session, &action).to_clause(),
    };
    let message_id = if factor.step() == 0 { "cause-from-start" } else { "cause-from-now" };
    tr!(message_id, state = condition)
}

/// Says that a fault on several links or nodes has ended.
pub(super) fn repair_sentence(session: &Session, factor: &Factor) -> Sentence {
    let fault_name = factor_name(session, factor.kind, factor.nodes(), factor.parts.len());
    match factor.kind {
        FactorKind::BlockedLinks => tr!("cause-links-restored", links = affected_links(session, factor)),
        FactorKind::MessageLoss | FactorKind::Latency => {
            tr!("cause-ends-on-links", fault = fault_name, links = affected_links(session, factor))
        }
        _ => tr!("cause-reset", fault = fault_name),
    }
}

/// Describes a protocol setting that the explanation depends on, such as lease reads or a changed rule.
pub(super) fn premise_sentence(session: &Session, premise: Premise) -> Sentence {
    let protocol = &session.base().protocol;
    let timing = protocol.timing();
    let (interval_ms, timeout_ms) = (timing.idle_interval_ms, timing.idle_timeout_ms);
    let condition = match premise {
        Premise::LocalReads => return tr!("cause-local-reads"),
        Premise::LeaseReads => return tr!("cause-lease-reads"),
        Premise::ChangedRules => {
            let quoted_names = wording::change_names(protocol).map(|name| label!("cause-rule", name = name));
            return tr!("cause-changed-rules", rules = wording::join_list(quoted_names));
        }
        // In KRaft, followers pull, so the interval is how long a fetch waits, not the time between heartbeats.
        Premise::IdleInterval if wording::words(session).pulls => {
            tr!("stall-fetch-wait", interval = interval_ms, timeout = timeout_ms)
        }
        Premise::IdleInterval => tr!("stall-heartbeats", interval = interval_ms, timeout = timeout_ms),
        Premise::TimeoutRange => {
            tr!("cause-timeout-range", min = timeout_ms, max = timeout_ms + timing.timeout_spread_ms.unwrap_or(0))
        }
    };
    tr!("cause-from-start", state = condition)
}
