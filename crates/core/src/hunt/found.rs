//! The released form of a search result.

#![expect(deprecated, reason = "these are the released calls")]

use super::play::{FoundRun, SearchFinding};
use crate::scenario::Record;
use crate::session::Session;

/// A [`FoundRun`] without extensions.
#[derive(Clone, Debug)]
#[deprecated(since = "1.6.0", note = "use `FoundRun`")]
pub struct Found {
    pub shows: SearchFinding,
    pub record: Record,
}

impl From<Found> for FoundRun {
    fn from(found: Found) -> Self {
        Self::new(found.shows, found.record.into())
    }
}

impl Found {
    /// `None` if the run uses an extension.
    pub(super) fn of(found: FoundRun) -> Option<Self> {
        Some(Self { shows: found.shows, record: found.run.try_into().ok()? })
    }

    /// See [`FoundRun::here`]. It is also `None` if the run uses an extension.
    #[must_use]
    pub fn here(session: &Session) -> Option<Self> {
        Self::of(FoundRun::here(session)?)
    }
}

impl FoundRun {
    pub(super) fn without_extensions(&self) -> Found {
        Found { shows: self.shows, record: Record::without_extensions(self.run.clone()) }
    }
}
