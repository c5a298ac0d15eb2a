//! Lets the student answer a lesson's question by selecting a node or a log entry in the picture, instead of pressing
//! the button of a choice. Each choice is a [`Condition`], which tells what node or entry it is about.

use super::step::Prompt;
use super::{Course, StudentResponse};
use crate::raft::ReplicaId;
use crate::session::Condition;
use crate::sim::Sim;

/// The node that a choice is about. Conditions number the nodes from 1, and 0 means any node.
fn subject_node(condition: &Condition) -> Option<ReplicaId> {
    match *condition {
        Condition::Role { node, .. } | Condition::Committed { node, .. } => node.checked_sub(1).map(ReplicaId),
        _ => None,
    }
}

impl Course {
    /// The choices of the open question, if they can be told apart in the picture, because they are about different
    /// nodes or their entries. The first two choices are taken as representative.
    pub fn selectable_choices(&self) -> Option<&[Condition]> {
        match self.open_prompt()? {
            Prompt::Choices(choices)
                if choices.len() > 1 && subject_node(&choices[0])? != subject_node(&choices[1])? =>
            {
                Some(choices)
            }
            _ => None,
        }
    }

    /// The answer that selecting a node gives to the open question.
    pub fn response_for_node(&self, id: ReplicaId) -> Option<StudentResponse> {
        if self.is_open() && self.is_about_nodes() {
            return Some(StudentResponse::Node(id));
        }
        self.selectable_choices()?
            .iter()
            .position(|condition| subject_node(condition) == Some(id))
            .map(StudentResponse::Choice)
    }

    /// The answer that selecting an entry gives, in any log or in a message.
    pub fn response_for_entry(&self, sim: &Sim, offset: u64, term: u32) -> Option<StudentResponse> {
        let is_about_entry = |condition: &Condition| {
            let stored_entry = subject_node(condition).and_then(|id| sim.log(id)?.get(offset));
            matches!(*condition, Condition::Committed { offset: choice_offset, .. } if choice_offset == offset)
                && stored_entry.is_some_and(|entry| entry.epoch == term)
        };
        self.selectable_choices()?.iter().position(is_about_entry).map(StudentResponse::Choice)
    }
}
