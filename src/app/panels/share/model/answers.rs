//! A shared link can ask its reader a question, and then give the answer. This lists the endings from which the author
//! can choose, and shows the answer in the words that the reader will get.

use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::answer_lines::{Evidence, step_name};
use crate::app::stage::run::model::ending::{default_ending, main_results};
use crate::app::stage::run::model::question::written_answer;
use crate::label;
use crate::outcome::{is_leadership_open, next_leaders};
use crate::report::outcomes::next_leader::{NextLeaderText, NodeRow};
use crate::report::wording;
use crate::scenario::{Chapter, ChosenEnding};
use crate::session::Session;
use std::collections::BTreeSet;

/// How many of the results after the question are offered.
const RESULTS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingOption {
    pub ending: ChosenEnding,
    pub text: String,
}

/// The answer as its reader will get it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerPreview {
    pub headline: String,
    pub explanation: String,
    /// Whether the headline is the author's own answer.
    pub is_written: bool,
    pub evidence: Evidence,
}

impl AnswerPreview {
    /// `session` is at the question, or already at the ending.
    pub fn of(session: &Session, question: &Chapter, ending: ChosenEnding) -> Self {
        let generated = match ending {
            ChosenEnding::Until(position) => Self::after_playback(session, question.position, position),
            ChosenEnding::NextLeader => Self::of_next_leaders(session),
        };
        match written_answer(question) {
            Some(headline) => Self { headline, explanation: String::new(), is_written: true, ..generated },
            None => generated,
        }
    }

    fn after_playback(session: &Session, question_position: u64, ending_position: u64) -> Self {
        let mut future = session.clone();
        if ending_position > future.position() {
            future.seek(ending_position);
        }
        let Answer { headline, explanation, .. } = Answer::at(&future, question_position);
        let [headline, explanation] = [headline, explanation].map(|sentence| wording::plain(&future, &sentence));
        Self { headline, explanation, is_written: false, evidence: Evidence::since(&future, question_position) }
    }

    fn of_next_leaders(session: &Session) -> Self {
        let NextLeaderText { headline, rows, .. } = NextLeaderText::of(session, &next_leaders(session));
        let evidence = Evidence { steps: rows.iter().map(NodeRow::line).collect(), undecided: Vec::new() };
        Self { headline, explanation: String::new(), is_written: false, evidence }
    }
}

/// Names each ending by its step. Steps with the same name are told apart by their event numbers.
fn playback_options(session: &Session, positions: impl Iterator<Item = u64>) -> Vec<EndingOption> {
    let mut future = session.clone();
    let name_step = |position| {
        future.seek(position);
        (position, step_name(&future))
    };
    let steps: Vec<(u64, String)> = positions.map(name_step).collect();
    let option = |(position, step): &(u64, String)| {
        let is_ambiguous = steps.iter().filter(|(_, other_step)| other_step == step).count() > 1;
        let message_id = if is_ambiguous { "share-ending-at-event" } else { "share-ending" };
        let text = label!(message_id, step = step.as_str(), event = *position);
        EndingOption { ending: ChosenEnding::Until(*position), text }
    };
    steps.iter().map(option).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    pub options: Vec<EndingOption>,
    pub selected_index: usize,
    pub preview: AnswerPreview,
}

impl Answers {
    /// `session` is at the question, and `shown_position` is a later moment of its branch that the author has on screen.
    /// `None` for a note that no result follows.
    pub fn of(session: &Session, question: &Chapter, shown_position: Option<u64>) -> Option<Self> {
        let is_question = question.is_question();
        let default_position = default_ending(session, question);
        let chosen = question.ending.filter(|&ending| match ending {
            ChosenEnding::Until(position) => is_question || position > question.position,
            ChosenEnding::NextLeader => is_question,
        });
        let selected = chosen.or(default_position.map(ChosenEnding::Until))?;

        let mut options = Vec::new();
        if is_question {
            let ending = ChosenEnding::Until(question.position);
            options.push(EndingOption { ending, text: label!("share-ending-none") });
        }
        if is_question && is_leadership_open(session.sim()) || selected == ChosenEnding::NextLeader {
            options.push(EndingOption { ending: ChosenEnding::NextLeader, text: label!("next-leader-question") });
        }
        let mut positions: BTreeSet<u64> = main_results(session, question.position).take(RESULTS_MAX).collect();
        positions.extend([default_position, shown_position, Some(session.length())].into_iter().flatten());
        if let ChosenEnding::Until(position) = selected {
            positions.insert(position);
        }
        options.extend(playback_options(session, positions.range(question.position + 1..).copied()));
        let selected_index = options.iter().position(|option| option.ending == selected)?;
        Some(Self { options, selected_index, preview: AnswerPreview::of(session, question, selected) })
    }
}
