//! Feedback on a student's answers, in a lesson or to the question in a link, and the texts of a lesson's handout.

use crate::lesson::StudentResponse;
use crate::raft::ReplicaId;
use crate::text::{Phrases, Sentence};
use crate::{label, tr};

impl Phrases {
    /// Feedback on a predicted node. The outer `None` is no prediction, and the inner one “none of the nodes”.
    pub fn node_feedback(
        self,
        guess: Option<Option<ReplicaId>>,
        answer: Option<ReplicaId>,
        is_right: bool,
    ) -> Sentence {
        let name_of = |id: Option<ReplicaId>| id.map_or_else(|| tr!(for self, "quiz-none-of-them"), |id| self.who(id));
        match (guess.map(name_of), name_of(answer)) {
            (Some(guess), _) if is_right => tr!(for self, "quiz-node-correct", guess),
            (Some(guess), answer) => tr!(for self, "quiz-node-wrong", guess, answer),
            (None, answer) => tr!(for self, "quiz-node-answer", answer),
        }
    }

    /// Describes a learner's response in a lesson.
    pub fn student_response(self, response: StudentResponse, choices: &[String]) -> Sentence {
        match response {
            StudentResponse::Node(id) => self.who(id),
            StudentResponse::Choice(index) => choices.get(index).cloned().unwrap_or_default().into(),
            StudentResponse::ShowMe => tr!(for self, "quiz-shown"),
            StudentResponse::Did => tr!(for self, "quiz-solved"),
        }
    }

    /// Lists the answers that a learner has given in a lesson, each with its chapter.
    pub fn lesson_result(self, title: &str, variant: usize, given_answers: &[(usize, String)]) -> String {
        let answers = self.list(
            given_answers.iter().cloned().map(|(chapter, answer)| tr!(for self, "quiz-chapter", chapter, answer)),
        );
        label!(for self, "quiz-result", title, variant, answers)
    }

    /// The heading above the answers of a printed lesson.
    pub fn answers_heading(self, variant: usize) -> String {
        label!(for self, "quiz-answers", variant)
    }

    /// Repeats the user's answer to a question that came with a link.
    pub fn your_answer(self, guess: &str) -> String {
        label!(for self, "quiz-guess", guess)
    }

    /// States the correct `answer` to a question, and compares the user's `guess` with it.
    pub fn answer_feedback(self, guess: Option<&str>, answer: &str) -> String {
        match guess {
            Some(guess) if guess == answer => label!(for self, "quiz-correct", guess),
            Some(guess) => label!(for self, "quiz-wrong", guess, answer),
            None => label!(for self, "quiz-answer", answer),
        }
    }

    /// The duration of a lesson.
    pub fn minutes(self, minutes: u8) -> String {
        label!(for self, "quiz-minutes", minutes)
    }
}
