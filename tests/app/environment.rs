//! An environment with only the required methods of `PageEnvironment`, as a program written for the first release has.

use raftwerk::page::outside::{PageEnvironment, Slot};
use std::collections::BTreeMap;

/// A browser's storage. One that is full keeps nothing more.
#[derive(Default)]
pub struct Storage {
    pub kept: BTreeMap<u8, String>,
    pub is_full: bool,
    /// What the worker has to do.
    pub task: String,
}

impl PageEnvironment for Storage {
    fn read(&self, slot: Slot) -> Option<String> {
        self.kept.get(&(slot as u8)).cloned()
    }

    fn write(&mut self, slot: Slot, text: &str) -> bool {
        if !self.is_full {
            self.kept.insert(slot as u8, text.to_owned());
        }
        !self.is_full
    }

    fn clear_address(&mut self) {}

    fn hunt(&mut self, task: &str) {
        self.task = task.to_owned();
    }

    fn hand_over(&mut self, _: &str) {}
}
