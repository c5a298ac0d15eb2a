//! Selects the [inputs](Input) of an event that a text mentions. Nearly every event has only one.

use crate::explain::change;
use crate::sim::{Command, EventName, Input, InputSource, TraceEvent, TraceEventKind, inputs_of};

/// A callout or the name of a step mentions at most this many inputs. The event's full sentence has them all.
pub const SHORT_TEXT_INPUTS_MAX: usize = 4;

/// Whether an input has changed a role, a vote, a log or a commit index.
pub fn is_notable(trace: &[TraceEvent]) -> bool {
    change(trace, /* is_commit */ true).is_some()
}

/// Omits leftover work that has only sent messages, unless the event did nothing else.
pub fn told_inputs(trace: &[TraceEvent]) -> Vec<Input> {
    let is_told = |input: &Input| {
        let mut kinds = input.events.iter().map(|event| event.kind);
        input.source != InputSource::Other
            || !kinds.all(|kind| {
                matches!(kind, TraceEventKind::Fired { .. } | TraceEventKind::Task { .. } | TraceEventKind::Sent { .. })
            })
    };
    let mut inputs = inputs_of(trace);
    if inputs.len() > 1 {
        inputs.retain(is_told);
    }
    inputs
}

/// Omits the user's command to deliver a message, so that the delivery reads like any other.
pub fn as_if_scheduled(trace: &[TraceEvent]) -> &[TraceEvent] {
    match trace.split_first() {
        Some((first, rest))
            if matches!(first.kind, TraceEventKind::Command(Command::RunNow { event: EventName::Delivery { .. } })) =>
        {
            rest
        }
        _ => trace,
    }
}

/// The first input whose trace contains something. A step that lacks it is not divided, which keeps a search fast.
pub fn input_that(trace: &[TraceEvent], contains: impl Fn(&[TraceEvent]) -> bool) -> Option<Input> {
    contains(trace).then(|| inputs_of(trace))?.into_iter().find(|input| contains(&input.events))
}
