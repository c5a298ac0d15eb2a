//! A shared link can ask its reader a question, and then give the answer. This lists the answers from which the author
//! can choose, and shows the chosen one in the words that the reader will get.

use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::answer_lines::answer_lines;
use crate::app::stage::run::model::ending::{default_ending, main_results};
use crate::label;
use crate::outcome::next_leaders;
use crate::report::outcomes::next_leader::NextLeaderText;
use crate::report::wording::{self, language};
use crate::scenario::Chapter;
use crate::session::{ChosenAnswer, Session};
use std::collections::BTreeSet;

/// How many of the results after the question are offered.
const RESULTS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerOption {
    pub answer: ChosenAnswer,
    pub text: String,
}

/// The answer as its reader will get it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerPreview {
    pub headline: String,
    pub explanation: String,
    pub results: Vec<String>,
}

impl AnswerPreview {
    /// `session` is at the question.
    fn of(session: &Session, answer: ChosenAnswer) -> Self {
        let ChosenAnswer::Until(ending) = answer else {
            let NextLeaderText { headline, rows, .. } = NextLeaderText::of(session, &next_leaders(session));
            let results = rows.into_iter().map(|row| format!("{} · {}", row.title, row.reason)).collect();
            return Self { headline, explanation: String::new(), results };
        };
        let mut future = session.clone();
        future.seek(ending);
        let Answer { headline, explanation, .. } = Answer::at(&future, session.position());
        let [headline, explanation] = [headline, explanation].map(|sentence| wording::plain(&future, &sentence));
        Self { headline, explanation, results: answer_lines(&future, session.position()) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    pub options: Vec<AnswerOption>,
    pub selected_index: usize,
    pub preview: AnswerPreview,
    /// The ending of a link that names none.
    default_position: Option<u64>,
}

impl Answers {
    /// `session` is at the question. `None` for a note that no result follows.
    pub fn of(session: &Session, question: &Chapter, chosen: Option<ChosenAnswer>) -> Option<Self> {
        let default_position = default_ending(session, question);
        let offers_next_leader = question.is_question() && session.leader().is_none();
        let chosen = chosen.filter(|&answer| match answer {
            ChosenAnswer::Until(position) => position > question.position,
            ChosenAnswer::NextLeader => offers_next_leader,
        });
        let selected = chosen.or(default_position.map(ChosenAnswer::Until))?;

        // The end of the recorded run is offered too, so that the author can choose any moment by playing to it.
        let mut positions: BTreeSet<u64> = main_results(session, question.position).take(RESULTS_MAX).collect();
        positions.extend(default_position.into_iter().chain([session.length()]));
        if let ChosenAnswer::Until(position) = selected {
            positions.insert(position);
        }
        let mut future = session.clone();
        let ending_option = |position| {
            future.seek(position);
            let result = wording::plain(&future, &Answer::at(&future, question.position).headline);
            let text = label!("share-answer-until", time = language().time(future.playhead_us()), result = result);
            AnswerOption { answer: ChosenAnswer::Until(position), text }
        };
        let next_leader_option = offers_next_leader
            .then(|| AnswerOption { answer: ChosenAnswer::NextLeader, text: label!("next-leader-question") });
        let endings = positions.into_iter().filter(|&position| position > question.position).map(ending_option);
        let options: Vec<_> = next_leader_option.into_iter().chain(endings).collect();
        let selected_index = options.iter().position(|option| option.answer == selected)?;
        Some(Self { options, selected_index, preview: AnswerPreview::of(session, selected), default_position })
    }

    pub fn selected(&self) -> ChosenAnswer {
        self.options[self.selected_index].answer
    }

    /// The value of the URL parameter `until`; `None` for the default answer.
    pub fn until_parameter(&self) -> Option<ChosenAnswer> {
        Some(self.selected()).filter(|&answer| Some(answer) != self.default_position.map(ChosenAnswer::Until))
    }
}
