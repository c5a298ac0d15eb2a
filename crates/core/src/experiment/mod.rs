//! Runs a preset over many seeds and compares settings.
//!
//! A trial depends only on the base run, the [`Design`] and its number, so the page, the command and the package get
//! the same results, and any trial can be opened as a run. See `docs/reference/methods.md`.

mod design;
mod moment;
mod published;
mod statistics;
mod study;
mod sweep;
mod trial;

pub use design::{Design, NodeTimeout, Preset, QuorumSizes, SETTINGS_MAX, Setting, TRIALS_MAX};
pub use published::{PublishedResult, published};
pub use statistics::{Distribution, Ending, Measure, Share, Summary, SweepInterval, Winner, ranked};
pub use study::{EVENTS_MAX, Report, Study};
pub use sweep::{Sweep, SweptParameter};
pub use trial::{TRIAL_EVENTS_MAX, Trial};
