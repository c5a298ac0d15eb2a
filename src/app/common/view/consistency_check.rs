//! Finds the log consistency check (§5.3) that a message in flight asks for or answers, so that the page can highlight
//! the two entries being compared. In Raft the leader asks, with `prevLogIndex`; in KRaft the follower asks, with its
//! fetch offset.

use crate::explain::{entry_on, is_same_entry};
use crate::raft::{Replica, ReplicaId, Value};
use crate::report::rpc::checked_offset;
use crate::sim::{FlightName, NetworkMessage, Sim};

/// A comparison of one position in two logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsistencyCheck {
    /// The node that identifies an entry, and the node that compares it with its own log.
    pub asker: ReplicaId,
    pub checker: ReplicaId,
    pub offset: u64,
    /// The terms of their entries. The checker may have none.
    pub entry_terms: (u32, Option<u32>),
    /// Whether the response is in flight.
    pub is_answered: bool,
}

impl ConsistencyCheck {
    pub fn passes(&self) -> bool {
        let (asker_term, checker_term) = self.entry_terms;
        checker_term == Some(asker_term)
    }

    /// The check that a request asks for or a response reports. `None` if the logs have changed since the response was
    /// sent.
    pub fn of(sim: &Sim, from: ReplicaId, to: ReplicaId, network_message: &NetworkMessage) -> Option<Self> {
        let (asker, checker, offset, reported_result) = match checked_offset(network_message, from) {
            Some(offset) => (from, to, offset, None),
            None => response_result(network_message, from)
                .map(|(offset, has_passed)| (to, from, offset, Some(has_passed)))?,
        };
        let (asker_entry, checker_entry) = (entry_on(sim, asker, offset)?, entry_on(sim, checker, offset));
        let is_current = sim.status(asker)?.epoch == network_message.summary().epoch
            && reported_result.is_none_or(|has_passed| {
                has_passed == checker_entry.is_some_and(|checker_entry| is_same_entry(asker_entry, checker_entry))
            });
        let entry_terms = (asker_entry.epoch, checker_entry.map(|entry| entry.epoch));
        is_current.then_some(Self { asker, checker, offset, entry_terms, is_answered: reported_result.is_some() })
    }

    /// Whether the check is part of repairing a follower's log, as opposed to routine replication.
    fn is_log_repair(&self, sim: &Sim) -> bool {
        let Some(asker) = sim.replica(self.asker) else { return false };
        let peer_progress =
            asker.peers().and_then(|peers| peers.into_iter().find(|peer_progress| peer_progress.id == self.checker));
        let is_unconfirmed =
            peer_progress.is_some_and(|peer_progress| peer_progress.matched.unwrap_or(0) <= self.offset);
        let (asker_term, checker_term) = self.entry_terms;
        let is_earlier_term = asker_term < asker.status().epoch;
        if self.passes() {
            // The leader is about to learn where the logs agree, among the entries of earlier terms.
            is_unconfirmed && is_earlier_term
        } else {
            // A missing entry of the current term may still be on its way, so it counts only once it is rejected.
            self.is_answered || is_earlier_term || checker_term.is_some()
        }
    }
}

/// The offset that the response to an AppendEntries is about, and whether the check passed.
fn response_result(network_message: &NetworkMessage, from: ReplicaId) -> Option<(u64, bool)> {
    let NetworkMessage::Peer(message) = network_message else { return None };
    let mut index_and_result = None;
    // Fields are visited under their display names. A rejection repeats `prevLogIndex`. A success reports the last
    // matching index, which is `prevLogIndex` plus the number of entries sent.
    message.fields(from, &mut |name, value| match (name, value) {
        ("of prevLogIndex", Value::Number(index)) => index_and_result = Some((index, false)),
        ("matches up to", Value::Number(index)) => {
            index_and_result = Some((index.saturating_sub(network_message.summary().entries.into()), true));
        }
        _ => {}
    });
    // Indexes count from 1, and offsets from 0.
    index_and_result.and_then(|(index, has_passed)| Some((index.checked_sub(1)?, has_passed)))
}

/// The check to highlight: that of the selected message, or else one that is part of a log repair. Among several, it
/// prefers those made by the node that the narration is about, and then those that fail.
pub fn current_check(
    sim: &Sim,
    selected_message: Option<FlightName>,
    narrated_node: Option<ReplicaId>,
) -> Option<ConsistencyCheck> {
    let checks = sim.flights().filter_map(|(key, flight)| {
        let is_selected = selected_message == Some((key.from, key.to, key.number, key.is_copy));
        let check = ConsistencyCheck::of(sim, key.from, key.to, &flight.message)?;
        (is_selected || selected_message.is_none() && check.is_log_repair(sim)).then_some(check)
    });
    checks.min_by_key(|check| {
        (narrated_node.is_some_and(|node| node != check.checker), check.passes(), !check.is_answered)
    })
}
