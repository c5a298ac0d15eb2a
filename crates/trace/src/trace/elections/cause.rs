//! Chooses the cause that the [election table](super) shows for an election, such as a timeout or a shutdown.
//!
//! The cause is the earliest *sign*, or line of [evidence](ElectionEvidence), of the incident that ended the previous
//! leadership. Signs that only an isolated minority saw long before do not count.

use super::election::Cause;
use super::history::{History, INCIDENT_US, TIMEOUT_MAX_US};
use super::signs::{ElectionEvidence, Witness};
use super::victories::Victory;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::import::Format;
use crate::trace::line::{EventKind, Note};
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
/// a leader.
pub(super) fn explain(
    history: &History<'_>,
    signs: &ElectionEvidence,
    victory: Option<Victory>,
) -> Option<Explanation> {
    let event = victory.map_or(history.events.len().checked_sub(1)?, |it| it.event);
    // At the end of the log, a quiet follower may have found a leader.
    let is_settled = |node: ReplicaId| victory.is_none() && signs.quiet.contains(node);
    let witnesses = || {
        let all = (0..).map(ReplicaId).zip(&signs.witnesses);
        all.filter(|&(node, it)| !is_settled(node) && (!it.has_restarted || signs.leader.is_none())).map(|(_, it)| it)
    };
    let first_signs: BTreeSet<usize> = witnesses().filter_map(Witness::first_sign).collect();
    let abdication = signs.abdication.filter(|&(_, cause)| cause != Cause::Restart).map(|(place, _)| place);
    // By this event the leadership was over. A follower that gave up long before was isolated.
    let by_majority = first_signs.iter().nth(signs.electorate.blocking.saturating_sub(1)).copied();
    let over = by_majority.into_iter().chain(abdication).min().or(first_signs.last().copied()).unwrap_or(event);
    let over = if signs.leader.is_none() { 0 } else { over };
    let transfer = transfer(history, signs, victory).filter(|&place| history.is_near(place, over));
    // A leader that steps down while a majority still follows it was the leader until then.
    let gave_way = signs.abdication.filter(|(_, cause)| matches!(cause, Cause::Shutdown | Cause::HigherTerm(_))).map(|(at, _)| at);
    let gave_way = gave_way.into_iter().chain(transfer).min().filter(|&it| by_majority.is_none_or(|lost| it < lost));
    let is_recent = |sign: usize| history.is_near(sign, over) && Some(sign) >= gave_way;
    let recent = || witnesses().filter(|it| it.first_sign().is_some_and(is_recent));
    let gave_up = recent().filter_map(|it| it.gave_up).min();

    let has_left = signs.abdication.is_some_and(|(_, cause)| {
        matches!(cause, Cause::Shutdown | Cause::QuorumLost) || !signs.leader.is_some_and(is_settled)
    });
    // If the leader has not clearly left by the end of the log, enough followers must have given up on it.
    if victory.is_none() && !has_left {
        let followers = signs.leader.map_or(history.authors, |it| history.authors.without(ReplicaSet::only(it)));
        let is_unanimous = followers == history.authors && first_signs.len() >= followers.len() as usize;
        gave_up.filter(|_| {
            signs.leader.is_none() || is_unanimous || by_majority.is_some() || signs.abdication.is_some()
        })?;
    }
    let timeout = if recent().any(|it| it.timeouts > 0) { Cause::Timeout } else { Cause::Unknown };
    let restart = cluster_restart(history, signs, event);
    let candidates = [
        transfer.map(|place| (place, Cause::Transfer)),
        recent().filter_map(|it| it.disconnected).min().map(|place| (place, Cause::Unreachable)),
        gave_up.map(|place| (place, timeout)),
        signs.abdication,
        restart.map(|(place, _)| (place, Cause::Restart)),
        signs.forced.map(|place| (place, Cause::Restart)),
    ];
    let first = candidates.into_iter().flatten().min_by_key(|&(place, _)| place);
    let is_startup = signs.leader.is_none() && signs.has_startup && signs.forced.is_none();
    let cause = match (first.map(|(_, cause)| cause), signs.abdication.map(|(_, cause)| cause)) {
        _ if is_startup => Cause::Startup,
        (Some(Cause::Shutdown), _) if transfer.is_some() => Cause::ShutdownWithTransfer,
        (Some(Cause::Timeout | Cause::Unknown), Some(Cause::QuorumLost)) => Cause::QuorumLost,
        // hashicorp/raft does not log the request with a higher term that deposes a leader.
        (Some(Cause::Unknown), Some(Cause::Unknown)) if history.format == Format::Hashicorp => Cause::SteppedDown,
        // The only timeouts may be those of nodes that had restarted.
        (None | Some(Cause::Unknown), None) if signs.witnesses.iter().any(|it| it.timeouts > 0) => Cause::Timeout,
        (cause, _) => cause.unwrap_or(Cause::Unknown),
    };
    let forced = signs.forced.map(|place| Cause::ForcedNewCluster(history.events[place].node));
    let of_cluster = forced.or(restart.map(|(_, nodes)| Cause::ClusterRestart(nodes)));

    // A shutdown line without a timestamp that ends its file has the time of an earlier line. The followers' times are
    // more reliable.
    let is_misdated = |&(place, cause): &(usize, Cause)| {
        let is_late = gave_up.is_some_and(|gave_up| history.elapsed_us(place, gave_up) > TIMEOUT_MAX_US);
        cause == Cause::Shutdown && of_cluster.is_none() && is_late
    };
    let first = if first.as_ref().is_some_and(is_misdated) { gave_up.map(|it| (it, timeout)) } else { first };
    let has_duration = victory.is_none() || !is_startup;
    // One election that could not reach a quorum explains why the log ends without a leader.
    let is_stuck =
        |it: &Witness| it.rounds() > 1 || it.rounds() > 0 && history.format == Format::Kafka && victory.is_none();
    let is_stuck = signs.leader_timeouts > 1 || recent().any(is_stuck);
    Some(Explanation {
        event,
        cause: of_cluster.unwrap_or(cause),
        first_sign: first.map(|(place, _)| place).filter(|_| has_duration),
        is_voluntary: matches!(first, Some((_, Cause::Shutdown | Cause::Transfer))),
        detection: gave_up.filter(|_| has_duration),
        missing_quorum: signs.missing_quorum.filter(|_| of_cluster.is_none() && is_stuck),
    })
}

/// The first event of a transfer, if it led to this victory.
fn transfer(history: &History<'_>, signs: &ElectionEvidence, victory: Option<Victory>) -> Option<usize> {
    let Some(victory) = victory else {
        // Without the successor's log, only the old leader can tell.
        let is_replaced = matches!(signs.abdication, Some((_, Cause::HigherTerm(_) | Cause::Unknown)));
        return signs.transfer.filter(|_| signs.is_transferred || is_replaced);
    };
    let winner = &signs.witnesses[victory.leader.index()];
    // The target of a transfer starts its election without waiting for a timeout.
    let is_prompted = winner.timeouts == 0 && signs.leader != Some(victory.leader);
    // Nomad and Consul log a transfer when it is over, which may be after the election.
    let is_confirmed = signs.is_transferred
        || signs.leader.is_some_and(|leader| {
            let later =
                history.events_from(leader, victory.event).take_while(|&(at, _)| history.is_near(victory.event, at));
            let mut later = later.take_while(|(_, event)| event.what != EventKind::Note(Note::Gap)).take(4);
            later.any(|(_, event)| event.what == EventKind::Note(Note::Transferred))
        });
    let campaign = winner.gave_up.filter(|_| is_confirmed);
    let start = signs.transfer.into_iter().chain(campaign).min();
    start.filter(|&start| is_prompted && history.elapsed_us(start, victory.event) <= TIMEOUT_MAX_US)
}

/// The first restart and the nodes, if enough voters to block a majority were down together and none is known to have
/// kept running.
fn cluster_restart(history: &History<'_>, signs: &ElectionEvidence, end: usize) -> Option<(usize, ReplicaSet)> {
    let leader = signs.leader?;
    let shutdown = match signs.abdication {
        Some((place, Cause::Shutdown)) => Some(place),
        None | Some((_, Cause::Restart)) => None,
        Some(_) => return None,
    };
    // A Kafka node resumes following its stored leader, so only a prompt timeout shows that it did not find it.
    let patience_us = if history.format == Format::Kafka { INCIDENT_US } else { TIMEOUT_MAX_US };
    let last_in_office = shutdown.or(signs.pause);
    let start = |node: ReplicaId| {
        let witness = &signs.witnesses[node.index()];
        let noticed = witness.gave_up.filter(|&it| Some(it) > witness.started).unwrap_or(end);
        let found_none =
            |&start: &usize| Some(start) > last_in_office && history.elapsed_us(start, noticed) <= patience_us;
        if node == leader { signs.leader_started } else { witness.started.filter(found_none) }
    };
    let voters = signs.electorate.voters;
    let restarted: ReplicaSet = voters.iter().filter(|&node| start(node).is_some()).collect();
    let first = restarted.iter().filter_map(start).min()?;
    let starts_later = |node: &ReplicaId| history.starts_next(*node, first);
    let ran_on = |node: ReplicaId| {
        let witness = &signs.witnesses[node.index()];
        witness.was_stuck || !restarted.contains(node) && witness.last_event > Some(first) && !starts_later(&node)
    };
    let is_outage = restarted.len() as usize >= signs.electorate.blocking.max(2) && !voters.iter().any(ran_on);
    is_outage.then(|| (first, restarted.union(voters.iter().filter(starts_later).collect())))
}
