//! Counts the hints and solutions that a student has seen for a [challenge](super), and their failures, over all
//! attempts.

use serde::{Deserialize, Serialize};

/// The maximum number of failed attempts that are counted.
const FAILURES_MAX: usize = 99;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    /// How many of the hints have been read.
    pub hints: usize,
    /// The seeds whose solutions have been shown, with the latest last.
    pub shown: Vec<u64>,
    /// A checksum of each failed attempt, so that neither a reload nor a replay counts it again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    failed: Vec<u32>,
}

impl Help {
    pub fn record_shown_solution(&mut self, seed: u64) {
        self.shown.retain(|&shown_seed| shown_seed != seed);
        self.shown.push(seed);
    }

    pub(super) fn record_failure(&mut self, checksum: u32) {
        if self.failed.len() < FAILURES_MAX && !self.failed.contains(&checksum) {
            self.failed.push(checksum);
        }
    }

    /// The number of failed attempts.
    pub const fn failures(&self) -> usize {
        self.failed.len()
    }

    /// Adds the help of a more recent record, without counting anything twice.
    pub fn merge(&mut self, later_help: &Self) {
        self.hints = self.hints.max(later_help.hints);
        later_help.shown.iter().for_each(|&seed| self.record_shown_solution(seed));
        later_help.failed.iter().for_each(|&checksum| self.record_failure(checksum));
    }

    /// The numbers of hints and of shown solutions.
    pub const fn counts(&self) -> [usize; 2] {
        [self.hints, self.shown.len()]
    }
}
