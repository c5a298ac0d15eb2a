//! Adapts the [narration](crate::app::stage::narration), a headline and a line about the last change, to what the user
//! is doing: playing, stepping, using the protocol view, adding a node, or viewing the answer to a question in a link.

use crate::app::common::view::wording::{language, phrases};
use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::last_event::last_event;
use crate::app::stage::narration::view::stall::Safeguard;
use crate::app::stage::narration::view::summary::{Narration, explains_lost_write, narration, safeguard};
use crate::app::stage::playback::model::repeats::Repeat;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::session::Session;
use crate::sim::{Command, TraceEventKind, client_number};
use crate::text::Sentence;
use crate::tr;

/// The option, PreVote or CheckQuorum, with which the page offers to replay a run that has stalled without it.
pub fn offered_safeguard(run: RunContext<'_>, controls: Controls) -> Option<Safeguard> {
    run.session
        .filter(|_| run.is_sandbox() && !run.time.is_going() && controls.has_narration_buttons)
        .and_then(safeguard)
}

/// The answer to a shared question, while the run is paused at it.
fn answer(run: RunContext<'_>) -> Option<Answer> {
    Answer::at(run.session.filter(|_| run.is_at_ending())?, run.look.ending?.fate)
}

/// Whether the line below the headline is omitted, because a node's [speech bubble](crate::app::stage::callout) says
/// the same. The protocol view keeps its line, which describes the whole event.
pub fn is_line_replaced(run: RunContext<'_>) -> bool {
    run.callout.is_some()
        && !run.look.is_close
        && !run.session.is_some_and(explains_lost_write)
        && answer(run).is_none()
}

/// Whether the last event was a dropped message or a client's request. The narration must then describe that event,
/// because an earlier change would be mistaken for its result.
fn has_changed_no_node(session: &Session) -> bool {
    session.last_step().iter().any(|event| {
        matches!(
            event.what,
            TraceEventKind::Command(Command::Drop { .. } | Command::ClientRequest { .. } | Command::ClientRead { .. })
        )
    })
}

/// Says why a client has just sent its request to a node other than the leader.
fn misdirected_request(session: &Session) -> Option<Sentence> {
    let (leader, _) = session.leader().filter(|_| has_changed_no_node(session))?;
    session.last_step().iter().find_map(|event| match event.what {
        TraceEventKind::Sent { to, .. } if client_number(event.replica).is_some() && to != leader => {
            Some(tr!("narration-client-searches", node = language().who(to)))
        }
        _ => None,
    })
}

/// Summarises a step that has covered several events with the same outcome, such as three rejected votes.
pub fn repeated_outcome(run: RunContext<'_>) -> Option<Sentence> {
    let session = run.session.filter(|_| run.time.groups_repeats && !run.time.is_going() && !run.is_at_ending())?;
    let nodes = Some(Repeat::nodes(session)).filter(|nodes| nodes.len() > 1)?;
    let message = match Repeat::last(session)? {
        Repeat::PreVoteGranted => "repeats-pre-votes-granted",
        Repeat::Rejected { .. } => "repeats-rejections-sent",
        Repeat::Counted { is_granted: false, .. } => "repeats-rejections-received",
        Repeat::Counted { is_pre_vote: true, .. } => "repeats-pre-votes-received",
        Repeat::Counted { .. } => "repeats-votes-received",
        // The line below the headline counts the followers.
        Repeat::Follows => return None,
    };
    let (count, nodes) = (nodes.len(), phrases(session).each_node(nodes.into_iter().collect()));
    Some(tr!(message, nodes = nodes, count = count).capital())
}

/// The narration for the current moment; `None` if no run is open.
pub fn narrate(run: RunContext<'_>) -> Option<Narration> {
    let (session, is_paused) = (run.session?, !run.time.is_going());
    let mut narration = if run.look.is_close && is_paused && session.begun() > 0 {
        let departure = run.callout.and_then(|callout| callout.departure.clone()).unwrap_or_default();
        Narration { full: phrases(session).join([last_event(session), departure.into()]), ..narration(session, true) }
    } else {
        narration(session, is_paused && (run.time.is_single() || run.is_sandbox() && has_changed_no_node(session)))
    };
    if let Some(reason) = misdirected_request(session).filter(|_| !run.look.is_close) {
        narration.brief = reason;
    }
    let addition = run.addition().filter(|_| narration.broken.is_none());
    if let Some(headline) = addition.and_then(|it| it.headline(session.position())) {
        (narration.headline, narration.lesson) = (headline, None);
    }
    if let Some(Answer { headline, explanation, lesson }) = answer(run) {
        narration = Narration { headline, lesson, brief: explanation, ..narration };
    }
    Some(narration)
}
