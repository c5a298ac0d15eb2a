//! The pending events and tasks, in the order in which they are due.

use super::flights::{find_flight, message_of};
use super::wording::{self, language};
use crate::executor::NEVER;
use crate::order::Order;
use crate::raft::{AnyKind, ExecutorMode, MessageSummary, ReplicaId, TaskKind, Timer};
use crate::session::Session;
use crate::sim::{EventName, Sim};
use crate::text::Sentence;
use crate::tr;

/// A pending event.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingItem {
    /// The name by which commands refer to the event.
    pub name: EventName,
    /// A key that is unique within the list.
    pub key: String,
    /// When it is due, in global microseconds.
    pub at_us: u64,
    /// A one-line description.
    pub text: String,
    /// Why the event has no due time: the message is held, or its node is paused.
    pub wait_reason: Option<&'static str>,
}

/// Describes the pending event of a task that has started slow work, such as a disk sync.
fn end_of_work(session: &Session, replica: ReplicaId, task_number: u64) -> Option<Sentence> {
    let sim = session.sim();
    let node_work = sim.node_work(replica, sim.now_us());
    let work_in_progress = node_work.busy.into_iter().chain(node_work.background_sync);
    let work = work_in_progress.filter(|work| work.task == task_number).min_by_key(|work| work.end_us)?;
    // During a long sync, a KRaft follower's next event may be a Fetch that reports only what is already synced.
    Some(if node_work.fetch_due_us.is_some_and(|at_us| at_us < work.end_us) {
        tr!("work-pending-fetch")
    } else {
        tr!("work-pending", work = wording::phrases(session).describe_work(work.kind, work.entries))
    })
}

/// The text of a line. For an event that is a task of an executor, it says what the task will do.
pub fn event_text(session: &Session, sim: &Sim, name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> String {
    let text = match *name {
        EventName::Task { replica, number } => {
            let queue = tasks(sim, replica);
            let task = queue.into_iter().find(|task| task.number == u64::from(number));
            let description =
                task.map(|task| task.description).or_else(|| end_of_work(session, replica, number.into()));
            description.map_or_else(Sentence::default, |description| language().pending_task(replica, description))
        }
        // In this mode a timer has no task of its own. Describe the poll task that will find it expired.
        EventName::Timer { replica, timer, .. }
            if sim
                .raft_client(replica)
                .is_some_and(|raft_client| raft_client.settings().mode == ExecutorMode::OnePoll) =>
        {
            language().pending_task(replica, language().poll_finds(&[timer], 0))
        }
        EventName::Timer { .. } | EventName::Delivery { .. } | EventName::Client { .. } => {
            language().pending(name, summary)
        }
    };
    wording::plain(session, &text)
}

/// A task that is queued on a replica's executor.
#[derive(Clone, Debug, PartialEq)]
pub struct QueuedTask {
    pub number: u64,
    /// When it is due, in global microseconds.
    pub due_us: u64,
    /// A short description of the task.
    pub description: Sentence,
}

/// The tasks that are queued on a replica's executor, in order; empty if the replica is down.
#[must_use]
pub fn tasks(sim: &Sim, replica: ReplicaId) -> Vec<QueuedTask> {
    let Some(raft_client) = sim.raft_client(replica) else {
        return Vec::new();
    };
    let describe_task = |kind: TaskKind, due_us: u64| match kind {
        // A poll is described by what it will find: the armed timers that have expired by then, and the queued
        // messages.
        TaskKind::Poll => {
            let mut expired_timers: Vec<_> = raft_client
                .waking()
                .filter(|(_, deadline)| raft_client.clock().global_us(deadline.at_us) <= due_us)
                .collect();
            expired_timers.order_by_key(|(timer, deadline)| (deadline.at_us, timer.kind as u64, timer.peer));
            let timers: Vec<Timer> = expired_timers.into_iter().map(|(timer, _)| timer).collect();
            language().poll_finds(&timers, raft_client.inbox_len())
        }
        other_kind => language().task(other_kind),
    };
    let queue = raft_client.queue().into_iter();
    queue
        .map(|(due_us, number, kind)| QueuedTask { number, due_us, description: describe_task(kind, due_us) })
        .collect()
}

/// The first `limit` pending events in the order in which they are due, and the total number of pending events.
#[must_use]
pub fn pending(session: &Session, limit: usize) -> (Vec<PendingItem>, usize) {
    let sim = session.sim();
    let events = sim.pending();
    let items = events.iter().take(limit).map(|event| {
        let flight = message_of(event.name).and_then(|name| find_flight(sim, name));
        let summary = flight.map(|flight| flight.message.summary());
        let is_held = flight.is_some_and(|flight| flight.held.is_some());
        PendingItem {
            name: event.name,
            key: event.name.to_string(),
            at_us: event.at_us,
            text: event_text(session, sim, &event.name, summary.as_ref()),
            wait_reason: (event.at_us == NEVER).then(|| language().delivery_status(is_held)),
        }
    });
    (items.collect(), events.len())
}
