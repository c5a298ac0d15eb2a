//! What the sandbox's clients know about their writes and [reads](super::reads).
//!
//! *Write* hands its value directly to a leader, as a [`Command::Append`]. That write is *saved* once this leader
//! commits it. It has *no answer* if the leader loses its role first, or takes longer than a client's timeout, although
//! a later leader may still commit it. *Write with retries* uses the simulated client, which keeps its own record.

use super::reads;
use super::request_receipt::{RequestReceipt, RequestStatus};
use super::scene::{Scene, next_value};
use crate::executor::MICROS_PER_MILLI;
use crate::label;
use crate::moves::starts_something;
use crate::raft::{Payload, RoleKind, StateMachineRequest};
use crate::report::changes::SEARCHED_STEPS_MAX;
use crate::report::rpc::request_name;
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{ClientOperation, ClientOptions, Command, Mark, MarkKind, Placed, Writes, client_id};

/// How many requests the client's card lists.
const LISTED_REQUESTS_MAX: usize = 4;

/// The commands up to the present, newest first.
fn past_commands(session: &Session) -> impl Iterator<Item = Placed> {
    session.commands().iter().rev().skip_while(|action| action.step >= session.position()).copied()
}

/// A value that no write has had, not even one that is scheduled, waits in a batch or has left every log.
pub fn unused_value(session: &Session) -> u64 {
    let scheduled = session.scheduled().iter().map(|plan| plan.command);
    let actions = past_commands(session).map(|placed| placed.command).chain(scheduled);
    let following_values = actions.filter_map(|action| match action {
        Command::Append { key: 0, value, count, .. } => value.checked_add(count.into()),
        Command::ClientRequest { key: 0, value, .. } => value.checked_add(1),
        _ => None,
    });
    following_values.fold(next_value(session.sim()), u64::max)
}

const fn committed_end(mark: &Mark) -> Option<u64> {
    if let MarkKind::Committed { end } = mark.kind { Some(end) } else { None }
}

/// The last of the `count` values that a [`Command::Append`] writes.
fn last_value(first_value: u64, count: impl Into<u64>) -> u64 {
    first_value.wrapping_add(count.into().saturating_sub(1))
}

/// The status, at a position and a time, of the `payload` that `write` gave directly to a node.
fn direct_status(session: &Session, write: Placed, payload: Payload, position: u64, at_us: u64) -> RequestStatus {
    let node = write.command.place();
    let marks = &session.marks()[..session.marks().partition_point(|mark| mark.step <= position)];
    let (earlier_marks, later_marks) = marks.split_at(marks.partition_point(|mark| mark.step <= write.step));
    let changes_role =
        |mark: &Mark| mark.replica == node && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped);
    let last_role = earlier_marks.iter().rfind(|mark| changes_role(mark)).map(|mark| mark.kind);
    let Some(MarkKind::Became { role: RoleKind::Leader, epoch: term }) = last_role else {
        return RequestStatus::Rejected;
    };
    let is_this_write = |offset| {
        session.sim().ever_committed(offset).is_some_and(|entry| entry.epoch == term && entry.payload == payload)
    };
    let mut searched_end = earlier_marks.iter().rev().find_map(committed_end).unwrap_or(0);
    for mark in later_marks {
        if changes_role(mark) {
            return RequestStatus::NoAnswer;
        }
        if let Some(end) = committed_end(mark) {
            if mark.replica == node && (searched_end..end).any(is_this_write) {
                return RequestStatus::Saved;
            }
            searched_end = end;
        }
    }
    let timeout_us = u64::from(ClientOptions::default().timeout_ms) * MICROS_PER_MILLI;
    if at_us < write.at_us + timeout_us { RequestStatus::Waiting } else { RequestStatus::NoAnswer }
}

/// The receipt for the write that `placed` has asked of a client that retries.
fn retrying_receipt(session: &Session, placed: Placed, client: u8, key: u16, value: u64) -> Option<RequestReceipt> {
    let state = session.sim().clients().get(usize::from(client))?;
    let request = if state.options().writes == Writes::Set {
        state
            .requests()
            .rfind(|request| (request.operation, request.key, request.value) == (ClientOperation::Set, key, value))?
    } else {
        // Increments all look alike, so only their order tells them apart, and periodic ones upset that.
        let is_own = |command| matches!(command, Command::ClientRequest { client: writer, .. } if writer == client);
        let sets_rate = |command| matches!(command, Command::SetRate { client: writer, .. } if writer == client);
        if state.every_us() > 0 || reads::count_later_commands(session, placed, sets_rate) > 0 {
            return None;
        }
        let increments = state.requests().filter(|request| matches!(request.operation, ClientOperation::Add { .. }));
        increments.rev().nth(reads::count_later_commands(session, placed, is_own))?
    };
    Some(RequestReceipt {
        client,
        request: request_name(request.operation, request.key, request.value),
        status: RequestStatus::of_request(request),
        node: None,
        is_new: false,
        is_read: false,
    })
}

/// `None` unless the command is a read or a write.
fn receipt(session: &Session, placed: Placed) -> Option<RequestReceipt> {
    match placed.command {
        Command::Append { replica, key, value, count } => {
            let value = last_value(value, count);
            let payload = Payload::Set { key, value };
            let status = direct_status(session, placed, payload, session.position(), session.playhead_us());
            // In KRaft, a second command puts the write into the log.
            let is_new = placed.at_us == session.playhead_us() && session.position() <= placed.step + 2;
            Some(RequestReceipt {
                client: 0,
                request: language().write(key, value),
                status,
                node: Some(replica),
                is_new,
                is_read: false,
            })
        }
        Command::ClientRequest { client, key, value } => retrying_receipt(session, placed, client, key, value),
        Command::Ask { replica, request: StateMachineRequest::Read { key } } => {
            reads::direct_receipt(session, placed, replica, key)
        }
        Command::ClientRead { client, key } => reads::retrying_receipt(session, placed, client, key),
        _ => None,
    }
}

const fn is_request(placed: &Placed) -> bool {
    matches!(
        placed.command,
        Command::Append { .. }
            | Command::Ask { .. }
            | Command::ClientRequest { .. }
            | Command::ClientRead { .. }
            | Command::SetRate { .. }
    )
}

/// The receipt for the user's last request. A queued one gives way to an earlier one of its client that is under way.
fn last_receipt(session: &Session) -> Option<RequestReceipt> {
    let mut receipts = past_commands(session).filter(is_request).map_while(|placed| receipt(session, placed));
    let last = receipts.next()?;
    if last.status != RequestStatus::Queued {
        return Some(last);
    }
    let unqueued = receipts.find(|earlier| earlier.client == last.client && earlier.status != RequestStatus::Queued);
    let is_under_way =
        |receipt: &RequestReceipt| matches!(receipt.status, RequestStatus::Waiting | RequestStatus::Retrying);
    Some(unqueued.filter(is_under_way).unwrap_or(last))
}

/// Whether the last request already had the status of its `receipt` before the user's last move.
fn predates_last_move(session: &Session, receipt: &RequestReceipt) -> bool {
    let last_move = session.past_commands().iter().rfind(|action| starts_something(action.command));
    let Some((request, last_move)) = past_commands(session).find(is_request).zip(last_move) else {
        return false;
    };
    // Only a few steps are searched for a response, so one that is much older counts as old too.
    let later_steps = last_move.step.max(session.begun().saturating_sub(SEARCHED_STEPS_MAX)) + 1..=session.begun();
    match request.command {
        _ if last_move.step <= request.step => false,
        Command::Append { key, value, count, .. } => {
            let payload = Payload::Set { key, value: last_value(value, count) };
            direct_status(session, request, payload, last_move.step, last_move.at_us) == receipt.status
        }
        Command::Ask { replica, .. } => !reads::has_ended_during(session, request, replica, later_steps),
        _ => !session.traces().any(|(step, trace)| {
            later_steps.contains(&step) && trace.iter().any(|event| event.replica == client_id(receipt.client))
        }),
    }
}

/// The receipt that the picture shows. Once a request has ended, its receipt stays until the user's next move.
pub fn shown_receipt(session: &Session) -> Option<RequestReceipt> {
    let receipt = last_receipt(session)?;
    let is_open = matches!(receipt.status, RequestStatus::Queued | RequestStatus::Waiting | RequestStatus::Retrying);
    (is_open || !predates_last_move(session, &receipt)).then_some(receipt)
}

/// The receipts for a client's last few requests, newest first.
pub fn recent_receipts(session: &Session, client: u8) -> impl Iterator<Item = RequestReceipt> {
    let receipts = past_commands(session).filter_map(|placed| receipt(session, placed));
    receipts.filter(move |receipt| receipt.client == client).take(LISTED_REQUESTS_MAX)
}

/// Whether the client is waiting for its last write, or the leader has entries to commit.
pub fn has_waiting_write(session: &Session) -> bool {
    let sim = session.sim();
    let leader_log = sim.leader().and_then(|(leader, _)| sim.log(leader));
    leader_log.is_some_and(|log| log.end_offset() > sim.committed_log().end_offset())
        || last_receipt(session).is_some_and(|receipt| {
            !receipt.is_read && matches!(receipt.status, RequestStatus::Waiting | RequestStatus::Retrying)
        })
}

/// Names the client after its receipt. If its last request went directly to a node during the current partition, the
/// client stands on that node's side, unless it has requests of its own to finish.
pub fn show_last_request(scene: &mut Scene, session: &Session) {
    let Some((client, receipt)) = scene.client.as_mut().zip(last_receipt(session)) else { return };
    if let Some(shown) = shown_receipt(session) {
        client.name = label!("client-with-receipt", receipt = shown.text());
    }
    let is_partition = |placed: &Placed| matches!(placed.command, Command::Partition { .. });
    let follows_partition =
        past_commands(session).take_while(|placed| !is_partition(placed)).any(|placed| is_request(&placed));
    let uses_network = client.is_waiting
        || session.sim().clients().iter().any(|client| client.every_us() > 0)
        || scene.flights.iter().any(|flight| [flight.from, flight.to].contains(&client_id(0)));
    if let Some(node) = receipt.node
        && follows_partition
        && !uses_network
    {
        for group in &mut scene.groups {
            group.has_client = group.nodes.iter().any(|&index| scene.nodes[index].id == node);
        }
    }
}
