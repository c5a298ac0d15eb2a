//! Names the steps in which a write is sent or rejected. What becomes of it is [a result](super::result_names).

use crate::raft::{NoteCategory, ReplicaId, Rpc, Verdict};
use crate::report::entry_names::list;
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{Command, TraceEvent, TraceEventKind, Writes, notes_of};
use crate::text::Sentence;
use crate::tr;

pub(super) fn direct_write(command: Command) -> Option<Sentence> {
    let Command::Append { replica, key, value, count } = command else { return None };
    let writes: Vec<_> = (0..count).map(|index| language().write(key, value.wrapping_add(index.into()))).collect();
    Some(tr!("step-direct-write", node = language().who(replica), writes = list(&writes)?))
}

/// The one value that an action writes. `None` for a client that increments, because its request is no value.
pub(super) fn written_value(session: &Session, command: Command) -> Option<String> {
    let mut kinds_of_write = session.commands().iter().filter_map(|command| match command.command {
        Command::AddClient { options } => Some(options.writes),
        _ => None,
    });
    match command {
        Command::Append { key, value, count: 1, .. } => Some(language().write(key, value)),
        Command::ClientRequest { client, key, value } if kinds_of_write.nth(client.into())? == Writes::Set => {
            Some(language().write(key, value))
        }
        _ => None,
    }
}

pub(super) fn client_write(session: &Session, command: Command) -> Option<Sentence> {
    let Command::ClientRequest { .. } = command else { return None };
    Some(tr!("step-client-write", write = written_value(session, command)?))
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
        let (node, sender, request) = trace.iter().find_map(|event| match event.kind {
            TraceEventKind::Delivered { from, summary, .. } => Some((event.replica, from, summary)),
            _ => None,
        })?;
        let response = trace.iter().find_map(|event| match event.kind {
            TraceEventKind::Sent { to, summary, .. } if to == sender && summary.verdict == Verdict::Refused => {
                Some(summary)
            }
            _ => None,
        })?;
        let is_from_leader =
            request.verdict == Verdict::Request && request.kind.rpc().is_some_and(Rpc::asserts_leadership);
        let is_refusal = notes_of(trace).any(|note| note.summary().category == NoteCategory::Refusal);
        (is_from_leader && is_refusal).then_some(Self { node, sender, is_for_old_term: request.epoch < response.epoch })
    }

    /// `writes` lists those in the request, and `checks_log` says whether its receiver has made the consistency check.
    pub fn name(self, writes: Option<String>, checks_log: bool, term_word: &'static str) -> Sentence {
        let node = language().who(self.node);
        let other = language().who(self.sender);
        match writes {
            _ if self.is_for_old_term => tr!("step-rejects-term", node = node, other = other, term_word = term_word),
            Some(writes) if checks_log => tr!("step-rejects-writes", node = node, writes = writes),
            None if checks_log => tr!("step-rejects-log", node = node, other = other),
            _ => tr!("step-rejects-request", node = node, other = other),
        }
    }
}
