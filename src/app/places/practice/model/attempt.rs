//! A student's work on one practice problem. They answer its [decisions](crate::app::places::practice) in order, each
//! one field at a time, and can then watch a replay.

use super::draft::{Draft, Edit};
use super::replay::{Replay, ReplayMsg};
use crate::lesson::path;
use crate::practice::{Field, Kind, Problem};
use std::rc::Rc;

#[derive(Clone, Copy, Debug)]
pub enum AnswerMsg {
    /// Leaves the introduction, which a problem has if it is [a step of the learning path](Attempt::is_path_step).
    Start,
    Edit(Edit),
    /// Confirms the current field. After the last one, the answer is graded.
    Submit,
    /// Returns to the previous field.
    Back,
    /// Goes to the next decision of *Play a node*, or to its replay.
    Continue,
    /// Returns to the decision of *Play a node* with this index.
    Show(usize),
    /// Shows the whole cluster (true), or only what the deciding node knows.
    Reveal(bool),
    /// Replays the election of the candidate with this index.
    Demonstrate(usize),
    Replay(ReplayMsg),
    /// Goes to another problem.
    Next,
}

#[derive(Clone, Debug)]
pub struct Attempt {
    pub problem: Rc<Problem>,
    /// The student's answers so far: one value for each field of each answered decision, in order. A value is a list of
    /// numbers, such as `[3]` for a term, or `[1, 1, 2]` for a log.
    field_values: Vec<Vec<u64>>,
    /// The index of the decision on screen.
    pub decision_index: usize,
    pub draft: Draft,
    /// Whether the student has tried to confirm a field without a value.
    pub shows_errors: bool,
    /// Whether the whole cluster is shown for an answered decision.
    pub is_revealed: bool,
    /// The replay that follows an answered election problem, or the last decision of *Play a node*.
    pub replay: Option<Replay>,
    /// Whether the student has left the introduction.
    has_started: bool,
}

impl Attempt {
    pub fn new(problem: Problem) -> Self {
        Self {
            problem: Rc::new(problem),
            field_values: Vec::new(),
            decision_index: 0,
            draft: Draft::default(),
            shows_errors: false,
            is_revealed: false,
            replay: None,
            has_started: false,
        }
    }

    /// Whether this is the one run of *Play a node* that is a step of the [learning path](crate::lesson::path).
    pub fn is_path_step(&self) -> bool {
        (self.problem.kind, self.problem.seed) == (Kind::Node, path::PLAY_A_NODE_SEED)
    }

    /// Whether that step's introduction is still on screen.
    pub fn is_at_introduction(&self) -> bool {
        self.is_path_step() && !self.has_started && self.field_values.is_empty()
    }

    pub fn decision(&self) -> &Problem {
        &self.problem.decisions()[self.decision_index]
    }

    pub fn field_values(&self) -> &[Vec<u64>] {
        &self.field_values
    }

    /// The answer to the decision on screen.
    pub fn answer(&self) -> Option<&[Vec<u64>]> {
        self.problem.split_answer(&self.field_values).nth(self.decision_index).map(|(_, field_values)| field_values)
    }

    /// The field that the student is being asked for; `None` once the decision on screen is answered.
    pub fn current_field(&self) -> Option<Field> {
        self.answer().is_none().then(|| self.draft.current_field(self.decision()))
    }

    /// Whether each answered decision was correct.
    pub fn verdicts(&self) -> Vec<bool> {
        self.problem
            .split_answer(&self.field_values)
            .map(|(problem, field_values)| problem.is_solved_by(field_values))
            .collect()
    }

    /// The whole answer, once every decision has one.
    pub fn complete_answer(&self) -> Option<&[Vec<u64>]> {
        (self.field_values.len() == self.problem.answer().len()).then_some(self.field_values())
    }

    pub fn is_correct(&self) -> bool {
        self.problem.is_solved_by(&self.field_values)
    }

    /// Replaces the answers with stored ones, and shows the first decision that they leave unanswered.
    pub fn restore(&mut self, stored_values: &[Vec<u64>]) {
        let complete_answers: Vec<_> =
            self.problem.split_answer(stored_values).flat_map(|(_, field_values)| field_values.to_vec()).collect();
        if complete_answers != self.field_values {
            (self.field_values, self.draft) = (complete_answers, Draft::default());
            self.show_decision(self.verdicts().len());
        }
    }

    /// Shows a decision, but never skips an unanswered one. In *Play a node* ([`Kind::Node`]), the index after the last
    /// decision starts the replay.
    fn show_decision(&mut self, decision_index: usize) {
        let (decision_index, decision_count) =
            (decision_index.min(self.verdicts().len()), self.problem.decisions().len());
        (self.decision_index, self.is_revealed, self.shows_errors) =
            (decision_index.min(decision_count - 1), false, false);
        let has_replay = match self.problem.kind {
            Kind::Node => decision_index == decision_count,
            Kind::Election => self.answer().is_some(),
            _ => false,
        };
        self.replay = has_replay.then(|| Replay::new(&self.problem, self.problem.deciding_demonstration()));
    }

    /// Goes to the next field. After the last one, it records the answer and returns true.
    fn confirm_field(&mut self, decision: &Problem) -> bool {
        self.shows_errors = self.draft.value(self.draft.current_field(decision), decision).is_empty();
        if self.shows_errors {
            return false;
        }
        if !self.draft.is_at_last_field(decision) {
            self.draft.field_index += 1;
            return false;
        }
        let Some(values) = self.draft.complete_answer(decision) else { return false };
        self.field_values.extend(values);
        self.draft = Draft::default();
        self.show_decision(self.decision_index);
        true
    }

    /// Returns true if the message has answered a decision.
    pub fn update(&mut self, msg: AnswerMsg) -> bool {
        let (problem, is_unanswered) = (self.problem.clone(), self.answer().is_none());
        let decision = &problem.decisions()[self.decision_index];
        match msg {
            AnswerMsg::Start => self.has_started = true,
            AnswerMsg::Edit(edit) if is_unanswered => self.draft.edit(edit),
            AnswerMsg::Submit if is_unanswered => return self.confirm_field(decision),
            AnswerMsg::Back if is_unanswered => {
                self.draft.field_index = self.draft.field_index.saturating_sub(1);
                self.shows_errors = false;
            }
            AnswerMsg::Continue => self.show_decision(self.decision_index + 1),
            AnswerMsg::Show(decision_index) => self.show_decision(decision_index),
            AnswerMsg::Reveal(is_revealed) if !is_unanswered => self.is_revealed = is_revealed,
            AnswerMsg::Demonstrate(candidate_index) if !is_unanswered => {
                self.replay = Some(Replay::new(&problem, candidate_index));
            }
            AnswerMsg::Replay(msg) => self.replay.iter_mut().for_each(|replay| replay.update(msg, &problem)),
            _ => {}
        }
        false
    }
}
