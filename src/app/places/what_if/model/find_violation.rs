//! The state of *Find a violation*. The worker plays random runs until one meets a condition, such as two leaders, and
//! then shrinks that run to the actions that matter. This file builds the worker's tasks, and follows its reports.

use crate::app::common::model::worker::{Counterexample, Job, Report, Task};
use crate::scenario::Run;
use crate::session::Condition;

/// The conditions that can be searched for. `None` means a violation of any safety property.
pub const SEARCH_CONDITIONS: [Option<Condition>; 5] = [
    None,
    Some(Condition::Leaders(2)),
    // There is no leader for at least ten seconds.
    Some(Condition::Gap { from_ms: 10_000 }),
    // A write is lost.
    Some(Condition::Vanished),
    // No node can be elected.
    Some(Condition::NoMajority),
];

/// The search options.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchOptions {
    /// The condition to search for, as an index into [`SEARCH_CONDITIONS`].
    pub aim: usize,
    /// The name of the rule to disable or change during the search, such as `one_vote`.
    pub off: Option<&'static str>,
    /// Whether to search the current cluster instead of random ones.
    pub is_here: bool,
}

/// A message for the search. Each `f64` is the real time in milliseconds.
#[derive(Clone, Debug)]
pub enum HuntMsg {
    /// Changes the options.
    Wish(SearchOptions),
    /// Starts searching with this seed.
    Go(u64, f64),
    /// Shrinks the current run.
    Small,
    Stop,
}

/// The state of the worker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Progress {
    /// Idle.
    #[default]
    Rests,
    /// Searching, at `a_second` events per second.
    Looks { events: u64, runs: u64, a_second: f64 },
    /// Shrinking a run.
    Shrinks,
    /// The worker crashed.
    Broke,
}

/// The state of *Find a violation*.
#[derive(Clone, Debug, Default)]
pub struct ViolationSearch {
    /// The options that the user has selected.
    pub wish: SearchOptions,
    pub progress: Progress,
    /// The smallest run found so far.
    pub catch: Option<Counterexample>,
    started_ms: f64,
}

impl ViolationSearch {
    /// Whether the worker is searching or shrinking.
    #[must_use]
    pub const fn is_going(&self) -> bool {
        matches!(self.progress, Progress::Looks { .. } | Progress::Shrinks)
    }

    /// Handles a message, and returns the JSON task to send to the worker, if any. An empty task stops the worker.
    pub(crate) fn handle(&mut self, msg: HuntMsg, run: &Run) -> Option<String> {
        let job = match msg {
            HuntMsg::Wish(options) => {
                self.wish = options;
                return None;
            }
            HuntMsg::Go(seed, now_ms) => {
                self.started_ms = now_ms;
                self.progress = Progress::Looks { events: 0, runs: 0, a_second: 0.0 };
                let SearchOptions { aim: condition_index, off: rule_change, is_here } = self.wish;
                let condition = SEARCH_CONDITIONS.get(condition_index).copied().flatten();
                Job::Search { condition, off: rule_change.map(str::to_owned), is_here, seed }
            }
            HuntMsg::Small => {
                self.progress = Progress::Shrinks;
                Job::Shrink
            }
            HuntMsg::Stop => return self.stop().then(String::new),
        };
        self.catch = None;
        Some(Task::new(run, job).to_json())
    }

    /// Marks the search as stopped, and keeps its result. Returns whether it was running.
    pub fn stop(&mut self) -> bool {
        let was_running = self.is_going();
        self.progress = Progress::Rests;
        was_running
    }

    /// Handles a report from the worker; `None` means that the worker crashed.
    pub(crate) fn receive(&mut self, report: Option<Report>, now_ms: f64) {
        match report {
            Some(Report::Searching { events, runs }) => {
                let events_per_second = events as f64 * 1_000.0 / (now_ms - self.started_ms).max(1.0);
                self.progress = Progress::Looks { events, runs, a_second: events_per_second };
            }
            Some(Report::Shrinking(counterexample)) => {
                (self.progress, self.catch) = (Progress::Shrinks, Some(counterexample));
            }
            Some(Report::Shrunk(counterexample)) => {
                (self.progress, self.catch) = (Progress::Rests, Some(counterexample));
            }
            Some(Report::NothingToShrink) => self.progress = Progress::Rests,
            None if self.is_going() => self.progress = Progress::Broke,
            _ => {}
        }
    }
}
