//! Problems use only Figure 2 of the paper, so a student may not have met any extension of it yet.

use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::explanation::explanation;
use crate::app::places::practice::model::prompt::{field_help, field_question, hint, situation};
use crate::app::places::practice::model::statement::instructions;
use crate::app::places::practice::model::{AnswerMsg, Attempt, rule_wording};
use crate::practice::{Kind, Problem};

/// The beginnings of the words that name an extension.
const EXTENSIONS: &str = "joint configuration membership learner pre-vote prevote pre-candidate checkquorum lease \
                          readindex snapshot installsnapshot session transfer timeoutnow no-op pipelin";

/// The question, the help, the message's card and the solution of the decision on screen.
fn texts(attempt: &Attempt) -> Vec<String> {
    let (decision, board) = (attempt.decision(), Board::of(attempt));
    let mut texts = explanation(decision);
    texts.extend([instructions(decision.kind), hint(decision), rule_wording(decision.case.rule()), board.caption]);
    texts.extend(situation(&attempt.problem, attempt.decision_index));
    texts.extend(attempt.problem.kind.marked_rules().into_iter().map(rule_wording));
    for (field, _) in decision.answer() {
        texts.push(field_question(decision, field));
        texts.extend(field_help(decision, field));
    }
    let rows = board.message_card.into_iter().flat_map(|card| card.rows);
    texts.extend(rows.flat_map(|row| [row.name, row.message_value, row.receiver_value]));
    texts
}

fn names_extension(text: &str) -> bool {
    let is_extension = |word: &str| EXTENSIONS.split(' ').any(|extension| word.starts_with(extension));
    text.to_lowercase().split(|letter: char| !letter.is_alphabetic() && letter != '-').any(is_extension)
}

#[test]
fn no_problem_cites_an_extension() {
    assert!(names_extension(&crate::label!("clause-joint")));
    for kind in Kind::SINGLE_QUESTION.into_iter().chain([Kind::Node]) {
        for seed in crate::seeds::sample(0..super::seeds()).chain([324]) {
            let mut attempt = Attempt::new(Problem::generate(kind, seed).unwrap());
            let answer: Vec<_> = attempt.problem.answer().into_iter().map(|(_, values)| values).collect();
            attempt.restore(&answer);
            for index in 0..attempt.problem.decisions().len() {
                attempt.update(AnswerMsg::Show(index));
                let citation = texts(&attempt).into_iter().find(|text| names_extension(text));
                assert_eq!(citation, None, "?practice={}&seed={seed}, decision {}", kind.name(), index + 1);
            }
        }
    }
}
