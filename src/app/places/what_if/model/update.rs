//! Handles the messages of *What if?* and the reports of its worker.

use super::choice::Choice;
use super::form::Form;
use super::state::{Activity, Finding, Source, Tab, WhatIfMsg};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::worker::{self, Job, Task};
use crate::app::places::what_if::view::wording::error;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::experiment::{Design, Preset, Report, Study};
use crate::label;
use crate::scenario::{Code, InputError, Run};

/// The longest design in a link, in bytes.
const DESIGN_MAX: usize = 10_000;

fn read_design(text: &str) -> Result<Design, InputError> {
    if text.len() > DESIGN_MAX {
        return Err(InputError::new(Code::TooMuch, "experiment", format!("it is longer than {DESIGN_MAX} bytes")));
    }
    serde_json::from_str(text).map_err(|error| InputError::new(Code::Shape, "experiment", error.to_string()))
}

impl Page {
    fn send_task(&mut self, task: &Task, activity: Activity, outside: &mut dyn Outside) {
        self.hunting.stop();
        self.what_if.activity = activity;
        outside.hunt(&task.to_json());
    }

    fn cancel_task(&mut self, outside: &mut dyn Outside) {
        if self.what_if.stop() {
            outside.hunt("");
        }
    }

    fn run_experiment(&mut self, base: &Run, design: Design, outside: &mut dyn Outside) -> Result<(), InputError> {
        let base = if design.preset == Preset::CurrentMoment { base.clone() } else { base.at_start(base.seed) };
        let task = Task::new(&base, Job::Experiment(design.clone()));
        let source = Source { study: Study::of(&base, design.clone())?, base, tab: self.what_if.tab };
        if source.tab == Tab::Experiment {
            self.what_if.last_run = Some((design, source.base.to_link()));
        }
        self.what_if.results = None;
        self.send_task(&task, Activity::Playing { source: Box::new(source), trials: 0 }, outside);
        Ok(())
    }

    fn show_what_if(&mut self, tab: Tab) {
        self.what_if.tab = tab;
        if self.look.panel != Panel::Hunt {
            self.look.update(LookMsg::Show(Panel::Hunt));
        }
    }

    fn choose_change(&mut self, choice: Choice, outside: &mut dyn Outside) {
        self.cancel_task(outside);
        let state = &mut self.what_if;
        (state.choice, state.guess, state.finding) = (choice, None, None);
        state.results.take_if(|results| results.0.tab == Tab::Rule);
        self.show_what_if(Tab::Rule);
    }

    fn handle_what_if(&mut self, msg: WhatIfMsg, run: &Run, outside: &mut dyn Outside) -> Result<(), InputError> {
        let (choice, mut cluster) = (self.what_if.choice, run.at_start(run.seed));
        match msg {
            WhatIfMsg::Show(tab) => self.show_what_if(tab),
            WhatIfMsg::Choose(choice) => self.choose_change(choice, outside),
            WhatIfMsg::Guess(impact) => self.what_if.guess = Some(impact),
            WhatIfMsg::FindOut => {
                choice.search(run.protocol.family())?;
                (self.what_if.finding, self.what_if.is_search_complete) =
                    (Some(Finding::Nothing { events: 0, runs: 0 }), false);
                self.what_if.results.take_if(|results| results.0.tab == Tab::Rule);
                let (name, quorum) = (choice.name.to_owned(), [choice.quorum.election, choice.quorum.commit]);
                let task = Task::new(&cluster, Job::Predict { name, nodes: choice.nodes, quorum });
                self.send_task(&task, Activity::Searching, outside);
            }
            WhatIfMsg::Start { keeps_changes } => {
                if !keeps_changes {
                    cluster.protocol.clear_changes();
                }
                self.begin_run(choice.apply(&cluster)?, outside);
            }
            WhatIfMsg::StartUnchanged => {
                cluster.protocol.clear_changes();
                self.begin_run(cluster.into_new_run(), outside);
            }
            WhatIfMsg::Edit(form) => self.what_if.form = form,
            WhatIfMsg::Run => {
                // The current run is often a counterexample, and the form has a field of its own for changes.
                cluster.protocol.clear_changes();
                let design = self.what_if.form.design()?;
                let base = if design.preset == Preset::CurrentMoment { run } else { &cluster };
                self.run_experiment(base, design, outside)?;
            }
            WhatIfMsg::Cancel => {
                self.what_if.last_run.take_if(|_| self.what_if.tab == Tab::Experiment);
                self.cancel_task(outside);
            }
            WhatIfMsg::Measure(measure) => self.what_if.measure = measure,
            WhatIfMsg::OpenTrial { setting, number } => {
                if let Some((source, _)) = self.what_if.results.as_deref() {
                    let trial = source.study.trial_run(setting, number)?.to_link();
                    self.open(RunsMsg::Given(trial), outside);
                }
            }
            WhatIfMsg::Link(text) => {
                self.what_if.awaits_rerun = false;
                self.show_what_if(Tab::Experiment);
                let design = read_design(&text)?;
                self.run_experiment(run, design.clone(), outside)?;
                self.what_if.form = Form::of(&design);
            }
        }
        Ok(())
    }

    pub(crate) fn update_what_if(&mut self, msg: WhatIfMsg, outside: &mut dyn Outside) {
        let Some(run) = self.runs.session().map(crate::session::Session::run) else { return };
        self.what_if.error = self.handle_what_if(msg, &run, outside).err().as_ref().map(error);
        self.what_if.save(outside);
    }

    /// Runs the experiment from before a reload again, once it is on screen.
    pub(crate) fn resume_experiment(&mut self, outside: &mut dyn Outside) {
        if self.look.panel == Panel::Hunt
            && self.what_if.tab == Tab::Experiment
            && std::mem::take(&mut self.what_if.awaits_rerun)
            && let Some((design, link)) = self.what_if.last_run.clone()
            && let Ok(Some(base)) = Run::from_link(&link)
        {
            self.what_if.error = self.run_experiment(&base, design, outside).err().as_ref().map(error);
        }
    }

    /// Without a counterexample, an experiment shows what the change costs.
    fn compare_with_standard(&mut self, outside: &mut dyn Outside) {
        let Some(current) = self.runs.session().map(|session| session.base().protocol.family()) else { return };
        if !self.what_if.choice.has_comparison() {
            return;
        }
        let (design, measure) = self.what_if.choice.comparison();
        let base = Run::of(self.what_if.choice.family(current)).into_new_run();
        let shown = std::mem::replace(&mut self.what_if.tab, Tab::Rule);
        self.what_if.error = self.run_experiment(&base, design, outside).err().as_ref().map(error);
        (self.what_if.tab, self.what_if.measure) = (shown, measure);
    }

    /// Takes a report of the worker; `None` if the worker crashed.
    pub(crate) fn receive_what_if(&mut self, report: Option<worker::Report>, outside: &mut dyn Outside) {
        use worker::Report::{NotFound, Playing, Rejected, Results, Searching, Shrinking, Shrunk};
        let state = &mut self.what_if;
        match (report, &mut state.activity) {
            (Some(Searching { events, runs }), Activity::Searching) => {
                state.finding = Some(Finding::Nothing { events, runs });
            }
            (Some(NotFound { events, runs }), Activity::Searching) => {
                (state.finding, state.is_search_complete) = (Some(Finding::Nothing { events, runs }), true);
                state.stop();
                self.compare_with_standard(outside);
            }
            (Some(Shrinking(catch)), Activity::Searching) => state.finding = Some(Finding::Counterexample(catch)),
            (Some(Shrunk(catch)), Activity::Searching) => {
                (state.finding, state.is_search_complete) = (Some(Finding::Counterexample(catch)), true);
                state.stop();
            }
            (Some(Playing { trials: played }), Activity::Playing { trials, .. }) => *trials = played,
            (Some(Results(trials)), Activity::Playing { source, .. }) => {
                state.results = Some(((**source).clone(), Report::with_trials(source.study.clone(), trials)).into());
                state.stop();
            }
            (Some(Rejected(reason)), _) => {
                state.error = Some(reason);
                state.stop();
            }
            (Some(_), _) => {}
            (None, _) => {
                state.error = Some(label!("search-failed"));
                state.stop();
            }
        }
    }
}
