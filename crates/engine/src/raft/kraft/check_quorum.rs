//! The check-quorum timer: a KRaft leader resigns unless a majority of the voters stays in contact (KAFKA-15489).
//!
//! KRaft has no heartbeats, so contact means a request from a follower, usually Fetch. The timer restarts whenever a
//! majority has been in contact, and lasts 1.5 fetch timeouts.
//!
//! A leader that is the only voter needs no contact, so its timer is not armed (KAFKA-16144). As in Kafka, the leader
//! still keeps track of when the timer would expire, in `sole_voter_deadline_us`. When a second voter is added, the
//! timer is armed with that deadline.
//!
//! Branches for a [`Behaviour`] (a revision of the simulated rules) below `V4` serve only to replay runs that older
//! releases saved.

use super::replica::{CHECK_QUORUM, Cx, KRaftReplica};
use super::rulebook;
use super::settings::Behaviour;
use super::state::Role;
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::checks::applied;
use crate::raft::ids::{ReplicaId, ReplicaSet};

impl KRaftReplica {
    /// Records a successful Fetch, FetchSnapshot or UpdateRaftVoter. Contact with a majority restarts the timer.
    pub(super) fn record_contact(&mut self, from: ReplicaId, directory: u16, cx: &mut Cx<'_>) {
        let (own_id, voters, is_voter) = (self.id, self.voters, self.is_voter_key(from, directory));
        let Role::Leader { fetched, .. } = &mut self.role else { return };
        if is_voter {
            fetched.insert(from);
        }
        let has_majority = if self.behaviour >= Behaviour::V4 {
            // The leader counts itself if it is a voter. As in Kafka, a node that was removed from the voters after its
            // Fetch still counts. A non-voter's Fetch adds nothing to the count, but still leads to this comparison. A
            // sole voter is a majority by itself, so every Fetch from an observer extends the sole voter's deadline.
            fetched.len() + u32::from(voters.contains(own_id)) >= voters.majority()
        } else {
            is_voter && voters.is_majority(fetched.union(ReplicaSet::only(own_id)))
        };
        if !has_majority {
            return;
        }
        *fetched = ReplicaSet::default();
        // The rules before `V2` arm the timer here even if the leader has become the only voter.
        if self.behaviour < Behaviour::V2 {
            self.arm_check_quorum(cx.settings.check_quorum_us(), cx);
        } else {
            self.restart_check_quorum(cx);
        }
    }

    /// Restarts the timer with the full timeout.
    pub(super) fn restart_check_quorum(&mut self, cx: &mut Cx<'_>) {
        let timeout_us = cx.settings.check_quorum_us();
        if self.voters.all().len() > 1 {
            self.arm_check_quorum(timeout_us, cx);
        } else {
            self.store_sole_voter_deadline(cx.now_us.saturating_add(timeout_us));
        }
    }

    /// Arms or disarms a leader's timer after the voter set has changed.
    pub(super) fn update_check_quorum(&mut self, cx: &mut Cx<'_>) {
        if self.behaviour < Behaviour::V2 || !matches!(self.role, Role::Leader { .. }) {
            return;
        }
        let deadline_us = self.timers.deadline_us(CHECK_QUORUM);
        if self.voters.all().len() == 1 {
            self.store_sole_voter_deadline(deadline_us);
            cx.disarm(&mut self.timers, CHECK_QUORUM);
        } else if deadline_us == NEVER {
            // The leader was the only voter until now. Use its stored deadline, or a full timeout if it has none.
            let remaining_us = match std::mem::replace(&mut self.sole_voter_deadline_us, NEVER) {
                NEVER => cx.settings.check_quorum_us(),
                stored_us => stored_us.saturating_sub(cx.now_us),
            };
            self.arm_check_quorum(remaining_us, cx);
        }
    }

    /// Stores a sole voter's deadline, in case a second voter is added.
    fn store_sole_voter_deadline(&mut self, deadline_us: u64) {
        // Without a voter set history (`membership`), the voters are fixed, and a second one is never added.
        if self.behaviour >= Behaviour::V4 && self.membership.is_some() {
            self.sole_voter_deadline_us = deadline_us;
        }
    }

    fn arm_check_quorum(&mut self, timeout_us: u64, cx: &mut Cx<'_>) {
        if cx.settings.rules.check_quorum {
            applied!(rulebook::QUORUM_TIMER, [TimeoutMs = timeout_us / MICROS_PER_MILLI]);
            cx.arm(&mut self.timers, CHECK_QUORUM, timeout_us);
        }
    }
}
