//! Assignments without a browser.

mod challenges;
mod collecting;
mod formats;
mod mail;
mod solving;

use super::assignment::{Assignment, problem};
use super::student_id::StudentId;
use super::submission::Submission;
use crate::app::common::model::environment::{Outside, Slot};
use std::collections::BTreeMap;

#[derive(Default)]
struct Storage {
    items: BTreeMap<String, String>,
    tab: BTreeMap<String, String>,
    is_full: bool,
}

impl Outside for Storage {
    fn read(&self, _: Slot) -> Option<String> {
        None
    }

    fn write(&mut self, _: Slot, _: &str) -> bool {
        false
    }

    fn items(&self) -> Vec<(String, String)> {
        self.items.clone().into_iter().collect()
    }

    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        match value {
            Some(_) if self.is_full => return false,
            Some(value) => self.items.insert(key.into(), value.into()),
            None => self.items.remove(key),
        };
        true
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        self.tab.get(key).cloned()
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        self.tab.insert(key.into(), value.into());
    }

    fn clear_address(&mut self) {}
    fn hunt(&mut self, _: &str) {}
    fn hand_over(&mut self, _: &str) {}
}

fn assignment(counts: [usize; 5]) -> Assignment {
    Assignment::new(&counts.map(|count| count.to_string()), &[], 482_913).unwrap()
}

fn id(typed: &str) -> StudentId {
    StudentId::new(typed).unwrap()
}

/// A result in which every answer is correct.
fn solved(assignment: Assignment, typed: &str) -> Submission {
    let answer = |seed| Some(problem(seed).answer().into_iter().map(|(_, values)| values).collect());
    Submission {
        assignment,
        id: id(typed),
        runs: Vec::new(),
        help: Vec::new(),
        answers: assignment.seeds(&id(typed)).into_iter().map(answer).collect(),
    }
}
