//! Chooses the node whose tasks the *Executor* panel lists, and runs those tasks.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::next_task::{TaskGoal, first_campaigner};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::TraceEventKind;

/// The node that ran a task in the last event.
pub(super) fn active_node(session: &Session) -> Option<ReplicaId> {
    let task = session.last_step().iter().rfind(|event| matches!(event.kind, TraceEventKind::Task { .. }))?;
    Some(task.replica)
}

/// The node to start with. A link may have stopped between two of its tasks. Otherwise slow work comes first, and then
/// the node that will begin a new cluster's first election.
fn initial_node(session: &Session) -> ReplicaId {
    let sim = session.sim();
    let is_busy = |&id: &ReplicaId| !session.is_open() && sim.node_work(id, session.playhead_us()).busy.is_some();
    let running_node = || sim.ids().find(|&id| sim.raft_client(id).is_some());
    let campaigner = || first_campaigner(session).filter(|_| !session.is_open());
    let node = sim.ids().find(is_busy).or_else(campaigner).or_else(|| active_node(session));
    node.or_else(running_node).unwrap_or(ReplicaId(0))
}

impl RunContext<'_> {
    /// The node that a link must name, because its recipient would otherwise see the tasks of another.
    pub(crate) fn task_node_parameter(&self) -> Option<ReplicaId> {
        // During playback, the initial node changes with every event, and the address must not.
        let first_node = || if self.playback.is_active() { None } else { self.session.map(initial_node) };
        let usual_node = self.protocol_view.discussed_node.or_else(first_node);
        self.protocol_view.task_node.filter(|&node| Some(node) != usual_node)
    }
}

impl RunControl<'_> {
    pub(crate) fn run_tasks(&mut self, node: ReplicaId, goal: TaskGoal, environment: &mut dyn PageEnvironment) {
        self.toolbar.cancel();
        self.view_state.release_playback();
        if let Some(session) = self.runs.session_mut() {
            *self.notice = self.playback.run_tasks(session, node, goal);
            self.lesson_player.sync_beat_with_position(session);
        }
        self.save_run(environment);
    }

    /// The node that the lesson's sentence is about, or else the nearest sentence that is about a single node.
    fn narrated_node(&self) -> Option<ReplicaId> {
        let single_node = |numbers: &[u8]| match numbers {
            [number] => number.checked_sub(1).map(ReplicaId),
            _ => None,
        };
        let Some(passage) = self.lesson_player.passage() else {
            return single_node(self.lesson_player.course()?.looks_at());
        };
        let (earlier_beats, remaining_beats) = passage.beats.split_at(passage.index);
        remaining_beats.iter().chain(earlier_beats.iter().rev()).find_map(|beat| single_node(&beat.nodes))
    }

    /// While `pane` lists tasks, it stays with one node until the selection or the lesson turns to another.
    pub(crate) fn update_task_node(&mut self, pane: Option<Pane>) {
        let requested_node = self.protocol_view.requested_task_node.take();
        let (Some(session), Some(Pane::Executor | Pane::Modes)) = (self.runs.session(), pane) else {
            self.protocol_view.task_node = None;
            return;
        };
        let discussed_node = match self.protocol_view.selected() {
            Some(Selected::Node(id)) => Some(id),
            _ => self.narrated_node(),
        };
        let view = &mut *self.protocol_view;
        if discussed_node != view.discussed_node || view.task_node.is_none() {
            view.task_node = discussed_node.or(view.task_node);
        }
        view.discussed_node = discussed_node;
        if let Some(node) = session.sim().ids().find(|id| Some(id.to_string()) == requested_node) {
            view.task_node = Some(node);
        }
        // *Undo* can remove a node that was added.
        if view.task_node.is_none_or(|node| session.sim().ids().all(|id| id != node)) {
            view.task_node = Some(initial_node(session));
        }
    }
}
