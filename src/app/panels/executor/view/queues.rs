//! Reads the task queues of each node for the [*Executor* panel](crate::app::panels::executor): which tasks the last
//! event ran or cancelled, and which are ready or scheduled.

use crate::app::common::view::disk_work::Progress;
use crate::raft::{ExecutorMode, ReplicaId, TaskKind};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEvent, TraceEventKind};
use crate::tr;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub number: u64,
    pub name: String,
    /// The deadline, in global microseconds.
    pub due_us: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Queues {
    pub ready: Vec<Task>,
    pub scheduled: Vec<Task>,
    /// The tasks that were waiting before some task of the current event, and were removed without running.
    pub cancelled: Vec<Task>,
    /// The number of tasks run since the node started.
    pub count: u64,
    /// How many of those were polls that found nothing to do.
    pub idle: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeExecutor {
    pub id: ReplicaId,
    pub name: String,
    /// For a stopped executor, `cancelled` has the tasks that it dropped.
    pub queues: Queues,
    /// The kind of each task that is waiting or was just cancelled, by its number.
    pub kinds: BTreeMap<u64, TaskKind>,
    pub is_stopped: bool,
    pub can_cancel: bool,
    /// The number of received messages that wait in Kafka's `RaftMessageQueue`. Only [`ExecutorMode::OnePoll`] has it.
    pub queued_messages: usize,
    /// The name of the task that blocks the executor, for example with a disk sync, and the progress of that work.
    pub blocking_task: Option<(String, Progress)>,
    /// A disk sync during which the executor keeps running tasks.
    pub background_sync: Option<Progress>,
    /// The number of outgoing messages that wait for that work.
    pub withheld_messages: usize,
}

/// The executors of all nodes at one moment, in one executor mode.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ExecutorSnapshot {
    pub mode: ExecutorMode,
    /// The time of the picture, in global microseconds.
    pub now_us: u64,
    pub nodes: Vec<NodeExecutor>,
    /// What happened in the last event.
    pub trace: Vec<TraceEvent>,
    /// What happened recently, including that event. It is empty until the caller supplies it.
    pub history: Vec<TraceEvent>,
}

/// The deadline, the number and the kind of a task.
type QueuedTask = (u64, u64, TaskKind);

/// Every task that waited on a node's executor before one of the tasks in `trace`, by node and number. One task can
/// queue another that the next one cancels, so the queues before the whole event are not enough.
fn tasks_queued_during(sim_before: &Sim, trace: &[TraceEvent]) -> BTreeMap<(ReplicaId, u64), QueuedTask> {
    let mut tasks = BTreeMap::new();
    let mut read_queues = |sim: &Sim| {
        for id in sim.ids() {
            for task @ (_, number, _) in sim.raft_client(id).into_iter().flat_map(|client| client.queue()) {
                tasks.insert((id, number), task);
            }
        }
    };
    read_queues(sim_before);
    // A command runs all of its tasks at once, so nobody sees the queues between them.
    let steppable_events = trace.iter().take_while(|event| !matches!(event.kind, TraceEventKind::Command(_)));
    let task_count = steppable_events.filter(|event| matches!(event.kind, TraceEventKind::Task { .. })).count();
    if task_count > 1 {
        let mut sim = sim_before.clone();
        for _ in 1..task_count {
            sim.step_task();
            read_queues(&sim);
        }
    }
    tasks
}

/// Reads the queues after one event.
struct QueueReader<'a> {
    session: &'a Session,
    sim: &'a Sim,
    /// The tasks that have waited during the event. Those that have neither run nor stayed were cancelled.
    queued_earlier: BTreeMap<(ReplicaId, u64), QueuedTask>,
    trace: &'a [TraceEvent],
    now_us: u64,
}

/// The name of a task that ran in the event that left `trace`, or that waits after it.
pub(super) fn task_name(session: &Session, kind: TaskKind, trace: &[TraceEvent]) -> String {
    let name = match kind {
        TaskKind::Poll => "poll".into(),
        TaskKind::PollState => "poll-state".into(),
        TaskKind::PollListeners => "poll-listeners".into(),
        TaskKind::Message(from) | TaskKind::Arrival(from) => tr!("task-message", from = language().short_name(from)),
        TaskKind::Request => match trace.first().map(|event| event.kind) {
            Some(TraceEventKind::Command(Command::Shutdown { .. })) => tr!("task-shutdown"),
            Some(TraceEventKind::Command(Command::Resign { .. })) => tr!("task-resign"),
            Some(TraceEventKind::Command(Command::Append { .. })) => tr!("task-append"),
            _ => tr!("task-request"),
        },
        TaskKind::Timer(_) => language().task(kind),
    };
    wording::plain(session, &name)
}

impl QueueReader<'_> {
    fn task(&self, (due_us, number, kind): QueuedTask) -> Task {
        Task { number, name: task_name(self.session, kind, self.trace), due_us }
    }

    fn tasks_run(&self, id: ReplicaId) -> Vec<Task> {
        let task = |event: &TraceEvent| match event.kind {
            TraceEventKind::Task { number, kind, .. } if event.replica == id => {
                Some(self.task((event.at_us, number, kind)))
            }
            _ => None,
        };
        self.trace.iter().filter_map(task).collect()
    }

    /// The latest deadline at which a task counts as ready. The tasks of an idle node run when they are due, so only a
    /// busy node has tasks that became due since the event.
    fn ready_until_us(&self, id: ReplicaId) -> u64 {
        if self.sim.node_work(id, self.now_us).busy.is_some() { self.now_us } else { self.sim.now_us() }
    }

    fn queued_before(&self, id: ReplicaId) -> impl Iterator<Item = QueuedTask> {
        self.queued_earlier.range((id, 0)..=(id, u64::MAX)).map(|(_, &task)| task)
    }

    fn running_queues(&self, id: ReplicaId) -> Option<Queues> {
        let (client, ran) = (self.sim.raft_client(id)?, self.tasks_run(id));
        let queued_tasks = client.queue().into_iter().map(|task| self.task(task));
        let (ready, scheduled): (Vec<_>, Vec<_>) =
            queued_tasks.partition(|task| task.due_us <= self.ready_until_us(id));
        let is_gone = |number: u64| ran.iter().chain(&ready).chain(&scheduled).all(|task| task.number != number);
        let cancelled =
            self.queued_before(id).filter(|&(_, number, _)| is_gone(number)).map(|task| self.task(task)).collect();
        let (_, count) = client.executor().counters();
        Some(Queues { ready, scheduled, cancelled, count, idle: client.empty_polls() })
    }

    fn stopped_queues(&self, id: ReplicaId) -> Option<Queues> {
        let (stopped_executor, mut ran) = (self.sim.stopped_executor(id)?, self.tasks_run(id));
        if ran.is_empty() {
            // The node stopped in an earlier event. Its last task has run too.
            ran.extend(stopped_executor.last.map(|task| self.task((0, task.number, task.kind))));
        }
        // A shutdown cancels its timers before the executor stops, so they have neither run nor been dropped.
        let was_cancelled_earlier = |&(_, number, _): &QueuedTask| {
            ran.iter().all(|task| task.number != number)
                && stopped_executor.dropped.iter().all(|&(_, dropped_number, _)| dropped_number != number)
        };
        let cancelled_earlier = self.queued_before(id).filter(was_cancelled_earlier);
        let cancelled =
            cancelled_earlier.chain(stopped_executor.dropped.iter().copied()).map(|task| self.task(task)).collect();
        Some(Queues { cancelled, count: stopped_executor.count, idle: stopped_executor.idle, ..Queues::default() })
    }

    fn node(&self, id: ReplicaId) -> NodeExecutor {
        let client = self.sim.raft_client(id);
        let work = self.sim.node_work(id, self.now_us);
        let progress = |work| Progress::of(work, self.now_us);
        let tasks = self.queued_before(id).chain(client.into_iter().flat_map(|client| client.queue()));
        let dropped_tasks = self.sim.stopped_executor(id).into_iter().flat_map(|executor| executor.dropped.clone());
        NodeExecutor {
            id,
            name: wording::node(self.session, id),
            queues: self.running_queues(id).or_else(|| self.stopped_queues(id)).unwrap_or_default(),
            kinds: dropped_tasks.chain(tasks).map(|(_, number, kind)| (number, kind)).collect(),
            is_stopped: client.is_none(),
            can_cancel: client.is_some() && !self.sim.is_paused(id),
            queued_messages: client.map_or(0, |client| client.inbox_len()),
            blocking_task: work
                .busy
                .map(|busy| (self.task((busy.start_us, busy.task, busy.task_kind)).name, progress(busy))),
            background_sync: work.background_sync.map(progress),
            withheld_messages: work.withheld,
        }
    }
}

impl ExecutorSnapshot {
    /// The executors of `sim`, whose last event started from `sim_before` and left `trace`.
    pub(crate) fn new(session: &Session, sim: &Sim, sim_before: Option<&Sim>, trace: &[TraceEvent]) -> Self {
        let now_us = session.playhead_us().max(sim.now_us());
        let queued_earlier = sim_before.map(|sim_before| tasks_queued_during(sim_before, trace)).unwrap_or_default();
        let reader = QueueReader { session, sim, queued_earlier, trace, now_us };
        let nodes = sim.ids().map(|id| reader.node(id)).collect();
        Self { mode: sim.settings().client.mode, now_us, nodes, trace: trace.to_vec(), history: Vec::new() }
    }
}
