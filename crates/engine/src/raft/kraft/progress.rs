//! A KRaft leader's record of each replica's progress: the offset of its last Fetch, which corresponds to matchIndex.
//!
//! Kafka identifies a replica by its node id and its *directory id*, the id of its disk. A node that has lost its disk
//! is therefore two replicas, and the new disk's Fetch must not change what the old one has acknowledged.
//!
//! The `followers` of [`Role::Leader`] has one replica per node: the voter if the node is in the voter set, and
//! otherwise its newest disk. The rest are in `other_disks`. When an older run is replayed, under a revision of the
//! rules before [`Behaviour::V4`], only the disk that fetched last is tracked.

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
        if from == self.id {
            return;
        }
        let leader_end = self.log.end_offset();
        let Some(replica) = self.progress_or_insert(from, directory) else { return };
        if let Some(before) = replica.end_offset.filter(|&before| offset < before) {
            cx.note(Note::FellBack { from, before, now: offset });
        }
        if replica.end_offset != Some(offset) {
            applied!(rulebook::FETCH_OFFSET, ["replicaId" = from], ["fetchOffset" = offset]);
        }
        replica.end_offset = Some(offset);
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
        let main = match &self.role {
            Role::Leader { followers, .. } => followers.get(id),
            _ => None,
        };
        main.into_iter().chain(self.other_disks.iter().filter(move |(node, _)| *node == id).map(|(_, disk)| disk))
    }

    /// The highest directory id that a node has fetched with, or 0.
    pub(super) fn newest_directory(&self, id: ReplicaId) -> u16 {
        self.progress_of_disks(id).map(|disk| disk.directory).max().unwrap_or(0)
    }

    /// Selects each node's entry in `followers` after the voter set has changed.
    pub(super) fn select_disks(&mut self) {
        if self.behaviour < Behaviour::V4 || !matches!(self.role, Role::Leader { .. }) {
            return;
        }
        for id in ReplicaSet::first(self.connections.len()).iter() {
            let listed = self.address_of(id).directory;
            let directory = if listed > 0 { listed } else { self.newest_directory(id) };
            let Some(&mut before) = self.primary_progress(id) else { continue };
            // A node that has not fetched has directory id 0.
            if before.directory != directory
                && self.newest_directory(id) > 0
                && let Some(selected) = self.select_disk(id, directory)
                && selected.end_offset != before.end_offset
            {
                applied!(rulebook::FETCH_OFFSET, ["replicaId" = id], ["fetchOffset" = selected.end_offset]);
            }
        }
    }

    /// A node's entry in `followers`.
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

    #[cold]
    fn progress_of_other_disk(&mut self, id: ReplicaId, directory: u16) -> Option<&mut Follower> {
        let unknown = Follower { directory, ..Follower::default() };
        if self.behaviour < Behaviour::V4 {
            *self.primary_progress(id)? = unknown;
        } else if self.is_voter_key(id, directory) {
            // This is the voter's first Fetch, or the quorum is static and any disk matches.
            self.primary_progress(id)?.directory = directory;
        } else if !self.voters.contains(id) && directory > self.primary_progress(id)?.directory {
            return self.select_disk(id, directory);
        } else {
            let index = self.other_disk_index(id, directory).unwrap_or_else(|| {
                self.other_disks.push((id, unknown));
                self.other_disks.len() - 1
            });
            return Some(&mut self.other_disks[index].1);
        }
        self.primary_progress(id)
    }

    /// Moves a disk's record into `followers`, and the one that it replaces into `other_disks`.
    fn select_disk(&mut self, id: ReplicaId, directory: u16) -> Option<&mut Follower> {
        let known = self.other_disk_index(id, directory).map(|index| self.other_disks.remove(index).1);
        let selected = known.unwrap_or(Follower { directory, ..Follower::default() });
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
