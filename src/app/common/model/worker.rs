//! The messages between the page and its web worker, which runs long computations such as the search for a safety
//! violation.
//!
//! The page sends one [`Task`], and receives [`Report`]s. Both travel as JSON. Cancelling terminates the worker.

use crate::experiment::{Design, Trial};
use crate::outcome::Shares;
use crate::report::search_target::SearchTarget;
use crate::report::wording::language;
use crate::scenario::Run;
use crate::session::Session;
use crate::setup::Table;
use serde::{Deserialize, Serialize};

/// A task for the worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Task {
    /// The current run, as the fragment of a link.
    pub(crate) run: String,
    pub(crate) job: Job,
    /// The code of the language of the sentences in the reports.
    #[serde(default)]
    pub(crate) language: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Job {
    /// Plays random runs until one reaches `target`, and then shrinks it. `off` names a rule to
    /// disable, and `is_here` keeps the cluster of the current run.
    Search { target: SearchTarget, off: Option<String>, is_here: bool, seed: u64 },
    /// Removes the actions that the current run does not need for its violation.
    Shrink,
    /// Searches a limited number of events for a counterexample to the rule change with this name. `quorum` has the
    /// sizes for an election and for a commit.
    Predict { name: String, nodes: u8, quorum: [u8; 2] },
    /// Plays the trials of an experiment with these settings.
    Experiment(Design),
    /// Counts the outcomes of the election at the run's current position.
    Shares,
    /// Searches for a history: a run that leads from empty nodes to the state in this table.
    History(Table),
}

impl Task {
    pub(crate) fn new(run: &Run, job: Job) -> Self {
        Self { run: run.to_link(), job, language: language().code().to_owned() }
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).expect("plain data serializes")
    }
}

/// The worker's progress or result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Report {
    /// Nothing has been found yet.
    Searching {
        events: u64,
        runs: u64,
    },
    /// The search reached its limit without finding anything.
    NotFound {
        events: u64,
        runs: u64,
    },
    /// The smallest run so far.
    Shrinking(Counterexample),
    /// The run cannot be shrunk further.
    Shrunk(Counterexample),
    NothingToShrink,
    /// The progress of an experiment.
    Playing {
        trials: usize,
    },
    /// The finished trials of an experiment.
    Results(Vec<Trial>),
    /// The experiment exceeded a limit.
    Rejected(String),
    /// How often each outcome of the election occurred.
    Shares(Shares),
    /// The search for a history has made this many failed attempts.
    Planning {
        attempts: u32,
    },
    /// The link of a history, or why there is none.
    History(Result<String, String>),
}

impl Report {
    /// `None` if the worker crashed.
    pub(crate) fn parse(json: &str) -> Option<Self> {
        serde_json::from_str(json).ok()
    }
}

/// A run that a search has found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The fragment of its link.
    pub link: String,
    pub target: SearchTarget,
    /// A sentence on how the run reaches that target.
    pub description: String,
    /// The number of actions in the run.
    pub action_count: usize,
    pub event_count: u64,
}

impl Counterexample {
    pub fn new(run: &Run, target: SearchTarget) -> Self {
        let heading = Session::from_run(run.clone()).ok().and_then(|session| target.heading(&session));
        Self {
            link: run.to_link(),
            target,
            description: heading.unwrap_or_default(),
            action_count: run.commands.len(),
            event_count: run.position,
        }
    }

    /// Words the description again, after a change of language.
    pub fn refresh_text(&mut self) {
        if let Ok(Some(run)) = Run::from_link(&self.link) {
            *self = Self::new(&run, self.target);
        }
    }
}
