//! Finds the tasks that one node has run in a trace, and the message that each of them handled.

use crate::raft::{AnyKind, MessageSummary, ReplicaId, TaskKind};
use crate::report::rpc::MessageId;
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEvent, TraceEventKind, client_number};

/// About how many trace events are searched for the tasks that a node has run.
pub const HISTORY_EVENTS_MAX: usize = 4_000;

/// If an action interrupted the step that ends at `position`, the step's trace has only that action. This replays the
/// tasks that ran before it, and returns the cluster as the action found it.
pub fn interrupted_state(session: &Session, position: u64) -> Option<Sim> {
    let actions = session.commands();
    let action = actions[actions.binary_search_by_key(&position, |action| action.step + 1).ok()?];
    if action.tasks == 0 || position > session.position() {
        return None;
    }
    let mut sim = session.after_step(action.step)?;
    for _ in 0..action.tasks {
        sim.step_task();
    }
    Some(sim)
}

/// The run's recent trace events, up to its current moment.
pub fn recent_events(session: &Session) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    for (position, trace) in session.traces().rev().skip_while(|&(position, _)| position > session.begun()) {
        events.extend(trace.iter().rev());
        if let Some(sim) = interrupted_state(session, position) {
            events.extend(sim.last_step().iter().rev());
        }
        if events.len() >= HISTORY_EVENTS_MAX {
            break;
        }
    }
    events.reverse();
    events
}

/// A message from a peer that has reached the node.
#[derive(Clone, Copy)]
pub struct Arrival {
    pub id: MessageId,
    pub from: ReplicaId,
    pub summary: MessageSummary<AnyKind>,
    pub at_us: u64,
}

pub struct PastTask<'a> {
    pub node: ReplicaId,
    pub number: u64,
    pub kind: TaskKind,
    pub at_us: u64,
    pub message: Option<Arrival>,
    /// The event directly before the task. For a user's request, this is the command that gives the task its name.
    pub preceding_event: Option<TraceEvent>,
    /// The notes that the task made, and the messages that it sent.
    pub effects: &'a [TraceEvent],
}

#[derive(Default)]
pub struct NodeHistory<'a> {
    pub tasks: Vec<PastTask<'a>>,
    /// The messages that no task has handled yet, oldest first.
    unhandled: Vec<Arrival>,
}

const fn starts_other_work(event: &TraceEvent) -> bool {
    use TraceEventKind::{Command, Delivered, Fired, Task};
    matches!(event.kind, Task { .. } | Command(_) | Delivered { .. } | Fired { .. })
}

impl<'a> NodeHistory<'a> {
    pub fn read(node: ReplicaId, events: &'a [TraceEvent]) -> Self {
        let mut history = Self::default();
        for (index, event) in events.iter().enumerate() {
            let at_us = event.at_us;
            match event.kind {
                // A restarted node has a new executor.
                TraceEventKind::Command(Command::Restart { replica, .. }) if replica == node => {
                    history = Self::default();
                }
                _ if event.replica != node => {}
                TraceEventKind::Delivered { from, number, summary, is_wasted: false }
                    if client_number(from).is_none() =>
                {
                    history.unhandled.push(Arrival { id: (from, node, number), from, summary, at_us });
                }
                TraceEventKind::Task { number, kind, queued_for_us, .. } => {
                    let message = history.take_message(kind, at_us.saturating_sub(queued_for_us));
                    let is_unrelated =
                        |later: &TraceEvent| starts_other_work(later) || later.replica != node || later.at_us != at_us;
                    let effects = events[index + 1..].split(is_unrelated).next().unwrap_or_default();
                    let preceding_event = events[..index]
                        .iter()
                        .rfind(|earlier| !matches!(earlier.kind, TraceEventKind::Disk(_)))
                        .copied();
                    history.tasks.push(PastTask { node, number, kind, at_us, message, preceding_event, effects });
                }
                _ => {}
            }
        }
        history
    }

    /// Removes and returns the message for a task that was submitted at a time. A poll handles the oldest message.
    pub fn take_message(&mut self, kind: TaskKind, submitted_us: u64) -> Option<Arrival> {
        let is_for_task = |arrival: &Arrival| {
            kind == TaskKind::Poll || kind == TaskKind::Message(arrival.from) && arrival.at_us == submitted_us
        };
        let index = self.unhandled.iter().position(is_for_task)?;
        Some(self.unhandled.remove(index))
    }
}
