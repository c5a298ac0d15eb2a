//! Sends a KRaft replica's requests, and handles their timeouts and the backoff before a retry.
//!
//! A replica has at most one request in flight to each peer, and can send the next only when the connection is *ready*.
//! `connections.rs` stores that state. A request is *overdue* once it has timed out, until the replica abandons it.

use super::message::{Body, KRaftMessage};
use super::note::Note;
use super::replica::{Cx, KRaftReplica};
use super::rulebook;
use super::state::Role;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::applied;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::timers::{Timer, TimerKind};

impl KRaftReplica {
    pub(super) fn send_request(&mut self, peer: ReplicaId, body: Body, cx: &mut Cx<'_>) {
        let correlation = self.connections.begin(peer);
        let timeout_us = u64::from(cx.settings.request_timeout_ms) * MICROS_PER_MILLI;
        cx.arm(&mut self.timers, Timer::of(TimerKind::Request, peer), timeout_us);
        cx.send(peer, KRaftMessage { address: self.address_of(peer), correlation, body });
    }

    /// Abandons the request to `peer` if it has timed out, which makes the connection ready.
    pub(super) fn abandon_if_overdue(&mut self, peer: ReplicaId, cx: &mut Cx<'_>) {
        if self.connections.overdue.contains(peer) {
            self.connections.overdue.remove(peer);
            self.connections.in_flight.remove(peer);
            applied!(rulebook::REQUEST_TIMEOUT, ["replicaId" = peer]);
            cx.note(Note::RequestTimedOut { peer });
        }
    }

    /// Whether the role abandons a request as soon as a poll finds that it has timed out.
    ///
    /// Kafka abandons a timed-out request only when it has a new request for the same peer. Most roles try to send
    /// requests at every poll, so they abandon it at once. A leader rarely sends a request, and a candidate that has
    /// lost sends none. These two keep the timed-out request in flight, and can still accept a late response to it.
    const fn abandons_at_every_poll(&self) -> bool {
        !matches!(self.role, Role::Leader { .. } | Role::Candidate { is_lost: true, .. })
    }

    /// Handles expired request timeouts and retry backoffs.
    pub(super) fn expire_connection_timers(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.in_flight.iter() {
            let timer = Timer::of(TimerKind::Request, peer);
            if self.timers.is_expired(timer, cx.now_us) {
                cx.disarm(&mut self.timers, timer);
                self.connections.overdue.insert(peer);
            }
            if self.abandons_at_every_poll() {
                self.abandon_if_overdue(peer, cx);
            }
        }
        for peer in self.connections.backing_off.iter() {
            let timer = Timer::of(TimerKind::RetryBackoff, peer);
            if self.timers.is_expired(timer, cx.now_us) {
                cx.disarm(&mut self.timers, timer);
                self.connections.backing_off.remove(peer);
                cx.note(Note::BackoffOver { peer });
            }
        }
    }

    /// Ends the request to `peer` after its response. The connection becomes ready if `skips_backoff` is set, and
    /// otherwise backs off first.
    pub(super) fn complete_request(&mut self, peer: ReplicaId, skips_backoff: bool, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        self.connections.in_flight.remove(peer);
        self.connections.overdue.remove(peer);
        if !skips_backoff {
            applied!(rulebook::BACKOFF, ["replicaId" = peer], ["backoffMs" = cx.settings.retry_backoff_ms]);
            self.connections.backing_off.insert(peer);
            let backoff_us = u64::from(cx.settings.retry_backoff_ms) * MICROS_PER_MILLI;
            cx.arm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer), backoff_us);
        }
    }

    /// Makes all connections ready. Responses to the requests in flight will be ignored.
    pub(super) fn reset_connections(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.in_flight.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        }
        for peer in self.connections.backing_off.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer));
        }
        self.connections.in_flight = ReplicaSet::default();
        self.connections.overdue = ReplicaSet::default();
        self.connections.backing_off = ReplicaSet::default();
    }
}
