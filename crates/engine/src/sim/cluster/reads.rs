//! Remembers the latest reads and their responses, so that the page can say what became of each one.
//!
//! This record is for display only. It is not part of the digests, and nothing in the simulation depends on it.

use super::Sim;
use crate::raft::{ClientResponse, ReadWait, ReplicaId, ReplicaSet};

const READS_MAX: usize = 16;

/// One attempt to read a key at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SubmittedRead {
    /// Identifies the attempt within the run.
    pub ticket: u32,
    pub node: ReplicaId,
    pub key: u16,
    /// `None` while it waits, and also if the node has stopped without responding.
    pub response: Option<ClientResponse>,
}

impl Sim {
    /// The latest reads, oldest first.
    #[must_use]
    pub fn reads(&self) -> &[SubmittedRead] {
        &self.reads
    }

    /// What a read is waiting for, and the node that holds it up. For a read at a follower, that can be the leader.
    #[must_use]
    pub fn read_wait(&self, read: SubmittedRead) -> Option<(ReplicaId, ReadWait)> {
        let wait_at = |id| Some((id, self.replica(id)?.read_wait(read.ticket)?));
        match wait_at(read.node)? {
            own_wait @ (_, ReadWait::ReadIndex) => {
                Some(self.ids().filter(|&id| id != read.node).find_map(wait_at).unwrap_or(own_wait))
            }
            own_wait => Some(own_wait),
        }
    }

    /// The nodes that have confirmed `leader` for a read so far, including the leader itself.
    #[must_use]
    pub fn read_confirmers(&self, leader: ReplicaId, read: SubmittedRead) -> ReplicaSet {
        self.replica(leader).and_then(|replica| replica.read_confirmers(read.ticket)).unwrap_or_default()
    }

    pub(super) fn record_read(&mut self, ticket: u32, node: ReplicaId, key: u16) {
        if self.reads.len() == READS_MAX {
            self.reads.remove(0);
        }
        self.reads.push(SubmittedRead { ticket, node, key, response: None });
    }

    /// Does nothing if the ticket belongs to another kind of request.
    pub(super) fn record_read_response(&mut self, ticket: u32, response: ClientResponse) {
        if let Some(read) = self.reads.iter_mut().find(|read| read.ticket == ticket) {
            read.response = Some(response);
        }
    }
}
