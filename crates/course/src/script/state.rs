//! The state of the cluster that a lesson's [`Script`] can read, to wait for something or to check what its text says.
//! Nodes count from 1.

use super::Script;
use crate::nodes::id;
use raftwerk::raft::classic::{ClassicMessage, ClassicReplica, Note, Role};
use raftwerk::raft::{Either, Replica, RoleKind, TaskKind};
use raftwerk::sim::{FlightName, NetworkMessage, Outcome, Property, TraceEventKind};

impl Script {
    /// The messages in flight from one node to another, without those that are held.
    pub fn in_flight(&self, from: u8, to: u8) -> Vec<FlightName> {
        let unheld_flights = self.session.sim().flights().filter(|(_, flight)| flight.held.is_none());
        let flights_on_link = unheld_flights.filter(|(key, _)| (key.from, key.to) == (id(from), id(to)));
        flights_on_link.map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect()
    }

    /// `None` if the node is down.
    pub fn role(&self, node: u8) -> Option<RoleKind> {
        self.session.sim().replica(id(node)).map(|replica| replica.status().role)
    }

    pub fn term(&self, node: u8) -> u32 {
        self.session.sim().status(id(node)).map_or(0, |status| status.epoch)
    }

    pub fn leaders(&self) -> Vec<u8> {
        self.nodes().filter(|&node| self.role(node) == Some(RoleKind::Leader)).collect()
    }

    pub fn candidates(&self) -> Vec<u8> {
        self.nodes().filter(|&node| self.role(node) == Some(RoleKind::Candidate)).collect()
    }

    pub fn nodes(&self) -> impl Iterator<Item = u8> + use<> {
        1..=self.session.sim().replicas()
    }

    /// The terms of a node's entries. For a node that is down, they are read from its disk.
    pub fn log(&self, node: u8) -> Vec<u32> {
        let sim = self.session.sim();
        let log = sim.log(id(node)).or_else(|| sim.disk_log(id(node)));
        log.map_or_else(Vec::new, |log| {
            (0..log.end_offset()).filter_map(|offset| log.get(offset)).map(|entry| entry.epoch).collect()
        })
    }

    /// The number of entries that a node knows to be committed.
    pub fn commit_index(&self, node: u8) -> u64 {
        let status = self.session.sim().status(id(node));
        status.and_then(|status| status.committed).unwrap_or(0)
    }

    /// The nodes whose votes a candidate or leader has.
    pub fn votes(&self, node: u8) -> Vec<u8> {
        let tally = self.session.sim().replica(id(node)).map(Replica::votes);
        tally.map_or_else(Vec::new, |tally| tally.granted.iter().map(|id| id.0 + 1).collect())
    }

    /// The value of x in a node's state machine.
    pub fn value_of_x(&self, node: u8) -> Option<u64> {
        // The listener is the state machine. Scripts write no other key, so x is the first.
        let key_values = self.session.sim().replica(id(node))?.listener().map();
        key_values.first().map(|&(_, value)| value)
    }

    /// `None` if the node is down, or runs KRaft instead of the paper's Raft.
    pub fn raft_replica(&self, node: u8) -> Option<&ClassicReplica> {
        self.session.sim().replica(id(node))?.classic()
    }

    pub fn last_applied(&self, node: u8) -> u64 {
        self.session.sim().replica(id(node)).map_or(0, |replica| replica.listener().next_offset())
    }

    /// A leader's nextIndex and matchIndex for a follower.
    pub fn next_and_match_index(&self, leader: u8, follower: u8) -> Option<(u64, u64)> {
        let Role::Leader { progress, .. } = self.raft_replica(leader)?.role() else { return None };
        progress.get(id(follower)).map(|progress| (progress.next_index, progress.match_index))
    }

    /// The last Raft message in flight on a link.
    pub fn last_message_in_flight(&self, from: u8, to: u8) -> Option<&ClassicMessage> {
        let (_, flight) =
            self.session.sim().flights().filter(|(key, _)| (key.from, key.to) == (id(from), id(to))).last()?;
        let NetworkMessage::Peer(Either::Classic(message)) = &flight.message else { return None };
        Some(message)
    }

    /// Whether a node recorded this [`Note`], the reason for something that it did, in the last event.
    pub fn has_noted(&self, note: Note) -> bool {
        self.session.last_step().iter().any(|event| event.kind == TraceEventKind::Note(Either::Classic(note)))
    }

    /// The tasks in a node's executor queue, with their deadlines in microseconds.
    pub fn tasks(&self, node: u8) -> Vec<(u64, TaskKind)> {
        let queue = self.session.sim().raft_client(id(node)).map(|client| client.queue()).unwrap_or_default();
        queue.into_iter().map(|(due_us, _, kind)| (due_us, kind)).collect()
    }

    pub fn deadline_us(&self, node: u8, task: TaskKind) -> Result<u64, String> {
        let queued_task = self.tasks(node).into_iter().find(|&(_, kind)| kind == task);
        queued_task.map(|(due_us, _)| due_us).ok_or(format!("node {node} has no task {task:?}"))
    }

    /// Whether a client, counted from 1, has been told that its last request succeeded.
    pub fn is_answered(&self, client: usize) -> bool {
        let last_request = self.session.sim().clients()[client - 1].requests().next_back();
        last_request.is_some_and(|request| matches!(request.outcome, Outcome::Acknowledged { .. }))
    }

    pub fn violates(&self, property: Property) -> bool {
        self.session.sim().violations().iter().any(|violation| violation.property == property)
    }

    pub fn is_safe(&self) -> bool {
        self.session.sim().violations().is_empty()
    }
}
