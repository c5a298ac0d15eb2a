//! Editing the past, undo and redo, and switching between branches.
//!
//! An action before the end of the recorded history starts a new [branch](super::branch), or version of the run.
//! The old branch is unchanged, and the new one records where and why it forked. Each edit saves the previous state of
//! the session, so that it can be undone.
//!
//! # Invariants
//!
//! Branch ids are never reused. The current branch is never in `other_branches`.

use super::Session;
use super::branch::{
    ActError, BRANCHES_MAX, Branch, BranchHeader, BranchView, Edit, Fork, NAME_MAX, UNDO_MAX, UndoState,
};
use crate::scenario::{AT_US_MAX, COMMANDS_MAX, Code, InputError, POSITION_MAX, validate_action};
use crate::sim::{Action, Command, History, Placed, Plan};
use std::rc::Rc;
use std::sync::Arc;

impl Session {
    /// Whether the current branch has recorded steps or actions after this moment.
    #[must_use]
    pub fn has_future(&self) -> bool {
        self.history.end() > self.position() || self.history.next_action().is_some()
    }

    /// Discards the recorded steps and actions after the current position.
    pub fn forget_ahead(&mut self) {
        self.history.forget_ahead();
        self.recent.truncate_after(self.begun());
    }

    /// Discards all other branches, and the undo and redo history.
    pub fn forget_others(&mut self) {
        self.others.clear();
        self.undo.clear();
        self.redo.clear();
    }

    fn current_branch_state(&self) -> Branch {
        Branch { head: self.head.clone(), history: self.history.clone(), playhead_us: self.playhead_us }
    }

    /// Pushes the state before an edit onto the undo stack, and clears the redo stack.
    fn push_undo(&mut self, edit: Edit, line: Rc<Branch>) {
        self.redo.clear();
        if self.undo.len() == UNDO_MAX {
            self.undo.remove(0);
        }
        self.undo.push(UndoState { edit, line, others: self.others.clone() });
    }

    /// Stores the current branch as it was before `action`, and continues under a new id.
    fn fork(&mut self, line: Rc<Branch>, step: u64, at_us: u64, command: Action) {
        let from = self.head.id;
        self.others.insert(self.others.partition_point(|branch| branch.head.id < from), line);
        self.head =
            BranchHeader { id: self.branched, name: String::new(), fork: Some(Fork { from, step, at_us, command }) };
        self.branched += 1;
    }

    /// [Performs](Self::perform) a command.
    ///
    /// # Errors
    /// [`ActError`] if the command is impossible. The session is then unchanged.
    pub fn act(&mut self, command: Command) -> Result<(), ActError> {
        self.perform(command.into())
    }

    /// Performs an action at the playhead. If there is recorded history after this moment, it is preserved, and the
    /// action starts a new branch.
    ///
    /// # Errors
    /// [`ActError`] if the action is impossible. The session is then unchanged.
    pub fn perform(&mut self, command: Action) -> Result<(), ActError> {
        validate_action("command", &command, self.sim().capacity())?;
        let forks = self.has_future();
        if forks && self.others.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let (step, at_us) = (self.position(), self.playhead_us);
        let line = Rc::new(self.current_branch_state());
        let before = Arc::new(self.sim().clone());
        self.perform_without_undo(command)?;
        self.push_undo(Edit::of(command, Edit::Act), Rc::clone(&line));
        if forks {
            self.fork(line, step, at_us, command);
        }
        self.before = Some(before);
        Ok(())
    }

    /// Runs a validated command at the playhead and discards the history after it. It does not copy the history, so its
    /// cost does not grow with the number of commands.
    #[doc(hidden)]
    pub fn perform_without_undo(&mut self, command: impl Into<Action>) -> Result<(), ActError> {
        self.check_capacity("command")?;
        let (step, tasks) = (self.position(), self.sim().tasks_into());
        self.history.perform(Placed { tasks, ..Placed::manual(step, self.playhead_us, command.into()) })?;
        self.before = None;
        self.playhead_us = self.sim().now_us();
        self.recent.truncate_after(step + u64::from(tasks > 0));
        self.retain_last_trace();
        Ok(())
    }

    /// A copy of the current branch that ends at this moment.
    #[doc(hidden)]
    pub fn detached(&self) -> Self {
        let mut copy = self.clone();
        copy.forget_others();
        copy.forget_ahead();
        copy
    }

    /// A [detached](Self::detached) copy that ends at a position, and has no scheduled actions.
    pub(crate) fn ending_at(&self, step: u64) -> Self {
        let mut copy = self.clone();
        copy.forget_others();
        if step != copy.position() {
            copy.seek(step);
        }
        copy.forget_ahead();
        for plan in copy.history.scheduled().to_vec() {
            copy.history.unschedule(plan);
        }
        copy
    }

    /// Adds the continuation of a [detached](Self::detached) copy as a new branch, and stays at this moment in it.
    #[doc(hidden)]
    pub fn graft(&mut self, continuation: Self, name: String) -> Result<(), ActError> {
        if self.others.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let (step, at_us, line) = (self.position(), self.playhead_us, Rc::new(self.current_branch_state()));
        let first = continuation.actions().iter().find(|placed| placed.step >= step).map(|placed| placed.command);
        self.push_undo(Edit::Search, Rc::clone(&line));
        // `Heal` is only a placeholder: without a first action, the fork is cleared again.
        self.fork(line, step, at_us, first.unwrap_or(Command::Heal.into()));
        (self.head.name, self.head.fork) = (name, first.and(self.head.fork));
        self.history = continuation.history;
        self.recent.truncate_after(step);
        self.seek(step);
        self.look_back();
        self.set_playhead(at_us);
        Ok(())
    }

    /// Rejects a further command if the run would become too large to open.
    fn check_capacity(&self, path: &str) -> Result<(), InputError> {
        let past = self.actions().partition_point(|placed| placed.step < self.position());
        if self.is_full() || past + self.scheduled().len() >= COMMANDS_MAX {
            let says = format!("a run is limited to {POSITION_MAX} events and {COMMANDS_MAX} commands");
            return Err(InputError::new(Code::TooMuch, path, says));
        }
        Ok(())
    }

    /// Applies `change` to a copy of the session, and keeps the copy only if it succeeds.
    #[doc(hidden)]
    pub fn transaction<T, E>(&mut self, change: impl FnOnce(&mut Self) -> Result<T, E>) -> Result<T, E> {
        let mut copy = self.clone();
        let result = change(&mut copy)?;
        *self = copy;
        Ok(result)
    }

    /// Adds an undo entry that returns to this moment.
    pub fn mark_place(&mut self) {
        let line = Rc::new(self.current_branch_state());
        self.push_undo(Edit::Search, line);
    }

    /// Returns to the [marked place](Self::mark_place), if that is the last edit, and forgets the steps since then.
    #[doc(hidden)]
    pub fn return_to_marked_place(&mut self) {
        if let Some(kept) = self.undo.pop_if(|kept| matches!(kept.edit, Edit::Search)) {
            self.restore(kept);
        }
    }

    /// Performs several actions at the playhead. They are undone as one.
    ///
    /// # Errors
    /// [`ActError`] if one of them is impossible. The session is then unchanged.
    pub fn perform_all(&mut self, commands: &[Action]) -> Result<(), ActError> {
        let Some((&first, rest)) = commands.split_first() else { return Ok(()) };
        self.transaction(|session| {
            session.perform(first)?;
            for &command in rest {
                validate_action("command", &command, session.sim().capacity())?;
                let before = Arc::new(session.sim().clone());
                session.perform_without_undo(command)?;
                session.before = Some(before);
            }
            if let (Some(kept), Some(&last)) = (session.undo.last_mut(), rest.last()) {
                kept.edit = Edit::of(last, Edit::Act);
            }
            Ok(())
        })
    }

    /// Schedules an action for a future time. If there are recorded steps after this moment, they are preserved, and a
    /// new branch starts here.
    ///
    /// # Errors
    /// [`ActError`] if the action is invalid, its time has passed, or there are too many branches. The session is then
    /// unchanged.
    pub fn schedule(&mut self, plan: Plan<Action>) -> Result<(), ActError> {
        validate_action("plan", &plan.command, self.sim().capacity())?;
        self.check_capacity("plan")?;
        if plan.at_us > AT_US_MAX {
            return Err(InputError::new(Code::Range, "at", format!("the latest time is {AT_US_MAX} µs")).into());
        }
        // Reject the current instant too, because on replay the action would run before events that have already
        // happened.
        let is_over = plan.at_us < self.playhead_us || (self.position() > 0 && plan.at_us <= self.sim().now_us());
        if is_over || self.is_open() {
            return Err(InputError::new(Code::Contradiction, "at", "that time is in the past").into());
        }
        let forks = self.history.end() > self.position();
        if forks && self.others.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let line = Rc::new(self.current_branch_state());
        self.history.schedule(plan);
        self.push_undo(Edit::of(plan.command, Edit::Plan), Rc::clone(&line));
        if forks {
            let (step, at_us) = (self.position(), self.playhead_us);
            self.fork(line, step, at_us, plan.command);
        }
        self.recent.truncate_after(self.begun());
        Ok(())
    }

    /// Cancels a scheduled action.
    pub fn unschedule(&mut self, plan: Plan<Action>) {
        let line = Rc::new(self.current_branch_state());
        self.push_undo(Edit::of(plan.command, Edit::Plan), line);
        self.history.unschedule(plan);
    }

    /// The edit that can be undone next.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.undo.last().map(|kept| &kept.edit)
    }

    /// The edit that can be redone next.
    #[must_use]
    pub fn to_redo(&self) -> Option<&Edit> {
        self.redo.last().map(|kept| &kept.edit)
    }

    /// Restores a saved state, and returns the state that it replaces.
    fn restore(&mut self, kept: UndoState) -> UndoState {
        let UndoState { edit, line, others } = kept;
        let here = UndoState {
            edit,
            line: Rc::new(self.current_branch_state()),
            others: std::mem::replace(&mut self.others, others),
        };
        self.load_branch(&line);
        here
    }

    fn load_branch(&mut self, line: &Branch) {
        self.head = line.head.clone();
        self.history = line.history.clone();
        self.playhead_us = line.playhead_us;
        let at_us = self.playhead_us;
        self.look_back();
        self.set_playhead(at_us);
    }

    /// Undoes the last edit; false if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(kept) = self.undo.pop() else { return false };
        let here = self.restore(kept);
        self.redo.push(here);
        true
    }

    /// Redoes the edit that was undone last; false if there is none.
    pub fn redo(&mut self) -> bool {
        let Some(kept) = self.redo.pop() else { return false };
        let here = self.restore(kept);
        self.undo.push(here);
        true
    }

    /// All branches in order of id, including the current one.
    #[must_use]
    #[expect(deprecated, reason = "`fork` is a released field")]
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |head: &BranchHeader, history: &History, is_current| BranchView {
            id: head.id,
            name: head.name.clone(),
            fork: head.fork.and_then(Fork::as_command),
            length: history.end(),
            commands: history.actions().len() + history.scheduled().len(),
            is_current,
        };
        let mut all: Vec<BranchView> =
            self.others.iter().map(|branch| view(&branch.head, &branch.history, false)).collect();
        let here = view(&self.head, &self.history, true);
        let place = all.iter().position(|branch| branch.id > here.id).unwrap_or(all.len());
        all.insert(place, here);
        all
    }

    /// The position and the action at which the branch `id` began. Returns `None` for the first branch, and if there is
    /// no such branch.
    #[must_use]
    pub fn fork_of(&self, id: u32) -> Option<Fork<Action>> {
        self.others.iter().map(|branch| &branch.head).chain([&self.head]).find(|head| head.id == id)?.fork
    }

    /// The id of each other branch, and the time at which its recorded history ends.
    #[doc(hidden)]
    pub fn branch_ends_us(&self) -> impl Iterator<Item = (u32, u64)> {
        self.others.iter().map(|branch| (branch.head.id, branch.history.end_us().max(branch.playhead_us)))
    }

    /// The id of the current branch.
    #[must_use]
    pub const fn branch(&self) -> u32 {
        self.head.id
    }

    /// Switches to another branch, at the moment where it was left. Returns false if no other branch has this id.
    pub fn switch(&mut self, id: u32) -> bool {
        let Some(place) = self.others.iter().position(|branch| branch.head.id == id) else {
            return false;
        };
        let line = self.others.remove(place);
        let left = Rc::new(self.current_branch_state());
        let after = self.others.iter().position(|branch| branch.head.id > left.head.id).unwrap_or(self.others.len());
        self.others.insert(after, left);
        self.load_branch(&line);
        true
    }

    /// Another branch as a session of its own, so that the two can be compared.
    #[must_use]
    pub fn beside(&self, id: u32) -> Option<Self> {
        let line = self.others.iter().find(|branch| branch.head.id == id)?;
        let mut other = Self { others: Vec::new(), undo: Vec::new(), redo: Vec::new(), ..self.clone() };
        other.load_branch(line);
        Some(other)
    }

    /// Renames a branch. A name that is too long is truncated.
    pub fn name(&mut self, id: u32, name: &str) {
        let mut name = name.trim().to_owned();
        while name.len() > NAME_MAX {
            name.pop();
        }
        let line = Rc::new(self.current_branch_state());
        if id == self.head.id {
            self.push_undo(Edit::Name(id), line);
            self.head.name = name;
        } else if let Some(place) = self.others.iter().position(|branch| branch.head.id == id) {
            self.push_undo(Edit::Name(id), line);
            let mut branch = Branch::clone(&self.others[place]);
            branch.head.name = name;
            self.others[place] = Rc::new(branch);
        }
    }

    /// Removes a branch, unless it is the current one.
    pub fn remove(&mut self, id: u32) {
        if self.others.iter().any(|branch| branch.head.id == id) {
            let line = Rc::new(self.current_branch_state());
            self.push_undo(Edit::Remove(id), line);
            self.others.retain(|branch| branch.head.id != id);
        }
    }

    /// The first position after which this run differs from another with the same settings, or `None` if one is a
    /// prefix of the other.
    #[must_use]
    pub fn first_difference(&self, other: &Self) -> Option<u64> {
        let (ours, theirs) = (self.history.actions(), other.history.actions());
        let same = ours.iter().zip(theirs).take_while(|(one, other)| one == other).count();
        let step = |commands: &[Placed<Action>]| commands.get(same).map(|placed| placed.step);
        match (step(ours), step(theirs)) {
            (Some(one), Some(other)) => Some(one.min(other)),
            (Some(one), None) if other.history.end() > one => Some(one),
            (None, Some(other)) if self.history.end() > other => Some(other),
            _ => None,
        }
    }
}
