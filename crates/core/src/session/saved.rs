//! Saves a session with all its [branches](super::branch), the alternative versions of its run. Each branch is stored
//! as a [`Run`] of its own, and the replayed runs are joined into one session again. The undo history is not saved.

use super::branch::{Branch, BranchHeader, Fork};
use super::{AuthorNote, NoteAnchor, Session};
use crate::scenario::Run;
use crate::sim::History;
use std::iter;
use std::rc::Rc;

/// Everything needed to rebuild one branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedBranch {
    pub id: u32,
    pub name: String,
    pub fork: Option<Fork>,
    /// The furthest position reached, which may be after the run's position.
    pub length: u64,
    pub run: Run,
    /// It is the same in all branches of a session.
    pub author_note: Option<AuthorNote>,
    /// A note without one belongs to the moment at which the run opens.
    pub note_anchor: Option<NoteAnchor>,
}

impl From<Run> for SavedBranch {
    fn from(run: Run) -> Self {
        Self { id: 0, name: String::new(), fork: None, length: 0, run, author_note: None, note_anchor: None }
    }
}

impl Session {
    /// All branches, the current one first.
    pub fn save_branches(&self) -> Vec<SavedBranch> {
        let save = |header: &BranchHeader, history: &History, playhead_us| SavedBranch {
            id: header.id,
            name: header.name.clone(),
            fork: header.fork,
            length: history.end(),
            run: self.run_of(history, playhead_us),
            author_note: self.author_note.clone(),
            note_anchor: self.note_anchor,
        };
        let other_branches =
            self.other_branches.iter().map(|branch| save(&branch.header, &branch.history, branch.playhead_us));
        iter::once(save(&self.branch_header, &self.history, self.playhead_us)).chain(other_branches).collect()
    }

    /// Gives a session that was replayed from `saved_branch.run` the id, name and origin of that branch.
    pub fn into_branch(mut self, saved_branch: &SavedBranch) -> Self {
        self.branch_header =
            BranchHeader { id: saved_branch.id, name: saved_branch.name.clone(), fork: saved_branch.fork };
        self.next_branch_id = saved_branch.id + 1;
        self.author_note.clone_from(&saved_branch.author_note);
        self.note_anchor =
            saved_branch.note_anchor.or_else(|| self.author_note.is_some().then(|| NoteAnchor::at(&self)));
        self
    }

    /// Adds the current branch of `other`, which has the same settings and an unused id.
    pub fn add_branch(&mut self, other: Self) {
        let Self { branch_header: header, history, playhead_us, next_branch_id, .. } = other;
        self.next_branch_id = self.next_branch_id.max(next_branch_id);
        self.insert_branch(Rc::new(Branch { header, history, playhead_us }));
    }
}
