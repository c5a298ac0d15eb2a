//! A KRaft leader's record of each replica's progress: the offset of its last Fetch, which corresponds to matchIndex.
//!
//! Kafka identifies a replica by its node id and its *directory id*, the id of its disk. A node that has lost its disk
//! is therefore two replicas, and the new disk's Fetch must not change what the old one has acknowledged.
//!
//! The field `followers` of [`Role::Leader`] holds the progress of one disk per node, its *primary* disk. For a node in
//! the voter set, that is the disk which the set lists. For any other node, it is the newest disk, which has the
//! highest directory id. The field `other_disks` of [`KRaftReplica`] holds the progress of all other disks.
//!
//! When a run from an older release is replayed, under rules before [`Behaviour::V4`], the leader tracks only the disk
//! of each node that fetched last.

use super::note::Note;
use super::replica::{Cx, KRaftReplica};
use super::rulebook;
use super::settings::Behaviour;
use super::state::{Follower, Role};
use crate::raft::checks::applied;
use crate::raft::ids::{ReplicaId, ReplicaSet};

impl KRaftReplica {
    /// Records a valid Fetch, which can restart the check-quorum timer and advance the high watermark.
    pub(super) fn record_fetch(&mut self, from: ReplicaId, directory: u16, offset: u64, cx: &mut Cx<'_>) {
        // The leader's own progress is updated when it appends, and never by a Fetch.
        if from == self.id {
            return;
        }
        let leader_end = self.log.end_offset();
        let Some(replica) = self.progress_or_insert(from, directory) else { return };
        if let Some(before) = replica.end_offset.filter(|&before| offset < before) {
            cx.note(Note::FellBack { from, before, now: offset });
        }
        if replica.end_offset != Some(offset) {
            applied!(rulebook::FETCH_OFFSET, ["replicaId" = from], [FetchOffset = offset]);
        }
        replica.end_offset = Some(offset);
        // A replica is caught up if it has the leader's whole log. Under continuous writes, that may never happen. So
        // if the replica now has every record that the leader had at its previous Fetch, it counts as having been
        // caught up at the time of that Fetch.
        if offset >= leader_end {
            replica.caught_up_us = Some(cx.now_us);
        } else if replica.leader_end > 0 && offset >= replica.leader_end {
            replica.caught_up_us = replica.last_fetch_us;
        }
        replica.last_fetch_us = Some(cx.now_us);
        replica.leader_end = leader_end;
        let is_voter = self.check_voter(&rulebook::ONLY_VOTERS, "replicaId", from, directory);
        self.record_contact(from, directory, cx);
        if is_voter || !cx.settings.rules.only_voters {
            self.update_high_watermark(cx);
        }
    }

    /// The leader's records of all disks of a node.
    pub(super) fn progress_of_disks(&self, id: ReplicaId) -> impl Iterator<Item = &Follower> {
        let primary = match &self.role {
            Role::Leader { followers, .. } => followers.get(id),
            _ => None,
        };
        primary.into_iter().chain(self.other_disks.iter().filter(move |(node, _)| *node == id).map(|(_, disk)| disk))
    }

    /// The highest directory id that a node has fetched with, or 0.
    pub(super) fn newest_directory(&self, id: ReplicaId) -> u16 {
        self.progress_of_disks(id).map(|disk| disk.directory).max().unwrap_or(0)
    }

    /// Selects each node's primary disk again after the voter set has changed.
    pub(super) fn select_primary_disks(&mut self) {
        if self.behaviour < Behaviour::V4 || !matches!(self.role, Role::Leader { .. }) {
            return;
        }
        for id in ReplicaSet::first(self.connections.replica_count()).iter() {
            // The voter set lists no disk (0) for a non-voter, or if the voters are fixed in the configuration.
            let listed = self.address_of(id).directory;
            let directory = if listed > 0 { listed } else { self.newest_directory(id) };
            let Some(&mut previous) = self.primary_progress(id) else { continue };
            // Switch to the selected disk, unless the node has never fetched (its newest directory id is 0). `applied!`
            // reports the switch for display only if it changes the node's end offset.
            if previous.directory != directory
                && self.newest_directory(id) > 0
                && let Some(selected) = self.make_primary(id, directory)
                && selected.end_offset != previous.end_offset
            {
                applied!(rulebook::FETCH_OFFSET, ["replicaId" = id], [FetchOffset = selected.end_offset]);
            }
        }
    }

    /// The progress of a node's primary disk; `None` if this replica is not the leader.
    #[inline]
    fn primary_progress(&mut self, id: ReplicaId) -> Option<&mut Follower> {
        match &mut self.role {
            Role::Leader { followers, .. } => followers.get_mut(id),
            _ => None,
        }
    }

    /// Returns a replica's progress, which is created at its first Fetch.
    #[inline]
    fn progress_or_insert(&mut self, id: ReplicaId, directory: u16) -> Option<&mut Follower> {
        if self.primary_progress(id)?.directory == directory {
            self.primary_progress(id)
        } else {
            self.progress_of_other_disk(id, directory)
        }
    }

    /// Returns the progress for a Fetch from a disk that is not the node's primary one. The disk may become primary.
    #[cold]
    fn progress_of_other_disk(&mut self, id: ReplicaId, directory: u16) -> Option<&mut Follower> {
        let empty = Follower { directory, ..Follower::default() };
        if self.behaviour < Behaviour::V4 {
            // In runs saved by older releases, the leader keeps one progress per node. A Fetch from another disk, such
            // as a replacement, starts that progress again.
            *self.primary_progress(id)? = empty;
        } else if self.is_voter_key(id, directory) {
            // This is the voter's first Fetch, or the voter set lists no disks, so that any disk counts as the voter.
            self.primary_progress(id)?.directory = directory;
        } else if !self.voters.contains(id) && directory > self.primary_progress(id)?.directory {
            // A non-voter has fetched with a newer disk.
            return self.make_primary(id, directory);
        } else {
            // This is a voter's unlisted disk, or a non-voter's older one.
            let index = self.other_disk_index(id, directory).unwrap_or_else(|| {
                self.other_disks.push((id, empty));
                self.other_disks.len() - 1
            });
            return Some(&mut self.other_disks[index].1);
        }
        self.primary_progress(id)
    }

    /// Makes a disk primary: moves its progress into `followers`, and the progress that it replaces into `other_disks`.
    fn make_primary(&mut self, id: ReplicaId, directory: u16) -> Option<&mut Follower> {
        let tracked = self.other_disk_index(id, directory).map(|index| self.other_disks.remove(index).1);
        let selected = tracked.unwrap_or(Follower { directory, ..Follower::default() });
        let replaced = std::mem::replace(self.primary_progress(id)?, selected);
        if replaced.end_offset.is_some() {
            self.other_disks.push((id, replaced));
        }
        self.primary_progress(id)
    }

    fn other_disk_index(&self, id: ReplicaId, directory: u16) -> Option<usize> {
        self.other_disks.iter().position(|(node, disk)| *node == id && disk.directory == directory)
    }
}
