//! Divides the trace of a step by *input*: the message, timer or request to which a node reacted.
//!
//! Nearly every step has one input. It has several if the node had other work due at the same instant, for example
//! when the user delivers a message just as a timer expires. Tasks do not divide such a step: one poll can handle both
//! a timer and a message, and the polls after a message only finish its work.
//!
//! Each input gets a trace that reads like that of an ordinary step, so explanations need no cases for mixed ones.

use super::clients::client_number;
use super::command::{Command, EventName};
use super::trace::{MessageInTask, TraceEvent, TraceEventKind, notes_of};
use crate::raft::{ReplicaId, TaskKind};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum InputSource {
    /// A message from this node.
    Message(ReplicaId),
    /// The timers that have expired. A replica handles them together.
    Timer,
    /// A request from the user or a client.
    Request,
    /// Anything else, such as a crash, or work left over from an earlier step.
    #[default]
    Other,
}

/// The part of a step that one input caused.
#[derive(Clone, Debug, Default)]
pub struct Input {
    pub source: InputSource,
    /// Whether the step is named after this input. The others happened to be due as well.
    pub is_trigger: bool,
    /// Its trace. The notes on disks concern the whole step, and are at the end of its last input.
    pub events: Vec<TraceEvent>,
    /// The number of stages before this input. A task is one stage, or two if it polls before it handles a message.
    pub(super) first_stage: usize,
    /// Whether it is known to have arrived before the step's trigger.
    has_waited: bool,
}

impl Input {
    fn is_empty(&self) -> bool {
        self.source == InputSource::Other && self.events.iter().all(is_task)
    }
}

const fn is_task(event: &TraceEvent) -> bool {
    matches!(event.kind, TraceEventKind::Task { .. })
}

const fn is_trigger(event: &TraceEvent) -> bool {
    matches!(event.kind, TraceEventKind::Command(_) | TraceEventKind::Delivered { .. } | TraceEventKind::Fired { .. })
}

/// The kind of input that a trigger gives to a node, if any.
fn source_of(trigger: &TraceEvent) -> Option<InputSource> {
    Some(match trigger.kind {
        TraceEventKind::Delivered { from, .. } if client_number(from).is_none() => InputSource::Message(from),
        TraceEventKind::Command(Command::RunNow { event: EventName::Timer { .. } }) => InputSource::Timer,
        TraceEventKind::Delivered { .. }
        | TraceEventKind::Command(
            Command::Append { .. }
            | Command::Ask { .. }
            | Command::ChangeMembers { .. }
            | Command::Resign { .. }
            | Command::Shutdown { .. }
            | Command::TakeSnapshot { .. }
            | Command::Transfer { .. }
            | Command::Upgrade { .. },
        ) => InputSource::Request,
        _ => return None,
    })
}

/// Separates the effects of a task's state poll from those of the message that the task handled next.
fn split_task(effects: &[TraceEvent], message: MessageInTask) -> (Vec<TraceEvent>, Vec<TraceEvent>) {
    let is_sent_to_node =
        |event: &TraceEvent| matches!(event.kind, TraceEventKind::Sent { to, .. } if client_number(to).is_none());
    let send_count = effects.iter().filter(|event| is_sent_to_node(event)).count();
    let (mut poll_notes, mut poll_sends) =
        (0..message.earlier_notes as usize, message.later_sends as usize..send_count);
    effects.iter().partition(|event| match event.kind {
        TraceEventKind::Note(_) => poll_notes.next().is_some(),
        _ => is_sent_to_node(event) && poll_sends.next().is_some(),
    })
}

/// Collects the inputs of a step, stage by stage.
#[derive(Default)]
struct Grouping {
    finished: Vec<Input>,
    current: Input,
    stage_count: usize,
}

impl Grouping {
    fn begin(&mut self, source: InputSource, has_waited: bool) {
        if !self.current.is_empty() {
            self.finished.push(std::mem::take(&mut self.current));
            self.current.first_stage = self.stage_count;
        }
        (self.current.source, self.current.has_waited) = (source, has_waited);
    }

    fn add_stage(&mut self, task: TraceEvent, effects: &[TraceEvent]) {
        self.current.events.push(task);
        self.current.events.extend(effects.iter().filter(|event| !is_trigger(event)));
        self.stage_count += 1;
    }

    /// A poll continues the current input, unless it finds an expired timer.
    fn add_poll(&mut self, task: TraceEvent, effects: &[TraceEvent]) {
        // A timer without a delay only continues the work of the input that armed it.
        let is_timer_task =
            matches!(task.kind, TraceEventKind::Task { kind: TaskKind::Timer(_), queued_for_us: 1.., .. });
        let is_timeout = notes_of(effects).any(|note| is_timer_task || note.is_timeout());
        if is_timeout && self.current.source != InputSource::Timer {
            self.begin(InputSource::Timer, false);
        }
        self.add_stage(task, effects);
    }

    fn add_tasks(&mut self, trace: &[TraceEvent]) {
        for (index, &task) in trace.iter().enumerate() {
            let TraceEventKind::Task { number, kind, queued_for_us, message: located_message } = task.kind else {
                continue;
            };
            let (earlier, later) = (&trace[..index], &trace[index + 1..]);
            let effects = later.split(is_task).next().unwrap_or_default();
            let source = match (located_message, kind, earlier.last().and_then(source_of)) {
                (Some(MessageInTask { from, .. }), ..)
                | (_, TaskKind::Message(from), _)
                | (_, TaskKind::Poll, Some(InputSource::Message(from))) => InputSource::Message(from),
                (_, TaskKind::Request, _) => InputSource::Request,
                _ => {
                    self.add_poll(task, effects);
                    continue;
                }
            };
            let halves =
                located_message.filter(|message| message.follows_poll).map(|message| split_task(effects, message));
            if let Some((poll_effects, _)) = &halves {
                let kind = TraceEventKind::Task { number, kind: TaskKind::PollState, queued_for_us, message: None };
                self.add_poll(TraceEvent { kind, ..task }, poll_effects);
            }
            let has_waited = located_message.is_some_and(|message| message.has_waited) || later.iter().any(is_trigger);
            self.begin(source, has_waited);
            self.add_stage(task, halves.as_ref().map_or(effects, |(_, message_effects)| message_effects));
        }
    }
}

/// A step's inputs, in the order in which they were handled. There is at least one.
#[must_use]
pub fn inputs_of(trace: &[TraceEvent]) -> Vec<Input> {
    let (disk_notes, events): (Vec<TraceEvent>, Vec<TraceEvent>) =
        trace.iter().partition(|event| matches!(event.kind, TraceEventKind::Disk(_)));
    let mut grouping = Grouping::default();
    let before_tasks = events.iter().take_while(|event| !is_task(event));
    grouping.current.events.extend(before_tasks.filter(|event| !is_trigger(event)));
    grouping.add_tasks(&events);
    let trigger = events.iter().rfind(|event| is_trigger(event));
    let is_own = |input: &Input| Some(input.source) == trigger.and_then(source_of) && !input.has_waited;
    let is_delivery = trigger.is_some_and(|event| matches!(event.kind, TraceEventKind::Delivered { .. }));
    // The delivered message may still be in the queue, for example because an earlier input has started a sync.
    let is_still_queued =
        is_delivery && grouping.stage_count > 0 && !grouping.finished.iter().chain([&grouping.current]).any(is_own);
    if is_still_queued {
        grouping.begin(InputSource::Other, false);
    }
    let Grouping { finished: mut inputs, current, .. } = grouping;
    let last_index = inputs.len();
    inputs.push(current);
    let own_index = if is_still_queued { last_index } else { inputs.iter().rposition(is_own).unwrap_or(0) };
    inputs[own_index].is_trigger = true;
    // A command that makes a task fail is told together with the failure.
    let fails_task =
        trigger.is_some_and(|event| matches!(event.kind, TraceEventKind::Command(Command::FailTask { .. })));
    let told_index = if fails_task { last_index } else { own_index };
    inputs[told_index].events.splice(..0, events.iter().copied().filter(is_trigger));
    inputs[last_index].events.extend(disk_notes);
    inputs
}
