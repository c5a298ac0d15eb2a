//! Puts a [`Stall`] into words. Its symptom is the headline (no leader, say), its cause is the reason (too few nodes are
//! running), and its remedy is [advice](super::advice).

use super::disks;
use super::moment::Moment;
use super::moment::current_stall;
use super::obstacles::lack_of_new_voters;
use super::replication::is_plain_cluster;
use super::statement::Statement;
use crate::cause::{Focus, Topic};
use crate::explain::Direction;
use crate::explain::stall::without_quorum;
use crate::explain::stall::{Cause, JointSet, Repair, Stall, Symptom, pauses_behind};
use crate::outcome::next_leaders;
use crate::raft::ReplicaSet;
use crate::report::wording;
use crate::requests::{committers, open_requests};
use crate::session::Session;
use crate::text::{Phrases, Sentence};
use crate::tr;

pub(super) fn repair_advice(phrases: Phrases, repair: Repair) -> Sentence {
    match repair {
        Repair::Start { down, paused } if down.union(paused).is_empty() => tr!("stall-no-known-repair"),
        Repair::Start { down, paused } => {
            let repair_steps = [("stall-restart", down), ("stall-resume", paused)];
            let needed_steps = repair_steps.into_iter().filter(|(_, nodes)| !nodes.is_empty());
            phrases.join(needed_steps.map(|(message_id, nodes)| tr!(message_id, nodes = phrases.nodes(nodes))))
        }
        Repair::HealPartition => tr!("stall-heal"),
        Repair::RestoreLinks => tr!("stall-restore-links"),
        Repair::ReduceLoss => tr!("stall-reduce-loss"),
    }
}

/// The cause as a clause, and the advice as a sentence.
fn explanation(phrases: Phrases, cause: Cause) -> (Sentence, Sentence) {
    let terminology = phrases.terminology();
    let describe_nodes =
        |message_id, nodes: ReplicaSet| tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len());
    let advise = |repair| repair_advice(phrases, repair);
    // Also recommends PreVote or CheckQuorum, unless that option is already enabled.
    let advise_with_safeguard = |repair, is_enabled: bool, message_id: &str| {
        phrases.join([advise(repair)].into_iter().chain((!is_enabled).then(|| tr!(message_id))))
    };
    match cause {
        Cause::TooFewRunning { running_count: running, needed_count: need, joint_set: set, repair } => {
            let message_id = match set {
                Some(JointSet::Old) => "stall-too-few-old",
                Some(JointSet::New) => "stall-too-few-new",
                None => "stall-too-few",
            };
            (tr!(message_id, running = running, need = need), advise(repair))
        }
        Cause::LostDisks(nodes) => (describe_nodes("stall-lost-disks", nodes), tr!("stall-no-repair")),
        Cause::Partitioned => (tr!(for phrases, "stall-partitioned"), advise(Repair::HealPartition)),
        Cause::Disconnected(repair) => (tr!(for phrases, "stall-disconnected"), advise(repair)),
        Cause::IsolatedLeader { leader, has_check_quorum, repair } => (
            tr!(for phrases, "stall-isolated-leader", node = phrases.who(leader)),
            advise_with_safeguard(repair, has_check_quorum, "stall-check-quorum"),
        ),
        Cause::NoSuccessor { leader, .. } => {
            (tr!(for phrases, "stall-no-successor", node = phrases.who(leader)), tr!("stall-wait"))
        }
        Cause::OutdatedLog { node, voters_ahead: ahead, repair } => (
            tr!(
                for phrases,
                "stall-outdated-log",
                node = phrases.who(node),
                nodes = phrases.nodes(ahead),
                count = ahead.len()
            ),
            advise(repair),
        ),
        Cause::UnawareVoters(nodes) => {
            (describe_nodes("stall-unaware-voters", nodes), describe_nodes("stall-restart", nodes))
        }
        Cause::Disruptive { leader, node, has_pre_vote, repair } => (
            tr!("stall-disruptive", leader = phrases.who(leader), node = phrases.who(node)),
            advise_with_safeguard(repair, has_pre_vote, "stall-pre-vote"),
        ),
        Cause::RemovedNode(node) => {
            (tr!("stall-removed-node", node = phrases.who(node)), tr!("stall-crash", node = phrases.who(node)))
        }
        Cause::SlowWork(slow_work) => disks::explanation(phrases, slow_work),
        Cause::Latency { round_trip_ms: round_trip, timeout_ms: timeout } => {
            (tr!("stall-latency", trip = round_trip, timeout = timeout), tr!("stall-lower-latency"))
        }
        Cause::SlowAcknowledgements { round_trip_ms: round_trip } => {
            (tr!("stall-slow-acknowledgements", trip = round_trip), tr!("stall-reduce-latency"))
        }
        // KRaft's followers pull entries, so its interval is the wait of a Fetch rather than that between heartbeats.
        Cause::IdleInterval { interval_ms: interval, timeout_ms: timeout } if terminology.pulls => {
            (tr!("stall-fetch-wait", interval = interval, timeout = timeout), tr!("stall-shorten-fetch-wait"))
        }
        Cause::IdleInterval { interval_ms: interval, timeout_ms: timeout } => {
            (tr!("stall-heartbeats", interval = interval, timeout = timeout), tr!("stall-shorten-heartbeats"))
        }
        Cause::NarrowTimeouts { spread_ms: spread } => {
            (tr!("stall-narrow-timeouts", spread = spread), tr!("stall-widen-timeouts"))
        }
        Cause::Clocks(nodes) => (describe_nodes("stall-clocks", nodes), tr!("stall-reset-clocks")),
        Cause::Loss { percent } => (tr!("stall-loss", percent = percent), advise(Repair::ReduceLoss)),
        Cause::CancelledTimers(nodes) => {
            (describe_nodes("stall-cancelled-timer", nodes), describe_nodes("stall-restart", nodes))
        }
        Cause::OlderEntries => (tr!("stall-older-entries"), tr!("stall-submit")),
        Cause::Unrepaired { nodes, leader } => {
            (describe_nodes("stall-unrepaired", nodes), describe_nodes("stall-restart", ReplicaSet::only(leader)))
        }
        Cause::MisdirectedClient { client, redirecting_node: by, named_leader: to } => (
            tr!("stall-redirected", client = client + 1, node = phrases.who(by), to = phrases.who(to)),
            describe_nodes("stall-restart", ReplicaSet::only(by)),
        ),
        Cause::DisconnectedClient { client, repair } => (tr!("stall-client", client = client + 1), advise(repair)),
    }
}

fn symptom(symptom: Symptom) -> Sentence {
    match symptom {
        Symptom::CannotCommit => tr!("stall-cannot-commit"),
        Symptom::NoLeader => tr!("stall-no-leader"),
        Symptom::UnstableLeader => tr!("stall-unstable-leader"),
        Symptom::NoCommits => tr!("stall-no-commits"),
    }
}

/// The id of the lesson that explains a stall.
const fn lesson_for(stall: Stall) -> Option<&'static str> {
    match stall.cause {
        Cause::TooFewRunning { joint_set: Some(_), .. } => Some("joint-consensus"),
        Cause::TooFewRunning { .. } | Cause::Partitioned => Some("how-many-may-fail"),
        Cause::NarrowTimeouts { .. } => Some("two-ask-at-once"),
        Cause::Disruptive { has_pre_vote: false, .. } => Some("pre-vote"),
        Cause::OlderEntries => Some("old-entry"),
        _ => None,
    }
}

/// The advice if it is enough to restart some of the voters that are down.
fn partial_restart(session: &Session, cause: Cause) -> Option<Sentence> {
    let Cause::TooFewRunning { running_count, needed_count, joint_set: None, repair: Repair::Start { down, paused } } =
        cause
    else {
        return None;
    };
    let count = needed_count - running_count;
    let is_any_enough = paused.is_empty() && down.iter().all(|id| session.sim().is_voter(id));
    (is_any_enough && count < down.len())
        .then(|| tr!("stall-restart-some", count = count, nodes = wording::phrases(session).nodes(down)))
}

/// The symptom and the cause, if an open membership change has cost the leader its majority.
fn by_membership_change(session: &Session, stall: Stall) -> Option<(Sentence, Sentence)> {
    let (sim, requests) = (session.sim(), open_requests(session.sim()));
    let change = requests.iter().find(|open| open.lacks_only_new_voters(sim))?;
    let is_current = stall.symptom == Symptom::CannotCommit && sim.leader()?.0 == change.node;
    let cause = match stall.cause {
        Cause::TooFewRunning { running_count: running, needed_count: need, .. } => {
            tr!("stall-too-few-new", running = running, need = need)
        }
        _ => lack_of_new_voters(change.node, Direction::to_majority(sim, change.node, committers(sim, change.node))),
    };
    is_current.then(|| (tr!("stall-by-membership-change"), cause))
}

/// The words for a stall. If its cause depends on a pause, the symptom names that, and the advice is to end it.
pub(super) struct Diagnosis {
    symptom: Sentence,
    cause: Sentence,
    pub advice: Sentence,
}

impl Diagnosis {
    pub fn of(session: &Session, stall: Stall) -> Self {
        let (phrases, paused) =
            (wording::phrases(session), pauses_behind(session.sim(), session.playhead_us(), stall.cause));
        let (symptom, (cause, advice)) = (symptom(stall.symptom), explanation(phrases, stall.cause));
        if paused.is_empty() {
            let (symptom, cause) = by_membership_change(session, stall).unwrap_or((symptom, cause));
            return Self { symptom, cause, advice: partial_restart(session, stall.cause).unwrap_or(advice) };
        }
        let cause = match stall.cause {
            Cause::IsolatedLeader { leader, .. } | Cause::NoSuccessor { leader, .. } if paused.contains(leader) => {
                tr!("stall-paused-leader")
            }
            _ => cause,
        };
        Self {
            symptom: tr!("stall-while-paused", symptom = symptom, pause = phrases.pause(paused)),
            cause,
            advice: tr!("stall-resume", nodes = phrases.nodes(paused)),
        }
    }
}

/// The headline and the reason if most nodes of a plain cluster are down. They hold whether or not it has had a write.
fn too_few_nodes(moment: &Moment<'_>, stall: Stall) -> Option<[Sentence; 2]> {
    let Cause::TooFewRunning { running_count: count, needed_count: need, joint_set: None, repair } = stall.cause else {
        return None;
    };
    let is_plain = is_plain_cluster(moment.sim) && by_membership_change(moment.session, stall).is_none();
    (is_plain && matches!(repair, Repair::Start { paused, .. } if paused.is_empty()))
        .then(|| [tr!("headline-too-few", count, all = moment.sim.replicas()), tr!("because-too-few", need)])
}

pub(super) fn diagnosis(moment: &Moment<'_>) -> Option<Statement> {
    let stall = moment.stall?;
    let [text, reason] = too_few_nodes(moment, stall).unwrap_or_else(|| {
        let Diagnosis { symptom, cause, .. } = Diagnosis::of(moment.session, stall);
        [symptom, cause].map(|clause| tr!("headline-clause", clause = clause).capital())
    });
    Some(Statement::new(text, Focus::on(Topic::Stall)).because(reason).with_lesson(lesson_for(stall)))
}

/// Says that no election can succeed, and why. `None` unless that is established.
pub(crate) fn without_leader(session: &Session) -> Option<Statement> {
    let stall = without_quorum(session.sim()).or_else(|| current_stall(session))?;
    if !next_leaders(session).winners.is_empty() {
        return None;
    }
    let reason = tr!("headline-clause", clause = Diagnosis::of(session, stall).cause).capital();
    Some(
        Statement::new(tr!("answer-no-leader-possible"), Focus::on(Topic::Stall))
            .because(reason)
            .with_lesson(lesson_for(stall)),
    )
}

/// The symptom and the cause in one sentence.
pub(crate) fn describe(session: &Session, stall: Stall) -> Sentence {
    let Diagnosis { symptom, cause, .. } = Diagnosis::of(session, stall);
    tr!("cause-stalled", symptom = symptom, cause = cause)
}
