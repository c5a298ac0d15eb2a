//! The steps of a lesson in which the student selects two [majorities](crate::lesson::majorities), to see that they
//! always overlap: first the nodes that store an entry (the holders), and then those that elect the next leader (the
//! voters).

use super::step::Prompt;
use super::{Course, StudentResponse};
use crate::lesson::majorities::{Demonstration, Group, Majorities};
use crate::raft::ReplicaId;

impl Course {
    /// The group that the current step is about, and the student's choices.
    pub fn majorities(&self) -> Option<(Group, Majorities)> {
        let Prompt::Group(group) = self.current_step().prompt else { return None };
        let mut majorities = self.majorities;
        if group == Group::Voters {
            // A link can skip the choice of the holders.
            majorities.complete(Group::Holders);
        }
        Some((group, majorities))
    }

    /// The student's choices, whichever step is current.
    pub const fn chosen_majorities(&self) -> Majorities {
        self.majorities
    }

    /// Restores stored choices. The run has to be [prepared](Self::prepare_majorities) again.
    pub const fn restore_majorities(&mut self, majorities: Majorities) {
        self.majorities = majorities;
    }

    /// Selects or deselects a node. Returns false unless the current step is waiting for such a selection.
    pub fn toggle_node(&mut self, id: ReplicaId) -> bool {
        let Some((group, mut majorities)) = self.majorities().filter(|_| self.is_open()) else { return false };
        majorities.toggle(group, id);
        self.majorities = majorities;
        // A majority of holders solves the step. The step for the voters stays open: its task, to avoid all holders, is
        // impossible, so the student tries selections until they give up.
        if group == Group::Holders && majorities.is_complete(group) {
            self.guess(StudentResponse::Did);
        }
        true
    }

    /// Builds the run that shows the result of the selection. If the student has skipped the task, the missing nodes
    /// are selected for them.
    pub fn prepare_majorities(&mut self) {
        self.demonstration = None;
        let Some((group, mut majorities)) = self.majorities() else { return };
        if !self.is_open() {
            majorities.complete(group);
        }
        self.majorities = majorities;
        let seed = self.variant as u64 + 1;
        self.demonstration = majorities.demonstration(group, seed);
    }

    /// The run that shows the result of the selection, if the current step is about majorities.
    pub(super) fn demonstration(&self) -> Option<&Demonstration> {
        self.majorities().and(self.demonstration.as_ref())
    }
}
