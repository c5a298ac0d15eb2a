//! Recognises the output of the [recorder](crate#terms) by what its lines say, however their times and keys are written.
//!
//! The recorder prints the start of each node and then a request, whose id is the number of its own line: after three
//! starts, it is 4. None of its lines shows a node's state. Any other trace is read line by line, with nothing ignored.

use crate::format::Format;
use crate::line::EventKind;
use crate::parsed_line::ParsedLine;
use crate::readers::Reading;
use std::collections::{BTreeMap, BTreeSet};

/// Whether the recorder could have printed this: a start, a stop or a message with an id, and nothing about the state.
pub(crate) fn is_recordable(reading: &Reading) -> bool {
    let ParsedLine { event_kind, call, role, term, vote, leader, commit, last, last_term, log, voters, .. } =
        &reading.parsed_line;
    let shows_state = role.is_some()
        || term.or(*last_term).is_some()
        || commit.or(*last).is_some()
        || vote.is_some()
        || leader.is_some()
        || log.is_some()
        || voters.is_some();
    reading.format == Format::Lines
        && !shows_state
        && (call.is_some() || matches!(event_kind, EventKind::Start | EventKind::Stop))
}

/// Watches the [recordable](is_recordable) lines of one test run for the opening of a recording.
#[derive(Debug, Default)]
pub(crate) struct Opening {
    started_nodes_by_group: BTreeMap<String, BTreeSet<String>>,
    /// Whether a message has followed the starts.
    is_over: bool,
}

impl Opening {
    /// Takes the next line, and returns whether it is the first request of a recording.
    pub(crate) fn is_completed_by(&mut self, Reading { group, parsed_line, .. }: &Reading) -> bool {
        if parsed_line.event_kind == EventKind::Start {
            self.started_nodes_by_group.entry(group.clone()).or_default().insert(parsed_line.node.clone());
        }
        let (Some(call), Some(started_nodes)) = (parsed_line.call, self.started_nodes_by_group.get(group)) else {
            return false;
        };
        let is_first_message = !std::mem::replace(&mut self.is_over, true);
        let is_request = matches!(&parsed_line.event_kind, EventKind::Send(message) if !message.is_answer);
        is_first_message && is_request && started_nodes.len() > 1 && call.id as usize == started_nodes.len() + 1
    }
}
