//! The simulation's main loop: advances the clock to the next event and runs it.
//!
//! Each node has an *executor*, a queue of *tasks* such as "handle this message" or "apply the committed entries". A
//! *step* is one event (a message arrives, a timer fires) or one user command, together with all tasks that it causes on
//! that node at that instant. For example, one step delivers an AppendEntries request, handles it and applies the newly
//! committed entries. The clock jumps from one step to the next.
//!
//! [`Sim::step`] runs a whole step. [`Sim::step_task`] runs a single task, so that a user can inspect the state between
//! two tasks. A step that has been run only in part is *open*. If the user acts during an open step, the step ends
//! there, and its remaining tasks become events of their own.
//!
//! Tasks normally take no simulated time. In a *timed* run ([`Sim::is_timed`]), a task can start slow *work*, such as a
//! disk sync, which delays the node's later tasks. See [`durations`](super::durations).

use super::{NextEvent, OpenStep, Sim, SimRaftClient};
use crate::raft::{AnyMessage, ReplicaId};
use crate::sim::clients::client_number;
use crate::sim::disk_note::DiskNote;
use crate::sim::trace::{TraceEvent, TraceEventKind};

impl Sim {
    /// Runs the next event and the tasks that it causes, or the remaining tasks of a [step](crate::sim#terms) that
    /// [`step_task`](Self::step_task) has begun. Returns false if no event is pending.
    pub fn step(&mut self) -> bool {
        if self.is_timed() {
            return self.step_task_by_task();
        }
        let Some(replica) = self.open_on().or_else(|| self.begin_event(true)) else {
            return false;
        };
        self.finish_step(replica);
        true
    }

    /// Runs a step in a timed run. Any task may start work that blocks the node, which ends the step, so the tasks are
    /// run one at a time.
    #[cold]
    fn step_task_by_task(&mut self) -> bool {
        let has_stepped = self.step_task();
        while self.open_step.is_some() && self.step_task() {}
        has_stepped
    }

    /// Runs a single executor task, starting the next [step](crate::sim#terms) if necessary. If the step has further
    /// tasks, it stays open and the next call continues it. Returns false if no event is pending.
    pub fn step_task(&mut self) -> bool {
        // Normally this function runs one task. The exception is a new step whose event is the end of slow work,
        // because that event has no task of its own. In that case, `must_end_step` decides below whether the node's
        // next task belongs to this step. The event is inspected first, because `begin_event` consumes it.
        let must_run_task = self.open_step.is_some()
            || !self.is_timed()
            || self
                .next_event_key()
                .is_some_and(|(_, id, is_delivery)| is_delivery || self.work_event_before_tasks(id).is_none());
        let OpenStep { replica, tasks_run } = match self.open_step {
            Some(step) => step,
            None => match self.begin_event(false) {
                Some(replica) => OpenStep { replica, tasks_run: 0 },
                None => return false,
            },
        };
        if must_run_task || !self.must_end_step(replica) {
            self.run_task(replica, None);
        }
        // The step stays open only if another of its tasks can run at this instant.
        let has_more_tasks = !self.is_paused(replica)
            && !self.must_end_step(replica)
            && self.raft_client(replica).is_some_and(|client| client.next_due_us() <= self.now_us());
        if has_more_tasks {
            self.open_step = Some(OpenStep { replica, tasks_run: tasks_run + 1 });
        } else {
            self.end_step();
        }
        true
    }

    /// Starts a step with the earliest pending event, and returns the node or client at which it occurs.
    ///
    /// The caller runs the node's tasks afterwards. With `may_skip_queue`, however, an arriving message may be handled
    /// at once by [`handle_now`](Self::handle_now).
    fn begin_event(&mut self, may_skip_queue: bool) -> Option<ReplicaId> {
        let (at_us, replica, is_delivery) = self.next_event_key()?;
        self.begin_step(at_us);
        if is_delivery {
            if let Some((key, flight)) = self.network.pop() {
                self.deliver(key, flight, may_skip_queue);
            }
        } else if let Some(client) = client_number(replica) {
            self.fire_first_client_timer(client);
        } else if let Some(NextEvent { name, .. }) = self.next_local_event(replica) {
            self.trace(replica, TraceEventKind::Fired { event: name });
            if self.is_timed() && self.work_event_before_tasks(replica).is_some() {
                self.advance_work(replica);
            }
        }
        Some(replica)
    }

    /// Starts a step at `at_us`: clears the previous step's trace, advances the clock, and performs the periodic disk
    /// syncs that have become due.
    pub(super) fn begin_step(&mut self, at_us: u64) {
        self.scratch.trace.clear();
        self.time.set_us(at_us.max(self.now_us()));
        self.scratch.run_encoder.u64(at_us);
        if !self.periodic_syncs.is_empty() {
            self.run_due_periodic_syncs();
        }
    }

    /// Runs the remaining tasks of the current step on the node `id`, and then ends the step.
    #[inline(always)]
    pub(super) fn finish_step(&mut self, id: ReplicaId) {
        let is_due = |sim: &Self| sim.due_times_us.get(id.index()).is_some_and(|&due_us| due_us <= sim.time.now_us());
        while is_due(self) && !(self.is_timed() && self.must_end_step(id)) && self.run_task(id, None) {}
        self.end_step();
    }

    /// Ends the current step: counts it and updates the digests.
    pub(super) fn end_step(&mut self) {
        self.open_step = None;
        self.steps += 1;
        self.update_digests();
    }

    /// Adds an entry to the trace, the list of what has happened in the current step.
    #[inline(always)]
    pub(super) fn trace(&mut self, replica: ReplicaId, kind: TraceEventKind) {
        self.scratch.trace.push(TraceEvent { at_us: self.time.now_us(), replica, kind });
    }

    /// Adds a note about a node's disk or slow work to the trace.
    pub(super) fn note(&mut self, replica: ReplicaId, note: DiskNote) {
        self.trace(replica, TraceEventKind::Disk(note));
    }

    /// Runs one task on a node's executor, and executes its effects, such as sending messages.
    ///
    /// If `number` is given, the task with that number runs, even out of order. Otherwise the first task in the queue
    /// runs, provided that it is due. Returns false if there is no such task, or if the node is down, paused or blocked
    /// by slow work.
    pub(super) fn run_task(&mut self, id: ReplicaId, number: Option<u64>) -> bool {
        if self.is_paused(id) || self.is_timed() && self.busy(id).is_some() {
            return false;
        }
        // Try `poll_state_if_due` first, which runs the first task only if it is a state poll. Unlike `poll`, it also
        // reports whether the task was *quiet*, that is, found nothing to do.
        let completed = self.with_driver(id, |driver, time, env, failure| match number {
            None => {
                driver.poll_state_if_due(time, env, failure).or_else(|| Some((driver.poll(time, env, failure)?, false)))
            }
            Some(number) => Some((driver.run_now(number, time, env, failure)?, false)),
        });
        let Some((completed, is_quiet)) = completed.flatten() else { return false };
        let message = self.locate_message(id, completed);
        self.after_task(id, completed, is_quiet);
        if let Some(message) = message {
            self.trace_message(message);
        }
        if self.is_timed() {
            self.refresh_due_time(id);
        }
        true
    }

    /// The fast path for a delivery: handles the message directly, without queueing any task.
    ///
    /// The queue would run up to three tasks: a state poll if the last one is too old, the message, and another state
    /// poll. (In a state poll, the replica does whatever is due, such as sending heartbeats.) This function runs the
    /// same tasks under the same numbers, so the trace and the digests are the same. The one exception, a cancelled
    /// poll, is described in the body. Nearly every step is a delivery, and going through the queue would double the
    /// cost of each one.
    ///
    /// # Errors
    /// Returns the message if the caller must queue it instead, for example because the node is paused or has other
    /// tasks due.
    pub(super) fn handle_now(&mut self, from: ReplicaId, id: ReplicaId, message: AnyMessage) -> Result<(), AnyMessage> {
        // The user can cancel the state poll that follows a message. If the next message goes through the queue, its
        // task first does the work of the missed poll. This fast path does not.
        //
        // Saved runs depend on which of the two happens. Some were recorded by a version that queued every message
        // while any client request was pending. After a cancelled poll, the message is therefore queued if a client
        // request is pending, and otherwise takes the fast path.
        let needs_queued_poll =
            !self.pending_requests.is_empty() && self.raft_client(id).is_some_and(SimRaftClient::needs_state_poll);
        if needs_queued_poll || self.is_paused(id) {
            return Err(message);
        }
        let reserved = self.with_driver(id, |driver, time, _, _| driver.reserve_for_message(time)).flatten();
        let Some((polls_before_message, first_number)) = reserved else { return Err(message) };
        if polls_before_message {
            let polled =
                self.with_driver(id, |driver, _, env, failure| driver.poll_state_now(first_number, env, failure));
            let Some((completed, is_quiet)) = polled else { return Err(message) };
            if !is_quiet {
                // The poll may have queued new tasks, which must run before the message.
                self.with_driver(id, |driver, _, _, _| driver.queue_first(first_number + 1, from, message));
                self.after_task(id, completed, false);
                return Ok(());
            }
            self.after_task(id, completed, true);
        }
        let number = first_number + u64::from(polls_before_message);
        let handled =
            self.with_driver(id, |driver, _, env, failure| driver.handle_now(number, from, message, env, failure));
        let Some((completed, poll_number)) = handled else { return Ok(()) };
        self.after_task(id, completed, false);
        let polled = self.with_driver(id, |driver, _, env, failure| driver.poll_state_now(poll_number, env, failure));
        if let Some((completed, is_quiet)) = polled {
            self.after_task(id, completed, is_quiet);
        }
        Ok(())
    }
}
