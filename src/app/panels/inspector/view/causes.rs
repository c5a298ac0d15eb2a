//! The causal chain of a message.
//!
//! Its cause is the message whose delivery sent it, and so on back to a timer or a command. Its consequences are the
//! messages sent on its own delivery. Only events with retained traces are searched.
use crate::app::common::view::rpc::MessageId;
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};

/// The role of a message in a causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The selected message itself.
    Pinned,
    /// A message that led to it.
    Cause,
    /// A message that followed from it.
    Consequence,
}

/// The causal chain of one message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Thread {
    /// The selected message.
    pub pinned: Option<MessageId>,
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
fn trigger(trace: &[TraceEvent]) -> Option<MessageId> {
    trace.iter().find_map(|event| match event.what {
        TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number)),
        _ => None,
    })
}

fn sent(trace: &[TraceEvent]) -> impl Iterator<Item = MessageId> {
    trace.iter().filter_map(|event| match event.what {
        TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number)),
        _ => None,
    })
}

impl Thread {
    /// The causal chain of a message, within the retained traces.
    #[must_use]
    pub fn of(session: &Session, pinned: MessageId) -> Self {
        let position = session.begun();
        let mut chain = Self { pinned: Some(pinned), ..Self::default() };
        // Backwards: find the step that sent the message, and continue with the message delivered in that step.
        let mut wanted = pinned;
        for (step, trace) in session.recent().rev().filter(|&(step, _)| step <= position) {
            if sent(trace).any(|id| id == wanted) {
                chain.cause_steps.push(step);
                let Some(cause) = trigger(trace) else { break };
                chain.causes.push(cause);
                wanted = cause;
            }
        }
        // Forwards: whatever is sent on delivery of the message, or of one of its consequences, is a consequence.
        for (step, trace) in session.recent().take_while(|&(step, _)| step <= position) {
            let Some(id) = trigger(trace) else { continue };
            if id == pinned {
                chain.arrived = Some(step);
            }
            if (id == pinned || chain.consequences.contains(&id)) && chain.consequences.len() < CONSEQUENCES_MAX {
                chain.consequences.extend(sent(trace));
            }
        }
        chain
    }

    /// The role of a message in this chain; `None` if it is not part of it.
    #[must_use]
    pub fn part(&self, id: MessageId) -> Option<Part> {
        if self.pinned == Some(id) {
            Some(Part::Pinned)
        } else if self.causes.contains(&id) {
            Some(Part::Cause)
        } else if self.consequences.contains(&id) {
            Some(Part::Consequence)
        } else {
            None
        }
    }
}
