//! Finds the simulation's next event, and lists all pending ones.
//!
//! There is no single event queue. Events come from the network, from each node's executor (its task queue) and from
//! the clients' timers. They are ordered by time, then by node, then by class, then by sequence number. The classes
//! are, in order:
//!
//! 1. The end of [slow work](super::durations), such as a disk sync.
//! 2. A timer fires.
//! 3. A message arrives.
//! 4. A queued task that does not belong to a timer becomes due.
//!
//! A node thus acts on an expired timer before it sees a message that arrives at the same instant.

use super::{NextEvent, Sim, SimRaftClient};
use crate::executor::NEVER;
use crate::raft::{NextWork, ReplicaId, TaskKind, Timer, TimerState};
use crate::sim::clients::{client_id, client_number};
use crate::sim::command::EventName;
use crate::sim::network::DeliveryKey;

impl Sim {
    /// The next event as (global time, node or client, whether it is a message delivery).
    #[inline(always)]
    pub(super) fn next_event_key(&self) -> Option<(u64, ReplicaId, bool)> {
        let mut earliest = (NEVER, ReplicaId(0), false);
        for (replica, &at_us) in (0..).zip(&self.due_times_us) {
            if at_us < earliest.0 {
                earliest = (at_us, ReplicaId(replica), false);
            }
        }
        for (client, state) in (0..).zip(&self.clients) {
            let (at_us, _) = state.first_timer();
            if at_us < earliest.0 {
                earliest = (at_us, client_id(client), false);
            }
        }
        if let Some(key) = self.network.first() {
            let comes_first = match (key.at_us, key.to).cmp(&(earliest.0, earliest.1)) {
                std::cmp::Ordering::Less => true,
                // At the same time and node, a delivery precedes a task, but follows a timer or the end of work.
                std::cmp::Ordering::Equal => {
                    matches!(
                        self.raft_client(earliest.1).and_then(SimRaftClient::upcoming),
                        Some((_, NextWork::Task(..)))
                    ) && self.work_event_before_tasks(earliest.1).is_none()
                }
                std::cmp::Ordering::Greater => false,
            };
            if comes_first {
                earliest = (key.at_us, key.to, true);
            }
        }
        (earliest.0 != NEVER).then_some(earliest)
    }

    /// When the next event is due, in global microseconds; [`NEVER`] if nothing is pending.
    #[must_use]
    pub fn next_due_us(&self) -> u64 {
        let delivery_us = self.network.first().map_or(NEVER, |key| key.at_us);
        let timers_us = self.clients.iter().map(|client| client.first_timer().0);
        // Events that waited for a paused replica may be overdue, and then count as due now.
        self.due_times_us.iter().copied().chain(timers_us).fold(delivery_us, u64::min).max(self.now_us())
    }

    /// The next event of one node or client, other than a message delivery.
    pub(super) fn next_local_event(&self, replica: ReplicaId) -> Option<NextEvent> {
        if let Some(client) = client_number(replica) {
            let state = self.clients.get(usize::from(client))?;
            let (at_us, timer) = state.first_timer();
            let (.., number) = state.timers().find(|&(_, armed, _)| armed == timer)?;
            return Some(NextEvent { at_us, replica, name: EventName::Client { client, timer, number } });
        }
        if self.is_timed()
            && let Some((at_us, task)) = self.work_event_before_tasks(replica)
        {
            return Some(NextEvent { at_us, replica, name: task_name(replica, task) });
        }
        let (at_us, upcoming) = self.raft_client(replica)?.upcoming()?;
        let name = match upcoming {
            NextWork::Timer(timer, timer_state) => timer_name(replica, timer, timer_state),
            NextWork::Task(number, _) => task_name(replica, number),
        };
        Some(NextEvent { at_us, replica, name })
    }

    /// The event that the next call to [`step`](Self::step) starts, if the user does not intervene first.
    #[must_use]
    pub fn next_event(&self) -> Option<NextEvent> {
        let (at_us, replica, is_delivery) = self.next_event_key()?;
        if is_delivery {
            let key = self.network.first()?;
            return Some(NextEvent { at_us: at_us.max(self.now_us()), replica, name: delivery_name(key) });
        }
        self.next_local_event(replica).map(|event| NextEvent { at_us: event.at_us.max(self.now_us()), ..event })
    }

    /// All pending events, in the order in which they would run.
    ///
    /// The timers and tasks of a paused node are omitted. A message that is held or addressed to a paused node is
    /// listed last, with the time [`NEVER`].
    #[must_use]
    pub fn pending(&self) -> Vec<NextEvent> {
        let mut events = Vec::new();
        for (client, state) in (0..).zip(&self.clients) {
            events.extend(state.timers().map(|(at_us, timer, number)| NextEvent {
                at_us,
                replica: client_id(client),
                name: EventName::Client { client, timer, number },
            }));
        }
        for id in self.ids().filter(|&id| !self.is_paused(id)) {
            if let Some((at_us, task)) = self.next_work_event(id) {
                events.push(NextEvent { at_us, replica: id, name: task_name(id, task) });
            }
            // A node that is blocked by work handles no timer or task until that work ends.
            let busy_until_us = self.busy(id).map_or(0, |work| work.end_us);
            if let Some(client) = self.raft_client(id) {
                events.extend(client.waking().map(|(timer, timer_state)| NextEvent {
                    at_us: client.clock().global_us(timer_state.at_us).max(busy_until_us),
                    replica: id,
                    name: timer_name(id, timer, timer_state),
                }));
                // Leave out the tasks that handle timers, because those timers are listed above. In
                // `ExecutorMode::OnePoll`, the single recurring `Poll` task also handles the timers, so it is left out
                // if it is scheduled for a timer.
                let is_timer_next = matches!(client.upcoming(), Some((_, NextWork::Timer(..))));
                let is_standalone = |kind: TaskKind| match kind {
                    TaskKind::Timer(_) => false,
                    TaskKind::Poll => !is_timer_next,
                    _ => true,
                };
                let tasks = client.queue().into_iter().filter(|&(_, _, kind)| is_standalone(kind));
                events.extend(tasks.map(|(at_us, number, _)| NextEvent {
                    at_us: at_us.max(busy_until_us),
                    replica: id,
                    name: task_name(id, number),
                }));
            }
        }
        let flights = self.network.flights();
        events.extend(flights.map(|(key, _)| NextEvent {
            at_us: key.at_us,
            replica: key.to,
            name: delivery_name(key),
        }));
        // Usually tasks take no time, and all overdue events are sorted as if they were due now. If tasks or disk syncs
        // do take time, events are sorted by their original due times, so that those which have waited keep their
        // order.
        let earliest_us = if self.is_timed() { 0 } else { self.now_us() };
        events.sort_by_key(|event| {
            // The classes are those in the module documentation, counted from 0. The other values break ties.
            let [class, within_class @ ..] = match event.name {
                EventName::Timer { timer, number, .. } => {
                    [1, timer.kind as u64, timer.peer.map_or(0, |peer| 1 + u64::from(peer.0)), number.into()]
                }
                EventName::Delivery { from, number, is_copy, .. } => [2, from.0.into(), number.into(), is_copy.into()],
                EventName::Task { replica, number } if self.is_work_event(replica, number) => [0; 4],
                EventName::Task { number, .. } => [3, 0, 0, number.into()],
                EventName::Client { timer, number, .. } => [1, timer as u64, 0, number.into()],
            };
            (event.at_us.max(earliest_us), event.replica, class, within_class)
        });
        for event in &mut events {
            event.at_us = event.at_us.max(self.now_us());
        }
        events
    }
}

const fn delivery_name(key: DeliveryKey) -> EventName {
    EventName::Delivery { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy }
}

const fn timer_name(replica: ReplicaId, timer: Timer, timer_state: TimerState) -> EventName {
    EventName::Timer { replica, timer, number: timer_state.number }
}

/// The event name of a task. A task's number fits in 32 bits in practice: a million steps run about ten million tasks.
fn task_name(replica: ReplicaId, number: u64) -> EventName {
    EventName::Task { replica, number: u32::try_from(number).unwrap_or(u32::MAX) }
}
