//! The types with which a [`Session`](super::Session) keeps its branches.
//!
//! A *branch* is one version of a run. If the user goes back in time and crashes a node, a new branch begins at that
//! [`Fork`], and the old one is kept. The operations are in `branches.rs`.
use crate::scenario::InputError;
use crate::sim::{Command, CommandError, History};

/// The maximum number of branches in a session.
pub const BRANCHES_MAX: usize = 50;
/// The maximum length of a branch name, in bytes.
pub(super) const NAME_BYTES_MAX: usize = 80;

/// The reason why an edit was rejected. The session is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActError {
    /// The command is impossible in the cluster's current state.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The command is invalid, or exceeds a limit of the run.
    #[error("{message}", message = .0.message)]
    Input(#[from] InputError),
    /// The command would start a branch beyond [`BRANCHES_MAX`].
    #[error("the limit of {BRANCHES_MAX} branches has been reached; remove one first")]
    TooManyBranches,
}

/// Where and why a branch began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The id of the parent branch.
    pub from: u32,
    /// The number of steps that the run had taken when the branch began.
    pub step: u64,
    /// The time at which it began, in global microseconds.
    pub at_us: u64,
    /// The command that began it.
    pub command: Command,
}

/// The id and the name of a branch, and where it began.
#[derive(Clone, Debug, Default)]
pub(super) struct BranchHeader {
    pub(super) id: u32,
    pub(super) name: String,
    pub(super) fork: Option<Fork>,
}

/// A stored branch, with the time that was displayed when the user left it.
#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub(super) header: BranchHeader,
    pub(super) history: History,
    pub(super) playhead_us: u64,
}

impl Branch {
    /// This branch at the moment of `other`, if its recorded history passes through that.
    pub(super) fn at_moment_of(&self, other: &Self) -> Option<Self> {
        let (mut history, target) = (self.history.clone(), other.history.now());
        let is_recorded = target.steps() <= history.end() && history.seek(target.steps(), target.tasks_into()).is_ok();
        let is_same = is_recorded && history.now().digests() == target.digests();
        is_same.then(|| Self { header: self.header.clone(), history, playhead_us: other.playhead_us })
    }
}

/// A summary of a branch, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchView {
    /// The branch's id, counted from 0.
    pub id: u32,
    /// The name that the user gave it, which may be empty.
    pub name: String,
    /// The furthest position reached, in steps.
    pub length: u64,
    /// The number of its commands, including scheduled ones.
    pub commands: usize,
    pub is_current: bool,
}
