//! Deprecated methods of experiments, kept so that existing programs still compile.
//!
//! They describe a run as a [`Record`], which cannot express later [extensions](crate::sim::Extensions) of the
//! simulator, such as slow disks. Each calls its successor, which uses [`Run`](crate::scenario::Run).

#![expect(deprecated, reason = "these are the released calls")]

use super::design::{Design, Preset, Setting};
use super::study::Study;
use crate::scenario::{InputError, Record};

impl Study {
    /// See [`of`](Self::of).
    ///
    /// # Errors
    /// [`InputError`] if the design exceeds a limit, or a setting describes no valid cluster.
    #[deprecated(since = "1.6.0", note = "use `of`")]
    pub fn new(base_record: &Record, design: Design) -> Result<Self, InputError> {
        Self::of(&base_record.clone().into(), design)
    }

    /// See [`trial_run`](Self::trial_run).
    ///
    /// # Errors
    /// [`InputError`] if there is no such trial, or it uses an extension.
    #[deprecated(since = "1.6.0", note = "use `trial_run`")]
    pub fn run(&self, setting_index: usize, trial_number: u32) -> Result<Record, InputError> {
        self.trial_run(setting_index, trial_number)?.try_into()
    }
}

impl Preset {
    /// See [`defaults_for`](Self::defaults_for).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `defaults_for`")]
    pub fn effective_defaults(self, base_record: &Record) -> Setting {
        self.defaults_for(&base_record.clone().into())
    }
}
