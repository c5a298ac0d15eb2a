//! The fallback sentences of the *Why?* panel, for events that have no wording of their own in [`super::text`].
//!
//! They reuse the text of the nodes' notes, in which a node records each decision with its reason, and shorten it to
//! one sentence.

use crate::cause::{Hop, LeaderProtection, main_input};
use crate::explain::{Explanation, Trigger, explain};
use crate::raft::{AnyNote, ReplicaId, RoleKind};
use crate::report::inputs::as_if_scheduled;
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Command, EventName, InputSource, TraceEvent, TraceEventKind, inputs_of, notes_of};
use crate::text::Sentence;
use crate::tr;

/// Describes one of the decisions of a step.
pub(super) fn describe_note(session: &Session, step: u64, node: ReplicaId, note: AnyNote) -> Sentence {
    let mut sentence = Sentence::default();
    session.visit_traces(step, step, &mut |_, trace| {
        let input = inputs_of(trace).into_iter().find(|input| notes_of(&input.events).any(|other| other == note));
        sentence = wording::step_phrases(session, &input.unwrap_or_default().events).note(node, &note);
    });
    sentence.to_clause()
}

/// Replaces the sentence of `note`, which does not tell a leader or a restarted node from a follower.
pub(super) fn describe_protection(node: ReplicaId, note: AnyNote, protection: LeaderProtection) -> Sentence {
    let reason = match protection {
        LeaderProtection::IsLeader => tr!("cause-is-leader"),
        LeaderProtection::HasRestarted => tr!("cause-has-restarted"),
    };
    let message_id = if note.is_pre_vote() { "cause-pre-vote-rejected" } else { "cause-vote-ignored" };
    tr!(message_id, node, reason)
}

/// Says why a node rejected a request in this event.
pub(super) fn describe_rejection(session: &Session, event: &TraceEvent) -> Sentence {
    let explanation = explain(std::slice::from_ref(event), /* is_open */ false);
    let trigger = Trigger::Task { replica: event.replica, kind: None };
    wording::phrases(session).step(&Explanation { trigger, ..explanation }).to_clause()
}

/// Describes both the user's action in a step, if any, and its effects.
pub(super) fn describe_fully(session: &Session, step: u64) -> Sentence {
    let mut sentence = Sentence::default();
    session
        .visit_traces(step, step, &mut |_, trace| sentence = wording::describe(session, as_if_scheduled(trace), false));
    sentence.to_clause()
}

/// Describes the user's action in a step, or else the node's main decision. A delivery or a timeout is described in the
/// same way whether it was due or the user ran it early.
pub(super) fn describe(session: &Session, step: u64, sent_hop: Option<Hop>) -> Sentence {
    let as_scheduled_event = |event: &TraceEvent| match event.kind {
        TraceEventKind::Command(Command::RunNow { event: EventName::Delivery { .. } }) => None,
        TraceEventKind::Command(Command::RunNow { event: name }) => {
            Some(TraceEvent { kind: TraceEventKind::Fired { event: name }, ..*event })
        }
        _ => Some(*event),
    };
    // The input is described as a whole, with all of its tasks.
    let is_unfinished = false;
    let mut sentence = Sentence::default();
    session.visit_traces(step, step, &mut |_, step_trace| {
        let input = main_input(step_trace, sent_hop);
        let original_trace = &input.events;
        let events: Vec<TraceEvent> = original_trace.iter().filter_map(as_scheduled_event).collect();
        let trace = events.as_slice();
        let Explanation { trigger, cause: cause_note, effect: effect_note, fault, rejection: refusal, .. } =
            explain(trace, is_unfinished);
        // A node that restarts as a candidate or a resigned leader has a note that says so, which explains more than
        // the restart itself.
        let resumed_role_note = events.iter().find_map(|event| {
            let TraceEventKind::Note(note) = event.kind else { return None };
            let role_change = note.role_change().filter(|change| change.from.is_none())?;
            matches!(role_change.to, RoleKind::Resigned | RoleKind::Candidate).then_some(note)
        });
        sentence = match (trigger, effect_note.or(cause_note)) {
            (Trigger::Command(Command::Restart { replica, .. }), _) if let Some(note) = resumed_role_note => {
                wording::phrases(session).note(replica, &note)
            }
            (Trigger::Began, _) => wording::describe_input(session, original_trace, is_unfinished),
            _ if fault.is_some() || refusal.is_some() => wording::describe_input(session, trace, is_unfinished),
            // Only the notes say what a disk has lost, or that a busy node cannot run the task that is to fail.
            (Trigger::Command(command), _)
                if command.concerns_disk() || matches!(command, Command::FailTask { .. }) =>
            {
                wording::describe_input(session, trace, is_unfinished)
            }
            (Trigger::Command(command), _) => wording::action_sentence(session, &command),
            (_, Some((node, note))) => {
                // One timeout can take a KRaft node through several roles. The first change names the timeout.
                let first_change = notes_of(&events).find(|note| note.role_change().is_some());
                let timeout = first_change.filter(|&first| {
                    input.source == InputSource::Timer && note.role_change().is_some() && first != note
                });
                let phrases = wording::step_phrases(session, original_trace);
                phrases.join(timeout.into_iter().chain([note]).map(|note| phrases.note(node, &note)))
            }
            (_, None) => wording::describe_input(session, trace, is_unfinished),
        };
    });
    sentence.to_clause()
}
