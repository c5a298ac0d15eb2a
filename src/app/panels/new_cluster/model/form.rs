//! The state of the *New cluster* form.

use super::settings::Draft;
use crate::app::stage::run::model::effect::Effect;
use crate::scenario::Run;
use crate::session::Session;

#[derive(Clone, Debug)]
pub enum NewClusterMsg {
    /// Selects the cluster, and previews it in the cluster view.
    Choose(Option<Box<Run>>),
    /// Opens or edits *All settings*.
    Settings(Box<Draft>),
    Start,
}

#[derive(Clone, Debug, Default)]
pub struct NewCluster {
    /// The run that *Start* begins, with the selected protocol, size and network.
    pub chosen_run: Option<Box<Run>>,
    /// The text in the *All settings* form, which overrides `chosen_run`. `None` until the user opens that form.
    pub settings_draft: Option<Box<Draft>>,
    /// A simulation of `chosen_run` for the cluster view to draw; `None` if it is invalid.
    pub preview: Option<Box<Session>>,
}

impl NewCluster {
    /// Proposes the current cluster with another seed and the standard rules.
    pub fn propose(&mut self, mut current_run: Run, seed: u64) {
        current_run.seed = seed;
        let mut run = current_run.into_new_sandbox();
        run.protocol.clear_changes();
        self.update(NewClusterMsg::Choose(Some(Box::new(run))));
    }

    pub fn update(&mut self, msg: NewClusterMsg) -> Option<Effect> {
        match (msg, &mut self.settings_draft) {
            (NewClusterMsg::Choose(run), _) => {
                self.preview = run.clone().and_then(|run| Session::from_run(*run).ok()).map(Box::new);
                self.chosen_run = run;
            }
            (NewClusterMsg::Settings(draft), _) => self.settings_draft = Some(draft),
            (NewClusterMsg::Start, None) => return self.chosen_run.clone().map(Effect::Begin),
            (NewClusterMsg::Start, Some(draft)) => match draft.apply(self.chosen_run.as_ref()?) {
                Ok(run) => return Some(Effect::Begin(Box::new(run))),
                Err(error) => draft.error = Some(error),
            },
        }
        None
    }
}
