//! Validates and executes the user's [actions](Action), such as crashing a node or dropping a message.
//!
//! [`Sim::perform`] first checks that the action is possible in the current state, so a rejected action changes
//! nothing. An accepted action is one [step](super::step) of the simulation. The step usually also runs the tasks that
//! are then due on the affected node, such as handling a submitted request.

use super::{Member, Sim};
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::{AnyMessage, Fault, Replica, ReplicaId, TaskKind, Timer, TimerTable, UserRequest};
use crate::sim::action::Action;
use crate::sim::clients::{CLIENTS_MAX, ClientOperation, ClientState, Writes, client_id, client_number};
use crate::sim::command::{Command, CommandError, EventName, Placed};
use crate::sim::extended_trace::{Extended, ExtendedNote};
use crate::sim::random::ReplicaRandom;
use crate::sim::settings::LinkConditions;
use crate::sim::trace::TraceEventKind;
use crate::sim::work::LossCause;

impl Sim {
    /// Shows how the node `to` would react to `message` from `from`: returns a copy of the cluster in which `to` has
    /// just handled the message. In the copy, the network faults and slow disks are removed first, so that every
    /// response appears among the copy's in-flight messages.
    #[must_use]
    pub fn hearing(&self, from: ReplicaId, to: ReplicaId, message: AnyMessage) -> Self {
        let mut copy = self.clone();
        copy.stop_timing();
        copy.execute(Command::Heal);
        copy.execute(Command::SetLink { link: None, conditions: LinkConditions::default() });
        copy.receive(from, to, message);
        while copy.run_task(to, None) {}
        copy
    }

    /// Like [`perform`](Self::perform), for a [`Command`].
    ///
    /// # Errors
    /// [`CommandError`] if the command is not possible now. The cluster is then unchanged.
    pub fn apply(&mut self, placed: Placed) -> Result<(), CommandError> {
        self.perform(placed.into())
    }

    /// Advances the clock to `placed.at_us` and performs the action as one step. That time must be between the present
    /// and the next pending event. Only the time and the action of `placed` are used.
    ///
    /// # Errors
    /// [`CommandError`] if the action is not possible now. The cluster is then unchanged.
    pub fn perform(&mut self, placed: Placed<Action>) -> Result<(), CommandError> {
        let Placed { at_us, command: action, .. } = placed;
        self.check_action(at_us, &action)?;
        self.begin_step(at_us);
        match action {
            Action::Command(command) => self.trace(ReplicaId(0), TraceEventKind::Command(command)),
            _ => self.trace_extended(action.place(), Extended::Action(action)),
        }
        // The node, if any, whose due tasks run as part of this step.
        let affected = match action {
            Action::Command(command) => self.execute(command),
            Action::SetSyncInterval { replica, interval_us } => {
                self.set_sync_interval(replica, interval_us);
                self.reschedule_work(replica);
                self.is_timed().then_some(replica)
            }
            Action::SetDurations { replica, durations } => {
                self.set_durations(replica, durations);
                Some(replica)
            }
            Action::StallDisk { replica, duration_us } => {
                self.stall_disk(replica, duration_us);
                Some(replica)
            }
            Action::TakeBackup { replica } => {
                self.take_backup(replica);
                None
            }
            Action::RestartFromBackup { replica } => {
                self.restart_from_backup(replica);
                Some(replica)
            }
            Action::RestartTruncated { replica, offset } => {
                self.restart_truncated(replica, offset.into());
                Some(replica)
            }
            Action::FailTask { replica, number } => {
                self.fail_task(replica, number.into());
                None
            }
            Action::Reseed { seed } => {
                self.network.reseed(seed.into(), self.now_us());
                for (id, random) in (0..).map(ReplicaId).zip(&mut self.random) {
                    *random = ReplicaRandom::new(seed.into(), id);
                }
                None
            }
        };
        match affected {
            Some(affected) => self.finish_step(affected),
            None => self.end_step(),
        }
        Ok(())
    }

    /// Checks whether an action could be performed at `at_us`, without changing anything.
    pub(in crate::sim) fn check_action(&self, at_us: u64, action: &Action) -> Result<(), CommandError> {
        let (now_us, next_us) = (self.now_us(), self.next_due_us());
        if at_us < now_us || at_us > next_us || at_us == NEVER {
            return Err(CommandError::WrongTime { at_us, now_us, next_us });
        }
        match *action {
            Action::Command(ref command) => self.check_command(at_us, command),
            Action::Reseed { .. } => Ok(()),
            // The precondition is the same as for cancelling the task.
            Action::FailTask { replica, number } => self.check_command(at_us, &Command::Cancel { replica, number }),
            Action::SetSyncInterval { replica, .. }
            | Action::SetDurations { replica, .. }
            | Action::StallDisk { replica, .. }
            | Action::TakeBackup { replica } => self.node_exists(replica),
            Action::RestartFromBackup { replica } | Action::RestartTruncated { replica, .. } => {
                self.node_exists(replica)?;
                self.raft_client(replica).map_or(Ok(()), |_| Err(CommandError::IsUp(replica)))
            }
        }
    }

    /// Runs a queued task now, and makes it end with a fatal error that stops the node. If the node is busy with slow
    /// work such as a disk sync, this only adds a note to the trace.
    fn fail_task(&mut self, id: ReplicaId, number: u64) {
        if let Some(work) = self.busy(id) {
            return self.note(id, ExtendedNote::NodeBusy { work: work.kind });
        }
        // The driver looks for a fault in the effects after each task. A fault that is placed there beforehand
        // therefore counts as that task's failure.
        self.scratch.effects.fault = Some(Fault::ExecutorFull);
        self.run_task(id, Some(number));
        self.scratch.effects.fault = None;
    }

    fn node_exists(&self, id: ReplicaId) -> Result<(), CommandError> {
        if id.0 < self.replicas() { Ok(()) } else { Err(CommandError::NoSuchReplica(id)) }
    }

    fn check_command(&self, at_us: u64, command: &Command) -> Result<(), CommandError> {
        let exists = |id: ReplicaId| self.node_exists(id);
        // An endpoint of a link may be a client.
        let endpoint_exists = |id: ReplicaId| match client_number(id) {
            Some(client) => self.client_exists(client),
            None => exists(id),
        };
        let link_exists = |from: ReplicaId, to: ReplicaId| {
            // At least one endpoint must be a node. Client ids are higher than all node ids.
            if from.0.min(to.0) >= self.replicas() {
                return Err(CommandError::NoSuchReplica(to));
            }
            endpoint_exists(from)?;
            endpoint_exists(to)
        };
        let running_raft_client = |replica: ReplicaId| {
            exists(replica)?;
            let client = self.raft_client(replica).ok_or(CommandError::IsDown(replica))?;
            if self.is_paused(replica) { Err(CommandError::IsPaused(replica)) } else { Ok(client) }
        };
        match *command {
            // `Restart` also starts a reserve node, which does not count as existing until then.
            Command::Restart { replica, is_wiped: false } if self.next_reserve() == Some(replica) => Ok(()),
            Command::Crash { replica, .. } => {
                exists(replica)?;
                self.raft_client(replica).map(|_| ()).ok_or(CommandError::IsDown(replica))
            }
            Command::Append { replica, .. }
            | Command::Resign { replica }
            | Command::TakeSnapshot { replica }
            | Command::Upgrade { replica }
            | Command::Shutdown { replica, .. }
            | Command::Pause { replica } => running_raft_client(replica).map(|_| ()),
            Command::ChangeMembers { replica, who, .. } => {
                who.iter().try_for_each(exists)?;
                running_raft_client(replica).map(|_| ())
            }
            Command::Transfer { replica, to } => {
                to.map_or(Ok(()), exists)?;
                running_raft_client(replica).map(|_| ())
            }
            Command::Ask { replica, .. } => running_raft_client(replica).map(|_| ()),
            Command::Resume { replica } => {
                exists(replica)?;
                if self.is_paused(replica) { Ok(()) } else { Err(CommandError::IsNotPaused(replica)) }
            }
            Command::SetClock { replica, .. } => exists(replica),
            Command::SetTimeout { replica, .. } => running_raft_client(replica)?
                .replica()
                .campaigns_on()
                .map(|_| ())
                .ok_or(CommandError::NoElectionTimer(replica)),
            Command::Edit { replica, edit } => {
                running_raft_client(replica)?.replica().accepts(edit).then_some(()).ok_or(CommandError::InvalidEdit)
            }
            Command::NumberEntries => (self.steps == 0 && self.open_step.is_none() && at_us == 0)
                .then_some(())
                .ok_or(CommandError::InvalidEdit),
            Command::SpaceTimers { .. } => {
                if self.election_timers().len() < 2 {
                    Err(CommandError::NothingToSpace)
                } else {
                    Ok(())
                }
            }
            Command::Partition { groups } => groups.apart().try_for_each(|(id, _)| endpoint_exists(id)),
            Command::Heal => {
                if self.is_whole() {
                    Err(CommandError::NothingToHeal)
                } else {
                    Ok(())
                }
            }
            Command::AddClient { options } => {
                if options.writes != Writes::Set && !self.settings.protocol.answers_clients() {
                    return Err(CommandError::NotInThisProtocol);
                }
                let has_room = self.clients.len() < usize::from(CLIENTS_MAX);
                if has_room { Ok(()) } else { Err(CommandError::TooManyClients) }
            }
            Command::ClientRead { .. } if !self.settings.protocol.answers_clients() => {
                Err(CommandError::NotInThisProtocol)
            }
            Command::ClientRequest { client, .. } | Command::ClientRead { client, .. } => {
                self.client_exists(client)?;
                let is_full = self.clients[usize::from(client)].is_full();
                if is_full { Err(CommandError::ClientIsFull(client + 1)) } else { Ok(()) }
            }
            Command::SetRate { client, .. } => self.client_exists(client),
            Command::RunNow { event: EventName::Client { client, alarm: timer, number } }
            | Command::PushBack { event: EventName::Client { client, alarm: timer, number }, .. } => {
                self.client_exists(client)?;
                let is_armed = self.clients[usize::from(client)].has_timer(timer, number);
                if is_armed { Ok(()) } else { Err(CommandError::NoSuchEvent) }
            }
            Command::Restart { replica, .. } => {
                exists(replica)?;
                if self.raft_client(replica).is_some() { Err(CommandError::IsUp(replica)) } else { Ok(()) }
            }
            // Only timers can be postponed with this command.
            Command::PushBack { event: EventName::Delivery { .. } | EventName::Task { .. }, .. } => {
                Err(CommandError::NoSuchEvent)
            }
            Command::RunNow { event: EventName::Timer { replica, timer, number } }
            | Command::PushBack { event: EventName::Timer { replica, timer, number }, .. } => {
                let client = running_raft_client(replica)?;
                if timer.peer.is_some_and(|peer| peer.0 >= self.replicas()) {
                    return Err(CommandError::NoSuchEvent);
                }
                let mut armed_timers = client.waking();
                let found = armed_timers.any(|(armed, timer_state)| armed == timer && timer_state.number == number);
                if found { Ok(()) } else { Err(CommandError::NoSuchEvent) }
            }
            Command::RunNow { event: EventName::Task { replica, number } } if self.is_work_event(replica, number) => {
                running_raft_client(replica).map(|_| ())
            }
            Command::RunNow { event: EventName::Task { replica, number } } | Command::Cancel { replica, number } => {
                let client = running_raft_client(replica)?;
                client.executor().find(number.into()).map(|_| ()).ok_or(CommandError::NoSuchEvent)
            }
            Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
                link_exists(from, to)?;
                if self.is_paused(to) {
                    return Err(CommandError::IsPaused(to));
                }
                self.check_in_flight(from, to, number, is_copy)
            }
            Command::Drop { from, to, number, is_copy } | Command::Delay { from, to, number, is_copy, .. } => {
                link_exists(from, to)?;
                self.check_in_flight(from, to, number, is_copy)
            }
            Command::Swap { one, other } => {
                link_exists(one.0, one.1)?;
                link_exists(other.0, other.1)?;
                self.check_in_flight(one.0, one.1, one.2, one.3)?;
                self.check_in_flight(other.0, other.1, other.2, other.3)?;
                let has_arrival_time = |name| self.network.arrives_us(name).is_some();
                if one != other && has_arrival_time(one) && has_arrival_time(other) {
                    Ok(())
                } else {
                    Err(CommandError::CannotSwap)
                }
            }
            Command::Duplicate { from, to, number, .. } => {
                link_exists(from, to)?;
                self.check_in_flight(from, to, number, false)?;
                // A held message cannot be duplicated. The message is known to be in flight, so `can_set_held` is false
                // only if it is already held.
                if !self.network.can_set_held((from, to, number, false), true) {
                    return Err(CommandError::IsHeld);
                }
                match self.check_in_flight(from, to, number, true) {
                    Ok(()) => Err(CommandError::HasCopy),
                    Err(_) => Ok(()),
                }
            }
            Command::SetHeld { from, to, number, is_copy, is_held } => {
                link_exists(from, to)?;
                self.check_in_flight(from, to, number, is_copy)?;
                let can_change = self.network.can_set_held((from, to, number, is_copy), is_held);
                match (can_change, is_held) {
                    (true, _) => Ok(()),
                    (false, true) => Err(CommandError::IsHeld),
                    (false, false) => Err(CommandError::IsNotHeld),
                }
            }
            Command::SetCut { from, to, .. } | Command::SetLink { link: Some((from, to)), .. } => link_exists(from, to),
            Command::SetLink { link: None, .. } => Ok(()),
        }
    }

    /// Whether the task event with this number is really the end of slow work, such as a disk sync. That event is named
    /// after the task that caused the work, which has already left the queue.
    pub(super) fn is_work_event(&self, replica: ReplicaId, number: u32) -> bool {
        self.work_event(replica) == Some(EventName::Task { replica, number })
    }

    pub(super) fn client_exists(&self, client: u8) -> Result<(), CommandError> {
        if usize::from(client) < self.clients.len() { Ok(()) } else { Err(CommandError::NoSuchClient) }
    }

    /// The election timers of the voters that are running and not paused, earliest first. Each comes with its deadline
    /// in global microseconds and its node.
    pub(super) fn election_timers(&self) -> Vec<(u64, ReplicaId, Timer)> {
        let timer = |id: ReplicaId| {
            let client = self.raft_client(id).filter(|_| !self.is_paused(id))?;
            let timer = client.replica().campaigns_on()?;
            Some((client.clock().global_us(client.replica().timers().deadline_us(timer)), id, timer))
        };
        let mut timers: Vec<_> = self.ids().filter_map(timer).collect();
        timers.sort_by_key(|&(at_us, id, _)| (at_us, id));
        timers
    }

    /// Checks that a message is in flight. `number` is its sequence number on the link, and `is_copy` selects its
    /// duplicate.
    pub(super) fn check_in_flight(
        &self,
        from: ReplicaId,
        to: ReplicaId,
        number: u32,
        is_copy: bool,
    ) -> Result<(), CommandError> {
        let wanted = (from, to, number, is_copy);
        let found = self.network.flights().any(|(key, _)| (key.from, key.to, key.number, key.is_copy) == wanted);
        if found { Ok(()) } else { Err(CommandError::NoSuchEvent) }
    }

    /// Executes a validated command. Returns the node, if any, whose due tasks the caller must run in the same step.
    /// With `None`, any due tasks run in later steps of their own. Saved runs locate their actions by step number, so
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
                    self.note(replica, ExtendedNote::NodeBusy { work: work.kind });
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
            Command::ChangeMembers { replica, how: change, who } => {
                self.submit(replica, UserRequest::ChangeMembers { how: change, who });
                replica
            }
            Command::Transfer { replica, to } => {
                self.submit(replica, UserRequest::Transfer { to });
                replica
            }
            Command::Ask { replica, ask: request } => {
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
            Command::RunNow { event: EventName::Client { client, alarm: timer, .. } } => {
                self.fire_client_timer(client, timer);
                return None;
            }
            Command::PushBack { event, by_us } => {
                let by_us = u64::from(by_us);
                match event {
                    EventName::Client { client, alarm: timer, .. } => {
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
        };
        Some(affected)
    }

    /// Makes a replica's timer expire now. If the node is busy with slow work, the replica handles the timer once that
    /// work has ended.
    fn fire_timer_now(&mut self, replica: ReplicaId, timer: Timer) {
        if let Some(work) = self.busy(replica) {
            let now_us = self.clock(replica).local_us(self.now_us());
            self.move_timers(replica, |timers| timers.set_deadline(timer, now_us.min(timers.deadline_us(timer))));
            self.note(replica, ExtendedNote::NodeBusy { work: work.kind });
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
