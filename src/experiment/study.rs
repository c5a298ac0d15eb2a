//! A validated experiment, and its results.

use super::design::{Design, Preset, SETTINGS_MAX, Setting, TRIALS_MAX};
use super::published::published;
use super::statistics::{Distribution, Measure, Summary};
use super::trial::{Player, Trial, time_limit_us};
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::{Column, Table, evaluate};
use crate::sim::{Action, Placed};
use serde_json::{Value, json};
use std::fmt::Write;

/// The most events of all trials together.
pub const EVENTS_MAX: u64 = 200_000_000;

/// An experiment whose trials can be played in any order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Study {
    design: Design,
    /// The cluster of each setting.
    clusters: Vec<Run>,
    /// For [`Preset::CurrentMoment`], the state that the trials start from.
    state: Option<Table>,
    /// The actions that give the extensions the values that they have in that state.
    changes: Vec<Action>,
}

impl Study {
    /// # Errors
    /// [`InputError`] if the design exceeds a limit, or a setting describes no valid cluster.
    pub fn of(base: &Run, mut design: Design) -> Result<Self, InputError> {
        if !(1..=TRIALS_MAX).contains(&design.trials) {
            return Err(InputError::new(
                Code::Range,
                "trials",
                format!("{} is not between 1 and {TRIALS_MAX}", design.trials),
            ));
        }
        if design.settings.len() > SETTINGS_MAX {
            return Err(InputError::new(
                Code::TooMuch,
                "settings",
                format!("there are more than {SETTINGS_MAX} items"),
            ));
        }
        if design.settings.is_empty() {
            design.settings = design.preset.settings();
        }
        let within =
            |index: usize, error: InputError| InputError { path: format!("settings[{index}].{}", error.path), ..error };
        let clusters = design
            .settings
            .iter()
            .enumerate()
            .map(|(index, it)| it.cluster(base, design.preset).map_err(|error| within(index, error)));
        let clusters = clusters.collect::<Result<_, _>>()?;
        let (mut state, mut changes) = (None, Vec::new());
        if design.preset == Preset::CurrentMoment {
            let session = Session::from_run(base.clone())?;
            changes = session.sim().extension_changes();
            let table = state.insert(Table::at_moment(&session));
            table.rows.iter_mut().for_each(|row| row.set(Column::Timeout, ""));
        }
        let study = Self { design, clusters, state, changes };
        for setting in 0..study.clusters.len() {
            study.start(setting, 0).and_then(Session::from_run).map_err(|error| within(setting, error))?;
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
        self.clusters.len() * self.design.trials as usize
    }

    #[must_use]
    pub fn time_limit_us(&self, setting: usize) -> u64 {
        time_limit_us(&self.clusters[setting])
    }

    fn start(&self, setting: usize, number: u32) -> Result<Run, InputError> {
        let cluster = self.clusters[setting].at_start(u64::from(self.design.seed) + u64::from(number));
        let Some(mut table) = self.state.clone() else { return Ok(cluster) };
        table.set_settings(&cluster);
        let says = "a run with this setting cannot start from the current moment";
        let mut run = evaluate(&table).run.ok_or_else(|| InputError::new(Code::CannotBeDone, "protocol", says))?;
        for mut action in self.changes.iter().copied() {
            if let (Action::SetDurations { durations, .. }, Some(_)) =
                (&mut action, self.design.settings[setting].sync_ms)
            {
                durations.sync_us = cluster.extensions.disk.durations.sync_us;
            }
            run.commands.push(Placed::manual(run.position, run.playhead_us, action));
            (run.position, run.digest) = (run.position + 1, None);
        }
        Ok(run)
    }

    /// Plays the trial at a position in `0..total_trials()`, which counts through one setting after another.
    ///
    /// # Errors
    /// [`InputError`] if the trial cannot start.
    pub fn play(&self, position: usize) -> Result<Trial, InputError> {
        let trials = self.design.trials as usize;
        let number = u32::try_from(position % trials).unwrap_or(u32::MAX);
        Player::play(self.start(position / trials, number)?, self.design.preset).map(|player| player.trial())
    }

    /// One trial as a run, positioned at its end.
    ///
    /// # Errors
    /// [`InputError`] if there is no such trial.
    pub fn trial_run(&self, setting: usize, number: u32) -> Result<Run, InputError> {
        if setting >= self.clusters.len() || number >= self.design.trials {
            return Err(InputError::new(Code::NoSuch, "trial", "there is no such trial"));
        }
        Player::play(self.start(setting, number)?, self.design.preset).map(Player::into_record)
    }

    /// Checks the number of events that the trials have taken so far.
    ///
    /// # Errors
    /// [`InputError`] beyond [`EVENTS_MAX`].
    pub fn check_events(events: u64) -> Result<(), InputError> {
        let says = format!("the trials take more than {EVENTS_MAX} events; use fewer trials or settings");
        if events > EVENTS_MAX { Err(InputError::new(Code::TooMuch, "trials", says)) } else { Ok(()) }
    }
}

/// An experiment with the trials that have been played, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    study: Study,
    trials: Vec<Trial>,
    events: u64,
}

impl Report {
    #[must_use]
    pub const fn new(study: Study) -> Self {
        Self { study, trials: Vec::new(), events: 0 }
    }

    /// A report of trials that were played elsewhere.
    #[must_use]
    pub fn with_trials(study: Study, trials: Vec<Trial>) -> Self {
        Self { study, events: trials.iter().map(|it| it.events).sum(), trials }
    }

    #[must_use]
    pub const fn study(&self) -> &Study {
        &self.study
    }

    #[must_use]
    pub fn trials(&self) -> &[Trial] {
        &self.trials
    }

    /// Plays further trials of about this many events. Returns whether all have been played.
    ///
    /// # Errors
    /// [`InputError`] if a trial cannot start, or the limit on events is exceeded.
    pub fn advance(&mut self, events: u64) -> Result<bool, InputError> {
        let end = self.events.saturating_add(events);
        while self.trials.len() < self.study.total_trials() && self.events < end {
            let trial = self.study.play(self.trials.len())?;
            self.events += trial.events;
            self.trials.push(trial);
            Study::check_events(self.events)?;
        }
        Ok(self.trials.len() == self.study.total_trials())
    }

    /// Each setting with its trials.
    pub fn settings(&self) -> impl Iterator<Item = (&Setting, &[Trial])> {
        self.study.design.settings.iter().zip(self.trials.chunks(self.study.design.trials as usize))
    }

    /// The distributions and shares of each setting.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let design = &self.study.design;
        let measured = Measure::of_preset(design.preset);
        let result = |(index, (setting, trials)): (usize, (&Setting, &[Trial]))| {
            let mut result = json!(Summary::of(trials));
            result["setting"] = json!(setting);
            result["time_limit_ms"] = json!(self.study.time_limit_us(index) / 1_000);
            result["published"] = json!(published(design.preset, setting));
            for &measure in Measure::ALL {
                result[measure.name()] =
                    json!(Distribution::of(trials, measure).filter(|_| measured.contains(&measure)));
            }
            result
        };
        let results: Vec<Value> = self.settings().enumerate().map(result).collect();
        json!({ "preset": design.preset, "trials": design.trials, "seed": design.seed, "events": self.events, "results": results })
    }

    /// One line per trial. Settings count from 1.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let names: Vec<&str> = Measure::ALL.iter().map(|it| it.name()).collect();
        let mut text = format!("setting,seed,reached_limit,violated,winner,{}\n", names.join(","));
        for (setting, (_, trials)) in (1..).zip(self.settings()) {
            for (seed, trial) in (u64::from(self.study.design.seed)..).zip(trials) {
                let cell =
                    |value: Option<f64>| value.map(|it| ((it * 1e3).round() / 1e3).to_string()).unwrap_or_default();
                let values: Vec<String> = Measure::ALL.iter().map(|it| cell(it.of(trial))).collect();
                let winner = cell(trial.winner.map(f64::from));
                let _ = writeln!(
                    text,
                    "{setting},{seed},{},{},{winner},{}",
                    trial.is_limited,
                    trial.is_violated,
                    values.join(",")
                );
            }
        }
        text
    }
}
