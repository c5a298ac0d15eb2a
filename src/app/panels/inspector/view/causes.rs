//! The causal chain of a message.
//!
//! Its cause is the message whose delivery sent it, and so on back to a timer or a command. Its consequences are the
//! messages sent on its own delivery. Only events with retained traces are searched.
use crate::report::inputs::input_that;
use crate::report::rpc::MessageId;
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};

/// The causal chain of one message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Thread {
    /// The messages that led to it, the nearest first.
    pub causes: Vec<MessageId>,
    /// The messages that followed from it, in order.
    pub consequences: Vec<MessageId>,
    /// The positions after the steps in which the selected message and its causes were sent, the nearest first.
    pub cause_steps: Vec<u64>,
    /// The position after the step in which the selected message was delivered.
    pub arrived: Option<u64>,
}

/// No further consequences are collected once a chain has this many.
const CONSEQUENCES_MAX: usize = 300;

/// The message whose delivery caused a step, if there is one.
fn delivered_message(trace: &[TraceEvent]) -> Option<MessageId> {
    trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number)),
        _ => None,
    })
}

fn sent_messages(trace: &[TraceEvent]) -> impl Iterator<Item = MessageId> {
    trace.iter().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number)),
        _ => None,
    })
}

impl Thread {
    /// The causal chain of a message, within the retained traces.
    #[must_use]
    pub fn of(session: &Session, selected_message: MessageId) -> Self {
        let position = session.begun();
        let mut causal_chain = Self::default();
        // Backwards: find the input that sent the message, and continue with that input if it is a delivery.
        let mut earliest_message = selected_message;
        for (step, trace) in session.traces().rev().filter(|&(step, _)| step <= position) {
            if let Some(input) = input_that(trace, |events| sent_messages(events).any(|id| id == earliest_message)) {
                causal_chain.cause_steps.push(step);
                let Some(cause) = delivered_message(&input.events) else { break };
                causal_chain.causes.push(cause);
                earliest_message = cause;
            }
        }
        // Forwards: whatever is sent on delivery of the message, or of one of its consequences, is a consequence.
        for (step, trace) in session.traces().take_while(|&(step, _)| step <= position) {
            let Some(message_id) = delivered_message(trace) else { continue };
            if message_id == selected_message {
                causal_chain.arrived = Some(step);
            }
            if (message_id == selected_message || causal_chain.consequences.contains(&message_id))
                && causal_chain.consequences.len() < CONSEQUENCES_MAX
                && let Some(input) = input_that(trace, |events| delivered_message(events).is_some())
            {
                causal_chain.consequences.extend(sent_messages(&input.events));
            }
        }
        causal_chain
    }
}
