//! Checks Raft's safety properties (Figure 3 of the paper), and several related ones, while a simulation runs.
//!
//! The checks observe all replicas from outside, and run whenever a replica changes. Each check examines only what has
//! changed, and has its own file, which cites the source of the property. A violation is recorded and never causes a
//! panic, because users break the protocol on purpose to see the result.
//!
//! The checks serve both Raft and KRaft, and use Kafka's terms. An *epoch* is a term, an *offset* is a log index
//! counted from 0, and the *high watermark* is commitIndex.

mod committed;
mod election_safety;
mod high_watermark;
mod leader_append_only;
mod leader_completeness;
mod linearizable_reads;
mod log_matching;
mod monotonic;
mod property;
mod same_state;
mod state_machine_safety;

use crate::raft::{Entry, Listener, ReplicaId, Status};
use committed::Committed;
use election_safety::ElectionSafety;
use high_watermark::HighWatermark;
use leader_append_only::LeaderAppendOnly;
use leader_completeness::LeaderCompleteness;
use linearizable_reads::LinearizableReads;
use log_matching::LogMatching;
use monotonic::Monotonic;
pub use property::{ChangedReplica, Property, Violation};
use same_state::SameState;
use state_machine_safety::StateMachineSafety;

/// All safety checks of one run, and the violations that they have found.
#[derive(Clone, Debug)]
pub struct InvariantChecker {
    election_safety: ElectionSafety,
    monotonic: Monotonic,
    leader_append_only: LeaderAppendOnly,
    log_matching: LogMatching,
    committed: Committed,
    leader_completeness: LeaderCompleteness,
    state_machine_safety: StateMachineSafety,
    high_watermark: HighWatermark,
    linearizable_reads: LinearizableReads,
    same_state: SameState,
    violations: Vec<Violation>,
    is_disabled: bool,
}

impl InvariantChecker {
    #[must_use]
    pub fn new(replicas: u8) -> Self {
        Self {
            election_safety: ElectionSafety::default(),
            monotonic: Monotonic::new(replicas),
            leader_append_only: LeaderAppendOnly::new(replicas),
            log_matching: LogMatching::new(replicas),
            committed: Committed::default(),
            leader_completeness: LeaderCompleteness::default(),
            state_machine_safety: StateMachineSafety::new(replicas),
            high_watermark: HighWatermark::default(),
            linearizable_reads: LinearizableReads::default(),
            same_state: SameState::default(),
            violations: Vec::new(),
            is_disabled: false,
        }
    }

    /// Disables the checks on replicas and state machines, so that benchmarks can measure their cost.
    pub const fn disable(&mut self) {
        self.is_disabled = true;
    }

    /// Checks a replica that an event changed.
    pub fn check(&mut self, changed: &ChangedReplica<'_>) {
        if self.is_disabled {
            return;
        }
        let ChangedReplica { replica, status, step, .. } = *changed;
        let violations = &mut self.violations;
        violations.extend(self.election_safety.check(step, replica, status));
        self.monotonic.check(step, replica, status, violations);
        self.leader_append_only.check(changed, violations);
        self.log_matching.check(changed, violations);
        self.state_machine_safety.check(changed, &mut self.committed, violations);
        self.leader_completeness.check(changed, &self.committed, violations);
        self.high_watermark.check(changed, violations);
    }

    /// Checks a replica's state machine, `listener`. Call this for a state machine that has client sessions or was
    /// loaded from a snapshot, because comparing logs does not verify such a state machine.
    pub fn check_state_machine(&mut self, replica: ReplicaId, status: Status, listener: &Listener, step: u64) {
        if self.is_disabled {
            return;
        }
        let offset = listener.next_offset().checked_sub(1);
        let violation = |property, other| Violation { property, step, replica, other, epoch: status.epoch, offset };
        let is_unreported =
            |property| !self.violations.iter().any(|known| (known.property, known.replica) == (property, replica));
        // `has_run_twice` stays true once a command has been applied twice, so report only one violation for each
        // replica.
        if listener.has_run_twice() && is_unreported(Property::ExactlyOnce) {
            self.violations.push(violation(Property::ExactlyOnce, None));
        }
        if let Some(other) = self.same_state.check(replica, listener) {
            self.violations.push(violation(Property::StateMachineSafety, Some(other)));
        }
    }

    /// Records that a read was submitted to a replica. `ticket` is the request id that its response will carry.
    pub fn on_read_submitted(&mut self, ticket: u32, replica: ReplicaId) {
        self.linearizable_reads.on_submitted(ticket, replica, self.high_watermark.highest(), &self.committed);
    }

    /// Checks that the response to a read is not stale. The response reflects the entries before `offset`. Does nothing
    /// if `ticket` does not belong to a read.
    pub fn on_response(&mut self, ticket: u32, offset: u64, epoch: u32, step: u64) {
        if let Some((replica, missing)) = self.linearizable_reads.on_response(ticket, offset, &self.committed) {
            let (property, offset) = (Property::LinearizableReads, Some(missing));
            self.violations.push(Violation { property, step, replica, other: None, epoch, offset });
        }
    }

    /// Records that a replica has stopped and lost its volatile state.
    pub fn on_stopped(&mut self, replica: ReplicaId) {
        self.linearizable_reads.on_stopped(replica);
        self.monotonic.on_stopped(replica);
        self.leader_append_only.on_stopped(replica);
    }

    /// Allows a replica's epoch to fall back to `epoch` without a violation, because the simulation has deliberately
    /// discarded part of its persistent state.
    pub(super) fn lower_epoch(&mut self, replica: ReplicaId, epoch: u32) {
        self.monotonic.lower_epoch(replica, epoch);
    }

    /// Forgets that a replica led any epoch after `epoch`, the last one that it had synced to disk when it crashed.
    ///
    /// This hides no real violation, because a node sends no message while its epoch is unsynced. The replica can thus
    /// have won a later epoch only as the sole voter, and no other node has learned of that election.
    pub(super) fn forget_epochs_after(&mut self, replica: ReplicaId, epoch: u32) {
        self.election_safety.forget_after(replica, epoch);
    }

    /// The entry that was first committed at an offset, on any replica.
    #[must_use]
    pub fn ever_committed(&self, offset: u64) -> Option<Entry> {
        self.committed.log.get(offset)
    }

    pub(super) const fn committed_log(&self) -> &crate::raft::Log {
        &self.committed.log
    }

    /// The first step in which a node truncated its log, and so left a committed entry on fewer than a quorum of
    /// voters.
    pub(super) const fn first_discard(&self) -> Option<u64> {
        self.high_watermark.first_discard
    }

    /// The violations so far, in order.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Log, Payload, ReplicaSet, RoleKind, Status, Voters};

    fn log(values: &[(u32, u64)]) -> Log {
        let mut log = Log::default();
        for &(epoch, value) in values {
            log.append_batch(epoch, &[Payload::Set { key: 0, value }]);
        }
        log
    }

    fn status(role: RoleKind, epoch: u32, committed: Option<u64>) -> Status {
        Status { role, epoch, leader: None, voted: None, committed, end_offset: 0 }
    }

    struct Run {
        checker: InvariantChecker,
        statuses: Vec<Status>,
        logs: Vec<Log>,
        voters: ReplicaSet,
    }

    impl Run {
        fn new() -> Self {
            let empty = status(RoleKind::Follower, 0, None);
            Self {
                checker: InvariantChecker::new(3),
                statuses: vec![empty; 3],
                logs: vec![Log::default(); 3],
                voters: ReplicaSet::first(3),
            }
        }

        /// Gives a replica a new status and log, and returns the newly violated properties.
        fn check(&mut self, id: u8, now: Status, log: &Log) -> Vec<Property> {
            let now = Status { end_offset: log.end_offset(), ..now };
            self.logs[usize::from(id)] = log.clone();
            let seen = self.checker.violations().len();
            let logs = &self.logs;
            let changed = ChangedReplica {
                replica: ReplicaId(id),
                before: self.statuses[usize::from(id)],
                status: now,
                log,
                uncompacted_log: log,
                voters: Voters::new(self.voters),
                statuses: &self.statuses,
                logs: &|id| logs.get(id.index()),
                step: 1,
            };
            self.checker.check(&changed);
            self.statuses[usize::from(id)] = now;
            self.checker.violations()[seen..].iter().map(|violation| violation.property).collect()
        }
    }

    #[test]
    fn a_leader_that_truncates_or_overwrites_its_log_is_detected() {
        let leads = |epoch| status(RoleKind::Leader, epoch, None);
        let mut run = Run::new();
        assert!(run.check(0, leads(2), &log(&[(1, 1), (2, 2)])).is_empty());
        assert!(run.check(0, leads(2), &log(&[(1, 1), (2, 2), (2, 3)])).is_empty());
        assert_eq!(run.check(0, leads(2), &log(&[(1, 1), (2, 2)])), [Property::LeaderAppendOnly]);
        assert_eq!(run.check(0, leads(2), &log(&[(1, 1), (2, 9)])), [Property::LeaderAppendOnly]);
        // A follower may truncate its log, and then lead again.
        assert!(run.check(0, status(RoleKind::Follower, 3, None), &log(&[(1, 1)])).is_empty());
        assert!(run.check(0, leads(4), &log(&[(1, 1), (4, 4)])).is_empty());
    }

    #[test]
    fn logs_that_agree_at_one_offset_and_differ_before_it_are_detected() {
        let follows = status(RoleKind::Follower, 3, None);
        let mut run = Run::new();
        assert!(run.check(0, follows, &log(&[(1, 1), (2, 2), (3, 3)])).is_empty());
        assert!(run.check(1, follows, &log(&[(1, 1), (1, 7)])).is_empty(), "different epochs may differ");
        assert_eq!(run.check(1, follows, &log(&[(1, 1), (1, 7), (3, 3)])), [Property::LogMatching]);
        assert_eq!(run.check(2, follows, &log(&[(1, 5)])), [Property::LogMatching], "another value");
        let found = *run.checker.violations().last().expect("it was found");
        assert_eq!((found.replica, found.other, found.offset), (ReplicaId(2), Some(ReplicaId(0)), Some(0)));
    }

    #[test]
    fn two_replicas_that_commit_different_entries_are_detected() {
        let (one, other) = (log(&[(1, 1), (1, 2)]), log(&[(1, 1), (2, 3)]));
        let mut run = Run::new();
        assert!(run.check(1, status(RoleKind::Follower, 1, Some(1)), &one).is_empty());
        assert!(run.check(0, status(RoleKind::Follower, 1, Some(2)), &one).is_empty());
        let seen = run.check(2, status(RoleKind::Follower, 2, Some(2)), &other);
        assert_eq!(seen, [Property::StateMachineSafety]);
    }

    #[test]
    fn a_leader_without_a_committed_entry_is_detected() {
        let (full, short) = (log(&[(1, 1), (1, 2)]), log(&[(1, 1)]));
        let mut run = Run::new();
        run.check(1, status(RoleKind::Follower, 1, Some(2)), &full);
        assert_eq!(run.check(0, status(RoleKind::Leader, 2, None), &short), [Property::LeaderCompleteness]);
    }

    #[test]
    fn a_high_watermark_without_a_majority_and_one_that_falls_are_detected() {
        let full = log(&[(1, 1), (1, 2)]);
        let mut run = Run::new();
        let seen = run.check(0, status(RoleKind::Leader, 1, Some(2)), &full);
        assert_eq!(seen, [Property::HighWatermarkOnMajority]);
        run.check(1, status(RoleKind::Follower, 1, None), &full);
        assert!(run.check(1, status(RoleKind::Leader, 2, Some(2)), &full).is_empty());
        let seen = run.check(1, status(RoleKind::Leader, 2, Some(1)), &full);
        assert_eq!(seen, [Property::MonotonicCommit, Property::LeaderHighWatermark]);
        // A voter that was part of the majority loses its log.
        let empty = Log::default();
        assert_eq!(run.check(0, status(RoleKind::Follower, 2, None), &empty), [Property::HighWatermarkOnMajority]);
    }

    #[test]
    fn an_entry_that_is_committed_just_before_a_membership_change_needs_only_the_old_quorum() {
        let (stale, committed) = (log(&[(1, 1)]), log(&[(2, 2)]));
        let follows = status(RoleKind::Follower, 2, None);
        let mut run = Run::new();
        run.check(2, follows, &stale);
        run.check(0, status(RoleKind::Leader, 2, None), &committed);
        run.check(1, follows, &committed);
        // In one step, the leader commits the entry and removes the follower that has it.
        run.voters = run.voters.without(ReplicaSet::only(ReplicaId(1)));
        assert!(run.check(0, status(RoleKind::Leader, 2, Some(1)), &log(&[(2, 2), (2, 3)])).is_empty());
        assert!(run.check(2, follows, &Log::default()).is_empty(), "the other follower deletes a stale entry");
        assert_eq!(run.check(1, follows, &Log::default()), [Property::HighWatermarkOnMajority]);
    }

    #[test]
    fn a_new_leader_may_know_of_less_than_the_one_before() {
        let full = log(&[(1, 1), (1, 2)]);
        let mut run = Run::new();
        for id in 0..3 {
            run.check(id, status(RoleKind::Follower, 1, None), &full);
        }
        assert!(run.check(0, status(RoleKind::Leader, 1, Some(2)), &full).is_empty());
        run.check(1, status(RoleKind::Follower, 1, Some(1)), &full);
        assert!(run.check(1, status(RoleKind::Leader, 2, Some(1)), &full).is_empty());
    }
}
