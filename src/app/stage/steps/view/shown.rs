//! Keeps a step in the list once it has been shown, even if it was routine or its trace is no longer retained.

use super::list::{ListedStep, Names, StepFilter, extend_list};
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::Placed;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The names, and the version of the run that they describe.
#[derive(Debug, Default)]
struct Memory {
    names: Names,
    /// The positions of the rows that only say how long nothing has changed.
    idle_positions: BTreeSet<u64>,
    run_generation: u64,
    language_code: &'static str,
    actions: Vec<Placed>,
}

impl Memory {
    fn add_idle_row(&mut self, position: u64, name: String) {
        if self.names.contains_key(&position) {
            return;
        }
        let neighbours = [self.names.range(..position).next_back(), self.names.range(position..).next()];
        for neighbour in neighbours.map(|row| row.map(|(&position, _)| position)).into_iter().flatten() {
            if self.idle_positions.remove(&neighbour) {
                self.names.remove(&neighbour);
            }
        }
        self.names.insert(position, vec![name]);
        self.idle_positions.insert(position);
    }
}

#[derive(Clone, Debug, Default)]
pub struct ShownSteps {
    memory: Rc<RefCell<Memory>>,
}

/// The last position at which two versions of a run agree.
pub(super) fn last_shared_position(one: &[Placed], other: &[Placed]) -> u64 {
    let shared_count = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    [one, other].iter().filter_map(|actions| Some(actions.get(shared_count)?.step)).min().unwrap_or(u64::MAX)
}

impl ShownSteps {
    /// The steps to show now, oldest first. `run_generation` changes when another run opens.
    pub fn list(&self, session: &Session, run_generation: u64, filter: StepFilter) -> Vec<ListedStep> {
        self.list_with(session, run_generation, filter, /* idle_name */ None)
    }

    /// The same, with a row for the present if the cluster is idle. It replaces such rows next to it.
    pub(crate) fn list_with(
        &self,
        session: &Session,
        run_generation: u64,
        filter: StepFilter,
        idle_name: Option<String>,
    ) -> Vec<ListedStep> {
        let memory = &mut *self.memory.borrow_mut();
        let language_code = language().code();
        if memory.run_generation != run_generation || memory.language_code != language_code {
            *memory = Memory { run_generation, language_code, ..Memory::default() };
        }
        let last_valid = last_shared_position(&memory.actions, session.commands()).min(session.length());
        // The name of an unfinished step changes with each of its tasks.
        let is_finished = |position: u64| !session.is_open() || position != session.begun();
        memory.names.retain(|&position, _| position <= last_valid && is_finished(position));
        session.commands().clone_into(&mut memory.actions);
        memory.idle_positions.retain(|position| memory.names.contains_key(position));
        if let Some(name) = idle_name {
            memory.add_idle_row(session.begun(), name);
        }
        let steps = extend_list(&mut memory.names, session, filter);
        memory.names.retain(|&position, _| is_finished(position));
        steps
    }
}
