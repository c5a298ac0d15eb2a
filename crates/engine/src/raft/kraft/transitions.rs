//! The transitions between KRaft's roles, and the timers and persistent state that change with them. They follow
//! Kafka's `QuorumState`.
//!
//! Each transition asserts its preconditions. `state.rs` explains each [`Role`], and has the table of legal
//! transitions. The [parent module](super) defines Kafka's terms, such as *epoch* (term).

use super::message::Successors;
use super::note::{Cause, Note};
use super::replica::{BEGIN_QUORUM, CHECK_QUORUM, Cx, ELECTION, FETCH, KRaftReplica, LINGER, UPDATE_VOTER};
use super::rulebook;
use super::settings::Behaviour;
use super::state::{Follower, QuorumRecord, Role, Tally};
use super::voter_set::UpdatePeriod;
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::order::Order;
use crate::raft::checks::{applied, check_votes};
use crate::raft::context::Purpose;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;
use crate::raft::request::{ChangeError, Fault};

impl KRaftReplica {
    /// Writes the election state to disk: the epoch, the leader and the vote.
    pub(super) fn persist(&mut self, cx: &mut Cx<'_>) {
        let leader = self.leader();
        // Like Kafka 4.2, a leader stores its id as the leader and no longer stores its vote for itself. This is safe,
        // because it restarts as Resigned and grants no vote in that epoch. KAFKA-18389 proposes to keep the vote. If
        // the user has disabled the rule `vote_on_disk`, no vote is stored at all.
        let stores_vote = leader != Some(self.id) && cx.settings.rules.vote_on_disk;
        let voted = self.voted.filter(|_| stores_vote);
        let voted_directory = if voted.is_some() { self.voted_directory } else { 0 };
        self.stored = QuorumRecord { epoch: self.epoch, leader, voted, voted_directory };
        cx.persist();
    }

    /// Records a completed transition for display, and queues a notification to the state machine, which must learn of
    /// any change of leader.
    fn note_role(&self, from: RoleKind, cause: Cause, cx: &mut Cx<'_>) {
        cx.note(Note::Became {
            from: Some(from),
            to: self.role.kind(),
            epoch: self.epoch,
            cause,
            leader: self.leader(),
        });
        cx.notify();
    }

    /// Arms the election timer with a timeout drawn uniformly from [T, 2T - 1] milliseconds, where T is
    /// `election_timeout_ms`. A replica that is shutting down starts no election, so its timer is disarmed instead.
    pub(super) fn arm_election(&mut self, cx: &mut Cx<'_>) {
        if self.is_shutting_down() {
            cx.disarm(&mut self.timers, ELECTION);
            return;
        }
        let min_ms = cx.settings.election_timeout_ms;
        let timeout_ms = u64::from(min_ms) + u64::from(cx.random.below(Purpose::Election, min_ms));
        cx.arm(&mut self.timers, ELECTION, timeout_ms * MICROS_PER_MILLI);
    }

    /// Discards a leader's timers, pending requests and volatile state.
    fn clear_leader_state(&mut self, cx: &mut Cx<'_>) {
        applied!(rulebook::ABORT_REQUESTS);
        self.accumulator.clear();
        self.has_upgraded = false;
        self.other_disks.clear();
        self.sole_voter_deadline_us = NEVER;
        if let Some(membership) = &mut self.membership {
            membership.clear_reported_keys();
        }
        self.end_change(Err(ChangeError::NotLeader), cx);
        cx.disarm(&mut self.timers, LINGER);
        cx.disarm(&mut self.timers, CHECK_QUORUM);
        cx.disarm(&mut self.timers, BEGIN_QUORUM);
    }

    /// Restarts a follower's fetch timer after a valid response from the leader, which shows that the leader is alive.
    pub(super) fn reset_fetch_timer(&mut self, cx: &mut Cx<'_>) {
        if let Role::Follower { has_fetched, leader_resigned, .. } = &mut self.role {
            (*has_fetched, *leader_resigned) = (true, false);
            applied!(rulebook::FETCH_TIMER, [TimeoutMs = cx.settings.fetch_timeout_ms]);
            cx.arm(&mut self.timers, FETCH, cx.settings.fetch_timeout_us());
        }
    }

    /// Starts a new follower's fetch timer, and the period after which it checks its entry in the voter set
    /// (`update_voter.rs`).
    pub(super) fn arm_follower_timers(&mut self, cx: &mut Cx<'_>) {
        cx.arm(&mut self.timers, FETCH, cx.settings.fetch_timeout_us());
        self.start_update_period(cx);
    }

    fn disarm_follower_timers(&mut self, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, FETCH);
        cx.disarm(&mut self.timers, UPDATE_VOTER);
        self.set_update_period(UpdatePeriod::Running);
    }

    pub(super) fn become_unattached(&mut self, epoch: u32, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        // A running election timer keeps its deadline. Otherwise a candidate that cannot win could postpone this
        // replica's election forever by raising the epoch. An expired deadline is kept too, so a replica that becomes
        // Unattached because its election timer expired moves on to Prospective at its next poll. The exception is a
        // replica whose PreVote a majority has rejected: it starts a new timeout.
        let keeps_deadline = match &self.role {
            Role::Unattached { .. } | Role::Candidate { .. } | Role::Resigned { .. } => true,
            Role::Prospective { .. } => cause != Cause::MajorityRefused,
            Role::Leader { .. } | Role::Follower { .. } => false,
        };
        assert!(
            epoch > self.epoch || (epoch == self.epoch && from == RoleKind::Prospective),
            "Unattached in epoch {epoch} from {from:?} in epoch {}",
            self.epoch
        );
        let leader = if epoch == self.epoch { self.leader() } else { None };
        if epoch > self.epoch {
            self.voted = None;
        }
        if from == RoleKind::Leader {
            self.clear_leader_state(cx);
        }
        self.epoch = epoch;
        applied!(rulebook::UNATTACHED, [Epoch = epoch]);
        self.role = Role::Unattached { leader };
        self.disarm_follower_timers(cx);
        if !self.is_voter() {
            cx.disarm(&mut self.timers, ELECTION);
        } else if keeps_deadline {
            cx.rearm(&mut self.timers, ELECTION);
        } else {
            self.arm_election(cx);
        }
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
    }

    /// Records and persists a vote. `directory` is the candidate's directory id (its disk), or 0 if its request named
    /// none.
    pub(super) fn add_vote(&mut self, candidate: ReplicaId, directory: u16, cx: &mut Cx<'_>) {
        assert!(self.voted.is_none() && candidate != self.id, "a second vote in epoch {}", self.epoch);
        let role = self.role.kind();
        assert!(matches!(role, RoleKind::Unattached | RoleKind::Prospective), "a vote from {role:?}");
        if let Role::Prospective { tally, .. } = &mut self.role {
            // As in Kafka, the replica remains Prospective, but counts its PreVotes again from the start.
            *tally = Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() };
        }
        (self.voted, self.voted_directory) = (Some(candidate), directory);
        // As in the paper, granting a vote restarts the election timeout, which gives the candidate time to win.
        self.arm_election(cx);
        self.persist(cx);
    }

    /// Starts a PreVote. The replica proceeds to Candidate at once if PreVote is disabled or it is the only voter.
    pub(super) fn become_prospective(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert!(self.is_voter(), "an observer never campaigns");
        assert!(!matches!(from, RoleKind::Leader | RoleKind::Prospective), "Prospective from {from:?}");
        let leader = self.leader();
        self.was_unattached = from == RoleKind::Unattached;
        self.disarm_follower_timers(cx);
        if cx.settings.rules.pre_vote {
            applied!(rulebook::PRE_VOTE, [Epoch = self.epoch]);
        }
        self.role = Role::Prospective {
            leader,
            tally: Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() },
        };
        self.arm_election(cx);
        self.reset_connections(cx);
        self.note_role(from, cause, cx);
        if !cx.settings.rules.pre_vote {
            self.become_candidate(Cause::NoPreVote, cx);
        } else if self.voters.all().len() == 1 {
            // The replica's own vote is a majority. The check always passes, and is recorded for display.
            check_votes(&rulebook::MAJORITY_PRE_VOTES, [self.voters.all(), ReplicaSet::default()], self.voters);
            self.become_candidate(Cause::OnlyVoter, cx);
        }
    }

    pub(super) fn become_candidate(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert_eq!(from, RoleKind::Prospective, "Candidate from {from:?}");
        self.epoch += 1;
        (self.voted, self.voted_directory) = (Some(self.id), self.sender_directory());
        applied!(rulebook::START_ELECTION, [Epoch = self.epoch], [VotedId = self.voted]);
        self.role = Role::Candidate {
            tally: Tally { granted: ReplicaSet::only(self.id), refused: ReplicaSet::default() },
            is_lost: false,
        };
        self.arm_election(cx);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
        if self.voters.all().len() == 1 {
            // The replica's own vote is a majority. The check always passes, and is recorded for display.
            check_votes(&rulebook::MAJORITY_VOTES, [self.voters.all(), ReplicaSet::default()], self.voters);
            self.become_leader(Cause::OnlyVoter, cx);
        }
    }

    pub(super) fn become_leader(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        let Role::Candidate { tally, .. } = &self.role else {
            panic!("Leader from {from:?}");
        };
        let granting = tally.granted;
        assert!(self.voters.is_majority(granting), "Leader without a majority");
        let replicas = self.connections.replica_count();
        applied!(rulebook::BECOME_LEADER, [Epoch = self.epoch]);
        self.log.start_epoch(self.epoch);
        self.role = Role::Leader {
            epoch_start: self.log.end_offset(),
            is_first_record_due: true,
            granting,
            followers: ById::of_each(ReplicaSet::first(replicas), &Follower::default()),
            fetched: ReplicaSet::default(),
            must_resign: false,
        };
        // A leader has no high watermark until it has committed a record of its own epoch.
        self.high_watermark = None;
        cx.disarm(&mut self.timers, ELECTION);
        self.restart_check_quorum(cx);
        // The timer expires at once, so that the next poll announces the new leader with BeginQuorumEpoch.
        cx.arm(&mut self.timers, BEGIN_QUORUM, 0);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
    }

    pub(super) fn become_resigned(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        if self.behaviour >= Behaviour::V4 {
            // Apply the committed records now. `Task::PollListeners` normally applies them, but it would run only after
            // this function has cleared the high watermark, and would find nothing to apply. The rules before `V4` omit
            // this step.
            self.update_listener(cx);
        }
        let from = self.role.kind();
        let Role::Leader { followers, .. } = &self.role else {
            panic!("Resigned from {from:?}");
        };
        let mut others: Vec<_> = self.voters.others(self.id).iter().collect();
        // Rank the preferred successors: highest end offset first, unknown offsets last, and ties by ascending id.
        others.order_by_key(|id: &ReplicaId| {
            let end_offset = followers.get(*id).and_then(|follower| follower.end_offset);
            (std::cmp::Reverse(end_offset), *id)
        });
        let successors = Successors::new(others);
        applied!(rulebook::RESIGN, [Epoch = self.epoch]);
        self.high_watermark = None;
        self.role = Role::Resigned { unacked: self.voters.others(self.id), successors };
        self.clear_leader_state(cx);
        self.arm_election(cx);
        self.reset_connections(cx);
        self.note_role(from, cause, cx);
        self.fail_parked(cx);
    }

    pub(super) fn become_follower(&mut self, epoch: u32, leader: ReplicaId, cause: Cause, cx: &mut Cx<'_>) {
        let from = self.role.kind();
        assert_ne!(leader, self.id, "a follower of itself");
        assert!(epoch >= self.epoch, "Follower in epoch {epoch} after {}", self.epoch);
        assert!(
            epoch > self.epoch || !matches!(from, RoleKind::Leader | RoleKind::Follower),
            "Follower in its own epoch {epoch} from {from:?}"
        );
        if epoch > self.epoch {
            self.voted = None;
        }
        if from == RoleKind::Leader {
            self.clear_leader_state(cx);
        }
        self.epoch = epoch;
        applied!(rulebook::FOLLOW_LEADER, [LeaderId = leader], [Epoch = epoch]);
        self.role = Role::Follower { leader, has_fetched: false, leader_resigned: false, download: None };
        cx.disarm(&mut self.timers, ELECTION);
        self.arm_follower_timers(cx);
        self.reset_connections(cx);
        self.persist(cx);
        self.note_role(from, cause, cx);
        self.fail_parked(cx);
    }

    /// Ends a failed PreVote. The replica becomes Follower if it knows the leader and its address, and otherwise
    /// Unattached.
    pub(super) fn abandon_pre_vote(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        applied!(rulebook::PRE_VOTE_FAILED);
        // In a replay under the rules before `V2`, a replica knows only the addresses of the listed voters.
        let is_reachable = |leader| match self.behaviour {
            Behaviour::Preview | Behaviour::V1 => self.voters.contains(leader),
            Behaviour::V2 | Behaviour::V4 | Behaviour::Unspecified => !self.lacks_leader_endpoints(),
        };
        match self.leader() {
            Some(leader) if leader != self.id && is_reachable(leader) => {
                self.become_follower(self.epoch, leader, cause, cx);
            }
            _ => self.become_unattached(self.epoch, cause, cx),
        }
    }

    /// Adopts the epoch and leader in a message, which may change the role.
    ///
    /// Follows `KafkaRaftClient.maybeTransition`.
    pub(super) fn maybe_transition(&mut self, epoch: u32, leader: Option<ReplicaId>, cx: &mut Cx<'_>) {
        // Two kinds of message contradict this replica's state: one that names it as the leader of an epoch that it is
        // not leading and has not resigned from, and one that names a second leader for the current epoch. As in Kafka,
        // either is a fatal error.
        let contradicts = match leader {
            Some(leader) if leader == self.id => {
                epoch > self.epoch || !matches!(self.role, Role::Leader { .. } | Role::Resigned { .. })
            }
            Some(leader) => epoch == self.epoch && self.leader().is_some_and(|known| known != leader),
            None => false,
        };
        if contradicts {
            cx.fail(Fault::ContradictoryLeader { epoch });
            return;
        }
        if epoch > self.epoch {
            applied!(rulebook::HIGHER_EPOCH, [Epoch = epoch, Own = self.epoch]);
        }
        // A leader id outside the cluster has no endpoints, and counts as no leader.
        match leader.filter(|leader| leader.0 < self.connections.replica_count()) {
            Some(leader) if epoch > self.epoch => self.become_follower(epoch, leader, Cause::HigherEpoch, cx),
            None if epoch > self.epoch => self.become_unattached(epoch, Cause::HigherEpoch, cx),
            Some(leader) if epoch == self.epoch && (self.leader().is_none() || self.lacks_leader_endpoints()) => {
                self.become_follower(epoch, leader, Cause::LeaderNamed, cx);
            }
            _ => {}
        }
    }
}
