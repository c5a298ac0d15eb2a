//! The state of *What if?*. In its first tab, the user picks a [`Proposal`], guesses its impact, and gets a verdict.
//! In the second, they run an experiment, which compares settings over many random runs (trials). The third is [*Find a
//! violation*](super::find_violation).

use super::form::ExperimentForm;
use super::proposal::Proposal;
use crate::app::common::model::route::{Parameters, Route, Screen};
use crate::app::common::model::worker::Counterexample;
use crate::experiment::{Design, Measure, Report, Study};
use crate::raft::{Family, Impact};
use crate::scenario::Run;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Rule,
    Experiment,
    Search,
}

#[derive(Clone, Debug)]
pub enum WhatIfMsg {
    Show(Tab),
    /// Selects a change, and opens the screen if necessary.
    Choose(Proposal),
    Guess(Impact),
    FindCounterexample,
    /// Starts the current cluster with the change. The flag keeps the changes that it already has.
    Start {
        keeps_changes: bool,
    },
    StartUnchanged,
    Edit(ExperimentForm),
    /// Shows or hides the fields of the sweep and the settings.
    ShowAllFields(bool),
    /// Runs the experiment in the form.
    Run,
    Cancel,
    /// Selects the quantity that the results show.
    Measure(Measure),
    /// Opens one trial of a setting as a run.
    OpenTrial {
        setting_index: usize,
        trial_number: u32,
    },
    /// Opens and runs the design in a link, given as JSON.
    OpenDesign {
        design_json: String,
        /// The fragment of that link, with its `#`.
        run_hash: String,
    },
}

/// What the search for a counterexample has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    Nothing { event_count: u64, run_count: u64 },
    Counterexample(Counterexample),
}

/// A started experiment, with the run from which its trials take their cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    pub study: Study,
    pub base_run: Run,
    /// The tab that started it, and shows its results.
    pub tab: Tab,
}

/// What the worker is doing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum WorkerActivity {
    #[default]
    Idle,
    /// Searching for a counterexample, from a run of this protocol.
    Searching(Family),
    RunningTrials {
        experiment: Box<Experiment>,
        finished_trials: usize,
    },
}

#[derive(Clone, Debug, Default)]
pub struct WhatIf {
    pub tab: Tab,
    pub proposal: Proposal,
    pub guess: Option<Impact>,
    pub finding: Option<Finding>,
    /// Whether the search has ended by itself, rather than being cancelled.
    pub is_search_complete: bool,
    pub form: ExperimentForm,
    pub shows_all_fields: bool,
    pub activity: WorkerActivity,
    pub results: Option<Rc<(Experiment, Report)>>,
    pub measure: Measure,
    pub error: Option<String>,
    /// The design of the last experiment that the user ran, and the link to its base run.
    pub last_experiment: Option<(Design, String)>,
    /// Whether `last_experiment` must run again, because a reload has lost its results or another task has interrupted
    /// it.
    pub awaits_rerun: bool,
    /// If a link filled the form: its design as JSON, and its URL fragment. Editing the form clears this.
    pub opened_link: Option<(String, String)>,
}

impl Experiment {
    /// The link that repeats the experiment.
    pub fn route(&self) -> Route {
        let design_json = serde_json::to_string(self.study.design()).ok();
        Route {
            screen: Some(Screen::WhatIf),
            experiment: design_json,
            fragment: self.base_run.to_link(),
            ..Route::default()
        }
    }
}

impl WhatIf {
    /// The URL parameters that restore the first tab, such as `change=one_vote&verdict`. They are empty on other tabs,
    /// and until the user has selected a change or asked for a verdict.
    pub fn change_parameters(&self) -> Parameters {
        let is_verdict_requested = self.is_search_complete || matches!(self.activity, WorkerActivity::Searching(_));
        let has_verdict = self.finding.is_some() && is_verdict_requested;
        if self.tab != Tab::Rule || (self.proposal == Proposal::default() && !has_verdict) {
            return Parameters::default();
        }
        let mut parameters = self.proposal.to_parameters();
        parameters.set("verdict", has_verdict.then_some(""));
        parameters
    }

    /// Whether the default experiment can run without displacing anything of the user's.
    pub fn is_experiment_untouched(&self) -> bool {
        self.form == ExperimentForm::default()
            && self.last_experiment.is_none()
            && self.results.is_none()
            && self.activity == WorkerActivity::Idle
    }

    /// The experiment whose progress or results are on screen.
    pub fn experiment(&self) -> Option<&Experiment> {
        let experiment = match &self.activity {
            WorkerActivity::RunningTrials { experiment, .. } => Some(&**experiment),
            _ => self.results.as_deref().map(|(experiment, _)| experiment),
        };
        experiment.filter(|experiment| experiment.tab == self.tab)
    }

    /// Notes that another task has taken over the worker. An experiment starts again when the user returns to it.
    pub fn interrupt(&mut self) {
        if let WorkerActivity::RunningTrials { experiment, .. } = &self.activity {
            self.awaits_rerun |= experiment.tab == Tab::Experiment;
        }
        self.stop();
    }

    /// Forgets the worker's task. Returns whether it had one.
    pub fn stop(&mut self) -> bool {
        std::mem::take(&mut self.activity) != WorkerActivity::Idle
    }
}
