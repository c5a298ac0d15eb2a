//! Editing the past, undo and redo, and switching between branches.
//!
//! An action before the end of the recorded history starts a new [branch](super::branch), or version of the run.
//! The old branch is unchanged, and the new one records where and why it forked. Each edit saves the previous state of
//! the session, so that it can be undone. [`Edit::Other`] stands for any edit without a variant of its own.
//!
//! The *position* counts the steps taken, and the *playhead* is the simulated time on display.
//!
//! # Invariants
//!
//! Branch ids are never reused. The current branch is never in `other_branches`, which is sorted by id.

use super::Session;
use super::branch::{
    ActError, BRANCHES_MAX, Branch, BranchHeader, BranchView, Edit, Fork, NAME_BYTES_MAX, UNDO_MAX, UndoState,
};
use crate::scenario::{AT_US_MAX, COMMANDS_MAX, Code, InputError, POSITION_MAX, validate_command};
use crate::sim::{Command, History, Placed, Plan};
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
        // `begun` is the position, counting a partly executed step.
        self.forget_steps_after(self.begun());
    }

    /// Drops what is cached about the steps after a position.
    fn forget_steps_after(&mut self, position: u64) {
        self.recent_traces.truncate_after(position);
        self.milestone_cache.truncate_after(position.min(self.position()));
    }

    /// Discards all other branches, and the undo and redo history.
    pub fn forget_others(&mut self) {
        self.other_branches.clear();
        self.undo_stack.clear();
        self.redo_stack.clear();
    }

    fn current_branch_state(&self) -> Rc<Branch> {
        Rc::new(Branch {
            header: self.branch_header.clone(),
            history: self.history.clone(),
            playhead_us: self.playhead_us,
        })
    }

    /// Pushes the state before an edit onto the undo stack, and clears the redo stack.
    fn push_undo(&mut self, edit: Edit, branch: Rc<Branch>) {
        self.redo_stack.clear();
        if self.undo_stack.len() == UNDO_MAX {
            self.undo_stack.remove(0);
        }
        self.undo_stack.push(UndoState { edit, branch, other_branches: self.other_branches.clone() });
    }

    /// Stores the current branch as it was before `action`, and continues under a new id.
    fn start_branch(&mut self, branch: Rc<Branch>, step: u64, at_us: u64, action: Option<Command>) {
        let parent_id = self.branch_header.id;
        self.other_branches.insert(self.other_branches.partition_point(|branch| branch.header.id < parent_id), branch);
        let fork = action.map(|command| Fork { from: parent_id, step, at_us, command });
        self.branch_header = BranchHeader { id: self.next_branch_id, name: String::new(), fork };
        self.next_branch_id += 1;
    }

    /// Performs a command at the playhead. If there is recorded history after this moment, it is preserved, and the
    /// command starts a new branch.
    ///
    /// # Errors
    /// [`ActError`] if the action is impossible. The session is then unchanged.
    pub fn act(&mut self, command: Command) -> Result<(), ActError> {
        validate_command("command", &command, self.sim().capacity())?;
        let starts_branch = self.has_future();
        if starts_branch && self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let (step, at_us) = (self.position(), self.playhead_us);
        let branch = self.current_branch_state();
        self.act_in_place(command)?;
        self.push_undo(Edit::Act(command), Rc::clone(&branch));
        if starts_branch {
            self.start_branch(branch, step, at_us, Some(command));
        }
        Ok(())
    }

    /// Like [`act`](Self::act), but discards the history after this moment and cannot be undone. It does not copy the
    /// history, so its cost does not grow with the run.
    ///
    /// # Errors
    /// [`ActError`] if the command is impossible. The session is then unchanged.
    pub fn act_in_place(&mut self, command: Command) -> Result<(), ActError> {
        validate_command("command", &command, self.sim().capacity())?;
        let sim_before = Arc::new(self.sim().clone());
        self.act_without_undo(command)?;
        self.before = Some(sim_before);
        Ok(())
    }

    /// Like [`act_in_place`](Self::act_in_place) for a validated command, but keeps no copy of the cluster
    /// [before](Self::before) it.
    pub fn act_without_undo(&mut self, command: Command) -> Result<(), ActError> {
        self.check_capacity("command")?;
        // The user may have stopped within a step, after this many of its executor tasks.
        let (step, tasks_done) = (self.position(), self.sim().tasks_into());
        self.history.perform(Placed { tasks: tasks_done, ..Placed::manual(step, self.playhead_us, command) })?;
        self.before = None;
        self.playhead_us = self.sim().now_us();
        self.forget_steps_after(step);
        self.retain_last_trace();
        Ok(())
    }

    /// A copy of the current branch that ends at this moment.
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

    /// Adds a [detached](Self::detached) copy that has since been played further as a new branch. The session switches
    /// to that branch, but stays at this moment, so that the user can watch the continuation.
    pub fn graft(&mut self, continuation: Self, name: String) -> Result<(), ActError> {
        if self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let (step, at_us, branch) = (self.position(), self.playhead_us, self.current_branch_state());
        let first_action = continuation
            .actions()
            .iter()
            .find(|placed_action| placed_action.step >= step)
            .map(|placed_action| placed_action.command);
        self.push_undo(Edit::Other, Rc::clone(&branch));
        self.start_branch(branch, step, at_us, first_action);
        self.branch_header.name = name;
        self.history = continuation.history;
        self.forget_steps_after(step);
        self.seek(step);
        self.look_back();
        self.set_playhead(at_us);
        Ok(())
    }

    /// Rejects a further command if the run would become too large to open.
    fn check_capacity(&self, field_path: &str) -> Result<(), InputError> {
        let past_action_count = self.actions().partition_point(|placed_action| placed_action.step < self.position());
        if self.is_full() || past_action_count + self.scheduled().len() >= COMMANDS_MAX {
            let message = format!("a run is limited to {POSITION_MAX} events and {COMMANDS_MAX} commands");
            return Err(InputError::new(Code::TooMuch, field_path, message));
        }
        Ok(())
    }

    /// Applies `change` to a copy of the session, and keeps the copy only if it succeeds.
    pub fn transaction<T, E>(&mut self, change: impl FnOnce(&mut Self) -> Result<T, E>) -> Result<T, E> {
        let mut copy = self.clone();
        copy.replay_open_step();
        let result = change(&mut copy)?;
        *self = copy;
        Ok(result)
    }

    /// Like [`transaction`](Self::transaction), for a `change` that only steps and acts [in place](Self::act_in_place).
    /// At the end of a run, it rewinds after a failure instead of copying the run first.
    pub fn try_moves<T, E>(&mut self, change: impl FnOnce(&mut Self) -> Result<T, E>) -> Result<T, E> {
        if self.has_future() || self.is_open() {
            return self.transaction(change);
        }
        let (position, playhead_us) = (self.position(), self.playhead_us);
        change(self).inspect_err(|_| {
            self.seek(position);
            self.forget_ahead();
            self.set_playhead(playhead_us);
        })
    }

    /// A copy of a history lacks the trace of its open step. Running that step's tasks again restores it.
    fn replay_open_step(&mut self) {
        let position = self.position();
        let tasks = self.sim().tasks_into();
        if tasks > 0 {
            let _ = self.history.seek(position, 0);
            let _ = self.history.seek(position, tasks);
        }
    }

    /// Adds an undo entry that returns to this moment.
    pub fn mark_place(&mut self) {
        self.push_undo(Edit::Other, self.current_branch_state());
    }

    /// Returns to the [marked place](Self::mark_place), if that is the last edit, and forgets the steps since then.
    pub fn return_to_marked_place(&mut self) {
        if let Some(undo_state) = self.undo_stack.pop_if(|undo_state| matches!(undo_state.edit, Edit::Other)) {
            self.restore(undo_state);
        }
    }

    /// Performs several actions at the playhead. They are undone as one.
    ///
    /// # Errors
    /// [`ActError`] if one of them is impossible. The session is then unchanged.
    pub fn act_all(&mut self, actions: &[Command]) -> Result<(), ActError> {
        let Some((&first_action, later_actions)) = actions.split_first() else { return Ok(()) };
        self.transaction(|session| {
            session.act(first_action)?;
            later_actions.iter().try_for_each(|&command| session.act_in_place(command))?;
            // The first action has created the undo entry, but the last one describes it.
            if let (Some(undo_state), Some(&last_action)) = (session.undo_stack.last_mut(), later_actions.last()) {
                undo_state.edit = Edit::Act(last_action);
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
    pub fn schedule(&mut self, plan: Plan) -> Result<(), ActError> {
        validate_command("plan", &plan.command, self.sim().capacity())?;
        self.check_capacity("plan")?;
        if plan.at_us > AT_US_MAX {
            return Err(InputError::new(Code::Range, "at", format!("the latest time is {AT_US_MAX} µs")).into());
        }
        // Reject the current instant too, because on replay the action would run before events that have already
        // happened. Nothing can be scheduled in the middle of a step (`is_open`) either.
        let is_past = plan.at_us < self.playhead_us || (self.position() > 0 && plan.at_us <= self.sim().now_us());
        if is_past || self.is_open() {
            return Err(InputError::new(Code::Contradiction, "at", "that time is in the past").into());
        }
        let starts_branch = self.history.end() > self.position();
        if starts_branch && self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let branch = self.current_branch_state();
        self.history.schedule(plan);
        self.push_undo(Edit::Plan(plan.command), Rc::clone(&branch));
        if starts_branch {
            let (step, at_us) = (self.position(), self.playhead_us);
            self.start_branch(branch, step, at_us, Some(plan.command));
        }
        self.forget_steps_after(self.begun());
        Ok(())
    }

    /// Cancels a scheduled action.
    pub fn unschedule(&mut self, plan: Plan) {
        self.push_undo(Edit::Plan(plan.command), self.current_branch_state());
        self.history.unschedule(plan);
    }

    /// The edit that can be undone next.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.undo_stack.last().map(|undo_state| &undo_state.edit)
    }

    /// Whether the last edit is a command that lies ahead, because the user has rewound the run.
    #[must_use]
    pub fn is_last_edit_ahead(&self) -> bool {
        matches!(self.to_undo(), Some(Edit::Act(_))) && self.undo_position() >= Some(self.position())
    }

    /// The latest command before this moment that can be undone, and the position at which it was given.
    #[must_use]
    pub fn last_past_act(&self) -> Option<(&Edit, u64)> {
        self.undo_stack.iter().rev().find_map(|undo_state| {
            let position = undo_state.branch.history.now().steps();
            let is_in_past = self.past_actions().binary_search_by_key(&position, |action| action.step).is_ok();
            (is_in_past && matches!(undo_state.edit, Edit::Act(_))).then_some((&undo_state.edit, position))
        })
    }

    /// The position at which the edit that can be undone next was made.
    #[must_use]
    pub fn undo_position(&self) -> Option<u64> {
        self.undo_stack.last().map(|undo_state| undo_state.branch.history.now().steps())
    }

    /// The edit that can be redone next.
    #[must_use]
    pub fn to_redo(&self) -> Option<&Edit> {
        self.redo_stack.last().map(|undo_state| &undo_state.edit)
    }

    /// Restores a saved state, and returns the state that it replaces.
    fn restore(&mut self, undo_state: UndoState) -> UndoState {
        let UndoState { edit, branch, other_branches } = undo_state;
        let replaced_state = UndoState {
            edit,
            branch: self.current_branch_state(),
            other_branches: std::mem::replace(&mut self.other_branches, other_branches),
        };
        self.load_branch(&branch);
        replaced_state
    }

    fn load_branch(&mut self, branch: &Branch) {
        self.branch_header = branch.header.clone();
        self.history = branch.history.clone();
        self.milestone_cache.truncate_after(0);
        self.replay_open_step();
        self.playhead_us = branch.playhead_us;
        // Rebuild the traces of the recent steps, which a stored branch does not keep.
        self.look_back();
        self.set_playhead(branch.playhead_us);
    }

    /// Undoes the last edit; false if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(undo_state) = self.undo_stack.pop() else { return false };
        let replaced_state = self.restore(undo_state);
        self.redo_stack.push(replaced_state);
        true
    }

    /// Redoes the edit that was undone last; false if there is none.
    pub fn redo(&mut self) -> bool {
        let Some(undo_state) = self.redo_stack.pop() else { return false };
        let replaced_state = self.restore(undo_state);
        self.undo_stack.push(replaced_state);
        true
    }

    /// All branches in order of id, including the current one.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |header: &BranchHeader, history: &History, is_current| BranchView {
            id: header.id,
            name: header.name.clone(),
            length: history.end(),
            commands: history.actions().len() + history.scheduled().len(),
            is_current,
        };
        let mut views: Vec<BranchView> =
            self.other_branches.iter().map(|branch| view(&branch.header, &branch.history, false)).collect();
        let current_view = view(&self.branch_header, &self.history, true);
        let index = views.iter().position(|branch| branch.id > current_view.id).unwrap_or(views.len());
        views.insert(index, current_view);
        views
    }

    /// The position and the action at which the branch `id` began. Returns `None` for the first branch, and if there is
    /// no such branch.
    #[must_use]
    pub fn fork_of(&self, id: u32) -> Option<Fork> {
        let mut headers = self.other_branches.iter().map(|branch| &branch.header).chain([&self.branch_header]);
        headers.find(|header| header.id == id)?.fork
    }

    /// The id of each other branch, and the time at which its recorded history ends.
    pub fn branch_ends_us(&self) -> impl Iterator<Item = (u32, u64)> {
        self.other_branches.iter().map(|branch| (branch.header.id, branch.history.end_us().max(branch.playhead_us)))
    }

    /// The id of the current branch.
    #[must_use]
    pub const fn branch(&self) -> u32 {
        self.branch_header.id
    }

    /// Switches to another branch, at the moment where it was left. Returns false if no other branch has this id.
    pub fn switch(&mut self, id: u32) -> bool {
        let Some(index) = self.other_branches.iter().position(|branch| branch.header.id == id) else {
            return false;
        };
        let branch = self.other_branches.remove(index);
        let previous_branch = self.current_branch_state();
        let previous_index =
            self.other_branches.partition_point(|branch| branch.header.id <= previous_branch.header.id);
        self.other_branches.insert(previous_index, previous_branch);
        self.load_branch(&branch);
        true
    }

    /// Another branch as a session of its own, so that the two can be compared.
    #[must_use]
    pub fn beside(&self, id: u32) -> Option<Self> {
        let branch = self.other_branches.iter().find(|branch| branch.header.id == id)?;
        let mut branch_session =
            Self { other_branches: Vec::new(), undo_stack: Vec::new(), redo_stack: Vec::new(), ..self.clone() };
        branch_session.load_branch(branch);
        Some(branch_session)
    }

    /// Renames a branch. A name that is too long is truncated.
    pub fn name(&mut self, id: u32, name: &str) {
        if self.branches().iter().any(|branch| branch.id == id) {
            self.push_undo(Edit::Name(id), self.current_branch_state());
            self.name_without_undo(id, name);
        }
    }

    /// Like [`name`](Self::name), but it does not count as an edit.
    pub fn name_without_undo(&mut self, id: u32, name: &str) {
        let mut name = name.trim().to_owned();
        while name.len() > NAME_BYTES_MAX {
            name.pop();
        }
        if id == self.branch_header.id {
            self.branch_header.name = name;
        } else if let Some(branch) = self.other_branches.iter_mut().find(|branch| branch.header.id == id) {
            Rc::make_mut(branch).header.name = name;
        }
    }

    /// Removes a branch, unless it is the current one.
    pub fn remove(&mut self, id: u32) {
        if self.other_branches.iter().any(|branch| branch.header.id == id) {
            self.push_undo(Edit::Remove(id), self.current_branch_state());
            self.other_branches.retain(|branch| branch.header.id != id);
        }
    }

    /// The first position after which this run differs from another with the same settings, or `None` if one is a
    /// prefix of the other.
    #[must_use]
    pub fn first_difference(&self, other: &Self) -> Option<u64> {
        let (our_actions, their_actions) = (self.history.actions(), other.history.actions());
        let common_count = our_actions
            .iter()
            .zip(their_actions)
            .take_while(|(our_action, their_action)| our_action == their_action)
            .count();
        let first_differing_step =
            |actions: &[Placed]| actions.get(common_count).map(|placed_action| placed_action.step);
        // An action that only one run has is a difference only if the other run has gone past its position.
        match (first_differing_step(our_actions), first_differing_step(their_actions)) {
            (Some(our_step), Some(their_step)) => Some(our_step.min(their_step)),
            (Some(our_step), None) if other.history.end() > our_step => Some(our_step),
            (None, Some(their_step)) if self.history.end() > their_step => Some(their_step),
            _ => None,
        }
    }
}
