//! Handles the messages of *What if?*. Searches for counterexamples and experiments run in the worker, so this file
//! also sends it their tasks, and handles its reports.
//!
//! On that screen, the user changes a rule of Raft and guesses the effect, or compares settings in an experiment of
//! many simulated *trials*. `environment.send_worker_task` posts a task to the worker.

use super::form::ExperimentForm;
use super::proposal::Proposal;
use super::state::{Experiment, Finding, Tab, WhatIf, WhatIfMsg, WorkerActivity};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::common::model::worker::{self, Job, Task};
use crate::app::places::what_if::view::wording::error;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::experiment::{Design, Preset, Report, Study};
use crate::label;
use crate::raft::Family;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;

/// The longest description of an experiment that a link may hold, in bytes of JSON.
const DESIGN_BYTES_MAX: usize = 10_000;

fn read_design(design_json: &str) -> Result<Design, InputError> {
    if design_json.len() > DESIGN_BYTES_MAX {
        return Err(InputError::new(
            Code::TooMuch,
            "experiment",
            format!("it is longer than {DESIGN_BYTES_MAX} bytes"),
        ));
    }
    serde_json::from_str(design_json).map_err(|error| InputError::new(Code::Shape, "experiment", error.to_string()))
}

/// Gives a cluster the changed rules of a run.
fn with_changes_of(run: &Run, mut cluster: Run) -> Run {
    for change in run.protocol.changes() {
        cluster.protocol.apply_change(change);
    }
    let Some(quorum) = run.protocol.quorum() else { return cluster };
    cluster.protocol.set_quorum(quorum);
    // Quorum sizes suit only one number of nodes.
    if cluster.replicas == run.replicas { cluster } else { cluster.resized(run.replicas) }
}

impl WhatIf {
    /// Sends the worker a task, and notes what it is now doing.
    fn send_task(&mut self, task: &Task, activity: WorkerActivity, environment: &mut dyn PageEnvironment) {
        self.activity = activity;
        environment.send_worker_task(&task.to_json());
    }

    /// Stops the worker, by sending it an empty task, if it is working for *What if?*.
    fn cancel_task(&mut self, environment: &mut dyn PageEnvironment) {
        if self.stop() {
            environment.send_worker_task("");
        }
    }

    fn run_experiment(
        &mut self,
        base_run: &Run,
        design: Design,
        environment: &mut dyn PageEnvironment,
    ) -> Result<(), InputError> {
        let base_run =
            if design.preset == Preset::CurrentMoment { base_run.clone() } else { base_run.at_start(base_run.seed) };
        let task = Task::new(&base_run, Job::Experiment(design.clone()));
        let experiment = Experiment { study: Study::of(&base_run, design.clone())?, base_run, tab: self.tab };
        if experiment.tab == Tab::Experiment {
            self.last_experiment = Some((design, experiment.base_run.to_link()));
        }
        self.results = None;
        let activity = WorkerActivity::RunningTrials { experiment: Box::new(experiment), finished_trials: 0 };
        self.send_task(&task, activity, environment);
        Ok(())
    }

    /// Drops the results if they are about a rule change. Those of the *Experiment* tab stay.
    fn clear_comparison(&mut self) {
        self.results.take_if(|results| matches!(**results, (Experiment { tab: Tab::Rule, .. }, _)));
    }

    fn choose_change(&mut self, proposal: Proposal, environment: &mut dyn PageEnvironment) {
        self.cancel_task(environment);

        (self.proposal, self.guess, self.finding) = (proposal, None, None);
        self.clear_comparison();
        self.tab = Tab::Rule;
    }

    fn handle(
        &mut self,
        msg: WhatIfMsg,
        run: &Run,
        mut cluster: Run,
        environment: &mut dyn PageEnvironment,
    ) -> Result<Option<Effect>, InputError> {
        let proposal = self.proposal;
        match msg {
            WhatIfMsg::Show(tab) => self.tab = tab,
            WhatIfMsg::ShowAllFields(shows_all) => self.shows_all_fields = shows_all,
            WhatIfMsg::Choose(proposal) => self.choose_change(proposal, environment),
            WhatIfMsg::Guess(impact) => self.guess = Some(impact),
            WhatIfMsg::FindCounterexample => {
                // This only checks that the search is valid. The worker builds its own.
                proposal.search(run.protocol.family())?;
                (self.finding, self.is_search_complete) =
                    (Some(Finding::Nothing { event_count: 0, run_count: 0 }), false);
                self.clear_comparison();
                let (name, quorum) =
                    (proposal.change.name().to_owned(), [proposal.quorum.election, proposal.quorum.commit]);
                let task = Task::new(&cluster, Job::Predict { name, nodes: proposal.nodes, quorum });
                self.send_task(&task, WorkerActivity::Searching(run.protocol.family()), environment);
            }
            WhatIfMsg::Start { keeps_changes } => {
                cluster.protocol.clear_changes();
                if keeps_changes {
                    cluster = with_changes_of(run, cluster);
                }
                return Ok(Some(Effect::Begin(Box::new(proposal.apply(&cluster)?))));
            }
            WhatIfMsg::StartUnchanged => {
                cluster.protocol.clear_changes();
                return Ok(Some(Effect::Begin(Box::new(cluster.into_new_run()))));
            }
            // A reload must not replace the user's version with that of the link.
            WhatIfMsg::Edit(form) => (self.form, self.opened_link) = (form, None),
            WhatIfMsg::Run => {
                // The form has its own field for rule changes.
                cluster.protocol.clear_changes();
                let design = self.form.to_design()?;
                let base_run = if design.preset == Preset::CurrentMoment { run } else { &cluster };
                self.run_experiment(base_run, design, environment)?;
            }
            WhatIfMsg::Cancel => {
                // A cancelled experiment must not start again after a reload.
                self.last_experiment.take_if(|_| self.tab == Tab::Experiment);
                self.cancel_task(environment);
            }
            WhatIfMsg::Measure(measure) => self.measure = measure,
            WhatIfMsg::OpenTrial { setting_index: setting, trial_number } => {
                if let Some((experiment, _)) = self.results.as_deref() {
                    let trial_link = experiment.study.trial_run(setting, trial_number)?.to_link();
                    return Ok(Some(Effect::OpenExample(trial_link)));
                }
            }
            WhatIfMsg::OpenDesign { design_json, run_hash } => {
                self.opened_link = Some((design_json.clone(), run_hash));
                self.awaits_rerun = false;
                self.tab = Tab::Experiment;
                let design = read_design(&design_json)?;
                self.run_experiment(run, design.clone(), environment)?;
                self.form = ExperimentForm::of(&design);
            }
        }
        Ok(None)
    }

    /// Handles a message. A new run or experiment gets the settings of `cluster`.
    pub fn update(
        &mut self,
        msg: WhatIfMsg,
        session: &Session,
        cluster: Run,
        environment: &mut dyn PageEnvironment,
    ) -> Option<Effect> {
        let opens_screen = matches!(msg, WhatIfMsg::Show(_) | WhatIfMsg::Choose(_) | WhatIfMsg::OpenDesign { .. });
        let result = self.handle(msg, &session.run(), cluster, environment);
        self.error = result.as_ref().err().map(error);
        // The error may be about a hidden field.
        self.shows_all_fields |= self.error.is_some() && self.tab == Tab::Experiment;
        self.save(environment);
        if opens_screen { Some(Effect::Show(Overlay::Screen(Screen::WhatIf))) } else { result.ok()? }
    }

    /// Runs the experiment that a reload or another job has interrupted.
    pub(crate) fn resume_experiment(&mut self, environment: &mut dyn PageEnvironment) {
        if self.tab == Tab::Experiment
            && std::mem::take(&mut self.awaits_rerun)
            && let Some((design, link)) = self.last_experiment.clone()
            && let Ok(Some(base_run)) = Run::from_link(&link)
        {
            self.error = self.run_experiment(&base_run, design, environment).err().as_ref().map(error);
        }
    }

    /// Starts the experiment that shows what the selected change costs, after the search has found no counterexample.
    fn compare_with_standard(&mut self, current_family: Family, environment: &mut dyn PageEnvironment) {
        if !self.proposal.has_cost_experiment() {
            return;
        }
        let (design, measure) = self.proposal.cost_experiment();
        let base_run = Run::of(self.proposal.family(current_family));
        // An experiment belongs to the tab that is selected when it starts, and the user may have moved to another.
        let selected_tab = std::mem::replace(&mut self.tab, Tab::Rule);
        self.error = self.run_experiment(&base_run, design, environment).err().as_ref().map(error);
        (self.tab, self.measure) = (selected_tab, measure);
    }

    /// Handles a report from the worker; `None` means that the worker crashed.
    pub(crate) fn receive(&mut self, report: Option<worker::Report>, environment: &mut dyn PageEnvironment) {
        use worker::Report::{NotFound, Playing, Rejected, Results, Searching, Shrinking, Shrunk};

        match (report, &mut self.activity) {
            (Some(Searching { events: event_count, runs: run_count }), WorkerActivity::Searching(_)) => {
                self.finding = Some(Finding::Nothing { event_count, run_count });
            }
            (
                Some(NotFound { events: event_count, runs: run_count }),
                &mut WorkerActivity::Searching(current_family),
            ) => {
                (self.finding, self.is_search_complete) = (Some(Finding::Nothing { event_count, run_count }), true);
                self.stop();
                self.compare_with_standard(current_family, environment);
            }
            (Some(Shrinking(counterexample)), WorkerActivity::Searching(_)) => {
                self.finding = Some(Finding::Counterexample(counterexample));
            }
            (Some(Shrunk(counterexample)), WorkerActivity::Searching(_)) => {
                (self.finding, self.is_search_complete) = (Some(Finding::Counterexample(counterexample)), true);
                self.stop();
            }
            (
                Some(Playing { trials: completed_trials }),
                WorkerActivity::RunningTrials { finished_trials: trials, .. },
            ) => *trials = completed_trials,
            (Some(Results(trials)), WorkerActivity::RunningTrials { experiment, .. }) => {
                self.results =
                    Some(((**experiment).clone(), Report::with_trials(experiment.study.clone(), trials)).into());
                self.stop();
            }
            (Some(Rejected(reason)), _) => {
                self.error = Some(reason);
                self.stop();
            }
            (Some(_), _) => {}
            (None, _) => {
                self.error = Some(label!("search-failed"));
                self.stop();
            }
        }
    }
}
