//! Retains the traces of the steps around the current position, so that the page can show what happened in
//! them without replaying the run.
use crate::sim::TraceEvent;

/// The number of trace events to retain. At twice this number, the oldest steps are dropped until at most this many
/// remain.
const TRACE_EVENTS_MAX: usize = 8_000;

/// The traces of the steps around the current position, concatenated in one list.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentTraces {
    events: Vec<TraceEvent>,
    /// For each step, its number (the position of the run after it) and the index of its first event in `events`.
    step_starts: Vec<(u64, usize)>,
}

impl RecentTraces {
    /// Stores the trace of a step, which may be incomplete. A step before the last stored one is already known, and is
    /// ignored.
    pub(super) fn put(&mut self, step: u64, trace: &[TraceEvent]) {
        match self.step_starts.last() {
            Some(&(last_step, _)) if step < last_step => return,
            // The user is going through this step task by task, or has interrupted it with a command. The new trace
            // replaces the stored one, as it does in a replay.
            Some(&(last_step, first_event_index)) if step == last_step => {
                self.step_starts.pop();
                self.events.truncate(first_event_index);
            }
            _ => {}
        }
        if self.events.len() >= 2 * TRACE_EVENTS_MAX {
            let dropped_step_count = self
                .step_starts
                .partition_point(|&(_, first_event_index)| first_event_index < self.events.len() - TRACE_EVENTS_MAX);
            let dropped_event_count = self
                .step_starts
                .get(dropped_step_count)
                .map_or(self.events.len(), |&(_, first_event_index)| first_event_index);
            self.step_starts.drain(..dropped_step_count);
            self.events.drain(..dropped_event_count);
            for (_, first_event_index) in &mut self.step_starts {
                *first_event_index -= dropped_event_count;
            }
        }
        self.step_starts.push((step, self.events.len()));
        self.events.extend_from_slice(trace);
    }

    /// Whether the traces of all steps after `from` and up to `to` are retained.
    pub(super) fn covers(&self, from: u64, to: u64) -> bool {
        let first_step = self.step_starts.first().map(|&(step, _)| step);
        let last_step = self.step_starts.last().map(|&(step, _)| step);
        from >= to || (first_step.is_some_and(|step| step <= from + 1) && last_step.is_some_and(|step| step >= to))
    }

    /// Discards the traces of the steps after a position.
    pub(super) fn truncate_after(&mut self, step: u64) {
        let kept_count = self.step_starts.partition_point(|&(stored_step, _)| stored_step <= step);
        if let Some(&(_, first_event_index)) = self.step_starts.get(kept_count) {
            self.events.truncate(first_event_index);
        }
        self.step_starts.truncate(kept_count);
    }

    fn nth(&self, index: usize) -> (u64, &[TraceEvent]) {
        let (step, first_event_index) = self.step_starts[index];
        let end_index = self.step_starts.get(index + 1).map_or(self.events.len(), |&(_, next_start)| next_start);
        (step, &self.events[first_event_index..end_index])
    }

    pub(super) fn get(&self, step: u64) -> Option<&[TraceEvent]> {
        let (_, trace) = self.nth(self.step_starts.binary_search_by_key(&step, |&(step, _)| step).ok()?);
        Some(trace)
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &[TraceEvent])> {
        (0..self.step_starts.len()).map(|index| self.nth(index))
    }
}
