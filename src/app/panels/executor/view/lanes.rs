//! The content of the [*Executor* panel](crate::app::panels::executor). Each node has a [`Lane`], which is a row with a
//! [`Card`] for each task that has run or is waiting. A card also has the messages that its task received and sent.
//!
//! The waiting cards of a lane are exactly the queue of its executor, in order.

use super::queues::{ExecutorSnapshot, NodeExecutor, Task, task_name};
use crate::app::common::view::disk_work::format_duration;
use crate::app::common::view::rpc::{MessageId, MessageNamer};
use crate::app::common::view::wording::{self, language};
use crate::label;
use crate::raft::{AnyKind, ExecutorMode, Fault, MessageSummary, ReplicaId, RoleKind, ShutdownOutcome, TaskKind};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskState {
    Ran,
    /// It ended with a fault, which stopped the node.
    Failed,
    /// Its work blocks the executor.
    Running,
    Due,
    Scheduled,
    /// Scheduled in place of a task that the last event cancelled.
    Rescheduled,
    /// Cancelled by the last event, or dropped when the executor stopped.
    Cancelled,
}

/// A message, as shown in its sender's or its receiver's lane.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub id: MessageId,
    pub name: String,
    /// The name with the node at the other end.
    pub caption: String,
    pub term: u32,
    pub is_response: bool,
}

impl Message {
    pub const fn sender(&self) -> ReplicaId {
        self.id.0
    }

    pub const fn receiver(&self) -> ReplicaId {
        self.id.1
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub name: String,
    pub detail: String,
    pub state: TaskState,
    /// The task's number, while it waits.
    pub task_number: Option<u64>,
    /// Orders the cards of all lanes: a count for a task that has run, and otherwise the deadline in microseconds.
    pub sort_key: u64,
    pub received: Option<Message>,
    pub sent: Vec<Message>,
    /// Whether it is highlighted, because the current sentence of a lesson is about it.
    pub is_marked: bool,
}

impl Card {
    pub const fn new(name: String, detail: String, state: TaskState, sort_key: u64) -> Self {
        Self { name, detail, state, task_number: None, sort_key, received: None, sent: Vec::new(), is_marked: false }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub id: ReplicaId,
    pub name: String,
    /// The role (`None` while the node is down) and the term.
    pub role_and_term: (Option<RoleKind>, u32),
    /// The name of the role, or a description of the lane.
    pub subtitle: String,
    /// What the cards cannot show, such as the `RaftMessageQueue`.
    pub notes: Vec<String>,
    pub past_cards: Vec<Card>,
    /// The queue, and then the cancelled tasks.
    pub future_cards: Vec<Card>,
    /// Whether the user can cancel the waiting tasks, or make them fail.
    pub can_cancel: bool,
}

impl Lane {
    /// The executor's queue.
    pub fn waiting_cards(&self) -> impl DoubleEndedIterator<Item = &Card> {
        self.future_cards.iter().filter(|card| card.state != TaskState::Cancelled)
    }
}

/// A caption for each of the three kinds of task into which KAFKA-19830 splits Kafka's `poll()`.
fn purpose_caption(kind: TaskKind) -> Option<String> {
    Some(label!(match kind {
        TaskKind::PollState => "executor-purpose-state",
        TaskKind::Message(_) => "executor-purpose-message",
        TaskKind::PollListeners => "executor-purpose-listeners",
        _ => return None,
    }))
}

/// The [`Card::sort_key`] of a task that is still running.
const AFTER_ALL_OTHERS: u64 = u64::MAX;

/// Reads the lanes of one executor mode.
pub struct LaneReader<'a> {
    session: &'a Session,
    snapshot: &'a ExecutorSnapshot,
    namer: MessageNamer,
}

impl<'a> LaneReader<'a> {
    pub fn new(session: &'a Session, snapshot: &'a ExecutorSnapshot) -> Self {
        Self { session, snapshot, namer: MessageNamer::without_history(session) }
    }

    fn message(&self, id: MessageId, summary: &MessageSummary<AnyKind>, is_received: bool) -> Message {
        let rpc = self.namer.name_summary(id, summary);
        let is_response = rpc.outcome.is_some();
        let name = match summary.kind.rpc() {
            Some(_) if is_response => label!("executor-response", rpc = rpc.name),
            None if is_response => label!("executor-unnamed-response"),
            _ => rpc.name,
        };
        let (from, to, _) = id;
        let (caption_id, peer) = if is_received { ("executor-received", from) } else { ("executor-sent", to) };
        let caption = label!(caption_id, message = name.clone(), node = wording::short_node_name(self.session, peer));
        Message { id, name, caption, term: summary.epoch, is_response }
    }

    /// The messages in flight, each with its arrival time in microseconds, earliest first.
    pub fn flights(&self) -> Vec<(u64, Message)> {
        let mut flights: Vec<_> = self.session.sim().flights().collect();
        flights.sort_by_key(|(key, _)| (key.at_us, key.from, key.to, key.number));
        let message = |id, summary| self.message(id, &summary, true);
        flights
            .iter()
            .map(|(key, flight)| (key.at_us, message((key.from, key.to, key.number), flight.message.summary())))
            .collect()
    }

    /// The tasks that a node ran in these events, and a message that was delivered but has not been handled.
    fn past_cards(&self, id: ReplicaId, traces: &[&[TraceEvent]]) -> (Vec<Card>, Option<Message>) {
        let (mut cards, mut unhandled_message) = (Vec::<Card>::new(), None);
        let events = traces.iter().flat_map(|&trace| trace.iter().map(move |event| (trace, event)));
        for (sort_key, (trace, event)) in (0..).zip(events).filter(|(_, (_, event))| event.replica == id) {
            match event.what {
                TraceEventKind::Delivered { from, number, summary, is_wasted: false } => {
                    unhandled_message = Some(self.message((from, id, number), &summary, true));
                }
                TraceEventKind::Task { kind, .. } => {
                    let name = task_name(self.session, kind, trace);
                    let detail = purpose_caption(kind).unwrap_or_else(|| language().time(event.at_us));
                    let mut card = Card::new(name, detail, TaskState::Ran, sort_key);
                    // A delivered message belongs to the next poll, or to its own task, which then takes its name.
                    card.received = unhandled_message
                        .take_if(|message| kind == TaskKind::Poll || kind == TaskKind::Message(message.sender()));
                    if let Some(message) = card.received.as_ref().filter(|_| kind != TaskKind::Poll) {
                        card.name.clone_from(&message.name);
                    }
                    cards.push(card);
                }
                TraceEventKind::Failed(..) => {
                    if let Some(card) = cards.last_mut() {
                        (card.state, card.detail) = (TaskState::Failed, label!("executor-failed"));
                    }
                }
                TraceEventKind::Sent { to, number, summary, .. } => {
                    if let Some(card) = cards.last_mut() {
                        card.sent.push(self.message((id, to, number), &summary, false));
                    }
                }
                _ => {}
            }
        }
        (cards, unhandled_message)
    }

    fn waiting_card(&self, executor: &NodeExecutor, task: &Task) -> Card {
        let (now_us, due_time_text) = (self.snapshot.now_us, language().time(task.due_us));
        let (state, detail) = if task.due_us < now_us {
            (TaskState::Due, label!("executor-waited", time = format_duration(now_us - task.due_us)))
        } else if task.due_us == now_us {
            (TaskState::Due, label!("executor-due"))
        } else if self.snapshot.mode == ExecutorMode::OnePoll {
            (TaskState::Scheduled, label!("executor-waits-until", time = due_time_text))
        } else if executor.queues.cancelled.iter().any(|cancelled_task| cancelled_task.name == task.name) {
            (TaskState::Rescheduled, label!("executor-moved", time = due_time_text))
        } else {
            (TaskState::Scheduled, due_time_text)
        };
        Card { task_number: Some(task.number), ..Card::new(task.name.clone(), detail, state, task.due_us) }
    }

    /// The waiting tasks, and then the cancelled ones. The task that will handle `unhandled_message` is named after it.
    fn future_cards(&self, executor: &NodeExecutor, unhandled_message: Option<Message>) -> Vec<Card> {
        let queues = &executor.queues;
        let mut cards: Vec<_> =
            queues.ready.iter().chain(&queues.scheduled).map(|task| self.waiting_card(executor, task)).collect();
        if let Some(message) = unhandled_message {
            let name = task_name(self.session, TaskKind::Message(message.sender()), &[]);
            if let Some(card) = cards.iter_mut().rfind(|card| card.name == name) {
                (card.name, card.received) = (message.name.clone(), Some(message));
            }
        }
        // With one poll task, the simulator reschedules that task to end its wait early. A real poll would just wake
        // up, so this is not shown as a cancellation.
        if executor.is_stopped || self.snapshot.mode == ExecutorMode::SeparateEvents {
            let detail = label!(if executor.is_stopped { "executor-dropped" } else { "executor-cancelled" });
            let card = |task: &Task| Card::new(task.name.clone(), detail.clone(), TaskState::Cancelled, task.due_us);
            cards.extend(queues.cancelled.iter().map(card));
        }
        cards
    }

    fn notes(&self, executor: &NodeExecutor) -> Vec<String> {
        let sim = self.session.sim();
        let stop_reason = match sim.ended(executor.id) {
            Some(ShutdownOutcome::Completed) => Some(label!("executor-shutdown-completed")),
            Some(ShutdownOutcome::TimedOut) => Some(label!("executor-shutdown-timed-out")),
            None => sim.fault(executor.id).map(|failure| {
                // A simulated executor is never full, so this fault means that the user made a task fail.
                label!(if failure.fault == Fault::ExecutorFull { "executor-fault-exception" } else { "executor-fault" })
            }),
        };
        let has_message_queue = self.snapshot.mode == ExecutorMode::OnePoll && !executor.is_stopped;
        let notes = [
            stop_reason,
            has_message_queue.then(|| label!("executor-messages", count = executor.queued_messages)),
            executor
                .background_sync
                .as_ref()
                .map(|progress| label!("executor-background", work = progress.text.clone())),
            (executor.withheld_messages > 0).then(|| label!("executor-withheld", count = executor.withheld_messages)),
        ];
        notes.into_iter().flatten().collect()
    }

    /// A node's lane. Its past shows the tasks in `traces`, which has one trace for each step.
    pub fn lane(&self, executor: &NodeExecutor, traces: &[&[TraceEvent]]) -> Lane {
        let (mut past_cards, unhandled_message) = self.past_cards(executor.id, traces);
        // A busy node is still doing the work of its last task, such as a sync, so that card shows the progress.
        if let Some((name, progress)) = &executor.blocking_task {
            let last_card =
                past_cards.pop().unwrap_or_else(|| Card::new(name.clone(), String::new(), TaskState::Running, 0));
            let detail = progress.text.clone();
            past_cards.push(Card { detail, state: TaskState::Running, sort_key: AFTER_ALL_OTHERS, ..last_card });
        }
        let status = self.session.sim().status(executor.id).filter(|_| !executor.is_stopped);
        let role = |role| wording::words(self.session).role(role).to_owned();
        Lane {
            id: executor.id,
            name: executor.name.clone(),
            role_and_term: status.map_or((None, 0), |status| (Some(status.role), status.epoch)),
            subtitle: status.map_or_else(|| label!("executor-down"), |status| role(status.role)),
            notes: self.notes(executor),
            past_cards,
            future_cards: self.future_cards(executor, unhandled_message),
            can_cancel: executor.can_cancel,
        }
    }
}
