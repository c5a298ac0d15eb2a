//! Adapts the [narration](crate::app::stage::narration) to what the user is doing: making a move, stepping, using the
//! protocol view, or viewing the answer to a question in a link.

pub mod caption;
pub mod differences;
pub mod hint;

use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::answer_lines::Evidence;
use crate::app::stage::playback::model::repeats::RepeatedOutcome;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::move_names::series_name;
use crate::cause::Topic;
use crate::moves::series_at;
use crate::raft::ReplicaSet;
use crate::report::inputs::as_if_scheduled;
use crate::report::narration::headline::headline;
use crate::report::narration::last_event::{describe_last_event, describe_last_task};
use crate::report::narration::late_message::late_message;
use crate::report::narration::statement::Statement;
use crate::report::narration::summary::{Narration, narration_under};
use crate::report::narration::support::supports;
use crate::report::narration::winner::unnamed_winner;
use crate::report::stops::{idle_duration, last_stop};
use crate::report::wording::{describe, language, phrases};
use crate::session::Session;
use crate::sim::{TraceEventKind, client_number, command_of};
use crate::text::Sentence;
use crate::tr;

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

/// Says that a message that the user has delivered has found its receiver down.
fn missed_delivery(session: &Session) -> Option<Sentence> {
    let trace = session.last_step();
    let delivery =
        trace.iter().find(|event| matches!(event.kind, TraceEventKind::Delivered { is_wasted: true, .. }))?;
    let is_by_hand = command_of(trace).is_some();
    let is_down = session.sim().ids().any(|id| id == delivery.replica && session.sim().replica(id).is_none());
    (is_by_hand && is_down).then(|| tr!("inspector-missed", node = language().who(delivery.replica)).capital())
}

/// Says why a client has just sent its request to a node other than the leader.
fn misdirected_request(session: &Session) -> Option<Sentence> {
    let (leader, _) = session.leader()?;
    session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { to, .. } if client_number(event.replica).is_some() && to != leader => {
            Some(tr!("narration-client-searches", node = language().who(to)))
        }
        _ => None,
    })
}

/// Summarises a step that has covered several events with the same outcome, such as three rejected votes.
fn repeated_outcome(run: RunContext<'_>) -> Option<Sentence> {
    let session = run
        .session
        .filter(|_| run.playback.is_simple_sandbox && !run.playback.is_active() && !run.is_at_question_ending())?;
    let nodes = Some(RepeatedOutcome::nodes_in_series(session)).filter(|nodes| nodes.len() > 1)?;
    let message_id = match RepeatedOutcome::of_last_event(session)? {
        RepeatedOutcome::PreVoteGranted => "repeats-pre-votes-granted",
        RepeatedOutcome::Rejected { .. } => "repeats-rejections-sent",
        RepeatedOutcome::Counted { is_granted: false, .. } => "repeats-rejections-received",
        RepeatedOutcome::Counted { is_pre_vote: true, .. } => "repeats-pre-votes-received",
        RepeatedOutcome::Counted { .. } => "repeats-votes-received",
        // The line below the headline counts the followers.
        RepeatedOutcome::Follows | RepeatedOutcome::LearnsOfCommit => return None,
    };
    let (count, nodes) = (nodes.len(), nodes.into_iter().collect::<ReplicaSet>());
    Some(tr!(message_id, nodes = phrases(session).nodes(nodes), node_count = nodes.len(), count = count).capital())
}

/// The protocol view's line. Beside *Executor*, where the user runs one task at a time, it is about that task alone.
fn detailed_line(run: RunContext<'_>, session: &Session) -> Sentence {
    if !matches!(run.protocol_view.pane, Pane::Executor | Pane::Modes) {
        return describe_last_event(session);
    }
    if (session.is_open() || run.playback.task_moves.has_led_to(session))
        && let Some(line) = describe_last_task(session)
    {
        return line;
    }
    describe(session, as_if_scheduled(session.last_step()), session.is_open())
}

/// Whether an event since the last action is worth a sentence, other than the one that the headline reports.
fn has_other_event(session: &Session, statement: &Statement) -> bool {
    let last_action_position = session.past_commands().last().map_or(0, |action| action.step + 1);
    // If that action was a delivery, it counts as an event.
    last_stop(session).is_some_and(|stop| {
        (stop > last_action_position || stop == session.begun()) && Some(stop) != statement.position
    })
}

/// The one sentence below the headline in the simple view. `narration` describes the last event.
fn simple_line(run: RunContext<'_>, session: &Session, statement: &Statement, narration: &Narration) -> Sentence {
    let reason = statement.reason.clone();
    if session.begun() == 0 && session.leader().is_none() {
        return narration.brief.clone();
    }
    if let Some(duration) = idle_time(run) {
        return tr!("brief-idle", duration = duration);
    }
    if run.is_after_move() {
        return misdirected_request(session).filter(|_| !run.is_after_round()).unwrap_or(reason);
    }
    if run.callout.is_none()
        && !run.playback.is_active()
        && let Some(sentence) = late_message(session)
    {
        return sentence;
    }
    let supports_headline = supports(session, statement);
    if let Some(sentence) = repeated_outcome(run).filter(|_| supports_headline).or_else(|| missed_delivery(session)) {
        return sentence;
    }
    if run.callout.is_some() {
        return Sentence::default();
    }
    // One rejection does not explain why a candidate cannot win.
    let needs_reason = statement.focus.topic == Topic::Defeat && !reason.is_empty();
    if !is_single_event(run) && (needs_reason || !supports_headline || !has_other_event(session, statement)) {
        return reason;
    }
    narration.line().first_sentence()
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
        let line = simple_line(run, session, &statement, &narration);
        narration.brief = match unnamed_winner(session, &statement) {
            Some(winner) => phrases(session).join([winner, line]),
            None => line,
        };
        narration.full = Sentence::default();
    }
    if let Some(Answer { headline, explanation, lesson }) = question_answer(run) {
        narration = Narration { headline, lesson, brief: explanation, ..narration };
    }
    Some(narration)
}
