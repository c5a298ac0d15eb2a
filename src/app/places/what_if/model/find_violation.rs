//! The state of *Find a violation*. The worker plays random runs until one meets a condition, such as two leaders, and
//! then shrinks that run to the actions that matter. This file builds the worker's tasks, and follows its reports.

use crate::app::common::model::worker::{Counterexample, Job, Report, Task};
use crate::raft::RuleChange;
use crate::report::search_target::SearchTarget;
use crate::scenario::Run;

/// The search options.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchOptions {
    pub target: SearchTarget,
    /// The name of the rule to disable or change during the search, such as `one_vote`.
    pub rule_change: Option<RuleChange>,
    /// Whether to search the current cluster instead of random ones.
    pub uses_current_cluster: bool,
}

/// A message for the search. Each `f64` is the real time in milliseconds.
#[derive(Clone, Debug)]
pub enum FindViolationMsg {
    /// Changes the options, which discards the result of the previous ones.
    SetOptions(SearchOptions),
    /// Starts searching with this seed.
    Start(u64, f64),
    /// Shrinks the current run.
    Shrink,
    Stop,
}

/// The state of the worker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Progress {
    /// Idle.
    #[default]
    Idle,
    /// Searching, at `events_per_second` events per second.
    Searching { events: u64, runs: u64, events_per_second: f64 },
    /// Shrinking a run.
    Shrinking,
    /// The worker crashed.
    Crashed,
}

/// The state of *Find a violation*.
#[derive(Clone, Debug, Default)]
pub struct ViolationSearch {
    /// The options that the user has selected.
    pub options: SearchOptions,
    pub progress: Progress,
    /// The smallest run found so far.
    pub counterexample: Option<Counterexample>,
    started_ms: f64,
}

impl ViolationSearch {
    /// Whether the worker is searching or shrinking.
    #[must_use]
    pub const fn is_running(&self) -> bool {
        matches!(self.progress, Progress::Searching { .. } | Progress::Shrinking)
    }

    /// Handles a message, and returns the JSON task to send to the worker, if any. An empty task stops the worker.
    pub(crate) fn handle(&mut self, msg: FindViolationMsg, run: &Run) -> Option<String> {
        let job = match msg {
            FindViolationMsg::SetOptions(options) => {
                if options != self.options {
                    (self.options, self.counterexample) = (options, None);
                }
                return None;
            }
            FindViolationMsg::Start(seed, now_ms) => {
                self.started_ms = now_ms;
                self.progress = Progress::Searching { events: 0, runs: 0, events_per_second: 0.0 };
                let SearchOptions { target, rule_change, uses_current_cluster: is_here } = self.options;
                Job::Search { target, off: rule_change.map(|change| change.name().to_owned()), is_here, seed }
            }
            FindViolationMsg::Shrink => {
                self.progress = Progress::Shrinking;
                Job::Shrink
            }
            FindViolationMsg::Stop => return self.stop().then(String::new),
        };
        self.counterexample = None;
        Some(Task::new(run, job).to_json())
    }

    /// Marks the search as stopped, and keeps its result. Returns whether it was running.
    pub fn stop(&mut self) -> bool {
        let was_running = self.is_running();
        self.progress = Progress::Idle;
        was_running
    }

    /// Handles a report from the worker; `None` means that the worker crashed.
    pub(crate) fn receive(&mut self, report: Option<Report>, now_ms: f64) {
        match report {
            Some(Report::Searching { events, runs }) => {
                let events_per_second = events as f64 * 1_000.0 / (now_ms - self.started_ms).max(1.0);
                self.progress = Progress::Searching { events, runs, events_per_second };
            }
            Some(Report::Shrinking(counterexample)) => {
                (self.progress, self.counterexample) = (Progress::Shrinking, Some(counterexample));
            }
            Some(Report::Shrunk(counterexample)) => {
                (self.progress, self.counterexample) = (Progress::Idle, Some(counterexample));
            }
            Some(Report::NothingToShrink) => self.progress = Progress::Idle,
            None if self.is_running() => self.progress = Progress::Crashed,
            _ => {}
        }
    }
}
