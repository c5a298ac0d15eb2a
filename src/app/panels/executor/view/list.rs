//! One node's tasks as the rows of a [`TaskList`]. The waiting rows are exactly the queue of its executor, in order.

use super::history::{Arrival, NodeHistory, PastTask};
use super::queues::{ExecutorSnapshot, NodeExecutor, Task, task_name};
use super::summary::{describe_task, message_name, peer_name, time_between};
use crate::app::common::view::halt::halt_reason;
use crate::label;
use crate::raft::{ExecutorMode, ReplicaId, TaskKind, Timer, TimerKind, Verdict};
use crate::report::rpc::MessageNamer;
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{Command, TraceEventKind};

const PAST_ROWS_MAX: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskState {
    Ran,
    /// It ended with a fault, which stopped the node.
    Failed,
    /// Its work blocks the executor.
    Running,
    Due,
    Scheduled,
    /// Cancelled in the last event, or dropped when the executor stopped.
    Cancelled,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub number: u64,
    pub kind: TaskKind,
    pub state: TaskState,
    /// When the task ran, or when it is due.
    pub at_us: u64,
    pub name: String,
    /// That time in words, such as "in 85 ms".
    pub time: String,
    /// The name of the message that the task handles.
    pub message: Option<String>,
    /// What the task did, or a remark on one that has not run.
    pub summary: String,
    pub is_marked: bool,
    /// Whether it has only checked the state, and found nothing to do.
    pub is_idle: bool,
}

impl Row {
    pub fn is_timer(&self, kind: TimerKind) -> bool {
        matches!(self.kind, TaskKind::Timer(timer) if timer.kind == kind)
    }
}

/// The next message that will reach the node. It is not a task yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incoming {
    pub at_us: u64,
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskList {
    /// The name of the design, and its place in Kafka's proposal.
    pub title: String,
    pub subtitle: String,
    pub past: Vec<Row>,
    pub waiting: Vec<Row>,
    pub cancelled: Vec<Row>,
    pub incoming: Option<Incoming>,
    /// What the rows cannot show, such as the `RaftMessageQueue`.
    pub notes: Vec<String>,
    /// Whether the user can cancel the waiting tasks.
    pub can_cancel: bool,
    /// Whether slow work blocks the executor. No task can run then, so none can be made to fail.
    pub is_blocked: bool,
}

/// Reads the list of one node in one executor mode.
pub struct ListReader<'a> {
    pub session: &'a Session,
    pub snapshot: &'a ExecutorSnapshot,
    pub executor: &'a NodeExecutor,
    pub namer: &'a MessageNamer,
}

impl ListReader<'_> {
    /// A row without a time or a summary.
    fn row(&self, task: &Task, kind: TaskKind, state: TaskState, message: Option<Arrival>) -> Row {
        let name = match kind {
            TaskKind::Message(from) => label!("task-message", from = peer_name(self.session, self.executor.id, from)),
            _ => task.name.clone(),
        };
        Row {
            number: task.number,
            kind,
            state,
            at_us: task.due_us,
            name,
            time: String::new(),
            message: message.map(|arrival| message_name(self.namer, arrival.id, &arrival.summary)),
            summary: String::new(),
            is_marked: false,
            is_idle: false,
        }
    }

    fn past_row(&self, past_task: &PastTask<'_>) -> Row {
        let PastTask { number, kind, at_us, message, preceding_event, effects, .. } = *past_task;
        let task = Task { number, name: task_name(self.session, kind, preceding_event.as_slice()), due_us: at_us };
        let row = Row { time: language().time(at_us), ..self.row(&task, kind, TaskState::Ran, message) };
        let summary = describe_task(self.session, self.namer, past_task);
        if effects.iter().any(|event| matches!(event.kind, TraceEventKind::Failed(..))) {
            return Row { state: TaskState::Failed, summary: label!("executor-failed", summary = summary), ..row };
        }
        let has_effect =
            effects.iter().any(|event| matches!(event.kind, TraceEventKind::Note(_) | TraceEventKind::Sent { .. }));
        Row { summary, is_idle: kind == TaskKind::PollState && !has_effect, ..row }
    }

    fn waiting_row(&self, task: &Task, history: &mut NodeHistory<'_>) -> Row {
        let now_us = self.snapshot.now_us;
        let kind = self.executor.kinds[&task.number];
        let state = if task.due_us <= now_us { TaskState::Due } else { TaskState::Scheduled };
        let time_id = match state {
            _ if task.due_us == now_us => "executor-due",
            TaskState::Due => "executor-waited",
            _ if kind == TaskKind::Poll => "executor-waits",
            _ => "executor-due-in",
        };
        let time = label!(time_id, time = time_between(now_us, task.due_us));
        Row { time, ..self.row(task, kind, state, history.take_message(kind, task.due_us)) }
    }

    /// Whether a task of the current event has handled a response from this peer.
    fn has_handled_response(&self, history: &NodeHistory<'_>, peer: Option<ReplicaId>) -> bool {
        let is_current = |task: &&PastTask<'_>| {
            self.snapshot.trace.iter().any(|event| {
                event.replica == task.node
                    && matches!(event.kind, TraceEventKind::Task { number, .. } if number == task.number)
            })
        };
        let mut messages = history.tasks.iter().rev().take_while(is_current).filter_map(|task| task.message);
        messages.any(|message| Some(message.from) == peer && message.summary.verdict != Verdict::Request)
    }

    fn cancelled_rows(&self, history: &NodeHistory<'_>) -> Vec<Row> {
        let NodeExecutor { queues, kinds, is_stopped, .. } = self.executor;
        let mut events = self.snapshot.trace.iter();
        let is_by_user = events.any(|event| matches!(event.kind, TraceEventKind::Command(Command::Cancel { .. })));
        let rows = queues.cancelled.iter().map(|task| Row {
            time: label!(if *is_stopped { "executor-dropped" } else { "executor-cancelled" }),
            summary: match kinds[&task.number] {
                TaskKind::Timer(_) if is_by_user => label!("executor-timer-cancelled"),
                _ => String::new(),
            },
            ..self.row(task, kinds[&task.number], TaskState::Cancelled, None)
        });
        // Every response cancels a request timeout. The simulator also cancels a poll to end its wait, whereas a real
        // poll would just wake up.
        let is_routine = |row: &Row| match row.kind {
            TaskKind::Timer(Timer { kind: TimerKind::Request, peer }) => self.has_handled_response(history, peer),
            TaskKind::Poll => !is_stopped,
            _ => false,
        };
        rows.filter(|row| is_by_user || !is_routine(row)).collect()
    }

    pub fn incoming(&self) -> Option<Incoming> {
        let sim = self.session.sim();
        if self.executor.is_stopped || sim.is_paused(self.executor.id) {
            return None;
        }
        let flights = sim.flights().filter(|(key, flight)| key.to == self.executor.id && flight.held.is_none());
        let (key, flight) = flights.min_by_key(|(key, _)| (key.at_us, key.from, key.number))?;
        let queues = &self.executor.queues;
        let is_first = queues.ready.is_empty() && queues.scheduled.iter().all(|task| task.due_us > key.at_us);
        let text = label!(
            if is_first { "executor-in-flight-first" } else { "executor-in-flight" },
            message = message_name(self.namer, (key.from, key.to, key.number), &flight.message.summary()),
            node = peer_name(self.session, self.executor.id, key.from),
            time = time_between(self.snapshot.now_us, key.at_us)
        );
        Some(Incoming { at_us: key.at_us, text })
    }

    fn notes(&self) -> Vec<String> {
        let executor = self.executor;
        let has_message_queue = self.snapshot.mode == ExecutorMode::OnePoll && !executor.is_stopped;
        let notes = [
            halt_reason(self.session, executor.id),
            executor.blocking_task.as_ref().map(|(_, work)| label!("executor-blocked", work = work.text.clone())),
            executor.background_sync.as_ref().map(|work| label!("executor-background", work = work.text.clone())),
            (executor.withheld_messages > 0).then(|| label!("executor-withheld", count = executor.withheld_messages)),
            has_message_queue.then(|| label!("executor-messages", count = executor.queued_messages)),
        ];
        notes.into_iter().flatten().collect()
    }

    pub fn list(&self) -> TaskList {
        let NodeExecutor { id, queues, blocking_task, can_cancel, .. } = self.executor;
        let mut history = NodeHistory::read(*id, &self.snapshot.history);
        let recent_tasks = &history.tasks[history.tasks.len().saturating_sub(PAST_ROWS_MAX)..];
        let mut past: Vec<Row> = recent_tasks.iter().map(|task| self.past_row(task)).collect();
        if blocking_task.is_some()
            && let Some(row) = past.last_mut()
        {
            row.state = TaskState::Running;
            row.time = label!("executor-running");
        }
        let queue = queues.ready.iter().chain(&queues.scheduled);
        let mut waiting: Vec<Row> = queue.map(|task| self.waiting_row(task, &mut history)).collect();
        let mut cancelled = self.cancelled_rows(&history);
        // A timer that was reset would otherwise be listed as both waiting and cancelled.
        for row in waiting.iter_mut().filter(|row| matches!(row.kind, TaskKind::Timer(_))) {
            if cancelled.iter().any(|cancelled_row| cancelled_row.kind == row.kind) {
                cancelled.retain(|cancelled_row| cancelled_row.kind != row.kind);
                row.summary = label!("executor-timer-reset");
            }
        }
        let [title_id, subtitle_id] = match self.snapshot.mode {
            ExecutorMode::OnePoll => ["executor-poll", "executor-poll-origin"],
            ExecutorMode::SeparateEvents => ["executor-separate", "executor-separate-origin"],
        };
        TaskList {
            title: label!(title_id),
            subtitle: label!(subtitle_id),
            past,
            waiting,
            cancelled,
            incoming: None,
            notes: self.notes(),
            can_cancel: *can_cancel,
            is_blocked: blocking_task.is_some(),
        }
    }
}
