//! Computes the correct answer to a [practice problem](super), and compares a student's answer with it.
//!
//! An answer is a form with several [`Field`]s, such as voteGranted and currentTerm. Every field's value is a list of
//! numbers, so that all kinds of problems are graded alike. A student's answer has one list for each field.

use super::case::Kind;
use super::problem::{Problem, Question};
use crate::raft::RoleKind;

/// One input of the answer form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// 1 for true, 0 for false.
    VoteGranted,
    /// 1 for true, 0 for false.
    Success,
    Term,
    /// The term of each entry.
    Log,
    CommitIndex,
    /// The nodes that can win an election, as ascending numbers from 1.
    Winners,
    /// In a [`Kind::Bug`] problem, which of the listed events violates a rule, from 1.
    Event,
    /// Which of that kind's [rules](Kind::rules) the event violates, from 1.
    Rule,
    /// An index into [`Field::ROLES`].
    Role,
    /// The leader's new nextIndex for the follower that has responded.
    NextIndex,
}

impl Field {
    pub const ROLES: [RoleKind; 3] = [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader];
}

pub type Answer = Vec<(Field, Vec<u64>)>;

impl Problem {
    /// Pairs each [question of the problem](Self::decisions) with its fields in the student's answer. It ends at the
    /// first question that has not been answered.
    pub fn split_answer<'a>(
        &'a self,
        mut student_answer: &'a [Vec<u64>],
    ) -> impl Iterator<Item = (&'a Self, &'a [Vec<u64>])> {
        self.decisions()
            .iter()
            .map_while(move |decision| Some((decision, student_answer.split_off(..decision.answer().len())?)))
    }

    #[must_use]
    pub fn is_solved_by(&self, student_answer: &[Vec<u64>]) -> bool {
        student_answer.iter().eq(self.answer().iter().map(|(_, values)| values))
    }

    /// The correct value of each field, in the order of the form.
    #[must_use]
    pub fn answer(&self) -> Answer {
        match &self.question {
            Question::Delivery(delivery) => {
                let state = &delivery.correct.state;
                let reply_value = delivery.correct.reply.into_iter().map(u64::from).collect();
                let term_field = (Field::Term, vec![state.term.into()]);
                let log_field = (Field::Log, state.log.iter().copied().map(u64::from).collect());
                let commit_field = (Field::CommitIndex, vec![state.commit_index]);
                match self.kind {
                    Kind::Vote => vec![(Field::VoteGranted, reply_value), term_field],
                    Kind::Append => vec![(Field::Success, reply_value), term_field, log_field, commit_field],
                    // `Kind::Commit` is the only other kind that asks about a delivery.
                    _ => vec![commit_field],
                }
            }
            Question::Run { decisions, .. } => decisions.iter().flat_map(Self::answer).collect(),
            Question::Response(response) => match response.next_index {
                Some(index) => vec![(Field::NextIndex, vec![index])],
                None => {
                    let role_index = Field::ROLES.iter().position(|&role| role == response.after.role);
                    let role = role_index.into_iter().map(|index| index as u64).collect();
                    vec![(Field::Role, role), (Field::Term, vec![response.after.term.into()])]
                }
            },
            Question::Election(election) => {
                vec![(Field::Winners, election.winners().iter().map(|id| u64::from(id.0) + 1).collect())]
            }
            Question::Bug { violation_index: violating_event_index, .. } => {
                let rule = (1..).zip(Kind::Bug.rules()).filter(|(_, rule)| *rule == self.case.rule());
                vec![
                    (Field::Event, vec![*violating_event_index as u64 + 1]),
                    (Field::Rule, rule.map(|(number, _)| number).collect()),
                ]
            }
        }
    }
}
