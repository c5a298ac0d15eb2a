//! Describes one event from the logs of a real cluster in a localised sentence, such as a node's timeout or vote.

use super::{Phrases, Referent, Sentence, selectable};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind, Rpc};
use crate::tr;
use crate::trace::{Event, EventKind, Kind, Note};

/// A node, which is replaced with its name from the log when the sentence is shown.
pub(crate) fn node(id: ReplicaId) -> Sentence {
    selectable(Referent::Nodes(ReplicaSet::only(id)), id.to_string())
}

/// Describes an event. `term_word` is the protocol's word for a term.
pub(crate) fn describe(phrases: Phrases, term_word: &str, event: &Event) -> Sentence {
    // Formats a message with the event's node as `$node`, and any further arguments.
    macro_rules! event {
        ($id:tt $($arguments:tt)*) => { tr!(for phrases, $id, node = node(event.node) $($arguments)*) };
    }
    let term_name = |term: u32| format!("{term_word} {term}");
    let state = &event.now;
    match event.what {
        EventKind::Note(note) => match note {
            Note::Timeout { .. } => event!("trace-event-timeout"),
            Note::LostLeader(peer) if peer == event.node => event!("trace-event-steps-down"),
            Note::LostLeader(peer) => event!("trace-event-lost-leader", peer = node(peer)),
            Note::Tally(count) => event!("trace-event-tally", count = count),
            Note::PreVoteTally(count) => event!("trace-event-pre-vote-tally", count = count),
            Note::QuorumSize(count) => event!("trace-event-quorum-size", count = count),
            Note::HigherTerm { from, term } => {
                event!("trace-event-higher-term", peer = node(from), term = term_name(term))
            }
            Note::IgnoredVote(peer) => event!("trace-event-ignored-vote", peer = node(peer)),
            Note::SteppedDown => event!("trace-event-steps-down"),
            Note::QuorumLost => event!("trace-event-quorum-lost"),
            Note::Transfer => event!("trace-event-transfer"),
            Note::TimeoutNow(peer) => event!("trace-event-timeout-now", peer = node(peer)),
            Note::Unreachable(peer) | Note::RequestFailed(peer, _) | Note::ProbeFailed(peer) => {
                event!("trace-event-unreachable", peer = node(peer))
            }
            Note::Reachable(peer) => event!("trace-event-reachable", peer = node(peer)),
            Note::ShuttingDown => event!("trace-event-shutting-down"),
            Note::Initializing => event!("trace-event-initializing"),
            Note::NewServer => event!("trace-event-new-server"),
            Note::LogLost { commit, last } => event!("trace-event-log-lost", commit = commit, last = last),
            Note::Returns { .. } => event!("trace-event-returns"),
            Note::NoLeader => event!("trace-event-no-leader"),
            Note::ElectionAborted { .. } => event!("trace-event-aborts"),
            // The log may be missing lines here.
            Note::Gap => event!("trace-event-gap"),
            Note::Follows => event!("trace-event-has-leader"),
            Note::NewerTerm(_) => event!("trace-event-newer-term"),
            Note::Transferred => event!("trace-event-transferred"),
            Note::TransferFailed => event!("trace-event-transfer-failed"),
            Note::ForcedNewCluster => event!("trace-event-forced"),
            Note::Pause { .. } => event!("trace-event-pause"),
            // The application has logged a change of leader, which is described like any other change of state.
            Note::Announced => describe(phrases, term_word, &Event { what: EventKind::State, ..event.clone() }),
        },
        // A message from a node to itself stands for its own vote or its own copy of the entries.
        EventKind::Send(ref message) | EventKind::Receive(ref message) if message.from == message.to => {
            match message.kind {
                Kind::Vote | Kind::PreVote => event!("trace-event-own-vote"),
                Kind::Append | Kind::Heartbeat | Kind::Snapshot => event!("trace-event-own-entries"),
            }
        }
        // A line may reveal only part of the node's state, so describe the most specific part that is known.
        EventKind::State => match (state.role, state.term, state.leader) {
            (Some(RoleKind::Leader), Some(term), _) => event!("trace-event-leads", term = term_name(term)),
            (Some(RoleKind::Leader), None, _) => event!("trace-event-is-leader"),
            (Some(RoleKind::Candidate), Some(term), _) => event!("trace-event-campaigns", term = term_name(term)),
            (Some(RoleKind::Resigned), ..) => event!("trace-event-steps-down"),
            (Some(RoleKind::Prospective), ..) => event!("trace-event-pre-vote"),
            (_, _, Some(leader)) if leader == event.node => event!("trace-event-is-leader"),
            (_, _, Some(leader)) => event!("trace-event-follows", peer = node(leader)),
            (_, Some(term), _) => event!("trace-event-in-term", term = term_name(term)),
            _ => match state.voters.map_or(0, ReplicaSet::len) {
                0 => event!("trace-event-state"),
                count => event!("trace-event-configuration", count = count),
            },
        },
        EventKind::Start => event!("trace-event-start"),
        EventKind::Stop => event!("trace-event-stop"),
        EventKind::Apply(index) => event!("trace-event-apply", index = index),
        EventKind::Send(ref message) => {
            let message_id = match (message.is_answer, message.ok) {
                (false, _) => "trace-event-sends",
                (true, Some(true)) if message.kind == Kind::Vote => "trace-event-votes",
                (true, Some(true)) => "trace-event-accepts",
                (true, Some(false)) => "trace-event-rejects",
                (true, None) => "trace-event-replies",
            };
            event!(message_id, rpc = rpc_name(message.kind), peer = node(message.to))
        }
        EventKind::Receive(ref message) => {
            let message_id = if message.is_answer { "trace-event-receives-reply" } else { "trace-event-receives" };
            event!(message_id, rpc = rpc_name(message.kind), peer = node(message.from))
        }
    }
}

/// The RPC of a logged message. `None` for a heartbeat that a system sends as a message type of its own.
pub(crate) const fn rpc(kind: Kind) -> Option<Rpc> {
    match kind {
        Kind::PreVote => Some(Rpc::PreVote),
        Kind::Vote => Some(Rpc::RequestVote),
        Kind::Append => Some(Rpc::AppendEntries),
        Kind::Heartbeat => None,
        Kind::Snapshot => Some(Rpc::InstallSnapshot),
    }
}

pub(crate) fn rpc_name(kind: Kind) -> &'static str {
    rpc(kind).map_or("Heartbeat", Rpc::name)
}
