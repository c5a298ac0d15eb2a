//! Decides how the panels are arranged on a screen.

use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::look::{Overlay, Panel};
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

/// The arrangement of a run's panels on a screen of this size, in rem.
pub fn arrange_run(run: RunContext<'_>, screen: (f64, f64), is_presenting: bool) -> Arrangement {
    if run.look.panel.is_new() || run.look.overlay() == Overlay::Why {
        return Arrangement::Simple(None);
    }
    if !run.look.is_close {
        return Arrangement::Simple(run.references().map_or(Some(Pane::State), |references| references.pane));
    }
    let has_card = run.school.course().is_some() || run.chapter().is_some() || run.question().is_some();
    if !fits_workspace(screen) || is_presenting || has_card || run.beside.is_some() {
        // An exported picture has the table, whichever tab was open.
        return Arrangement::Tabs(if run.look.panel == Panel::Share { Pane::State } else { run.protocol.pane });
    }
    let has_sequence = screen.1 >= SEQUENCE_FROM_REM;
    let inspector = match run.protocol.pane {
        Pane::Next | Pane::State => Pane::Rules,
        Pane::Sequence if has_sequence => Pane::Rules,
        other => other,
    };
    Arrangement::Workspace { inspector, has_sequence }
}

pub fn fits_workspace((width, height): (f64, f64)) -> bool {
    width >= WORKSPACE_REM.0 && height >= WORKSPACE_REM.1
}
