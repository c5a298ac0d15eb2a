//! Records a simulation run, so that the user can rewind it and continue from any earlier point.
//!
//! A run advances in *steps*, each of which is one event or one user action. A *position* is a number of completed
//! steps, plus the number of [tasks](crate::sim#terms) that have run in an unfinished step.
//!
//! The simulation is deterministic, so a history stores only the user's actions and occasional *checkpoints*, which are
//! clones of the simulation. To *seek* to a position, it restores the nearest earlier checkpoint and replays from
//! there. A checkpoint is taken every [`SPACING`] steps. When there are more than [`CHECKPOINTS_MAX`], every second one
//! is dropped and the spacing doubles. Checkpoints are shared, so cloning a history to start a branch is cheap.
//!
//! An action is in one of three lists:
//!
//! - A *recorded* action has a position, at which every replay performs it.
//! - A *plan* is an action that is scheduled for a time. It waits until then, and is recorded when it runs.
//! - A plan is *skipped* if it is impossible at its time, such as crashing a node that is already down. This takes no
//!   step. A saved run lists skipped and waiting plans together, so a replay tries each one and skips it again.
//!
//! The history also collects the [`Mark`]s, the notable events that the timeline shows for the whole run.
//!
//! # Invariants
//!
//! Every waiting plan runs after all recorded actions.

use super::cluster::Sim;
mod cached;
mod released;

use super::action::Action;
use super::command::{Command, CommandError, Placed, Plan};
use super::trace::{Mark, MarkKind, TraceEvent, TraceEventKind};
use cached::Cached;
use std::collections::VecDeque;
use std::sync::Arc;

/// The initial number of steps between checkpoints, which suffices for about a million steps.
const SPACING: u64 = 512;
const CHECKPOINTS_MAX: usize = 2_000;

/// A simulation that can be rewound to any earlier [position](crate::sim#terms). It records the user's actions, and
/// replays them from periodic copies of the simulation.
#[derive(Clone, Debug)]
pub struct History {
    /// The simulation at the current position.
    now: Sim,
    /// Ordered by step. The first is the initial state.
    checkpoints: Vec<Arc<Sim>>,
    /// The minimum number of steps between checkpoints.
    spacing: u64,
    /// The state one step before the target of the last seek, so that callers can see what that step changed.
    before: Option<Arc<Sim>>,
    /// The recorded actions, ordered by position.
    actions: Cached<Vec<Placed<Action>>, Placed>,
    /// How many of `actions` have been performed at the current position.
    performed: usize,
    /// The plans that have not run or been skipped yet, ordered by time.
    plans: Cached<VecDeque<Plan<Action>>, Plan>,
    /// The skipped plans, each with the position at which it was rejected and the reason.
    skipped: Vec<(u64, Plan<Action>, CommandError)>,
    /// The furthest position reached since the last new action, and its time in global microseconds.
    end: u64,
    end_us: u64,
    marks: Vec<Mark>,
    /// The last step whose marks are in `marks`. A replay of that step or an earlier one adds none.
    marked_step: u64,
    /// The offset after the last committed entry, as of `marked_step`. Only a higher commit gets a new mark.
    committed_end: u64,
}

/// Why the cluster would reject a due plan; `None` if it would accept it.
fn rejection(sim: &Sim, plan: &Plan<Action>) -> Option<CommandError> {
    sim.check(plan.at_us.max(sim.now_us()), &plan.command).err()
}

impl History {
    /// A history that starts with the new cluster `now`. As it advances, it performs each of `commands` at its position
    /// and each of `plans` at its time.
    #[must_use]
    pub fn starting_from(now: Sim, commands: Vec<Placed<Action>>, mut plans: Vec<Plan<Action>>) -> Self {
        plans.sort_by_key(|plan| plan.at_us);
        Self {
            checkpoints: vec![Arc::new(now.clone())],
            spacing: SPACING,
            before: None,
            now,
            actions: commands.into(),
            performed: 0,
            plans: VecDeque::from(plans).into(),
            skipped: Vec::new(),
            end: 0,
            end_us: 0,
            marks: Vec::new(),
            marked_step: 0,
            committed_end: 0,
        }
    }

    /// The simulation at the current position.
    #[must_use]
    pub const fn now(&self) -> &Sim {
        &self.now
    }

    /// The recorded actions, including those after the current position.
    #[must_use]
    pub fn actions(&self) -> &[Placed<Action>] {
        &self.actions
    }

    /// The scheduled actions that have not run or been skipped yet, ordered by time.
    #[must_use]
    pub fn scheduled(&self) -> &[Plan<Action>] {
        // The deque is only built from a `Vec` or made contiguous after a push, so it never wraps.
        let (all, wrapped) = self.plans.as_slices();
        debug_assert!(wrapped.is_empty(), "the plans are contiguous");
        all
    }

    /// The scheduled actions that the cluster has rejected so far, with the reasons.
    pub fn skipped(&self) -> impl Iterator<Item = (Plan<Action>, CommandError)> {
        let here = self.now.steps();
        self.skipped.iter().filter(move |&&(step, ..)| step <= here).map(|&(_, plan, why)| (plan, why))
    }

    /// The scheduled actions up to `at_us` that the next step will skip because they are impossible, with the reasons.
    /// The list ends before the first action that is possible.
    pub fn about_to_skip(&self, at_us: u64) -> impl Iterator<Item = (Plan<Action>, CommandError)> {
        let is_replay_finished = self.performed == self.actions.len();
        let due = self.plans.iter().take_while(move |plan| is_replay_finished && plan.at_us <= at_us);
        due.map_while(|plan| Some((*plan, rejection(&self.now, plan)?)))
    }

    /// The scheduled actions to store when the run is saved: both skipped and waiting ones, ordered by time.
    ///
    /// A skipped action is omitted if a replay would wrongly perform it. That can happen if it has the same time as the
    /// last recorded action: it was rejected before that action, but a replay would try it afterwards.
    #[must_use]
    pub fn all_scheduled(&self) -> Vec<Plan<Action>> {
        let mut skipped = self.skipped.clone();
        if let Some(last) = self.actions.last() {
            let is_tied =
                |&(step, plan, _): &(u64, Plan<Action>, CommandError)| step <= last.step && plan.at_us >= last.at_us;
            if skipped.iter().any(is_tied) {
                self.visit(last.step + 1, last.step + 1, |after, _| {
                    skipped.retain(|entry @ (_, plan, _)| !is_tied(entry) || rejection(after, plan).is_some());
                });
            }
        }
        let mut plans: Vec<Plan<Action>> =
            skipped.iter().map(|&(_, plan, _)| plan).chain(self.plans.iter().copied()).collect();
        plans.sort_by_key(|plan| plan.at_us);
        plans
    }

    /// The state one step before the target of the last [seek](Self::seek).
    #[must_use]
    pub fn before(&self) -> Option<&Sim> {
        self.before.as_deref()
    }

    /// The furthest position reached.
    #[must_use]
    pub const fn end(&self) -> u64 {
        self.end
    }

    /// When the furthest position was reached, in global microseconds.
    #[must_use]
    pub const fn end_us(&self) -> u64 {
        self.end_us
    }

    /// The recorded action at this position, if there is one.
    #[must_use]
    pub fn next_action(&self) -> Option<Placed<Action>> {
        let here = (self.now.steps(), self.now.tasks_into());
        self.actions.get(self.performed).copied().filter(|placed| (placed.step, placed.tasks) == here)
    }

    /// Whether a recorded action interrupts the current or next step, after tasks that have not run yet.
    fn has_action_within_step(&self) -> bool {
        let here = (self.now.steps(), self.now.tasks_into());
        self.actions.get(self.performed).is_some_and(|placed| placed.step == here.0 && placed.tasks > here.1)
    }

    /// The scheduled action that the next step will perform, if any. Actions that will be skipped do not count.
    #[must_use]
    pub fn next_scheduled(&self) -> Option<Plan<Action>> {
        if self.plans.is_empty() || self.performed < self.actions.len() || self.now.tasks_into() > 0 {
            return None;
        }
        let event_us = self.now.next_due_us();
        let mut due = self.plans.iter().take_while(|plan| plan.at_us <= event_us);
        due.find(|plan| rejection(&self.now, plan).is_none()).copied()
    }

    /// Whether no recorded action and no plan is still to come.
    fn has_no_future_actions(&self) -> bool {
        self.performed == self.actions.len() && self.plans.is_empty()
    }

    /// When the next step is, in global microseconds.
    #[must_use]
    pub fn next_due_us(&self) -> u64 {
        if self.has_no_future_actions() {
            return self.now.next_due_us();
        }
        match (self.next_action(), self.next_scheduled()) {
            (Some(placed), _) => placed.at_us,
            (None, Some(plan)) => plan.at_us.max(self.now.now_us()),
            (None, None) => self.now.next_due_us(),
        }
    }

    /// Skips the rejected plans that are due before the next step.
    fn skip_rejected_plans(&mut self) {
        if self.plans.is_empty() || self.now.tasks_into() > 0 {
            return;
        }
        let end_us = self.next_due_us().saturating_add(1);
        match self.actions[self.performed..].last() {
            None => self.skip_rejected(0, end_us),
            // Recorded actions remain to be replayed. Leave overdue plans alone: they were not rejected at their time,
            // and wait until after the last recorded action.
            Some(last) => self.skip_rejected(self.now.now_us(), end_us.min(last.at_us)),
        }
    }

    /// Skips the plans in `start_us..end_us`, up to the first one that the cluster would accept.
    fn skip_rejected(&mut self, start_us: u64, end_us: u64) {
        let first = self.plans.partition_point(|plan| plan.at_us < start_us);
        let (sim, skipped_before) = (&self.now, self.skipped.len());
        let due = self.plans.range(first..).take_while(|plan| plan.at_us < end_us);
        self.skipped.extend(due.map_while(|plan| {
            Some((sim.steps(), Plan { at_us: plan.at_us.max(sim.now_us()), ..*plan }, rejection(sim, plan)?))
        }));
        let count = self.skipped.len() - skipped_before;
        self.plans.drain(first..first + count);
    }

    /// If the next step is a plan, moves it to the recorded actions.
    fn record_due_plan(&mut self) {
        self.skip_rejected_plans();
        if let Some(plan) = self.next_scheduled() {
            self.plans.pop_front();
            let placed = Placed::manual(self.now.steps(), plan.at_us.max(self.now.now_us()), plan.command);
            self.actions.push(Placed { is_planned: true, ..placed });
        }
    }

    /// Runs one step: the action recorded here, a due plan or the next event. Stops early if an action is recorded
    /// inside the step. Returns false if nothing is pending.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded action cannot be executed at its position. The run stops before that action.
    pub fn step(&mut self) -> Result<bool, CommandError> {
        let before = self.now.steps();
        while self.has_action_within_step() {
            if !self.step_task()? {
                return Ok(false);
            }
            if self.now.steps() > before {
                // The step had fewer tasks than the action's position requires.
                return Err(CommandError::NoSuchEvent);
            }
            if self.next_action().is_some() {
                return Ok(true);
            }
        }
        if !self.plans.is_empty() {
            self.record_due_plan();
        }
        match self.next_action() {
            Some(placed) => {
                let interrupted_marks = self.marks_of_open_step();
                self.now.perform(placed)?;
                self.actions[self.performed].check = Some(self.now.check_byte());
                self.performed += 1;
                if self.now.steps() > self.marked_step {
                    self.marks.extend(interrupted_marks);
                }
            }
            None => {
                if !self.now.step() {
                    return Ok(false);
                }
            }
        }
        self.record_progress();
        Ok(true)
    }

    /// Runs one executor task of the next step, or the action that is due here. Returns false if nothing is pending.
    ///
    /// # Errors
    /// As with [`step`](Self::step).
    pub fn step_task(&mut self) -> Result<bool, CommandError> {
        if self.next_action().is_some() || self.next_scheduled().is_some() {
            return self.step();
        }
        self.skip_rejected_plans();
        if !self.now.step_task() {
            return Ok(false);
        }
        self.record_progress();
        Ok(true)
    }

    /// Updates the marks, the end of the run and the checkpoints after the simulation has advanced.
    fn record_progress(&mut self) {
        self.mark();
        self.end = self.end.max(self.now.steps());
        self.end_us = self.end_us.max(self.now.now_us());
        self.checkpoint_if_due();
    }

    fn checkpoint_if_due(&mut self) {
        let last = self.checkpoints.last().map_or(0, |checkpoint| checkpoint.steps());
        if self.now.steps() < last.saturating_add(self.spacing) || self.now.tasks_into() > 0 {
            return;
        }
        self.checkpoints.push(Arc::new(self.now.clone()));
        if self.checkpoints.len() > CHECKPOINTS_MAX {
            self.spacing *= 2;
            let mut is_odd = false;
            self.checkpoints.retain(|_| {
                is_odd = !is_odd;
                is_odd
            });
        }
    }

    /// Discards the recorded actions after the current position. Those that came from plans are scheduled again.
    fn discard_later_actions(&mut self) {
        // Plans that were skipped after this position are scheduled again too, because they may now succeed.
        let begun = self.now.steps() + u64::from(self.now.tasks_into() > 0);
        let skipped = self.skipped.extract_if(.., |&mut (step, ..)| step >= begun).map(|(step, plan, _)| (step, plan));
        let planned = self.actions.drain(self.performed..).filter(|placed| placed.is_planned);
        let executed = planned.map(|placed| (placed.step, Plan { at_us: placed.at_us, command: placed.command }));
        let waiting = self.plans.iter().map(|&plan| (u64::MAX, plan));
        let mut all: Vec<(u64, Plan<Action>)> = skipped.chain(executed).chain(waiting).collect();
        // Plans of one instant keep their order.
        all.sort_by_key(|&(step, plan)| (plan.at_us, step));
        *self.plans = all.into_iter().map(|(_, plan)| plan).collect();
    }

    /// Schedules an action, whose time must not be in the past. The run after the current position is discarded, as by
    /// [`forget_ahead`](Self::forget_ahead).
    pub fn schedule(&mut self, plan: Plan<Action>) {
        self.forget_ahead();
        self.plans.push_back(plan);
        self.plans.make_contiguous().sort_by_key(|plan| plan.at_us);
    }

    /// Cancels a scheduled action.
    pub fn unschedule(&mut self, plan: Plan<Action>) {
        if let Some(index) = self.plans.iter().position(|&known| known == plan) {
            self.plans.remove(index);
        }
    }

    /// Discards the marks and checkpoints after a position, and makes the current position the end of the run.
    fn truncate(&mut self, here: u64) {
        self.end = self.now.steps();
        self.end_us = self.now.now_us();
        self.marks.retain(|mark| mark.step <= here);
        self.marked_step = self.marked_step.min(here);
        let last = self.marks.iter().rev().find_map(|mark| match mark.what {
            MarkKind::Committed { end } => Some(end),
            _ => None,
        });
        self.committed_end = last.unwrap_or(0);
        self.checkpoints.retain(|checkpoint| checkpoint.steps() <= here);
    }

    /// Discards the marks, checkpoints and manual actions after the current position. Scheduled actions are kept.
    pub fn forget_ahead(&mut self) {
        self.discard_later_actions();
        self.truncate(self.now.steps());
    }

    /// Performs a new action here, and forgets the later ones.
    ///
    /// # Errors
    /// [`CommandError`] if the action cannot be executed. The history is then unchanged.
    pub fn perform(&mut self, placed: Placed<Action>) -> Result<(), CommandError> {
        let placed = Placed { step: self.now.steps(), tasks: self.now.tasks_into(), ..placed };
        let interrupted_marks = self.marks_of_open_step();
        self.now.check(placed.at_us, &placed.command)?;
        self.discard_later_actions();
        self.skip_rejected(0, placed.at_us);
        self.now.perform(placed)?;
        self.actions.push(Placed { check: Some(self.now.check_byte()), ..placed });
        self.performed += 1;
        self.truncate(placed.step);
        self.marks.extend(interrupted_marks);
        self.mark();
        self.checkpoint_if_due();
        Ok(())
    }

    /// Moves backward or forward to the position after `step` steps and `tasks` tasks of the next step. Stops early if
    /// nothing is pending or if an action ends the step.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded action fails during the replay.
    pub fn seek(&mut self, step: u64, tasks: u32) -> Result<(), CommandError> {
        let after = self.checkpoints.partition_point(|checkpoint| checkpoint.steps() <= step);
        let index = after.saturating_sub(1);
        // Start before the target, so that the replay regenerates the trace of the last step.
        let index = if self.checkpoints[index].steps() == step { index.saturating_sub(1) } else { index };
        let from = &self.checkpoints[index];
        let is_back = (step, tasks) < (self.now.steps(), self.now.tasks_into());
        if is_back || from.steps() > self.now.steps() {
            self.now = Sim::clone(from);
            let here = self.now.steps();
            self.performed = self.actions.partition_point(|placed| placed.step < here);
            self.before = None;
        }
        // When the run stops inside a step, `before` is the state at the start of that step.
        let before_step = step.saturating_sub(u64::from(tasks == 0));
        while self.now.steps() < step {
            if self.now.steps() == before_step {
                self.before = Some(Arc::new(self.now.clone()));
            }
            if !self.step()? {
                break;
            }
        }
        if tasks > 0 && self.now.steps() == step && self.now.tasks_into() == 0 {
            self.before = Some(Arc::new(self.now.clone()));
        }
        while self.now.steps() == step && self.now.tasks_into() < tasks {
            self.skip_rejected_plans();
            if self.next_action().is_some() || self.next_scheduled().is_some() || !self.now.step_task() {
                break;
            }
        }
        self.mark();
        self.end = self.end.max(self.now.steps());
        Ok(())
    }

    /// Replays the steps `first..=last` on a copy, and calls `visit` with the state after each step and that step's
    /// trace. Steps are counted from 1, and step 0 is the start of the run.
    pub fn visit(&self, first: u64, last: u64, mut visit: impl FnMut(&Sim, &[TraceEvent])) {
        let after = self.checkpoints.partition_point(|checkpoint| checkpoint.steps() < first.max(1));
        let start = &self.checkpoints[after.saturating_sub(1)];
        let mut copy = Self {
            now: Sim::clone(start),
            checkpoints: vec![Arc::clone(start)],
            spacing: u64::MAX,
            before: None,
            actions: self.actions.clone(),
            performed: self.actions.partition_point(|placed| placed.step < start.steps()),
            plans: VecDeque::new().into(),
            skipped: Vec::new(),
            end: self.end,
            end_us: self.end_us,
            marks: Vec::new(),
            marked_step: u64::MAX,
            committed_end: 0,
        };
        if first == 0 {
            visit(&copy.now, copy.now.last_step());
        }
        while copy.now.steps() < last {
            let before = copy.now.steps();
            if !copy.step().unwrap_or(false) {
                break;
            }
            if copy.now.steps() > before && copy.now.steps() >= first {
                visit(&copy.now, copy.now.last_step());
            }
        }
    }

    /// The timeline marks of the whole run, in order, including those after the current position.
    #[must_use]
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Records the marks of the last step, unless they are recorded already.
    #[inline(always)]
    fn mark(&mut self) {
        let step = self.now.steps();
        if step <= self.marked_step {
            return;
        }
        self.marked_step = step;
        let is_routine = |event: &TraceEvent| match &event.what {
            TraceEventKind::Note(note) => {
                note.role_change().is_none() && note.commit().is_none_or(|end| end <= self.committed_end)
            }
            TraceEventKind::Failed(..) | TraceEventKind::Ended(_) | TraceEventKind::Command(_) => false,
            _ => true,
        };
        if !self.now.last_step().iter().all(is_routine) || !self.now.violations().is_empty() || self.is_extended_fault()
        {
            self.add_marks(step);
        }
    }

    /// Whether the last step was a fault action other than a [`Command`]. Those do not appear in [`Sim::last_step`].
    fn is_extended_fault(&self) -> bool {
        self.now.last_trace().action().is_some_and(|action| action.is_fault())
    }

    #[inline(never)]
    fn add_marks(&mut self, step: u64) {
        let marks = self.marks_of(step);
        for mark in &marks {
            if let MarkKind::Committed { end } = mark.what {
                self.committed_end = end;
            }
        }
        self.marks.extend(marks);
        let violations = self.now.violations().iter().rev().take_while(|violation| violation.step == step);
        let at_us = self.now.now_us();
        self.marks.extend(violations.map(|violation| Mark {
            step,
            at_us,
            replica: violation.replica,
            what: MarkKind::Broken,
        }));
    }

    /// The marks for the part of an unfinished step that has run. They must be collected before an action interrupts
    /// the step, because the action clears the trace.
    fn marks_of_open_step(&self) -> Vec<Mark> {
        if self.now.tasks_into() == 0 { Vec::new() } else { self.marks_of(self.now.steps() + 1) }
    }

    /// The marks for the simulation's current trace, labelled with `step`.
    fn marks_of(&self, step: u64) -> Vec<Mark> {
        let mut committed = self.committed_end;
        let mut marks = Vec::new();
        for event in self.now.last_step() {
            let (replica, what) = match event.what {
                TraceEventKind::Note(note) => match (note.role_change(), note.commit()) {
                    (Some(change), _) => (event.replica, MarkKind::Became { role: change.to, epoch: change.epoch }),
                    (None, Some(end)) if end > committed => {
                        committed = end;
                        (event.replica, MarkKind::Committed { end })
                    }
                    (None, _) => continue,
                },
                TraceEventKind::Failed(..) | TraceEventKind::Ended(_) => (event.replica, MarkKind::Stopped),
                TraceEventKind::Command(Command::Crash { replica, .. }) => (replica, MarkKind::Stopped),
                TraceEventKind::Command(command) if command.is_fault() => (command.place(), MarkKind::Fault),
                _ => continue,
            };
            marks.push(Mark { step, at_us: event.at_us, replica, what });
        }
        if let Some(action) = self.now.last_trace().action().filter(Action::is_fault) {
            marks.push(Mark { step, at_us: self.now.now_us(), replica: action.place(), what: MarkKind::Fault });
        }
        marks
    }

    /// Moves to the last position at or before `at_us` (global microseconds), but not beyond the end of the run.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded action fails during the replay.
    pub fn seek_time(&mut self, at_us: u64) -> Result<(), CommandError> {
        let after = self.checkpoints.partition_point(|checkpoint| checkpoint.now_us() <= at_us);
        let start = self.checkpoints[after.saturating_sub(1)].steps();
        self.seek(start, 0)?;
        while self.now.steps() < self.end && self.next_due_us() <= at_us {
            if !self.step()? {
                break;
            }
        }
        Ok(())
    }
}
