//! Replays the run in the other [`ExecutorMode`], so that the *Executor* panel can compare one repeated poll task with
//! separate tasks. The second simulation is the [`Mirror`].
//!
//! The modes do not take the same number of steps: a self-rescheduling poll can wake up with nothing to do. The mirror
//! therefore follows the run's events by time, node and name, not by position.

use super::history::HISTORY_EVENTS_MAX;
use super::queues::ExecutorSnapshot;
use crate::raft::ExecutorMode;
use crate::session::Session;
use crate::sim::{Command, Digests, EventName, NextEvent, Placed, Sim, TraceEvent, TraceEventKind};

/// The longest run that is mirrored, in events. Stepping back replays the mirror from the start.
pub const EVENTS_MAX: u64 = 100_000;

/// A second simulation of the same run, in the other executor mode.
#[derive(Clone, Debug)]
pub struct Mirror {
    /// Stays one event behind the original run, because the user may have run only some tasks of the current event.
    sim: Sim,
    /// The position in the original run that `sim` has reached, and the hashes of the run there. The hashes change if
    /// the user rewinds and acts differently.
    synced_to: (u64, Option<Digests>),
    /// The recent trace events of `sim`.
    history: Vec<TraceEvent>,
}

/// Advances the mirror through a step of the original run, and appends to `trace`. A
/// `task_limit` above 0 stops after that many of the event's tasks.
fn mirror_step(sim: &mut Sim, step: &[TraceEvent], task_limit: u32, trace: &mut Vec<TraceEvent>) {
    let Some(cause) = step.first() else { return };
    let is_delivery = |next_event: &NextEvent| matches!(next_event.name, EventName::Delivery { .. });
    // The mirror must run every event that is not later than `cause`. Simultaneous events are ordered by node, and at
    // one node, timers and tasks precede deliveries. A command precedes them all.
    let is_due = |next_event: &NextEvent| match cause.kind {
        _ if next_event.at_us != cause.at_us => next_event.at_us < cause.at_us,
        TraceEventKind::Command(_) => false,
        TraceEventKind::Delivered { .. } => next_event.replica <= cause.replica,
        _ => next_event.replica <= cause.replica && !is_delivery(next_event),
    };
    while let Some(next_event) = sim.next_event().filter(is_due) {
        let is_counterpart = (next_event.at_us, next_event.replica) == (cause.at_us, cause.replica)
            && is_delivery(&next_event) == matches!(cause.kind, TraceEventKind::Delivered { .. });
        if is_counterpart && task_limit > 0 {
            let step = sim.steps();
            // `tasks_into` counts the tasks that have run in the unfinished event.
            while sim.steps() == step && sim.tasks_into() < task_limit && sim.step_task() {}
        } else {
            sim.step();
        }
        trace.extend_from_slice(sim.last_step());
        if is_counterpart {
            break;
        }
    }
    if let TraceEventKind::Command(command) = cause.kind
        && let Some(command) = mirrored_command(sim, command)
        && sim.perform(Placed::manual(sim.steps(), cause.at_us, command)).is_ok()
    {
        trace.extend_from_slice(sim.last_step());
    }
}

/// The same command for the mirror. Task numbers mean nothing there, so failing a task fails the node's next one, and
/// other commands that name a task have no counterpart.
fn mirrored_command(sim: &Sim, command: Command) -> Option<Command> {
    match command {
        Command::Cancel { .. } | Command::RunNow { event: EventName::Task { .. } } => None,
        Command::FailTask { replica, .. } => {
            let &(_, task_number, _) = sim.raft_client(replica)?.queue().first()?;
            Some(Command::FailTask { replica, number: task_number.try_into().ok()? })
        }
        _ => Some(command),
    }
}

impl Mirror {
    #[must_use]
    pub fn new(session: &Session) -> Self {
        let mut settings = session.sim().settings().clone();
        settings.replicas = session.base().replicas;
        settings.client.mode = match settings.client.mode {
            ExecutorMode::SeparateEvents => ExecutorMode::OnePoll,
            ExecutorMode::OnePoll => ExecutorMode::SeparateEvents,
        };
        Self {
            sim: Sim::with_extensions(settings, session.sim().extensions().clone()),
            synced_to: (0, None),
            history: Vec::new(),
        }
    }

    /// Advances the mirror to the session's current event. Returns its executors, and whether the modes have reached
    /// different states, as they can after tasks were reordered or cancelled by hand. `None` beyond [`EVENTS_MAX`].
    pub(crate) fn catch_up(&mut self, session: &Session) -> Option<(ExecutorSnapshot, bool)> {
        // `begun` is the number of the current event, even if that is unfinished.
        if session.begun() > EVENTS_MAX {
            return None;
        }
        let previous_step = session.begun().saturating_sub(1);
        let digests_after = |step: u64| session.after_step(step).map(|sim| sim.digests());
        let (synced_step, synced_digests) = self.synced_to;
        if synced_step > previous_step || digests_after(synced_step) != synced_digests {
            *self = Self::new(session);
        }
        session.visit_traces(self.synced_to.0 + 1, previous_step, &mut |_, original_step| {
            mirror_step(&mut self.sim, original_step, 0, &mut self.history);
            if self.history.len() > 2 * HISTORY_EVENTS_MAX {
                self.history.drain(..HISTORY_EVENTS_MAX);
            }
        });
        self.synced_to = (previous_step, digests_after(previous_step));

        // The current event runs on a copy, and only as far as it has in the original.
        let (mut mirror_sim, original_sim) = (self.sim.clone(), session.sim());
        let mut trace = Vec::new();
        if session.begun() > 0 {
            mirror_step(&mut mirror_sim, session.last_step(), original_sim.tasks_into(), &mut trace);
        }
        // In the middle of an event (`is_open`), a difference does not count as divergence.
        let is_same_state = original_sim.sent() == mirror_sim.sent()
            && original_sim.ids().all(|id| original_sim.status(id) == mirror_sim.status(id));
        let mut snapshot = ExecutorSnapshot::new(session, &mirror_sim, Some(&self.sim), &trace);
        snapshot.history = [&self.history[..], &trace].concat();
        Some((snapshot, !is_same_state && !session.is_open()))
    }
}
