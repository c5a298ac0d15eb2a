//! Adapts the [narration](crate::app::stage::narration) to what the user is doing: making a move, stepping, using the
//! protocol view, or viewing the answer to a question in a link.

pub mod caption;
pub mod differences;
pub mod hint;

use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::answer_lines::Evidence;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::move_names::series_name;
use crate::moves::series_at;
use crate::report::inputs::as_if_scheduled;
use crate::report::narration::headline::headline;
use crate::report::narration::last_event::{describe_last_event, describe_last_task};
use crate::report::narration::line::{Viewing, line};
use crate::report::narration::summary::{Narration, narration_under};
use crate::report::stops::idle_duration;
use crate::report::wording::{describe, phrases};
use crate::session::Session;
use crate::text::Sentence;

/// If the run came from a link with a question: the position of that question, while the run is paused at its ending.
fn answered_position(run: RunContext<'_>) -> Option<u64> {
    if run.is_at_question_ending() { Some(run.asked_question()?.position) } else { None }
}

fn question_answer(run: RunContext<'_>) -> Option<Answer> {
    let question_position = answered_position(run)?;
    Some(match run.written_answer() {
        Some(text) => Answer { headline: text.into(), explanation: Sentence::default(), lesson: None },
        None => Answer::at(run.session?, question_position),
    })
}

/// What has happened between a question and its ending, while the run is paused there.
pub fn answer_evidence(run: RunContext<'_>) -> Evidence {
    let Some((session, question_position)) = run.session.zip(answered_position(run)) else {
        return Evidence::default();
    };
    Evidence::since(session, question_position)
}

/// How long nothing has changed, if the user has stopped the sandbox in such a stretch, as *Step* does when it finds
/// nothing. After a step by one event, that event is of more interest.
pub fn idle_time(run: RunContext<'_>) -> Option<String> {
    if !run.is_sandbox() || run.playback.is_active() || run.playback.is_single() || run.view_state.is_protocol_view {
        return None;
    }
    idle_duration(run.session?)
}

/// The name of the move that has just been made. The list of steps shows it, but does not announce it.
pub fn spoken_move(run: RunContext<'_>) -> Option<String> {
    let is_named = run.is_after_move() && !run.is_after_round() && !run.view_state.is_protocol_view;
    let session = run.session.filter(|_| is_named && !run.playback.is_active())?;
    Some(series_name(session, series_at(session.commands(), session.position())?))
}

/// The protocol view's line. Beside *Executor*, where the user runs one task at a time, it is about that task alone.
fn detailed_line(run: RunContext<'_>, session: &Session) -> Sentence {
    if !matches!(run.protocol_view.pane, Pane::Executor | Pane::Modes) {
        return describe_last_event(session);
    }
    if (session.is_open() || run.playback.task_moves.has_led_to(session))
        && let Some(sentence) = describe_last_task(session)
    {
        return sentence;
    }
    describe(session, as_if_scheduled(session.last_step()), session.is_open())
}

/// Whether the user has just stepped by one event, which is then described even if it is routine.
fn is_single_event(run: RunContext<'_>) -> bool {
    !run.playback.is_active() && run.playback.is_single()
}

/// The narration for the current moment; `None` if no run is open.
pub fn narrate(run: RunContext<'_>) -> Option<Narration> {
    let session = run.session?;
    let statement = headline(session);
    let is_detailed = run.view_state.is_protocol_view && !run.playback.is_active() && session.begun() > 0;
    let mut narration =
        narration_under(session, &statement, is_detailed || is_single_event(run) && session.begun() > 0);
    if is_detailed {
        // If the run changes a rule of the protocol, add what the standard rule would have decided.
        let standard_outcome = run.callout.and_then(|callout| callout.standard_outcome.clone()).unwrap_or_default();
        narration.full = phrases(session).join([detailed_line(run, session), standard_outcome.into()]);
    } else if run.is_sandbox() && !run.view_state.is_protocol_view {
        let viewing = Viewing {
            is_by_hand: false,
            is_playing: run.playback.is_active(),
            is_single_event: is_single_event(run),
            is_after_move: run.is_after_move(),
            is_after_round: run.is_after_round(),
            has_callout: run.callout.is_some(),
        };
        narration.brief = line(session, &statement, &narration, viewing);
        narration.full = Sentence::default();
    }
    if let Some(Answer { headline, explanation, lesson }) = question_answer(run) {
        narration = Narration { headline, lesson, brief: explanation, ..narration };
    }
    Some(narration)
}
