//! What has become of each write, as its client sees it.
//!
//! In the story, a client hands its write directly to a leader, and is told "saved" when a leader commits it. All values
//! are distinct, so a value identifies its write.

use crate::raft::{Log, Payload, Replica, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Sim};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It is not saved, but a running leader has it.
    Waiting,
    Unanswered,
    Saved,
    /// It was saved, but no running node has it.
    Unavailable,
    /// It was saved, but the leader of the latest term lacks it, or a leader has committed another in its place.
    MissingOn(ReplicaId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub value: u64,
    pub status: Status,
}

fn values_in(log: &Log) -> impl Iterator<Item = u64> {
    (0..log.end_offset()).filter_map(|offset| match log.get(offset)?.payload {
        Payload::Set { value, .. } => Some(value),
        _ => None,
    })
}

/// The values in a node's log, even while it is down.
pub fn values(sim: &Sim, id: ReplicaId) -> impl Iterator<Item = u64> {
    sim.log(id).or_else(|| sim.disk_log(id)).into_iter().flat_map(values_in)
}

/// The values that a running node knows to be committed.
pub fn committed_values(sim: &Sim, id: ReplicaId) -> impl Iterator<Item = u64> {
    let count = sim.replica(id).and_then(|it| it.status().committed).unwrap_or(0);
    values(sim, id).zip(0..count).map(|(value, _)| value)
}

/// The running leaders, with their terms.
pub fn leaders(sim: &Sim) -> impl Iterator<Item = (ReplicaId, u32)> {
    let statuses = sim.ids().filter_map(|id| Some((id, sim.replica(id)?.status())));
    statuses.filter(|(_, status)| status.role == RoleKind::Leader).map(|(id, status)| (id, status.epoch))
}

pub(super) fn latest_term(sim: &Sim) -> u32 {
    sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max().unwrap_or(0)
}

fn status(sim: &Sim, value: u64) -> Status {
    let has = |id| values(sim, id).any(|it| it == value);
    // Two leaders can commit different values, and the cluster's committed log has only the first.
    let mut saved = values_in(sim.committed_log()).chain(leaders(sim).flat_map(|(id, _)| committed_values(sim, id)));
    if !saved.any(|it| it == value) {
        return if leaders(sim).any(|(id, _)| has(id)) { Status::Waiting } else { Status::Unanswered };
    }
    if !sim.ids().any(|id| sim.replica(id).is_some() && has(id)) {
        return Status::Unavailable;
    }
    let offset = sim.ids().find_map(|id| values(sim, id).position(|it| it == value)).unwrap_or(0);
    let needs_it = |id, term| term == latest_term(sim) || committed_values(sim, id).count() > offset;
    let lacking = leaders(sim).find(|&(id, term)| needs_it(id, term) && !has(id));
    lacking.map_or(Status::Saved, |(id, _)| Status::MissingOn(id))
}

/// The writes up to the current position, oldest first.
#[must_use]
pub fn receipts(session: &Session) -> Vec<Receipt> {
    let past = session.actions().iter().take_while(|placed| placed.step < session.begun());
    past.filter_map(|placed| match placed.command.as_command()? {
        Command::Append { value, .. } => Some(Receipt { value, status: status(session.sim(), value) }),
        _ => None,
    })
    .collect()
}
