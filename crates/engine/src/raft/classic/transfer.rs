//! Leadership transfer: a leader tells another node to start an election at once (dissertation §3.10).
//!
//! The leader stops accepting commands, brings the target's log up to date, and then sends it TimeoutNow. If the
//! transfer has not succeeded within the minimum election timeout, the leader aborts it.

use super::extensions::Transfer;
use super::message::ClassicMessage;
use super::note::{Cause, Note};
use super::replica::{ClassicReplica, Cx, HEARTBEAT, TRANSFER};
use super::rulebook;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::request::RequestError;
use crate::raft::rule::Rule;
use std::cmp::Reverse;

impl ClassicReplica {
    pub(crate) fn transfer_target(&self) -> Option<ReplicaId> {
        self.extensions.transfer.map(|transfer| transfer.to)
    }

    /// The target of the leadership transfer in progress, if that transfer must block the caller's request.
    /// `blocks_request` receives the target, and returns whether the request is blocked.
    pub(super) fn blocking_transfer(&self, blocks_request: impl Fn(ReplicaId) -> bool) -> Option<ReplicaId> {
        let target = self.transfer_target().filter(|&to| blocks_request(to))?;
        check!(rulebook::NO_TRANSFER, false, ["target" = target]);
        Some(target)
    }

    /// The leader to which a follower can forward a request.
    pub(super) fn known_leader(&self) -> Option<ReplicaId> {
        check!(rulebook::KNOWN_LEADER, self.leader().is_some(), [LeaderId = self.leader()]);
        self.leader()
    }

    /// Starts a transfer to `to`, or else to the voter with the highest matchIndex. A follower forwards the request.
    pub(super) fn transfer_leadership(
        &mut self,
        to: Option<ReplicaId>,
        cx: &mut Cx<'_>,
    ) -> Result<Option<u64>, RequestError> {
        let Some(leader) = self.leader_state() else {
            let Some(leader_id) = self.known_leader() else {
                return Err(RequestError::NotLeader { epoch: self.current_term });
            };
            applied!(rulebook::FORWARD_TRANSFER, ["target" = to]);
            cx.note(Note::PassedOn { to: leader_id });
            cx.send(leader_id, ClassicMessage::Transfer { to });
            return Ok(None);
        };
        let (_, members) = self.members.latest();
        let others = members.voters.iter().filter(|&id| id != self.id);
        // The lowest id breaks a tie.
        let most_up_to_date = || others.min_by_key(|&id| (Reverse(leader.match_index(id)), id));
        let (target, current_target) = (to.or_else(most_up_to_date), self.transfer_target());
        // A transfer to the leader itself aborts the one in progress.
        if target == Some(self.id) && members.voters.contains(self.id) && current_target.is_some() {
            self.abort_transfer(cx);
            return Ok(None);
        }
        let valid_target = target.filter(|&to| to != self.id && members.voters.contains(to));
        check!(
            rulebook::TRANSFER_TARGET,
            valid_target.is_some(),
            ["target" = target],
            [LeaderId = self.id],
            ["voters" = members.voters]
        );
        let to = valid_target.ok_or(RequestError::NotATarget)?;
        if current_target == Some(to) {
            return Ok(None);
        }
        let is_behind = leader.match_index(to) < self.last_index();
        self.extensions.transfer = Some(Transfer { to, is_timeout_now_sent: false });
        cx.arm(&mut self.timers, TRANSFER, u64::from(cx.settings.election_min_ms) * MICROS_PER_MILLI);
        applied!(rulebook::START_TRANSFER, ["target" = to]);
        cx.note(Note::HandsOver { to, is_behind });
        if is_behind {
            // Send the missing entries at the next state poll.
            cx.arm(&mut self.timers, HEARTBEAT, 0);
        }
        self.send_timeout_now(cx);
        Ok(None)
    }

    /// Sends TimeoutNow once the target has the whole log.
    pub(super) fn send_timeout_now(&mut self, cx: &mut Cx<'_>) {
        let last = self.last_index();
        let Some(transfer) = self.extensions.transfer.as_mut().filter(|transfer| !transfer.is_timeout_now_sent) else {
            return;
        };
        let is_caught_up = self.role.progress_mut(transfer.to).is_some_and(|progress| {
            let match_index = progress.match_index;
            check!(rulebook::TRANSFER, match_index == last, [MatchIndex = match_index, LastLogIndex = last])
        });
        if is_caught_up || !self.options.enforces(Rule::TransferWhenCaughtUp) {
            (transfer.is_timeout_now_sent, self.extensions.has_sent_timeout_now) = (true, true);
            applied!(rulebook::TIMEOUT_NOW, ["target" = transfer.to]);
            cx.note(Note::ToldToStand { to: transfer.to });
            cx.send(transfer.to, ClassicMessage::TimeoutNow { term: self.current_term });
        }
    }

    /// Aborts the transfer, so that the leader accepts commands again.
    pub(super) fn abort_transfer(&mut self, cx: &mut Cx<'_>) {
        cx.disarm(&mut self.timers, TRANSFER);
        if let Some(Transfer { to, .. }) = self.extensions.transfer.take() {
            applied!(rulebook::ABORT_TRANSFER, ["target" = to]);
            cx.note(Note::KeepsLeading { to });
            // If C_old,new was committed during the transfer, the leader has yet to append C_new.
            self.continue_change(cx);
            self.append_no_op_if_needed(cx);
        }
    }

    /// Handles TimeoutNow: starts an election without waiting for the election timeout, and without a PreVote. A stale
    /// message is ignored, and so is one that reaches a leader or a non-voter.
    pub(super) fn on_timeout_now(&mut self, from: ReplicaId, term: u32, cx: &mut Cx<'_>) {
        if term > self.current_term {
            self.become_follower(term, None, Cause::HigherTerm, cx);
        }
        if !self.check_term(term) || self.is_leader() || !self.voters.contains(self.id) {
            cx.note(Note::Late { from });
            return;
        }
        self.start_election(Cause::Told, cx);
    }
}
