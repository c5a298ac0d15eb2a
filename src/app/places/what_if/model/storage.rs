//! Keeps the form and the last experiment of *What if?* across a reload. The results are not stored, because running
//! the same [`Design`] again reproduces them.

use super::form::ExperimentForm;
use super::state::{Tab, WhatIf};
use crate::app::common::model::environment::PageEnvironment;
use crate::experiment::{Design, SETTINGS_MAX};

/// The key in the browser tab's storage.
const STORAGE_KEY: &str = "experiment.1";

/// The form, [`WhatIf::last_experiment`], and whether *Experiment* is the selected tab.
type StoredState = (ExperimentForm, Option<(Design, String)>, bool);

impl WhatIf {
    pub fn restore(environment: &dyn PageEnvironment) -> Self {
        let stored_state =
            environment.tab_item(STORAGE_KEY).and_then(|json| serde_json::from_str::<StoredState>(&json).ok());
        let Some((form, last_experiment, is_tab_selected)) =
            stored_state.filter(|(form, ..)| (1..=SETTINGS_MAX).contains(&form.rows.len()))
        else {
            return Self::default();
        };
        let tab = if is_tab_selected { Tab::Experiment } else { Tab::default() };
        Self { tab, form, last_experiment, awaits_rerun: true, ..Self::default() }
    }

    pub fn save(&self, environment: &mut dyn PageEnvironment) {
        let stored_state = (&self.form, &self.last_experiment, self.tab == Tab::Experiment);
        environment.set_tab_item(STORAGE_KEY, &serde_json::to_string(&stored_state).unwrap_or_default());
    }
}
