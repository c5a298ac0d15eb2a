//! The messages that wait for a node's work: incoming ones that it cannot handle yet, and outgoing ones that it may not
//! send yet.
//!
//! | Outgoing message | Sent |
//! |---|---|
//! | Any, while an epoch, a vote or an installed snapshot is unsynced | After the sync |
//! | The records that a KRaft leader serves as it appends them | At once, as in Kafka |
//! | Any other, from a task that blocks the executor | When the task's work ends |
//! | An acknowledgement of unsynced entries | After the sync |
//!
//! To stay in contact with the leader during a background sync, a follower acknowledges only its synced entries. It
//! does so when it responds to a heartbeat, or when its Fetch request has been withheld for the request's maximum wait.

use super::Sim;
use super::workload::Withheld;
use crate::executor::EventExecutor;
use crate::raft::{Form, ReplicaId};
use crate::sim::clients::NetworkMessage;
use crate::sim::extended_trace::{Extended, ExtendedNote};
use crate::sim::work::QUEUE_MAX;

impl Sim {
    /// Whether a node can accept a message, or a request if `from` is `None`. Traces any queueing or drop.
    #[cold]
    pub(super) fn admits(&mut self, id: ReplicaId, from: Option<ReplicaId>) -> bool {
        let Some((work, client)) = self.busy(id).zip(self.raft_client(id)) else { return true };
        let has_room = client.executor().pending() + client.inbox_len() < QUEUE_MAX as usize;
        let enters_inbox = has_room && from.is_some() && client.settings().form == Form::OnePoll;
        self.workloads[id.index()].has_backlog |= enters_inbox;
        let queued = ExtendedNote::TaskQueued { work: work.kind, from };
        self.note(id, if has_room { queued } else { ExtendedNote::QueueFull { limit: QUEUE_MAX } });
        has_room
    }

    /// Sends a message now, or withholds it.
    #[cold]
    pub(super) fn send_after_work(&mut self, from: ReplicaId, to: ReplicaId, message: NetworkMessage) {
        let Some(load) = self.workloads.get(from.index()) else { return self.transmit(from, to, message) };
        let (awaits_task, synced) = (load.busy().is_some(), &load.synced);
        let mut withheld = Withheld { to, message, write: 0, awaits_task, fallback: None };
        match &withheld.message {
            _ if load.barrier > synced.write => withheld.write = load.write,
            NetworkMessage::Peer(message) if message.serves_records() && load.has_just_written => {
                withheld.awaits_task = false;
            }
            NetworkMessage::Peer(message) if !load.is_synced() && message.acknowledged_end() > synced.end => {
                let wait_us = message.max_wait_us().or((!load.has_just_written).then_some(0));
                let partial = message.acknowledging(synced.disk.log(), synced.end).filter(|_| load.is_background());
                withheld.write = load.write;
                withheld.fallback = wait_us
                    .zip(partial)
                    .map(|(wait_us, it)| (self.now_us() + wait_us, synced.end, NetworkMessage::Peer(it)));
            }
            NetworkMessage::Peer(_) | NetworkMessage::Ask(_) | NetworkMessage::Reply(_) => {}
        }
        let Some(withheld) = self.send_if_free(from, withheld) else { return };
        if self.workloads[from.index()].withheld.len() >= QUEUE_MAX as usize {
            return self.note(from, ExtendedNote::QueueFull { limit: QUEUE_MAX });
        }
        self.workloads[from.index()].withheld.push(withheld);
        match self.scratch.extended.last_mut().map(|event| &mut event.what) {
            Some(Extended::Note(ExtendedNote::MessagesWithheld { messages })) => *messages += 1,
            _ => self.note(from, ExtendedNote::MessagesWithheld { messages: 1 }),
        }
        self.update_due(from);
    }

    /// Sends a message, or returns it if it still has to wait.
    fn send_if_free(&mut self, from: ReplicaId, mut withheld: Withheld) -> Option<Withheld> {
        let (now_us, load) = (self.now_us(), &self.workloads[from.index()]);
        let synced_write = load.synced.write;
        withheld.awaits_task &= load.busy().is_some();
        if let Some((_, end_offset, partial)) = withheld.fallback.take_if(|&mut (at_us, ..)| at_us <= now_us)
            && withheld.write > synced_write
        {
            (withheld.message, withheld.write) = (partial, 0);
            self.note(from, ExtendedNote::AcknowledgedSynced { end_offset });
        }
        if withheld.awaits_task || withheld.write > synced_write {
            return Some(withheld);
        }
        self.transmit(from, withheld.to, withheld.message);
        None
    }

    pub(super) fn release_withheld(&mut self, id: ReplicaId) {
        let all = std::mem::take(&mut self.workloads[id.index()].withheld);
        let count = all.len();
        let rest: Vec<Withheld> = all.into_iter().filter_map(|it| self.send_if_free(id, it)).collect();
        if let Ok(messages @ 1..) = u32::try_from(count - rest.len()) {
            self.note(id, ExtendedNote::MessagesReleased { messages });
        }
        self.workloads[id.index()].withheld = rest;
    }
}
