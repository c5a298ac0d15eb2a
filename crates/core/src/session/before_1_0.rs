//! Keeps links from the preview release, which preceded 1.0, working by converting their runs.
//!
//! Such a run has the same version numbers as one of 1.0, but its [digests](crate::sim::Digests) have another layout,
//! and its timer and task numbers start again when a node restarts. The run is replayed twice in lockstep: with the
//! preview's numbers and digests, to verify it, and with the current ones, to renumber its commands.
//!
//! Both replays follow the rules as corrected in 1.0. Once these make the run diverge, commands keep their times. A
//! command that has become impossible is kept as a scheduled [`Plan`], which the cluster will skip.

use crate::scenario::{POSITION_MAX, Run, is_extension};
use crate::sim::{Command, EventName, Extensions, Placed, Plan, Sim, SimSettings};

/// How many more events than recorded may be replayed to reach the time of a command.
const DRIFT_MAX: u64 = 100_000;

#[derive(Clone, Debug)]
pub(super) struct Migration {
    /// The run as the preview release stored it.
    source_run: Run,
    /// The replay with the preview's numbers and digests.
    preview_sim: Sim,
    /// The same replay with the current ones.
    current_sim: Sim,
    /// The renumbered commands that have been applied.
    migrated_commands: Vec<Placed>,
    /// The commands that have become impossible.
    skipped_commands: Vec<Plan>,
    /// The position after each command so far: as recorded, and in the replay.
    positions: Vec<(u64, u64)>,
    /// The first command that does not replay as recorded.
    pub(super) diverges_at: Option<usize>,
    /// Whether the state in which the run opens has the recorded digest.
    pub(super) is_moment_verified: bool,
}

impl Migration {
    /// `None` if the preview release cannot have written the run.
    pub(super) fn new(source_run: &Run, settings: SimSettings) -> Option<Self> {
        // The preview had no extensions, such as slow disks, and stored a byte of the digest (`check`) with each
        // command.
        if source_run.extensions != Extensions::default()
            || source_run.commands.iter().any(|placed| placed.check.is_none() || is_extension(placed.command))
        {
            return None;
        }
        Some(Self {
            preview_sim: Sim::with_preview_names(settings.clone())?,
            current_sim: Sim::with_extensions(settings, Extensions::default()),
            source_run: source_run.clone(),
            migrated_commands: Vec::new(),
            skipped_commands: Vec::new(),
            positions: Vec::new(),
            diverges_at: None,
            is_moment_verified: false,
        })
    }

    pub(super) const fn steps(&self) -> u64 {
        self.current_sim.steps()
    }

    /// The position in the replay that corresponds to a recorded one. It is as many steps after the preceding command
    /// as it was in the recording, but does not go past the next command.
    fn replayed_position(&self, recorded_position: u64) -> u64 {
        let (before, after) = self
            .positions
            .split_at(self.positions.partition_point(|&(recorded_anchor, _)| recorded_anchor <= recorded_position));
        let (recorded_anchor, replayed_anchor) = before.last().copied().unwrap_or_default();
        (replayed_anchor + (recorded_position - recorded_anchor))
            .min(after.first().map_or(POSITION_MAX, |&(_, next)| next))
    }

    /// Replays one event or command; false at the end.
    pub(super) fn step(&mut self) -> bool {
        if self.steps() == self.source_run.position && self.diverges_at.is_none() {
            let mut opening_sim = self.preview_sim.clone();
            for _ in 0..self.source_run.tasks {
                opening_sim.step_task();
            }
            self.is_moment_verified = self.source_run.digest == Some(opening_sim.short_digest());
        }
        // After the last command, continue to the position at which the run opens.
        let Some(&placed) = self.source_run.commands.get(self.positions.len()) else {
            return self.steps() < self.replayed_position(self.source_run.position)
                && self.preview_sim.step()
                && self.current_sim.step();
        };
        // The time decides whether the next event precedes the command, and the position breaks a tie.
        let is_event_first =
            (self.current_sim.next_due_us(), self.steps()) < (placed.at_us, self.replayed_position(placed.step));
        if is_event_first && self.steps() < placed.step + DRIFT_MAX {
            return self.preview_sim.step() && self.current_sim.step();
        }
        self.apply(placed);
        true
    }

    /// Applies a command to both replays, and notes whether it still behaves as recorded.
    fn apply(&mut self, recorded: Placed) {
        // The command may have interrupted a step, after this many of the step's executor tasks.
        for _ in 0..recorded.tasks {
            if self.current_sim.next_due_us() <= recorded.at_us {
                self.preview_sim.step_task();
                self.current_sim.step_task();
            }
        }
        let preview_command = Placed { step: self.steps(), tasks: self.current_sim.tasks_into(), ..recorded };
        let current_command = Placed {
            command: self.renumber(preview_command.command).unwrap_or(preview_command.command),
            check: None,
            ..preview_command
        };
        let is_applied =
            self.preview_sim.perform(preview_command).is_ok() && self.current_sim.perform(current_command).is_ok();
        if is_applied {
            self.migrated_commands.push(current_command);
        } else {
            self.skipped_commands.push(Plan { at_us: current_command.at_us, command: current_command.command });
        }
        if !is_applied || preview_command != recorded || recorded.check != Some(self.preview_sim.check_byte()) {
            self.diverges_at.get_or_insert(self.positions.len());
        }
        self.positions.push((recorded.step + 1, self.steps()));
    }

    /// The command with the current number of the timer or task that it names.
    fn renumber(&self, mut command: Command) -> Option<Command> {
        match &mut command {
            Command::RunNow { event: EventName::Timer { replica, timer, number } }
            | Command::PushBack { event: EventName::Timer { replica, timer, number }, .. } => {
                // Shift the number by as much as the timer's current number is ahead of the preview's.
                let timer_number = |sim: &Sim| sim.timers(*replica).map(|(timers, ..)| timers.get(*timer).number);
                *number = number
                    .checked_add(timer_number(&self.current_sim)?.checked_sub(timer_number(&self.preview_sim)?)?)?;
            }
            Command::RunNow { event: EventName::Task { replica, number } } | Command::Cancel { replica, number } => {
                let submitted_tasks =
                    |sim: &Sim| u32::try_from(sim.raft_client(*replica)?.executor().counters().0).ok();
                // The task has the same place in the queues of both replays.
                let queue = |sim: &Sim| Some(sim.raft_client(*replica)?.queue());
                *number = match queue(&self.preview_sim)?
                    .iter()
                    .position(|&(_, task_number, _)| task_number == u64::from(*number))
                {
                    Some(index) => {
                        u32::try_from(queue(&self.current_sim)?.get(index).map(|&(_, task_number, _)| task_number)?)
                            .ok()?
                    }
                    // The task does not exist, and its old number must not name another one.
                    None => submitted_tasks(&self.current_sim)?.saturating_add(*number),
                };
            }
            _ => {}
        }
        Some(command)
    }

    /// The run with current numbers and positions, and without digests.
    pub(super) fn into_run(self) -> Run {
        let mut run = Run {
            position: self.replayed_position(self.source_run.position).min(self.steps()),
            tasks: if self.is_moment_verified { self.source_run.tasks } else { 0 },
            digest: None,
            ..self.source_run.clone()
        };
        for chapter in &mut run.chapters {
            chapter.position = self.replayed_position(chapter.position);
        }
        run.commands = self.migrated_commands;
        run.plans.extend(self.skipped_commands);
        run
    }
}
