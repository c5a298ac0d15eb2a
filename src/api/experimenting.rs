//! Lets JavaScript run an [experiment](crate::experiment): many simulations (*trials*) that compare cluster settings.
//! It runs in slices, so that the caller can cancel it. `package/hunt.js` wraps this in a promise.

use super::{Simulation, from_js, input_error};
use crate::experiment::{Design, Report, Study};
use crate::raft::Family;
use crate::scenario::{Run, run_from_wire, v1};
use wasm_bindgen::prelude::*;

/// The internal state of a call to `experiment`. Use `experiment` instead.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Experimenter(Report);

#[wasm_bindgen]
impl Experimenter {
    /// Prepares an experiment, without running any trials.
    ///
    /// Throws a `RaftwerkError` if the design or the scenario is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(design: &JsValue, scenario: &JsValue) -> Result<Self, JsValue> {
        let design: Design = from_js("options", design)?;
        let base_run = if scenario.is_undefined() {
            Ok(Run::of(Family::Classic))
        } else {
            run_from_wire(from_js::<v1::Scenario>("scenario", scenario)?)
        };
        base_run
            .and_then(|base| Study::of(&base, design))
            .map(|study| Self(Report::new(study)))
            .map_err(|error| input_error(&error))
    }

    /// Runs trials for about `events` events, and returns whether all trials are complete.
    ///
    /// Throws a `RaftwerkError` if the experiment exceeds its limit of 200 million events.
    pub fn go(&mut self, events: u32) -> Result<bool, JsValue> {
        self.0.advance(events.into()).map_err(|error| input_error(&error))
    }

    /// The number of trials that have finished.
    #[must_use]
    pub fn played(&self) -> usize {
        self.0.trials().len()
    }

    /// The total number of trials, over all settings.
    #[must_use]
    pub fn total(&self) -> usize {
        self.0.study().total_trials()
    }

    /// The results as JSON text.
    #[must_use]
    pub fn json(&self) -> String {
        self.0.to_json().to_string()
    }

    /// The results as CSV, with one line per trial.
    #[must_use]
    pub fn csv(&self) -> String {
        self.0.to_csv()
    }

    /// Returns one trial as a simulation. `setting` and `trial` both count from 0.
    ///
    /// Throws a `RaftwerkError` if there is no such trial.
    pub fn open(&self, setting: usize, trial: u32) -> Result<Simulation, JsValue> {
        Simulation::from_run(self.0.study().trial_run(setting, trial).map_err(|error| input_error(&error))?)
    }
}
