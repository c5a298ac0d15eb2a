//! Queries about the toolbar: whether it offers actions, and which hint it shows while a [`Tool`] waits for the user to
//! select a node.

use super::addition::Addition;
use super::context::RunContext;
use super::toolbar::NodeTool;
use crate::app::common::view::wording;
use crate::label;
use crate::lesson::challenge::Tool;

impl<'a> RunContext<'a> {
    /// Whether playback waits for the user, who is reading a panel or the inspector, or choosing a target.
    pub(crate) const fn suspends_playback(&self) -> bool {
        self.view_state.holds_time() || self.toolbar.tool.is_some()
    }

    /// Whether the toolbar offers actions. A lesson allows them only during a task.
    pub(crate) fn offers_actions(&self) -> bool {
        self.is_sandbox() || self.session.is_some() && !self.view_state.is_setting_up() && self.lesson_player.has_task()
    }

    /// Whether a run is shown outside a lesson.
    pub(crate) fn is_sandbox(&self) -> bool {
        self.session.is_some() && self.lesson_player.course().is_none() && !self.view_state.is_setting_up()
    }

    /// The addition of a node that is under way at the current position.
    pub(crate) fn addition(&self) -> Option<&'a Addition> {
        let ((addition, branch), session) = self.toolbar.node_addition.as_ref().zip(self.session)?;
        (*branch == session.branch() && addition.phase_at(session.position()).is_some()).then_some(addition)
    }

    /// How to choose a target, or why an action was refused.
    pub(crate) fn toolbar_hint(&self) -> Option<String> {
        let (toolbar, session) = (&self.toolbar, self.session.filter(|_| self.offers_actions())?);
        let instruction = toolbar.tool.map(|tool| match tool {
            NodeTool::OnNode(Tool::Timeout) => label!("toolbar-hint-timeout"),
            NodeTool::OnNode(_) => label!("toolbar-hint-node"),
            NodeTool::Write => label!("toolbar-hint-write"),
            NodeTool::Crash
                if !self.allows_any(&[Tool::Restart])
                    || session.sim().ids().all(|id| session.sim().replica(id).is_some()) =>
            {
                label!("toolbar-hint-crash")
            }
            NodeTool::Crash => label!("toolbar-hint-crash-or-restart"),
            NodeTool::Partition if toolbar.picked_nodes.is_empty() => label!("toolbar-hint-partition"),
            NodeTool::Partition => wording::plain(
                session,
                &wording::phrases(session).about_nodes("toolbar-hint-selected", toolbar.picked_nodes),
            ),
        });
        toolbar.refusal.clone().or(instruction)
    }

    /// Whether the selected nodes are some of the nodes, but not all.
    pub(crate) fn can_split(&self) -> bool {
        let node_count = self.session.map_or(0, |session| session.sim().replicas().into());
        (1..node_count).contains(&self.toolbar.picked_nodes.len())
    }
}
