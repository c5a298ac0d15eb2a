//! A shared link can ask its recipient "What happens next?", and then play the answer. This lists the steps at which the
//! sender can make that playback stop, and shows the answer at one of them.

use crate::app::stage::narration::view::answer::{Answer, answer_lines};
use crate::app::stage::run::model::ending::Lookahead;
use crate::app::stage::steps::view::list::{is_notable, last_event};
use crate::label;
use crate::report::narration::summary::narration;
use crate::report::wording::{self, language};
use crate::session::Session;
use std::collections::BTreeMap;

/// The most steps that are offered one after the other.
const STEPS_MAX: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingOption {
    pub position: u64,
    /// The time and the name of the step.
    pub text: String,
}

fn option_text(session: &Session) -> String {
    let name = last_event(session).map(|(_, name)| name).unwrap_or_default();
    label!("share-ending-option", time = language().time(session.playhead_us()), step = name)
}

/// The possible endings after the question, in the order of the run: the steps that its list would have, and
/// `extra_positions`.
pub fn ending_options(
    session: &Session,
    question_position: u64,
    extra_positions: impl IntoIterator<Item = u64>,
) -> Vec<EndingOption> {
    let mut lookahead = Lookahead::new(session, question_position);
    let mut texts = BTreeMap::new();
    while texts.len() < STEPS_MAX
        && let Some(milestones) = lookahead.step()
    {
        let future = &lookahead.session;
        let position = future.position();
        if !milestones.is_empty()
            || is_notable(future, position, future.last_step())
            || future.first_lost_heartbeat(position).is_some()
        {
            texts.insert(position, option_text(future));
        }
    }
    for position in extra_positions.into_iter().filter(|&position| position > question_position) {
        texts.entry(position).or_insert_with(|| {
            lookahead.session.seek(position);
            option_text(&lookahead.session)
        });
    }
    texts.into_iter().map(|(position, text)| EndingOption { position, text }).collect()
}

/// The answer as its recipient will read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerPreview {
    pub headline: String,
    pub results: Vec<String>,
}

impl AnswerPreview {
    pub fn at(session: &Session, question_position: u64, ending: u64) -> Self {
        let mut future = session.clone();
        future.seek(ending);
        let answer = Answer::at(&future, question_position);
        let headline = answer.map_or_else(|| narration(&future, false).headline, |answer| answer.headline);
        Self { headline: wording::plain(&future, &headline), results: answer_lines(&future, question_position) }
    }
}
