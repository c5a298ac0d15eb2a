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
    pub(super) fn release_connection(&mut self, peer: ReplicaId, cx: &mut Cx<'_>) {
        if self.connections.overdue.contains(peer) {
            self.connections.overdue.remove(peer);
            self.connections.waiting.remove(peer);
            applied!(rulebook::REQUEST_TIMEOUT, ["replicaId" = peer]);
            cx.note(Note::RequestTimedOut { peer });
        }
    }

    /// Whether the role abandons timed-out requests at every poll. A leader abandons one only when it has another
    /// request for that peer, and a candidate that has lost abandons none. Both therefore still accept a late response.
    const fn abandons_overdue_requests(&self) -> bool {
        !matches!(self.role, Role::Leader { .. } | Role::Candidate { is_lost: true, .. })
    }

    /// Handles expired request timeouts and retry backoffs.
    pub(super) fn expire_connection_timers(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.waiting.iter() {
            let timer = Timer::of(TimerKind::Request, peer);
            if self.timers.is_expired(timer, cx.now_us) {
                cx.disarm(&mut self.timers, timer);
                self.connections.overdue.insert(peer);
            }
            if self.abandons_overdue_requests() {
                self.release_connection(peer, cx);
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

    /// Ends the request to `peer` after its response. The connection becomes ready if `is_handled`, and otherwise backs
    /// off.
    pub(super) fn complete_request(&mut self, peer: ReplicaId, is_handled: bool, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        self.connections.waiting.remove(peer);
        self.connections.overdue.remove(peer);
        if !is_handled {
            applied!(rulebook::BACKOFF, ["replicaId" = peer], ["backoffMs" = cx.settings.retry_backoff_ms]);
            self.connections.backing_off.insert(peer);
            let backoff_us = u64::from(cx.settings.retry_backoff_ms) * MICROS_PER_MILLI;
            cx.arm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer), backoff_us);
        }
    }

    /// Makes all connections ready. Responses to the requests in flight will be ignored.
    pub(super) fn reset_connections(&mut self, cx: &mut Cx<'_>) {
        for peer in self.connections.waiting.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::Request, peer));
        }
        for peer in self.connections.backing_off.iter() {
            cx.disarm(&mut self.timers, Timer::of(TimerKind::RetryBackoff, peer));
        }
        self.connections.waiting = ReplicaSet::default();
        self.connections.overdue = ReplicaSet::default();
        self.connections.backing_off = ReplicaSet::default();
    }
}
