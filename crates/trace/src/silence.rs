//! Finds the periods in which a server logs nothing at all, about Raft or anything else.
//!
//! A healthy leader may log nothing about Raft for months, so its other lines are the only sign that it still runs. A
//! silence proves nothing: the server may be dead, frozen or idle, or its log may have been cut.

use crate::format::Format;
use crate::line::Event;
use crate::timestamp::Stamp;
use raftwerk_engine::raft::ReplicaId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// A shorter gap between two lines is no silence. Servers complain about an unreachable peer more often than this.
pub(crate) const SILENCE_MIN_MS: u64 = 10_000;

/// What a server logged between one statement about Raft and the next. Times count from the first of them, so that
/// they stay valid when the clocks of the files are aligned.
#[derive(Debug, Default)]
pub(crate) struct Aftermath {
    gaps_us: Vec<Range<u64>>,
    /// The time of the last line, if the server's output ends here.
    end_us: u64,
}

/// By the statement's line number.
pub(crate) type Aftermaths = BTreeMap<u32, Aftermath>;

/// Collects the [`Aftermaths`] of one process while its file is read.
#[derive(Debug, Default)]
pub(crate) struct SilenceRecorder {
    /// The line number and the time of the latest statement.
    statement: Option<(u32, Stamp)>,
    pub aftermaths: Aftermaths,
}

impl SilenceRecorder {
    pub(crate) const fn record_statement(&mut self, line: u32, time: Stamp) {
        self.statement = Some((line, time));
    }

    /// The latest statement's line number, and the time since it.
    fn since_statement_us(&self, time: Option<Stamp>) -> Option<(u32, u64)> {
        let ((line, statement_time), time) = self.statement.zip(time)?;
        let elapsed_us = u64::try_from(time.local_us.checked_sub(statement_time.local_us)?).ok()?;
        (time.scale == statement_time.scale).then_some((line, elapsed_us))
    }

    pub(crate) fn record_gap(&mut self, from: Option<Stamp>, to: Option<Stamp>) {
        if let Some(((line, from_us), (_, to_us))) = self.since_statement_us(from).zip(self.since_statement_us(to)) {
            self.aftermaths.entry(line).or_default().gaps_us.push(from_us..to_us);
        }
    }

    pub(crate) fn record_end(&mut self, time: Option<Stamp>) {
        if let Some((line, end_us)) = self.since_statement_us(time) {
            self.aftermaths.entry(line).or_default().end_us = end_us;
        }
        self.statement = None;
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct NodeOutput {
    /// From its first event to its last line.
    span_us: Range<u64>,
    /// In order.
    gaps_us: Vec<Range<u64>>,
}

/// When each node of a trace logged nothing. A node without lines is always silent.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Silences {
    output_by_node: Vec<Option<NodeOutput>>,
}

impl Silences {
    pub(crate) fn new(format: Format, node_count: usize, events: &[Event], aftermaths: &Aftermaths) -> Self {
        let mut output_by_node = vec![None; node_count];
        for &Event { node, line, at_us, .. } in events {
            // A user's own program may print only its changes of state, so it does not count as silent in between.
            let span_us = if format.is_known_system() { at_us..at_us } else { 0..u64::MAX };
            let output = output_by_node[node.index()].get_or_insert(NodeOutput { span_us, gaps_us: Vec::new() });
            output.span_us.end = output.span_us.end.max(at_us);
            if let Some(Aftermath { gaps_us, end_us }) = aftermaths.get(&line) {
                output.gaps_us.extend(gaps_us.iter().map(|gap_us| at_us + gap_us.start..at_us + gap_us.end));
                output.span_us.end = output.span_us.end.max(at_us + end_us);
            }
        }
        output_by_node.iter_mut().flatten().for_each(|output| output.gaps_us.sort_by_key(|gap_us| gap_us.start));
        Self { output_by_node }
    }

    /// The time of the node's last line.
    pub(crate) fn log_end_us(&self, node: ReplicaId) -> Option<u64> {
        Some(self.output_by_node[node.index()].as_ref()?.span_us.end)
    }

    /// The start of the gap in the node's log that contains this time.
    pub(crate) fn gap_start_us(&self, node: ReplicaId, at_us: u64) -> Option<u64> {
        let gaps_us = &self.output_by_node[node.index()].as_ref()?.gaps_us;
        let gap_us = gaps_us[..gaps_us.partition_point(|gap_us| gap_us.start < at_us)].last()?;
        (at_us < gap_us.end).then_some(gap_us.start)
    }

    pub(crate) fn is_silent(&self, node: ReplicaId, at_us: u64) -> bool {
        let Some(NodeOutput { span_us, .. }) = &self.output_by_node[node.index()] else { return true };
        !(span_us.start..=span_us.end).contains(&at_us) || self.gap_start_us(node, at_us).is_some()
    }
}
