//! Cluster configurations (dissertation §4).
//!
//! A configuration is a log entry. A node uses the latest one in its log, whether or not it is committed. If that entry
//! is truncated, the node reverts to the previous one. If the log has none, the node uses the snapshot's configuration,
//! or else the initial one from the settings.

use crate::raft::digest::Encoder;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::log::Payload;
use crate::raft::voters::Voters;
use serde::Serialize;

/// The voters and learners of a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Configuration {
    /// The voting members. During joint consensus, those of C_new.
    pub voters: ReplicaSet,
    /// During joint consensus, the voters of C_old, of which a majority is also required. Otherwise empty.
    pub old: ReplicaSet,
    /// Non-voting members, which receive the log but count towards no majority.
    pub learners: ReplicaSet,
}

impl Configuration {
    /// A configuration with these voters and no learners.
    #[must_use]
    pub const fn of(voters: ReplicaSet) -> Self {
        Self { voters, old: ReplicaSet(0), learners: ReplicaSet(0) }
    }

    /// Whether this is a joint configuration, C_old,new.
    #[must_use]
    pub const fn is_joint(self) -> bool {
        !self.old.is_empty()
    }

    /// All voters. During joint consensus, the union of C_old and C_new.
    #[must_use]
    pub const fn with_a_vote(self) -> ReplicaSet {
        self.voters.union(self.old)
    }

    /// All voters and learners.
    #[must_use]
    pub const fn all(self) -> ReplicaSet {
        self.with_a_vote().union(self.learners)
    }

    /// The voter sets whose majorities decide elections and commits.
    #[must_use]
    pub const fn deciders(self) -> Voters {
        if self.is_joint() { Voters::joint(self.old, self.voters) } else { Voters::new(self.voters) }
    }

    /// The payload of the log entry that stores this configuration.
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
pub type IndexedConfiguration = (u64, Configuration);

/// The configuration history: the configurations that a node knows, in log order. A running node has at least one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Members(Vec<IndexedConfiguration>);

impl Members {
    /// A history that contains only `first`.
    #[must_use]
    pub fn since(first: IndexedConfiguration) -> Self {
        Self(vec![first])
    }

    /// Whether no configuration is known, as on an empty disk.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The latest configuration, whether or not it is committed.
    #[must_use]
    pub fn latest(&self) -> IndexedConfiguration {
        self.0.last().copied().unwrap_or_default()
    }

    pub(super) fn latest_configuration(&self) -> Configuration {
        self.latest().1
    }

    /// The latest configuration at or before `index`, or else the oldest known one.
    #[must_use]
    pub fn as_of(&self, index: u64) -> IndexedConfiguration {
        self.0
            .iter()
            .rev()
            .find(|(entry_index, _)| *entry_index <= index)
            .or(self.0.first())
            .copied()
            .unwrap_or_default()
    }

    /// Whether a node may start an election: it must be a voter in the latest committed configuration or in a later one
    /// (dissertation §4.2.2). `commit` is its commitIndex. A node whose removal is uncommitted still qualifies, because
    /// it may be the only one that can be elected to commit that removal.
    #[must_use]
    pub fn may_campaign(&self, id: ReplicaId, commit: u64) -> bool {
        let (committed, _) = self.as_of(commit);
        self.0.iter().any(|&(index, configuration)| index >= committed && configuration.with_a_vote().contains(id))
    }

    pub(super) fn push(&mut self, index: u64, configuration: Configuration) {
        self.0.push((index, configuration));
    }

    /// Discards the configurations after index `last`, whose entries were truncated.
    pub(in crate::raft) fn truncate(&mut self, last: u64) {
        self.0.retain(|&(entry_index, _)| entry_index <= last);
    }

    /// Discards the configurations that precede the one in effect at index `base`.
    pub(super) fn drop_before(&mut self, base: u64) {
        let (kept, _) = self.as_of(base);
        self.0.retain(|&(entry_index, _)| entry_index >= kept);
    }

    /// Encodes the configurations for a [digest](Encoder). The initial one is omitted,
    /// because it is a setting.
    pub(super) fn encode(&self, out: &mut Encoder) {
        for &(entry_index, configuration) in self.0.iter().filter(|(entry_index, _)| *entry_index > 0) {
            out.u64(entry_index);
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
    fn the_latest_configuration_applies_until_its_entry_is_truncated() {
        let mut members = Members::since((0, Configuration::of(set(&[0, 1, 2]))));
        members.push(4, Configuration::of(set(&[0, 1])));
        assert_eq!(members.latest().1.voters, set(&[0, 1]));
        assert_eq!(members.as_of(3).1.voters, set(&[0, 1, 2]));
        members.truncate(3);
        assert_eq!(members.latest().1.voters, set(&[0, 1, 2]));
    }

    #[test]
    fn a_removed_node_may_start_elections_until_its_removal_is_committed() {
        let mut members = Members::since((0, Configuration::of(set(&[0, 1, 2]))));
        members.push(4, Configuration::of(set(&[0, 1])));
        assert!(members.may_campaign(ReplicaId(2), 3), "its removal is not committed, as far as it knows");
        assert!(!members.may_campaign(ReplicaId(2), 4));
        assert!(!members.may_campaign(ReplicaId(3), 3));
    }
}
