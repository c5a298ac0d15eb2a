//! Runs the next task of one node's executor. If none is due, the rest of the cluster and the clock run until one is.
//! Each such move is remembered, so that *Back* can reverse it.

use crate::app::common::view::disk_work::format_duration;
use crate::app::common::view::halt::halt_reason;
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Digests, TraceEventKind};

/// How many events of the other nodes may pass in one move, so that the page stays responsive.
const EVENTS_MAX: u32 = 10_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Moment {
    position: u64,
    tasks: u32,
    playhead_us: u64,
    /// These tell the same position on two branches apart.
    digests: Digests,
}

impl Moment {
    fn of(session: &Session) -> Self {
        Self {
            position: session.position(),
            tasks: session.sim().tasks_into(),
            playhead_us: session.playhead_us(),
            digests: session.digests(),
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Move {
    from: Moment,
    to: Moment,
}

/// The task of a node at which a move ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskGoal {
    Next,
    /// The one with which the [`first_campaigner`] begins its election.
    FirstElection,
}

/// The moves that the user has made, oldest first.
#[derive(Clone, Debug, Default)]
pub struct TaskMoves(Vec<Move>);

/// False if the node is halted, and the run has no later action that could change that.
pub fn can_run_task(session: &Session, node: ReplicaId) -> bool {
    let has_later_action = session.commands().last().is_some_and(|action| action.step >= session.position());
    halt_reason(session, node).is_none() || has_later_action || !session.scheduled().is_empty()
}

/// The node whose election timer will expire first, as long as the cluster has not begun an election.
pub fn first_campaigner(session: &Session) -> Option<ReplicaId> {
    let sim = session.sim();
    let mut statuses = sim.ids().filter_map(|id| sim.status(id));
    let is_new = statuses.all(|status| status.epoch == 0 && status.role != RoleKind::Prospective);
    sim.election_timers().first().filter(|_| is_new).map(|&(_, node, _)| node)
}

/// The number of the node's last task in the current event.
fn last_task(session: &Session, node: ReplicaId) -> Option<u64> {
    session.last_step().iter().rev().find_map(|event| match event.kind {
        TraceEventKind::Task { number, .. } if event.replica == node => Some(number),
        _ => None,
    })
}

/// Returns false if the node has not reached the goal within [`EVENTS_MAX`] events.
fn run_until_task(session: &mut Session, node: ReplicaId, goal: TaskGoal) -> bool {
    let previous_task = last_task(session, node);
    for _ in 0..EVENTS_MAX {
        // A whole event is much faster, because a single task copies the cluster.
        let is_elsewhere = !session.is_open() && session.sim().next_event().is_some_and(|event| event.replica != node);
        let has_stepped = if is_elsewhere { session.step() } else { session.step_task() };
        if !has_stepped {
            return false;
        }
        let has_run_task = last_task(session, node).is_some_and(|task| Some(task) != previous_task);
        if has_run_task && (goal == TaskGoal::Next || first_campaigner(session) != Some(node)) {
            return true;
        }
    }
    false
}

impl TaskMoves {
    /// Runs the node's tasks up to the goal. If it does not come, the session stays as it is, and the error says why.
    pub fn run(&mut self, session: &mut Session, node: ReplicaId, goal: TaskGoal) -> Result<(), String> {
        let from = Moment::of(session);
        session.transaction(|ahead| {
            if run_until_task(ahead, node, goal) {
                return Ok(());
            }
            let is_empty = ahead.sim().raft_client(node).is_some_and(|client| client.queue().is_empty());
            let label_id = if is_empty { "executor-no-task" } else { "executor-no-task-soon" };
            let time = format_duration(ahead.playhead_us().saturating_sub(from.playhead_us));
            Err(halt_reason(ahead, node)
                .unwrap_or_else(|| label!(label_id, node = wording::node(ahead, node), time = time)))
        })?;
        self.0.push(Move { from, to: Moment::of(session) });
        Ok(())
    }

    /// The index of the move that has led to the session's moment.
    fn index_at(&self, session: &Session) -> Option<usize> {
        let now = Moment::of(session);
        self.0.iter().rposition(|task_move| task_move.to == now)
    }

    /// Whether the user has come to the session's moment by running a task.
    pub fn has_led_to(&self, session: &Session) -> bool {
        self.index_at(session).is_some()
    }

    /// How far the clock advanced in the move that has led here.
    pub fn elapsed_us(&self, session: &Session) -> u64 {
        self.index_at(session).map_or(0, |index| session.playhead_us().saturating_sub(self.0[index].from.playhead_us))
    }

    /// Reverses the move that has led here. Returns false if there is none.
    pub fn reverse(&mut self, session: &mut Session) -> bool {
        let Some(index) = self.index_at(session) else { return false };
        let Moment { position, tasks, playhead_us, .. } = self.0[index].from;
        self.0.truncate(index);
        session.seek_task(position, tasks);
        session.set_playhead(playhead_us);
        true
    }
}
