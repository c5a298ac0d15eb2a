//! Chooses what the [*Executor* panel](crate::app::panels::executor) shows. Usually that is a [`Lane`], a row of task
//! cards, for each node. A comparison instead shows one node under three designs: Kafka's polling thread, one poll
//! task, and separate tasks.

use super::lanes::{Card, Lane, LaneReader, Message};
use super::polling_thread::polling_thread_lane;
use super::queues::{ExecutorSnapshot, NodeExecutor, task_name};
use crate::executor::NEVER;
use crate::label;
use crate::lesson::beat::TaskMark;
use crate::raft::{ExecutorMode, ReplicaSet, TaskKind, Timer, TimerKind};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};

/// The lanes show the finished tasks of this many recent events. More would not fit on screen.
const PAST_EVENTS: usize = 6;

/// The content of the executor picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The executors of the nodes, in the run's own mode.
    Executors,
    /// The illustration of Kafka's polling threads.
    Threads,
    /// One node under the polling thread and in both executor modes.
    Designs,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub subject: Subject,
    /// The name of the design that the `node_lanes` show.
    pub design_name: String,
    pub now_us: u64,
    /// The time of the next event; `None` if nothing is left to do.
    pub next_event_us: Option<u64>,
    pub node_lanes: Vec<Lane>,
    /// For each node, the lanes to draw if it is shown alone: three when designs are compared, and otherwise one. Of
    /// the tasks that have run, they include only those of one event.
    pub single_node_lanes: Vec<Vec<Lane>>,
    /// The messages in flight, each with its arrival time, earliest first.
    pub flights: Vec<(u64, Message)>,
    /// The index of the node to follow where not all lanes fit.
    pub followed_node: usize,
    /// Set if the two compared modes have diverged, or cannot be compared.
    pub warning: Option<String>,
}

fn design_name(mode: ExecutorMode) -> String {
    label!(if mode == ExecutorMode::OnePoll { "executor-poll" } else { "executor-separate" })
}

/// The nodes and the task that a lesson's text or the selection refers to.
#[derive(Clone, Copy, Debug, Default)]
pub struct Focus {
    pub nodes: ReplicaSet,
    pub task: Option<TaskMark>,
}

/// Chooses the node to follow, and returns its index. In order of priority, it prefers a node that is in focus, has
/// just failed, is blocked by work, is still running, or has just run a task.
fn followed_node(snapshot: &ExecutorSnapshot, focus: Focus) -> usize {
    let has_failed =
        |id| snapshot.trace.iter().any(|event| event.replica == id && matches!(event.what, TraceEventKind::Failed(..)));
    // The lowest rank wins, and `false` sorts first.
    let rank = |node: &NodeExecutor| {
        let is_in_focus = focus.nodes.contains(node.id);
        (!is_in_focus, !has_failed(node.id), node.blocking_task.is_none(), node.is_stopped, node.queues.ran.is_empty())
    };
    (0..snapshot.nodes.len()).min_by_key(|&index| rank(&snapshot.nodes[index])).unwrap_or(0)
}

/// Marks the card that a lesson's sentence names.
fn mark_card(session: &Session, lane: &mut Lane, task_mark: TaskMark) {
    let is_of_kind = |kind| move |card: &&mut Card| card.name == task_name(session, kind, &[]);
    let is_timer = |kind| is_of_kind(TaskKind::Timer(Timer::new(kind)));
    let (mut recent_cards, mut waiting_cards) = (lane.past_cards.iter_mut().rev(), lane.future_cards.iter_mut());
    let card = match task_mark {
        TaskMark::WaitingPoll => waiting_cards.next(),
        TaskMark::Message => recent_cards.find(|card| card.received.is_some()),
        TaskMark::PollState => recent_cards.find(is_of_kind(TaskKind::PollState)),
        TaskMark::PollListeners => recent_cards.find(is_of_kind(TaskKind::PollListeners)),
        TaskMark::FetchTimeout => waiting_cards.chain(recent_cards).find(is_timer(TimerKind::Fetch)),
        TaskMark::ShutdownTimeout => recent_cards.chain(waiting_cards).find(is_timer(TimerKind::Shutdown)),
    };
    if let Some(card) = card {
        card.is_marked = true;
    }
}

/// The lanes that compare the designs for the node at `index`: the polling thread, one poll task, and separate tasks.
fn design_lanes(session: &Session, snapshots: &[ExecutorSnapshot], index: usize) -> Vec<Lane> {
    let mut lanes = Vec::new();
    for snapshot in [ExecutorMode::OnePoll, ExecutorMode::SeparateEvents]
        .iter()
        .filter_map(|&mode| snapshots.iter().find(|snapshot| snapshot.mode == mode))
    {
        let (node, is_current_mode) = (&snapshot.nodes[index], snapshot.mode == snapshots[0].mode);
        let lane = LaneReader::new(session, snapshot).lane(node, &[&snapshot.trace]);
        if snapshot.mode == ExecutorMode::OnePoll {
            lanes.push(Lane {
                name: label!("executor-thread"),
                subtitle: label!("executor-no-tasks"),
                ..polling_thread_lane(&lane)
            });
        }
        let subtitle = label!("executor-count", count = node.queues.count);
        // A task is cancelled by its number, and the run knows only the numbers of its own mode.
        lanes.push(Lane {
            name: design_name(snapshot.mode),
            subtitle,
            can_cancel: lane.can_cancel && is_current_mode,
            ..lane
        });
    }
    lanes
}

impl Picture {
    /// `snapshots` has the executors in the run's own mode and then, if designs are compared, in the other mode.
    pub fn new(session: &Session, snapshots: &[ExecutorSnapshot], subject: Subject, focus: Focus) -> Self {
        let (run_snapshot, position) = (&snapshots[0], session.begun());
        let recent_steps = session.recent().rev().skip_while(|&(step, _)| step > position);
        let mut traces: Vec<&[TraceEvent]> = recent_steps.take(PAST_EVENTS).map(|(_, trace)| trace).collect();
        traces.reverse();
        let reader = LaneReader::new(session, run_snapshot);
        let lane = |node: &NodeExecutor, traces: &[&[TraceEvent]]| {
            let lane = reader.lane(node, traces);
            let mut lane = if subject == Subject::Threads { polling_thread_lane(&lane) } else { lane };
            if let Some(task) = focus.task.filter(|_| focus.nodes.contains(node.id)) {
                mark_card(session, &mut lane, task);
            }
            lane
        };
        let lanes_when_alone = |(index, node): (usize, &NodeExecutor)| {
            if subject == Subject::Designs {
                return design_lanes(session, snapshots, index);
            }
            let last_node_trace = traces.iter().rev().find(|trace| trace.iter().any(|event| event.replica == node.id));
            vec![lane(node, last_node_trace.copied().as_slice())]
        };
        Self {
            subject,
            design_name: if subject == Subject::Threads {
                label!("executor-thread")
            } else {
                design_name(run_snapshot.mode)
            },
            now_us: run_snapshot.now_us,
            next_event_us: Some(session.next_due_us()).filter(|&at_us| at_us != NEVER),
            node_lanes: run_snapshot.nodes.iter().map(|node| lane(node, &traces)).collect(),
            single_node_lanes: run_snapshot.nodes.iter().enumerate().map(lanes_when_alone).collect(),
            flights: reader.flights(),
            followed_node: followed_node(run_snapshot, focus),
            warning: None,
        }
    }
}
