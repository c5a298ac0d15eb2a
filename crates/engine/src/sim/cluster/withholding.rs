//! Delays a node's messages while it has [slow work](super::durations) in progress, such as a disk sync.
//!
//! The protocol code produces its messages instantly, but Raft requires state to be durable before a node responds.
//! This module therefore *withholds* an outgoing message until the work that it depends on has ended. The first
//! matching row applies:
//!
//! | Outgoing message | Sent |
//! |---|---|
//! | Any, while a new epoch (term), vote, KRaft leader id or installed snapshot is unsynced | After the sync |
//! | A KRaft leader's Fetch response with records that it has just appended | At once, as in Kafka |
//! | An acknowledgement of unsynced entries | After the sync |
//! | Any other, from a task whose work blocks the node | When that work ends |
//!
//! The last row also applies on top of the first and third. If the task that produced such a message has caused
//! blocking work, the message waits for both the sync and that work.
//!
//! During a long background sync, a leader would stop hearing from a follower whose acknowledgements are all withheld.
//! The follower therefore sends a *fallback*, which acknowledges only its synced entries. In Raft, the fallback is the
//! response to a heartbeat. In KRaft, a Fetch request is the acknowledgement, and the fallback replaces a Fetch that
//! has been withheld for its maximum wait (`max_wait_ms`).
//!
//! While a node is blocked, incoming messages wait in its task queue. [`QUEUE_MAX`] limits both that queue and the
//! number of withheld messages.

use super::Sim;
use super::workload::{Fallback, WithheldMessage};
use crate::executor::EventExecutor;
use crate::raft::{ExecutorMode, ReplicaId};
use crate::sim::clients::NetworkMessage;
use crate::sim::disk_note::DiskNote;
use crate::sim::trace::TraceEventKind;
use crate::sim::work::QUEUE_MAX;

impl Sim {
    /// Whether a node's queue can accept a message from the node `from` or, if that is `None`, a request from the
    /// user or a client. The queue can fill up only if work blocks the node. For such a node, the trace records
    /// whether the input is queued or dropped.
    #[cold]
    pub(super) fn has_queue_capacity(&mut self, id: ReplicaId, from: Option<ReplicaId>) -> bool {
        let Some((work, client)) = self.busy(id).zip(self.raft_client(id)) else { return true };
        let has_capacity = client.executor().pending() + client.inbox_len() < QUEUE_MAX as usize;
        // In `OnePoll` mode a message waits in an inbox instead of being a task, so the task queue does not show that
        // the message waited. `has_backlog` records the wait instead, for `must_end_step`.
        let enters_inbox = has_capacity && from.is_some() && client.settings().mode == ExecutorMode::OnePoll;
        self.workloads[id.index()].has_backlog |= enters_inbox;
        let queued = DiskNote::TaskQueued { work: work.kind, from };
        self.note(id, if has_capacity { queued } else { DiskNote::QueueFull { limit: QUEUE_MAX } });
        has_capacity
    }

    /// Sends a message now, or withholds it according to the table in the module documentation.
    #[cold]
    pub(super) fn send_or_withhold(&mut self, from: ReplicaId, to: ReplicaId, message: NetworkMessage) {
        // A client has no workload, and never waits.
        let Some(workload) = self.workloads.get(from.index()) else { return self.transmit(from, to, message) };
        let (waits_while_busy, synced) = (workload.busy().is_some(), &workload.synced);
        let mut withheld = WithheldMessage { to, message, awaited_write: 0, waits_while_busy, fallback: None };
        // The arms are the rows of the table, in the same order.
        match &withheld.message {
            _ if workload.barrier_write > synced.write => withheld.awaited_write = workload.last_write,
            NetworkMessage::Peer(message) if message.serves_records() && workload.has_just_written => {
                withheld.waits_while_busy = false;
            }
            NetworkMessage::Peer(message)
                if !workload.is_synced() && message.acknowledged_end() > synced.matching_end =>
            {
                // Choose the delay before the fallback is sent. For a Fetch request, it is the request's maximum wait.
                // For an AppendEntries response, it is 0 if the task wrote nothing, as with a heartbeat. If the task
                // did write, there is no fallback, and the response waits for the sync.
                let fallback_delay_us = message.max_wait_us().or((!workload.has_just_written).then_some(0));
                // Only a background sync has a fallback. During a blocking sync the node sends nothing.
                let partial = message
                    .limit_acknowledgement(synced.disk.log(), synced.matching_end)
                    .filter(|_| workload.is_background());
                withheld.awaited_write = workload.last_write;
                withheld.fallback = fallback_delay_us.zip(partial).map(|(fallback_delay_us, partial)| Fallback {
                    at_us: self.now_us() + fallback_delay_us,
                    end_offset: synced.matching_end,
                    message: NetworkMessage::Peer(partial),
                });
            }
            NetworkMessage::Peer(_) | NetworkMessage::Request(_) | NetworkMessage::Reply(_) => {}
        }
        let Some(withheld) = self.try_send_withheld(from, withheld) else { return };
        // The trace will lack this message. A task's reaction to a message is at the end of its outgoing messages.
        if self.scratch.effects.sends.len() < self.scratch.later_sends {
            self.scratch.later_sends -= 1;
        }
        if self.workloads[from.index()].withheld.len() >= QUEUE_MAX as usize {
            return self.note(from, DiskNote::QueueFull { limit: QUEUE_MAX });
        }
        self.workloads[from.index()].withheld.push(withheld);
        // Consecutive withheld messages share one note in the trace.
        let mut kinds = self.scratch.trace.iter_mut().map(|event| &mut event.kind);
        match kinds.rfind(|kind| matches!(kind, TraceEventKind::Disk(_))) {
            Some(TraceEventKind::Disk(DiskNote::MessagesWithheld { messages })) => *messages += 1,
            _ => self.note(from, DiskNote::MessagesWithheld { messages: 1 }),
        }
        self.refresh_due_time(from);
    }

    /// Sends a message if the work that it depends on has ended, and otherwise returns it. If its fallback is due and
    /// the sync has still not completed, the fallback replaces the message.
    fn try_send_withheld(&mut self, from: ReplicaId, mut withheld: WithheldMessage) -> Option<WithheldMessage> {
        let (now_us, workload) = (self.now_us(), &self.workloads[from.index()]);
        let synced_write = workload.synced.write;
        withheld.waits_while_busy &= workload.busy().is_some();
        if let Some(Fallback { end_offset, message: partial, .. }) =
            withheld.fallback.take_if(|fallback| fallback.at_us <= now_us)
            && withheld.awaited_write > synced_write
        {
            (withheld.message, withheld.awaited_write) = (partial, 0);
            self.note(from, DiskNote::AcknowledgedSynced { end_offset });
        }
        if withheld.waits_while_busy || withheld.awaited_write > synced_write {
            return Some(withheld);
        }
        self.transmit(from, withheld.to, withheld.message);
        None
    }

    /// Sends those of a node's withheld messages that no longer have to wait.
    pub(super) fn release_withheld(&mut self, id: ReplicaId) {
        let all = std::mem::take(&mut self.workloads[id.index()].withheld);
        let count = all.len();
        let still_waiting: Vec<WithheldMessage> =
            all.into_iter().filter_map(|withheld| self.try_send_withheld(id, withheld)).collect();
        if let Ok(messages @ 1..) = u32::try_from(count - still_waiting.len()) {
            self.note(id, DiskNote::MessagesReleased { messages });
        }
        self.workloads[id.index()].withheld = still_waiting;
    }
}
