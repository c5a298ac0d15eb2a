//! The unfinished answer to a [decision](crate::app::places::practice) of a practice problem, which the student enters
//! one [`Field`] at a time. Most fields are a choice of a number. The resulting log is entered by deleting entries from
//! the node's log, and appending entries from the request.

use crate::practice::{Delivery, Field, Message, NodeState, Problem, Question};
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Selects the value of a field, or toggles one of the winners.
    Choose(Field, u64),
    /// Deletes the node's entries from this offset (the log index minus 1) on, or restores them.
    Truncate(u64),
    /// Appends the request's entry at this offset, or takes it back.
    Append(u64),
    /// Commits the entries up to this offset, or takes that back.
    Commit(u64),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The index of the field that is being asked for.
    pub field_index: usize,
    /// The selected values. Only [`Field::Winners`], the nodes that can win an election, can have several.
    choices: Vec<(Field, u64)>,
    /// The offset of the first deleted entry.
    pub truncated_from: Option<u64>,
    /// The offsets of the request's entries that are appended.
    pub appended_offsets: BTreeSet<u64>,
}

/// The state of the node that decides, before it does.
pub fn receiver_state(problem: &Problem) -> Option<&NodeState> {
    match &problem.question {
        Question::Delivery(delivery) => Some(&delivery.before),
        Question::Response(response) => Some(&response.before),
        _ => None,
    }
}

impl Draft {
    pub fn edit(&mut self, edit: Edit) {
        if matches!(edit, Edit::Truncate(_) | Edit::Append(_)) {
            // The chosen commitIndex may no longer be in the log.
            self.clear_field(Field::CommitIndex);
        }
        match edit {
            Edit::Choose(field @ Field::Winners, node) if self.choices.contains(&(field, node)) => {
                self.choices.retain(|&choice| choice != (field, node));
            }
            Edit::Choose(field, value) => {
                self.choices.retain(|&(chosen_field, _)| chosen_field != field || field == Field::Winners);
                self.choices.push((field, value));
            }
            Edit::Truncate(offset) => {
                // The first entry stays: no problem replaces it, and a handed-in result cannot encode an empty log.
                let selected_offset = Some(offset.max(1));
                self.truncated_from = if self.truncated_from == selected_offset { None } else { selected_offset };
            }
            Edit::Append(offset) => {
                if !self.appended_offsets.remove(&offset) {
                    self.appended_offsets.insert(offset);
                }
            }
            Edit::Commit(offset) if self.choices.contains(&(Field::CommitIndex, offset + 1)) => {
                self.clear_field(Field::CommitIndex);
            }
            Edit::Commit(offset) => self.edit(Edit::Choose(Field::CommitIndex, offset + 1)),
        }
    }

    fn clear_field(&mut self, field: Field) {
        self.choices.retain(|&(chosen_field, _)| chosen_field != field);
    }

    /// The fields that the student is asked for, in order. A rejection leaves the log and commitIndex as they are.
    pub fn asked_fields(&self, problem: &Problem) -> Vec<Field> {
        let is_rejected = self.choices.contains(&(Field::Success, 0));
        let fields = problem.answer().into_iter().map(|(field, _)| field);
        fields.filter(|field| !(is_rejected && matches!(field, Field::Log | Field::CommitIndex))).collect()
    }

    pub fn current_field(&self, problem: &Problem) -> Field {
        let fields = self.asked_fields(problem);
        fields[self.field_index.min(fields.len() - 1)]
    }

    pub fn is_at_last_field(&self, problem: &Problem) -> bool {
        self.field_index + 1 >= self.asked_fields(problem).len()
    }

    /// The terms of the log that the edits produce.
    pub fn edited_log(&self, problem: &Problem) -> Vec<u32> {
        let Some(Delivery { before, message, .. }) = problem.delivery() else { return Vec::new() };
        let kept_entries = (0..self.truncated_from.unwrap_or(u64::MAX)).zip(&before.log);
        let Message::AppendEntries { prev_index, entries, .. } = message else { return before.log.clone() };
        let appended_offsets =
            (*prev_index..).zip(entries).filter(|(offset, _)| self.appended_offsets.contains(offset));
        kept_entries.chain(appended_offsets).map(|(_, &term)| term).collect()
    }

    /// The current value of a field; empty while the student has yet to choose.
    pub fn value(&self, field: Field, problem: &Problem) -> Vec<u64> {
        let chosen_values: BTreeSet<u64> =
            self.choices.iter().filter(|&&(chosen_field, _)| chosen_field == field).map(|&(_, value)| value).collect();
        match field {
            Field::Log => self.edited_log(problem).into_iter().map(u64::from).collect(),
            // *Find the bug* starts with its first event selected.
            Field::Event if chosen_values.is_empty() => vec![1],
            _ => chosen_values.into_iter().collect(),
        }
    }

    /// The whole answer; `None` if a field has no value yet.
    pub fn complete_answer(&self, problem: &Problem) -> Option<Vec<Vec<u64>>> {
        let asked_fields = self.asked_fields(problem);
        let value = |(field, _)| match field {
            _ if asked_fields.contains(&field) => Some(self.value(field, problem)).filter(|value| !value.is_empty()),
            // After a rejection, the log and commitIndex are not asked for, and keep their old values.
            Field::Log => Some(receiver_state(problem)?.log.iter().copied().map(u64::from).collect()),
            _ => Some(vec![receiver_state(problem)?.commit_index]),
        };
        problem.answer().into_iter().map(value).collect()
    }
}
