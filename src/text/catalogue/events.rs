//! Describes one step of a run in localised sentences, from its [`Explanation`]: what triggered it, what the nodes
//! decided, and how client requests advanced.

use super::labels::{client_timer_name, timer_name};
use super::shared;
use crate::explain::{Explanation, Trigger};
use crate::raft::{AnyNote, AppendError, Fault, NoteCategory, ReplicaId, RequestError, TaskKind};
use crate::sim::{ClientNote, ClientOperation, Command, TraceEvent, WAITING_MAX, notes_of};
use crate::text::{Phrases, Referent, Sentence, selectable};
use crate::tr;

impl Phrases {
    /// Why a node halted with a fatal error.
    pub fn fault(self, node: ReplicaId, fault: Fault) -> Sentence {
        let commit_word = self.terminology().fields.commit;
        match fault {
            Fault::ContradictoryLeader { epoch: term } => {
                tr!(for self, "halt-contradictory-leader", node, term = self.term(term))
            }
            Fault::TruncationBelowHighWatermark { offset, high_watermark: committed } => {
                tr!(for self, "halt-truncation", node, offset, commit_word, committed)
            }
            Fault::InvalidRequest => tr!(for self, "halt-invalid-request", node),
            Fault::SnapshotMismatch => tr!(for self, "halt-snapshot-mismatch", node),
            Fault::HighWatermarkDecrease { from, to } => {
                tr!(for self, "halt-commit-decreased", node, commit_word, from, to)
            }
            Fault::TaskFailed => tr!(for self, "halt-exception", node),
            Fault::ExecutorFull => tr!(for self, "halt-executor-full", node),
            Fault::TaskLoop => tr!(for self, "halt-task-loop", node),
        }
        .capital()
    }

    /// Reports that no branch can be created, because there are already `limit` of them.
    pub fn too_many_branches(self, limit: usize) -> Sentence {
        tr!(for self, "cannot-branch", limit)
    }

    /// Describes one input of a step in this order: the user's command, the note that gives its cause, the first two
    /// notes about client requests, and the note that gives its effect. A fatal error replaces all of these, and
    /// a rejected request replaces the notes.
    pub fn input(self, explanation: &Explanation, trace: &[TraceEvent]) -> Sentence {
        if let Some((node, fault)) = explanation.fault {
            return match &explanation.trigger {
                Trigger::Command(command @ Command::FailTask { .. }) => {
                    self.join([self.command(command), self.fault(node, fault)])
                }
                _ => self.fault(node, fault),
            };
        }
        let command_sentence = match &explanation.trigger {
            Trigger::Began => return tr!(for self, "event-began"),
            // The receiver is down, so nothing else has happened.
            Trigger::Delivery { is_wasted: true, .. } => return describe_trigger(self, explanation),
            Trigger::Command(command) => self.command(command),
            Trigger::Delivery { .. } | Trigger::Timer { .. } | Trigger::Task { .. } | Trigger::Client { .. } => {
                Sentence::default()
            }
        };
        let Explanation { cause: cause_note, effect: effect_note, client_notes, .. } = explanation;
        if let (Some((node, error)), []) = (explanation.rejection, client_notes.as_slice()) {
            return self.join([command_sentence, self.rejection(node, error)]);
        }
        // An explanation has only the last change of role. The first one gives the trigger, so all of them are told.
        let describe = |(node, note): (ReplicaId, AnyNote)| {
            let is_role_change = |note: &AnyNote| note.summary().category == NoteCategory::Role;
            let mut earlier_notes = notes_of(trace).filter(|other| is_role_change(&note) && is_role_change(other));
            earlier_notes.next_back();
            let last = self.note(node, &note);
            let reference = last.reference;
            self.join(earlier_notes.map(|earlier| self.note(node, &earlier)).chain([last])).by(reference)
        };
        let (cause, effect) = (cause_note.map(describe), effect_note.map(describe));
        let citation = effect.as_ref().or(cause.as_ref()).map_or("", |sentence| sentence.reference);
        // The sentence about the client's request already says that the node accepted the request.
        let is_acceptance = cause_note.is_some_and(|(_, note)| note.summary().category == NoteCategory::WriteAccepted);
        let cause = cause.filter(|_| !is_acceptance || client_notes.is_empty());
        let client_sentences = client_notes.iter().take(2).map(|&(id, note)| describe_client_note(self, id, note));
        let mut text = self.join([command_sentence].into_iter().chain(cause).chain(client_sentences).chain(effect));
        if text.is_empty() {
            text = describe_trigger(self, explanation);
        }
        if explanation.is_open {
            text = self.join([text, tr!(for self, "event-more-tasks")]);
        }
        text.by(citation)
    }

    /// Says that a node rejected a request, and why.
    pub fn rejection(self, node: ReplicaId, error: RequestError) -> Sentence {
        let reason = self.rejection_reason(error);
        tr!(for self, "request-rejected", node, reason).capital()
    }

    /// The clause that says why a node rejected a request.
    pub fn rejection_reason(self, error: RequestError) -> Sentence {
        let term_name = |term| self.term(term);
        match error {
            RequestError::Append(AppendError::NotLeader { epoch: term }) | RequestError::NotLeader { epoch: term } => {
                tr!(for self, "request-not-leader", term = term_name(term))
            }
            RequestError::Append(AppendError::Ahead { epoch: term }) => {
                tr!(for self, "request-ahead", term = term_name(term))
            }
            RequestError::Append(AppendError::Nothing) => tr!(for self, "request-nothing"),
            RequestError::Append(AppendError::TooLarge { count: entries }) => {
                tr!(for self, "request-too-large", entries = self.entries(entries))
            }
            RequestError::Append(AppendError::Full) => tr!(for self, "request-full"),
            RequestError::ResignAhead { epoch: term, current } => {
                tr!(for self, "request-resign-ahead", current = term_name(current), term = term_name(term))
            }
            RequestError::NoSuchThing => tr!(for self, "request-unsupported"),
            RequestError::Transferring { to } => tr!(for self, "request-transferring", to),
            RequestError::NotATarget => tr!(for self, "request-invalid-target"),
            RequestError::NothingNew => tr!(for self, "request-nothing-new"),
            RequestError::Change(error) => shared::change_error(self, error),
        }
    }

    /// Describes a step in one or two sentences, with a reference. Unlike [`input`](Self::input), it tells only the
    /// last change of role.
    pub fn step(self, explanation: &Explanation) -> Sentence {
        self.input(explanation, &[])
    }
}

/// Names what triggered a step, for a step in which no node decided anything. A delivery `is_wasted` if its receiver is
/// down, and a step `is_open` while some of its tasks have not run.
fn describe_trigger(phrases: Phrases, explanation: &Explanation) -> Sentence {
    match explanation.trigger {
        Trigger::Delivery { from, to, number, ref summary, is_wasted } => {
            let message = selectable(Referent::Message((from, to, number, false)), phrases.message_name(summary));
            if from == to && !is_wasted {
                tr!(for phrases, "note-message-to-self", node = to)
            } else if is_wasted {
                tr!(for phrases, "event-receiver-down", message, from, to)
            } else if explanation.is_open {
                tr!(for phrases, "event-message-queued", message, from, to)
            } else if explanation.sent > 0 {
                tr!(for phrases, "event-message-causes-sends", message, from, to, count = explanation.sent)
            } else {
                tr!(for phrases, "event-message-arrives", message, from, to)
            }
        }
        Trigger::Timer { replica, timer } => {
            tr!(for phrases, "event-timer", owner = replica, timer = timer_name(phrases, timer))
        }
        Trigger::Task { replica: node, kind: Some(kind) } if explanation.sent > 0 => {
            tr!(for phrases, "event-task-sends", node, task = phrases.task(kind), count = explanation.sent)
        }
        // A request that was not rejected takes effect at a later poll.
        Trigger::Task { replica: node, kind: Some(TaskKind::Request) } => {
            tr!(for phrases, "event-request-accepted", node)
        }
        Trigger::Task { replica: node, kind: Some(kind) } => {
            tr!(for phrases, "event-task-no-effect", node, task = phrases.task(kind))
        }
        Trigger::Task { replica: node, kind: None } => tr!(for phrases, "event-task-queued", node),
        Trigger::Client { client, timer } => {
            tr!(for phrases, "event-timer", owner = phrases.client(client), timer = client_timer_name(phrases, timer))
        }
        Trigger::Began | Trigger::Command(_) => Sentence::default(),
    }
    .capital()
}

/// Describes the progress of a client request at `actor`, which is a client or a node. `number` identifies the request.
fn describe_client_note(phrases: Phrases, actor: ReplicaId, note: ClientNote) -> Sentence {
    let index_name = |offset| phrases.index(offset);
    match note {
        ClientNote::Asked { number, attempt: 0, to } => tr!(for phrases, "call-sent", actor, number, to),
        ClientNote::Asked { number, attempt, to } => {
            tr!(for phrases, "call-resent", actor, number, to, attempt = u16::from(attempt) + 1)
        }
        ClientNote::Taken { client, number, offset } => {
            tr!(
                for phrases,
                "call-accepted",
                actor,
                client = phrases.client(client),
                number,
                offset = index_name(offset)
            )
        }
        ClientNote::Declined { client, number, leader: Some(leader) } => {
            tr!(for phrases, "call-declined", actor, number, client = phrases.client(client), leader)
        }
        ClientNote::Declined { client, number, leader: None } => {
            tr!(for phrases, "call-no-leader", actor, client = phrases.client(client), number)
        }
        ClientNote::Full { client, number } => {
            tr!(for phrases, "call-full", actor, client = phrases.client(client), number)
        }
        ClientNote::Committed { client, number, offset } => {
            tr!(
                for phrases,
                "call-committed",
                actor,
                client = phrases.client(client),
                number,
                offset = index_name(offset)
            )
        }
        ClientNote::OutcomeUnknown { client, number } => {
            tr!(for phrases, "call-leadership-lost", actor, client = phrases.client(client), number)
        }
        ClientNote::Acknowledged { number, offset } => {
            tr!(for phrases, "call-acknowledged", actor, number, offset = index_name(offset))
        }
        ClientNote::Heard { operation: ClientOperation::Register, value, .. } => {
            tr!(for phrases, "call-session-opened", actor, session = value.unwrap_or(0))
        }
        ClientNote::Heard { number, operation: ClientOperation::Read, value: Some(value) } => {
            tr!(for phrases, "call-read", actor, value, number)
        }
        ClientNote::Heard { number, operation: ClientOperation::Read, value: None } => {
            tr!(for phrases, "call-read-empty", actor, number)
        }
        ClientNote::Heard { number, value, .. } => {
            tr!(for phrases, "call-applied", actor, number, value = value.unwrap_or(0))
        }
        ClientNote::SessionEnded { number } => tr!(for phrases, "call-session-ended", actor, number),
        ClientNote::AcknowledgedLate { number, offset } => {
            tr!(for phrases, "call-acknowledged-late", actor, number, offset = index_name(offset))
        }
        ClientNote::Redirected { number, to } => tr!(for phrases, "call-redirected", actor, number, to),
        ClientNote::BacksOff { number, to } => tr!(for phrases, "call-backs-off", actor, number, to),
        ClientNote::TimedOut { number, by: node } => tr!(for phrases, "call-timed-out", actor, number, node),
        ClientNote::GaveUp { number, is_unknown: true } => tr!(for phrases, "call-outcome-unknown", actor, number),
        ClientNote::GaveUp { number, .. } => tr!(for phrases, "call-gave-up", actor, number),
        ClientNote::Stale { number } => tr!(for phrases, "call-stale", actor, number),
        ClientNote::Skipped => tr!(for phrases, "call-skipped", actor, limit = WAITING_MAX),
    }
    .capital()
}
