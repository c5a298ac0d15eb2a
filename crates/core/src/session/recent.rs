//! Retains the [traces](StepTrace) of the steps around the current position, so that the page can show what happened in
//! them without replaying the run.
use crate::sim::{ExtendedEvent, StepTrace, TraceEvent};
use std::collections::BTreeMap;

/// The number of trace events to retain. At twice this number, the oldest steps are dropped until at most this many
/// remain.
const TRACE_EVENTS_MAX: usize = 8_000;

/// The traces of the steps around the current position, concatenated in one list.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentTraces {
    events: Vec<TraceEvent>,
    /// For each step, its number (the position of the run after it) and the index of its first event in `events`.
    steps: Vec<(u64, usize)>,
    /// The second part of each trace, by position: the events for which [`TraceEvent`] has no variant. Few steps have
    /// any.
    extended: BTreeMap<u64, Vec<ExtendedEvent>>,
}

impl RecentTraces {
    /// Stores the trace of a step, which may be incomplete. A step before the last stored one is already known, and is
    /// ignored.
    pub(super) fn put(&mut self, step: u64, trace: StepTrace<'_>) {
        if !trace.extended.is_empty() && self.steps.last().is_none_or(|&(last, _)| last <= step) {
            self.extended.insert(step, trace.extended.to_vec());
        }
        let trace = trace.events;
        if let Some(&(last, start)) = self.steps.last() {
            if step < last {
                return;
            }
            if step == last {
                // The user is going through this step task by task. Its trace normally grows, and replaces the stored
                // one. If it is shorter, a command has interrupted the step and begun a new trace, which is appended.
                if trace.len() >= self.events.len() - start {
                    self.events.truncate(start);
                }
                self.events.extend_from_slice(trace);
                return;
            }
        }
        if self.events.len() >= 2 * TRACE_EVENTS_MAX {
            let first_kept = self.steps.partition_point(|&(_, start)| start < self.events.len() - TRACE_EVENTS_MAX);
            let dropped_events = self.steps.get(first_kept).map_or(self.events.len(), |&(_, start)| start);
            self.steps.drain(..first_kept);
            self.extended = self.extended.split_off(&self.steps.first().map_or(step, |&(first, _)| first));
            self.events.drain(..dropped_events);
            for (_, start) in &mut self.steps {
                *start -= dropped_events;
            }
        }
        self.steps.push((step, self.events.len()));
        self.events.extend_from_slice(trace);
    }

    /// Whether the traces of all steps after `from` and up to `to` are retained.
    pub(super) fn covers(&self, from: u64, to: u64) -> bool {
        let first = self.steps.first().map(|&(step, _)| step);
        let last = self.steps.last().map(|&(step, _)| step);
        from >= to || (first.is_some_and(|step| step <= from + 1) && last.is_some_and(|step| step >= to))
    }

    /// Discards the traces of the steps after a position.
    pub(super) fn truncate_after(&mut self, step: u64) {
        let kept = self.steps.partition_point(|&(stored_step, _)| stored_step <= step);
        if let Some(&(_, start)) = self.steps.get(kept) {
            self.events.truncate(start);
        }
        self.steps.truncate(kept);
        self.extended.retain(|&stored_step, _| stored_step <= step);
    }

    fn nth(&self, index: usize) -> (u64, StepTrace<'_>) {
        let (step, start) = self.steps[index];
        let end = self.steps.get(index + 1).map_or(self.events.len(), |&(_, next)| next);
        (step, StepTrace::new(&self.events[start..end], self.extended.get(&step).map_or(&[], Vec::as_slice)))
    }

    pub(super) fn get(&self, step: u64) -> Option<StepTrace<'_>> {
        let (_, trace) = self.nth(self.steps.binary_search_by_key(&step, |&(step, _)| step).ok()?);
        Some(trace)
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, StepTrace<'_>)> {
        (0..self.steps.len()).map(|index| self.nth(index))
    }
}
