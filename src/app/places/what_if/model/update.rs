//! Handles the messages of *What if?*. Searches for counterexamples and experiments run in the worker, so this file
//! also sends it their tasks, and handles its reports.

use super::choice::Choice;
use super::form::Form;
use super::state::{Activity, Finding, Source, Tab, WhatIf, WhatIfMsg};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::common::model::worker::{self, Job, Task};
use crate::app::places::what_if::view::wording::error;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::experiment::{Design, Preset, Report, Study};
use crate::label;
use crate::raft::Family;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;

/// The longest description of an experiment that a link may hold, in bytes of JSON.
const DESIGN_MAX: usize = 10_000;

fn read_design(text: &str) -> Result<Design, InputError> {
    if text.len() > DESIGN_MAX {
        return Err(InputError::new(Code::TooMuch, "experiment", format!("it is longer than {DESIGN_MAX} bytes")));
    }
    serde_json::from_str(text).map_err(|error| InputError::new(Code::Shape, "experiment", error.to_string()))
}

impl WhatIf {
    fn send_task(&mut self, task: &Task, activity: Activity, outside: &mut dyn PageEnvironment) {
        self.activity = activity;
        outside.hunt(&task.to_json());
    }

    /// Stops the worker, by sending it an empty task, if it is working for *What if?*.
    fn cancel_task(&mut self, outside: &mut dyn PageEnvironment) {
        if self.stop() {
            outside.hunt("");
        }
    }

    fn run_experiment(
        &mut self,
        base: &Run,
        design: Design,
        outside: &mut dyn PageEnvironment,
    ) -> Result<(), InputError> {
        let base = if design.preset == Preset::CurrentMoment { base.clone() } else { base.at_start(base.seed) };
        let task = Task::new(&base, Job::Experiment(design.clone()));
        let source = Source { study: Study::of(&base, design.clone())?, base, tab: self.tab };
        if source.tab == Tab::Experiment {
            self.last_run = Some((design, source.base.to_link()));
        }
        self.results = None;
        self.send_task(&task, Activity::Playing { source: Box::new(source), trials: 0 }, outside);
        Ok(())
    }

    fn choose_change(&mut self, choice: Choice, outside: &mut dyn PageEnvironment) {
        self.cancel_task(outside);

        (self.choice, self.guess, self.finding) = (choice, None, None);
        self.results.take_if(|results| results.0.tab == Tab::Rule);
        self.tab = Tab::Rule;
    }

    fn handle(
        &mut self,
        msg: WhatIfMsg,
        run: &Run,
        outside: &mut dyn PageEnvironment,
    ) -> Result<Option<Effect>, InputError> {
        let (choice, mut cluster) = (self.choice, run.at_start(run.seed));
        match msg {
            WhatIfMsg::Show(tab) => self.tab = tab,
            WhatIfMsg::Choose(choice) => self.choose_change(choice, outside),
            WhatIfMsg::Guess(impact) => self.guess = Some(impact),
            WhatIfMsg::FindOut => {
                choice.search(run.protocol.family())?;
                (self.finding, self.is_search_complete) = (Some(Finding::Nothing { events: 0, runs: 0 }), false);
                self.results.take_if(|results| results.0.tab == Tab::Rule);
                let (name, quorum) = (choice.name.to_owned(), [choice.quorum.election, choice.quorum.commit]);
                let task = Task::new(&cluster, Job::Predict { name, nodes: choice.nodes, quorum });
                self.send_task(&task, Activity::Searching(run.protocol.family()), outside);
            }
            WhatIfMsg::Start { keeps_changes } => {
                if !keeps_changes {
                    cluster.protocol.clear_changes();
                }
                return Ok(Some(Effect::Begin(Box::new(choice.apply(&cluster)?))));
            }
            WhatIfMsg::StartUnchanged => {
                cluster.protocol.clear_changes();
                return Ok(Some(Effect::Begin(Box::new(cluster.into_new_run()))));
            }
            // A reload must not replace the user's version with that of the link.
            WhatIfMsg::Edit(form) => (self.form, self.link) = (form, None),
            WhatIfMsg::Run => {
                // The current run is often a counterexample, and the form has a field of its own for changes.
                cluster.protocol.clear_changes();
                let design = self.form.design()?;
                let base = if design.preset == Preset::CurrentMoment { run } else { &cluster };
                self.run_experiment(base, design, outside)?;
            }
            WhatIfMsg::Cancel => {
                self.last_run.take_if(|_| self.tab == Tab::Experiment);
                self.cancel_task(outside);
            }
            WhatIfMsg::Measure(measure) => self.measure = measure,
            WhatIfMsg::OpenTrial { setting, number } => {
                if let Some((source, _)) = self.results.as_deref() {
                    let trial = source.study.trial_run(setting, number)?.to_link();
                    return Ok(Some(Effect::Runs(RunsMsg::Given(trial))));
                }
            }
            WhatIfMsg::Link(text) => {
                self.link = Some((text.clone(), outside.fragment()));
                self.awaits_rerun = false;
                self.tab = Tab::Experiment;
                let design = read_design(&text)?;
                self.run_experiment(run, design.clone(), outside)?;
                self.form = Form::of(&design);
            }
        }
        Ok(None)
    }

    pub fn update(&mut self, msg: WhatIfMsg, session: &Session, outside: &mut dyn PageEnvironment) -> Option<Effect> {
        let opens = matches!(msg, WhatIfMsg::Show(_) | WhatIfMsg::Choose(_) | WhatIfMsg::Link(_));
        let result = self.handle(msg, &session.run(), outside);
        self.error = result.as_ref().err().map(error);
        self.save(outside);
        if opens { Some(Effect::Show(Overlay::Screen(Screen::WhatIf))) } else { result.ok()? }
    }

    /// Runs the experiment that a reload or another job has interrupted.
    pub(crate) fn resume_experiment(&mut self, outside: &mut dyn PageEnvironment) {
        if self.tab == Tab::Experiment
            && std::mem::take(&mut self.awaits_rerun)
            && let Some((design, link)) = self.last_run.clone()
            && let Ok(Some(base)) = Run::from_link(&link)
        {
            self.error = self.run_experiment(&base, design, outside).err().as_ref().map(error);
        }
    }

    /// Starts the experiment that shows what the selected change costs, after the search has found no counterexample.
    fn compare_with_standard(&mut self, current: Family, outside: &mut dyn PageEnvironment) {
        if !self.choice.has_comparison() {
            return;
        }
        let (design, measure) = self.choice.comparison();
        let base = Run::of(self.choice.family(current)).into_new_run();
        let shown = std::mem::replace(&mut self.tab, Tab::Rule);
        self.error = self.run_experiment(&base, design, outside).err().as_ref().map(error);
        (self.tab, self.measure) = (shown, measure);
    }

    /// Handles a report from the worker; `None` means that the worker crashed.
    pub(crate) fn receive(&mut self, report: Option<worker::Report>, outside: &mut dyn PageEnvironment) {
        use worker::Report::{NotFound, Playing, Rejected, Results, Searching, Shrinking, Shrunk};

        match (report, &mut self.activity) {
            (Some(Searching { events, runs }), Activity::Searching(_)) => {
                self.finding = Some(Finding::Nothing { events, runs });
            }
            (Some(NotFound { events, runs }), &mut Activity::Searching(current)) => {
                (self.finding, self.is_search_complete) = (Some(Finding::Nothing { events, runs }), true);
                self.stop();
                self.compare_with_standard(current, outside);
            }
            (Some(Shrinking(catch)), Activity::Searching(_)) => self.finding = Some(Finding::Counterexample(catch)),
            (Some(Shrunk(catch)), Activity::Searching(_)) => {
                (self.finding, self.is_search_complete) = (Some(Finding::Counterexample(catch)), true);
                self.stop();
            }
            (Some(Playing { trials: played }), Activity::Playing { trials, .. }) => *trials = played,
            (Some(Results(trials)), Activity::Playing { source, .. }) => {
                self.results = Some(((**source).clone(), Report::with_trials(source.study.clone(), trials)).into());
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
