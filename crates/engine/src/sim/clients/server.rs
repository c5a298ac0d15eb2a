//! Tracks the client requests that nodes have received but not yet answered.
//!
//! A plain write (`Set`) is submitted to the node as an append. The node responds when the entry's offset is committed,
//! or when it loses leadership. In the second case the entry may still be committed, so the client's retry can append
//! the write twice.
//!
//! Reads, increments and session registrations, which only Raft supports here, are answered by the replica itself. Each
//! of them gets a *ticket*, a unique number that the replica repeats in its response.

use super::message::ReplyStatus;
use super::request::AppendedAt;
use crate::raft::{AppendError, Encoder, ReplicaId, RequestError, RoleKind, Status};

/// The progress of a request at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The write is waiting in the node's task queue, as the task with this number.
    Queued(u64),
    /// The leader has assigned the write this epoch (term) and offset. A KRaft leader buffers writes, so the entry can
    /// still be missing from its log.
    Accepted { epoch: u32, offset: u64 },
    /// The replica will respond itself, with this ticket.
    Ticketed(u32),
}

#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    replica: ReplicaId,
    attempt_id: RequestAttempt,
    stage: Stage,
}

/// Identifies one attempt at a client request: the client's index, its sequence number for the request, and the number
/// of earlier attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) struct RequestAttempt {
    pub(in crate::sim) client: u8,
    pub(in crate::sim) number: u32,
    pub(in crate::sim) attempt: u8,
}

/// The unanswered client requests of all nodes.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct PendingRequests {
    requests: Vec<PendingRequest>,
    /// The number of tickets issued.
    tickets: u32,
}

impl PendingRequests {
    pub(in crate::sim) const fn is_empty(&self) -> bool {
        self.requests.is_empty()
    }

    /// Issues a ticket, which matches a replica's response to its request.
    pub(in crate::sim) const fn next_ticket(&mut self) -> u32 {
        self.tickets = self.tickets.wrapping_add(1);
        self.tickets
    }

    /// Records a write that has been queued on a node as the task with number `task`.
    pub(in crate::sim) fn add_append(&mut self, replica: ReplicaId, attempt_id: RequestAttempt, task: u64) {
        self.requests.push(PendingRequest { replica, attempt_id, stage: Stage::Queued(task) });
    }

    /// Records a request that the replica will answer itself, with `ticket`.
    pub(in crate::sim) fn add_ticket(&mut self, replica: ReplicaId, attempt_id: RequestAttempt, ticket: u32) {
        self.requests.push(PendingRequest { replica, attempt_id, stage: Stage::Ticketed(ticket) });
    }

    /// Removes and returns the request with this ticket; `None` if it did not come from a simulated client.
    pub(in crate::sim) fn take_by_ticket(&mut self, ticket: u32) -> Option<RequestAttempt> {
        let index = self.requests.iter().position(|request| request.stage == Stage::Ticketed(ticket))?;
        Some(self.requests.remove(index).attempt_id)
    }

    /// Records the result of the task that tried to append a write. If the node accepted the write, `result` holds the
    /// entry's offset. `epoch` and `leader` are the node's current ones.
    ///
    /// Returns the request, with either its place in the log or the rejection to send. Returns `None` if the task did
    /// not come from a simulated client.
    pub(in crate::sim) fn complete_append(
        &mut self,
        replica: ReplicaId,
        task: u64,
        epoch: u32,
        result: Result<Option<u64>, RequestError>,
        leader: Option<ReplicaId>,
    ) -> Option<(RequestAttempt, Result<AppendedAt, ReplyStatus>)> {
        let index = self
            .requests
            .iter()
            .position(|request| request.replica == replica && request.stage == Stage::Queued(task))?;
        let PendingRequest { attempt_id, .. } = self.requests[index];
        match result {
            Ok(Some(offset)) => {
                self.requests[index].stage = Stage::Accepted { epoch, offset };
                return Some((attempt_id, Ok(AppendedAt { by: replica, epoch, offset })));
            }
            Ok(None) | Err(_) => self.requests.remove(index),
        };
        let reply_status = if result == Err(RequestError::Append(AppendError::Full)) {
            ReplyStatus::Full
        } else {
            ReplyStatus::Declined { leader }
        };
        Some((attempt_id, Err(reply_status)))
    }

    /// Removes the writes that a node has accepted and can now answer, and returns them with their responses. A write
    /// can be answered once the node has committed it, or no longer leads the epoch in which it accepted the write.
    pub(in crate::sim) fn take_answerable(
        &mut self,
        replica: ReplicaId,
        status: &Status,
    ) -> Vec<(RequestAttempt, ReplyStatus)> {
        let mut responses = Vec::new();
        self.requests.retain(|request| {
            let Stage::Accepted { epoch, offset } = request.stage else { return true };
            if request.replica != replica {
                return true;
            }
            let is_still_leader = status.role == RoleKind::Leader && status.epoch == epoch;
            let reply_status = if is_still_leader && status.committed.is_some_and(|committed| committed > offset) {
                ReplyStatus::Committed { offset }
            } else if is_still_leader {
                return true;
            } else {
                ReplyStatus::OutcomeUnknown
            };
            responses.push((request.attempt_id, reply_status));
            false
        });
        responses
    }

    /// Drops the requests of a stopped node.
    pub(in crate::sim) fn remove_requests_of(&mut self, replica: ReplicaId) {
        self.requests.retain(|request| request.replica != replica);
    }

    /// Whether a node has accepted request `number` of `client` at `offset`, and has not answered it yet.
    pub(in crate::sim) fn has_accepted(&self, client: u8, number: u32, offset: u64) -> bool {
        let is_same_request =
            |request: &PendingRequest| (request.attempt_id.client, request.attempt_id.number) == (client, number);
        self.requests.iter().any(|request| {
            is_same_request(request) && matches!(request.stage, Stage::Accepted { offset: at, .. } if at == offset)
        })
    }

    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        // Omitting a count of 0 preserves the digests (the hashes that verify a replay) of runs that predate tickets.
        if self.tickets > 0 {
            out.u32(self.tickets);
        }
        for request in &self.requests {
            out.u8(request.replica.0);
            out.u8(request.attempt_id.client);
            out.u32(request.attempt_id.number);
            out.u8(request.attempt_id.attempt);
            match request.stage {
                Stage::Queued(task) => {
                    out.u8(0);
                    out.u64(task);
                }
                Stage::Accepted { epoch, offset } => {
                    out.u8(1);
                    out.u32(epoch);
                    out.u64(offset);
                }
                Stage::Ticketed(ticket) => {
                    out.u8(2);
                    out.u32(ticket);
                }
            }
        }
    }
}
