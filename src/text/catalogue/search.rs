//! The progress of the search for a violation, and of shrinking the run that it has found.

use crate::label;
use crate::text::Phrases;

/// Formats a count, in millions if it is that large.
fn large_number(phrases: Phrases, count: f64) -> String {
    if count < 1e6 {
        format!("{count:.0}")
    } else {
        label!(for phrases, "view-millions", count = format!("{:.1}", count / 1e6))
    }
}

impl Phrases {
    /// The progress of the search for a violation.
    pub fn search_progress(self, events: u64, runs: u64, events_per_second: f64) -> String {
        let [runs, events, events_per_second] =
            [runs as f64, events as f64, events_per_second].map(|count| large_number(self, count));
        label!(for self, "search-progress", runs, events, rate = events_per_second)
    }

    /// The size to which a run with a violation has been shrunk.
    pub fn shrink_progress(self, actions: usize, events: u64, is_done: bool) -> String {
        let events = large_number(self, events as f64);
        if is_done {
            label!(for self, "search-shrunk", actions, events)
        } else {
            label!(for self, "search-shrinking", actions, events)
        }
    }
}
