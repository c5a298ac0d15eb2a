//! The handling of client requests. Commands go through the log, and reads normally do not (§8; dissertation §6.4).
//!
//! A leader may have been deposed without knowing it. When a read arrives, it therefore records its commitIndex as the
//! *read index*, and serves the read only after a majority has responded to a later heartbeat. Those responses prove
//! that no newer leader had committed anything when the read arrived. Such a heartbeat has a number, its *round*, which
//! the responses repeat.
//!
//! A *lease* is a period in which no other leader can be elected, because a majority has just responded to a heartbeat
//! and still refuses to vote. A leader that holds a lease skips the new heartbeat.
//!
//! With or without a lease, the read is served once lastApplied has reached the read index. A follower asks the leader
//! for a read index, and then serves the read itself.

use super::message::ClassicMessage;
use super::note::Note;
use super::replica::{ClassicReplica, Cx, HEARTBEAT};
use super::rulebook;
use super::settings::{ClassicSettings, Reads};
use super::waiting::{PendingRequest, Read, Reader, WaitCondition};
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{applied, check, check_quorum};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::Applied;
use crate::raft::log::Payload;
use crate::raft::projection::ReadWait;
use crate::raft::request::{ClientResponse, StateMachineRequest};
use crate::raft::rule::Rule;

/// The duration of a lease: the minimum election timeout, shortened to allow for clock drift.
fn lease_us(settings: &ClassicSettings) -> u64 {
    u64::from(settings.election_min_ms) * 100 / (100 + u64::from(settings.lease_drift_percent)) * MICROS_PER_MILLI
}

impl ClassicReplica {
    /// Handles a client request. `ticket` is the request's id, which the response repeats. The response may come in a
    /// later task.
    pub(super) fn on_client_request(&mut self, ticket: u32, request: StateMachineRequest, cx: &mut Cx<'_>) {
        let payload = match request {
            StateMachineRequest::Read { key } if cx.settings.reads != Reads::Log => {
                self.on_read(ticket, key, cx);
                return;
            }
            StateMachineRequest::Read { key } => Payload::Read { key },
            StateMachineRequest::Register => Payload::Register,
            StateMachineRequest::Add { session, number, key, by } => Payload::Add { session, number, key, by },
        };
        if !self.check_is_leader() {
            self.respond_to_client(ticket, ClientResponse::NotLeader { leader: self.leader() }, cx);
            return;
        }
        // A leader appends no command during a leadership transfer, so that the target can catch up.
        if let Some(to) = self.blocking_transfer(|_| true) {
            self.respond_to_client(ticket, ClientResponse::Transferring { to }, cx);
            return;
        }
        let until = WaitCondition::Entry { index: self.last_index() + 1 };
        self.pending_requests.push(PendingRequest { ticket, until });
        self.append_commands([payload], cx);
    }

    fn respond_to_client(&self, ticket: u32, response: ClientResponse, cx: &mut Cx<'_>) {
        match response {
            ClientResponse::Done { offset, .. } => applied!(rulebook::RESPOND, [Index = offset]),
            ClientResponse::Expired => applied!(rulebook::SESSION_EXPIRED),
            ClientResponse::NotLeader { .. } | ClientResponse::Transferring { .. } | ClientResponse::Unknown => {}
        }
        cx.note(Note::Answered { answer: response });
        cx.answer(ticket, response);
    }

    /// Handles a read that does not go through the log.
    fn on_read(&mut self, ticket: u32, key: u16, cx: &mut Cx<'_>) {
        if cx.settings.reads == Reads::Local {
            applied!(rulebook::LOCAL_READ);
            self.respond_to_read(ticket, key, cx);
        } else if self.is_leader() {
            self.extensions.reads.push(Read { reader: Reader::Client { ticket, key }, index_and_round: None });
            self.serve_reads(cx);
            // A read gets no read index until the leader has committed an entry from its own term.
            let is_waiting = self.extensions.reads.iter().any(|read| read.index_and_round.is_none());
            if is_waiting && !self.append_no_op_if_needed(cx) {
                cx.note(Note::ReadWaits);
            }
        } else if let Some(leader) = self.known_leader() {
            applied!(rulebook::ASK_READ_INDEX, [LeaderId = leader]);
            self.pending_requests.push(PendingRequest { ticket, until: WaitCondition::ReadIndex { key } });
            cx.note(Note::AsksForReadIndex { to: leader });
            cx.send(leader, ClassicMessage::ReadIndex { ticket });
        } else {
            self.respond_to_client(ticket, ClientResponse::NotLeader { leader: None }, cx);
        }
    }

    fn respond_to_read(&self, ticket: u32, key: u16, cx: &mut Cx<'_>) {
        let response = ClientResponse::Done { offset: self.listener.next_offset(), value: self.listener.value(key) };
        self.respond_to_client(ticket, response, cx);
    }

    fn read_at_leader(&self, ticket: u32) -> Option<&Read> {
        self.extensions.reads.iter().find(|read| {
            let (Reader::Client { ticket: read_ticket, .. } | Reader::Follower { ticket: read_ticket, .. }) =
                read.reader;
            read_ticket == ticket
        })
    }

    /// The nodes that have confirmed this leader for the read with this ticket, including the leader.
    pub(crate) fn read_confirmers(&self, ticket: u32) -> Option<ReplicaSet> {
        let (_, round) = self.read_at_leader(ticket)?.index_and_round?;
        Some(self.confirming(round))
    }

    /// What the read with this ticket is waiting for here. A leader also knows the reads of its followers.
    pub(crate) fn read_wait(&self, ticket: u32) -> Option<ReadWait> {
        if let Some(read) = self.read_at_leader(ticket) {
            return Some(if read.index_and_round.is_some() { ReadWait::Confirmation } else { ReadWait::FirstCommit });
        }
        Some(match self.pending_requests.iter().find(|request| request.ticket == ticket)?.until {
            WaitCondition::Entry { .. } => ReadWait::OwnEntry,
            WaitCondition::ReadIndex { .. } => ReadWait::ReadIndex,
            WaitCondition::Applied { .. } => ReadWait::Apply,
        })
    }

    /// The nodes that have responded to the heartbeat `round` or a later one, including the leader.
    fn confirming(&self, round: u32) -> ReplicaSet {
        self.leader_state().map_or_else(ReplicaSet::default, |leader| leader.confirming(round))
    }

    fn is_confirmed(&self, round: u32) -> bool {
        self.commit_quorum().is_majority(self.confirming(round))
    }

    /// Whether the leader holds a lease. It does if a majority has responded to a heartbeat so recently that those
    /// nodes still refuse to vote, so no other leader can have been elected.
    fn has_lease(&mut self, cx: &Cx<'_>) -> bool {
        let settings = cx.settings;
        if settings.reads != Reads::Lease {
            return false;
        }
        let sent_us = if self.may_hold_lease(settings) { self.latest_confirmed_us() } else { None };
        let remaining_us = sent_us.map_or(0, |sent_us| (sent_us + lease_us(settings)).saturating_sub(cx.now_us));
        check!(rulebook::LEASE, remaining_us > 0, ["remainingMs" = remaining_us.div_ceil(MICROS_PER_MILLI)])
    }

    /// Whether leases are enabled, and the leader has not given up its lease by sending TimeoutNow.
    fn may_hold_lease(&self, settings: &ClassicSettings) -> bool {
        settings.reads == Reads::Lease
            && !(self.extensions.has_sent_timeout_now && self.options.enforces(Rule::LeaseAndTransfer))
    }

    /// When a leader's latest read lease ends or ended, in local microseconds. `None` if it has not obtained one, or
    /// has given it up.
    pub(crate) fn lease_end_us(&self, settings: &ClassicSettings) -> Option<u64> {
        let &(_, sent_us) = self.extensions.round_times_us.iter().rfind(|&&(round, _)| self.is_confirmed(round))?;
        self.may_hold_lease(settings).then(|| sent_us + lease_us(settings))
    }

    /// The send time of the latest round that a majority has confirmed. Discards the earlier rounds.
    fn latest_confirmed_us(&mut self) -> Option<u64> {
        let position = self.extensions.round_times_us.iter().rposition(|&(round, _)| self.is_confirmed(round))?;
        self.extensions.round_times_us.drain(..position);
        self.extensions.round_times_us.first().map(|&(_, sent_us)| sent_us)
    }

    /// Serves the reads for which leadership is confirmed, and schedules a heartbeat for new reads that need one.
    pub(super) fn serve_reads(&mut self, cx: &mut Cx<'_>) {
        let Some(leader) = self.leader_state() else { return };
        // A new leader's commitIndex may be out of date until it has committed an entry from its own term.
        if self.extensions.reads.is_empty()
            || !check!(
                rulebook::READ_AFTER_COMMIT,
                self.commit_index >= leader.first_index,
                [CommitIndex = self.commit_index, "firstIndexOfTerm" = leader.first_index]
            ) && self.options.enforces(Rule::OwnEntryForReads)
        {
            return;
        }
        let needs_round = self.options.enforces(Rule::RoundForReads);
        let has_lease = needs_round && self.has_lease(cx);
        let mut reads = std::mem::take(&mut self.extensions.reads);
        // The closure returns true for a read that must keep waiting.
        reads.retain_mut(|read| {
            // A new read gets commitIndex as its read index. It is assigned the next round, because only a heartbeat
            // that is sent after the read arrived can confirm it.
            let is_new = read.index_and_round.is_none();
            let (index, round) = *read.index_and_round.get_or_insert((self.commit_index, self.extensions.round + 1));
            // The lease covers only new reads. A read that is already waiting for its round keeps waiting.
            let is_ready = has_lease && is_new
                || check_quorum(
                    self.options.displayed_rule(&rulebook::READ_QUORUM),
                    "confirmedBy",
                    self.confirming(round),
                    self.commit_quorum(),
                )
                || !needs_round;
            if !is_ready {
                if is_new {
                    cx.arm(&mut self.timers, HEARTBEAT, 0);
                }
                return true;
            }
            match read.reader {
                Reader::Client { ticket, key } => self.wait_for_applied(ticket, index, key, cx),
                Reader::Follower { id, ticket } => {
                    applied!(rulebook::SEND_READ_INDEX, [Follower = id], ["readIndex" = index]);
                    cx.send(id, ClassicMessage::ReadIndexResponse { ticket, index: Some(index) });
                }
            }
            false
        });
        self.extensions.reads = reads;
    }

    /// Begins a new round for the heartbeat that is about to be sent, if a read is waiting for a new round or leases
    /// are enabled.
    pub(super) fn begin_round(&mut self, cx: &Cx<'_>) {
        let has_leases = cx.settings.reads == Reads::Lease;
        let awaits_new_round =
            |read: &Read| read.index_and_round.is_some_and(|(_, round)| round > self.extensions.round);
        if has_leases || self.extensions.reads.iter().any(awaits_new_round) {
            self.extensions.round += 1;
            if has_leases {
                // This call only discards the rounds that no lease depends on.
                self.latest_confirmed_us();
                self.extensions.round_times_us.push((self.extensions.round, cx.now_us));
            }
        }
    }

    /// Serves a read once lastApplied has reached its read index, which may be immediately.
    fn wait_for_applied(&mut self, ticket: u32, index: u64, key: u16, cx: &mut Cx<'_>) {
        if self.listener.next_offset() >= index {
            self.respond_to_read(ticket, key, cx);
        } else {
            self.pending_requests.push(PendingRequest { ticket, until: WaitCondition::Applied { index, key } });
            cx.notify();
        }
    }

    /// Handles a follower's request for a read index.
    pub(super) fn on_read_index(&mut self, from: ReplicaId, ticket: u32, cx: &mut Cx<'_>) {
        if self.check_is_leader() {
            self.extensions.reads.push(Read { reader: Reader::Follower { id: from, ticket }, index_and_round: None });
            self.serve_reads(cx);
            self.append_no_op_if_needed(cx);
        } else {
            cx.send(from, ClassicMessage::ReadIndexResponse { ticket, index: None });
        }
    }

    /// Handles the response to ReadIndex. `index` is `None` if the responder is not the leader.
    pub(super) fn on_read_index_response(&mut self, ticket: u32, index: Option<u64>, cx: &mut Cx<'_>) {
        let is_match = |request: &PendingRequest| {
            request.ticket == ticket && matches!(request.until, WaitCondition::ReadIndex { .. })
        };
        let Some(position) = self.pending_requests.iter().position(is_match) else { return };
        let PendingRequest { until: WaitCondition::ReadIndex { key }, .. } = self.pending_requests.remove(position)
        else {
            return;
        };
        match index {
            Some(index) => self.wait_for_applied(ticket, index, key, cx),
            None => {
                applied!(rulebook::ABORT_REQUESTS);
                self.respond_to_client(ticket, ClientResponse::NotLeader { leader: None }, cx);
            }
        }
    }

    /// Responds to the requests that were waiting for the entry that has just been applied.
    pub(super) fn respond_to_applied(&mut self, applied: Applied, cx: &mut Cx<'_>) {
        let last_applied = self.listener.next_offset();
        let pending = std::mem::take(&mut self.pending_requests);
        for request in pending {
            match request.until {
                WaitCondition::Entry { index } if index == last_applied => {
                    let response = match applied {
                        Applied::Value(value) => ClientResponse::Done { offset: index, value },
                        Applied::Expired => ClientResponse::Expired,
                    };
                    self.respond_to_client(request.ticket, response, cx);
                }
                WaitCondition::Applied { index, key } if index <= last_applied => {
                    self.respond_to_read(request.ticket, key, cx);
                }
                _ => self.pending_requests.push(request),
            }
        }
    }

    /// Fails the pending requests after the term, the role or the leader has changed. A read that only waits for
    /// lastApplied remains, because its read index was already confirmed.
    pub(super) fn abort_requests(&mut self, cx: &mut Cx<'_>) {
        let reads = std::mem::take(&mut self.extensions.reads);
        if !reads.is_empty()
            || self.pending_requests.iter().any(|request| !matches!(request.until, WaitCondition::Applied { .. }))
        {
            applied!(rulebook::ABORT_REQUESTS);
        }
        for read in reads {
            match read.reader {
                Reader::Client { ticket, .. } => {
                    self.respond_to_client(ticket, ClientResponse::NotLeader { leader: self.leader() }, cx);
                }
                Reader::Follower { id, ticket } => {
                    cx.send(id, ClassicMessage::ReadIndexResponse { ticket, index: None });
                }
            }
        }
        let pending = std::mem::take(&mut self.pending_requests);
        for request in pending {
            match request.until {
                // The entry is in the log, so a later leader may still commit it.
                WaitCondition::Entry { .. } => self.respond_to_client(request.ticket, ClientResponse::Unknown, cx),
                WaitCondition::ReadIndex { .. } => {
                    self.respond_to_client(request.ticket, ClientResponse::NotLeader { leader: self.leader() }, cx);
                }
                WaitCondition::Applied { .. } => self.pending_requests.push(request),
            }
        }
    }
}
