//! KRaft's voter set, which the paper calls the configuration, and its history in the log (KIP-853).
//!
//! The cluster's feature level `kraft.version` selects one of two kinds. With version 0, the voter set is static and
//! configured identically on every node. With version 1, each change is a voters record, and a replica uses the latest
//! one in its log, committed or not. A voter is then identified by its *key*, a node id and the *directory id* of its
//! disk, so a node with a new disk is a different replica.
//!
//! Kafka writes the whole voter set into each record. To keep entries small, a record here has the node ids of all
//! voters but the key of only the one that changed. The other keys come from earlier records.
//!
//! A disk is *formatted* before its first use. In a version 1 cluster, formatting stores the initial voter set on the
//! disks of the initial voters. All other disks start with an empty set, and learn the voters from the log.
//!
//! A version 0 cluster is a *static quorum*, and a version 1 cluster a *dynamic quorum*. An *upgrade* converts the
//! first into the second.

use super::settings::Behaviour;
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::log::{Log, Payload};

/// The highest kraft.version that these replicas support.
pub(super) const SUPPORTED_VERSION: u8 = 1;

/// One voter's entry in the voter set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoterInfo {
    /// The voter's directory id; 0 if unknown.
    pub directory: u16,
    /// A version number that represents the voter's network addresses (endpoints), which Kafka's messages call
    /// `listeners`. It is 0 for the node's initial addresses, and higher once they have changed.
    pub listeners: u8,
}

/// The entry of a node that has its original disk and endpoints.
const ORIGINAL: VoterInfo = VoterInfo { directory: 1, listeners: 0 };

/// The voters at some offset of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VoterSet(ById<VoterInfo>);

impl VoterSet {
    /// The voters `ids`, each with its original disk and endpoints.
    fn original(ids: ReplicaSet) -> Self {
        Self(ById::of_each(ids, &ORIGINAL))
    }

    #[must_use]
    pub fn ids(&self) -> ReplicaSet {
        self.0.iter().map(|(id, _)| id).collect()
    }

    /// The entry of `id`, if that node is a voter.
    #[must_use]
    pub fn get(&self, id: ReplicaId) -> Option<VoterInfo> {
        self.0.get(id).copied()
    }

    /// The set that results from a voters record, which lists the voters `members` and has the entry `info` for the
    /// voter `changed`. The other voters keep their entries, or get `ORIGINAL` if no record has described them.
    fn with_record(&self, members: ReplicaSet, changed: ReplicaId, info: VoterInfo) -> Self {
        let mut next = ById::of_each(members, &ORIGINAL);
        for (id, entry) in next.iter_mut() {
            *entry = if id == changed { info } else { self.get(id).unwrap_or(ORIGINAL) };
        }
        Self(next)
    }

    /// The voters records that describe this set. Each voter whose entry differs from `ORIGINAL` needs a record of its
    /// own. If there is no such voter, one record still lists the node ids.
    pub(super) fn records(&self) -> Vec<Payload> {
        let members = self.ids();
        let record = |(changed, info): (ReplicaId, &VoterInfo)| {
            let VoterInfo { directory, listeners } = *info;
            Payload::Voters { members, changed, directory, listeners }
        };
        let records: Vec<Payload> = self.0.iter().filter(|(_, info)| **info != ORIGINAL).map(record).collect();
        if records.is_empty() { self.0.iter().take(1).map(record).collect() } else { records }
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u32(self.ids().0);
        for (_, info) in self.0.iter() {
            out.u32(info.directory.into());
            out.u8(info.listeners);
        }
    }
}

/// The history of the voter set: the initial set, and one set for each voters record in the log.
#[derive(Clone, Debug, Default)]
pub(super) struct VoterSetHistory {
    /// The voter set before the first voters record in the log.
    base: VoterSet,
    origin: Origin,
    /// The offset of each voters record, and the resulting voter set.
    changes: Vec<(u64, VoterSet)>,
    /// With kraft.version 0: the voters with the keys that they have reported to this leader for an upgrade. `None`
    /// before the first report.
    reported: Option<VoterSet>,
    /// With kraft.version 0: the epoch in which the leader accepted this follower's UpdateRaftVoter, or responded that
    /// it does not support the request. While this equals the current epoch, the follower does not report its key
    /// again.
    pub(super) updated_epoch: Option<u32>,
    /// The state of a follower's update period, which determines when it next checks its own entry in the voter set.
    pub(super) period: UpdatePeriod,
}

/// The state of the period after which a follower checks its own entry in the voter set; see `update_voter.rs`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum UpdatePeriod {
    #[default]
    Running = 0,
    /// The period has ended, but the check waits for the next message or timeout, as it does in Kafka.
    Expired = 1,
    /// The period has expired, and a message or a timeout has since woken the follower, so the check is due. Revisions
    /// of the rules before [`Behaviour::V4`] do not use this state.
    CheckDue = 2,
}

/// The source of the history's base, the voter set before the first voters record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Origin {
    /// The static configuration. The quorum has kraft.version 0 until the log has a voters record.
    #[default]
    Configured,
    /// The initial voters that the disk was formatted with.
    Formatted,
    /// A snapshot, which replaces the voters records before its end.
    Snapshot,
}

impl VoterSetHistory {
    /// Creates the history of a static quorum (kraft.version 0). The keys of its configured voters are not known yet.
    pub(super) fn configured(voters: ReplicaSet) -> Self {
        let unknown = VoterInfo { directory: 0, listeners: 0 };
        Self { base: VoterSet(ById::of_each(voters, &unknown)), ..Self::default() }
    }

    /// Creates the history of a dynamic quorum (kraft.version 1), from the voters that the disk was formatted with.
    pub(super) fn formatted(voters: ReplicaSet) -> Self {
        Self { base: VoterSet::original(voters), origin: Origin::Formatted, ..Self::default() }
    }

    /// Resets the history to a snapshot's voter set. With kraft.version 0 a snapshot has none, and the base is kept.
    pub(super) fn load(&mut self, voters: Option<&VoterSet>) {
        self.changes.clear();
        if let Some(voters) = voters {
            (self.base, self.origin) = (voters.clone(), Origin::Snapshot);
        }
    }

    /// Whether the quorum is dynamic (kraft.version 1), which means that the log defines the voter set.
    pub(super) fn is_dynamic_quorum(&self) -> bool {
        self.origin != Origin::Configured || !self.changes.is_empty()
    }

    /// Whether the quorum was formatted as dynamic, but the log has no voters record yet.
    pub(super) fn lacks_voters_record(&self) -> bool {
        self.origin == Origin::Formatted && self.changes.is_empty()
    }

    /// The latest voter set, committed or not.
    pub(super) fn latest(&self) -> &VoterSet {
        self.changes.last().map_or(&self.base, |(_, voters)| voters)
    }

    /// The entry in which the leader of a static quorum stores the key that a voter reports. An upgrade to
    /// kraft.version 1 needs all these keys.
    ///
    /// The reported keys are stored separately from the voter set in use. That set lists no directory ids, so a voter
    /// remains a voter after it replaces its disk. The rules before [`Behaviour::V4`], which only replay older runs,
    /// write the keys into the set in use. Under those rules, a node that replaces its disk stops counting as a voter.
    pub(super) fn reported_info(&mut self, id: ReplicaId, behaviour: Behaviour) -> Option<&mut VoterInfo> {
        if behaviour < Behaviour::V4 {
            return self.base.0.get_mut(id);
        }
        self.reported.get_or_insert_with(|| self.base.clone()).0.get_mut(id)
    }

    /// The voters of a static quorum, with the keys that they have reported.
    pub(super) fn reported(&self) -> &VoterSet {
        self.reported.as_ref().unwrap_or(&self.base)
    }

    /// Discards the reported keys when this replica stops leading.
    pub(super) fn clear_reported_keys(&mut self) {
        self.reported = None;
    }

    /// Whether the disk was formatted with the initial voters, which Kafka stores in a snapshot at offset 0.
    pub(super) fn has_bootstrap_checkpoint(&self) -> bool {
        self.origin == Origin::Formatted && !self.base.ids().is_empty()
    }

    /// The voter set defined by the records before `offset`; `None` if the quorum is static at that point.
    pub(super) fn voters_before(&self, offset: u64) -> Option<VoterSet> {
        let last = self.changes.iter().rev().find(|(at, _)| *at < offset).map(|(_, voters)| voters);
        last.or_else(|| (self.origin != Origin::Configured).then_some(&self.base)).cloned()
    }

    /// The offset of the last voters record.
    pub(super) fn last_record_offset(&self) -> Option<u64> {
        self.changes.last().map(|&(offset, _)| offset)
    }

    /// Reads the voters records from offset `from` on. Returns true if there were any.
    pub(super) fn read(&mut self, log: &Log, from: u64) -> bool {
        let old_len = self.changes.len();
        for offset in from.max(log.start().end_offset)..log.end_offset() {
            if let Some(Payload::Voters { members, changed, directory, listeners }) =
                log.get(offset).map(|entry| entry.payload)
            {
                let info = VoterInfo { directory, listeners };
                // The log's first voters record inherits no entries from a configured or formatted set. Each voter
                // other than `changed` therefore gets the entry `ORIGINAL`, as `VoterSet::records` assumes. Inheriting
                // from a configured set would leave its directory id unknown (0).
                let is_first = self.changes.is_empty() && self.origin != Origin::Snapshot;
                let previous = if is_first { &VoterSet::default() } else { self.latest() };
                self.changes.push((offset, previous.with_record(members, changed, info)));
            }
        }
        self.changes.len() > old_len
    }

    /// Discards the voters records from offset `end` on, after a log truncation. Returns true if there were any.
    pub(super) fn truncate(&mut self, end: u64) -> bool {
        let kept = self.changes.partition_point(|&(offset, _)| offset < end);
        let is_truncated = kept < self.changes.len();
        self.changes.truncate(kept);
        is_truncated
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u8(self.origin as u8);
        self.base.encode(out);
        for (offset, voters) in &self.changes {
            out.u64(*offset);
            voters.encode(out);
        }
        out.option(self.updated_epoch.map(u64::from));
        out.u8(self.period as u8);
        out.later(1, self.reported.is_some().into(), 0);
        if let Some(reported) = &self.reported {
            reported.encode(out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(ids: &[u8]) -> ReplicaSet {
        ids.iter().copied().map(ReplicaId).collect()
    }

    #[test]
    fn each_record_changes_one_voter_and_truncation_reverts_it() {
        let mut log = Log::default();
        let record = |members: &[u8], changed, directory| Payload::Voters {
            members: ids(members),
            changed: ReplicaId(changed),
            directory,
            listeners: 0,
        };
        log.append_batch(1, &[Payload::NoOp]);
        log.append_batch(1, &[record(&[0, 1], 0, 1)]);
        log.append_batch(1, &[record(&[0, 1, 2], 2, 7)]);
        log.append_batch(1, &[record(&[1, 2], 0, 1)]);
        // An observer formatted without voters derives the same voter sets as a voter formatted with them.
        for mut history in [VoterSetHistory::formatted(ids(&[0, 1])), VoterSetHistory::formatted(ReplicaSet::default())]
        {
            assert!(history.read(&log, 0));
            assert_eq!((history.latest().ids(), history.last_record_offset()), (ids(&[1, 2]), Some(3)));
            assert_eq!(history.latest().get(ReplicaId(2)).map(|info| info.directory), Some(7));
            assert_eq!(history.voters_before(3).map(|voters| voters.ids()), Some(ids(&[0, 1, 2])));
            assert!(history.truncate(2) && !history.truncate(2));
            assert_eq!(history.latest().ids(), ids(&[0, 1]));
        }
    }
}
