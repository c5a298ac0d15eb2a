//! Older methods of [`Session`] and [`Opening`], kept so that existing programs still compile.
//!
//! They use [`Record`] and [`Command`], which cannot express later [extensions](crate::sim::Extensions) of the
//! simulator, such as slow disks. Their successors use [`Run`](crate::scenario::Run) and [`Action`].

#![expect(deprecated, reason = "these are the released calls")]

use super::Session;
use super::branch::ActError;
use super::opening::Opening;
use crate::scenario::{InputError, Record};
use crate::sim::{Action, Command, CommandError, Placed, Plan};

impl Session {
    /// See [`from_run`](Self::from_run).
    ///
    /// # Errors
    /// [`InputError`] if the record is invalid, or one of its commands is not possible at its position.
    #[deprecated(since = "1.6.0", note = "use `from_run`")]
    pub fn open(record: Record) -> Result<Self, InputError> {
        Self::from_run(record.into())
    }

    /// The settings, the seed and the title, without extensions. The commands may be out of date.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `base`")]
    pub const fn settings(&self) -> &Record {
        &self.legacy_record
    }

    /// The [run](Self::run) without its extensions. If it uses any, the record no longer matches the hashes that it
    /// stores, so opening it fails or reports a [difference](Self::difference). `Record::try_from` rejects such a run.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `run`")]
    pub fn record(&self) -> Record {
        Record::without_extensions(self.run())
    }

    /// The commands among the [actions](Self::actions).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `actions`")]
    pub fn commands(&self) -> &[Placed] {
        self.history.commands()
    }

    /// The commands among the [scheduled actions](Self::scheduled).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `scheduled`")]
    pub fn plans(&self) -> &[Plan] {
        // Leave out those whose time has passed although they could not be applied. `missed` lists them.
        &self.history.plans()[self.history.about_to_miss(self.playhead_us).count()..]
    }

    /// The commands among the [skipped actions](Self::skipped).
    #[deprecated(since = "1.6.0", note = "use `skipped`")]
    pub fn missed(&self) -> impl Iterator<Item = (Plan, CommandError)> {
        self.history.missed().chain(self.history.about_to_miss(self.playhead_us))
    }

    /// [Performs](Self::perform_all) several commands as one edit.
    ///
    /// # Errors
    /// [`ActError`] if one of them is not possible; then nothing has changed.
    pub fn act_all(&mut self, commands: &[Command]) -> Result<(), ActError> {
        self.perform_all(&commands.iter().copied().map(Action::from).collect::<Vec<_>>())
    }

    /// [Schedules](Self::schedule) a command.
    ///
    /// # Errors
    /// As with [`schedule`](Self::schedule).
    pub fn plan(&mut self, plan: Plan) -> Result<(), ActError> {
        self.schedule(plan.into())
    }

    /// Cancels a scheduled command.
    pub fn unplan(&mut self, plan: Plan) {
        self.unschedule(plan.into());
    }
}

impl Opening {
    /// See [`of`](Self::of).
    ///
    /// # Errors
    /// [`InputError`] if the record is invalid.
    #[deprecated(since = "1.6.0", note = "use `of`")]
    pub fn new(record: Record) -> Result<Self, InputError> {
        Self::of(record.into())
    }
}
