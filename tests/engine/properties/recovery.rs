//! Liveness: once all faults are healed, a leader is elected and every member commits a new write.
//!
//! Some states need an operator. [`Outcome`], `docs/reference/kraft.md` and `docs/reference/raft.md` name them. Each is
//! recognised by its cause, and any other failure to recover fails the test.

use crate::properties::random::{Random, try_apply};
use crate::seeds::seeds;
use raftwerk::hunt::RandomRun;
use raftwerk::internal::explain::{QuestionAnswer, prospect};
use raftwerk::raft::kraft::{Bootstrap, KRaftSettings};
use raftwerk::raft::{Fault, ProtocolSettings, Replica, ReplicaId, ReplicaSet, RoleKind};
use raftwerk::sim::{Command, LinkConditions, PPM, Property, Sim};
use std::collections::BTreeMap;

/// The virtual time that a healed cluster gets.
const LIMIT_SECONDS: u32 = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Recovered,
    /// Raft without PreVote and CheckQuorum recovered once its removed servers were stopped (dissertation §4.2.3).
    DisruptedByRemovedServer,
    /// All voters recovered, but an observer has no bootstrap server that knows the leader.
    ObserverCannotFindLeader,
    /// An election needs the vote of a disk that was wiped.
    VoterDisksLost,
    /// An election needs the vote of a node with a later log, in which that node is not a voter.
    LatestLogOnNonVoter,
    /// An election needs the pre-vote of a node that missed its own addition. As an observer it never gives up its lost leader.
    UnawareVoterRejectsPreVotes,
}

fn heal(sim: &mut Sim) {
    try_apply(sim, Command::Heal);
    try_apply(sim, Command::SetLink { link: None, conditions: LinkConditions::default() });
    for client in (0..).take(sim.clients().len()) {
        try_apply(sim, Command::SetRate { client, every_us: 0 });
    }
    for replica in sim.ids() {
        try_apply(sim, Command::Resume { replica });
        try_apply(sim, Command::SetClock { replica, rate_ppm: PPM });
    }
    let held: Vec<_> = sim.flights().filter(|(_, flight)| flight.held.is_some()).map(|(key, _)| key).collect();
    for key in held {
        try_apply(
            sim,
            Command::SetHeld { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy, is_held: false },
        );
    }
}

/// The members that have not applied the entry at `offset`.
fn lagging(sim: &Sim, leader: ReplicaId, offset: u64) -> ReplicaSet {
    let members = sim.replica(leader).and_then(Replica::peers).expect("it leads");
    let lags = |id: &ReplicaId| sim.replica(*id).is_none_or(|it| it.listener().next_offset() <= offset);
    members.iter().map(|peer| peer.id).filter(lags).collect()
}

fn cannot_find_leader(sim: &Sim, kraft: &KRaftSettings, leader: ReplicaId, node: ReplicaId) -> bool {
    let (Some(leading), Some(replica)) = (sim.replica(leader), sim.replica(node)) else { return false };
    let knows_leader = |id| sim.status(id).is_some_and(|it| it.leader == Some(leader));
    let is_discoverable =
        kraft.bootstrap == Bootstrap::Voters && kraft.voters(sim.replicas()).all().iter().any(knows_leader);
    let is_following = replica.status().role == RoleKind::Follower && knows_leader(node);
    !leading.votes().voters.contains(node) && !is_following && !is_discoverable
}

/// Why no node can win an election, judged from logs and voter sets alone.
fn deadlock(sim: &Sim) -> Option<Outcome> {
    let nodes: Vec<_> = sim.ids().map(|id| Some((id, sim.replica(id)?))).collect::<Option<_>>()?;
    let has_winner = |ignore_non_voters: bool| {
        nodes.iter().filter(|(_, it)| it.may_campaign()).any(|(_, candidate)| {
            let granting = nodes.iter().filter(|(id, voter)| {
                candidate.counts_as_voter(*id, voter.directory())
                    && (voter.log().last() <= candidate.log().last() || ignore_non_voters && !voter.may_campaign())
            });
            candidate.votes().voters.is_majority(granting.map(|(id, _)| *id).collect())
        })
    };
    if has_winner(false) {
        None
    } else if has_winner(true) {
        Some(Outcome::LatestLogOnNonVoter)
    } else {
        nodes.iter().any(|(_, it)| it.directory() > 1).then_some(Outcome::VoterDisksLost)
    }
}

/// Pauses the removed servers that still start elections, if no rule protects the cluster from them.
fn stop_disruptive_servers(sim: &mut Sim) {
    let ProtocolSettings::Classic(raft) = &sim.settings().protocol else { return };
    if raft.rules.pre_vote || raft.rules.check_quorum {
        return;
    }
    let Some(members) = sim.leader().and_then(|(id, _)| sim.replica(id)?.peers()) else { return };
    for replica in sim.ids().filter(|&id| members.iter().all(|peer| peer.id != id)) {
        if sim.replica(replica).is_some_and(Replica::may_campaign) {
            try_apply(sim, Command::Pause { replica });
        }
    }
}

fn recover(sim: &mut Sim) -> Option<Outcome> {
    heal(sim);
    let mut write = None;
    for second in 0..LIMIT_SECONDS {
        let end_us = sim.now_us() + 1_000_000;
        while sim.now_us() < end_us && sim.step() {}
        // Restart in every round, because a graceful shutdown may end after the faults do.
        for replica in sim.ids() {
            let failure = sim.fault(replica);
            try_apply(sim, Command::Restart { replica, is_wiped: false });
            // As in Kafka, a wiped leader stops when a peer still names it as the leader. No other fault is acceptable.
            let is_wiped = sim.replica(replica)?.directory() > 1;
            if failure.is_some_and(|it| !(is_wiped && matches!(it.fault, Fault::ContradictoryLeader { .. }))) {
                println!("{failure:?}");
                return None;
            }
        }
        let mut behind = None;
        if let Some((leader, epoch)) = sim.leader() {
            let end = sim.log(leader)?.end_offset();
            match write {
                Some((written_in, offset)) if written_in == epoch && offset < end => {
                    behind = Some((leader, lagging(sim, leader, offset)));
                }
                _ => {
                    write = Some((epoch, end));
                    try_apply(sim, Command::Append { replica: leader, key: 0, value: 1, count: 1 });
                }
            }
        }
        if behind.is_some_and(|(_, nodes)| nodes.is_empty()) {
            let was_disrupted = sim.ids().any(|id| sim.is_paused(id));
            return Some(if was_disrupted { Outcome::DisruptedByRemovedServer } else { Outcome::Recovered });
        }
        if second >= 40 {
            stop_disruptive_servers(sim);
        }
        if let ProtocolSettings::KRaft(kraft) = &sim.settings().protocol
            && second >= 15
        {
            let is_lost =
                |(leader, nodes): (_, ReplicaSet)| nodes.iter().all(|id| cannot_find_leader(sim, kraft, leader, id));
            if behind.is_some_and(is_lost) {
                return Some(Outcome::ObserverCannotFindLeader);
            }
            if let Some(outcome) = deadlock(sim) {
                return Some(outcome);
            }
        }
    }
    waits_for_unaware_voter(sim).then_some(Outcome::UnawareVoterRejectsPreVotes)
}

fn waits_for_unaware_voter(sim: &Sim) -> bool {
    let is_unaware = |id| sim.replica(id).is_some_and(|it| it.kraft().is_some() && !it.may_campaign());
    let is_rejected = |id| matches!(prospect(sim, sim.now_us(), id).because, QuestionAnswer::OthersFollow { refusing, .. } if refusing.iter().all(is_unaware));
    sim.leader().is_none() && sim.ids().any(is_rejected)
}

fn describe(sim: &Sim) -> String {
    let node = |id| {
        let detail = sim.replica(id).map(|it| {
            (it.log().last(), it.votes().voters.all().iter().map(|id| id.0).collect::<Vec<_>>(), it.directory())
        });
        format!("{:?} {detail:?} {:?}\n", sim.status(id), sim.fault(id))
    };
    format!("{:?}\n{}{:?}", sim.settings().protocol, sim.ids().map(node).collect::<String>(), sim.violations().first())
}

#[test]
fn a_healed_cluster_elects_a_leader_and_every_member_catches_up() {
    let (mut outcomes, mut failed, mut events) = (BTreeMap::new(), Vec::new(), 0);
    let seeds = seeds(600);
    for seed in seeds.clone() {
        let mut random = Random::new(seed);
        let mut run = RandomRun::starting_from(random.cluster(seed));
        // A run alternates between 500 events with faults and 500 calm ones. Stop during its first or second faulty phase.
        run.advance((random.pick(&[0, 1_000]) + 100 + random.below(400)).into());
        let mut sim = run.sim().clone();
        let outcome = recover(&mut sim);
        let protocol = &sim.settings().protocol;
        let is_excused =
            |it| protocol.knows_disks() && matches!(it, Property::HighWatermarkOnMajority | Property::MonotonicEpoch);
        match outcome.filter(|_| sim.violations().iter().all(|it| is_excused(it.property))) {
            Some(outcome) => *outcomes.entry((format!("{:?}", protocol.family()), outcome)).or_insert(0_u64) += 1,
            None => {
                println!("seed {seed} ends in\n{}\nbefore healing: #{}", describe(&sim), run.run().to_link());
                failed.push(seed);
            }
        }
        events += sim.steps();
        if (seed + 1) % 5_000 == 0 || seed + 1 == seeds.end {
            println!("up to seed {seed}: {events} events, {} failures, {outcomes:?}", failed.len());
        }
    }
    assert!(failed.is_empty(), "no recovery with seeds {failed:?}");
    let recovered: u64 = outcomes.iter().filter(|(key, _)| key.1 == Outcome::Recovered).map(|(_, runs)| runs).sum();
    assert!(recovered >= (seeds.end - seeds.start) * 3 / 4, "too many exceptions: {outcomes:?}");
}
