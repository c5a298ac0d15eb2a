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

use super::preview::Migration;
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

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub struct Opening {
    record: Run,
    history: History,
    /// The position after the last command.
    last: u64,
    phase: Phase,
    /// The same run under each other revision of the rules, if its file omits `behaviour`.
    fallbacks: Vec<Run>,
}

#[derive(Clone, Debug)]
enum Phase {
    /// The run is replayed as it is.
    Replaying,
    /// The first replay ended with this difference or error, and the run is being tried as one of the preview release.
    Migrating(Box<Migration>, Result<Difference, InputError>),
    /// The first replay ended with this difference or error, and the fallbacks are being replayed.
    Retrying(Box<Opening>, Result<Difference, InputError>),
    /// The migrated run is replayed.
    Migrated(Option<Difference>),
    /// The run is at the run's moment.
    Done(Option<Difference>),
}

impl Opening {
    /// Checks a run, and begins to replay it.
    ///
    /// # Errors
    /// [`InputError`] if the run is invalid.
    pub fn of(record: Run) -> Result<Self, InputError> {
        record.validate()?;
        let (record, fallbacks) = record.into_candidates();
        let history = initial_history(&record);
        let last = record.commands.last().map_or(0, |placed| placed.step + 1);
        Ok(Self { record, history, last, phase: Phase::Replaying, fallbacks })
    }

    /// Also replays the history that had been played beyond the run's moment, up to the position `length`.
    #[doc(hidden)]
    pub fn through(self, length: u64) -> Self {
        Self { last: self.last.max(length), ..self }
    }

    /// How many steps have been replayed, and how many there are to replay in all.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let total = self.last.max(self.record.position);
        match &self.phase {
            Phase::Replaying | Phase::Migrated(_) => (self.history.now().steps(), total),
            Phase::Migrating(migration, _) => (migration.steps().min(total), total),
            Phase::Retrying(older, _) => older.progress(),
            Phase::Done(_) => (total, total),
        }
    }

    /// Replays at most `steps_max` more steps. Returns true once all steps have been replayed.
    ///
    /// # Errors
    /// [`InputError`] if a command cannot be applied at its position, or the run ends before the moment.
    pub fn go_on(&mut self, most: u64) -> Result<bool, InputError> {
        match &mut self.phase {
            Phase::Replaying => {
                let outcome = match self.replay(most) {
                    Ok(false) => return Ok(false),
                    Ok(true) => self.difference().map(Ok),
                    Err(error) => Some(Err(error)),
                };
                self.phase = match outcome {
                    Some(outcome) => self.after_mismatch(outcome)?,
                    None => Phase::Done(None),
                };
            }
            Phase::Retrying(older, outcome) => match older.go_on(most) {
                Ok(false) => return Ok(false),
                Ok(true) if older.improves_on(outcome) => *self = Self::clone(older),
                Ok(true) | Err(_) => self.phase = Phase::Done(Some(outcome.clone()?)),
            },
            Phase::Migrating(migration, outcome) => {
                if (0..most).all(|_| migration.step()) {
                    return Ok(false);
                }
                let (migration, outcome) = (Migration::clone(migration), outcome.clone());
                self.choose_migration(migration, outcome)?;
            }
            &mut Phase::Migrated(difference) => {
                if !self.replay(most)? {
                    return Ok(false);
                }
                self.phase = Phase::Done(difference);
            }
            Phase::Done(_) => return Ok(true),
        }
        // Each phase has its own budget, so a short run still opens in one call.
        self.go_on(most)
    }

    /// The phase that follows a first replay with a difference or an error.
    fn after_mismatch(&mut self, outcome: Result<Difference, InputError>) -> Result<Phase, InputError> {
        let mut fallbacks = std::mem::take(&mut self.fallbacks).into_iter();
        if let Some(older) = fallbacks.next() {
            let older = Self { fallbacks: fallbacks.collect(), ..Self::of(older)?.through(self.last) };
            return Ok(Phase::Retrying(Box::new(older), outcome));
        }
        Ok(match Migration::new(&self.record, sim_settings(&self.record)) {
            Some(migration) => Phase::Migrating(Box::new(migration), outcome),
            None => Phase::Done(Some(outcome?)),
        })
    }

    /// Whether this finished replay matches the recording for longer than one that ended with `other`.
    fn improves_on(&self, other: &Result<Difference, InputError>) -> bool {
        let matching_commands = |difference: &Difference| match *difference {
            Difference::Command(index) => index,
            Difference::Moment => usize::MAX,
        };
        match (&self.phase, other) {
            (Phase::Done(Some(own)), Ok(other)) => matching_commands(own) > matching_commands(other),
            _ => true,
        }
    }

    /// Continues with the migrated run if the recorded digests fit the preview release better than this one.
    fn choose_migration(
        &mut self,
        migration: Migration,
        outcome: Result<Difference, InputError>,
    ) -> Result<(), InputError> {
        let count = self.record.commands.len();
        let reached = self.record.commands.partition_point(|placed| placed.step < self.history.end());
        let mismatch = self.first_mismatch();
        let (as_current, as_preview) = (mismatch.unwrap_or(reached), migration.diverges_at.unwrap_or(count));
        // A run that diverges before its first distinguishing digest is migrated only if it would not open otherwise.
        let mut lacks_event =
            || matches!(self.history.step(), Err(CommandError::WrongTime { .. } | CommandError::NoSuchEvent));
        let is_undecided = as_preview == as_current
            && outcome.is_err()
            && self.record.digest.is_some()
            && (mismatch.is_some() || lacks_event());
        if migration.is_moment_verified || as_preview > as_current || is_undecided {
            // The check byte of a command covers everything before it.
            let is_verified = migration.is_moment_verified || self.record.position < self.last;
            let moment = self.record.digest.filter(|_| !is_verified).map(|_| Difference::Moment);
            let difference = migration.diverges_at.map(Difference::Command).or(moment);
            *self = Self { phase: Phase::Migrated(difference), ..Self::of(migration.into_record())? };
        } else {
            self.phase = Phase::Done(Some(outcome?));
        }
        Ok(())
    }

    /// Replays at most `steps_max` steps. After the last one it goes to the run's moment and returns true.
    fn replay(&mut self, most: u64) -> Result<bool, InputError> {
        let (here, furthest) = self.progress();
        let next = furthest.min(here.saturating_add(most));
        self.seek(next, 0)?;
        let now = self.history.now().steps();
        if now < next {
            if now < self.last {
                return Err(self.command_error(CommandError::NoSuchEvent));
            }
            return Err(InputError::new(Code::CannotBeDone, "view.position", "the run ends before that position"));
        }
        if now < furthest {
            return Ok(false);
        }
        self.seek(self.record.position, self.record.tasks)?;
        if self.history.now().tasks_into() < self.record.tasks {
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
        let mut session = Session::from_history(self.record, self.history);
        if let Phase::Done(difference) = self.phase {
            session.difference = difference;
        }
        Ok(session)
    }

    /// The first command whose check byte differs from that of the replay.
    fn first_mismatch(&self) -> Option<usize> {
        let both = self.record.commands.iter().zip(self.history.actions());
        let differs = |said: Option<u8>, is: Option<u8>| said.is_some() && said != is;
        both.into_iter().position(|(said, is)| differs(said.check, is.check))
    }

    fn difference(&self) -> Option<Difference> {
        let said = self.record.digest;
        let moment = said.filter(|&said| said != self.history.now().short_digest()).map(|_| Difference::Moment);
        self.first_mismatch().map(Difference::Command).or(moment)
    }

    fn seek(&mut self, step: u64, tasks: u32) -> Result<(), InputError> {
        self.history.seek(step, tasks).map_err(|why| self.command_error(why))
    }

    /// The error for the next command, which cannot be applied.
    fn command_error(&self, why: CommandError) -> InputError {
        let next = self.history.next_action();
        let index = next.and_then(|next| self.history.actions().iter().position(|&known| known == next)).unwrap_or(0);
        InputError::new(Code::CannotBeDone, format!("commands[{index}]"), why.to_string())
    }
}
