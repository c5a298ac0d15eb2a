//! Chooses what the [*Executor* panel](crate::app::panels::executor) shows. Usually that is the [`TaskList`] of one
//! node. A comparison has three lists for that node: Kafka's polling thread, one poll task, and separate tasks.

use super::list::{ListReader, Row, TaskList};
use super::polling_thread::polling_thread_list;
use super::queues::ExecutorSnapshot;
use super::summary::time_between;
use crate::label;
use crate::lesson::beat::TaskMark;
use crate::raft::{ExecutorMode, ReplicaId, TaskKind, TimerKind};
use crate::report::rpc::MessageNamer;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::TraceEventKind;

/// The content of the executor picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The node's executor, in the run's own mode.
    Executor,
    /// The illustration of Kafka's polling thread, and both executor modes.
    Designs,
}

#[derive(Clone, Copy, Debug)]
pub struct Focus {
    pub subject: Subject,
    pub node: ReplicaId,
    /// The task that a lesson's sentence is about.
    pub task: Option<TaskMark>,
    /// How far the clock moved when the user ran the node's last task.
    pub elapsed_us: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub subject: Subject,
    pub node: ReplicaId,
    /// The nodes to choose from, with their short names.
    pub nodes: Vec<(ReplicaId, String)>,
    pub heading: String,
    pub run_label: String,
    /// The text of the clock line.
    pub clock: String,
    pub elapsed: Option<String>,
    pub lists: Vec<TaskList>,
    /// The task of a message that arrived and was handled in one move. The panel shows it passing through the queue.
    pub passing_task: Option<Row>,
    /// Set if the two compared modes have diverged, or cannot be compared.
    pub warning: Option<String>,
}

/// The row that a lesson's sentence names.
fn named_row(list: &mut TaskList, task_mark: TaskMark) -> Option<&mut Row> {
    let mut past = list.past.iter_mut().rev();
    let mut future = list.waiting.iter_mut().chain(&mut list.cancelled);
    match task_mark {
        TaskMark::WaitingPoll => future.next(),
        TaskMark::Message => past.find(|row| row.message.is_some()),
        TaskMark::PollState => past.find(|row| row.kind == TaskKind::PollState),
        TaskMark::PollBeforeMessage => {
            past.skip_while(|row| row.message.is_none()).find(|row| row.kind == TaskKind::PollState)
        }
        TaskMark::PollListeners => past.find(|row| row.kind == TaskKind::PollListeners),
        TaskMark::FetchTimeout => future.chain(past).find(|row| row.is_timer(TimerKind::Fetch)),
        TaskMark::ShutdownTimeout => past.chain(future).find(|row| row.is_timer(TimerKind::Shutdown)),
    }
}

/// Marks the row that a lesson names. A comparison marks the message of this instant, which its lists have in common.
fn mark_row(list: &mut TaskList, focus: Focus, now_us: u64) {
    let row = match focus.task {
        Some(task_mark) => named_row(list, task_mark),
        None if focus.subject == Subject::Designs => {
            list.past.iter_mut().chain(&mut list.waiting).rfind(|row| row.message.is_some() && row.at_us == now_us)
        }
        None => None,
    };
    if let Some(row) = row {
        row.is_marked = true;
    }
}

fn passing_task(session: &Session, node: ReplicaId, list: &TaskList) -> Option<Row> {
    // If the user is going through the event task by task, the message has already been seen in the queue.
    if session.before().is_some_and(|sim| sim.tasks_into() > 0) {
        return None;
    }
    let number = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Task { number, kind: TaskKind::Message(_), queued_for_us: 0, .. } if event.replica == node => {
            Some(number)
        }
        _ => None,
    })?;
    // Below a later task that has already run, it would seem to be done and due at once.
    list.past.last().filter(|row| row.number == number).cloned()
}

impl Picture {
    /// `snapshots` has the executors in the run's own mode and then, if designs are compared, in the other mode.
    pub fn new(session: &Session, snapshots: &[ExecutorSnapshot], focus: Focus) -> Self {
        let Focus { subject, node, elapsed_us, .. } = focus;
        let ExecutorSnapshot { mode: run_mode, now_us, ref history, .. } = snapshots[0];
        let namer = &MessageNamer::since(session, history.first().map_or(0, |event| event.at_us));
        let mut lists = Vec::new();
        for mode in [ExecutorMode::OnePoll, ExecutorMode::SeparateEvents] {
            let Some(snapshot) = snapshots.iter().find(|snapshot| snapshot.mode == mode) else { continue };
            let Some(executor) = snapshot.nodes.get(node.index()) else { continue };
            let reader = ListReader { session, snapshot, executor, namer };
            let list = reader.list();
            if mode == ExecutorMode::OnePoll && subject == Subject::Designs {
                lists.push(polling_thread_list(&list));
            }
            match subject {
                Subject::Executor => lists.push(TaskList { incoming: reader.incoming(), ..list }),
                // A task is cancelled by its number, and the run knows only the numbers of its own mode.
                Subject::Designs => lists.push(TaskList { can_cancel: list.can_cancel && mode == run_mode, ..list }),
            }
        }
        for list in &mut lists {
            mark_row(list, focus, now_us);
        }
        let [heading_id, clock_id] = match subject {
            Subject::Executor => ["executor-heading", "executor-clock"],
            Subject::Designs => ["executor-heading-designs", "executor-real-clock"],
        };
        Self {
            subject,
            node,
            nodes: session.sim().ids().map(|id| (id, wording::short_node_name(session, id))).collect(),
            heading: label!(heading_id, node = wording::node(session, node)),
            run_label: label!("executor-step", node = wording::plain(session, &language().who(node))),
            clock: label!(clock_id, time = language().time(now_us)),
            elapsed: (elapsed_us > 0)
                .then(|| label!("executor-elapsed", time = time_between(now_us - elapsed_us, now_us))),
            passing_task: if subject == Subject::Executor { passing_task(session, node, &lists[0]) } else { None },
            lists,
            warning: None,
        }
    }
}
