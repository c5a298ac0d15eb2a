//! Chooses the cause that the [election table](super) shows for an election, such as a timeout or a shutdown.
//!
//! The cause is the earliest *sign*, or line of [evidence](ElectionEvidence), of the incident that ended the previous
//! leadership. Signs that only an isolated minority saw long before do not count.
//!
//! Moments, such as `gave_up_at`, are indexes into the trace's events, not times.

use super::election::Cause;
use super::evidence::{ElectionEvidence, FollowerEvidence};
use super::trace_index::{INCIDENT_GAP_US, TraceIndex};
use super::victories::Victory;
use crate::activity::TIMEOUT_MAX_US;
use crate::format::Format;
use crate::line::{EventKind, Note};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};
use std::collections::BTreeSet;

/// The most likely cause of one election. Each `usize` is an index into the trace's events.
#[derive(Clone, Copy)]
pub(super) struct Explanation {
    /// The victory, or the last event of the log.
    pub event: usize,
    pub cause: Cause,
    pub first_sign: Option<usize>,
    /// Whether the first sign is the leader's own decision to shut down or to transfer leadership.
    pub is_voluntary: bool,
    /// The first event in which a follower gave up on the previous leader.
    pub detection: Option<usize>,
    /// The unreachable voters, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
}

/// Explains a victory, or the end of the log if there is none. Returns `None` if the log ends and the cluster may have
/// a leader, unless the table would then say nothing about a leader that stepped down.
pub(super) fn explain(
    trace_index: &TraceIndex<'_>,
    evidence: &ElectionEvidence,
    victory: Option<Victory>,
) -> Option<Explanation> {
    let end_index = victory.map_or(trace_index.events.len().checked_sub(1)?, |victory| victory.event);
    // A quiet follower does not log whether it finds a leader, so at the end of the log it may well have one.
    let may_have_leader = |node: ReplicaId| victory.is_none() && evidence.quiet_followers.contains(node);
    let is_abandoned = victory.is_none() && is_abandoned(trace_index, evidence);
    // The followers whose signs count. A restarted follower's timeout does not say when the leader was lost, so it
    // counts only if nothing else shows the outage.
    let followers = || {
        let followers_by_id = (0..).map(ReplicaId).zip(&evidence.followers);
        followers_by_id.filter(|&(node, _)| !may_have_leader(node)).map(|(_, follower)| follower)
    };
    let counts_restarted = evidence.leader.is_none()
        || is_abandoned
            && evidence.step_down.is_none()
            && followers().all(|follower| follower.has_restarted || follower.gave_up_at.is_none());
    let relevant_followers = || followers().filter(|follower| !follower.has_restarted || counts_restarted);
    let first_signs: BTreeSet<usize> = relevant_followers().filter_map(FollowerEvidence::first_sign).collect();
    let stepped_down_at =
        evidence.step_down.filter(|&(_, cause)| cause != Cause::Restart).map(|(position, _)| position);
    // The sign with which enough followers had left to cost the leader its majority.
    let majority_lost_at = first_signs.iter().nth(evidence.electorate.blocking_size.saturating_sub(1)).copied();
    // By this event the leadership was over. A follower that gave up long before was merely isolated.
    let leadership_ended_at =
        majority_lost_at.into_iter().chain(stepped_down_at).min().or(first_signs.last().copied()).unwrap_or(end_index);
    // Without a previous leader, no sign is too old.
    let leadership_ended_at = if evidence.leader.is_none() { 0 } else { leadership_ended_at };
    let transfer_started_at = transfer_start(trace_index, evidence, victory)
        .filter(|&position| trace_index.is_same_incident(position, leadership_ended_at));
    // A leader that steps down while a majority still follows it was the leader until then.
    let resigned_at = evidence
        .step_down
        .filter(|(_, cause)| matches!(cause, Cause::Shutdown | Cause::HigherTerm(_)))
        .map(|(position, _)| position);
    let resigned_at = resigned_at
        .into_iter()
        .chain(transfer_started_at)
        .min()
        .filter(|&position| majority_lost_at.is_none_or(|lost_at| position < lost_at));
    let is_recent = |sign: usize| trace_index.is_same_incident(sign, leadership_ended_at) && Some(sign) >= resigned_at;
    let recent_followers = || relevant_followers().filter(|follower| follower.first_sign().is_some_and(is_recent));
    let gave_up_at = recent_followers().filter_map(|follower| follower.gave_up_at).min();

    // Whether the leader is clearly out of office, and cannot have quietly followed a successor after being deposed.
    let has_leader_left = evidence.step_down.is_some_and(|(_, cause)| {
        matches!(cause, Cause::Shutdown | Cause::QuorumLost) || !evidence.leader.is_some_and(may_have_leader)
    });
    // If the leader has not clearly left by the end of the log, enough followers must have given up on it.
    if victory.is_none() && !has_leader_left && !is_abandoned && evidence.opening_step_down().is_none() {
        let have_enough_given_up =
            evidence.leader.is_none() || majority_lost_at.is_some() || evidence.step_down.is_some();
        if gave_up_at.is_none() || !have_enough_given_up {
            return None;
        }
    }
    let give_up_cause =
        if recent_followers().any(|follower| follower.timeouts > 0) { Cause::Timeout } else { Cause::Unknown };
    let restart = cluster_restart(trace_index, evidence, end_index);
    let signs = [
        transfer_started_at.map(|position| (position, Cause::Transfer)),
        recent_followers()
            .filter_map(|follower| follower.disconnected_at)
            .min()
            .map(|position| (position, Cause::Unreachable)),
        gave_up_at.map(|position| (position, give_up_cause)),
        evidence.step_down,
        restart.map(|(position, _)| (position, Cause::Restart)),
        evidence.forced_new_cluster_at.map(|position| (position, Cause::Restart)),
    ];
    let earliest_sign = signs.into_iter().flatten().min_by_key(|&(position, _)| position);
    let is_startup = evidence.leader.is_none() && evidence.has_startup && evidence.forced_new_cluster_at.is_none();
    // The earliest sign gives the cause, but the leader's own reason for stepping down may make it more precise.
    let cause = match (earliest_sign.map(|(_, cause)| cause), evidence.step_down.map(|(_, cause)| cause)) {
        _ if is_startup => Cause::Startup,
        (Some(Cause::Shutdown), _) if transfer_started_at.is_some() => Cause::ShutdownWithTransfer,
        (Some(Cause::Timeout | Cause::Unknown), Some(Cause::QuorumLost)) => Cause::QuorumLost,
        (Some(Cause::Unknown), Some(Cause::SteppedDown)) => Cause::SteppedDown,
        // hashicorp/raft does not log the request with a higher term that deposes a leader.
        (Some(Cause::Unknown), Some(Cause::Unknown)) if trace_index.format == Format::Hashicorp => Cause::SteppedDown,
        // The only timeouts may be those of nodes that had restarted.
        (None | Some(Cause::Unknown), None) if evidence.followers.iter().any(|follower| follower.timeouts > 0) => {
            Cause::Timeout
        }
        (cause, _) => cause.unwrap_or(Cause::Unknown),
    };
    let forced_cause =
        evidence.forced_new_cluster_at.map(|position| Cause::ForcedNewCluster(trace_index.events[position].node));
    let cluster_cause = forced_cause.or(restart.map(|(_, nodes)| Cause::ClusterRestart(nodes)));

    // A shutdown line without a timestamp that ends its file has the time of an earlier line. The followers' times are
    // more reliable.
    let is_misdated = |&(position, cause): &(usize, Cause)| {
        let is_late =
            gave_up_at.is_some_and(|gave_up_at| trace_index.elapsed_us(position, gave_up_at) > TIMEOUT_MAX_US);
        cause == Cause::Shutdown && cluster_cause.is_none() && is_late
    };
    let earliest_sign = if earliest_sign.as_ref().is_some_and(is_misdated) {
        gave_up_at.map(|position| (position, give_up_cause))
    } else {
        earliest_sign
    };
    // The first election of a new cluster ends no outage.
    let has_duration = victory.is_none() || !is_startup;
    // Unreachable voters are reported only if elections failed repeatedly. At the end of a Kafka log, one attempt is
    // enough.
    let is_stuck = |follower: &FollowerEvidence| {
        follower.rounds() > 1 || follower.rounds() > 0 && trace_index.format == Format::Kafka && victory.is_none()
    };
    let is_stuck = evidence.leader_timeouts > 1 || recent_followers().any(is_stuck);
    Some(Explanation {
        event: end_index,
        cause: cluster_cause.unwrap_or(cause),
        first_sign: earliest_sign.map(|(position, _)| position).filter(|_| has_duration),
        is_voluntary: matches!(earliest_sign, Some((_, Cause::Shutdown | Cause::Transfer))),
        detection: gave_up_at.filter(|_| has_duration),
        missing_quorum: evidence.missing_quorum.filter(|_| cluster_cause.is_none() && is_stuck),
    })
}

/// Whether a follower is without the leader when the log ends, and no voter's log shows that the leader carried on.
///
/// This proves no outage. It only chooses between an open row and a hint about that follower. A line shows that its node
/// carried on up to its own time, so the log of one that has died counts as much as a missing log.
fn is_abandoned(trace_index: &TraceIndex<'_>, evidence: &ElectionEvidence) -> bool {
    // A quiet follower may have found the leader again.
    let signs_of =
        |node: ReplicaId| (!evidence.quiet_followers.contains(node)).then_some(&evidence.followers[node.index()]);
    let Some(gave_up_at) = trace_index.nodes.iter().filter_map(|node| signs_of(node)?.gave_up_at).max() else {
        return false;
    };
    let supports_leader = |node: ReplicaId| {
        let follower = &evidence.followers[node.index()];
        let is_without_leader = signs_of(node).is_some_and(|signs| signs.first_sign().is_some())
            || follower.shut_down_at > follower.started_at
            || follower.has_restarted && trace_index.followers_log_leaders;
        !is_without_leader && trace_index.is_heard_to_end(node, gave_up_at)
    };
    let voters = evidence.electorate.voters.without(evidence.removed_nodes);
    evidence.leader.is_some() && !voters.iter().chain(evidence.leader).any(supports_leader)
}

/// The first event of a transfer, if it led to this victory.
fn transfer_start(
    trace_index: &TraceIndex<'_>,
    evidence: &ElectionEvidence,
    victory: Option<Victory>,
) -> Option<usize> {
    let Some(victory) = victory else {
        // Without the successor's log, only the old leader can tell.
        let is_replaced = matches!(evidence.step_down, Some((_, Cause::HigherTerm(_) | Cause::Unknown)));
        return evidence.transfer_started_at.filter(|_| evidence.is_transferred || is_replaced);
    };
    let winner = &evidence.followers[victory.leader.index()];
    // The target of a transfer starts its election without waiting for a timeout.
    let skipped_timeout = winner.timeouts == 0 && evidence.leader != Some(victory.leader);
    // Nomad and Consul log a transfer when it is over, which may be after the election. The old leader's next four
    // events are therefore searched too.
    let is_confirmed = evidence.is_transferred
        || evidence.leader.is_some_and(|leader| {
            let later_events = trace_index
                .events_from(leader, victory.event)
                .take_while(|&(position, _)| trace_index.is_same_incident(victory.event, position));
            let mut later_events =
                later_events.take_while(|(_, event)| event.what != EventKind::Note(Note::Gap)).take(4);
            later_events.any(|(_, event)| event.what == EventKind::Note(Note::Transferred))
        });
    let campaign_started_at = winner.gave_up_at.filter(|_| is_confirmed);
    let start = evidence.transfer_started_at.into_iter().chain(campaign_started_at).min();
    start.filter(|&start| skipped_timeout && trace_index.elapsed_us(start, victory.event) <= TIMEOUT_MAX_US)
}

/// The first restart and the nodes, if enough voters to block a majority were down together and none is known to have
/// kept running.
fn cluster_restart(
    trace_index: &TraceIndex<'_>,
    evidence: &ElectionEvidence,
    end_index: usize,
) -> Option<(usize, ReplicaSet)> {
    let leader = evidence.leader?;
    let shut_down_at = match evidence.step_down {
        Some((position, Cause::Shutdown)) => Some(position),
        None | Some((_, Cause::Restart)) => None,
        Some(_) => return None,
    };
    // A Kafka node resumes following its stored leader, so only a prompt timeout shows that it did not find it.
    let timeout_max_us = if trace_index.format == Format::Kafka { INCIDENT_GAP_US } else { TIMEOUT_MAX_US };
    let last_in_office = shut_down_at.or(evidence.last_before_restart);
    // The node's restart, if it is part of this outage: a follower must have started after the leader's last line in
    // office, and have given up on it soon afterwards.
    let restarted_at = |node: ReplicaId| {
        let follower = &evidence.followers[node.index()];
        let noticed_at =
            follower.gave_up_at.filter(|&position| Some(position) > follower.started_at).unwrap_or(end_index);
        let found_no_leader = |&restarted_at: &usize| {
            Some(restarted_at) > last_in_office && trace_index.elapsed_us(restarted_at, noticed_at) <= timeout_max_us
        };
        if node == leader { evidence.leader_started_at } else { follower.started_at.filter(found_no_leader) }
    };
    let voters = evidence.electorate.voters;
    let restarted_voters: ReplicaSet = voters.iter().filter(|&node| restarted_at(node).is_some()).collect();
    let first_restart_at = restarted_voters.iter().filter_map(restarted_at).min()?;
    let starts_later = |node: &ReplicaId| trace_index.starts_next(*node, first_restart_at);
    let kept_running = |node: ReplicaId| {
        let follower = &evidence.followers[node.index()];
        follower.was_stuck
            || !restarted_voters.contains(node) && follower.last_event > Some(first_restart_at) && !starts_later(&node)
    };
    let is_outage =
        restarted_voters.len() as usize >= evidence.electorate.blocking_size.max(2) && !voters.iter().any(kept_running);
    is_outage.then(|| (first_restart_at, restarted_voters.union(voters.iter().filter(starts_later).collect())))
}
