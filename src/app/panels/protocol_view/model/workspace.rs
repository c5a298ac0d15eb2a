//! Decides how the panels are arranged on a screen.

use crate::app::Page;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::run::model::panes::Pane;

/// The smallest screen that shows the panels together, and the height from which the sequence diagram has its own.
const WORKSPACE_REM: (f64, f64) = (64.0, 35.0);
const SEQUENCE_FROM_REM: f64 = 53.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// The cluster view, and at most one panel that the user does not choose.
    Simple(Option<Pane>),
    /// The cluster view and the panel of the selected tab.
    Tabs(Pane),
    /// All frames together. The inspector shows this pane.
    Workspace { inspector: Pane, has_sequence: bool },
}

impl Arrangement {
    pub fn shows(self, pane: Pane) -> bool {
        match self {
            Self::Simple(only) => only == Some(pane),
            // A forecast is about the logs, so they stay beside it.
            Self::Tabs(tab) => tab == pane || pane == Pane::State && matches!(tab, Pane::Election | Pane::Entries),
            Self::Workspace { inspector, has_sequence } => {
                matches!(pane, Pane::Next | Pane::State) || pane == inspector || pane == Pane::Sequence && has_sequence
            }
        }
    }
}

impl Page {
    /// The arrangement for a screen of this size, in rem.
    pub(crate) fn arrangement(&self, (width, height): (f64, f64)) -> Arrangement {
        if (self.look.panel.is_new() || self.explanation().is_some()) && self.traced.is_none() {
            return Arrangement::Simple(None);
        }
        if !self.look.is_close {
            return Arrangement::Simple(match &self.traced {
                Some(traced) => traced.has_logs().then_some(Pane::State),
                None => self.references().map_or(Some(Pane::State), |references| references.pane),
            });
        }
        // An imported log has only the table and the sequence diagram.
        let pane = match self.protocol.pane {
            pane if self.traced.is_none() || pane == Pane::Sequence => pane,
            _ => Pane::State,
        };
        let has_card = self.school.course().is_some() || self.chapter().is_some() || self.question().is_some();
        let is_taken = self.traced.is_none() && (has_card || self.beside.is_some());
        if width < WORKSPACE_REM.0 || height < WORKSPACE_REM.1 || self.choices.is_projector || is_taken {
            // An exported picture has the table, whichever tab was open.
            return Arrangement::Tabs(if self.look.panel == Panel::Share { Pane::State } else { pane });
        }
        let has_sequence = height >= SEQUENCE_FROM_REM && self.traced.is_none();
        let inspector = match pane {
            _ if self.traced.is_some() => Pane::Sequence,
            Pane::Next | Pane::State => Pane::Rules,
            Pane::Sequence if has_sequence => Pane::Rules,
            other => other,
        };
        Arrangement::Workspace { inspector, has_sequence }
    }
}
