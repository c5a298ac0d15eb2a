//! Executes the user's [commands](Command), such as crashing a node or dropping a message.
//!
//! [`Sim::perform`] first checks that the command is possible in the current state, so a rejected one changes
//! nothing. An accepted command is one [step](super::step) of the simulation. The step usually also runs the tasks that
//! are then due on the affected node, such as handling a submitted request.

use super::{Member, Sim};
use crate::executor::MICROS_PER_MILLI;
use crate::order::Order;
use crate::raft::{AnyMessage, Fault, Replica, ReplicaId, TaskKind, Timer, TimerTable, UserRequest};
use crate::sim::clients::{ClientOperation, ClientState, client_id};
use crate::sim::command::{Command, CommandError, EventName, Placed};
use crate::sim::disk_note::DiskNote;
use crate::sim::random::ReplicaRandom;
use crate::sim::settings::LinkConditions;
use crate::sim::trace::TraceEventKind;
use crate::sim::work::LossCause;

impl Sim {
    /// Shows how the node `to` would react to `message` from `from`: returns a copy of the cluster in which `to` has
    /// just handled the message. In the copy, the network faults and slow disks are removed first, so that every
    /// response appears among the copy's in-flight messages.
    #[must_use]
    pub fn after_receiving(&self, from: ReplicaId, to: ReplicaId, message: AnyMessage) -> Self {
        let mut copy = self.clone();
        copy.stop_timing();
        copy.execute(Command::Heal);
        copy.execute(Command::SetLink { link: None, conditions: LinkConditions::default() });
        copy.receive(from, to, message);
        while copy.run_task(to, None) {}
        copy
    }

    /// Advances the clock to `placed.at_us` and performs the command as one step. That time must be between the present
    /// and the next pending event. Only the time and the command of `placed` are used.
    ///
    /// # Errors
    /// [`CommandError`] if the command is not possible now. The cluster is then unchanged.
    pub fn perform(&mut self, placed: Placed) -> Result<(), CommandError> {
        let Placed { at_us, command, .. } = placed;
        self.check_command(at_us, &command)?;
        self.begin_step(at_us);
        self.trace(command.place(), TraceEventKind::Command(command));
        for member in &mut self.members {
            if let Member::Up(driver) = member {
                driver.note_command();
            }
        }
        match self.execute(command) {
            Some(affected) => self.finish_step(affected),
            None => self.end_step(),
        }
        Ok(())
    }

    /// Runs a queued task now, and makes it end with a fatal error that stops the node. If the node is busy with slow
    /// work such as a disk sync, this only adds a note to the trace.
    fn fail_task(&mut self, id: ReplicaId, number: u64) {
        if let Some(work) = self.busy(id) {
            return self.note(id, DiskNote::NodeBusy { work: work.kind });
        }
        // The driver looks for a fault in the effects after each task. A fault that is placed there beforehand
        // therefore counts as that task's failure.
        self.scratch.effects.fault = Some(Fault::TaskFailed);
        self.run_task(id, Some(number));
        self.scratch.effects.fault = None;
    }

    /// Whether the task event with this number is really the end of slow work, such as a disk sync. That event is named
    /// after the task that caused the work, which has already left the queue.
    pub(super) fn is_work_event(&self, replica: ReplicaId, number: u32) -> bool {
        self.work_event(replica) == Some(EventName::Task { replica, number })
    }

    /// The election timers of the voters that are running and not paused, earliest first. Each comes with its deadline
    /// in global microseconds and its node.
    #[must_use]
    pub fn election_timers(&self) -> Vec<(u64, ReplicaId, Timer)> {
        let timer = |id: ReplicaId| {
            let client = self.raft_client(id).filter(|_| !self.is_paused(id))?;
            let timer = client.replica().campaigns_on()?;
            Some((client.clock().global_us(client.replica().timers().deadline_us(timer)), id, timer))
        };
        let mut timers: Vec<_> = self.ids().filter_map(timer).collect();
        timers.order_by_key(|&(at_us, id, _)| (at_us, id));
        timers
    }

    /// Executes a validated command. Returns the node, if any, whose due tasks the caller must run in the same step.
    /// With `None`, any due tasks run in later steps of their own. Saved runs locate their commands by step number, so
    /// the value that each command returns must not change.
    pub(super) fn execute(&mut self, command: Command) -> Option<ReplicaId> {
        let affected = match command {
            Command::RunNow { event: EventName::Task { replica, number } } if self.is_work_event(replica, number) => {
                self.finish_work_now(replica, number.into());
                replica
            }
            Command::RunNow { event: EventName::Task { replica, number } } => {
                // Running a timer's task fires the timer, so its deadline moves to the present.
                let kind = self.raft_client(replica).and_then(|client| {
                    client
                        .queue()
                        .into_iter()
                        .find(|&(_, queued, _)| queued == u64::from(number))
                        .map(|(.., kind)| kind)
                });
                if let Some(TaskKind::Timer(timer)) = kind {
                    self.fire_timer_now(replica, timer);
                    return Some(replica);
                }
                if let Some(work) = self.busy(replica) {
                    self.note(replica, DiskNote::NodeBusy { work: work.kind });
                }
                // Run only the chosen task, and leave the others queued. If the node is busy, `run_task` does nothing.
                self.run_task(replica, Some(number.into()));
                return None;
            }
            Command::Cancel { replica, number } => {
                self.with_raft_client(replica, |client, _| {
                    if let Some(id) = client.executor().find(number.into()) {
                        client.lose(id);
                    }
                });
                return None;
            }
            Command::Append { replica, key, value, count } => {
                let epoch = self.status(replica).map_or(0, |status| status.epoch);
                self.submit(replica, UserRequest::Append { epoch, key, value, count });
                replica
            }
            Command::Resign { replica } => {
                let epoch = self.status(replica).map_or(0, |status| status.epoch);
                self.submit(replica, UserRequest::Resign { epoch });
                replica
            }
            Command::ChangeMembers { replica, change, nodes } => {
                self.submit(replica, UserRequest::ChangeMembers { change, nodes });
                replica
            }
            Command::Transfer { replica, to } => {
                self.submit(replica, UserRequest::Transfer { to });
                replica
            }
            Command::Ask { replica, request } => {
                self.submit_with_ticket(replica, request);
                replica
            }
            Command::TakeSnapshot { replica } => {
                self.submit(replica, UserRequest::TakeSnapshot);
                replica
            }
            Command::Upgrade { replica } => {
                let epoch = self.status(replica).map_or(0, |status| status.epoch);
                self.submit(replica, UserRequest::Upgrade { epoch });
                replica
            }
            Command::Shutdown { replica, timeout_ms } => {
                self.submit(replica, UserRequest::Shutdown { timeout_us: u64::from(timeout_ms) * MICROS_PER_MILLI });
                replica
            }
            Command::Crash { replica, keep_unflushed } => {
                self.crash(replica, keep_unflushed);
                replica
            }
            Command::Restart { replica, is_wiped } => {
                if is_wiped && let Member::Down { disk, .. } = &mut self.members[replica.index()] {
                    *disk = disk.replaced();
                    self.record_disk_loss(replica, LossCause::Wiped);
                }
                self.restart(replica);
                replica
            }
            Command::RunNow { event: EventName::Timer { replica, timer, .. } } => {
                self.fire_timer_now(replica, timer);
                replica
            }
            Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
                // Between steps, first run the receiver's due tasks, such as a state poll, so that the message finds
                // the node as a regular delivery would. Inside an open step the user is running tasks one by one, so
                // the remaining tasks are not run here. The message is queued behind them.
                while self.open_step.is_none() && self.run_task(to, None) {}
                if let Some((key, flight)) = self.network.take(from, to, number, is_copy) {
                    self.deliver(key, flight, false);
                }
                to
            }
            Command::RunNow { event: EventName::Client { client, timer, .. } } => {
                self.fire_client_timer(client, timer);
                return None;
            }
            Command::PushBack { event, by_us } => {
                let by_us = u64::from(by_us);
                match event {
                    EventName::Client { client, timer, .. } => {
                        self.clients[usize::from(client)].postpone_timer(timer, by_us);
                    }
                    EventName::Timer { replica, timer, .. } => {
                        self.move_timers(replica, |timers| timers.push_back(timer, by_us));
                    }
                    EventName::Delivery { .. } | EventName::Task { .. } => {}
                }
                return None;
            }
            Command::SpaceTimers { apart_us } => {
                let by_deadline = self.election_timers();
                let first_us = by_deadline.first().map_or(0, |&(at_us, ..)| at_us);
                for (rank, (_, id, timer)) in (0..).zip(by_deadline) {
                    let at_us = self.clock(id).local_us(first_us + rank * u64::from(apart_us));
                    self.move_timers(id, |timers| timers.set_deadline(timer, at_us));
                }
                return None;
            }
            Command::SetTimeout { replica, after_us } => {
                let timer = self.replica(replica)?.campaigns_on()?;
                let at_us = self.clock(replica).local_us(self.now_us() + u64::from(after_us));
                self.move_timers(replica, |timers| timers.set_deadline(timer, at_us));
                return None;
            }
            Command::Edit { replica, edit } => {
                self.edit(replica, edit);
                return None;
            }
            Command::NumberEntries => {
                self.number_entries();
                return None;
            }
            Command::Pause { replica } => {
                self.network.set_paused(replica, true);
                self.refresh_due_time(replica);
                return None;
            }
            Command::Resume { replica } => {
                // Timers that expired during the pause fire in this step. Each message that arrived during the pause is
                // delivered in a later step.
                self.network.set_paused(replica, false);
                // The closure is empty because only the side effects of `with_raft_client` are needed: it advances the
                // executor's clock and refreshes the time of the node's next event.
                self.with_raft_client(replica, |_, _| {});
                if self.is_timed() {
                    self.advance_work(replica);
                }
                replica
            }
            Command::SetClock { replica, rate_ppm } => {
                self.set_clock(replica, rate_ppm);
                return None;
            }
            Command::Partition { groups } => {
                self.network.set_groups(groups);
                return None;
            }
            Command::Heal => {
                self.network.heal();
                return None;
            }
            Command::AddClient { options } => {
                let client = u8::try_from(self.clients.len()).unwrap_or(u8::MAX);
                self.network.add_client(client_id(client), self.settings.links);
                self.clients.push(ClientState::new(options));
                return None;
            }
            Command::ClientRequest { client, key, value } => {
                let now_us = self.now_us();
                self.with_cluster_client(client, |state, effects| state.write(key, value, now_us, effects));
                return None;
            }
            Command::ClientRead { client, key } => {
                let now_us = self.now_us();
                self.with_cluster_client(client, |state, effects| {
                    state.request(ClientOperation::Read, key, 0, now_us, effects);
                });
                return None;
            }
            Command::SetRate { client, every_us } => {
                let now_us = self.now_us();
                self.with_cluster_client(client, |state, _| state.set_rate(every_us.into(), now_us));
                return None;
            }
            Command::Drop { from, to, number, is_copy } => {
                self.network.take(from, to, number, is_copy);
                to
            }
            Command::Delay { from, to, number, is_copy, by_us } => {
                self.network.delay((from, to, number, is_copy), by_us.into());
                to
            }
            Command::Swap { one, other } => {
                self.network.swap(one, other);
                return None;
            }
            Command::SetHeld { from, to, number, is_copy, is_held } => {
                self.network.set_held((from, to, number, is_copy), is_held, self.time.now_us());
                to
            }
            Command::Duplicate { from, to, number, after_us } => {
                self.network.duplicate(from, to, number, u64::from(after_us));
                to
            }
            Command::SetCut { from, to, is_cut } => {
                self.network.set_cut(from, to, is_cut);
                from
            }
            Command::SetLink { link: Some((from, to)), conditions } => {
                self.network.set_conditions(from, to, conditions);
                from
            }
            Command::SetLink { link: None, conditions } => {
                self.network.set_all_conditions(conditions);
                return None;
            }
            Command::SetSyncInterval { replica, interval_us } => {
                self.set_sync_interval(replica, interval_us);
                self.reschedule_work(replica);
                return self.is_timed().then_some(replica);
            }
            Command::SetDurations { replica, durations } => {
                self.set_durations(replica, durations);
                replica
            }
            Command::StallDisk { replica, duration_us } => {
                self.stall_disk(replica, duration_us);
                replica
            }
            Command::TakeBackup { replica } => {
                self.take_backup(replica);
                return None;
            }
            Command::RestartFromBackup { replica } => {
                self.restart_from_backup(replica);
                replica
            }
            Command::RestartTruncated { replica, offset } => {
                self.restart_truncated(replica, offset.into());
                replica
            }
            Command::FailTask { replica, number } => {
                self.fail_task(replica, number.into());
                return None;
            }
            Command::Reseed { seed } => {
                self.network.reseed(seed.into(), self.now_us());
                for (id, random) in (0..).map(ReplicaId).zip(&mut self.random) {
                    *random = ReplicaRandom::new(seed.into(), id);
                }
                return None;
            }
        };
        Some(affected)
    }

    /// Makes a replica's timer expire now. If the node is busy with slow work, the replica handles the timer once that
    /// work has ended.
    fn fire_timer_now(&mut self, replica: ReplicaId, timer: Timer) {
        if let Some(work) = self.busy(replica) {
            let now_us = self.clock(replica).local_us(self.now_us());
            self.move_timers(replica, |timers| timers.set_deadline(timer, now_us.min(timers.deadline_us(timer))));
            self.note(replica, DiskNote::NodeBusy { work: work.kind });
        } else {
            self.with_raft_client(replica, |client, env| client.hurry(timer, env));
        }
    }

    fn move_timers(&mut self, replica: ReplicaId, change: impl FnOnce(&mut TimerTable)) {
        self.with_raft_client(replica, |client, env| client.move_timers(env, change));
    }

    fn set_clock(&mut self, replica: ReplicaId, rate_ppm: u32) {
        let clock = self.clocks[replica.index()].at_rate(rate_ppm, self.now_us());
        self.clocks[replica.index()] = clock;
        self.with_raft_client(replica, |client, env| client.set_clock(clock, env));
    }
}
