//! Processes the outcome of each task that a node runs.
//!
//! A *task* is one call into a node's protocol code, such as handling a message or a timer. That code performs no I/O.
//! It writes its *effects*, such as messages to send, to a [buffer](crate::raft::Effects). After each task, this module
//! checks the safety properties, records what happened in the trace, sends the messages and responds to clients.

use super::nodes::StopCause;
use super::{Member, Scratch, Sim};
use crate::raft::{CompletedTask, DriverState, Replica, ReplicaId, Status, TaskError, TaskKind};
use crate::sim::clients::NetworkMessage;
use crate::sim::invariants::ChangedReplica;
use crate::sim::trace::{TraceEvent, TraceEventKind};

impl Sim {
    /// Checks the safety properties after a task and executes its effects.
    ///
    /// `is_quiet` means that the task was a [state poll](crate::raft::Task::PollState) that found nothing to do. Such a
    /// task changes nothing, so it is only added to the trace and the run [digest](super::Digests).
    #[inline(always)]
    pub(super) fn after_task(&mut self, id: ReplicaId, completed: CompletedTask, is_quiet: bool) {
        let Some(Member::Up(driver)) = self.members.get(id.index()) else { return };
        self.due_times_us[id.index()] = driver.client().next_due_us();
        if is_quiet {
            self.trace(
                id,
                TraceEventKind::Task {
                    number: completed.number,
                    kind: completed.kind,
                    queued_for_us: completed.queued_for_us,
                    message: None,
                },
            );
            self.scratch.run_encoder.task(completed.number, 0);
        } else {
            self.after_active_task(id, completed);
        }
        if self.scratch.stages.is_some() {
            self.keep_stage();
        }
    }

    /// The part of [`after_task`](Self::after_task) for a task that may have changed something.
    fn after_active_task(&mut self, id: ReplicaId, completed: CompletedTask) {
        if self.is_timed() {
            self.add_work_of_task(id, completed);
        }
        let CompletedTask { number, kind, queued_for_us, result } = completed;
        let Some(Member::Up(driver)) = self.members.get(id.index()) else { return };
        let after = driver.client().replica().status();
        let outcome = match driver.state() {
            DriverState::Ended(outcome) => Some(outcome),
            DriverState::Running | DriverState::Failed(_) => None,
        };
        self.trace(id, TraceEventKind::Task { number, kind, queued_for_us, message: None });
        if let Err(TaskError::Refused(error)) = result {
            self.trace(id, TraceEventKind::Refused(error));
        }
        // These codes enter the run digest, so they must not change. `after_task` uses 0 for a quiet state poll too.
        let kind_number = match kind {
            TaskKind::PollState => 0,
            TaskKind::Message(_) => 1,
            TaskKind::PollListeners => 2,
            TaskKind::Timer(_) => 3,
            TaskKind::Poll => 4,
            TaskKind::Request => 5,
            TaskKind::Arrival(_) => 6,
        };
        self.scratch.run_encoder.task(number, kind_number);
        let before = self.statuses[id.index()];
        let has_changed = before != after;
        if has_changed || self.scratch.effects.persisted {
            self.check_member(id, before, after);
            self.statuses[id.index()] = after;
            self.encode_status(id);
        }
        // Only these two kinds of task apply entries to the state machine.
        if matches!(kind, TaskKind::PollListeners | TaskKind::Poll) {
            self.check_state_machine(id, after);
        }
        if !self.scratch.effects.is_empty() || self.scratch.failure.is_some() {
            self.execute_effects(id);
        }
        // Serve the clients' writes. A request task may have accepted or rejected one, and a new commit index or role
        // may allow a response.
        if (has_changed || kind == TaskKind::Request) && !self.pending_requests.is_empty() {
            if kind == TaskKind::Request {
                let result = match result {
                    Ok(offset) => Ok(offset),
                    Err(TaskError::Refused(error)) => Err(error),
                    // The task appended nothing, so the write is rejected.
                    Err(TaskError::Fault(_) | TaskError::Stopped) => Ok(None),
                };
                self.on_append_result(id, number, result);
            }
            self.respond_to_pending_writes(id);
        }
        if let Some(outcome) = outcome {
            self.complete_shutdown(id, outcome);
        }
    }

    /// Checks the safety properties for a node whose status has changed from `before` to `status`, or whose persistent
    /// state has changed.
    pub(super) fn check_member(&mut self, id: ReplicaId, before: Status, status: Status) {
        let Self { settings, members, checker, statuses, steps, scratch, .. } = self;
        let Member::Up(driver) = &members[id.index()] else { return };
        let replica = driver.client().replica();
        let logs = |id: ReplicaId| match members.get(id.index()) {
            Some(Member::Up(driver)) => Some(driver.client().replica().log()),
            Some(Member::Down { disk, .. }) => Some(disk.log()),
            Some(Member::Moving) | None => None,
        };
        checker.check(&ChangedReplica {
            replica: id,
            before,
            status,
            log: replica.log(),
            uncompacted_log: scratch.effects.forgotten.as_ref().unwrap_or(replica.log()),
            voters: settings.protocol.committers(replica.votes().voters),
            statuses,
            logs: &logs,
            step: *steps + 1,
        });
    }

    /// Checks a node's state machine, if the state machine has client sessions or was loaded from a snapshot. Any other
    /// state machine is determined by the node's log, which [`check_member`](Self::check_member) checks.
    fn check_state_machine(&mut self, id: ReplicaId, status: Status) {
        let Self { members, checker, steps, .. } = self;
        let Member::Up(driver) = &members[id.index()] else { return };
        let listener = driver.client().replica().listener();
        if listener.has_more_than_the_log() {
            checker.check_state_machine(id, status, listener, *steps + 1);
        }
    }

    /// Executes and clears the buffered effects of a task: traces its notes, sends its responses and messages, and
    /// stops the node after a fatal error. The `RaftClient` has already scheduled the timers and state machine updates.
    pub(super) fn execute_effects(&mut self, id: ReplicaId) {
        if std::mem::take(&mut self.scratch.effects.persisted) {
            self.trace(id, TraceEventKind::Persisted);
        }
        let (at_us, Scratch { effects, trace, .. }) = (self.time.now_us(), &mut self.scratch);
        trace.extend(effects.notes.iter().map(|&note| TraceEvent {
            at_us,
            replica: id,
            kind: TraceEventKind::Note(note),
        }));
        effects.notes.clear();
        effects.forgotten = None;
        if !effects.answers.is_empty() {
            for (ticket, response) in std::mem::take(&mut effects.answers) {
                self.on_replica_response(id, ticket, response);
            }
        }
        // Reversing and popping sends the messages in their original order, and keeps the buffer's allocation.
        self.scratch.effects.sends.reverse();
        while let Some((to, message)) = self.scratch.effects.sends.pop() {
            self.send(id, to, NetworkMessage::Peer(message));
        }
        if let Some(failure) = self.scratch.failure.take() {
            self.trace(id, TraceEventKind::Failed(failure.fault, failure.task));
            self.stop_member(id, StopCause::FatalError(failure));
        }
    }
}
