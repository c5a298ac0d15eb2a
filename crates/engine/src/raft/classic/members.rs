//! Who belongs to the cluster (dissertation §4).
//!
//! A configuration is a log entry. The latest one in a server's log is in force from the moment it is there, committed or
//! not; if its entry is cut, the one before is in force again. Without one in the log it is the snapshot's, and without that
//! the initial one, which all servers are set to.

use crate::raft::digest::Encoder;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::log::Payload;
use crate::raft::voters::Voters;
use serde::Serialize;

/// Who votes, and who only learns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Configuration {
    pub voters: ReplicaSet,
    /// While the cluster goes from one set of voters to another: the voters before, of whom a majority is needed too.
    pub old: ReplicaSet,
    /// Servers that get the log and do not count.
    pub learners: ReplicaSet,
}

impl Configuration {
    /// One with these voters and nobody else.
    #[must_use]
    pub const fn of(voters: ReplicaSet) -> Self {
        Self { voters, old: ReplicaSet(0), learners: ReplicaSet(0) }
    }

    /// Whether two sets of voters decide together.
    #[must_use]
    pub const fn is_joint(self) -> bool {
        !self.old.is_empty()
    }

    /// Everybody with a vote.
    #[must_use]
    pub const fn with_a_vote(self) -> ReplicaSet {
        self.voters.union(self.old)
    }

    /// Everybody in it.
    #[must_use]
    pub const fn all(self) -> ReplicaSet {
        self.with_a_vote().union(self.learners)
    }

    /// Who decides.
    #[must_use]
    pub const fn deciders(self) -> Voters {
        if self.is_joint() { Voters::joint(self.old, self.voters) } else { Voters::new(self.voters) }
    }

    /// The entry that brings it into force.
    #[must_use]
    pub const fn payload(self) -> Payload {
        let Self { voters, old, learners } = self;
        Payload::Members { voters, old, learners }
    }

    /// The configuration in an entry, if it holds one.
    #[must_use]
    pub const fn in_entry(payload: Payload) -> Option<Self> {
        match payload {
            Payload::Members { voters, old, learners } => Some(Self { voters, old, learners }),
            _ => None,
        }
    }

    pub(super) fn encode(self, out: &mut Encoder) {
        out.u32(self.voters.0);
        out.u32(self.old.0);
        out.u32(self.learners.0);
    }
}

/// A configuration with the index of its entry; 0 for the initial one.
pub type Placed = (u64, Configuration);

/// The configurations that a server knows, in the order of their entries; there is at least one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Members(Vec<Placed>);

impl Members {
    /// Nothing but a first one.
    #[must_use]
    pub fn since(first: Placed) -> Self {
        Self(vec![first])
    }

    /// Whether nothing is known, as on an empty disk.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The latest one in the log.
    #[must_use]
    pub fn latest(&self) -> Placed {
        self.0.last().copied().unwrap_or_default()
    }

    pub(super) fn latest_configuration(&self) -> Configuration {
        self.latest().1
    }

    /// The latest one up to an index.
    #[must_use]
    pub fn as_of(&self, index: u64) -> Placed {
        self.0.iter().rev().find(|(at, _)| *at <= index).or(self.0.first()).copied().unwrap_or_default()
    }

    /// Whether a server has a vote in the latest configuration that is committed, or in a later one: only then does it campaign
    /// (dissertation §4.2.2).
    #[must_use]
    pub fn may_campaign(&self, id: ReplicaId, commit: u64) -> bool {
        let (committed, _) = self.as_of(commit);
        self.0.iter().any(|&(at, it)| at >= committed && it.with_a_vote().contains(id))
    }

    pub(super) fn push(&mut self, index: u64, configuration: Configuration) {
        self.0.push((index, configuration));
    }

    /// Forgets those whose entries were cut: everything after `last`.
    pub(in crate::raft) fn truncate(&mut self, last: u64) {
        self.0.retain(|&(at, _)| at <= last);
    }

    /// Forgets those that a snapshot up to `base` has made obsolete.
    pub(super) fn drop_before(&mut self, base: u64) {
        let (kept, _) = self.as_of(base);
        self.0.retain(|&(at, _)| at >= kept);
    }

    /// Writes those that are in the log, or in a snapshot of it; the initial one is a setting.
    pub(super) fn encode(&self, out: &mut Encoder) {
        for &(at, configuration) in self.0.iter().filter(|(at, _)| *at > 0) {
            out.u64(at);
            configuration.encode(out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &[u8]) -> ReplicaSet {
        ids.iter().copied().map(ReplicaId).collect()
    }

    #[test]
    fn the_latest_is_in_force_and_goes_with_its_entry() {
        let mut members = Members::since((0, Configuration::of(set(&[0, 1, 2]))));
        members.push(4, Configuration::of(set(&[0, 1])));
        assert_eq!(members.latest().1.voters, set(&[0, 1]));
        assert_eq!(members.as_of(3).1.voters, set(&[0, 1, 2]));
        members.truncate(3);
        assert_eq!(members.latest().1.voters, set(&[0, 1, 2]));
    }

    #[test]
    fn a_server_that_was_removed_campaigns_until_it_knows_that() {
        let mut members = Members::since((0, Configuration::of(set(&[0, 1, 2]))));
        members.push(4, Configuration::of(set(&[0, 1])));
        assert!(members.may_campaign(ReplicaId(2), 3), "its removal is not committed, as far as it knows");
        assert!(!members.may_campaign(ReplicaId(2), 4));
        assert!(!members.may_campaign(ReplicaId(3), 3));
    }
}
