//! The client requests that nodes have accepted but not yet answered.
//!
//! A node submits a write as an append in its current epoch. It responds when that offset is committed or when it loses
//! leadership, so a retry can be appended twice. In Raft, the replica itself answers reads and session commands.

use super::message::ReplyStatus;
use super::request::AppendedAt;
use crate::raft::{AppendError, Encoder, ReplicaId, RequestError, RoleKind, Status};

/// How far a node is with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// It waits on the executor, as that task.
    Queued(u64),
    /// It is in the log, or will be, at that offset in that epoch.
    Taken { epoch: u32, offset: u64 },
    /// The Raft client will answer, by that ticket.
    Promised(u32),
}

/// A request at a node that is not answered yet.
#[derive(Clone, Copy, Debug)]
struct Open {
    replica: ReplicaId,
    call: Call,
    stage: Stage,
}

/// Which request of which client, and which attempt at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) struct Call {
    pub(in crate::sim) client: u8,
    pub(in crate::sim) number: u32,
    pub(in crate::sim) attempt: u8,
}

/// What nodes have taken in from clients and not answered.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct PendingRequests {
    open: Vec<Open>,
    /// How many tickets were given out.
    tickets: u32,
}

impl PendingRequests {
    pub(in crate::sim) const fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// A ticket by which an answer of a replica is known.
    pub(in crate::sim) const fn next_ticket(&mut self) -> u32 {
        self.tickets = self.tickets.wrapping_add(1);
        self.tickets
    }

    pub(in crate::sim) fn take_in(&mut self, replica: ReplicaId, call: Call, task: u64) {
        self.open.push(Open { replica, call, stage: Stage::Queued(task) });
    }

    /// The Raft client of a node will answer by that ticket.
    pub(in crate::sim) fn promise(&mut self, replica: ReplicaId, call: Call, ticket: u32) {
        self.open.push(Open { replica, call, stage: Stage::Promised(ticket) });
    }

    /// Whose ticket it is, if a client of the cluster has it.
    pub(in crate::sim) fn redeem(&mut self, ticket: u32) -> Option<Call> {
        let place = self.open.iter().position(|open| open.stage == Stage::Promised(ticket))?;
        Some(self.open.remove(place).call)
    }

    /// The append was carried out, or refused: gives whose it was, where it is put, and what to answer at once.
    pub(in crate::sim) fn carried_out(
        &mut self,
        replica: ReplicaId,
        task: u64,
        epoch: u32,
        result: Result<Option<u64>, RequestError>,
        leader: Option<ReplicaId>,
    ) -> Option<(Call, Result<AppendedAt, ReplyStatus>)> {
        let place = self.open.iter().position(|open| open.replica == replica && open.stage == Stage::Queued(task))?;
        let Open { call, .. } = self.open[place];
        match result {
            Ok(Some(offset)) => {
                self.open[place].stage = Stage::Taken { epoch, offset };
                return Some((call, Ok(AppendedAt { by: replica, epoch, offset })));
            }
            Ok(None) | Err(_) => self.open.remove(place),
        };
        let says = if result == Err(RequestError::Append(AppendError::Full)) {
            ReplyStatus::Full
        } else {
            ReplyStatus::Declined { leader }
        };
        Some((call, Err(says)))
    }

    /// What a node can answer now, given what it is: each once.
    pub(in crate::sim) fn answers(&mut self, replica: ReplicaId, status: &Status) -> Vec<(Call, ReplyStatus)> {
        let mut answers = Vec::new();
        self.open.retain(|open| {
            let Stage::Taken { epoch, offset } = open.stage else { return true };
            if open.replica != replica {
                return true;
            }
            let leads = status.role == RoleKind::Leader && status.epoch == epoch;
            let says = if leads && status.committed.is_some_and(|committed| committed > offset) {
                ReplyStatus::Committed { offset }
            } else if leads {
                return true;
            } else {
                ReplyStatus::NoLonger
            };
            answers.push((open.call, says));
            false
        });
        answers
    }

    /// A node stopped and answers nothing any more.
    pub(in crate::sim) fn forget(&mut self, replica: ReplicaId) {
        self.open.retain(|open| open.replica != replica);
    }

    pub(in crate::sim) fn holds(&self, client: u8, number: u32, offset: u64) -> bool {
        let is_it = |open: &Open| (open.call.client, open.call.number) == (client, number);
        self.open
            .iter()
            .any(|open| is_it(open) && matches!(open.stage, Stage::Taken { offset: at, .. } if at == offset))
    }

    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        if self.tickets > 0 {
            out.u32(self.tickets);
        }
        for open in &self.open {
            out.u8(open.replica.0);
            out.u8(open.call.client);
            out.u32(open.call.number);
            out.u8(open.call.attempt);
            match open.stage {
                Stage::Queued(task) => {
                    out.u8(0);
                    out.u64(task);
                }
                Stage::Taken { epoch, offset } => {
                    out.u8(1);
                    out.u32(epoch);
                    out.u64(offset);
                }
                Stage::Promised(ticket) => {
                    out.u8(2);
                    out.u32(ticket);
                }
            }
        }
    }
}
