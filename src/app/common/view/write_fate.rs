//! Simulates ahead to find the *fate* of each pending client write: the event in which it is committed, or lost for
//! good.
//!
//! A write is identified by its key and value, because a client's retries can put it into several entries.

use super::milestone::{EVENTS_MAX, TIMEOUTS_MAX};
use crate::explain::durability::{committed_end, has_guarantees, uncommitted_segments};
use crate::explain::{committed_entry, entry_on, holders, is_superseded, stored_log};
use crate::raft::{Entry, Log, Payload};
use crate::session::Session;
use crate::sim::{ClientOperation, ClientRequest, Command, Outcome, Sim, client_number};

/// How many entries after a conflict are searched for another copy of a write. With a longer log, the write is not
/// reported as lost.
pub const ENTRIES_MAX: u64 = 100;

/// The most writes that are followed at once.
const WRITES_MAX: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteFate {
    /// The position after the event that decides it.
    pub position: u64,
    pub offset: u64,
    pub entry: Entry,
    /// Whether the write is lost rather than committed.
    pub is_lost: bool,
}

/// What becomes of the undecided writes within the limits of the search.
#[derive(Default)]
pub struct WriteFates {
    /// In the order of the run. Within one event, a loss comes last.
    pub fates: Vec<WriteFate>,
    /// The position of a safety violation, which may undo a commit.
    pub violation_position: Option<u64>,
}

/// Whether the same write may still commit in another entry: a log has a copy that can still commit, or a client may
/// yet cause one. The logs agree before the offset `divergence`.
pub fn may_commit_elsewhere(sim: &Sim, divergence: u64, payload: Payload) -> bool {
    let has_copy = |log: &Log| {
        // An entry that was compacted into a snapshot cannot be read, so it may be a copy.
        let is_copy =
            |offset| log.get(offset).is_none_or(|entry| entry.payload == payload && !is_superseded(sim, offset, entry));
        log.end_offset() > divergence + ENTRIES_MAX || (divergence..log.end_offset()).any(is_copy)
    };
    let has_request_in_flight = || sim.flights().any(|(key, _)| client_number(key.from).is_some());
    let mut requests = sim.clients().iter().flat_map(|client| client.requests());
    sim.ids().filter_map(|id| stored_log(sim, id)).any(has_copy)
        // A client that has given up (`Unknown`) does not retry, but its request may still be in flight.
        || requests.any(|request| {
            payload == Payload::Set { key: request.key, value: request.value }
                && (request.outcome != Outcome::Unknown || has_request_in_flight())
        })
}

/// The entries that are in some log and are not committed, with their offsets.
fn uncommitted_entries(sim: &Sim) -> impl Iterator<Item = (u64, Entry)> {
    // A segment is a range of uncommitted entries that the same nodes hold, so any one holder can supply them.
    uncommitted_segments(sim).into_iter().flat_map(move |segment| {
        let entry = move |offset| Some((offset, entry_on(sim, segment.holders.iter().next()?, offset)?));
        (segment.first_offset..=segment.last_offset).take(WRITES_MAX).filter_map(entry)
    })
}

/// The writes that a client is still trying to commit.
fn requested_writes(sim: &Sim) -> impl Iterator<Item = Payload> {
    let is_committed = |request: &ClientRequest| {
        // `taken` lists the log positions at which a leader has appended the write.
        request
            .taken
            .iter()
            .any(|append| committed_entry(sim, append.offset).is_some_and(|entry| entry.epoch == append.epoch))
    };
    let requests = sim.clients().iter().flat_map(|client| client.requests());
    requests
        .filter(move |request| request.want == ClientOperation::Set && !request.is_settled() && !is_committed(request))
        .map(|request| Payload::Set { key: request.key, value: request.value })
}

/// The writes that were given directly to a node within the last timeout. They may still wait in its queue or batch.
fn submitted_writes(session: &Session) -> impl Iterator<Item = Payload> {
    let since_us = session.playhead_us().saturating_sub(session.base().protocol.longest_timeout_us());
    let past_actions = session.actions().iter().rev().skip_while(|action| action.step >= session.begun());
    past_actions.take_while(move |action| action.at_us >= since_us).filter_map(|action| {
        let Command::Append { key, value, .. } = action.command.as_command()? else { return None };
        Some(Payload::Set { key, value })
    })
}

struct FollowedWrite {
    payload: Payload,
    /// The entries in which it has been seen, with their offsets.
    entries: Vec<(u64, Entry)>,
    /// The first moment at which it could no longer commit. This is reported as its loss if some log still holds the
    /// write when the search ends.
    certain_loss: Option<WriteFate>,
}

impl FollowedWrite {
    /// The distinct writes that are in a log, requested by a client or waiting at a node, and not yet committed.
    fn undecided(session: &Session) -> Vec<Self> {
        let stored_payloads = uncommitted_entries(session.sim()).map(|(_, entry)| entry.payload);
        let mut writes: Vec<Self> = Vec::new();
        for payload in stored_payloads.chain(requested_writes(session.sim())).chain(submitted_writes(session)) {
            let is_new = writes.iter().all(|write| write.payload != payload);
            if matches!(payload, Payload::Set { .. }) && is_new && writes.len() < WRITES_MAX {
                writes.push(Self { payload, entries: Vec::new(), certain_loss: None });
            }
        }
        writes
    }

    fn remember_entries(&mut self, uncommitted: &[(u64, Entry)]) {
        for copy in uncommitted.iter().filter(|(_, entry)| entry.payload == self.payload) {
            if !self.entries.contains(copy) {
                self.entries.push(*copy);
            }
        }
    }

    /// Its commit at the offset `from` or later.
    fn find_commit(&self, sim: &Sim, from: u64) -> Option<WriteFate> {
        (from..committed_end(sim)).find_map(|offset| {
            let entry = committed_entry(sim, offset).filter(|entry| entry.payload == self.payload)?;
            Some(WriteFate { position: sim.steps(), offset, entry, is_lost: false })
        })
    }

    /// Its loss, once it cannot commit and is in no log. The logs agree before the offset `divergence`.
    fn detect_loss(&mut self, sim: &Sim, divergence: u64) -> Option<WriteFate> {
        let &first_copy = self.entries.first()?;
        // An entry is *superseded* once a conflicting entry is committed.
        let are_superseded = self.entries.iter().all(|&(offset, entry)| is_superseded(sim, offset, entry));
        if !are_superseded || self.certain_loss.is_none() && may_commit_elsewhere(sim, divergence, self.payload) {
            return None;
        }
        let stored_copy = self.entries.iter().copied().find(|&(offset, entry)| !holders(sim, offset, entry).is_empty());
        let (offset, entry) = stored_copy.unwrap_or(first_copy);
        let loss = WriteFate { position: sim.steps(), offset, entry, is_lost: true };
        // With unsafe rules or disks that lose data, even a superseded entry might still commit.
        if has_guarantees(sim) {
            self.certain_loss.get_or_insert(loss);
        }
        stored_copy.is_none().then_some(loss)
    }
}

impl WriteFates {
    /// Follows the writes that are undecided at the position `start`, through the run's later actions.
    pub fn after(session: &Session, start: u64) -> Self {
        let mut future_session = session.clone();
        future_session.seek(start);
        let (mut writes, mut write_fates) = (FollowedWrite::undecided(&future_session), Self::default());
        if writes.is_empty() || !future_session.sim().violations().is_empty() {
            return write_fates;
        }
        let action_times = future_session
            .scheduled()
            .iter()
            .map(|plan| plan.at_us)
            .chain(future_session.actions().last().map(|last| last.at_us));
        let last_action_us = action_times.fold(future_session.playhead_us(), u64::max);
        let deadline_us =
            last_action_us.saturating_add(TIMEOUTS_MAX * future_session.base().protocol.longest_timeout_us());
        let mut committed_end_offset = committed_end(future_session.sim());
        let divergence =
            uncommitted_entries(future_session.sim()).map(|(offset, _)| offset).fold(committed_end_offset, u64::min);
        for _ in 0..EVENTS_MAX {
            let sim = future_session.sim();
            if !sim.violations().is_empty() {
                write_fates.violation_position = Some(future_session.position());
                break;
            }
            let uncommitted: Vec<_> = uncommitted_entries(sim).collect();
            writes.retain_mut(|write| {
                write.remember_entries(&uncommitted);
                let fate = write.find_commit(sim, committed_end_offset).or_else(|| write.detect_loss(sim, divergence));
                write_fates.fates.extend(fate);
                fate.is_none()
            });
            committed_end_offset = committed_end_offset.max(committed_end(sim));
            // Even after all writes are decided, go on while a later action or a safety violation could undo a commit.
            let is_final = writes.is_empty() && has_guarantees(sim) && sim.now_us() > last_action_us;
            if is_final || future_session.next_due_us() > deadline_us || !future_session.step_unseen() {
                break;
            }
        }
        write_fates
            .fates
            .extend(writes.iter().filter_map(|write| write.certain_loss).filter(|loss| loss.position > start));
        write_fates.fates.sort_by_key(|fate| (fate.position, fate.is_lost));
        write_fates
    }

    /// The position from which nothing more happens to the writes.
    pub fn end(&self) -> Option<u64> {
        self.violation_position.or(self.fates.last().map(|fate| fate.position))
    }
}
