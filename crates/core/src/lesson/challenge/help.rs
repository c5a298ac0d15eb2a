//! The help that a student has had with a challenge, over all attempts.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    /// How many of the hints have been read.
    pub hints: usize,
    /// The seeds whose solutions have been shown, with the latest last.
    pub shown: Vec<u64>,
}

impl Help {
    pub fn show(&mut self, seed: u64) {
        self.shown.retain(|&other| other != seed);
        self.shown.push(seed);
    }

    pub fn merge(&mut self, later: &Self) {
        self.hints = self.hints.max(later.hints);
        later.shown.iter().for_each(|&seed| self.show(seed));
    }

    /// The numbers of hints and of shown solutions.
    pub const fn counts(&self) -> [usize; 2] {
        [self.hints, self.shown.len()]
    }
}
