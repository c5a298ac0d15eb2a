//! Opens a stored or shared [`Run`] by replaying it. The replay is incremental, so that the page can show its progress
//! and cancel it.
//!
//! All commands are applied once, including those after the moment at which the run opens. The run's
//! [digests](crate::sim::Digests) are compared with those of the replay: one *check byte* after each command, and half
//! of the state's digest at the moment. If they differ, the run may come from an older release:
//!
//! - If its file omits `behaviour`, the revision of the rules, it is replayed under the other revisions too, and the
//!   best match is opened.
//! - If it comes from the preview release, which preceded 1.0, it is [migrated](Migration) and replayed again.

use super::before_1_0::Migration;
use super::{Session, initial_history, sim_settings};
use crate::scenario::{Code, InputError, Run};
use crate::sim::{CommandError, History};

/// Where a replay first differs from the run that was shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    /// The runs first differ between the previous command (or the start) and the end of the command at this index,
    /// counted from 0.
    Command(usize),
    /// The two runs first differ somewhere between the last command (or the start) and the moment.
    Moment,
}

/// How a replay failed to reproduce the recording. With a difference (`Ok`), the run can still be opened; with an
/// error, it cannot.
type Mismatch = Result<Difference, InputError>;

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub struct Opening {
    run: Run,
    history: History,
    /// The position after the last command.
    last_position: u64,
    phase: Phase,
    /// The same run under each other revision of the rules, if its file omits `behaviour`.
    fallbacks: Vec<Run>,
}

#[derive(Clone, Debug)]
enum Phase {
    /// The run is replayed as it is.
    Replaying,
    /// The first replay ended with this difference or error, and the run is being tried as one of the preview release.
    Migrating(Box<Migration>, Mismatch),
    /// The first replay ended with this difference or error, and the fallbacks are being replayed.
    Retrying(Box<Opening>, Mismatch),
    /// The migrated run is replayed.
    Migrated(Option<Difference>),
    /// The replay is complete, and stands at the moment at which the run opens.
    Done(Option<Difference>),
}

impl Opening {
    /// Checks a run, and begins to replay it.
    ///
    /// # Errors
    /// [`InputError`] if the run is invalid.
    pub fn of(run: Run) -> Result<Self, InputError> {
        run.validate()?;
        let (run, fallbacks) = run.into_replay_candidates();
        let history = initial_history(&run);
        let last_position = run.commands.last().map_or(0, |command| command.step + 1);
        Ok(Self { run, history, last_position, phase: Phase::Replaying, fallbacks })
    }

    /// Also replays the history that had been played beyond the run's moment, up to the position `length`.
    pub fn extended_to(self, length: u64) -> Self {
        Self { last_position: self.last_position.max(length), ..self }
    }

    /// How many steps have been replayed, and how many there are to replay in all.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let total_steps = self.last_position.max(self.run.position);
        match &self.phase {
            Phase::Replaying | Phase::Migrated(_) => (self.history.now().steps(), total_steps),
            Phase::Migrating(migration, _) => (migration.steps().min(total_steps), total_steps),
            Phase::Retrying(fallback, _) => fallback.progress(),
            Phase::Done(_) => (total_steps, total_steps),
        }
    }

    /// Replays at most `steps_max` more steps. Returns true once all steps have been replayed.
    ///
    /// # Errors
    /// [`InputError`] if a command cannot be applied at its position, or the run ends before the moment.
    pub fn go_on(&mut self, steps_max: u64) -> Result<bool, InputError> {
        match &mut self.phase {
            Phase::Replaying => {
                let replay_mismatch = match self.replay(steps_max) {
                    Ok(false) => return Ok(false),
                    Ok(true) => self.difference().map(Ok),
                    Err(error) => Some(Err(error)),
                };
                self.phase = match replay_mismatch {
                    Some(replay_mismatch) => self.phase_after_mismatch(replay_mismatch)?,
                    None => Phase::Done(None),
                };
            }
            Phase::Retrying(fallback, replay_mismatch) => match fallback.go_on(steps_max) {
                Ok(false) => return Ok(false),
                Ok(true) if fallback.improves_on(replay_mismatch) => *self = Self::clone(fallback),
                Ok(true) | Err(_) => self.phase = Phase::Done(Some(replay_mismatch.clone()?)),
            },
            Phase::Migrating(migration, replay_mismatch) => {
                if (0..steps_max).all(|_| migration.step()) {
                    return Ok(false);
                }
                let (migration, replay_mismatch) = (Migration::clone(migration), replay_mismatch.clone());
                self.choose_migration(migration, replay_mismatch)?;
            }
            &mut Phase::Migrated(difference) => {
                if !self.replay(steps_max)? {
                    return Ok(false);
                }
                self.phase = Phase::Done(difference);
            }
            Phase::Done(_) => return Ok(true),
        }
        // Each phase has its own budget, so a short run still opens in one call.
        self.go_on(steps_max)
    }

    /// The phase that follows a first replay with a difference or an error.
    fn phase_after_mismatch(&mut self, replay_mismatch: Mismatch) -> Result<Phase, InputError> {
        let mut fallbacks = std::mem::take(&mut self.fallbacks).into_iter();
        if let Some(fallback) = fallbacks.next() {
            let fallback =
                Self { fallbacks: fallbacks.collect(), ..Self::of(fallback)?.extended_to(self.last_position) };
            return Ok(Phase::Retrying(Box::new(fallback), replay_mismatch));
        }
        Ok(match Migration::new(&self.run, sim_settings(&self.run)) {
            Some(migration) => Phase::Migrating(Box::new(migration), replay_mismatch),
            None => Phase::Done(Some(replay_mismatch?)),
        })
    }

    /// Whether this finished replay matches the recording for longer than one that ended with the mismatch `other`.
    fn improves_on(&self, other: &Mismatch) -> bool {
        let matching_commands = |difference: &Difference| match *difference {
            Difference::Command(index) => index,
            Difference::Moment => usize::MAX,
        };
        match (&self.phase, other) {
            (Phase::Done(Some(own_difference)), Ok(other_difference)) => {
                matching_commands(own_difference) > matching_commands(other_difference)
            }
            _ => true,
        }
    }

    /// Continues with the migrated run if the recorded digests fit the preview release better than the current one.
    fn choose_migration(&mut self, migration: Migration, replay_mismatch: Mismatch) -> Result<(), InputError> {
        let command_count = self.run.commands.len();
        let replayed_count = self.run.commands.partition_point(|command| command.step < self.history.end());
        let mismatch_index = self.first_mismatching_command();
        // How many commands replay as recorded, under each of the two releases.
        let (matching_as_current, matching_as_preview) =
            (mismatch_index.unwrap_or(replayed_count), migration.diverges_at.unwrap_or(command_count));
        // If both match equally many, the digests do not reveal the release. The run is then migrated only if it would
        // not open otherwise, and its error looks like a divergence: a wrong check byte, or a missing or mistimed
        // event.
        let mut lacks_event =
            || matches!(self.history.step(), Err(CommandError::WrongTime { .. } | CommandError::NoSuchEvent));
        let is_undecided = matching_as_preview == matching_as_current
            && replay_mismatch.is_err()
            && self.run.digest.is_some()
            && (mismatch_index.is_some() || lacks_event());
        if migration.is_moment_verified || matching_as_preview > matching_as_current || is_undecided {
            // The check byte of a command covers everything before it, so a later command also verifies the moment.
            let is_verified = migration.is_moment_verified || self.run.position < self.last_position;
            let moment_difference = (self.run.digest.is_some() && !is_verified).then_some(Difference::Moment);
            let difference = migration.diverges_at.map(Difference::Command).or(moment_difference);
            *self = Self { phase: Phase::Migrated(difference), ..Self::of(migration.into_run())? };
        } else {
            self.phase = Phase::Done(Some(replay_mismatch?));
        }
        Ok(())
    }

    /// Replays at most `steps_max` steps. After the last one it goes to the run's moment and returns true.
    fn replay(&mut self, steps_max: u64) -> Result<bool, InputError> {
        let (position, final_position) = self.progress();
        let target_position = final_position.min(position.saturating_add(steps_max));
        self.seek(target_position, 0)?;
        let reached_position = self.history.now().steps();
        if reached_position < target_position {
            if reached_position < self.last_position {
                return Err(self.command_error(CommandError::NoSuchEvent));
            }
            return Err(InputError::new(Code::CannotBeDone, "view.position", "the run ends before that position"));
        }
        if reached_position < final_position {
            return Ok(false);
        }
        self.seek(self.run.position, self.run.tasks)?;
        if self.history.now().tasks_into() < self.run.tasks {
            return Err(InputError::new(Code::CannotBeDone, "view.tasks", "the step at that position has fewer tasks"));
        }
        Ok(true)
    }

    /// Replays what is left, and opens the session at the run's moment.
    ///
    /// # Errors
    /// As with [`go_on`](Self::go_on).
    pub fn finish(mut self) -> Result<Session, InputError> {
        while !self.go_on(u64::MAX)? {}
        let mut session = Session::from_history(self.run, self.history);
        if let Phase::Done(difference) = self.phase {
            session.difference = difference;
        }
        Ok(session)
    }

    /// The first command whose check byte differs from that of the replay.
    fn first_mismatching_command(&self) -> Option<usize> {
        let command_pairs = self.run.commands.iter().zip(self.history.commands());
        let differs = |recorded: Option<u8>, replayed: Option<u8>| recorded.is_some() && recorded != replayed;
        command_pairs.into_iter().position(|(recorded, replayed)| differs(recorded.check, replayed.check))
    }

    fn difference(&self) -> Option<Difference> {
        let moment_differs = self.run.digest.is_some_and(|digest| digest != self.history.now().short_digest());
        self.first_mismatching_command().map(Difference::Command).or(moment_differs.then_some(Difference::Moment))
    }

    fn seek(&mut self, step: u64, tasks_into_step: u32) -> Result<(), InputError> {
        self.history.seek(step, tasks_into_step).map_err(|error| self.command_error(error))
    }

    /// The error for the next command, which cannot be applied.
    fn command_error(&self, error: CommandError) -> InputError {
        let next_command = self.history.next_command();
        let index = next_command
            .and_then(|next_command| self.history.commands().iter().position(|&command| command == next_command))
            .unwrap_or(0);
        InputError::new(Code::CannotBeDone, format!("commands[{index}]"), error.to_string())
    }
}
