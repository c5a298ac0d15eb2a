//! What arrives and what is sent: between replicas, and between them and clients of the cluster.

use super::{NextEvent, Sim};
use crate::raft::{Answer, AnyMessage, Ask as RaftAsk, Replica, ReplicaId, RequestError, UserRequest};
use crate::sim::clients::{
    Act, Ask, Call, ClientNote, ClientOperation, ClientState, ClientTimer, NetworkMessage, Reply, ReplyStatus,
    client_id, client_number,
};
use crate::sim::network::{DeliveryKey, Flight};
use crate::sim::trace::TraceEventKind;

impl Sim {
    pub(super) fn deliver(&mut self, key: DeliveryKey, flight: Flight, may_skip_queue: bool) {
        let summary = flight.message.summary();
        let is_wasted = client_number(key.to).is_none() && self.raft_client(key.to).is_none();
        self.scratch.run_encoder.u8(key.from.0);
        self.scratch.run_encoder.u32(key.number);
        self.trace(key.to, TraceEventKind::Delivered { from: key.from, number: key.number, summary, is_wasted });
        match flight.message {
            NetworkMessage::Peer(_) if self.is_timed() && !self.admits(key.to, Some(key.from)) => {}
            NetworkMessage::Peer(message) => {
                let handled = if may_skip_queue { self.handle_now(key.from, key.to, message) } else { Err(message) };
                if let Err(message) = handled {
                    self.receive(key.from, key.to, message);
                }
            }
            NetworkMessage::Ask(ask) => self.take_request(key.from, key.to, ask),
            NetworkMessage::Reply(reply) => {
                let (now_us, replicas) = (self.now_us(), self.replicas());
                if let Some(client) = client_number(key.to) {
                    self.with_cluster_client(client, |state, acts| state.hear(key.from, reply, replicas, now_us, acts));
                }
            }
        }
    }

    pub(super) fn receive(&mut self, from: ReplicaId, to: ReplicaId, message: AnyMessage) {
        self.with_raft_client(to, |client, env| client.receive(from, message, env));
    }

    /// Lets a client do something and carries out what comes of it.
    pub(super) fn with_cluster_client(&mut self, client: u8, act: impl FnOnce(&mut ClientState, &mut Vec<Act>)) {
        let mut acts = Vec::new();
        act(&mut self.clients[usize::from(client)], &mut acts);
        for act in acts {
            match act {
                Act::Note(note) => self.trace(client_id(client), TraceEventKind::Call(note)),
                Act::Send(to, ask) => self.send(client_id(client), to, NetworkMessage::Ask(ask)),
            }
        }
    }

    /// The first alarm of a client goes off.
    pub(super) fn wake_client(&mut self, client: u8) {
        let (_, alarm) = self.clients[usize::from(client)].first_alarm();
        if let Some(NextEvent { name, .. }) = self.executor_event(client_id(client)) {
            self.trace(client_id(client), TraceEventKind::Fired { event: name });
        }
        self.ring(client, alarm);
    }

    pub(super) fn ring(&mut self, client: u8, alarm: ClientTimer) {
        let (now_us, replicas) = (self.now_us(), self.replicas());
        self.with_cluster_client(client, |state, acts| state.wake(alarm, client, replicas, now_us, acts));
    }

    /// A request comes to a node, which submits it to its Raft client as an append in the epoch it is in.
    pub(super) fn take_request(&mut self, from: ReplicaId, to: ReplicaId, ask: Ask) {
        let (Some(client), Some(epoch)) =
            (client_number(from), self.raft_client(to).map(|it| it.replica().status().epoch))
        else {
            return;
        };
        let Ask { number, attempt, want, key, value } = ask;
        let call = Call { client, number, attempt };
        let by = u8::try_from(value).unwrap_or(u8::MAX);
        let asked = match want {
            ClientOperation::Set => {
                if let Some(task) = self.submit(to, UserRequest::Append { epoch, key, value, count: 1 }) {
                    self.desk.take_in(to, call, task);
                }
                return;
            }
            ClientOperation::Add { session } => RaftAsk::Add { session, number, key, by },
            ClientOperation::Read => RaftAsk::Read { key },
            ClientOperation::Register => RaftAsk::Register,
        };
        if let Some(ticket) = self.ask(to, asked) {
            self.desk.promise(to, call, ticket);
        }
    }

    /// Somebody asks a node, and is known by a ticket from then on. `None` if the node's queue is full.
    pub(super) fn ask(&mut self, replica: ReplicaId, ask: RaftAsk) -> Option<u32> {
        let ticket = self.desk.next_ticket();
        self.submit(replica, UserRequest::Ask { ticket, ask })?;
        if matches!(ask, RaftAsk::Read { .. }) {
            self.watch.read_asked(ticket, replica);
        }
        Some(ticket)
    }

    /// A node answers whoever has that ticket.
    pub(super) fn take_answer(&mut self, replica: ReplicaId, ticket: u32, answer: Answer) {
        let epoch = self.statuses[replica.index()].epoch;
        if let Answer::Done { offset, .. } = answer {
            self.watch.answered(ticket, offset, epoch, self.steps + 1);
        }
        let Some(call) = self.desk.redeem(ticket) else { return };
        let says = match answer {
            Answer::Done { offset, value } => ReplyStatus::Answered { offset, value },
            Answer::NotLeader { leader } => ReplyStatus::Declined { leader },
            Answer::Transferring { to } => ReplyStatus::HandsOver { to },
            Answer::Unknown => ReplyStatus::NoLonger,
            Answer::Expired => ReplyStatus::Expired,
        };
        let Call { client, number, attempt } = call;
        self.send(replica, client_id(client), NetworkMessage::Reply(Reply { number, attempt, says }));
    }

    /// An append of a client was carried out or refused.
    pub(super) fn note_request(&mut self, replica: ReplicaId, task: u64, result: Result<Option<u64>, RequestError>) {
        let Some(status) = self.status(replica) else { return };
        let carried_out = self.desk.carried_out(replica, task, status.epoch, result, status.leader);
        let Some((call, taken)) = carried_out else { return };
        match taken {
            Ok(taken) => {
                let Call { client, number, .. } = call;
                self.clients[usize::from(client)].note_taken(number, taken);
                self.trace(replica, TraceEventKind::Call(ClientNote::Taken { client, number, offset: taken.offset }));
            }
            Err(says) => self.reply(replica, call, says),
        }
    }

    pub(super) fn reply(&mut self, replica: ReplicaId, call: Call, says: ReplyStatus) {
        let Call { client, number, attempt } = call;
        let note = match says {
            ReplyStatus::Committed { offset } => ClientNote::Committed { client, number, offset },
            ReplyStatus::Declined { leader } => ClientNote::Declined { client, number, leader },
            ReplyStatus::Full => ClientNote::Full { client, number },
            // The Raft client says itself what it answers to the rest.
            _ => ClientNote::NoLonger { client, number },
        };
        self.trace(replica, TraceEventKind::Call(note));
        self.send(replica, client_id(client), NetworkMessage::Reply(Reply { number, attempt, says }));
    }

    /// Answers what a node can answer now.
    pub(super) fn answer_requests(&mut self, replica: ReplicaId) {
        let status = self.statuses[replica.index()];
        for (call, says) in self.desk.answers(replica, &status) {
            self.reply(replica, call, says);
        }
    }

    #[inline]
    pub(super) fn send(&mut self, from: ReplicaId, to: ReplicaId, mail: NetworkMessage) {
        if self.is_timed() { self.send_after_work(from, to, mail) } else { self.transmit(from, to, mail) }
    }

    pub(super) fn transmit(&mut self, from: ReplicaId, to: ReplicaId, mail: NetworkMessage) {
        let now_us = self.time.now_us();
        let summary = mail.summary();
        self.sent[summary.traffic() as usize] += 1;
        let out = &mut self.scratch.encoder;
        out.bytes([1, from.0, to.0]);
        out.u64(now_us);
        mail.encode(out);
        let sent = self.network.send(from, to, mail, now_us);
        self.trace(from, TraceEventKind::Sent { to, number: sent.number, at_us: sent.at_us, fate: sent.fate, summary });
    }

    /// Asks a running client for something; gives the number of the task.
    pub(super) fn submit(&mut self, replica: ReplicaId, request: UserRequest) -> Option<u64> {
        if self.is_timed() && !self.admits(replica, None) {
            return None;
        }
        // The executor of a running client of a simulation is open and has room.
        self.with_raft_client(replica, |client, _| client.submit(request).ok().map(|task| task.number)).flatten()
    }
}
