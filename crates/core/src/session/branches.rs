//! Editing the past, and switching between branches.
//!
//! A command before the end of the recorded history starts a new [branch](super::branch), or version of the run.
//! The old branch is unchanged, and the new one records where and why it forked. Each edit records how to
//! [undo](super::undo) it.
//!
//! The *position* counts the steps taken, and the *playhead* is the simulated time on display.
//!
//! # Invariants
//!
//! Branch ids are never reused. The current branch is never in `other_branches`, which is sorted by id.

use super::Session;
use super::branch::{ActError, BRANCHES_MAX, Branch, BranchHeader, BranchView, Fork, NAME_BYTES_MAX};
use super::edit::{Edit, Reversal};
use crate::scenario::{AT_US_MAX, COMMANDS_MAX, Code, InputError, POSITION_MAX, validate_command};
use crate::sim::{Command, History, Placed, Plan};
use std::rc::Rc;
use std::sync::Arc;

impl Session {
    /// Whether the current branch has recorded steps or commands after this moment.
    #[must_use]
    pub fn has_future(&self) -> bool {
        self.history.end() > self.position() || self.history.next_command().is_some()
    }

    /// Discards the recorded steps and commands after the current position.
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

    pub(super) fn current_branch_state(&self) -> Rc<Branch> {
        Rc::new(Branch {
            header: self.branch_header.clone(),
            history: self.history.clone(),
            playhead_us: self.playhead_us,
        })
    }

    pub(super) fn insert_branch(&mut self, branch: Rc<Branch>) {
        let index = self.other_branches.partition_point(|other| other.header.id < branch.header.id);
        self.other_branches.insert(index, branch);
    }

    pub(super) fn take_branch(&mut self, id: u32) -> Option<Rc<Branch>> {
        let index = self.other_branches.iter().position(|branch| branch.header.id == id)?;
        Some(self.other_branches.remove(index))
    }

    pub(super) fn header_of(&self, id: u32) -> Option<&BranchHeader> {
        let mut headers = self.other_branches.iter().map(|branch| &branch.header).chain([&self.branch_header]);
        headers.find(|header| header.id == id)
    }

    /// Records an edit of the current branch, which was in the state `before`.
    fn record_edit(&mut self, edit: Edit, before: Rc<Branch>) {
        self.push_undo(edit, before.history.now().steps(), Reversal::Restore(before));
    }

    /// Records an edit that starts a branch with `command`, at a step and a time. The state `before` is kept as the parent.
    fn record_fork(&mut self, edit: Edit, before: Rc<Branch>, (step, at_us): (u64, u64), command: Option<Command>) {
        let fork = command.map(|command| Fork { from: self.branch(), step, at_us, command });
        self.insert_branch(Rc::clone(&before));
        self.branch_header = BranchHeader { id: self.next_branch_id, name: String::new(), fork };
        self.next_branch_id += 1;
        self.push_undo(edit, step, Reversal::Unfork(before));
    }

    /// Changes what the edit that has just been recorded is called.
    pub(super) fn describe_last_edit(&mut self, edit: Edit) {
        if let Some(entry) = self.undo_stack.last_mut() {
            entry.edit = Some(edit);
        }
    }

    /// Performs a command at the playhead. If there is recorded history after this moment, it is preserved, and the
    /// command starts a new branch.
    ///
    /// # Errors
    /// [`ActError`] if the command is impossible. The session is then unchanged.
    pub fn act(&mut self, command: Command) -> Result<(), ActError> {
        validate_command("command", &command, self.sim().capacity())?;
        let starts_branch = self.has_future();
        if starts_branch && self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let before = self.current_branch_state();
        self.act_in_place(command)?;
        if starts_branch {
            let moment = (before.history.now().steps(), before.playhead_us);
            self.record_fork(Edit::Act(command), before, moment, Some(command));
        } else {
            self.record_edit(Edit::Act(command), before);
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

    /// A [detached](Self::detached) copy that ends at a position, and has no scheduled commands.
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
    /// to that branch at `fork_position`, or else at this moment, so that the user can watch the continuation. The branch
    /// that it leaves stays at this moment.
    pub fn graft(&mut self, fork_position: Option<u64>, continuation: Self, name: String) -> Result<(), ActError> {
        if self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let branch = self.current_branch_state();
        if let Some(position) = fork_position {
            self.seek(position);
        }
        let (step, at_us) = (self.position(), self.playhead_us);
        // The fork names the first command that the continuation leaves out, or else the first that it adds.
        let first_missing = |run: &Self, other: &Self| {
            let mut later_commands = run.commands().iter().filter(|placed| placed.step >= step);
            later_commands.find(|placed| !other.commands().contains(placed)).map(|placed| placed.command)
        };
        let fork_command = first_missing(self, &continuation).or_else(|| first_missing(&continuation, self));
        self.record_fork(Edit::Graft, branch, (step, at_us), fork_command);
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
        let past_command_count = self.commands().partition_point(|placed| placed.step < self.position());
        if self.is_full() || past_command_count + self.scheduled().len() >= COMMANDS_MAX {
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

    /// Performs several commands at the playhead. They are undone as one.
    ///
    /// # Errors
    /// [`ActError`] if one of them is impossible. The session is then unchanged.
    pub fn act_all(&mut self, commands: &[Command]) -> Result<(), ActError> {
        let Some((&first_command, later_commands)) = commands.split_first() else { return Ok(()) };
        self.transaction(|session| {
            session.act(first_command)?;
            later_commands.iter().try_for_each(|&command| session.act_in_place(command))?;
            // The first command has created the undo entry, but the last one describes it.
            if let Some(&last_command) = later_commands.last() {
                session.describe_last_edit(Edit::Act(last_command));
            }
            Ok(())
        })
    }

    /// Schedules a command for a future time. If there are recorded steps after this moment, they are preserved, and a
    /// new branch starts here.
    ///
    /// # Errors
    /// [`ActError`] if the command is invalid, its time has passed, or there are too many branches. The session is then
    /// unchanged.
    pub fn schedule(&mut self, plan: Plan) -> Result<(), ActError> {
        let starts_branch = self.history.end() > self.position();
        if starts_branch && self.other_branches.len() + 1 >= BRANCHES_MAX {
            return Err(ActError::TooManyBranches);
        }
        let before = self.current_branch_state();
        self.schedule_without_undo(plan)?;
        if starts_branch {
            let moment = (before.history.now().steps(), before.playhead_us);
            self.record_fork(Edit::Plan(plan.command), before, moment, Some(plan.command));
        } else {
            self.record_edit(Edit::Plan(plan.command), before);
        }
        Ok(())
    }

    /// Schedules several commands for one time. They are undone as one.
    ///
    /// # Errors
    /// As for [`schedule`](Self::schedule).
    pub fn schedule_all(&mut self, at_us: u64, commands: &[Command]) -> Result<(), ActError> {
        let Some((&first_command, later_commands)) = commands.split_first() else { return Ok(()) };
        self.transaction(|session| {
            session.schedule(Plan { at_us, command: first_command })?;
            for &command in later_commands {
                session.schedule_without_undo(Plan { at_us, command })?;
                session.describe_last_edit(Edit::Plan(command));
            }
            Ok(())
        })
    }

    fn schedule_without_undo(&mut self, plan: Plan) -> Result<(), ActError> {
        validate_command("plan", &plan.command, self.sim().capacity())?;
        self.check_capacity("plan")?;
        if plan.at_us > AT_US_MAX {
            return Err(InputError::new(Code::Range, "at", format!("the latest time is {AT_US_MAX} µs")).into());
        }
        // Reject the current instant too, because on replay the command would run before events that have already
        // happened. Nothing can be scheduled in the middle of a step (`is_open`) either.
        let is_past = plan.at_us < self.playhead_us || (self.position() > 0 && plan.at_us <= self.sim().now_us());
        if is_past || self.is_open() {
            return Err(InputError::new(Code::Contradiction, "at", "that time is in the past").into());
        }
        self.history.schedule(plan);
        self.forget_steps_after(self.begun());
        Ok(())
    }

    /// Cancels a scheduled command.
    pub fn unschedule(&mut self, plan: Plan) {
        self.record_edit(Edit::Plan(plan.command), self.current_branch_state());
        self.history.unschedule(plan);
    }

    pub(super) fn load_branch(&mut self, branch: &Branch) {
        self.branch_header = branch.header.clone();
        self.load_history(branch);
    }

    /// Gives the current branch the history and the moment of `branch`.
    pub(super) fn load_history(&mut self, branch: &Branch) {
        self.history = branch.history.clone();
        self.milestone_cache.truncate_after(0);
        self.replay_open_step();
        self.playhead_us = branch.playhead_us;
        // Rebuild the traces of the recent steps, which a stored branch does not keep.
        self.look_back();
        self.set_playhead(branch.playhead_us);
    }

    /// All branches in order of id, including the current one.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |header: &BranchHeader, history: &History, is_current| BranchView {
            id: header.id,
            name: header.name.clone(),
            length: history.end(),
            commands: history.commands().len() + history.scheduled().len(),
            is_current,
        };
        let mut views: Vec<BranchView> =
            self.other_branches.iter().map(|branch| view(&branch.header, &branch.history, false)).collect();
        let current_view = view(&self.branch_header, &self.history, true);
        let index = views.iter().position(|branch| branch.id > current_view.id).unwrap_or(views.len());
        views.insert(index, current_view);
        views
    }

    /// The position and the command at which the branch `id` began. Returns `None` for the first branch, and if there is
    /// no such branch.
    #[must_use]
    pub fn fork_of(&self, id: u32) -> Option<Fork> {
        self.header_of(id)?.fork
    }

    /// The recorded commands of a branch, from its fork on.
    #[must_use]
    pub fn commands_since_fork(&self, id: u32) -> &[Placed] {
        let other_branch = self.other_branches.iter().find(|branch| branch.header.id == id);
        let commands = other_branch.map_or(&self.history, |branch| &branch.history).commands();
        let fork_step = self.fork_of(id).map_or(0, |fork| fork.step);
        &commands[commands.partition_point(|placed| placed.step < fork_step)..]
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
        let Some(branch) = self.take_branch(id) else { return false };
        self.insert_branch(self.current_branch_state());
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
        if let Some(old_name) = self.header_of(id).map(|header| header.name.clone()) {
            self.push_undo(Edit::Name(id), self.position(), Reversal::Rename(id, old_name));
            self.name_without_undo(id, name);
        }
    }

    /// Like [`name`](Self::name), but it does not count as an edit.
    pub fn name_without_undo(&mut self, id: u32, name: &str) {
        let name = name.trim();
        self.replace_name(id, name[..name.floor_char_boundary(NAME_BYTES_MAX)].to_owned());
    }

    /// Returns the previous name.
    pub(super) fn replace_name(&mut self, id: u32, name: String) -> String {
        let header = match self.other_branches.iter_mut().find(|branch| branch.header.id == id) {
            Some(branch) => &mut Rc::make_mut(branch).header,
            None if id == self.branch_header.id => &mut self.branch_header,
            None => return String::new(),
        };
        std::mem::replace(&mut header.name, name)
    }

    /// Removes a branch, unless it is the current one.
    pub fn remove(&mut self, id: u32) {
        if let Some(branch) = self.take_branch(id) {
            self.push_undo(Edit::Remove(id, branch.header.name.clone()), self.position(), Reversal::Insert(branch));
        }
    }

    /// The first position after which this run differs from another with the same settings, or `None` if one is a
    /// prefix of the other.
    #[must_use]
    pub fn first_difference(&self, other: &Self) -> Option<u64> {
        let (our_commands, their_commands) = (self.history.commands(), other.history.commands());
        let common_count = our_commands
            .iter()
            .zip(their_commands)
            .take_while(|(our_command, their_command)| our_command == their_command)
            .count();
        let first_differing_step = |commands: &[Placed]| commands.get(common_count).map(|placed| placed.step);
        // A command that only one run has is a difference only if the other run has gone past its position.
        match (first_differing_step(our_commands), first_differing_step(their_commands)) {
            (Some(our_step), Some(their_step)) => Some(our_step.min(their_step)),
            (Some(our_step), None) if other.history.end() > our_step => Some(our_step),
            (None, Some(their_step)) if self.history.end() > their_step => Some(their_step),
            _ => None,
        }
    }
}
