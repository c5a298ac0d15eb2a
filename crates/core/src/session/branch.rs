//! The data of branches, and of edits that can be undone.
use crate::scenario::InputError;
use crate::sim::{Action, Command, CommandError, History};
use std::rc::Rc;

/// The maximum number of branches in a session.
pub const BRANCHES_MAX: usize = 50;
/// How many edits can be undone.
pub(super) const UNDO_MAX: usize = 50;
/// The maximum length of a branch name, in bytes.
pub(super) const NAME_MAX: usize = 80;

/// The reason why an edit was rejected. The session is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActError {
    /// The command is impossible in the cluster's current state.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The command is invalid, or exceeds a limit of the run.
    #[error("{}", .0.says)]
    Input(#[from] InputError),
    /// The command would start a branch beyond [`BRANCHES_MAX`].
    #[error("the limit of {BRANCHES_MAX} branches has been reached; remove one first")]
    TooManyBranches,
}

/// Where and why a branch began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork<C = Command> {
    /// The id of the parent branch.
    pub from: u32,
    /// The position at which it began.
    pub step: u64,
    /// The time at which it began, in global microseconds.
    pub at_us: u64,
    /// The command, or the [`Action`], that began it.
    pub command: C,
}

/// The id and the name of a branch, and where it began.
#[derive(Clone, Debug, Default)]
pub(super) struct BranchHeader {
    pub(super) id: u32,
    pub(super) name: String,
    pub(super) fork: Option<Fork<Action>>,
}

/// A branch that is not the current one, as it was left.
#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub(super) head: BranchHeader,
    pub(super) history: History,
    pub(super) playhead_us: u64,
}

/// An edit of a session that can be undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// A command was applied.
    Act(Command),
    /// A command was scheduled, or a scheduled command was cancelled.
    Plan(Command),
    /// A branch was named.
    Name(u32),
    /// A branch was removed.
    Remove(u32),
    /// The run advanced until a condition held, or was edited in a way that no other variant describes.
    Search,
}

impl Edit {
    pub(super) fn of(action: Action, variant: fn(Command) -> Self) -> Self {
        action.as_command().map_or(Self::Search, variant)
    }
}

impl Fork<Action> {
    pub(super) fn as_command(self) -> Option<Fork> {
        Some(Fork { from: self.from, step: self.step, at_us: self.at_us, command: self.command.as_command()? })
    }
}

/// An undo or redo entry: an edit and the state to restore.
#[derive(Clone, Debug)]
pub(super) struct UndoState {
    pub(super) edit: Edit,
    pub(super) line: Rc<Branch>,
    pub(super) others: Vec<Rc<Branch>>,
}

/// A summary of a branch, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchView {
    /// The branch's id, counted from 0.
    pub id: u32,
    /// The name that the user gave it, which may be empty.
    pub name: String,
    /// Where it began; `None` for the first branch, and if it began with an action that is not a command.
    #[deprecated(since = "1.6.0", note = "use `Session::fork_of`")]
    pub fork: Option<Fork>,
    /// The furthest position reached, in steps.
    pub length: u64,
    /// The number of its actions, including scheduled ones.
    pub commands: usize,
    pub is_current: bool,
}
