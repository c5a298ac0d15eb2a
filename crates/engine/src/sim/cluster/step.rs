//! Runs the next step or executor task.
//!
//! A step is one protocol event (a command, a delivery or a timer) and the executor tasks that it causes on that node
//! at that instant. The clock advances only to events and commands.
//!
//! [`Sim::step_task`] runs a step one task at a time. The step is *open* while some of its tasks are pending. A command
//! closes an open step, and the remaining tasks become separate events.

use super::{Client, NextEvent, Sim};
use crate::raft::{AnyMessage, ReplicaId};
use crate::sim::clients::client_number;
use crate::sim::extended_trace::{Extended, ExtendedEvent, ExtendedNote};
use crate::sim::trace::{TraceEvent, TraceEventKind};

impl Sim {
    /// Runs the next step, or the rest of an open one. Returns false if nothing is pending.
    pub fn step(&mut self) -> bool {
        if self.is_timed() {
            return self.step_task_by_task();
        }
        let Some(replica) = self.open_on().or_else(|| self.begin_event(true)) else {
            return false;
        };
        self.finish(replica);
        true
    }

    /// Runs a step one task at a time, because any task can end its step when work takes time.
    #[cold]
    fn step_task_by_task(&mut self) -> bool {
        let has_stepped = self.step_task();
        while self.open.is_some() && self.step_task() {}
        has_stepped
    }

    /// Runs only the next executor task. The step stays open while it has further tasks. Returns false if nothing is
    /// pending.
    pub fn step_task(&mut self) -> bool {
        let starts_with_task = self.open.is_some()
            || !self.is_timed()
            || self.next_key().is_some_and(|(_, id, is_delivery)| is_delivery || self.leading_work_event(id).is_none());
        let (replica, tasks) = match self.open {
            Some(open) => open,
            None => match self.begin_event(false) {
                Some(replica) => (replica, 0),
                None => return false,
            },
        };
        if starts_with_task || !self.ends_step(replica) {
            self.run_task(replica, None);
        }
        let is_more = !self.is_paused(replica)
            && !self.ends_step(replica)
            && self.raft_client(replica).is_some_and(|client| client.next_due_us() <= self.now_us());
        if is_more {
            self.open = Some((replica, tasks + 1));
        } else {
            self.close();
        }
        true
    }

    /// Starts the next event. Its tasks run later, except that a message may be handled right here if `may_skip_queue`.
    fn begin_event(&mut self, may_skip_queue: bool) -> Option<ReplicaId> {
        let (at_us, replica, is_delivery) = self.next_key()?;
        self.begin(at_us);
        if is_delivery {
            if let Some((key, flight)) = self.network.pop() {
                self.deliver(key, flight, may_skip_queue);
            }
        } else if let Some(client) = client_number(replica) {
            self.fire_first_client_timer(client);
        } else if let Some(NextEvent { name, .. }) = self.executor_event(replica) {
            self.trace(replica, TraceEventKind::Fired { event: name });
            if self.is_timed() && self.leading_work_event(replica).is_some() {
                self.advance_work(replica);
            }
        }
        Some(replica)
    }

    pub(super) fn begin(&mut self, at_us: u64) {
        self.scratch.trace.clear();
        self.scratch.extended.clear();
        self.time.set_us(at_us.max(self.now_us()));
        self.scratch.run_encoder.u64(at_us);
        if !self.syncs.is_empty() {
            self.make_due_syncs();
        }
    }

    #[inline(always)]
    pub(super) fn finish(&mut self, touched: ReplicaId) {
        let is_due = |sim: &Self| sim.dues_us.get(touched.index()).is_some_and(|&due_us| due_us <= sim.time.now_us());
        while is_due(self) && !(self.is_timed() && self.ends_step(touched)) && self.run_task(touched, None) {}
        self.close();
    }

    pub(super) fn close(&mut self) {
        self.open = None;
        self.steps += 1;
        self.roll_digests();
    }

    #[inline(always)]
    pub(super) fn trace(&mut self, replica: ReplicaId, what: TraceEventKind) {
        self.scratch.trace.push(TraceEvent { at_us: self.time.now_us(), replica, what });
    }

    pub(super) fn trace_extended(&mut self, replica: ReplicaId, what: Extended) {
        self.scratch.extended.push(ExtendedEvent { at_us: self.time.now_us(), replica, what });
    }

    pub(super) fn note(&mut self, replica: ReplicaId, note: ExtendedNote) {
        self.trace_extended(replica, Extended::Note(note));
    }

    /// Runs one task of `id`: the one with that number, or the first if it is due. False if there was none.
    pub(super) fn run_task(&mut self, id: ReplicaId, number: Option<u64>) -> bool {
        if self.is_paused(id) || self.is_timed() && self.busy(id).is_some() {
            return false;
        }
        let completed = self.with_driver(id, |driver, time, env, faults| match number {
            None => {
                driver.poll_state_if_due(time, env, faults).or_else(|| Some((driver.poll(time, env, faults)?, false)))
            }
            Some(number) => Some((driver.run_now(number, time, env, faults)?, false)),
        });
        let Some((completed, is_quiet)) = completed.flatten() else { return false };
        self.after_task(id, completed, is_quiet);
        if self.is_timed() {
            self.update_due(id);
        }
        true
    }

    /// Handles a message, with a state poll before and after, without using the executor's queue. Nearly every step is
    /// of this kind, and the queue would double its cost. The tasks get the numbers that the queue would have given
    /// them, so running the step task by task has the same result.
    ///
    /// # Errors
    /// The message, if it must be queued: the member is paused or busy.
    pub(super) fn handle_now(&mut self, from: ReplicaId, id: ReplicaId, message: AnyMessage) -> Result<(), AnyMessage> {
        // Only the queued task makes up for a cancelled poll. Stored runs rely on that while a request is pending.
        let owes_poll = !self.pending_requests.is_empty() && self.raft_client(id).is_some_and(Client::owes_poll);
        if owes_poll || self.is_paused(id) {
            return Err(message);
        }
        let reserved = self.with_driver(id, |driver, time, _, _| driver.reserve_for_message(time)).flatten();
        let Some((polls_first, first)) = reserved else { return Err(message) };
        if polls_first {
            let polled = self.with_driver(id, |driver, _, env, faults| driver.poll_state_now(first, env, faults));
            let Some((completed, is_quiet)) = polled else { return Err(message) };
            if !is_quiet {
                // The poll may have queued new tasks, which must run before the message.
                self.with_driver(id, |driver, _, _, _| driver.queue_first(first + 1, from, message));
                self.after_task(id, completed, false);
                return Ok(());
            }
            self.after_task(id, completed, true);
        }
        let number = first + u64::from(polls_first);
        let handled =
            self.with_driver(id, |driver, _, env, faults| driver.handle_now(number, from, message, env, faults));
        let Some((completed, next)) = handled else { return Ok(()) };
        self.after_task(id, completed, false);
        let polled = self.with_driver(id, |driver, _, env, faults| driver.poll_state_now(next, env, faults));
        if let Some((completed, is_quiet)) = polled {
            self.after_task(id, completed, is_quiet);
        }
        Ok(())
    }
}
