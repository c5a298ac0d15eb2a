//! Records where each [input](crate::sim::Input) of a step begins, and recovers the states between the inputs.
//!
//! A run keeps no state from within a step. To explain a step with several inputs, a caller repeats it on a copy.

use super::{Member, Sim, Stage};
use crate::raft::checks::{Check, record, recorded_count};
use crate::raft::{CompletedTask, Replica, ReplicaId, TaskKind};
use crate::sim::inputs::{Input, InputSource, inputs_of};
use crate::sim::trace::{MessageInTask, TraceEvent, TraceEventKind};

/// One input of a step, presented as if it were a step of its own.
#[derive(Debug)]
pub struct HandledInput {
    pub source: InputSource,
    /// See [`Input::is_trigger`].
    pub is_trigger: bool,
    pub before: Sim,
    /// Its [trace](Sim::last_step) covers only this input.
    pub after: Sim,
    pub checks: Vec<Check>,
}

fn count_in_task(count: usize) -> u32 {
    count.try_into().expect("a task has few effects")
}

impl Sim {
    /// Calls `run_step` on a copy of the cluster, and returns each input of that step with the states around it.
    #[must_use]
    pub fn replay_by_input(&self, run_step: &dyn Fn(&mut Self)) -> Vec<HandledInput> {
        let replay = |stages| {
            let mut sim = self.clone();
            sim.scratch.stages = stages;
            let ((), checks) = record(|| run_step(&mut sim));
            (sim, checks)
        };
        let (after, checks) = replay(None);
        let inputs = inputs_of(after.last_step());
        // Copying the cluster after each task is costly, so the usual step does without.
        if let [Input { source, is_trigger, .. }] = inputs[..] {
            return vec![HandledInput { source, is_trigger, before: self.clone(), after, checks }];
        }
        let (with_stages, _) = replay(Some(vec![Stage { sim: self.clone(), check_count: 0 }]));
        let (stages, end) =
            (with_stages.scratch.stages.unwrap_or_default(), Stage { sim: after, check_count: checks.len() });
        let boundaries: Vec<&Stage> = inputs.iter().map(|input| &stages[input.first_stage]).chain([&end]).collect();
        let with_states = |(input, [start, end]): (Input, &[&Stage; 2])| {
            let mut after = end.sim.clone();
            after.scratch.trace = input.events;
            let checks = checks[start.check_count..end.check_count].to_vec();
            HandledInput {
                source: input.source,
                is_trigger: input.is_trigger,
                before: start.sim.clone(),
                after,
                checks,
            }
        };
        inputs.into_iter().zip(boundaries.windows(2).filter_map(<[_]>::first_chunk)).map(with_states).collect()
    }

    #[cold]
    pub(super) fn keep_stage(&mut self) {
        let stage = Stage { sim: self.clone(), check_count: recorded_count() };
        self.scratch.stages.get_or_insert_default().push(stage);
    }

    /// Finds the message that a task has handled, unless the trace shows it anyway. The task's effects must still be
    /// in their buffer.
    #[inline]
    pub(super) fn locate_message(&mut self, id: ReplicaId, task: CompletedTask) -> Option<MessageInTask> {
        let Member::Up(driver) = &mut self.members[id.index()] else { return None };
        let message = driver.client_mut().handled_message.take()?;
        let is_arrival =
            |event: &TraceEvent| matches!(event.kind, TraceEventKind::Delivered { from, .. } if from == message.from);
        // A message that has arrived in this step is the last one in the queue.
        let has_waited = driver.client().has_queued_message() || !self.scratch.trace.iter().any(is_arrival);
        let follows_poll = message.earlier_notes + message.earlier_sends > 0;
        let last_event = self.scratch.trace.iter().rfind(|event| !matches!(event.kind, TraceEventKind::Disk(_)));
        let is_evident = task.kind != TaskKind::Poll || last_event.is_some_and(is_arrival);
        if is_evident && !has_waited && !follows_poll {
            return None;
        }
        if let Some((replica, check_count)) = message.earlier_state.filter(|_| self.scratch.stages.is_some()) {
            let mut sim = self.clone();
            sim.statuses[id.index()] = replica.status();
            sim.with_raft_client(id, |client, _| *client.replica_mut().0 = *replica);
            self.scratch.stages.get_or_insert_default().push(Stage { sim, check_count });
        }
        let later_sends = self.scratch.effects.sends.len() - message.earlier_sends;
        self.scratch.later_sends = later_sends;
        let [earlier_notes, later_sends] = [message.earlier_notes, later_sends].map(count_in_task);
        Some(MessageInTask { from: message.from, has_waited, follows_poll, earlier_notes, later_sends })
    }

    /// Adds a located message to its task in the trace, once it is known which of the task's messages are withheld.
    #[cold]
    pub(super) fn trace_message(&mut self, message: MessageInTask) {
        let later_sends = count_in_task(std::mem::take(&mut self.scratch.later_sends));
        let last_task_message = self.scratch.trace.iter_mut().rev().find_map(|event| match &mut event.kind {
            TraceEventKind::Task { message, .. } => Some(message),
            _ => None,
        });
        if let Some(task_message) = last_task_message {
            *task_message = Some(MessageInTask { later_sends, ..message });
        }
    }
}
