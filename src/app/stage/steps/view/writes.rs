//! Names the steps in a write's story: who sent, appended, rejected, committed or lost which value.

use super::facts::StepFacts;
use crate::app::common::view::wording::language;
use crate::raft::{NoteCategory, ReplicaId, Verdict};
use crate::session::Session;
use crate::sim::{Action, ClientNote, Command, TraceEvent, TraceEventKind, Writes, notes_of};
use crate::text::Sentence;
use crate::{label, tr};

pub(super) fn list(writes: &[String]) -> Option<String> {
    Some(match writes {
        [] => return None,
        [write] => write.clone(),
        [first, last] => label!("step-two-writes", first = first.as_str(), last = last.as_str()),
        [.., last] => label!("step-many-writes", count = writes.len(), last = last.as_str()),
    })
}

pub(super) fn direct_write(action: Action) -> Option<Sentence> {
    let Command::Append { replica, key, value, count } = action.as_command()? else { return None };
    let writes: Vec<_> = (0..count).map(|index| language().write(key, value.wrapping_add(index.into()))).collect();
    Some(tr!("step-direct-write", node = language().who(replica), writes = list(&writes)?))
}

/// `None` for a client that increments, because its request is no value.
pub(super) fn client_write(session: &Session, action: Action) -> Option<Sentence> {
    let Command::ClientRequest { client, key, value } = action.as_command()? else { return None };
    let mut kinds_of_write = session.actions().iter().filter_map(|action| match action.command.as_command()? {
        Command::AddClient { options } => Some(options.writes),
        _ => None,
    });
    (kinds_of_write.nth(client.into())? == Writes::Set)
        .then(|| tr!("step-client-write", write = language().write(key, value)))
}

/// The node to which a client has sent a request again.
pub(super) fn retry_target(trace: &[TraceEvent]) -> Option<ReplicaId> {
    trace.iter().find_map(|event| match event.what {
        TraceEventKind::Call(ClientNote::Asked { attempt: 1.., to, .. }) => Some(to),
        _ => None,
    })
}

pub(super) fn retry(trace: &[TraceEvent], facts: &StepFacts) -> Option<Sentence> {
    Some(tr!("step-retry", node = language().who(retry_target(trace)?), request = facts.retried.as_deref()?))
}

/// What a node did to the writes in its log. The sentence is about `subject`.
pub(super) fn log_change(subject: Sentence, facts: &StepFacts) -> Option<Sentence> {
    Some(match (list(&facts.deleted), list(&facts.appended)) {
        (Some(old), Some(new)) => tr!("step-replaces-writes", node = subject, old = old, new = new),
        (Some(old), None) => tr!("step-deletes-writes", node = subject, writes = old),
        (None, new) => tr!("step-appends-writes", node = subject, writes = new?),
    })
}

pub(super) fn commit(leader: ReplicaId, facts: &StepFacts) -> Option<Sentence> {
    Some(tr!("step-commits-writes", node = language().who(leader), writes = list(&facts.committed)?))
}

/// A node has rejected a leader's request.
#[derive(Clone, Copy)]
pub(super) struct Rejection {
    node: ReplicaId,
    sender: ReplicaId,
    is_for_old_term: bool,
}

impl Rejection {
    pub fn find(trace: &[TraceEvent]) -> Option<Self> {
        let (node, sender, request) = trace.iter().find_map(|event| match event.what {
            TraceEventKind::Delivered { from, summary, .. } => Some((event.replica, from, summary)),
            _ => None,
        })?;
        let response = trace.iter().find_map(|event| match event.what {
            TraceEventKind::Sent { to, summary, .. } if to == sender && summary.verdict == Verdict::Refused => {
                Some(summary)
            }
            _ => None,
        })?;
        let is_from_leader = request.verdict == Verdict::REQUEST
            && matches!(request.kind.rpc(), Some("AppendEntries" | "InstallSnapshot" | "BeginQuorumEpoch"));
        let is_refusal = notes_of(trace).any(|note| note.summary().theme == NoteCategory::Refusal);
        (is_from_leader && is_refusal).then_some(Self { node, sender, is_for_old_term: request.epoch < response.epoch })
    }

    pub fn name(self, facts: &StepFacts, term_word: &'static str) -> Sentence {
        let node = language().who(self.node);
        let other = language().who(self.sender);
        match list(&facts.received) {
            _ if self.is_for_old_term => tr!("step-rejects-term", node = node, other = other, term_word = term_word),
            Some(writes) if facts.checks_log => tr!("step-rejects-writes", node = node, writes = writes),
            None if facts.checks_log => tr!("step-rejects-log", node = node, other = other),
            _ => tr!("step-rejects-request", node = node, other = other),
        }
    }
}
