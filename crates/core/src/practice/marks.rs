//! Grades the answer to a [practice problem](super) rule by rule, so that students see which of Raft's rules they get
//! wrong.
//!
//! Each field of the answer counts for the rule that determines its value. The code names a rule by one of the
//! [`Case`]s that it decides: [`Case::TermMismatch`], for example, stands for the consistency check.

use super::answer::Field;
use super::case::{Case, Kind};
use super::delivery::Delivery;
use super::election::Election;
use super::problem::{Problem, Question};
use crate::raft::ReplicaId;
use crate::raft::checks::ProtocolRule;

/// Whether the student has applied one rule correctly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    pub rule: &'static ProtocolRule,
    pub is_correct: bool,
}

/// The only rule that changes the receiver's currentTerm.
pub fn term_rule() -> &'static ProtocolRule {
    Case::VoteInNewTerm.rule()
}

impl Kind {
    /// The rules for which an answer to this kind can count.
    pub fn marked_rules(self) -> Vec<&'static ProtocolRule> {
        if self == Self::Node {
            return Self::SINGLE_QUESTION.into_iter().flat_map(Self::marked_rules).collect();
        }
        let mut rules = self.rules();
        rules.extend((self == Self::Append).then(term_rule));
        rules
    }
}

impl Problem {
    /// Grades an answer, which has a list of values for each [`Field`]. There is one mark for each rule, in the order
    /// of the fields, and the answer is correct if all marks are.
    ///
    /// A [`Kind::Node`] problem is a series of questions, and has the marks of each of them in turn.
    pub fn marks(&self, student_answer: &[Vec<u64>]) -> Vec<Mark> {
        if self.kind == Kind::Node {
            return self.split_answer(student_answer).flat_map(|(decision, answer)| decision.marks(answer)).collect();
        }
        let (mut marks, mut is_reply_wrong) = (Vec::<Mark>::new(), false);
        for ((field, correct_answer), student_answer) in self.answer().into_iter().zip(student_answer) {
            let is_correct = *student_answer == correct_answer;
            is_reply_wrong |= field == Field::Success && !is_correct;
            // If the student wrongly accepts or rejects the request, errors in the log and commitIndex follow from
            // that, and are not graded.
            if is_reply_wrong && matches!(field, Field::Log | Field::CommitIndex) {
                continue;
            }
            let case = match &self.question {
                _ if field == Field::Term => Some(Case::VoteInNewTerm),
                Question::Delivery(_) if self.kind == Kind::Append => append_case(self.case, field),
                Question::Delivery(delivery) if self.kind == Kind::Commit && !is_correct => {
                    commit_mistake(delivery, student_answer)
                }
                Question::Election(election) if !is_correct => election_mistake(election, student_answer),
                _ => None,
            };
            let rule = case.unwrap_or(self.case).rule();
            match marks.iter_mut().find(|mark| mark.rule == rule) {
                Some(mark) => mark.is_correct &= is_correct,
                None => marks.push(Mark { rule, is_correct }),
            }
        }
        marks
    }

    /// Whether the student has to adopt a higher term.
    pub fn adopts_term(&self) -> bool {
        matches!(&self.question, Question::Delivery(delivery) if delivery.correct.state.term > delivery.before.term)
    }
}

/// The rule that determines one field of the answer to an AppendEntries. `None` if it is the rule of `case` itself.
fn append_case(case: Case, field: Field) -> Option<Case> {
    match (case, field) {
        // The reason for a rejection is also why nothing changes.
        (Case::StaleLeader | Case::MissingEntry | Case::TermMismatch, _) => None,
        // In an accepted request, the reply tests the consistency check, and commitIndex tests the follower's commit
        // rule.
        (_, Field::Success) => Some(Case::TermMismatch),
        (_, Field::CommitIndex) => Some(Case::CommitLimited),
        // The remaining field is the log, on which the commit rule has no bearing.
        (Case::CommitLimited, _) => Some(Case::NewEntries),
        _ => None,
    }
}

/// The rule that a wrong commitIndex violates: that only entries of the current term are committed by counting, or that
/// a majority is needed. `None` if the student did not advance commitIndex.
fn commit_mistake(Delivery { before, correct, .. }: &Delivery, student_answer: &[u64]) -> Option<Case> {
    let index = *student_answer.first().filter(|&&index| index > before.commit_index)?;
    let is_replicated_but_old = index <= correct.state.majority_index() && before.term_at(index) != Some(before.term);
    Some(if is_replicated_but_old { Case::OldTermEntry } else { Case::NoMajority })
}

/// The rule that a wrong selection of winners points to: the comparison of logs, or that a majority suffices. `None` if
/// it suggests neither. The answer lists node numbers, from 1.
fn election_mistake(election: &Election, student_answer: &[u64]) -> Option<Case> {
    let last_entry = |id: ReplicaId| election.nodes[id.index()].last_entry();
    let last_entries = |is_selected| {
        let ids = election.candidacies.iter().map(|candidacy| candidacy.id);
        ids.filter(move |id| student_answer.contains(&(u64::from(id.0) + 1)) == is_selected).map(last_entry)
    };
    let (selected_logs, omitted_logs) = (|| last_entries(true), || last_entries(false));
    let worst_selected = selected_logs().min()?;
    if omitted_logs().any(|omitted_log| omitted_log >= worst_selected) {
        // A selected log is no better than one that was left out, which no count of votes explains.
        Some(Case::LongerLogLoses)
    } else {
        // Only the most up-to-date log is selected, as if a candidate needed every vote.
        let winner_count = election.candidacies.iter().filter(|candidacy| candidacy.wins).count();
        (selected_logs().all(|log| log == worst_selected) && student_answer.len() < winner_count)
            .then_some(Case::WinsDespiteRejection)
    }
}
