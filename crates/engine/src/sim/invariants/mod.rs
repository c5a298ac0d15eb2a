//! Safety properties, checked from outside after every event.
//!
//! One file each, with its source. A check looks only at what the event touched; a broken property is a value with the
//! step it happened at, never a panic.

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

/// All watchers of one run.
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
    is_off: bool,
}

impl InvariantChecker {
    /// Watchers of a run with `replicas` members.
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
            is_off: false,
        }
    }

    /// Looks no more, for whoever measures what looking costs.
    pub const fn stop(&mut self) {
        self.is_off = true;
    }

    /// Looks at a replica that an event touched.
    pub fn look(&mut self, it: &ChangedReplica<'_>) {
        if self.is_off {
            return;
        }
        let ChangedReplica { replica, status, step, .. } = *it;
        let found = &mut self.violations;
        found.extend(self.election_safety.look(step, replica, status));
        self.monotonic.look(step, replica, status, found);
        self.leader_append_only.look(it, found);
        self.log_matching.look(it, found);
        self.state_machine_safety.look(it, &mut self.committed, found);
        self.leader_completeness.look(it, &self.committed, found);
        self.high_watermark.look(it, found);
    }

    /// Looks at a state machine that more than the log decides.
    pub fn look_at_machine(&mut self, replica: ReplicaId, status: Status, listener: &Listener, step: u64) {
        if self.is_off {
            return;
        }
        let offset = listener.next_offset().checked_sub(1);
        let broken = |property, other| Violation { property, step, replica, other, epoch: status.epoch, offset };
        let is_new = |property| !self.violations.iter().any(|it| (it.property, it.replica) == (property, replica));
        if listener.has_run_twice() && is_new(Property::ExactlyOnce) {
            self.violations.push(broken(Property::ExactlyOnce, None));
        }
        if let Some(other) = self.same_state.look(replica, listener) {
            self.violations.push(broken(Property::StateMachineSafety, Some(other)));
        }
    }

    /// Somebody asks a replica for a value.
    pub fn read_asked(&mut self, ticket: u32, replica: ReplicaId) {
        self.linearizable_reads.asked(ticket, replica, self.high_watermark.highest(), &self.committed);
    }

    /// A replica answers, by what its state machine held at `offset`.
    pub fn answered(&mut self, ticket: u32, offset: u64, epoch: u32, step: u64) {
        if let Some((replica, missing)) = self.linearizable_reads.answered(ticket, offset, &self.committed) {
            let (property, offset) = (Property::LinearizableReads, Some(missing));
            self.violations.push(Violation { property, step, replica, other: None, epoch, offset });
        }
    }

    /// A replica stopped: what it held in memory is gone.
    pub fn stopped(&mut self, replica: ReplicaId) {
        self.linearizable_reads.stopped(replica);
        self.monotonic.stopped(replica);
        self.leader_append_only.stopped(replica);
    }

    /// A replica is expected to restart in this epoch.
    pub(super) fn lower_epoch(&mut self, replica: ReplicaId, epoch: u32) {
        self.monotonic.lower_epoch(replica, epoch);
    }

    /// A replica crashed before it had synced any epoch after this one. If it led such an epoch, as its only voter, no
    /// other node has learned of that.
    pub(super) fn forget_epochs_after(&mut self, replica: ReplicaId, epoch: u32) {
        self.election_safety.forget_after(replica, epoch);
    }

    /// The entry at an offset that was ever seen committed.
    #[must_use]
    pub fn ever_committed(&self, offset: u64) -> Option<Entry> {
        self.committed.log.get(offset)
    }

    pub(super) const fn committed_log(&self) -> &crate::raft::Log {
        &self.committed.log
    }

    pub(super) const fn first_discard(&self) -> Option<u64> {
        self.high_watermark.first_discard
    }

    /// What was broken so far, in order.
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
        watch: InvariantChecker,
        statuses: Vec<Status>,
        logs: Vec<Log>,
    }

    impl Run {
        fn new() -> Self {
            let empty = status(RoleKind::Follower, 0, None);
            Self { watch: InvariantChecker::new(3), statuses: vec![empty; 3], logs: vec![Log::default(); 3] }
        }

        /// What is broken when a replica becomes that, with that log.
        fn look(&mut self, id: u8, now: Status, log: &Log) -> Vec<Property> {
            let now = Status { end_offset: log.end_offset(), ..now };
            self.logs[usize::from(id)] = log.clone();
            let seen = self.watch.violations().len();
            let logs = &self.logs;
            let touched = ChangedReplica {
                replica: ReplicaId(id),
                before: self.statuses[usize::from(id)],
                status: now,
                log,
                committed_log: log,
                voters: Voters::new(ReplicaSet::first(3)),
                statuses: &self.statuses,
                logs: &|id| logs.get(id.index()),
                step: 1,
            };
            self.watch.look(&touched);
            self.statuses[usize::from(id)] = now;
            self.watch.violations()[seen..].iter().map(|violation| violation.property).collect()
        }
    }

    #[test]
    fn a_leader_that_cuts_or_overwrites_its_log_is_seen() {
        let leads = |epoch| status(RoleKind::Leader, epoch, None);
        let mut run = Run::new();
        assert!(run.look(0, leads(2), &log(&[(1, 1), (2, 2)])).is_empty());
        assert!(run.look(0, leads(2), &log(&[(1, 1), (2, 2), (2, 3)])).is_empty());
        assert_eq!(run.look(0, leads(2), &log(&[(1, 1), (2, 2)])), [Property::LeaderAppendOnly]);
        assert_eq!(run.look(0, leads(2), &log(&[(1, 1), (2, 9)])), [Property::LeaderAppendOnly]);
        // A follower may, and then lead again.
        assert!(run.look(0, status(RoleKind::Follower, 3, None), &log(&[(1, 1)])).is_empty());
        assert!(run.look(0, leads(4), &log(&[(1, 1), (4, 4)])).is_empty());
    }

    #[test]
    fn logs_that_agree_at_one_offset_and_differ_before_it_are_seen() {
        let follows = status(RoleKind::Follower, 3, None);
        let mut run = Run::new();
        assert!(run.look(0, follows, &log(&[(1, 1), (2, 2), (3, 3)])).is_empty());
        assert!(run.look(1, follows, &log(&[(1, 1), (1, 7)])).is_empty(), "different epochs may differ");
        assert_eq!(run.look(1, follows, &log(&[(1, 1), (1, 7), (3, 3)])), [Property::LogMatching]);
        assert_eq!(run.look(2, follows, &log(&[(1, 5)])), [Property::LogMatching], "another value");
        let found = *run.watch.violations().last().expect("it was found");
        assert_eq!((found.replica, found.other, found.offset), (ReplicaId(2), Some(ReplicaId(0)), Some(0)));
    }

    #[test]
    fn two_replicas_that_commit_different_entries_are_seen() {
        let (one, other) = (log(&[(1, 1), (1, 2)]), log(&[(1, 1), (2, 3)]));
        let mut run = Run::new();
        assert!(run.look(1, status(RoleKind::Follower, 1, Some(1)), &one).is_empty());
        assert!(run.look(0, status(RoleKind::Follower, 1, Some(2)), &one).is_empty());
        let seen = run.look(2, status(RoleKind::Follower, 2, Some(2)), &other);
        assert_eq!(seen, [Property::StateMachineSafety]);
    }

    #[test]
    fn a_leader_without_a_committed_entry_is_seen() {
        let (full, short) = (log(&[(1, 1), (1, 2)]), log(&[(1, 1)]));
        let mut run = Run::new();
        run.look(1, status(RoleKind::Follower, 1, Some(2)), &full);
        assert_eq!(run.look(0, status(RoleKind::Leader, 2, None), &short), [Property::LeaderCompleteness]);
    }

    #[test]
    fn a_high_watermark_without_a_majority_and_one_that_falls_are_seen() {
        let full = log(&[(1, 1), (1, 2)]);
        let mut run = Run::new();
        let seen = run.look(0, status(RoleKind::Leader, 1, Some(2)), &full);
        assert_eq!(seen, [Property::HighWatermarkOnMajority]);
        run.look(1, status(RoleKind::Follower, 1, None), &full);
        assert!(run.look(1, status(RoleKind::Leader, 2, Some(2)), &full).is_empty());
        let seen = run.look(1, status(RoleKind::Leader, 2, Some(1)), &full);
        assert_eq!(seen, [Property::MonotonicCommit, Property::LeaderHighWatermark]);
        // A voter that was counted and loses its log.
        let empty = Log::default();
        assert_eq!(run.look(0, status(RoleKind::Follower, 2, None), &empty), [Property::HighWatermarkOnMajority]);
    }

    #[test]
    fn a_new_leader_may_know_of_less_than_the_one_before() {
        let full = log(&[(1, 1), (1, 2)]);
        let mut run = Run::new();
        for id in 0..3 {
            run.look(id, status(RoleKind::Follower, 1, None), &full);
        }
        assert!(run.look(0, status(RoleKind::Leader, 1, Some(2)), &full).is_empty());
        run.look(1, status(RoleKind::Follower, 1, Some(1)), &full);
        assert!(run.look(1, status(RoleKind::Leader, 2, Some(1)), &full).is_empty());
    }
}
