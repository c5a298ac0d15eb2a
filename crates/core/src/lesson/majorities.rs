//! An exercise that shows why a committed entry survives an election: any two majorities overlap.
//!
//! The student chooses three of five nodes to store an entry (the *holders*), and then three to take part in an
//! election (the *voters*), trying to elect a leader that lacks the entry. This module builds the run for any such
//! choice.

use crate::decision::{Decision, Outcome};
use crate::raft::classic::ClassicSettings;
use crate::raft::{ProtocolSettings, Replica, ReplicaId, ReplicaSet};
use crate::scenario::{Run, Start};
use crate::session::Session;
use crate::sim::Command;
use serde::{Deserialize, Serialize};

pub const NODES: u8 = 5;
pub const MAJORITY: u32 = 3;
/// The value that the entry writes to the key x.
pub const ENTRY_VALUE: u64 = 7;
/// Bounds each phase of the run.
const STEPS_MAX: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Group {
    /// The nodes that store the entry.
    Holders,
    /// The nodes that take part in the next election.
    Voters,
}

/// The nodes that the student has selected so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Majorities {
    pub holders: ReplicaSet,
    pub voters: ReplicaSet,
}

/// A run, and the range of positions that shows the result of the student's choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Demonstration {
    pub link: String,
    pub start_position: u64,
    /// The position after the deciding event.
    pub end_position: u64,
}

/// A cluster of five nodes with one committed entry. Its election timeouts are too long to expire during the run.
pub fn cluster(seed: u64) -> Option<Session> {
    let settings = ClassicSettings {
        election_min_ms: 60_000,
        election_max_ms: 120_000,
        heartbeat_ms: 2_000,
        ..ClassicSettings::figure_2()
    };
    let mut run = Run::new(ProtocolSettings::Classic(settings), NODES, seed);
    // Every node starts in term 1, with one committed entry of that term.
    run.starts = vec![Start { log: vec![1], epoch: 1, high_watermark: Some(1), ..Start::default() }; NODES.into()];
    let mut session = Session::from_run(run).ok()?;
    // Give the initial entry a value.
    session.act(Command::NumberEntries).ok()?;
    Some(session)
}

/// Runs until `is_over` holds, and drops every message to a node outside the group. `is_over` also gets what a node
/// decided in the last event, such as to commit. Returns the position reached.
fn run_within_group(
    session: &mut Session,
    group: ReplicaSet,
    is_over: impl Fn(&Session, Option<Outcome>) -> bool,
) -> Option<u64> {
    for _ in 0..STEPS_MAX {
        let outbound_flights: Vec<_> =
            session.sim().flights().map(|(key, _)| key).filter(|key| !group.contains(key.to)).collect();
        for key in outbound_flights {
            session.act(Command::Drop { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy }).ok()?;
        }
        let (_, decision) = Decision::step(session);
        if is_over(session, decision.map(|decision| decision.outcome)) {
            return Some(session.position());
        }
    }
    None
}

fn is_idle(session: &Session) -> bool {
    session.sim().flights().next().is_none()
}

fn start_election(session: &mut Session, candidate: ReplicaId) -> Option<()> {
    let timeout_event = session.sim().campaign(candidate)?;
    session.act(Command::RunNow { event: timeout_event }).ok()
}

impl Majorities {
    pub const fn nodes(self, group: Group) -> ReplicaSet {
        match group {
            Group::Holders => self.holders,
            Group::Voters => self.voters,
        }
    }

    const fn nodes_mut(&mut self, group: Group) -> &mut ReplicaSet {
        match group {
            Group::Holders => &mut self.holders,
            Group::Voters => &mut self.voters,
        }
    }

    pub const fn is_complete(self, group: Group) -> bool {
        self.nodes(group).len() == MAJORITY
    }

    pub const fn overlap(self) -> ReplicaSet {
        self.holders.intersection(self.voters)
    }

    /// The voter that starts the election. It is one without the entry, if there is any.
    pub fn candidate(self) -> Option<ReplicaId> {
        self.voters.without(self.holders).iter().last().or_else(|| self.voters.iter().last())
    }

    /// Adds or removes a node. Adding one to a complete group begins a new group.
    pub const fn toggle(&mut self, group: Group, id: ReplicaId) {
        let is_complete = self.is_complete(group);
        let nodes = self.nodes_mut(group);
        if nodes.contains(id) {
            nodes.remove(id);
        } else if is_complete {
            *nodes = ReplicaSet::only(id);
        } else {
            nodes.insert(id);
        }
    }

    /// Fills a group up to a majority. For the voters, it prefers nodes that lack the entry.
    pub fn complete(&mut self, group: Group) {
        let (all_nodes, holders) = (ReplicaSet::first(NODES), self.holders);
        let preferred_nodes = if group == Group::Voters { all_nodes.without(holders) } else { all_nodes };
        // If the nodes without the entry are too few, holders follow, from the highest id down.
        let nodes_by_preference: Vec<_> =
            preferred_nodes.iter().chain(Vec::from_iter(holders.iter()).into_iter().rev()).collect();
        for id in nodes_by_preference {
            if !self.is_complete(group) {
                self.nodes_mut(group).insert(id);
            }
        }
    }

    /// Builds the run in which the holders commit the entry or, for the voters, the election that follows. If a group
    /// is incomplete, the run stops before that group's phase.
    pub fn demonstration(self, group: Group, seed: u64) -> Option<Demonstration> {
        let mut session = cluster(seed)?;
        let leader = self.holders.iter().next().filter(|_| self.is_complete(Group::Holders));
        let (mut start_position, mut end_position) = (session.position(), session.position());
        if let Some(leader) = leader {
            start_election(&mut session, leader)?;
            start_position = run_within_group(&mut session, ReplicaSet::first(NODES), |session, _| {
                session.leader().is_some() && is_idle(session)
            })?;
            session.act(Command::Append { replica: leader, key: 0, value: ENTRY_VALUE, count: 1 }).ok()?;
            end_position = run_within_group(&mut session, self.holders, |_, outcome| outcome == Some(Outcome::Commit))?;
            if group == Group::Voters {
                (start_position, end_position) = self.elect(&mut session, leader)?;
            }
        }
        Some(Demonstration { link: session.run().rewound().to_link(), start_position, end_position })
    }

    /// Restarts the leader, and holds an election among the voters. Returns the positions before the election and after
    /// its deciding event.
    fn elect(self, session: &mut Session, leader: ReplicaId) -> Option<(u64, u64)> {
        let has_applied = |session: &Session, id| {
            session.sim().replica(id).is_some_and(|node| node.listener().value(0) == Some(ENTRY_VALUE))
        };
        run_within_group(session, self.holders, |session, _| {
            is_idle(session) && self.holders.iter().all(|id| has_applied(session, id))
        })?;
        session.act(Command::Crash { replica: leader, keep_unflushed: false }).ok()?;
        session.act(Command::Restart { replica: leader, is_wiped: false }).ok()?;
        let start_position = session.position();
        let Some(candidate) = self.candidate().filter(|_| self.is_complete(Group::Voters)) else {
            return Some((start_position, start_position));
        };
        start_election(session, candidate)?;
        let is_decided = |_: &Session, outcome| matches!(outcome, Some(Outcome::RejectVote | Outcome::Win));
        Some((start_position, run_within_group(session, self.voters, is_decided)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::replay;
    use crate::raft::checks::RuleName;
    use crate::raft::{Payload, RoleKind};

    fn all_majorities() -> Vec<ReplicaSet> {
        let set = |bits: u8| (0..NODES).filter(|node| bits >> node & 1 == 1).map(ReplicaId).collect::<ReplicaSet>();
        (0..1 << NODES).map(set).filter(|set| set.len() == MAJORITY).collect()
    }

    fn stores_entry(session: &Session, id: ReplicaId) -> bool {
        let entry = session.sim().log(id).unwrap().get(1);
        entry.is_some_and(|entry| entry.payload == Payload::Set { key: 0, value: ENTRY_VALUE })
    }

    #[test]
    fn every_choice_of_both_majorities_ends_with_a_rejection_by_a_shared_node_or_a_leader_with_the_entry() {
        let majorities = all_majorities();
        assert_eq!(majorities.len(), 10);
        for (seed, (&holders, &voters)) in
            (1..).zip(majorities.iter().flat_map(|holders| majorities.iter().map(move |voters| (holders, voters))))
        {
            let choice = Majorities { holders, voters };
            let Demonstration { link, start_position, end_position } =
                choice.demonstration(Group::Voters, seed).unwrap();
            let before_election = replay(&link, start_position).unwrap();
            assert_eq!(before_election.sim().committed_log().end_offset(), 2, "{choice:?}");
            assert!(
                before_election.sim().ids().filter(|&id| stores_entry(&before_election, id)).eq(holders.iter()),
                "{choice:?}"
            );

            let mut session = replay(&link, end_position).unwrap();
            let (_, decision) = Decision::since(&session, end_position - 1).pop().unwrap();
            if holders == voters {
                assert!(decision.outcome == Outcome::Win && stores_entry(&session, decision.node), "{choice:?}");
                continue;
            }
            assert_eq!(
                (decision.outcome, decision.check.name),
                (Outcome::RejectVote, RuleName::UpToDate),
                "{choice:?}"
            );
            assert!(holders.contains(decision.node) && voters.contains(decision.node), "{choice:?}");
            while !is_idle(&session) && session.step() {}
            let sim = session.sim();
            assert!(sim.ids().filter(|&id| sim.status(id).unwrap().epoch == 3).eq(voters.iter()), "{choice:?}");
            assert!(sim.ids().all(|id| sim.status(id).unwrap().role != RoleKind::Leader), "{choice:?}");
        }
    }
}
