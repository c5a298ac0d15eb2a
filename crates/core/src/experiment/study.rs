//! Runs an experiment and reports its results.
//!
//! A [`Study`] is a validated [`Design`]: it can simulate any [`Trial`], which is one seed under one of the compared
//! [settings](Setting). A [`Report`] collects the trials, and exports them as JSON or CSV.

use super::design::{Design, Preset, SETTINGS_MAX, Setting, TRIALS_MAX, check_range};
use super::moment::Moment;
use super::published::published;
use super::statistics::{Distribution, Measure, Summary, SweepInterval};
use super::trial::{Trial, TrialRunner, time_limit_us};
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use serde_json::{Value, json};
use std::fmt::Write;

/// The most events of all trials together.
pub const EVENTS_MAX: u64 = 200_000_000;

/// An experiment whose trials can be played in any order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Study {
    design: Design,
    /// The settings of the design, or one setting for each value of its sweep.
    settings: Vec<Setting>,
    /// For each setting, the base run with that setting applied.
    cluster_runs: Vec<Run>,
    /// For [`Preset::CurrentMoment`], the state that the trials start from.
    moment: Option<Moment>,
}

impl Study {
    /// # Errors
    /// [`InputError`] if the design exceeds a limit, or a setting describes no valid cluster.
    pub fn of(base_run: &Run, mut design: Design) -> Result<Self, InputError> {
        check_range("trials", design.trials, 1, TRIALS_MAX)?;
        if design.settings.len() > SETTINGS_MAX {
            let message = format!("there are more than {SETTINGS_MAX} items");
            return Err(InputError::new(Code::TooMuch, "settings", message));
        }
        if design.settings.is_empty() {
            design.settings = design.preset.settings();
            design.settings.truncate(if design.sweep.is_some() { 1 } else { SETTINGS_MAX });
        }
        let starts_from_moment = design.preset == Preset::CurrentMoment;
        if !starts_from_moment && (design.keep_messages || design.keep_timers) {
            let path = if design.keep_messages { "keep_messages" } else { "keep_timers" };
            return Err(InputError::new(Code::Contradiction, path, "it applies only to the preset current_moment"));
        }
        let moment = starts_from_moment.then(|| Moment::capture(base_run, &design)).transpose()?;
        let base_run = &moment.as_ref().map_or_else(|| base_run.clone(), |moment| moment.run_with_links(base_run));
        let settings = match (design.sweep, &design.settings[..]) {
            (None, settings) => settings.to_vec(),
            (Some(sweep), _) if sweep.from >= sweep.to => {
                return Err(InputError::new(Code::Range, "sweep.to", "the end of the range must exceed its start"));
            }
            (Some(sweep), [setting]) => sweep
                .values()
                .into_iter()
                .map(|value| setting.with_swept_value(sweep, value, base_run, design.preset))
                .collect(),
            (Some(_), _) => return Err(InputError::new(Code::TooMuch, "settings", "a sweep takes one setting")),
        };
        let is_sweep = design.sweep.is_some();
        let with_setting_path = |index: usize, error: InputError| InputError {
            path: if is_sweep { format!("sweep.{}", error.path) } else { format!("settings[{index}].{}", error.path) },
            ..error
        };
        let cluster_runs = settings.iter().enumerate().map(|(index, setting)| {
            setting.to_run(base_run, design.preset).map_err(|error| with_setting_path(index, error))
        });
        let cluster_runs = cluster_runs.collect::<Result<_, _>>()?;
        let study = Self { design, settings, cluster_runs, moment };
        // Open the first trial of each setting, so that one that cannot start is reported now.
        for setting_index in 0..study.cluster_runs.len() {
            study
                .initial_run(setting_index, 0)
                .and_then(Session::from_run)
                .map_err(|error| with_setting_path(setting_index, error))?;
        }
        Ok(study)
    }

    /// The design, with the preset's settings if it had none.
    #[must_use]
    pub const fn design(&self) -> &Design {
        &self.design
    }

    /// The number of trials of all settings together.
    #[must_use]
    pub const fn total_trials(&self) -> usize {
        self.cluster_runs.len() * self.design.trials as usize
    }

    #[must_use]
    pub fn time_limit_us(&self, setting_index: usize) -> u64 {
        time_limit_us(&self.cluster_runs[setting_index])
    }

    /// The run from which a trial starts. `trial_number` counts the setting's trials from 0.
    fn initial_run(&self, setting_index: usize, trial_number: u32) -> Result<Run, InputError> {
        let cluster = self.cluster_runs[setting_index].at_start(u64::from(self.design.seed) + u64::from(trial_number));
        match &self.moment {
            Some(moment) => moment.trial_start(&cluster, &self.settings[setting_index]),
            None => Ok(cluster),
        }
    }

    fn play_trial(&self, setting_index: usize, trial_number: u32) -> Result<TrialRunner, InputError> {
        TrialRunner::play(
            self.initial_run(setting_index, trial_number)?,
            self.design.preset,
            self.settings[setting_index].node_timeout,
        )
    }

    /// Plays the trial at a position in `0..total_trials()`, which counts through one setting after another.
    ///
    /// # Errors
    /// [`InputError`] if the trial cannot start.
    pub fn play(&self, position: usize) -> Result<Trial, InputError> {
        let trials_per_setting = self.design.trials as usize;
        let trial_number = u32::try_from(position % trials_per_setting).unwrap_or(u32::MAX);
        self.play_trial(position / trials_per_setting, trial_number).map(|player| player.trial())
    }

    /// One trial as a run, positioned at its end.
    ///
    /// # Errors
    /// [`InputError`] if there is no such trial.
    pub fn trial_run(&self, setting_index: usize, trial_number: u32) -> Result<Run, InputError> {
        if setting_index >= self.cluster_runs.len() || trial_number >= self.design.trials {
            return Err(InputError::new(Code::NoSuch, "trial", "there is no such trial"));
        }
        self.play_trial(setting_index, trial_number).map(TrialRunner::into_run)
    }

    /// Checks the number of events that the trials have taken so far.
    ///
    /// # Errors
    /// [`InputError`] beyond [`EVENTS_MAX`].
    pub fn check_events(events: u64) -> Result<(), InputError> {
        let message = format!("the trials take more than {EVENTS_MAX} events; use fewer trials or settings");
        if events > EVENTS_MAX { Err(InputError::new(Code::TooMuch, "trials", message)) } else { Ok(()) }
    }
}

/// An experiment with the trials that have been played, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    study: Study,
    trials: Vec<Trial>,
    event_count: u64,
}

impl Report {
    #[must_use]
    pub const fn new(study: Study) -> Self {
        Self { study, trials: Vec::new(), event_count: 0 }
    }

    /// A report of trials that were played elsewhere.
    #[must_use]
    pub fn with_trials(study: Study, trials: Vec<Trial>) -> Self {
        Self { study, event_count: trials.iter().map(|trial| trial.events).sum(), trials }
    }

    #[must_use]
    pub const fn study(&self) -> &Study {
        &self.study
    }

    #[must_use]
    pub fn trials(&self) -> &[Trial] {
        &self.trials
    }

    /// Plays more trials, for about `event_count` events. Returns whether all trials have been played.
    ///
    /// # Errors
    /// [`InputError`] if a trial cannot start, or the limit on events is exceeded.
    pub fn advance(&mut self, event_count: u64) -> Result<bool, InputError> {
        let event_limit = self.event_count.saturating_add(event_count);
        while self.trials.len() < self.study.total_trials() && self.event_count < event_limit {
            let trial = self.study.play(self.trials.len())?;
            self.event_count += trial.events;
            self.trials.push(trial);
            Study::check_events(self.event_count)?;
        }
        Ok(self.trials.len() == self.study.total_trials())
    }

    /// Each setting with its trials.
    pub fn settings(&self) -> impl Iterator<Item = (&Setting, &[Trial])> {
        self.study.settings.iter().zip(self.trials.chunks(self.study.design.trials as usize))
    }

    /// For a [sweep](super::Sweep) over a parameter, the consecutive values at which most trials end in the same way.
    #[must_use]
    pub fn stretches(&self) -> Vec<SweepInterval> {
        let values = self.study.design.sweep.map(super::sweep::Sweep::values).unwrap_or_default();
        let mut intervals: Vec<SweepInterval> = Vec::new();
        for (value, (_, trials)) in values.into_iter().zip(self.settings()) {
            let ending = Summary::of(trials).usual_ending();
            match intervals.last_mut() {
                Some(last) if last.ending == ending => last.to = value,
                _ => intervals.push(SweepInterval { from: value, to: value, ending }),
            }
        }
        intervals
    }

    /// The distributions and shares of each setting.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let design = &self.study.design;
        let preset_measures = Measure::of_preset(design.preset);
        let result = |(index, (setting, trials)): (usize, (&Setting, &[Trial]))| {
            let mut result = json!(Summary::of(trials));
            result["setting"] = json!(setting);
            result["time_limit_ms"] = json!(self.study.time_limit_us(index) / 1_000);
            result["published"] = json!(published(design.preset, setting));
            for &measure in Measure::ALL {
                result[measure.name()] =
                    json!(Distribution::of(trials, measure).filter(|_| preset_measures.contains(&measure)));
            }
            result
        };
        let results: Vec<Value> = self.settings().enumerate().map(result).collect();
        let mut report = json!({
            "preset": design.preset,
            "trials": design.trials,
            "seed": design.seed,
            "events": self.event_count,
            "results": results,
        });
        if let Some(sweep) = design.sweep {
            report["sweep"] = json!({ "field": sweep.field, "values": sweep.values(), "stretches": self.stretches() });
        }
        report
    }

    /// One line per trial. Settings count from 1.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let measure_names: Vec<&str> = Measure::ALL.iter().map(|measure| measure.name()).collect();
        let mut csv = format!("setting,seed,reached_limit,violated,winner,{}\n", measure_names.join(","));
        for (setting, (_, trials)) in (1..).zip(self.settings()) {
            for (seed, trial) in (u64::from(self.study.design.seed)..).zip(trials) {
                // Numbers are rounded to three decimals.
                let format_cell = |value: Option<f64>| {
                    value.map(|number| ((number * 1e3).round() / 1e3).to_string()).unwrap_or_default()
                };
                let values: Vec<String> = Measure::ALL.iter().map(|measure| format_cell(measure.of(trial))).collect();
                let winner = format_cell(trial.winner.map(f64::from));
                let Trial { is_limited, is_violated, .. } = trial;
                let _ = writeln!(csv, "{setting},{seed},{is_limited},{is_violated},{winner},{}", values.join(","));
            }
        }
        csv
    }
}
