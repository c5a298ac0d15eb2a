//! Deprecated calls for finding and shrinking runs that violate safety, kept so that existing programs still compile.
//!
//! They use [`Record`] and [`Found`], which cannot express later [extensions](crate::sim::Extensions) of the simulator,
//! such as slow disks. Each calls its successor, which uses [`Run`](crate::scenario::Run) and [`FoundRun`].

#![expect(deprecated, reason = "these are the released calls")]

use super::exhaustive::{Bounds, ExhaustiveSearch};
use super::found::Found;
use super::random::RandomRun;
use super::replay::FoundRun;
use super::search::RandomSearch;
use super::shrink::{RunShrinker, without_action};
use crate::scenario::Record;

impl RandomRun {
    /// A run at its start, in which two clients write continuously.
    ///
    /// # Panics
    /// If `record` was not validated.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `starting_from`")]
    pub fn new(record: Record) -> Self {
        Self::starting_from(record.into())
    }

    /// The run so far.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `run`")]
    pub fn record(&self) -> Record {
        Record::without_extensions(self.run())
    }

    /// Runs this many events, or until a safety property is violated.
    #[deprecated(since = "1.6.0", note = "use `advance`")]
    pub fn go(&mut self, event_count: u64) -> Option<Found> {
        Found::try_from_found_run(self.advance(event_count)?)
    }
}

impl RandomSearch {
    /// See [`search`](Self::search). A run that uses an extension is not returned.
    ///
    /// # Panics
    /// If the cluster was not validated.
    #[deprecated(since = "1.6.0", note = "use `search`")]
    pub fn go(&mut self, event_count: u64) -> Option<Found> {
        Found::try_from_found_run(self.search(event_count)?)
    }
}

impl ExhaustiveSearch {
    /// See [`of`](Self::of).
    ///
    /// # Panics
    /// If `record` was not validated.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `of`")]
    pub fn new(record: Record, bounds: Bounds) -> Self {
        Self::of(record.into(), bounds)
    }

    /// See [`explore`](Self::explore). A run that uses an extension is not returned.
    #[deprecated(since = "1.6.0", note = "use `explore`")]
    pub fn deepen(&mut self) -> Option<Found> {
        Found::try_from_found_run(self.explore()?)
    }
}

impl RunShrinker {
    /// See [`of`](Self::of).
    ///
    /// # Panics
    /// If the run of `found_run` cannot be opened.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `of`")]
    pub fn new(found_run: Found) -> Self {
        Self::of(found_run.into())
    }

    /// The [smallest run](Self::smallest) without its extensions.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `smallest`")]
    pub const fn least(&self) -> &Found {
        &self.legacy_smallest
    }
}

/// See [`FoundRun::shrunk`].
///
/// # Panics
/// If the run of `found_run` cannot be opened.
#[must_use]
#[deprecated(since = "1.6.0", note = "use `FoundRun::shrunk`")]
pub fn shrink(found_run: Found) -> Found {
    FoundRun::from(found_run).shrunk().without_extensions()
}

/// The same run without the command at index `action_index`, played up to the same time.
///
/// # Panics
/// If the run cannot be opened.
#[must_use]
#[deprecated(since = "1.6.0", note = "use `without_action`")]
pub fn without(record: &Record, action_index: usize) -> Record {
    Record::without_extensions(without_action(&record.clone().into(), action_index))
}
