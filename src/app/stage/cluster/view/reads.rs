//! What the sandbox's clients know about their reads. *Read* is one attempt at one node, as a [`Command::Ask`]. *Read with
//! retries* uses the simulated client.

use super::request_receipt::{RequestReceipt, RequestStatus};
use crate::label;
use crate::milestone::{Milestone, write_committed_before};
use crate::raft::{ClientResponse, ReplicaId};
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{ClientOperation, Command, MarkKind, Outcome, Placed, SubmittedRead};
use crate::text::key_name;
use std::ops::RangeInclusive;

/// The read that a command has handed to a node, in its present state.
fn submitted_read(session: &Session, placed: Placed, node: ReplicaId) -> Option<SubmittedRead> {
    let ticket = session.milestones_at(placed.step + 1).into_iter().find_map(|milestone| match milestone {
        Milestone::ReadWaits { read, .. } => Some(read.request.ticket),
        Milestone::ReadAnswered { request, .. } | Milestone::ReadRefused { request } => Some(request.ticket),
        _ => None,
    });
    // A node that was paused or busy has not looked at the read in that step.
    let is_meant = |read: &&SubmittedRead| read.node == node && ticket.is_none_or(|ticket| ticket == read.ticket);
    session.sim().reads().iter().rfind(is_meant).copied()
}

/// The receipt for a read that was answered from a state with the entries before `applied_end`.
fn answered(
    session: &Session,
    placed: Placed,
    key: u16,
    value: Option<u64>,
    applied_end: u64,
) -> (String, RequestStatus) {
    let is_stale = write_committed_before(session.sim(), session.marks(), placed.step, key)
        .is_some_and(|(offset, committed_value)| offset >= applied_end && value != Some(committed_value));
    let text = value.map_or_else(
        || label!("receipt-read-key", key = key_name(key)),
        |value| label!("receipt-read-value", value = language().write(key, value)),
    );
    let status = match value {
        _ if is_stale => RequestStatus::Stale,
        Some(_) => RequestStatus::Answered,
        None => RequestStatus::NoValue,
    };
    (text, status)
}

fn has_stopped_since(session: &Session, node: ReplicaId, position: u64) -> bool {
    let past_marks = session.marks().iter().rev().skip_while(|mark| mark.step > session.position());
    let mut later_marks = past_marks.take_while(|mark| mark.step > position);
    later_marks.any(|mark| mark.replica == node && mark.kind == MarkKind::Stopped)
}

/// Whether the read that a command has handed to a node got its response in some steps, or was lost with that node.
pub(super) fn has_ended_during(session: &Session, placed: Placed, node: ReplicaId, steps: RangeInclusive<u64>) -> bool {
    let Some(read) = submitted_read(session, placed, node) else { return false };
    if read.response.is_none() {
        let stop = session
            .marks()
            .iter()
            .find(|mark| mark.step > placed.step && mark.replica == node && mark.kind == MarkKind::Stopped);
        return stop.is_some_and(|mark| steps.contains(&mark.step));
    }
    session.milestones(steps).iter().any(|reached| match &reached.milestone {
        Milestone::ReadAnswered { request, .. } | Milestone::ReadRefused { request } => request.ticket == read.ticket,
        _ => false,
    })
}

pub(super) fn direct_receipt(session: &Session, placed: Placed, node: ReplicaId, key: u16) -> Option<RequestReceipt> {
    let unanswered = |status| (label!("receipt-read-key", key = key_name(key)), status);
    let (request, status) = match submitted_read(session, placed, node)?.response {
        Some(ClientResponse::Done { offset, value }) => answered(session, placed, key, value, offset),
        Some(ClientResponse::Unknown) => unanswered(RequestStatus::NoAnswer),
        Some(_) => unanswered(RequestStatus::Rejected),
        None if has_stopped_since(session, node, placed.step) => unanswered(RequestStatus::NoAnswer),
        None => unanswered(RequestStatus::Waiting),
    };
    Some(RequestReceipt { client: 0, request, status, node: Some(node), is_new: false, is_read: true })
}

/// How many commands of a kind lie between `placed` and the present.
pub(super) fn count_later_commands(session: &Session, placed: Placed, is_wanted: impl Fn(Command) -> bool) -> usize {
    let later_actions =
        session.commands().iter().filter(|action| (placed.step + 1..session.position()).contains(&action.step));
    later_actions.map(|action| action.command).filter(|&command| is_wanted(command)).count()
}

pub(super) fn retrying_receipt(session: &Session, placed: Placed, client: u8, key: u16) -> Option<RequestReceipt> {
    let is_own_read = |command| matches!(command, Command::ClientRead { client: reader, .. } if reader == client);
    let later_read_count = count_later_commands(session, placed, is_own_read);
    let requests = session.sim().clients().get(usize::from(client))?.requests();
    let reads = requests.filter(|request| request.operation == ClientOperation::Read);
    let read = reads.rev().nth(later_read_count)?;
    let (request, status) = match read.outcome {
        Outcome::Acknowledged { offset } => answered(session, placed, key, read.result, offset),
        _ => (label!("receipt-read-key", key = key_name(key)), RequestStatus::of_request(read)),
    };
    Some(RequestReceipt { client, request, status, node: None, is_new: false, is_read: true })
}
