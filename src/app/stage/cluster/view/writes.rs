//! What the sandbox's client knows about its writes.
//!
//! *Write* hands its value directly to a leader, as a [`Command::Append`]. That write is *saved* once this leader
//! commits it. It has *no answer* if the leader loses its role first, or takes longer than a client's timeout, although
//! a later leader may still commit it. *Write with retries* uses the simulated client, which keeps its own record.

use super::lines::line_width;
use super::scene::{Scene, next_value};
use crate::app::common::view::wording::language;
use crate::executor::MICROS_PER_MILLI;
use crate::label;
use crate::raft::{Payload, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Action, ClientOperation, ClientOptions, Command, Mark, MarkKind, Outcome, Placed, client_id};

/// How many writes the client's card lists.
const LISTED_WRITES_MAX: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteStatus {
    /// It is behind an earlier write of a client that retries.
    Queued,
    Waiting,
    Retrying,
    Saved,
    NoAnswer,
    Rejected,
}

impl WriteStatus {
    pub fn text(self) -> String {
        label!(match self {
            Self::Queued => "client-queued",
            Self::Waiting => "client-caption-waiting",
            Self::Retrying => "client-caption-retrying",
            Self::Saved => "client-caption-saved",
            Self::NoAnswer => "client-caption-no-answer",
            Self::Rejected => "client-rejected",
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteReceipt {
    /// Such as `x = 2`.
    pub write: String,
    pub status: WriteStatus,
    /// The node that took the write directly.
    pub leader: Option<ReplicaId>,
    /// Whether it has just been handed over.
    pub is_new: bool,
}

impl WriteReceipt {
    /// The width of its two lines, in units of the font size.
    pub fn width(&self) -> f64 {
        line_width(&self.write).max(line_width(&self.status.text()))
    }

    pub fn text(&self) -> String {
        label!("receipt-line", asked = self.write.as_str(), answer = self.status.text())
    }
}

/// The commands up to the present, newest first.
fn past_commands(session: &Session) -> impl Iterator<Item = Placed> {
    session.actions().iter().rev().skip_while(|action| action.step >= session.position()).filter_map(Placed::as_command)
}

/// A value that no write has had, not even one that is scheduled, waits in a batch or has left every log.
pub fn unused_value(session: &Session) -> u64 {
    let scheduled = session.scheduled().iter().map(|plan| plan.command);
    let actions = past_commands(session).map(|placed| Action::from(placed.command)).chain(scheduled);
    let following_values = actions.filter_map(|action| match action.as_command()? {
        Command::Append { key: 0, value, count, .. } => value.checked_add(count.into()),
        Command::ClientRequest { key: 0, value, .. } => value.checked_add(1),
        _ => None,
    });
    following_values.fold(next_value(session.sim()), u64::max)
}

const fn committed_end(mark: &Mark) -> Option<u64> {
    if let MarkKind::Committed { end } = mark.what { Some(end) } else { None }
}

/// The status of the `payload` that `write` gave directly to a node.
fn direct_status(session: &Session, write: Placed, payload: Payload) -> WriteStatus {
    let node = write.command.place();
    let marks = &session.marks()[..session.marks().partition_point(|mark| mark.step <= session.position())];
    let (earlier_marks, later_marks) = marks.split_at(marks.partition_point(|mark| mark.step <= write.step));
    let changes_role =
        |mark: &Mark| mark.replica == node && matches!(mark.what, MarkKind::Became { .. } | MarkKind::Stopped);
    let last_role = earlier_marks.iter().rfind(|mark| changes_role(mark)).map(|mark| mark.what);
    let Some(MarkKind::Became { role: RoleKind::Leader, epoch: term }) = last_role else {
        return WriteStatus::Rejected;
    };
    let is_this_write = |offset| {
        session.sim().ever_committed(offset).is_some_and(|entry| entry.epoch == term && entry.payload == payload)
    };
    let mut searched_end = earlier_marks.iter().rev().find_map(committed_end).unwrap_or(0);
    for mark in later_marks {
        if changes_role(mark) {
            return WriteStatus::NoAnswer;
        }
        if let Some(end) = committed_end(mark) {
            if mark.replica == node && (searched_end..end).any(is_this_write) {
                return WriteStatus::Saved;
            }
            searched_end = end;
        }
    }
    let timeout_us = u64::from(ClientOptions::default().timeout_ms) * MICROS_PER_MILLI;
    if session.playhead_us() < write.at_us + timeout_us { WriteStatus::Waiting } else { WriteStatus::NoAnswer }
}

/// `None` unless the command is a write of the first client.
fn receipt(session: &Session, placed: Placed) -> Option<WriteReceipt> {
    match placed.command {
        Command::Append { replica, key, value, count } => {
            let value = value.wrapping_add(count.saturating_sub(1).into());
            let status = direct_status(session, placed, Payload::Set { key, value });
            // In KRaft, a second command puts the write into the log.
            let is_new = placed.at_us == session.playhead_us() && session.position() <= placed.step + 2;
            Some(WriteReceipt { write: language().write(key, value), status, leader: Some(replica), is_new })
        }
        Command::ClientRequest { client: 0, key, value } => {
            let mut requests = session.sim().clients().first()?.requests();
            let request = requests
                .rfind(|request| (request.want, request.key, request.value) == (ClientOperation::Set, key, value))?;
            let status = match request.outcome {
                Outcome::Asked if request.attempts > 1 => WriteStatus::Retrying,
                Outcome::Waits => WriteStatus::Queued,
                Outcome::Asked => WriteStatus::Waiting,
                Outcome::Acknowledged { .. } => WriteStatus::Saved,
                Outcome::Refused => WriteStatus::Rejected,
                Outcome::Unknown => WriteStatus::NoAnswer,
            };
            Some(WriteReceipt { write: language().write(key, value), status, leader: None, is_new: false })
        }
        _ => None,
    }
}

const fn is_request(placed: &Placed) -> bool {
    matches!(
        placed.command,
        Command::Append { .. } | Command::ClientRequest { .. } | Command::ClientRead { .. } | Command::SetRate { .. }
    )
}

/// The receipt for the user's last request, if that was a write. A queued one gives way to the one before it.
pub fn last_receipt(session: &Session) -> Option<WriteReceipt> {
    let mut receipts = past_commands(session).filter(is_request).map_while(|placed| receipt(session, placed));
    receipts.find(|receipt| receipt.status != WriteStatus::Queued)
}

/// The receipts for the last few writes, newest first.
pub fn recent_receipts(session: &Session) -> impl Iterator<Item = WriteReceipt> {
    past_commands(session).filter_map(|placed| receipt(session, placed)).take(LISTED_WRITES_MAX)
}

/// Whether the client is waiting for its last write, or the leader has entries to commit.
pub fn has_waiting_write(session: &Session) -> bool {
    let sim = session.sim();
    let leader_log = sim.leader().and_then(|(leader, _)| sim.log(leader));
    leader_log.is_some_and(|log| log.end_offset() > sim.committed_log().end_offset())
        || last_receipt(session)
            .is_some_and(|receipt| matches!(receipt.status, WriteStatus::Waiting | WriteStatus::Retrying))
}

/// Names the client after its last write. If that went directly to a leader during the current partition, the client
/// stands on that leader's side, unless it has requests of its own to finish.
pub fn show_last_write(scene: &mut Scene, session: &Session) {
    let Some((client, receipt)) = scene.client.as_mut().zip(last_receipt(session)) else { return };
    client.name = label!("client-with-receipt", receipt = receipt.text());
    let is_partition = |placed: &Placed| matches!(placed.command, Command::Partition { .. });
    let follows_partition =
        past_commands(session).take_while(|placed| !is_partition(placed)).any(|placed| is_request(&placed));
    let uses_network = client.waits
        || session.sim().clients().iter().any(|client| client.every_us() > 0)
        || scene.flights.iter().any(|flight| [flight.from, flight.to].contains(&client_id(0)));
    if let Some(leader) = receipt.leader
        && follows_partition
        && !uses_network
    {
        for group in &mut scene.groups {
            group.has_client = group.nodes.iter().any(|&index| scene.nodes[index].id == leader);
        }
    }
}
