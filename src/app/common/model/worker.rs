//! The page sends the worker one [`Task`], and receives [`Report`]s. Both travel as JSON. Cancelling terminates the
//! worker.

use crate::app::common::view::counterexample::RequiredAction;
use crate::app::common::view::wording::language;
use crate::experiment::{Design, Trial};
use crate::outcome::Shares;
use crate::scenario::Run;
use crate::session::Condition;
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
    /// Searches until a run is found, and shrinks it. `is_here` keeps the cluster of the current run.
    Search {
        condition: Option<Condition>,
        off: Option<String>,
        is_here: bool,
        seed: u64,
    },
    /// Shrinks the current run.
    Shrink,
    /// Searches a limited number of events for a counterexample to the change with this name.
    Predict {
        name: String,
        nodes: u8,
        quorum: [u8; 2],
    },
    Experiment(Design),
    /// Counts the outcomes of the election at the run's current position.
    Shares,
    /// Searches for a history of the table.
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

/// The aliases are the tags of the released `News`, which programs may pass to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Report {
    /// Nothing has been found yet.
    #[serde(alias = "Looks")]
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
    #[serde(alias = "Has")]
    Shrinking(Counterexample),
    /// The run cannot be shrunk further.
    #[serde(alias = "Done")]
    Shrunk(Counterexample),
    #[serde(alias = "Nothing")]
    NothingToShrink,
    Playing {
        trials: usize,
    },
    Results(Vec<Trial>),
    /// The experiment exceeded a limit.
    Rejected(String),
    Shares(Shares),
    /// This many plans for a history have failed.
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
    pub run: String,
    /// A description of the violation or the condition that the run reaches.
    pub says: String,
    pub acts: usize,
    pub events: u64,
    /// Why each action is needed. Only `News::Done` has it; the page does not use it.
    pub needs: Vec<RequiredAction>,
}
