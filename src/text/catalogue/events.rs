//! Describes one step of a run in localised sentences, from its [`Explanation`]: what triggered it, what the nodes
//! decided, and how client requests advanced.

use super::labels::{client_timer_name, timer_name};
use super::locale::{Locale, Localized, selectable};
use super::{commands, shared};
use crate::explain::{Explanation, Trigger};
use crate::raft::{AnyNote, AppendError, Fault, NoteCategory, ReplicaId, RequestError, TaskKind};
use crate::sim::{ClientNote, ClientOperation, Command, CommandError, TraceEvent, WAITING_MAX, notes_of};
use crate::text::{Events, Labels, Language, Referent, Sentence, Terminology};

impl<L: Localized> Events for L {
    fn step(&self, terminology: &Terminology, explanation: &Explanation) -> Sentence {
        describe_step(self.locale(), terminology, explanation, &[])
    }

    fn note(&self, id: ReplicaId, note: &AnyNote) -> Sentence {
        super::describe_note(self.locale(), id, note)
    }

    fn command(&self, command: &Command) -> Sentence {
        commands::describe(self.locale(), command)
    }

    /// Why a node halted with a fatal error.
    fn fault(&self, terminology: &Terminology, node: ReplicaId, fault: Fault) -> Sentence {
        let (commit_word, _) = terminology.committed;
        match fault {
            Fault::ContradictoryLeader { epoch: term } => {
                say!(self, "halt-contradictory-leader", node, term = self.locale().term(terminology, term))
            }
            Fault::TruncationBelowHighWatermark { offset, high_watermark: committed } => {
                say!(self, "halt-truncation", node, offset, commit_word, committed)
            }
            Fault::RequestCalledInvalid => say!(self, "halt-invalid-request", node),
            Fault::SnapshotMismatch => say!(self, "halt-snapshot-mismatch", node),
            Fault::HighWatermarkBack { from, to } => {
                say!(self, "halt-commit-decreased", node, commit_word, from, to)
            }
            Fault::ExecutorFull => say!(self, "halt-executor-full", node),
            Fault::TaskLoop => say!(self, "halt-task-loop", node),
        }
        .capital()
    }

    /// Why a command cannot be executed.
    fn cannot(&self, error: &CommandError) -> Sentence {
        commands::error(self.locale(), error)
    }

    fn too_many_branches(&self, limit: usize) -> Sentence {
        say!(self, "cannot-branch", limit)
    }
}

/// Describes a step in this order: the user's command, the note that gives the step's cause, the first two notes about
/// client requests, and the note that gives its effect. A fatal error replaces all of these, and a rejected request
/// replaces the notes.
pub fn describe_step(
    locale: Locale,
    terminology: &Terminology,
    explanation: &Explanation,
    trace: &[TraceEvent],
) -> Sentence {
    if let Some((node, fault)) = explanation.fault {
        return locale.fault(terminology, node, fault);
    }
    let command_sentence = match &explanation.trigger {
        Trigger::Began => return say!(locale, "event-began"),
        // The receiver is down, so nothing else has happened.
        Trigger::Delivery { is_wasted: true, .. } => return describe_trigger(locale, explanation),
        Trigger::Command(command) => locale.command(command),
        Trigger::Delivery { .. } | Trigger::Timer { .. } | Trigger::Task { .. } | Trigger::Client { .. } => {
            Sentence::default()
        }
    };
    let Explanation { why: cause_note, then: effect_note, calls: client_notes, .. } = explanation;
    if let (Some((node, error)), []) = (explanation.refused, client_notes.as_slice()) {
        return locale.paragraph([command_sentence, describe_rejection(locale, terminology, node, error)]);
    }
    // An explanation has only the last change of role. The first one gives the trigger, so all of them are told.
    let describe = |(node, note): (ReplicaId, AnyNote)| {
        let is_role_change = |note: &AnyNote| note.summary().theme == NoteCategory::Role;
        let mut earlier_notes = notes_of(trace).filter(|other| is_role_change(&note) && is_role_change(other));
        earlier_notes.next_back();
        let last = locale.note(node, &note);
        let reference = last.reference;
        locale.paragraph(earlier_notes.map(|earlier| locale.note(node, &earlier)).chain([last])).by(reference)
    };
    let (cause, effect) = (cause_note.map(describe), effect_note.map(describe));
    let citation = effect.as_ref().or(cause.as_ref()).map_or("", |sentence| sentence.reference);
    // The sentence about the client's request already says that the node accepted the request.
    let is_acceptance = cause_note.is_some_and(|(_, note)| note.summary().theme == NoteCategory::WRITE_ACCEPTED);
    let cause = cause.filter(|_| !is_acceptance || client_notes.is_empty());
    let client_sentences =
        client_notes.iter().take(2).map(|&(id, note)| describe_client_note(locale, terminology, id, note));
    let mut text = locale.paragraph([command_sentence].into_iter().chain(cause).chain(client_sentences).chain(effect));
    if text.is_empty() {
        text = describe_trigger(locale, explanation);
    }
    if explanation.is_open {
        text = locale.paragraph([text, say!(locale, "event-more-tasks")]);
    }
    text.by(citation)
}

/// Names what triggered a step, for a step in which no node decided anything. A delivery `is_wasted` if its receiver is
/// down, and a step `is_open` while some of its tasks have not run.
fn describe_trigger(locale: Locale, explanation: &Explanation) -> Sentence {
    match explanation.trigger {
        Trigger::Delivery { from, to, number, ref summary, is_wasted } => {
            let message = selectable(Referent::Message((from, to, number, false)), locale.message(summary));
            if from == to && !is_wasted {
                say!(locale, "note-message-to-self", node = to)
            } else if is_wasted {
                say!(locale, "event-receiver-down", message, from, to)
            } else if explanation.is_open {
                say!(locale, "event-message-queued", message, from, to)
            } else if explanation.sent > 0 {
                say!(locale, "event-message-causes-sends", message, from, to, count = explanation.sent)
            } else {
                say!(locale, "event-message-arrives", message, from, to)
            }
        }
        Trigger::Timer { replica, timer } => {
            say!(locale, "event-timer", owner = replica, timer = timer_name(locale, timer))
        }
        Trigger::Task { replica: node, kind: Some(kind) } if explanation.sent > 0 => {
            say!(locale, "event-task-sends", node, task = locale.task(kind), count = explanation.sent)
        }
        // A request that was not rejected takes effect at a later poll.
        Trigger::Task { replica: node, kind: Some(TaskKind::Request) } => say!(locale, "event-request-accepted", node),
        Trigger::Task { replica: node, kind: Some(kind) } => {
            say!(locale, "event-task-no-effect", node, task = locale.task(kind))
        }
        Trigger::Task { replica: node, kind: None } => say!(locale, "event-task-queued", node),
        Trigger::Client { client, alarm: timer } => {
            say!(locale, "event-timer", owner = locale.client(client), timer = client_timer_name(locale, timer))
        }
        Trigger::Began | Trigger::Command(_) => Sentence::default(),
    }
    .capital()
}

/// Describes the progress of a client request at `actor`, which is a client or a node. `number` identifies the request.
fn describe_client_note(locale: Locale, terminology: &Terminology, actor: ReplicaId, note: ClientNote) -> Sentence {
    let index_name = |offset| locale.index(terminology, offset);
    match note {
        ClientNote::Asked { number, attempt: 0, to } => say!(locale, "call-sent", actor, number, to),
        ClientNote::Asked { number, attempt, to } => {
            say!(locale, "call-resent", actor, number, to, attempt = u16::from(attempt) + 1)
        }
        ClientNote::Taken { client, number, offset } => {
            say!(locale, "call-accepted", actor, client = locale.client(client), number, offset = index_name(offset))
        }
        ClientNote::Declined { client, number, leader: Some(leader) } => {
            say!(locale, "call-declined", actor, number, client = locale.client(client), leader)
        }
        ClientNote::Declined { client, number, leader: None } => {
            say!(locale, "call-no-leader", actor, client = locale.client(client), number)
        }
        ClientNote::Full { client, number } => say!(locale, "call-full", actor, client = locale.client(client), number),
        ClientNote::Committed { client, number, offset } => {
            say!(locale, "call-committed", actor, client = locale.client(client), number, offset = index_name(offset))
        }
        ClientNote::NoLonger { client, number } => {
            say!(locale, "call-leadership-lost", actor, client = locale.client(client), number)
        }
        ClientNote::Acknowledged { number, offset } => {
            say!(locale, "call-acknowledged", actor, number, offset = index_name(offset))
        }
        ClientNote::Heard { want: ClientOperation::Register, value, .. } => {
            say!(locale, "call-session-opened", actor, session = value.unwrap_or(0))
        }
        ClientNote::Heard { number, want: ClientOperation::Read, value: Some(value) } => {
            say!(locale, "call-read", actor, value, number)
        }
        ClientNote::Heard { number, want: ClientOperation::Read, value: None } => {
            say!(locale, "call-read-empty", actor, number)
        }
        ClientNote::Heard { number, value, .. } => {
            say!(locale, "call-applied", actor, number, value = value.unwrap_or(0))
        }
        ClientNote::SessionEnded { number } => say!(locale, "call-session-ended", actor, number),
        ClientNote::AcknowledgedLate { number, offset } => {
            say!(locale, "call-acknowledged-late", actor, number, offset = index_name(offset))
        }
        ClientNote::Redirected { number, to } => say!(locale, "call-redirected", actor, number, to),
        ClientNote::BacksOff { number, to } => say!(locale, "call-backs-off", actor, number, to),
        ClientNote::TimedOut { number, by: node } => say!(locale, "call-timed-out", actor, number, node),
        ClientNote::GaveUp { number, is_unknown: true } => say!(locale, "call-outcome-unknown", actor, number),
        ClientNote::GaveUp { number, .. } => say!(locale, "call-gave-up", actor, number),
        ClientNote::Stale { number } => say!(locale, "call-stale", actor, number),
        ClientNote::Skipped => say!(locale, "call-skipped", actor, limit = WAITING_MAX),
    }
    .capital()
}

/// Says that a node rejected a request, and why.
pub fn describe_rejection(locale: Locale, terminology: &Terminology, node: ReplicaId, error: RequestError) -> Sentence {
    let reason = rejection_reason(locale, terminology, error);
    say!(locale, "request-rejected", node, reason).capital()
}

/// The clause that says why a node rejected a request.
pub fn rejection_reason(locale: Locale, terminology: &Terminology, error: RequestError) -> Sentence {
    let term_name = |term| locale.term(terminology, term);
    match error {
        RequestError::Append(AppendError::NotLeader { epoch: term }) | RequestError::NotLeader { epoch: term } => {
            say!(locale, "request-not-leader", term = term_name(term))
        }
        RequestError::Append(AppendError::Ahead { epoch: term }) => {
            say!(locale, "request-ahead", term = term_name(term))
        }
        RequestError::Append(AppendError::Nothing) => say!(locale, "request-nothing"),
        RequestError::Append(AppendError::TooLarge { count: entries }) => {
            say!(locale, "request-too-large", entries = locale.entries(terminology, entries))
        }
        RequestError::Append(AppendError::Full) => say!(locale, "request-full"),
        RequestError::ResignAhead { epoch: term, current } => {
            say!(locale, "request-resign-ahead", current = term_name(current), term = term_name(term))
        }
        RequestError::NoSuchThing => say!(locale, "request-unsupported"),
        RequestError::Transferring { to } => say!(locale, "request-transferring", to),
        RequestError::NotATarget => say!(locale, "request-invalid-target"),
        RequestError::NothingNew => say!(locale, "request-nothing-new"),
        RequestError::Change(error) => shared::change_error(locale, error),
    }
}
