//! Adapts the [narration](crate::app::stage::narration), a headline and a line about the last change, to what the user
//! is doing: playing, stepping, using the protocol view, or viewing the answer to a question in a link.

use crate::app::common::view::changes::change_at;
use crate::app::common::view::inputs::as_if_scheduled;
use crate::app::common::view::stops::idle_duration;
use crate::app::common::view::wording::{describe, language, phrases};
use crate::app::stage::cluster::view::walls::Wall;
use crate::app::stage::narration::view::answer::{Answer, answer_lines};
use crate::app::stage::narration::view::last_event::{describe_last_event, describe_last_task};
use crate::app::stage::narration::view::summary::{Narration, explains_lost_write, narration};
use crate::app::stage::playback::model::repeats::RepeatedOutcome;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::membership::{awaited_voter, has_pending_change};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::repetition::is_refusal_for_leader;
use crate::explain::{is_running, reach};
use crate::moves::{SeriesKind, is_forced_timeout, series_at};
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEventKind, client_number};
use crate::text::Sentence;
use crate::{label, tr};

/// If the run came from a link with a question: the position of that question, while the run is paused at its ending.
fn answered_position(run: RunContext<'_>) -> Option<u64> {
    if run.is_at_question_ending() { Some(run.asked_question()?.position) } else { None }
}

fn question_answer(run: RunContext<'_>) -> Option<Answer> {
    Answer::at(run.session?, answered_position(run)?)
}

/// The results between a question and its ending, while the run is paused there.
pub fn answered_results(run: RunContext<'_>) -> Vec<String> {
    run.session
        .zip(answered_position(run))
        .map(|(session, position)| answer_lines(session, position))
        .unwrap_or_default()
}

/// How long nothing has changed, if the user has stopped the sandbox in such a stretch, as *Step* does when it finds
/// nothing. After a step by one event, that event is of more interest.
pub fn idle_time(run: RunContext<'_>) -> Option<String> {
    if !run.is_sandbox() || run.playback.is_going() || run.playback.is_single() || run.view_state.is_close {
        return None;
    }
    idle_duration(run.session?)
}

/// Whether the line below the headline is omitted, because a node's [speech bubble](crate::app::stage::callout) says
/// the same. The protocol view keeps its line, which describes the whole event.
pub fn is_line_replaced_by_callout(run: RunContext<'_>) -> bool {
    let is_simple_view = !run.view_state.is_close;
    run.callout.is_some()
        && is_simple_view
        && !run.session.is_some_and(explains_lost_write)
        && question_answer(run).is_none()
        && idle_time(run).is_none()
        && run.session.is_none_or(|session| session.first_lost_heartbeat(session.begun()).is_none())
}

/// Whether the last event was an action that has changed no node yet, such as a drop or a client's request. The
/// narration must then describe that event, because an earlier change would be mistaken for its result.
fn is_action_without_change(session: &Session) -> bool {
    let trace = session.last_step();
    let is_action = trace.iter().any(
        |event| matches!(event.what, TraceEventKind::Command(command) if !matches!(command, Command::RunNow { .. })),
    );
    is_action && change_at(session, session.begun(), trace).is_none()
}

/// Says that a message that the user has delivered has found its receiver down.
fn missed_delivery(session: &Session) -> Option<Sentence> {
    let trace = session.last_step();
    let delivery =
        trace.iter().find(|event| matches!(event.what, TraceEventKind::Delivered { is_wasted: true, .. }))?;
    let is_by_hand = trace.iter().any(|event| matches!(event.what, TraceEventKind::Command(_)));
    let is_down = session.sim().ids().any(|id| id == delivery.replica && session.sim().replica(id).is_none());
    (is_by_hand && is_down).then(|| tr!("inspector-missed", node = language().who(delivery.replica)).capital())
}

/// How to go on from a paused moment in the simple view.
pub fn invitation(session: &Session, controls: Controls) -> Option<String> {
    if session.sim().flights().next().is_some() {
        return Some(label!(if controls.has_round_buttons { "bulk-invitation" } else { "inspector-invitation" }));
    }
    // A leader repeats an unanswered request only with its next heartbeat, so *Deliver all* alone may not be enough.
    let is_clock_stopped = session.last_step().iter().any(|event| matches!(event.what, TraceEventKind::Command(_)));
    (controls.has_round_buttons && is_clock_stopped).then(|| label!("bulk-nothing-in-flight"))
}

/// Says why a client has just sent its request to a node other than the leader.
fn misdirected_request(session: &Session) -> Option<Sentence> {
    let (leader, _) = session.leader().filter(|_| is_action_without_change(session))?;
    session.last_step().iter().find_map(|event| match event.what {
        TraceEventKind::Sent { to, .. } if client_number(event.replica).is_some() && to != leader => {
            Some(tr!("narration-client-searches", node = language().who(to)))
        }
        _ => None,
    })
}

/// Summarises a step that has covered several events with the same outcome, such as three rejected votes.
pub fn repeated_outcome(run: RunContext<'_>) -> Option<Sentence> {
    let session = run
        .session
        .filter(|_| run.playback.groups_repeats && !run.playback.is_going() && !run.is_at_question_ending())?;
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
    let (count, nodes) = (nodes.len(), phrases(session).nodes(nodes.into_iter().collect()));
    Some(tr!(message_id, nodes = nodes, count = count).capital())
}

/// Explains why messages still cross a partition or a blocked link, because a crowded picture omits their label.
pub fn wall_remark(sim: &Sim) -> Option<Sentence> {
    let wall = sim.flights().find_map(|(key, _)| Wall::between(sim, key.from, key.to))?;
    Some(tr!("wall-remark", sent = wall.why_crossed()))
}

/// Says that time must pass, if voters have refused a forced timeout for the sake of a leader that they can no
/// longer hear. While they can, waiting would not help.
pub fn too_early_remark(session: &Session) -> Option<Sentence> {
    let (sim, voters) = (session.sim(), session.sim().voters());
    if session
        .leader()
        .is_some_and(|(leader, _)| is_running(sim, leader) && voters.is_majority(reach(sim, leader, voters)))
    {
        return None;
    }
    let past_traces = session.traces().rev().skip_while(|&(position, _)| position > session.begun());
    let mut was_refused = false;
    for (_, trace) in past_traces.take_while(|(_, trace)| trace.at_us() == Some(session.playhead_us())) {
        let Some(TraceEventKind::Command(command)) = trace.events.first().map(|event| event.what) else { break };
        match command {
            _ if is_forced_timeout(command.into()) => return was_refused.then(|| tr!("narration-too-early")),
            Command::RunNow { .. } => was_refused |= is_refusal_for_leader(trace.events),
            _ => break,
        }
    }
    None
}

/// Says that a node is still waiting to become a voter, or that the change has ended without it.
pub fn addition_remark(session: &Session) -> Option<Sentence> {
    let (sim, node) = (session.sim(), awaited_voter(session)?);
    let is_pending = sim.ids().any(|id| has_pending_change(sim, id));
    Some(tr!(if is_pending { "add-node-pending" } else { "add-node-abandoned" }, node = language().who(node)).capital())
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
    describe(session, as_if_scheduled(session.last_trace()), session.is_open())
}

/// The narration for the current moment; `None` if no run is open.
pub fn narrate(run: RunContext<'_>) -> Option<Narration> {
    let (session, is_paused) = (run.session?, !run.playback.is_going());
    let is_protocol_view = run.view_state.is_close;
    // The last command of a contest or a round is a detail that the user has not chosen.
    let ends_series = run.toolbar.contest_position == Some(session.position()) || run.playback.is_after_wave;
    let explains_action = run.is_sandbox() && !ends_series;
    // Usually the last notable change is described. After a single step or some actions, it is the last event.
    let is_detailed = is_protocol_view && is_paused && session.begun() > 0;
    let describes_last_event = is_detailed
        || is_paused && run.playback.is_single()
        || (is_paused || run.playback.is_resting()) && explains_action && is_action_without_change(session);
    let mut narration = narration(session, describes_last_event);
    if is_detailed {
        // If the run changes a rule of the protocol, add what the standard rule would have decided.
        let standard_outcome = run.callout.and_then(|callout| callout.standard_outcome.clone()).unwrap_or_default();
        narration.full = phrases(session).join([detailed_line(run, session), standard_outcome.into()]);
    }
    if !is_protocol_view && let Some(reason) = misdirected_request(session) {
        narration.brief = reason;
    }
    if !is_protocol_view
        && explains_action
        && let Some(result) = missed_delivery(session)
    {
        narration.brief = result;
    }
    if !is_protocol_view
        && describes_last_event
        && let Some(series) = series_at(session.actions(), session.position())
        && series.kind == SeriesKind::Drops
        && let drop_count @ 2.. = session.position() - series.start()
    {
        narration.brief = tr!("bulk-dropped", count = drop_count);
    }
    if let Some(duration) = idle_time(run)
        && !describes_last_event
        && !explains_lost_write(session)
    {
        narration.brief = tr!("brief-idle", duration = duration);
    }
    if let Some(Answer { headline, explanation, lesson }) = question_answer(run) {
        narration = Narration { headline, lesson, brief: explanation, ..narration };
    }
    Some(narration)
}
