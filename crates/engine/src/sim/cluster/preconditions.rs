//! Decides whether a [`Command`] is possible in the cluster's current state. Nothing here changes that state.

use super::Sim;
use crate::executor::NEVER;
use crate::raft::{Replica, ReplicaId};
use crate::sim::clients::{CLIENTS_MAX, Writes, client_number};
use crate::sim::command::{Command, CommandError, EventName};

impl Sim {
    fn node_exists(&self, id: ReplicaId) -> Result<(), CommandError> {
        if id.0 < self.replicas() { Ok(()) } else { Err(CommandError::NoSuchReplica(id)) }
    }

    /// Checks whether a command could be performed at `at_us`, without changing anything.
    pub(in crate::sim) fn check_command(&self, at_us: u64, command: &Command) -> Result<(), CommandError> {
        let (now_us, next_us) = (self.now_us(), self.next_due_us());
        if at_us < now_us || at_us > next_us || at_us == NEVER {
            return Err(CommandError::WrongTime { at_us, now_us, next_us });
        }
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
            Command::ChangeMembers { replica, nodes, .. } => {
                nodes.iter().try_for_each(exists)?;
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
            Command::SetClock { replica, .. }
            | Command::SetSyncInterval { replica, .. }
            | Command::SetDurations { replica, .. }
            | Command::StallDisk { replica, .. }
            | Command::TakeBackup { replica } => exists(replica),
            Command::SetTimeout { replica, .. } => running_raft_client(replica)?
                .replica()
                .campaigns_on()
                .map(|_| ())
                .ok_or(CommandError::NoElectionTimer(replica)),
            Command::Edit { replica, edit } => {
                running_raft_client(replica)?.replica().accepts(edit).ok_or(CommandError::InvalidEdit)
            }
            Command::NumberEntries => {
                (self.steps == 0 && self.open_step.is_none() && at_us == 0).ok_or(CommandError::InvalidEdit)
            }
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
            Command::RunNow { event: EventName::Client { client, timer, number } }
            | Command::PushBack { event: EventName::Client { client, timer, number }, .. } => {
                self.client_exists(client)?;
                let is_armed = self.clients[usize::from(client)].has_timer(timer, number);
                if is_armed { Ok(()) } else { Err(CommandError::NoSuchEvent) }
            }
            Command::Restart { replica, .. }
            | Command::RestartFromBackup { replica }
            | Command::RestartTruncated { replica, .. } => {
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
            Command::RunNow { event: EventName::Task { replica, number } }
            | Command::Cancel { replica, number }
            | Command::FailTask { replica, number } => {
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
            Command::SetLink { link: None, .. } | Command::Reseed { .. } => Ok(()),
        }
    }

    pub(super) fn client_exists(&self, client: u8) -> Result<(), CommandError> {
        if usize::from(client) < self.clients.len() { Ok(()) } else { Err(CommandError::NoSuchClient) }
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
}
