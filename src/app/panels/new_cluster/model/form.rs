//! The state of the *New cluster* form.

use super::settings::Draft;
use crate::app::common::model::fields::read;
use crate::app::stage::run::model::effect::Effect;
use crate::raft::REPLICAS_MAX;
use crate::scenario::{InputError, Run};
use crate::session::Session;

#[derive(Clone, Debug)]
pub enum NewClusterMsg {
    /// Selects the cluster, and previews it in the cluster view.
    Choose(Option<Box<Run>>),
    /// The number of nodes, as typed.
    NodeCount(String),
    /// Opens *All settings*.
    OpenSettings,
    /// Edits *All settings*.
    Settings(Box<Draft>),
    Start,
}

#[derive(Clone, Debug, Default)]
pub struct NewCluster {
    /// The run that *Start* begins, with the selected protocol, size and network.
    pub chosen_run: Option<Box<Run>>,
    /// The text in the field for the number of nodes; `None` while it shows that of `chosen_run`.
    pub node_count_text: Option<String>,
    /// Why that text was refused.
    pub node_count_error: Option<InputError>,
    /// The text in the *All settings* form, which overrides `chosen_run`. `None` until the user opens that form.
    pub settings_draft: Option<Box<Draft>>,
    /// A simulation of the chosen settings for the cluster view to draw; `None` if it is invalid.
    pub preview: Option<Box<Session>>,
}

fn parse_node_count(text: &str) -> Result<u8, InputError> {
    let number = read("replicas", text, 1)?;
    match u8::try_from(number) {
        Ok(node_count @ 1..=REPLICAS_MAX) => Ok(node_count),
        _ => Err(InputError::out_of_range("replicas", number.into(), 1..=REPLICAS_MAX.into())),
    }
}

impl NewCluster {
    /// Proposes the current cluster with another seed and the standard rules.
    pub fn propose(&mut self, mut current_run: Run, seed: u64) {
        current_run.seed = seed;
        let mut run = current_run.into_new_run();
        run.protocol.clear_changes();
        self.update(NewClusterMsg::Choose(Some(Box::new(run))));
    }

    /// Checks the typed number of nodes, and keeps the error.
    fn accepts_node_count(&mut self) -> bool {
        self.node_count_error = self.node_count_text.as_deref().and_then(|text| parse_node_count(text).err());
        self.node_count_error.is_none()
    }

    pub fn update(&mut self, msg: NewClusterMsg) -> Option<Effect> {
        match (msg, &mut self.settings_draft) {
            (NewClusterMsg::Choose(run), _) => {
                self.preview = run.clone().and_then(|run| Session::from_run(*run).ok()).map(Box::new);
                self.chosen_run = run;
            }
            (NewClusterMsg::Settings(draft), _) => {
                // While a field is invalid, the preview keeps the last valid cluster.
                if let Some(Ok(run)) = self.chosen_run.as_ref().map(|run| draft.apply(run)) {
                    self.preview = Session::from_run(run).ok().map(Box::new);
                }
                self.settings_draft = Some(draft);
            }
            (NewClusterMsg::NodeCount(text), _) => {
                if let Ok(node_count) = parse_node_count(&text) {
                    let run = self.chosen_run.take()?.resized(node_count);
                    self.update(NewClusterMsg::Choose(Some(Box::new(run))));
                }
                (self.node_count_text, self.node_count_error) = (Some(text), None);
            }
            (NewClusterMsg::OpenSettings, _) => {
                if self.accepts_node_count() {
                    self.settings_draft = Some(Box::new(Draft::of_run(self.chosen_run.as_ref()?)));
                }
            }
            (NewClusterMsg::Start, None) => {
                if self.accepts_node_count() {
                    return self.chosen_run.clone().map(Effect::Begin);
                }
            }
            (NewClusterMsg::Start, Some(draft)) => match draft.apply(self.chosen_run.as_ref()?) {
                Ok(run) => return Some(Effect::Begin(Box::new(run))),
                Err(error) => draft.error = Some(error),
            },
        }
        None
    }
}
