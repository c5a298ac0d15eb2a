//! The state of a KRaft replica's connection to each peer, as in Kafka's `RequestManager`.
//!
//! A connection is *ready* for a request, has a request *in flight*, or is *backing off* before a retry. A response
//! makes it ready again, except that some error responses make it back off first.
//!
//! A request that times out becomes *overdue*. It remains in flight, and its response is still accepted, until the
//! replica abandons it, which makes the connection ready. `outbound.rs` makes these transitions.
//!
//! # Invariants
//!
//! At most one request to each peer is in flight. Each request has a new *correlation id*, and a response is accepted
//! only if it repeats the id of the request in flight.

use crate::raft::digest::Encoder;
use crate::raft::ids::{ReplicaId, ReplicaSet};

/// The connections of one replica.
#[derive(Clone, Debug)]
pub(super) struct Connections {
    /// The correlation id of the request to each peer; valid only for the peers in `in_flight`.
    correlation_ids: Vec<u32>,
    /// The peers with a request in flight.
    pub(super) in_flight: ReplicaSet,
    /// The peers in `in_flight` whose request has timed out but has not been abandoned yet.
    pub(super) overdue: ReplicaSet,
    /// The peers that get no request until their retry backoff ends.
    pub(super) backing_off: ReplicaSet,
    next_correlation: u32,
}

impl Connections {
    /// Creates connections that are all ready. `next_correlation` continues from before a restart, so that a response
    /// to an old request cannot match a new request.
    #[inline]
    pub(super) fn new(replicas: u8, next_correlation: u32) -> Self {
        Self {
            correlation_ids: vec![0; usize::from(replicas)],
            in_flight: ReplicaSet::default(),
            overdue: ReplicaSet::default(),
            backing_off: ReplicaSet::default(),
            next_correlation,
        }
    }

    /// The number of replicas in the cluster, including this one.
    #[inline]
    pub(super) fn replica_count(&self) -> u8 {
        u8::try_from(self.correlation_ids.len()).unwrap_or(u8::MAX)
    }

    #[inline]
    pub(super) const fn is_ready(&self, peer: ReplicaId) -> bool {
        !self.in_flight.contains(peer) && !self.backing_off.contains(peer)
    }

    /// Marks a request to `peer` as in flight, and returns its correlation id.
    #[inline]
    pub(super) fn begin(&mut self, peer: ReplicaId) -> u32 {
        let correlation = self.next_correlation;
        self.next_correlation = self.next_correlation.wrapping_add(1);
        self.correlation_ids[peer.index()] = correlation;
        self.in_flight.insert(peer);
        correlation
    }

    #[inline]
    pub(super) const fn next_correlation(&self) -> u32 {
        self.next_correlation
    }

    /// Whether a response with this correlation id matches the request in flight to `peer`.
    #[inline]
    pub(super) fn expects(&self, peer: ReplicaId, correlation: u32) -> bool {
        self.in_flight.contains(peer) && self.correlation_ids[peer.index()] == correlation
    }

    /// The correlation id of the request in flight to `peer`.
    pub(super) fn expected_correlation(&self, peer: ReplicaId) -> Option<u32> {
        self.in_flight.contains(peer).then(|| self.correlation_ids[peer.index()])
    }

    #[inline]
    pub(super) fn encode(&self, out: &mut Encoder) {
        // This state is hashed to verify a replay. The preview (the release before 1.0) abandoned a request as soon as
        // it timed out. To match its hashes, a run from that release is encoded without the overdue requests.
        let in_flight = if out.is_preview { self.in_flight.without(self.overdue) } else { self.in_flight };
        out.u32(in_flight.0);
        out.u32(self.backing_off.0);
        out.u32(self.next_correlation);
        for peer in in_flight.iter() {
            out.u32(self.correlation_ids[peer.index()]);
        }
        if !self.overdue.is_empty() && !out.is_preview {
            out.u32(self.overdue.0);
        }
    }
}
