//! The edits of a session, and the entries of its undo history. The operations are in `undo.rs`.

use super::branch::Branch;
use crate::sim::Command;
use std::rc::Rc;

/// An edit of a session that can be undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// A command was applied.
    Act(Command),
    /// A node was added.
    AddNode,
    /// A command was scheduled, or a scheduled command was cancelled.
    Plan(Command),
    /// The branch with this id was renamed.
    Name(u32),
    /// The branch with this id and name was removed.
    Remove(u32, String),
    /// A moment was [marked](super::Session::mark_place), before a skip or a restart leaves it.
    Bookmark,
    /// A continuation was [added as a branch](super::Session::graft).
    Graft,
}

impl Edit {
    /// Whether it happens at a moment of the run, and takes a step.
    #[must_use]
    pub const fn is_move(&self) -> bool {
        matches!(self, Self::Act(_) | Self::AddNode)
    }
}

/// What *Undo* does at the present moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Undoing<'a> {
    /// It reverses the last edit.
    Reverse(&'a Edit),
    /// The last edit lies ahead, because the user has rewound the run. The later moves are out of sight, so they stay,
    /// and the run only goes back to the position before this move.
    Rewind { edit: &'a Edit, position: u64 },
}

impl<'a> Undoing<'a> {
    /// The edit that the user sees taken back.
    #[must_use]
    pub const fn edit(self) -> &'a Edit {
        let (Self::Reverse(edit) | Self::Rewind { edit, .. }) = self;
        edit
    }
}

/// A change that undoes or redoes an edit.
#[derive(Clone, Debug)]
pub(super) enum Reversal {
    /// Gives the current branch this history and moment.
    Restore(Rc<Branch>),
    /// Removes the current branch, and returns to its parent at the moment of this earlier state of the parent.
    Unfork(Rc<Branch>),
    /// Leaves the current branch in the state `parent`, and continues in `child`.
    Fork {
        parent: Rc<Branch>,
        child: Rc<Branch>,
    },
    Rename(u32, String),
    Insert(Rc<Branch>),
    Remove(u32),
}

#[derive(Clone, Debug)]
pub(super) struct UndoEntry {
    /// `None` in a redo entry that only leads back from a [stand-in](super::Session::undo_with).
    pub(super) edit: Option<Edit>,
    /// The branch that must be current.
    pub(super) branch_id: u32,
    /// The position at which the edit was made.
    pub(super) position: u64,
    pub(super) reversal: Reversal,
}
