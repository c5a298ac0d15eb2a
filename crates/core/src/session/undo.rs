//! Undo and redo.
//!
//! Each edit belongs to the branch that was current after it, and only that branch can undo it. An entry holds just
//! the [`Reversal`] of its own edit, so undoing it leaves alone whatever has happened in other branches since.

use super::Session;
use super::branch::{ActError, BRANCHES_MAX, Branch};
use super::edit::{Edit, Reversal, UndoEntry, Undoing};
use std::rc::Rc;

/// How many edits can be undone, over all branches.
const UNDO_MAX: usize = 50;

impl Session {
    /// Records an edit that was made at `position`, and clears the redo history.
    pub(super) fn push_undo(&mut self, edit: Edit, position: u64, reversal: Reversal) {
        self.redo_stack.clear();
        if self.undo_stack.len() >= UNDO_MAX {
            self.undo_stack.remove(0);
        }
        self.undo_stack.push(UndoEntry { edit: Some(edit), branch_id: self.branch(), position, reversal });
    }

    /// Whether an entry belongs to the current branch, and the branch that it names still exists.
    fn applies(&self, entry: &UndoEntry) -> bool {
        entry.branch_id == self.branch()
            && match entry.reversal {
                Reversal::Rename(id, _) | Reversal::Remove(id) => self.header_of(id).is_some(),
                _ => true,
            }
    }

    fn next_index(&self, stack: &[UndoEntry]) -> Option<usize> {
        stack.iter().rposition(|entry| self.applies(entry))
    }

    fn next_undo_entry(&self) -> Option<&UndoEntry> {
        Some(&self.undo_stack[self.next_index(&self.undo_stack)?])
    }

    /// The edit that can be undone next.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.next_undo_entry()?.edit.as_ref()
    }

    /// The position at which that edit was made.
    #[must_use]
    pub fn undo_position(&self) -> Option<u64> {
        self.next_undo_entry().map(|entry| entry.position)
    }

    #[must_use]
    pub fn can_redo(&self) -> bool {
        self.next_index(&self.redo_stack).is_some()
    }

    /// What *Undo* would do. Its label and its press both follow this.
    #[must_use]
    pub fn next_undoing(&self) -> Option<Undoing<'_>> {
        let last_edit = self.to_undo()?;
        if !last_edit.is_move() || self.undo_position() < Some(self.position()) {
            return Some(Undoing::Reverse(last_edit));
        }
        self.undo_stack.iter().rev().filter(|entry| self.applies(entry)).find_map(|entry| {
            let is_in_past = self.past_commands().binary_search_by_key(&entry.position, |placed| placed.step).is_ok();
            let edit = entry.edit.as_ref().filter(|edit| is_in_past && edit.is_move())?;
            Some(Undoing::Rewind { edit, position: entry.position })
        })
    }

    /// Adds an undo entry that returns to this moment.
    pub fn mark_place(&mut self) {
        self.push_undo(Edit::Bookmark, self.position(), Reversal::Restore(self.current_branch_state()));
    }

    /// Returns to the [marked place](Self::mark_place), if that is the last edit, and forgets the steps since then.
    pub fn return_to_marked_place(&mut self) {
        if self.to_undo() == Some(&Edit::Bookmark) && self.undo() == Ok(true) {
            self.redo_stack.pop();
        }
    }

    /// Undoes the last edit of the current branch. Returns false if there is none.
    ///
    /// # Errors
    /// [`ActError`] if restoring a branch would exceed [`BRANCHES_MAX`]. The session is then unchanged.
    pub fn undo(&mut self) -> Result<bool, ActError> {
        let Some(index) = self.next_index(&self.undo_stack) else { return Ok(false) };
        let redo_entry = self.reverse(self.undo_stack[index].clone())?;
        self.undo_stack.remove(index);
        self.redo_stack.push(redo_entry);
        Ok(true)
    }

    /// Redoes the edit that was undone last in the current branch. Returns false if there is none.
    ///
    /// # Errors
    /// As for [`undo`](Self::undo).
    pub fn redo(&mut self) -> Result<bool, ActError> {
        let Some(index) = self.next_index(&self.redo_stack) else { return Ok(false) };
        let undo_entry = self.reverse(self.redo_stack[index].clone())?;
        self.redo_stack.remove(index);
        self.undo_stack.extend(Some(undo_entry).filter(|entry| entry.edit.is_some()));
        Ok(true)
    }

    /// Makes a change to the current branch that stands in for an undo, such as going back to before a move. Redo
    /// reverses it.
    pub fn undo_with(&mut self, change: impl FnOnce(&mut Self)) {
        let reversal = Reversal::Restore(self.current_branch_state());
        self.redo_stack.push(UndoEntry { edit: None, branch_id: self.branch(), position: self.position(), reversal });
        change(self);
    }

    /// Applies an entry, and returns the one that leads back.
    fn reverse(&mut self, entry: UndoEntry) -> Result<UndoEntry, ActError> {
        let current_state = self.current_branch_state();
        let adds_branch = matches!(entry.reversal, Reversal::Fork { .. } | Reversal::Insert(_));
        if adds_branch && self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let reversal = match entry.reversal {
            Reversal::Restore(state) => {
                self.load_history(&*self.fitted(&state)?);
                Reversal::Restore(current_state)
            }
            Reversal::Unfork(before) => self.unfork(&*self.fitted(&before)?, current_state),
            Reversal::Fork { parent, child } => {
                let (parent, child) = (self.fitted(&parent)?, self.fitted(&child)?);
                self.insert_branch(Rc::new(Branch { header: self.branch_header.clone(), ..Branch::clone(&parent) }));
                self.load_branch(&child);
                Reversal::Unfork(current_state)
            }
            Reversal::Rename(id, name) => Reversal::Rename(id, self.replace_name(id, name)),
            Reversal::Insert(branch) => {
                self.insert_branch(self.fitted(&branch)?);
                Reversal::Remove(branch.header.id)
            }
            Reversal::Remove(id) => Reversal::Insert(self.take_branch(id).expect("the entry applies")),
        };
        Ok(UndoEntry { branch_id: self.branch(), reversal, ..entry })
    }

    /// Undoes the edit that created the current branch. If the parent's history no longer contains the state `before`,
    /// the current branch is the only one that has the earlier moves. It then stays, and ends at that moment.
    fn unfork(&mut self, before: &Branch, child: Rc<Branch>) -> Reversal {
        let parent = self.other_branches.iter().find(|branch| branch.header.id == before.header.id);
        let Some((parent, moved_parent)) =
            parent.and_then(|parent| Some((Rc::clone(parent), parent.at_moment_of(before)?)))
        else {
            self.load_history(before);
            self.forget_ahead();
            return Reversal::Restore(child);
        };
        self.take_branch(parent.header.id);
        self.load_branch(&moved_parent);
        Reversal::Fork { parent, child }
    }
}
