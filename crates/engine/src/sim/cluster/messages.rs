//! Connects the nodes and the simulated clients to the [network](crate::sim::network): sends their messages, and passes
//! each arriving message to its receiver.
//!
//! It also serves client requests, in one of two ways:
//!
//! - A plain write (`Set`) is submitted as an append. The simulation watches the node's commit index, and responds on
//!   the node's behalf.
//! - Any other request is answered by the replica itself. The request carries a *ticket*, a unique number that the
//!   replica repeats in its response.
//!
//! A `RaftClient` is Kafka's name for a node's replica with its task queue. It is unrelated to the simulated clients.

use super::{NextEvent, Sim};
use crate::raft::{AnyMessage, ClientResponse, Replica, ReplicaId, RequestError, StateMachineRequest, UserRequest};
use crate::sim::clients::{
    ClientEffect, ClientNote, ClientOperation, ClientState, ClientTimer, NetworkMessage, Reply, ReplyStatus,
    RequestAttempt, RequestMessage, client_id, client_number,
};
use crate::sim::network::{DeliveryKey, Flight};
use crate::sim::trace::TraceEventKind;

impl Sim {
    /// Passes an arriving message to its receiver. A node that is down discards it. With `may_skip_queue`, a message
    /// from another node may take the [fast path](Self::handle_now).
    pub(super) fn deliver(&mut self, key: DeliveryKey, flight: Flight, may_skip_queue: bool) {
        let summary = flight.message.summary();
        let is_receiver_down = client_number(key.to).is_none() && self.raft_client(key.to).is_none();
        self.scratch.run_encoder.u8(key.from.0);
        self.scratch.run_encoder.u32(key.number);
        self.trace(
            key.to,
            TraceEventKind::Delivered { from: key.from, number: key.number, summary, is_wasted: is_receiver_down },
        );
        match flight.message {
            // The receiver is busy and its queue is full, so the message is dropped.
            NetworkMessage::Peer(_) if self.is_timed() && !self.has_queue_capacity(key.to, Some(key.from)) => {}
            NetworkMessage::Peer(message) => {
                let handled = if may_skip_queue { self.handle_now(key.from, key.to, message) } else { Err(message) };
                if let Err(message) = handled {
                    self.receive(key.from, key.to, message);
                }
            }
            NetworkMessage::Request(request) => self.on_client_request(key.from, key.to, request),
            NetworkMessage::Reply(reply) => {
                let (now_us, replicas) = (self.now_us(), self.replicas());
                if let Some(client) = client_number(key.to) {
                    self.with_cluster_client(client, |state, effects| {
                        state.on_reply(key.from, reply, replicas, now_us, effects);
                    });
                }
            }
        }
    }

    /// Queues a message from another node on the receiver's executor, if the receiver is running.
    pub(super) fn receive(&mut self, from: ReplicaId, to: ReplicaId, message: AnyMessage) {
        self.with_raft_client(to, |client, env| client.receive(from, message, env));
    }

    /// Calls `update` on a simulated client, and then sends the requests and traces the notes that the client has
    /// produced.
    pub(super) fn with_cluster_client(
        &mut self,
        client: u8,
        update: impl FnOnce(&mut ClientState, &mut Vec<ClientEffect>),
    ) {
        let mut effects = Vec::new();
        update(&mut self.clients[usize::from(client)], &mut effects);
        for effect in effects {
            match effect {
                ClientEffect::Note(note) => self.trace(client_id(client), TraceEventKind::Client(note)),
                ClientEffect::Send(to, request) => self.send(client_id(client), to, NetworkMessage::Request(request)),
            }
        }
    }

    /// Fires a client's earliest timer.
    pub(super) fn fire_first_client_timer(&mut self, client: u8) {
        let (_, timer) = self.clients[usize::from(client)].first_timer();
        if let Some(NextEvent { name, .. }) = self.next_local_event(client_id(client)) {
            self.trace(client_id(client), TraceEventKind::Fired { event: name });
        }
        self.fire_client_timer(client, timer);
    }

    pub(super) fn fire_client_timer(&mut self, client: u8, timer: ClientTimer) {
        let (now_us, replicas) = (self.now_us(), self.replicas());
        self.with_cluster_client(client, |state, effects| state.on_timer(timer, client, replicas, now_us, effects));
    }

    /// Submits a client's request to the node at which it has arrived, and records it as pending. A `Set` becomes an
    /// append in the node's current epoch (term).
    pub(super) fn on_client_request(&mut self, from: ReplicaId, to: ReplicaId, message: RequestMessage) {
        let (Some(client), Some(epoch)) =
            (client_number(from), self.raft_client(to).map(|raft_client| raft_client.replica().status().epoch))
        else {
            return;
        };
        let RequestMessage { number, attempt, operation, key, value } = message;
        let attempt_id = RequestAttempt { client, number, attempt };
        let increment = u8::try_from(value).unwrap_or(u8::MAX);
        let request = match operation {
            ClientOperation::Set => {
                if let Some(task) = self.submit(to, UserRequest::Append { epoch, key, value, count: 1 }) {
                    self.pending_requests.add_append(to, attempt_id, task);
                }
                return;
            }
            ClientOperation::Add { session } => StateMachineRequest::Add { session, number, key, by: increment },
            ClientOperation::Read => StateMachineRequest::Read { key },
            ClientOperation::Register => StateMachineRequest::Register,
        };
        if let Some(ticket) = self.submit_with_ticket(to, request) {
            self.pending_requests.add_ticket(to, attempt_id, ticket);
        }
    }

    /// Submits a request that the replica answers itself: a read, an increment or a session registration. Returns its
    /// ticket, or `None` if the node is down or its queue is full.
    pub(super) fn submit_with_ticket(&mut self, replica: ReplicaId, request: StateMachineRequest) -> Option<u32> {
        let ticket = self.pending_requests.next_ticket();
        self.submit(replica, UserRequest::Ask { ticket, request })?;
        if let StateMachineRequest::Read { key } = request {
            self.record_read(ticket, replica, key);
            self.checker.on_read_submitted(ticket, replica);
        }
        Some(ticket)
    }

    /// Forwards a replica's response to the client whose request has this ticket, if there is one. The response to a
    /// read is also checked for linearizability.
    pub(super) fn on_replica_response(&mut self, replica: ReplicaId, ticket: u32, response: ClientResponse) {
        let epoch = self.statuses[replica.index()].epoch;
        if let ClientResponse::Done { offset, .. } = response {
            self.checker.on_response(ticket, offset, epoch, self.steps + 1);
        }
        self.record_read_response(ticket, response);
        let Some(attempt_id) = self.pending_requests.take_by_ticket(ticket) else { return };
        let status = match response {
            ClientResponse::Done { offset, value } => ReplyStatus::Answered { offset, value },
            ClientResponse::NotLeader { leader } => ReplyStatus::Declined { leader },
            ClientResponse::Transferring { to } => ReplyStatus::Transferring { to },
            ClientResponse::Unknown => ReplyStatus::OutcomeUnknown,
            ClientResponse::Expired => ReplyStatus::Expired,
        };
        let RequestAttempt { client, number, attempt } = attempt_id;
        self.send(replica, client_id(client), NetworkMessage::Reply(Reply { number, attempt, status }));
    }

    /// Handles the result of a task that tried to append a client's write: records the entry's offset, or sends the
    /// rejection. Does nothing if the task did not come from a simulated client.
    pub(super) fn on_append_result(
        &mut self,
        replica: ReplicaId,
        task: u64,
        result: Result<Option<u64>, RequestError>,
    ) {
        let Some(status) = self.status(replica) else { return };
        let completed = self.pending_requests.complete_append(replica, task, status.epoch, result, status.leader);
        let Some((attempt_id, appended)) = completed else { return };
        match appended {
            Ok(appended_at) => {
                let RequestAttempt { client, number, .. } = attempt_id;
                self.clients[usize::from(client)].record_append(number, appended_at);
                self.trace(
                    replica,
                    TraceEventKind::Client(ClientNote::Taken { client, number, offset: appended_at.offset }),
                );
            }
            Err(rejection) => self.reply_to_write(replica, attempt_id, rejection),
        }
    }

    /// Sends a node's response to a plain write, and traces it.
    pub(super) fn reply_to_write(&mut self, replica: ReplicaId, attempt_id: RequestAttempt, status: ReplyStatus) {
        let RequestAttempt { client, number, attempt } = attempt_id;
        let note = match status {
            ReplyStatus::Committed { offset } => ClientNote::Committed { client, number, offset },
            ReplyStatus::Declined { leader } => ClientNote::Declined { client, number, leader },
            ReplyStatus::Full => ClientNote::Full { client, number },
            // Only `NoLonger` remains. The other statuses belong to requests that the replica answers itself.
            _ => ClientNote::OutcomeUnknown { client, number },
        };
        self.trace(replica, TraceEventKind::Client(note));
        self.send(replica, client_id(client), NetworkMessage::Reply(Reply { number, attempt, status }));
    }

    /// Responds to a node's pending writes that can now be answered. A write is reported as committed once the node has
    /// committed it, and as having an unknown outcome if the node has lost leadership.
    pub(super) fn respond_to_pending_writes(&mut self, replica: ReplicaId) {
        let status = self.statuses[replica.index()];
        for (attempt_id, reply_status) in self.pending_requests.take_answerable(replica, &status) {
            self.reply_to_write(replica, attempt_id, reply_status);
        }
    }

    /// Sends a message. If the sender has slow work in progress, such as a disk sync, the message may be
    /// [withheld](super::withholding) until that ends.
    #[inline]
    pub(super) fn send(&mut self, from: ReplicaId, to: ReplicaId, message: NetworkMessage) {
        if self.is_timed() { self.send_or_withhold(from, to, message) } else { self.transmit(from, to, message) }
    }

    /// Hands a message to the network now, and records it in the statistics, the trace and the protocol
    /// [digest](super::Digests).
    pub(super) fn transmit(&mut self, from: ReplicaId, to: ReplicaId, message: NetworkMessage) {
        let now_us = self.time.now_us();
        let summary = message.summary();
        self.sent[summary.traffic() as usize] += 1;
        let out = &mut self.scratch.protocol_encoder;
        // In the protocol digest, the tag 1 marks a message and the tag 0 a status change.
        out.bytes([1, from.0, to.0]);
        out.u64(now_us);
        message.encode(out);
        let sent = self.network.send(from, to, message, now_us);
        self.trace(
            from,
            TraceEventKind::Sent { to, number: sent.number, at_us: sent.at_us, outcome: sent.outcome, summary },
        );
    }

    /// Queues a request on a node's executor, and returns the number of its task. Returns `None` if the node is down,
    /// or is busy and has a full queue.
    pub(super) fn submit(&mut self, replica: ReplicaId, request: UserRequest) -> Option<u64> {
        if self.is_timed() && !self.has_queue_capacity(replica, None) {
            return None;
        }
        // In a simulation, a running node's executor never rejects a task, so the error of `submit` cannot occur.
        self.with_raft_client(replica, |client, _| client.submit(request).ok().map(|task| task.number)).flatten()
    }
}
