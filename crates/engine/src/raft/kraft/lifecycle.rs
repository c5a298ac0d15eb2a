//! The lifecycle of a KRaft replica: startup from disk, resignation on request, graceful shutdown and crashes.
//!
//! Unlike in the paper, a replica does not always restart as a follower. It persists the leader's id with its epoch
//! (term) and its vote, and derives its [`Role`] from them. The [parent module](super) defines Kafka's other terms.

use super::accumulator::Accumulator;
use super::connections::Connections;
use super::message::Successors;
use super::note::{Cause, Note};
use super::replica::{Cx, KRaftReplica, SHUTDOWN, Shutdown};
use super::rulebook;
use super::settings::{Behaviour, VoterSource};
use super::state::{Disk, Role, Tally};
use super::voter_set::VoterSetHistory;
use crate::executor::NEVER;
use crate::raft::checks::applied;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::Listener;
use crate::raft::log::Log;
use crate::raft::request::{RequestError, ShutdownOutcome};
use crate::raft::sync_limit::SyncLimit;
use crate::raft::timers::{Timer, TimerTable};
use crate::raft::voters::Voters;

impl KRaftReplica {
    /// Recovers the role, the voters and the log from `disk`.
    pub(super) fn initialize(id: ReplicaId, replicas: u8, disk: Disk, cx: &mut Cx<'_>) -> Self {
        let configured = cx.settings.voters(replicas);
        let Disk { quorum, log, snapshots, high_watermark, directory, correlation } = disk;
        let flushed = log.end_offset();
        let mut replica = Self {
            id,
            voters: configured,
            membership: match cx.settings.voters_from {
                VoterSource::Configured => None,
                VoterSource::Upgradable => Some(VoterSetHistory::configured(configured.all())),
                // In a dynamic quorum, only the first disk (directory id 1) of an initial voter is formatted with the
                // voter set. A replacement disk or an observer starts with none, and learns the voters from the log.
                VoterSource::Log if directory > 1 => Some(VoterSetHistory::formatted(ReplicaSet::default())),
                VoterSource::Log if !configured.contains(id) => Some(VoterSetHistory::formatted(ReplicaSet::default())),
                VoterSource::Log => Some(VoterSetHistory::formatted(configured.all())),
            },
            role: Role::Unattached { leader: None },
            epoch: quorum.epoch,
            voted: quorum.voted,
            voted_directory: quorum.voted_directory,
            stored: quorum,
            log,
            flushed,
            sync_limit: SyncLimit::NONE,
            high_watermark,
            max_high_watermark: high_watermark.unwrap_or(0),
            listener: Listener::default(),
            accumulator: Accumulator::default(),
            directory,
            endpoints_version: u8::from(cx.settings.moved.contains(id)),
            snapshots,
            pending_change: None,
            has_upgraded: false,
            connections: Connections::new(replicas, correlation),
            timers: TimerTable::new(replicas),
            parked: Vec::new(),
            shutdown: None,
            behaviour: cx.settings.behaviour,
            was_unattached: false,
            other_disks: Vec::new(),
            sole_voter_deadline_us: NEVER,
        };
        if let Some(membership) = &mut replica.membership {
            // Rebuild the voter set from the log. If the log's prefix is deleted, start from the snapshot's voter set.
            if let Some(snapshot) = replica.snapshots.last().filter(|_| replica.log.start().end_offset > 0) {
                membership.load(snapshot.voters.as_ref());
            }
            membership.read(&replica.log, 0);
            replica.voters = Voters::new(membership.latest().ids());
        }
        let voters = replica.voters;
        applied!(rulebook::RESTART, [Epoch = quorum.epoch], [VotedId = quorum.voted], [LeaderId = quorum.leader]);
        // Derive the role from the persisted election state, like Kafka's `QuorumState.initialize`.
        if quorum.epoch < replica.log.last_epoch() {
            // The election state is older than the log. The replica remains Unattached, in the log's last epoch.
            replica.epoch = replica.log.last_epoch();
            replica.voted = None;
            replica.arm_election(cx);
        } else if quorum.leader == Some(id) {
            // The replica must not lead this epoch again, because it may have lost unflushed records (KAFKA-10527).
            replica.role = Role::Resigned { unacked: voters.others(id), successors: Successors::new([]) };
            replica.arm_election(cx);
        } else if quorum.voted == Some(id) && quorum.leader.is_none() && replica.is_voter() {
            // The replica was a candidate, and resumes its election. Kafka also does this if the candidate had lost and
            // was following the winner, but this code requires that no leader is known. The reason is that the loser
            // may since have become the only voter. As a candidate, it would win at once with its own vote, and the
            // epoch would have a second leader.
            let tally = Tally { granted: ReplicaSet::only(id), refused: ReplicaSet::default() };
            replica.role = Role::Candidate { tally, is_lost: false };
            replica.arm_election(cx);
        } else if let Some(leader) = quorum.leader.filter(|&leader| voters.contains(leader)) {
            replica.role = Role::Follower { leader, has_fetched: false, leader_resigned: false, download: None };
            replica.arm_follower_timers(cx);
        } else {
            // No leader is known, or the voter set does not list it, so the replica has no address for it.
            replica.role = Role::Unattached { leader: quorum.leader };
            replica.arm_election(cx);
        }
        replica.persist(cx);
        // Queue an update of the state machine. The preview (the release before 1.0) queued no such task, and a replay
        // of its runs must not either.
        if replica.behaviour != Behaviour::Preview {
            cx.notify();
        }
        cx.note(Note::Became {
            from: None,
            to: replica.role.kind(),
            epoch: replica.epoch,
            cause: Cause::Restart,
            leader: replica.leader(),
        });
        // The only voter elects itself without waiting for a timeout.
        if voters.all() == ReplicaSet::only(id) && replica.is_voter() {
            match replica.role {
                Role::Candidate { .. } => replica.become_leader(Cause::OnlyVoter, cx),
                Role::Unattached { .. } | Role::Follower { .. } | Role::Resigned { .. } => {
                    replica.become_prospective(Cause::OnlyVoter, cx);
                }
                Role::Prospective { .. } | Role::Leader { .. } => {}
            }
        }
        replica
    }

    /// Makes the leader of `epoch` resign at its next poll. A lower epoch is ignored, and a higher one is an error.
    pub(super) fn request_resignation(&mut self, epoch: u32, cx: &mut Cx<'_>) -> Result<(), RequestError> {
        let current = self.epoch;
        if epoch > current {
            return Err(RequestError::ResignAhead { epoch, current });
        }
        if epoch == current {
            match &mut self.role {
                Role::Leader { must_resign, .. } => *must_resign = true,
                Role::Resigned { .. } => {}
                Role::Unattached { .. } | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower { .. } => {
                    // Record the failed check for display.
                    self.check_is_leader(self.signed_epoch());
                    return Err(RequestError::NotLeader { epoch });
                }
            }
        }
        cx.note(Note::ResignAsked { epoch, current });
        Ok(())
    }

    /// Ends a graceful shutdown if it has timed out, another replica leads, or this replica is an observer or the only
    /// voter. Returns true if the shutdown has ended.
    ///
    /// Follows `KafkaRaftClient.maybeCompleteShutdown`.
    pub(super) fn maybe_complete_shutdown(&mut self, cx: &mut Cx<'_>) -> bool {
        if matches!(self.shutdown, Some(Shutdown::Ended(_))) {
            return true;
        }
        let has_other_leader = self.leader().is_some_and(|leader| leader != self.id);
        let outcome = if self.timers.is_expired(SHUTDOWN, cx.now_us) {
            ShutdownOutcome::TimedOut
        } else if has_other_leader || !self.is_voter() || self.voters.all().len() == 1 {
            ShutdownOutcome::Completed
        } else {
            return false;
        };
        applied!(
            rulebook::SHUTDOWN_END,
            [LeaderId = self.leader()],
            ["timedOut" = outcome == ShutdownOutcome::TimedOut]
        );
        self.shutdown = Some(Shutdown::Ended(outcome));
        for index in 0..Timer::table_len(self.connections.replica_count()) {
            cx.disarm(&mut self.timers, Timer::at_index(index));
        }
        cx.note(Note::ShutdownEnded { ended: outcome, leader: self.leader() });
        true
    }

    /// The state that survives a stop or a crash. Unflushed records are lost unless `keep_unflushed` is set.
    pub(super) fn into_disk(mut self, keep_unflushed: bool) -> Disk {
        let durable_end = if keep_unflushed { self.log.end_offset() } else { self.flushed };
        // A snapshot is always durable. If the newest one ends after the surviving records, the log is replaced by an
        // empty one that starts at the snapshot's end offset. The rules before `V2`, which only replay older runs,
        // replace the log only if the surviving records end before the log start offset.
        let may_reset = self.behaviour >= Behaviour::V2 || durable_end < self.log.start().end_offset;
        match self.snapshots.pop_if(|newest| may_reset && durable_end < newest.id.end_offset) {
            Some(newest) => (self.log, self.snapshots) = (Log::after(newest.id), vec![newest]),
            None => self.log.truncate(durable_end),
        }
        Disk {
            quorum: self.stored,
            log: self.log,
            snapshots: self.snapshots,
            high_watermark: None,
            directory: self.directory,
            correlation: self.connections.next_correlation(),
        }
    }
}
