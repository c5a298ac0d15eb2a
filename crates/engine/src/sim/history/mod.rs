//! Records a simulation run, so that the user can rewind it and continue from any earlier point.
//!
//! A run advances in *steps*, each of which is one event or one user command. A *position* is a pair: the number of
//! completed steps, and the number of [tasks](crate::sim#terms) that have run in the next, unfinished step.
//!
//! The simulation is deterministic, so a history stores only the user's commands and occasional *checkpoints*, which are
//! clones of the simulation. To *seek* to a position, it restores the nearest earlier checkpoint and replays from
//! there. At first, a checkpoint is taken every [`SPACING`] steps. When there are more than [`CHECKPOINTS_MAX`], every
//! second one is dropped and the spacing doubles. Clones of a history share their checkpoints, so it is cheap to clone
//! one and try an alternative continuation.
//!
//! A command is in one of three lists:
//!
//! - A *recorded* command has a position, at which every replay performs it.
//! - A *plan*, or *scheduled command*, has a time instead. It waits until then, and becomes recorded when it runs.
//! - A plan is *skipped* if it is impossible at its time, such as crashing a node that is already down. Skipping a plan
//!   does not count as a step. A saved run lists skipped and waiting plans together, so a replay tries each skipped
//!   plan again, with the same result.
//!
//! The history also collects the [`Mark`]s, the notable events that the timeline shows for the whole run.
//!
//! # Invariants
//!
//! No waiting plan runs until all recorded commands have been performed, even if the plan's time has passed.

use super::cluster::Sim;
use super::command::{Command, CommandError, Placed, Plan};
use super::trace::{Mark, MarkKind, TraceEvent, TraceEventKind};
use crate::order::Order;
use crate::raft::RoleKind;
use std::collections::VecDeque;
use std::sync::Arc;

/// The initial number of steps between checkpoints. At this spacing, a run reaches [`CHECKPOINTS_MAX`] checkpoints
/// after about a million steps, and the spacing then doubles.
const SPACING: u64 = 512;
const CHECKPOINTS_MAX: usize = 2_000;

/// A simulation that can be rewound to any earlier [position](crate::sim#terms). It records the user's commands, and
/// replays them from periodic copies of the simulation.
#[derive(Clone, Debug)]
pub struct History {
    /// The simulation at the current position.
    sim: Sim,
    /// Ordered by step. The first is the initial state.
    checkpoints: Vec<Arc<Sim>>,
    /// The minimum number of steps between checkpoints.
    spacing: u64,
    /// The state before the last step that a seek replayed, so that callers can see what that step changed.
    previous_state: Option<Arc<Sim>>,
    /// The recorded commands, ordered by position.
    commands: Vec<Placed>,
    /// How many of `commands` have been performed at the current position.
    performed: usize,
    /// The plans that have not run or been skipped yet, ordered by time.
    plans: VecDeque<Plan>,
    /// The skipped plans, each with the number of steps that had completed when it was rejected, and the reason.
    skipped: Vec<(u64, Plan, CommandError)>,
    /// The highest number of completed steps that the run has reached since the last new command.
    furthest_step: u64,
    /// The latest time that the run has reached since the last new command, in global microseconds.
    furthest_us: u64,
    marks: Vec<Mark>,
    /// The last step whose marks are in `marks`. A replay of that step or an earlier one adds none.
    marked_step: u64,
    /// The offset after the last committed entry, as of `marked_step`. Only a higher commit gets a new mark.
    committed_end: u64,
}

/// Why the cluster would reject a due plan; `None` if it would accept it.
fn rejection(sim: &Sim, plan: &Plan) -> Option<CommandError> {
    sim.check_command(plan.at_us.max(sim.now_us()), &plan.command).err()
}

impl History {
    /// A history that starts with the new cluster `sim`. As the run advances, the history performs each of `commands` at
    /// its position and each of `plans` at its time.
    #[must_use]
    pub fn starting_from(sim: Sim, commands: Vec<Placed>, mut plans: Vec<Plan>) -> Self {
        plans.order_by_key(|plan| plan.at_us);
        // The only voter of a KRaft cluster elects itself while it starts.
        let first_win = sim.leader().map(|(replica, epoch)| Mark {
            step: 0,
            at_us: 0,
            replica,
            kind: MarkKind::Became { role: RoleKind::Leader, epoch },
        });
        Self {
            checkpoints: vec![Arc::new(sim.clone())],
            spacing: SPACING,
            previous_state: None,
            sim,
            commands,
            performed: 0,
            plans: plans.into(),
            skipped: Vec::new(),
            furthest_step: 0,
            furthest_us: 0,
            marks: first_win.into_iter().collect(),
            marked_step: 0,
            committed_end: 0,
        }
    }

    /// The simulation at the current position.
    #[must_use]
    pub const fn now(&self) -> &Sim {
        &self.sim
    }

    /// The recorded commands, including those after the current position.
    #[must_use]
    pub fn commands(&self) -> &[Placed] {
        &self.commands
    }

    /// The scheduled commands that have not run or been skipped yet, ordered by time.
    #[must_use]
    pub fn scheduled(&self) -> &[Plan] {
        // The deque is always contiguous: it is built in one piece, and `schedule` makes it contiguous again after a
        // push. Its first slice therefore holds every plan.
        let (all, wrapped) = self.plans.as_slices();
        debug_assert!(wrapped.is_empty(), "the plans are contiguous");
        all
    }

    /// The scheduled commands that the cluster has rejected up to the current position, with the reasons.
    pub fn skipped(&self) -> impl Iterator<Item = (Plan, CommandError)> {
        let current_step = self.sim.steps();
        self.skipped.iter().filter(move |&&(step, ..)| step <= current_step).map(|&(_, plan, error)| (plan, error))
    }

    /// The scheduled commands that are due by `at_us` and are impossible in the current state, with the reasons. The
    /// list ends before the first command that is possible, and is empty while recorded commands remain to be replayed.
    pub fn about_to_skip(&self, at_us: u64) -> impl Iterator<Item = (Plan, CommandError)> {
        let is_replay_finished = self.performed == self.commands.len();
        let due = self.plans.iter().take_while(move |plan| is_replay_finished && plan.at_us <= at_us);
        due.map_while(|plan| Some((*plan, rejection(&self.sim, plan)?)))
    }

    /// The scheduled commands to store when the run is saved: both skipped and waiting ones, ordered by time.
    ///
    /// A skipped command is omitted if a replay would wrongly perform it. That can happen if the skipped command has the
    /// same time as the last recorded command. The original run tried the skipped command first, but a replay tries it
    /// second, when it may have become possible.
    #[must_use]
    pub fn all_scheduled(&self) -> Vec<Plan> {
        let mut skipped = self.skipped.clone();
        if let Some(last) = self.commands.last() {
            let was_skipped_at_last_command =
                |&(step, plan, _): &(u64, Plan, CommandError)| step <= last.step && plan.at_us >= last.at_us;
            if skipped.iter().any(was_skipped_at_last_command) {
                self.visit(last.step + 1, last.step + 1, |after, _| {
                    skipped.retain(|entry @ (_, plan, _)| {
                        !was_skipped_at_last_command(entry) || rejection(after, plan).is_some()
                    });
                });
            }
        }
        let mut plans: Vec<Plan> = skipped.iter().map(|&(_, plan, _)| plan).chain(self.plans.iter().copied()).collect();
        plans.order_by_key(|plan| plan.at_us);
        plans
    }

    /// The state before the last step that a [seek](Self::seek) replayed, so that the caller can see what that step
    /// changed. If the seek stopped inside a step, this is the state at the start of that step.
    #[must_use]
    pub fn before(&self) -> Option<&Sim> {
        self.previous_state.as_deref()
    }

    /// The end of the run: the highest number of completed steps that it has reached. Rewinding does not lower this
    /// number. A new command after a rewind can, because it discards the later steps.
    #[must_use]
    pub const fn end(&self) -> u64 {
        self.furthest_step
    }

    /// The simulated time at the [end](Self::end) of the run, in global microseconds.
    #[must_use]
    pub const fn end_us(&self) -> u64 {
        self.furthest_us
    }

    /// The recorded command that is to be performed at the current position, if there is one.
    #[must_use]
    pub fn next_command(&self) -> Option<Placed> {
        let position = (self.sim.steps(), self.sim.tasks_into());
        self.commands.get(self.performed).copied().filter(|placed| (placed.step, placed.tasks) == position)
    }

    /// Whether the next recorded command is in the middle of the open or next step, so that some of that step's tasks
    /// must run before it.
    fn has_command_within_step(&self) -> bool {
        let (steps, tasks) = (self.sim.steps(), self.sim.tasks_into());
        self.commands.get(self.performed).is_some_and(|placed| placed.step == steps && placed.tasks > tasks)
    }

    /// The scheduled command that the next step will perform, if any. Commands that will be skipped do not count.
    #[must_use]
    pub fn next_scheduled(&self) -> Option<Plan> {
        if self.plans.is_empty() || self.performed < self.commands.len() || self.sim.tasks_into() > 0 {
            return None;
        }
        let event_us = self.sim.next_due_us();
        let mut due = self.plans.iter().take_while(|plan| plan.at_us <= event_us);
        due.find(|plan| rejection(&self.sim, plan).is_none()).copied()
    }

    /// Whether no recorded command and no plan is still to come.
    fn has_no_future_commands(&self) -> bool {
        self.performed == self.commands.len() && self.plans.is_empty()
    }

    /// The time of the next step, in global microseconds. That step is the recorded command at the current position, if
    /// there is one. Otherwise it is a due plan or, failing that, the next event.
    #[must_use]
    pub fn next_due_us(&self) -> u64 {
        if self.has_no_future_commands() {
            return self.sim.next_due_us();
        }
        match (self.next_command(), self.next_scheduled()) {
            (Some(placed), _) => placed.at_us,
            (None, Some(plan)) => plan.at_us.max(self.sim.now_us()),
            (None, None) => self.sim.next_due_us(),
        }
    }

    /// Skips the plans that are due no later than the next step, and that the cluster would reject.
    fn skip_rejected_plans(&mut self) {
        if self.plans.is_empty() || self.sim.tasks_into() > 0 {
            return;
        }
        let end_us = self.next_due_us().saturating_add(1);
        match self.commands[self.performed..].last() {
            None => self.skip_rejected(0, end_us),
            // Recorded commands remain to be replayed, and no plan may run before the last of them. A plan is still
            // checked when the replay reaches its time, so that an impossible one is skipped as in the original run. A
            // plan that is still in the list when the clock passes its time waits until the last recorded command has
            // run.
            Some(last) => self.skip_rejected(self.sim.now_us(), end_us.min(last.at_us)),
        }
    }

    /// Skips the plans whose times are in `start_us..end_us`, stopping before the first one that the cluster would
    /// accept.
    fn skip_rejected(&mut self, start_us: u64, end_us: u64) {
        let first = self.plans.partition_point(|plan| plan.at_us < start_us);
        let (sim, skipped_before) = (&self.sim, self.skipped.len());
        let due = self.plans.range(first..).take_while(|plan| plan.at_us < end_us);
        self.skipped.extend(due.map_while(|plan| {
            Some((sim.steps(), Plan { at_us: plan.at_us.max(sim.now_us()), ..*plan }, rejection(sim, plan)?))
        }));
        let count = self.skipped.len() - skipped_before;
        self.plans.drain(first..first + count);
    }

    /// If the next step is a plan, moves it to the recorded commands.
    fn record_due_plan(&mut self) {
        self.skip_rejected_plans();
        if let Some(plan) = self.next_scheduled() {
            self.plans.pop_front();
            let placed = Placed::manual(self.sim.steps(), plan.at_us.max(self.sim.now_us()), plan.command);
            self.commands.push(Placed { is_planned: true, ..placed });
        }
    }

    /// Runs one step: the command recorded at the current position, a due plan or the next event. If a command is
    /// recorded in the middle of the step, this call stops just before that command, and the next call performs it.
    /// Returns false if no command, plan or event is left to run.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded command cannot be executed at its position. The run stops before that command.
    pub fn step(&mut self) -> Result<bool, CommandError> {
        let steps_before = self.sim.steps();
        while self.has_command_within_step() {
            if !self.step_task()? {
                return Ok(false);
            }
            if self.sim.steps() > steps_before {
                // The step had fewer tasks than the command's position requires.
                return Err(CommandError::NoSuchEvent);
            }
            if self.next_command().is_some() {
                return Ok(true);
            }
        }
        if !self.plans.is_empty() {
            self.record_due_plan();
        }
        match self.next_command() {
            Some(placed) => {
                let interrupted_marks = self.marks_of_open_step();
                self.sim.perform(placed)?;
                self.commands[self.performed].check = Some(self.sim.check_byte());
                self.performed += 1;
                if self.sim.steps() > self.marked_step {
                    self.marks.extend(interrupted_marks);
                }
            }
            None => {
                if !self.sim.step() {
                    return Ok(false);
                }
            }
        }
        self.record_progress();
        Ok(true)
    }

    /// Runs a single task of the open or next step. If a recorded command or a plan is due, performs that instead.
    /// Returns false if no command, plan or event is left to run.
    ///
    /// # Errors
    /// As with [`step`](Self::step).
    pub fn step_task(&mut self) -> Result<bool, CommandError> {
        if self.next_command().is_some() || self.next_scheduled().is_some() {
            return self.step();
        }
        self.skip_rejected_plans();
        if !self.sim.step_task() {
            return Ok(false);
        }
        self.record_progress();
        Ok(true)
    }

    /// Updates the marks, the end of the run and the checkpoints after the simulation has advanced.
    fn record_progress(&mut self) {
        self.record_marks();
        self.furthest_step = self.furthest_step.max(self.sim.steps());
        self.furthest_us = self.furthest_us.max(self.sim.now_us());
        self.checkpoint_if_due();
    }

    fn checkpoint_if_due(&mut self) {
        let last = self.checkpoints.last().map_or(0, |checkpoint| checkpoint.steps());
        if self.sim.steps() < last.saturating_add(self.spacing) || self.sim.tasks_into() > 0 {
            return;
        }
        self.checkpoints.push(Arc::new(self.sim.clone()));
        if self.checkpoints.len() > CHECKPOINTS_MAX {
            self.spacing *= 2;
            // Keep every second checkpoint, starting with the initial state.
            let mut is_kept = false;
            self.checkpoints.retain(|_| {
                is_kept = !is_kept;
                is_kept
            });
        }
    }

    /// Discards the recorded commands after the current position. Those that came from plans are scheduled again.
    fn discard_later_commands(&mut self) {
        // Plans that were skipped at or after the current position are scheduled again too, because they may succeed if
        // the run continues differently. In an open step, those skipped before that step began stay skipped.
        let steps_begun = self.sim.steps() + u64::from(self.sim.tasks_into() > 0);
        let skipped =
            self.skipped.extract_if(.., |&mut (step, ..)| step >= steps_begun).map(|(step, plan, _)| (step, plan));
        let planned = self.commands.drain(self.performed..).filter(|placed| placed.is_planned);
        let executed = planned.map(|placed| (placed.step, Plan { at_us: placed.at_us, command: placed.command }));
        let waiting = self.plans.iter().map(|&plan| (u64::MAX, plan));
        let mut all: Vec<(u64, Plan)> = skipped.chain(executed).chain(waiting).collect();
        // Plans with the same time keep the order in which they were tried, and those that were never tried come last.
        all.order_by_key(|&(step, plan)| (plan.at_us, step));
        self.plans = all.into_iter().map(|(_, plan)| plan).collect();
    }

    /// Schedules a command, whose time must not be in the past. The run after the current position is discarded, as by
    /// [`forget_ahead`](Self::forget_ahead).
    pub fn schedule(&mut self, plan: Plan) {
        self.forget_ahead();
        self.plans.push_back(plan);
        self.plans.make_contiguous().order_by_key(|plan| plan.at_us);
    }

    /// Cancels a scheduled command.
    pub fn unschedule(&mut self, plan: Plan) {
        if let Some(index) = self.plans.iter().position(|&known| known == plan) {
            self.plans.remove(index);
        }
    }

    /// Discards the marks and checkpoints after `last_kept_step`, and makes the current position the end of the run.
    fn truncate(&mut self, last_kept_step: u64) {
        self.furthest_step = self.sim.steps();
        self.furthest_us = self.sim.now_us();
        self.marked_step = self.marked_step.min(last_kept_step);
        self.checkpoints.truncate(self.checkpoints.partition_point(|checkpoint| checkpoint.steps() <= last_kept_step));
        let kept_count = self.marks.partition_point(|mark| mark.step <= last_kept_step);
        if kept_count < self.marks.len() {
            self.marks.truncate(kept_count);
            let last_commit = self.marks.iter().rev().find_map(|mark| match mark.kind {
                MarkKind::Committed { end } => Some(end),
                _ => None,
            });
            self.committed_end = last_commit.unwrap_or(0);
        }
    }

    /// Discards the run after the current position: its marks, its checkpoints and the commands that the user performed
    /// directly. Scheduled commands are kept, and those that ran or were skipped in the discarded part are scheduled
    /// again.
    pub fn forget_ahead(&mut self) {
        self.discard_later_commands();
        self.truncate(self.sim.steps());
    }

    /// Performs a new command and records it at the current position, ignoring `placed.step` and `placed.tasks`. The run
    /// after the current position is discarded, as by [`forget_ahead`](Self::forget_ahead).
    ///
    /// # Errors
    /// [`CommandError`] if the command cannot be executed. The history is then unchanged.
    pub fn perform(&mut self, placed: Placed) -> Result<(), CommandError> {
        let placed = Placed { step: self.sim.steps(), tasks: self.sim.tasks_into(), ..placed };
        let interrupted_marks = self.marks_of_open_step();
        self.sim.check_command(placed.at_us, &placed.command)?;
        self.discard_later_commands();
        // The command advances the clock to its own time. Impossible plans that are due before that time are skipped
        // now, as they will be in a replay.
        self.skip_rejected(0, placed.at_us);
        self.sim.perform(placed)?;
        self.commands.push(Placed { check: Some(self.sim.check_byte()), ..placed });
        self.performed += 1;
        self.truncate(placed.step);
        self.marks.extend(interrupted_marks);
        self.record_marks();
        self.checkpoint_if_due();
        Ok(())
    }

    /// Moves backward or forward to the position after `step` steps and `tasks` tasks of the next step. Stops early if
    /// the run has no more commands or events. Also stops early if, before `tasks` tasks have run, the step ends or an
    /// command is due.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded command fails during the replay.
    pub fn seek(&mut self, step: u64, tasks: u32) -> Result<(), CommandError> {
        let usable = self.checkpoints.partition_point(|checkpoint| checkpoint.steps() <= step);
        let index = usable.saturating_sub(1);
        // A checkpoint does not store the trace of its last step. If the checkpoint is exactly at `step`, use the
        // previous one, so that the replay regenerates that trace.
        let index = if self.checkpoints[index].steps() == step { index.saturating_sub(1) } else { index };
        let checkpoint = &self.checkpoints[index];
        let is_backward = (step, tasks) < (self.sim.steps(), self.sim.tasks_into());
        // Restore the checkpoint, unless the current state is already between the checkpoint and the target.
        if is_backward || checkpoint.steps() > self.sim.steps() {
            self.sim = Sim::clone(checkpoint);
            let restored_step = self.sim.steps();
            self.performed = self.commands.partition_point(|placed| placed.step < restored_step);
            self.previous_state = None;
        }
        // Save `previous_state` at the start of the last step that the seek runs, whether in full or in part.
        // `before_step` is the number of steps completed at that point.
        let before_step = step.saturating_sub(u64::from(tasks == 0));
        while self.sim.steps() < step {
            if self.sim.steps() == before_step {
                self.previous_state = Some(Arc::new(self.sim.clone()));
            }
            if !self.step()? {
                break;
            }
        }
        if tasks > 0 && self.sim.steps() == step && self.sim.tasks_into() == 0 {
            self.previous_state = Some(Arc::new(self.sim.clone()));
        }
        while self.sim.steps() == step && self.sim.tasks_into() < tasks {
            self.skip_rejected_plans();
            if self.next_command().is_some() || self.next_scheduled().is_some() || !self.sim.step_task() {
                break;
            }
        }
        self.record_marks();
        self.furthest_step = self.furthest_step.max(self.sim.steps());
        Ok(())
    }

    /// Replays the steps `first..=last` on a copy, and calls `visit` with the state after each step and that step's
    /// trace. Steps are counted from 1, and step 0 is the start of the run.
    pub fn visit(&self, first: u64, last: u64, mut visit: impl FnMut(&Sim, &[TraceEvent])) {
        let usable = self.checkpoints.partition_point(|checkpoint| checkpoint.steps() < first.max(1));
        let start = &self.checkpoints[usable.saturating_sub(1)];
        // The copy needs no plans, because those that ran are among the recorded commands. The `u64::MAX` values prevent
        // the copy from taking checkpoints and collecting marks.
        let commands = &self.commands[self.commands.partition_point(|placed| placed.step < start.steps())..];
        let mut copy = Self {
            sim: Sim::clone(start),
            checkpoints: vec![Arc::clone(start)],
            spacing: u64::MAX,
            previous_state: None,
            commands: commands[..commands.partition_point(|placed| placed.step <= last)].to_vec(),
            performed: 0,
            plans: VecDeque::new(),
            skipped: Vec::new(),
            furthest_step: self.furthest_step,
            furthest_us: self.furthest_us,
            marks: Vec::new(),
            marked_step: u64::MAX,
            committed_end: 0,
        };
        if first == 0 {
            visit(&copy.sim, copy.sim.last_step());
        }
        while copy.sim.steps() < last {
            let steps_before = copy.sim.steps();
            if !copy.step().unwrap_or(false) {
                break;
            }
            if copy.sim.steps() > steps_before && copy.sim.steps() >= first {
                visit(&copy.sim, copy.sim.last_step());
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
    fn record_marks(&mut self) {
        let step = self.sim.steps();
        if step <= self.marked_step {
            return;
        }
        self.marked_step = step;
        // Most steps get no mark, so a cheap test avoids building the list for them.
        let is_routine = |event: &TraceEvent| match &event.kind {
            TraceEventKind::Note(note) => {
                note.role_change().is_none() && note.commit().is_none_or(|end| end <= self.committed_end)
            }
            TraceEventKind::Failed(..) | TraceEventKind::Ended(_) | TraceEventKind::Command(_) => false,
            _ => true,
        };
        if !self.sim.last_step().iter().all(is_routine) || !self.sim.violations().is_empty() {
            self.add_marks(step);
        }
    }

    /// Appends the marks of the step that has just completed: those for its trace, and one for each safety violation.
    #[inline(never)]
    fn add_marks(&mut self, step: u64) {
        let marks = self.marks_of(step);
        for mark in &marks {
            if let MarkKind::Committed { end } = mark.kind {
                self.committed_end = end;
            }
        }
        self.marks.extend(marks);
        let violations = self.sim.violations().iter().rev().take_while(|violation| violation.step == step);
        let at_us = self.sim.now_us();
        self.marks.extend(violations.map(|violation| Mark {
            step,
            at_us,
            replica: violation.replica,
            kind: MarkKind::Violation,
        }));
    }

    /// The marks for the part of an unfinished step that has run. They must be collected before a command interrupts
    /// the step, because the command clears the trace.
    fn marks_of_open_step(&self) -> Vec<Mark> {
        if self.sim.tasks_into() == 0 { Vec::new() } else { self.marks_of(self.sim.steps() + 1) }
    }

    /// The marks for the simulation's current trace, labelled with `step`.
    fn marks_of(&self, step: u64) -> Vec<Mark> {
        let mut committed = self.committed_end;
        let mut marks = Vec::new();
        let mut disk_fault = None;
        for event in self.sim.last_step() {
            let (replica, kind) = match event.kind {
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
                // A change to a disk is marked after its effects. Challenges count the commits since the last fault, so
                // the grades of stored results depend on this order.
                TraceEventKind::Command(command) if command.is_fault() && command.concerns_disk() => {
                    disk_fault = Some(Mark { step, at_us: event.at_us, replica: event.replica, kind: MarkKind::Fault });
                    continue;
                }
                TraceEventKind::Command(command) if command.is_fault() => (event.replica, MarkKind::Fault),
                _ => continue,
            };
            marks.push(Mark { step, at_us: event.at_us, replica, kind });
        }
        marks.extend(disk_fault);
        marks
    }

    /// Moves to the last position at or before `at_us` (global microseconds), but not beyond the end of the run.
    ///
    /// # Errors
    /// [`CommandError`] if a recorded command fails during the replay.
    pub fn seek_time(&mut self, at_us: u64) -> Result<(), CommandError> {
        let usable = self.checkpoints.partition_point(|checkpoint| checkpoint.now_us() <= at_us);
        let start = self.checkpoints[usable.saturating_sub(1)].steps();
        self.seek(start, 0)?;
        while self.sim.steps() < self.furthest_step && self.next_due_us() <= at_us {
            if !self.step()? {
                break;
            }
        }
        Ok(())
    }
}
