//! [`Found`], the deprecated result of a search for a safety violation or a condition. It is kept so that existing
//! programs still compile, and converts to and from its successor, [`FoundRun`].
//!
//! It stores its run as a [`Record`], an older type that cannot express the simulator's later
//! [extensions](crate::sim::Extensions), such as slow disks.

#![expect(deprecated, reason = "these are the released calls")]

use super::replay::{FoundRun, SearchFinding};
use crate::scenario::Record;
use crate::session::Session;

/// A run that a search has found.
#[derive(Clone, Debug)]
#[deprecated(since = "1.6.0", note = "use `FoundRun`")]
pub struct Found {
    /// The violated property or the condition that the run demonstrates.
    pub shows: SearchFinding,
    /// The run, which ends right after the event that demonstrates it.
    pub record: Record,
}

impl From<Found> for FoundRun {
    fn from(found: Found) -> Self {
        Self::new(found.shows, found.record.into())
    }
}

impl Found {
    /// `None` if the run uses an extension.
    pub(super) fn try_from_found_run(found_run: FoundRun) -> Option<Self> {
        Some(Self { shows: found_run.shows, record: found_run.run.try_into().ok()? })
    }

    /// The run of a session up to its first violation. `None` if it has no violation, or uses an extension.
    #[must_use]
    pub fn here(session: &Session) -> Option<Self> {
        Self::try_from_found_run(FoundRun::here(session)?)
    }
}

impl FoundRun {
    /// Converts to the deprecated type even if that drops extensions, without which the run may replay differently.
    pub(super) fn without_extensions(&self) -> Found {
        Found { shows: self.shows, record: Record::without_extensions(self.run.clone()) }
    }
}
