//! Explains why a cluster makes no progress although it could: slow nodes, slow or lossy links, and bad timers.
//!
//! Several can be present while only one matters, so each has a severity, and the most severe is reported. A severity
//! is the share of a timeout that the cause uses up, in per cent. Causes that are not durations get a comparable
//! number.

use super::diagnosis::{Cause, Symptom};
use crate::explain::reachability::{is_running, reach};
use crate::explain::slow_work::{SlowNodes, Slowness, longest_delay};
use crate::raft::{Family, Replica, ReplicaId, ReplicaSet, Timing};
use crate::sim::{PPM, Sim, WorkKind, client_id};

/// The lowest loss that is named as a cause, in parts per million.
const LOSS_MIN_PPM: u32 = PPM / 10;
/// The lowest severity at which a cause stalls a cluster by itself.
const CRITICAL_SEVERITY: u64 = 100;

/// A cause with its severity, or `None` if the cause is not present.
type RatedCause = Option<(u64, Cause)>;

pub(super) fn running_nodes_where(sim: &Sim, predicate: impl Fn(ReplicaId) -> bool) -> Option<ReplicaSet> {
    Some(sim.ids().filter(|&id| is_running(sim, id) && predicate(id)).collect::<ReplicaSet>())
        .filter(|set| !set.is_empty())
}

/// The directed links between the running voters and leaders.
pub(super) fn links(sim: &Sim) -> impl Iterator<Item = (ReplicaId, ReplicaId)> {
    let leads = |id| sim.leader().is_some_and(|(leader, _)| leader == id);
    let members = running_nodes_where(sim, |id| sim.is_voter(id) || leads(id)).unwrap_or_default();
    members.iter().flat_map(move |from| members.iter().filter(move |&to| to != from).map(move |to| (from, to)))
}

/// Whether a node has an armed timer that will not fire, because the user has cancelled its task.
pub(super) fn has_cancelled_timer(sim: &Sim, id: ReplicaId) -> bool {
    sim.raft_client(id).is_some_and(|client| client.waking().count() < client.replica().timers().armed().count())
}

/// A duration as a percentage of a timeout.
fn severity(duration_us: u64, timeout_ms: u32) -> u64 {
    // Dividing by 1,000 gives milliseconds, and multiplying by 100 gives per cent.
    duration_us / 10 / u64::from(timeout_ms.max(1))
}

/// The lowest cost within which the leader, or else the best placed voter, reaches a majority. `cost` measures a pair
/// of nodes, for example by their latency. A slow minority delays nothing.
fn majority_cost(sim: &Sim, cost: &dyn Fn(ReplicaId, ReplicaId) -> u64) -> u64 {
    let (voters, leader) = (sim.committers(), sim.leader().map(|(id, _)| id));
    let cost_from = |id| {
        let costs: Vec<_> = reach(sim, id, voters).iter().map(|peer| (peer, cost(id, peer))).collect();
        let peers_within =
            |cost_limit| costs.iter().filter(|&&(_, cost)| cost <= cost_limit).map(|&(peer, _)| peer).collect();
        costs.iter().map(|&(_, cost)| cost).filter(|&cost_limit| voters.is_majority(peers_within(cost_limit))).min()
    };
    leader
        .and_then(cost_from)
        .or_else(|| running_nodes_where(sim, |id| sim.is_voter(id))?.iter().filter_map(cost_from).min())
        .unwrap_or(0)
}

/// The cost, such as the latency, of a round trip to a majority. If the leader keeps changing and PreVote is off, the
/// worst single link counts too, because one follower that misses heartbeats can depose each leader.
fn link_cost(sim: &Sim, symptom: Symptom, cost: &dyn Fn(ReplicaId, ReplicaId) -> u64) -> u64 {
    let round_trip_cost = |from, to| if from == to { 0 } else { cost(from, to) + cost(to, from) };
    let can_disrupt = symptom == Symptom::UnstableLeader && !sim.settings().protocol.has_pre_vote();
    let worst_link_cost = links(sim).filter(|_| can_disrupt).map(|(from, to)| cost(from, to)).max().unwrap_or(0);
    majority_cost(sim, &round_trip_cost).max(worst_link_cost)
}

/// A slow leader, or slow voters without which no node is connected to a majority.
fn rate_slow_work(sim: &Sim, now_us: u64, symptom: Symptom) -> RatedCause {
    let leader = sim.leader().map(|(leader, _)| leader);
    // Without a leader, nothing new is committed, so nothing new is applied.
    let delay_and_reason = |id| {
        longest_delay(sim, now_us, id, symptom != Symptom::NoLeader).filter(|_| sim.is_voter(id) || leader == Some(id))
    };
    let delays: Vec<Option<(u64, Slowness)>> = sim.ids().map(delay_and_reason).collect();
    let delay_and_reason = |id: ReplicaId| delays.get(id.index()).copied().flatten();
    let delay = |id| delay_and_reason(id).map_or(0, |(duration_us, _)| duration_us);
    // The delay that even the fastest majority has. The reason for that delay is the one to report.
    let majority_delay_us =
        Some(majority_cost(sim, &|id, peer| delay(id).max(delay(peer)))).filter(|&duration_us| duration_us > 0)?;
    let (_, slowness) = delays.iter().flatten().copied().find(|&(duration_us, _)| duration_us == majority_delay_us)?;
    let slow_nodes = SlowNodes::find(sim, |id| {
        delay_and_reason(id).map(|(_, slowness)| slowness).filter(|&other| other == slowness)
    })?;
    // A request waits for its sender's sync, and the response for the receiver's.
    let waits_per_round_trip = if slowness == Slowness::Duration(WorkKind::Sync) { 2 } else { 1 };
    let timeout_ms = sim.settings().protocol.timing().shortest_timeout_ms;
    Some((severity(waits_per_round_trip * majority_delay_us, timeout_ms), Cause::SlowWork(slow_nodes)))
}

/// The longest round trip, in milliseconds.
fn round_trip_ms(sim: &Sim) -> u64 {
    let latency = |from, to| u64::from(sim.link(from, to).latency_max_us);
    links(sim).map(|(from, to)| latency(from, to) + latency(to, from)).max().unwrap_or(0) / 1_000
}

fn rate_latency(sim: &Sim, symptom: Symptom) -> RatedCause {
    let (round_trip, timeout_ms) = (round_trip_ms(sim), sim.settings().protocol.timing().shortest_timeout_ms);
    // A KRaft follower abandons a Fetch that times out. A Raft leader accepts a response however late it is.
    let accepts_late_responses = symptom == Symptom::NoCommits && sim.settings().protocol.family() == Family::Classic;
    let cause = if accepts_late_responses {
        Cause::SlowAcknowledgements { round_trip_ms: round_trip }
    } else {
        Cause::Latency { round_trip_ms: round_trip, timeout_ms }
    };
    let majority_delay_us = || link_cost(sim, symptom, &|from, to| sim.link(from, to).latency_max_us.into());
    (round_trip >= timeout_ms.into()).then(|| (severity(majority_delay_us(), timeout_ms), cause))
}

/// A timeout that is too short for the interval between the leader's messages. It does not hinder an election.
fn rate_idle_interval(sim: &Sim, symptom: Symptom) -> RatedCause {
    let Timing { idle_interval_ms: interval_ms, idle_timeout_ms: timeout_ms, .. } = sim.settings().protocol.timing();
    let interval_severity =
        if symptom == Symptom::NoLeader { 0 } else { severity(u64::from(interval_ms) * 1_000, timeout_ms) };
    let (round_trip, shortest_timeout_ms) = (round_trip_ms(sim), sim.settings().protocol.timing().shortest_timeout_ms);
    // The interval is too long by itself, or together with a round trip. A round trip that is too long by itself is
    // left to `rate_latency`.
    let is_too_long = interval_ms >= timeout_ms
        || round_trip < shortest_timeout_ms.into() && u64::from(interval_ms) + round_trip >= timeout_ms.into();
    is_too_long.then_some((interval_severity, Cause::IdleInterval { interval_ms, timeout_ms }))
}

/// Message loss of at least [`LOSS_MIN_PPM`]. The losses of both directions add up, so 50 % each way is critical.
fn rate_loss(sim: &Sim, symptom: Symptom) -> RatedCause {
    let client_links =
        || (0..).zip(sim.clients()).flat_map(|(client, _)| sim.ids().map(move |id| (client_id(client), id)));
    let loss = |(from, to)| sim.link(from, to).loss_ppm;
    let highest_ppm = links(sim).chain(client_links()).map(loss).max().filter(|&loss_ppm| loss_ppm >= LOSS_MIN_PPM)?;
    let client_loss_ppm = client_links().filter(|_| symptom == Symptom::NoCommits).map(loss).max().unwrap_or(0);
    let relevant_loss_ppm = link_cost(sim, symptom, &|from, to| loss((from, to)).into()).max(client_loss_ppm.into());
    Some((
        relevant_loss_ppm * CRITICAL_SEVERITY / u64::from(PPM),
        Cause::Loss { percent: highest_ppm.div_ceil(PPM / 100) },
    ))
}

/// Clocks that are more than 20 % off. A fast clock shortens a timeout, and a slow one lengthens the interval between
/// heartbeats.
fn rate_clock_drift(sim: &Sim, symptom: Symptom) -> RatedCause {
    let Timing { idle_interval_ms, idle_timeout_ms, .. } = sim.settings().protocol.timing();
    let drifting_nodes = running_nodes_where(sim, |id| sim.clock(id).rate_ppm.abs_diff(PPM) > PPM / 5)?;
    let stretched_interval_us = |id| {
        let rate = sim.clock(id).rate_ppm.max(1);
        u64::from(idle_interval_ms) * 1_000 * u64::from(rate.max(PPM)) / u64::from(rate.min(PPM))
    };
    // Another node can usually win an election and commit, so a wrong clock ranks below any critical cause.
    let severity_cap = if symptom == Symptom::UnstableLeader { CRITICAL_SEVERITY - 1 } else { CRITICAL_SEVERITY / 2 };
    Some((
        severity(drifting_nodes.iter().map(stretched_interval_us).max()?, idle_timeout_ms).min(severity_cap),
        Cause::Clocks(drifting_nodes),
    ))
}

/// Candidates that time out within one message delay of each other split the vote.
fn rate_split_votes(sim: &Sim, symptom: Symptom) -> RatedCause {
    let spread_ms = sim.settings().protocol.timing().timeout_spread_ms.filter(|_| symptom == Symptom::NoLeader)?;
    let latency_ms = links(sim).map(|(from, to)| sim.link(from, to).latency_max_us).max()? / 1_000;
    // A spread below a tenth of the timeout is critical. A wider one is named only if there is no other cause.
    let is_tiny = spread_ms < sim.settings().protocol.timing().shortest_timeout_ms / 10;
    (spread_ms <= 2 * latency_ms)
        .then_some((if is_tiny { CRITICAL_SEVERITY } else { 0 }, Cause::NarrowTimeouts { spread_ms }))
}

/// The most severe cause, or the first of equally severe ones.
pub(super) fn most_severe_cause(sim: &Sim, now_us: u64, symptom: Symptom) -> Option<Cause> {
    let rated_causes = [
        rate_slow_work(sim, now_us, symptom),
        rate_latency(sim, symptom),
        rate_idle_interval(sim, symptom),
        running_nodes_where(sim, |id| has_cancelled_timer(sim, id))
            .map(|nodes| (CRITICAL_SEVERITY - 1, Cause::CancelledTimers(nodes))),
        rate_loss(sim, symptom),
        rate_clock_drift(sim, symptom),
        rate_split_votes(sim, symptom),
    ];
    rated_causes.into_iter().flatten().rev().max_by_key(|&(severity, _)| severity).map(|(_, cause)| cause)
}
