//! The status texts of a [challenge](crate::lesson::challenge::Challenge), in which the student must reach a goal with
//! limited time and actions.

use super::content::{Card, Verdict};
use super::near_miss::near_miss;
use crate::app::stage::steps::view::list::latest_action_or_win;
use crate::label;
use crate::lesson::ChallengeWording;
use crate::lesson::Course;
use crate::lesson::challenge::{Attempt, Outcome};
use crate::report::wording::{self, language};
use crate::session::Session;

/// The remaining actions and time.
pub fn limits_text(attempt: &Attempt, session: &Session) -> String {
    let challenge = &attempt.challenge;
    let remaining_us = challenge.deadline_us().saturating_sub(session.playhead_us().max(challenge.start_us()));
    let seconds_left = remaining_us.div_ceil(1_000_000).to_string();
    match challenge.actions_left(session) {
        Some(actions_left) => label!("challenge-actions-left", count = actions_left, seconds = seconds_left),
        None => label!("challenge-time-left", seconds = seconds_left),
    }
}

/// Why the goal can no longer be reached.
pub fn failure_text(outcome: Outcome, wording: &ChallengeWording, session: &Session) -> String {
    match outcome {
        Outcome::Solved => String::new(),
        Outcome::OutOfTime => label!("challenge-out-of-time"),
        Outcome::OutOfActions => label!("challenge-out-of-actions"),
        Outcome::Forbidden => label!("challenge-forbidden"),
        Outcome::Violation => (session.sim().violations().first())
            .map(|violation| wording::plain(session, &wording::violation(session, violation)))
            .unwrap_or_default(),
        Outcome::Failed(failure_index) => wording.failures.get(failure_index).cloned().unwrap_or_default(),
    }
}

/// Says which part of the goal is not met yet, if the challenge has a text for it. If the run only seems to meet it, a
/// second sentence explains why it does not.
pub fn unmet_goal_text(attempt: &Attempt, wording: &ChallengeWording, session: &Session) -> Option<String> {
    let unmet_text = wording.lacks.get(attempt.unmet_check(session)?)?;
    let Some(reason) = near_miss(&attempt.challenge, session) else { return Some(unmet_text.clone()) };
    Some(language().join_texts(unmet_text, &reason))
}

/// Names the student's latest action, or the election that followed it, before saying what is `missing`.
pub fn progress_text(session: &Session, missing: &str) -> String {
    let last_action = session.commands().iter().rfind(|action| !action.is_planned && action.step < session.position());
    match latest_action_or_win(session).zip(last_action) {
        Some((milestone, action)) if milestone.position > action.step => {
            language().join_texts(&label!("lessons-so-far", step = milestone.name), missing)
        }
        _ => missing.to_owned(),
    }
}

/// The card of a task that is solved, while the picture does not show that yet.
pub fn before_success(card: Card, course: &Course) -> Card {
    Card {
        title: card.title,
        lesson_number: card.lesson_number,
        progress: card.progress,
        is_walkthrough: card.is_walkthrough,
        question: card.answered_question,
        premise: Some(course.words().says.clone()).filter(|text| !text.is_empty()),
        verdict: Some(Verdict::Neutral),
        text: label!("lessons-watch").into(),
        needs_text: true,
        ..Card::default()
    }
}
