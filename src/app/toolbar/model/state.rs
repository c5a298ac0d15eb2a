//! The action that is waiting for its target, and the hint that goes with it.

use crate::app::Page;
use crate::app::common::view::wording;
use crate::app::membership::model::addition::Addition;
use crate::app::shell::model::shortcuts::Shortcut;
use crate::label;
use crate::raft::{ReplicaId, ReplicaSet};

/// An action that is applied to the nodes that the user selects next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Write,
    Crash,
    Partition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolbarMsg {
    /// Starts an action, or cancels it if it is waiting for its target.
    Use(Tool),
    Read,
    Heal,
    AddNode,
    /// Selects a target.
    Pick(ReplicaId),
    /// Partitions the selected nodes from the others.
    Split,
    /// Cancels the action, or closes the hint.
    Dismiss,
}

#[derive(Clone, Debug, Default)]
pub struct Toolbar {
    pub(super) tool: Option<Tool>,
    /// The nodes selected for a partition.
    pub(super) picked: ReplicaSet,
    /// Why the last action or target was not accepted.
    pub(super) refusal: Option<String>,
    /// The node that is being added, and the branch in which that happens.
    pub(super) addition: Option<(Addition, u32)>,
}

impl Toolbar {
    #[must_use]
    pub const fn tool(&self) -> Option<Tool> {
        self.tool
    }

    #[must_use]
    pub const fn picked(&self) -> ReplicaSet {
        self.picked
    }

    /// Ends the choice of a target, and removes a refusal. The progress of an addition stays.
    pub(crate) fn cancel(&mut self) {
        *self = Self { addition: self.addition.take(), ..Self::default() };
    }
}

impl Page {
    /// Whether playback waits for the user, who is reading a panel or a menu, or choosing a target.
    pub(crate) const fn holds_time(&self) -> bool {
        self.look.holds_time() || self.toolbar.tool.is_some()
    }

    /// Whether the toolbar offers actions. A lesson allows them only during a task.
    pub(crate) fn offers_actions(&self) -> bool {
        self.is_sandbox() || self.session().is_some() && !self.look.panel.is_new() && self.school.has_task()
    }

    /// Whether a run is shown outside a lesson.
    pub(crate) fn is_sandbox(&self) -> bool {
        self.session().is_some() && self.school.course().is_none() && !self.look.panel.is_new()
    }

    /// How to choose a target, why an action was refused, or how far the addition of a node is.
    pub(crate) fn toolbar_hint(&self) -> Option<String> {
        let (toolbar, session) = (&self.toolbar, self.session().filter(|_| self.offers_actions())?);
        let instruction = toolbar.tool.map(|tool| match tool {
            Tool::Write => label!("toolbar-hint-write"),
            Tool::Crash if session.sim().ids().all(|id| session.sim().replica(id).is_some()) => {
                label!("toolbar-hint-crash")
            }
            Tool::Crash => label!("toolbar-hint-crash-or-restart"),
            Tool::Partition if toolbar.picked.is_empty() => label!("toolbar-hint-partition"),
            Tool::Partition => {
                wording::plain(session, &wording::phrases(session).about("toolbar-hint-selected", toolbar.picked))
            }
        });
        let progress = || toolbar.addition.as_ref().filter(|(_, branch)| *branch == session.branch())?.0.text(session);
        toolbar.refusal.clone().or(instruction).or_else(progress)
    }

    /// The meaning of a key while the toolbar shows a hint: a digit selects that node, and Escape cancels.
    pub(crate) fn toolbar_key(&self, key: Shortcut) -> Option<ToolbarMsg> {
        match key {
            Shortcut::Digit(index) => {
                self.toolbar.tool.and(self.session()?.sim().ids().nth(index)).map(ToolbarMsg::Pick)
            }
            Shortcut::Escape if self.look.chosen.is_none() => self.toolbar_hint().map(|_| ToolbarMsg::Dismiss),
            Shortcut::Escape | Shortcut::Page(_) => None,
        }
    }

    /// Whether the selected nodes are some of the nodes, but not all.
    pub(crate) fn can_split(&self) -> bool {
        let nodes = self.session().map_or(0, |session| session.sim().replicas().into());
        (1..nodes).contains(&self.toolbar.picked.len())
    }
}
