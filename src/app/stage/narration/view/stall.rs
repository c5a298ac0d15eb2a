//! Puts a [`Stall`] into words, for the headline of a cluster that makes no progress. The headline has a symptom (no
//! leader, say), its cause (too few nodes are running), and advice (restart one).

use super::disks;
use crate::app::common::view::wording;
use crate::explain::stall::{Cause, JointSet, Repair, Stall, Symptom, pauses_behind};
use crate::raft::ReplicaSet;
use crate::session::Session;
use crate::sim::{ClientOperation, ClientRequest, Outcome};
use crate::text::{Phrases, Sentence};
use crate::tr;

fn advice(phrases: Phrases<'_>, repair: Repair) -> Sentence {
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
fn explanation(phrases: Phrases<'_>, cause: Cause) -> (Sentence, Sentence) {
    let (language, terminology) = (phrases.language, phrases.terminology);
    let describe_nodes =
        |message_id, nodes: ReplicaSet| tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len());
    let advise = |repair| advice(phrases, repair);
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
            tr!(for phrases, "stall-isolated-leader", node = language.who(leader)),
            advise_with_safeguard(repair, has_check_quorum, "stall-check-quorum"),
        ),
        Cause::NoSuccessor { leader, .. } => {
            (tr!(for phrases, "stall-no-successor", node = language.who(leader)), tr!("stall-wait"))
        }
        Cause::OutdatedLog { node, voters_ahead: ahead, repair } => (
            tr!(
                for phrases,
                "stall-outdated-log",
                node = language.who(node),
                nodes = phrases.nodes(ahead),
                count = ahead.len()
            ),
            advise(repair),
        ),
        Cause::UnawareVoters(nodes) => {
            (describe_nodes("stall-unaware-voters", nodes), describe_nodes("stall-restart", nodes))
        }
        Cause::Disruptive { leader, node, has_pre_vote, repair } => (
            tr!("stall-disruptive", leader = language.who(leader), node = language.who(node)),
            advise_with_safeguard(repair, has_pre_vote, "stall-pre-vote"),
        ),
        Cause::RemovedNode(node) => {
            (tr!("stall-removed-node", node = language.who(node)), tr!("stall-crash", node = language.who(node)))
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
            tr!("stall-redirected", client = client + 1, node = language.who(by), to = language.who(to)),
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

/// The symptom with its cause, and the advice. If the cause depends on a pause, the advice is to end that.
fn parts(session: &Session, stall: Stall) -> [Sentence; 2] {
    let (phrases, paused) =
        (wording::phrases(session), pauses_behind(session.sim(), session.playhead_us(), stall.cause));
    let (cause, advice) = explanation(phrases, stall.cause);
    if paused.is_empty() {
        return [tr!("cause-stalled", symptom = symptom(stall.symptom), cause = cause), advice];
    }
    let cause = match stall.cause {
        Cause::IsolatedLeader { leader, .. } | Cause::NoSuccessor { leader, .. } if paused.contains(leader) => {
            tr!("stall-paused-leader")
        }
        _ => cause,
    };
    let diagnosis =
        tr!("stall-while-paused", symptom = symptom(stall.symptom), pause = phrases.pause(paused), cause = cause);
    [diagnosis, tr!("stall-resume", nodes = phrases.nodes(paused))]
}

/// The whole headline: symptom, cause and advice.
pub(super) fn describe(session: &Session, stall: Stall) -> Sentence {
    wording::phrases(session).join(parts(session, stall))
}

/// Says that the lack of a majority also holds up a client's read, and with it that client's queue.
pub(super) fn waiting_read(session: &Session, stall: Stall) -> Option<Sentence> {
    let run = session.base();
    let lacks_majority = stall.symptom == Symptom::CannotCommit || matches!(stall.cause, Cause::IsolatedLeader { .. });
    let is_waiting =
        |request: &ClientRequest| (request.want, request.outcome) == (ClientOperation::Read, Outcome::Asked);
    let has_waiting_read = session.sim().clients().iter().any(|client| client.requests().any(is_waiting));
    // A local read needs no majority, and with a changed rule of the protocol the statement might not hold.
    (lacks_majority && has_waiting_read && !run.has_local_reads() && run.protocol.changes().is_empty())
        .then(|| if run.protocol.has_leases() { tr!("stall-lease-read") } else { tr!("stall-read") })
}

/// The symptom and the cause, without the advice.
pub(crate) fn describe_without_advice(session: &Session, stall: Stall) -> Sentence {
    let [diagnosis, _advice] = parts(session, stall);
    diagnosis
}
