//! Queries about the toolbar: which actions it offers, and which hint it shows while a [`Tool`] waits for the user to
//! select a node.

use super::addition;
use super::context::RunContext;
use super::membership::Membership;
use super::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::playback::model::bulk::Bulk;
use crate::explain::{is_running, leaders};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording;
use crate::session::Session;

impl RunContext<'_> {
    /// Whether playback waits for the user, who is reading a panel or the inspector, or choosing a target.
    pub(crate) const fn suspends_playback(&self) -> bool {
        self.view_state.suspends_playback() || self.toolbar.tool.is_some()
    }

    /// Whether the toolbar offers actions. A lesson allows them only during a task.
    pub(crate) fn offers_actions(&self) -> bool {
        self.is_sandbox() || self.session.is_some() && !self.view_state.is_setting_up() && self.lesson_player.has_task()
    }

    /// Whether a run is shown outside a lesson.
    pub(crate) fn is_sandbox(&self) -> bool {
        self.session.is_some() && self.lesson_player.course().is_none() && !self.view_state.is_setting_up()
    }

    /// Whether that run is shown in the simple view.
    pub(crate) fn is_simple_sandbox(&self) -> bool {
        self.is_sandbox() && !self.view_state.is_protocol_view
    }

    /// The nodes that the waiting action cannot apply to.
    pub(crate) fn unsuitable_nodes(&self) -> ReplicaSet {
        let Some((sim, tool)) = self.session.map(Session::sim).zip(self.toolbar.tool) else {
            return ReplicaSet::default();
        };
        let is_target = |&id: &ReplicaId| match tool {
            NodeTool::OnNode(Tool::Restart) => sim.replica(id).is_none(),
            NodeTool::Crash => sim.replica(id).is_some(),
            NodeTool::Read => is_running(sim, id),
            NodeTool::Drop => false,
            NodeTool::Write | NodeTool::Partition | NodeTool::OnNode(_) => true,
        };
        sim.ids().filter(|id| !is_target(id)).collect()
    }

    /// How to choose a target, or why an action was refused.
    pub(crate) fn toolbar_hint(&self) -> Option<String> {
        let (toolbar, session) = (&self.toolbar, self.session.filter(|_| self.offers_actions())?);
        let instruction = toolbar.tool.map(|tool| match tool {
            NodeTool::OnNode(Tool::Timeout) => label!("toolbar-hint-timeout"),
            NodeTool::OnNode(Tool::Restart) => label!("toolbar-hint-restart"),
            NodeTool::OnNode(_) => label!("toolbar-hint-node"),
            NodeTool::Write => label!("toolbar-hint-write"),
            NodeTool::Read => label!("toolbar-hint-read"),
            NodeTool::Crash => label!("toolbar-hint-crash"),
            NodeTool::Drop => label!("toolbar-hint-drop"),
            NodeTool::Partition if toolbar.picked_nodes.is_empty() => label!("toolbar-hint-partition"),
            NodeTool::Partition => wording::plain(
                session,
                &wording::phrases(session).about_nodes("toolbar-hint-selected", toolbar.picked_nodes),
            ),
        });
        toolbar.refusal.clone().or(instruction)
    }

    /// Why a button has nothing to act on. It is then disabled, and gives this reason if it is pressed anyway.
    pub(crate) fn obstacle_to(&self, msg: ToolbarMsg) -> Option<String> {
        let session = self.session?;
        let sim = session.sim();
        let is_up = |id| sim.replica(id).is_some();
        let can_time_out = |id| !sim.is_paused(id) && sim.campaign(id).is_some();
        let is_direct_write = msg == ToolbarMsg::Use(NodeTool::Write) && self.acts_on_picture();
        let is_read = msg == ToolbarMsg::Use(NodeTool::Read);
        let is_direct_read = is_read && self.acts_on_picture();
        let label_id = match msg {
            _ if is_read && !session.base().protocol.answers_clients() => "toolbar-no-reads",
            _ if is_direct_read && sim.leader().is_none() => "toolbar-read-needs-leader",
            _ if is_direct_write && sim.leader().is_none() => "toolbar-write-needs-leader",
            _ if (is_direct_write || is_direct_read) && leaders(sim).all(|(id, _)| sim.is_paused(id)) => {
                "toolbar-leader-paused"
            }
            ToolbarMsg::Use(NodeTool::OnNode(Tool::Timeout)) if !sim.ids().any(can_time_out) => "toolbar-no-timers",
            ToolbarMsg::Use(NodeTool::OnNode(Tool::Restart | Tool::Wipe)) if sim.ids().all(is_up) => "toolbar-all-up",
            ToolbarMsg::Use(NodeTool::Crash) if !sim.ids().any(is_up) => "toolbar-all-down",
            ToolbarMsg::Use(NodeTool::Partition) if sim.replicas() == 1 => "toolbar-one-node",
            ToolbarMsg::DeliverAll | ToolbarMsg::DropAll | ToolbarMsg::Use(NodeTool::Drop)
                if sim.flights().next().is_none() =>
            {
                "toolbar-no-messages"
            }
            ToolbarMsg::DeliverAll if !Bulk::DeliverUntilIdle.can_act(sim) => "toolbar-messages-wait",
            ToolbarMsg::AddNode => return addition::obstacle(session),
            ToolbarMsg::AddSpareNode => return addition::obstacle_to_start(session),
            _ => return None,
        };
        Some(label!(label_id))
    }

    /// Whether to draw a button as disabled. Messages come and go during playback, so their buttons would flicker.
    pub(crate) fn is_unavailable(&self, msg: ToolbarMsg) -> bool {
        let would_flicker = self.is_moving && matches!(msg, ToolbarMsg::DeliverAll | ToolbarMsg::DropAll);
        // A healthy cluster gives no sign that its leader must commit first, so that button invites the press that says so.
        let awaits_commit =
            || self.session.and_then(Membership::of).is_some_and(|membership| membership.awaited_offset.is_some());
        !(would_flicker || msg == ToolbarMsg::AddNode && awaits_commit()) && self.obstacle_to(msg).is_some()
    }

    /// Whether the selected nodes are some of the nodes, but not all.
    pub(crate) fn can_split(&self) -> bool {
        let node_count = self.session.map_or(0, |session| session.sim().replicas().into());
        (1..node_count).contains(&self.toolbar.picked_nodes.len())
    }
}
