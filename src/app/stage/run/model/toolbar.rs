//! The state and the messages of the toolbar. An action such as *Crash* takes two clicks: its button activates a
//! [`NodeTool`], and the user then selects the target node.

use super::option_change::OptionChange;
use crate::lesson::challenge::Tool;
use crate::raft::{ReplicaId, ReplicaSet};
use std::rc::Rc;

/// An action that is applied to the nodes that the user selects next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeTool {
    Write,
    Read,
    Crash,
    Partition,
    /// Applies to a message. The [election by hand](crate::app::stage::election) has no card that would offer it.
    Drop,
    /// Any other kind of action on one node.
    OnNode(Tool),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolbarMsg {
    /// Starts an action, or cancels it if it is waiting for its target.
    Use(NodeTool),
    /// Inspects the first message in flight.
    Messages,
    Heal,
    AddNode,
    /// Starts a node that stays outside the configuration.
    AddSpareNode,
    /// Plays a [round](crate::app::stage::playback::model::round), or finishes the one that is playing.
    DeliverAll,
    DropAll,
    /// Fires the election timers of all nodes at once.
    SplitVote,
    /// Makes two nodes candidates in the same term.
    TwoCandidates,
    /// Like `TwoCandidates`, and divides the other voters evenly between the two.
    Tie,
    /// Makes a node time out. A leader sends heartbeats instead.
    FireTimer(ReplicaId),
    /// Selects a target.
    Pick(ReplicaId),
    /// Partitions the selected nodes from the others.
    Split,
    /// Cancels the action, or closes the hint.
    Dismiss,
}

#[derive(Clone, Debug, Default)]
pub struct Toolbar {
    /// The action that is waiting for its target.
    pub(super) tool: Option<NodeTool>,
    /// The nodes selected for a partition.
    pub(super) picked_nodes: ReplicaSet,
    /// Why the last action or target was not accepted.
    pub(super) refusal: Option<String>,
    /// If the run has been repeated with another option or without a rule: its original, and how it differs.
    pub(crate) option_change: Option<Rc<OptionChange>>,
}

impl Toolbar {
    #[must_use]
    pub const fn tool(&self) -> Option<NodeTool> {
        self.tool
    }

    #[must_use]
    pub const fn picked_nodes(&self) -> ReplicaSet {
        self.picked_nodes
    }

    /// Ends the choice of a target, and removes a refusal.
    pub(crate) fn cancel(&mut self) {
        *self = Self { option_change: self.option_change.take(), ..Self::default() };
    }
}
