//! The data of branches, and of edits that can be undone.
use crate::scenario::InputError;
use crate::sim::{Action, Command, CommandError, History};
use std::rc::Rc;

/// The most branches that a session can have.
pub const BRANCHES_MAX: usize = 50;
/// How many edits can be undone.
pub(super) const UNDO_MAX: usize = 50;
/// The longest name of a branch, in bytes.
pub(super) const NAME_MAX: usize = 80;

/// Why something cannot be done. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActError {
    /// The cluster cannot carry out the command now.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The command is invalid, whatever the cluster does.
    #[error("{}", .0.says)]
    Input(#[from] InputError),
    /// The command would begin one branch too many.
    #[error("the limit of {BRANCHES_MAX} branches has been reached; remove one first")]
    TooManyBranches,
}

/// Where and why a branch began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork<C = Command> {
    /// The number of the branch that it left.
    pub from: u32,
    /// The position at which it began.
    pub step: u64,
    /// The time at which it began, in global microseconds.
    pub at_us: u64,
    /// The command, or the [`Action`], that began it.
    pub command: C,
}

/// The number and the name of a branch, and where it began.
#[derive(Clone, Debug, Default)]
pub(super) struct Head {
    pub(super) id: u32,
    pub(super) name: String,
    pub(super) fork: Option<Fork<Action>>,
}

/// A branch that is not the current one, as it was left.
#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub(super) head: Head,
    pub(super) history: History,
    pub(super) playhead_us: u64,
}

/// Something that somebody did to a session, and that can be undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// A command was carried out.
    Act(Command),
    /// A command was planned, or a plan was removed.
    Plan(Command),
    /// A branch was named.
    Name(u32),
    /// A branch was removed.
    Remove(u32),
    /// The run went on until a condition held, or was edited in a way that no other variant describes.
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

/// A session as it was before an edit.
#[derive(Clone, Debug)]
pub(super) struct Kept {
    pub(super) edit: Edit,
    pub(super) line: Rc<Branch>,
    pub(super) others: Vec<Rc<Branch>>,
}

/// A branch, for lists.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::disallowed_fields, reason = "`fork` is a released field")]
pub struct BranchView {
    /// Its number, from 0.
    pub id: u32,
    /// The name that somebody gave it; may be empty.
    pub name: String,
    /// Where it began; `None` for the first branch, and if it began with an action that is not a command.
    pub fork: Option<Fork>,
    /// How far it is known, in steps.
    pub length: u64,
    /// How many commands and plans it has.
    pub commands: usize,
    pub is_current: bool,
}
