//! Decides which panels appear beside the cluster view, given the size of the screen and the user's choice of view.
//! [`Pane::State`] is the node table. Only the visible panels are computed.

use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::{Overlay, Tab};

/// The smallest screen that shows the table and another panel together.
const WIDTH_MIN_REM: f64 = 56.0;
const HEIGHT_MIN_REM: f64 = 30.0;
const PORTRAIT_WIDTH_MIN_REM: f64 = 64.0;
const PHONE_WIDTH_MAX_REM: f64 = 33.0;
/// In a lower window, the history and the sequence diagram would have only a few rows above the table.
const LOW_WINDOW_REM: f64 = 44.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// The cluster view, and at most one panel that the user does not choose.
    Simple(Option<Pane>),
    /// The cluster view and the panel of the selected tab.
    Tabs(Pane),
    /// The cluster view, the table, and the panel of the selected tab.
    Workspace(Pane),
    /// A workspace in which the selected tab also takes the place of the table.
    TallTab(Pane),
}

impl Arrangement {
    pub fn shows(self, pane: Pane) -> bool {
        match self {
            Self::Simple(only_pane) => only_pane == Some(pane),
            // Who can win and which entries are safe depend on the logs, so the table stays beside those panes.
            Self::Tabs(tab) => tab == pane || pane == Pane::State && tab.is_prediction(),
            Self::TallTab(tab) => tab == pane,
            Self::Workspace(tab) => tab == pane || pane == Pane::State,
        }
    }
}

/// The arrangement of a run's panels on a screen of this size, in rem.
pub fn arrange_run(run: RunContext<'_>, screen_size_rem: (f64, f64)) -> Arrangement {
    if run.view_state.is_setting_up() || run.view_state.overlay() == Overlay::Why {
        return Arrangement::Simple(None);
    }
    let is_protocol_view = run.view_state.is_protocol_view;
    if run.view_state.overlay() == Overlay::NextLeader {
        return Arrangement::Simple(Some(Pane::State));
    }
    if !is_protocol_view {
        // A lesson chooses its own panel, or none.
        return Arrangement::Simple(run.references().map_or(Some(Pane::State), |references| references.pane));
    }
    let pane = run.protocol_view.pane;
    if !fits_workspace(screen_size_rem) || run.compared_run.is_some() || pane == Pane::State {
        Arrangement::Tabs(pane)
    } else if replaces_table(run, pane, screen_size_rem) {
        Arrangement::TallTab(pane)
    } else {
        Arrangement::Workspace(pane)
    }
}

/// Whether a tab of the workspace needs the table's height too.
fn replaces_table(run: RunContext<'_>, pane: Pane, (_, height): (f64, f64)) -> bool {
    // A lesson's text refers to the table, and a large cluster has its tabs in another column.
    let keeps_table = height >= LOW_WINDOW_REM
        || run.lesson_player.course().is_some()
        || run.session.is_some_and(|session| usize::from(session.sim().replicas()) > DETAILED_NODES_MAX);
    match pane {
        Pane::Executor | Pane::Modes | Pane::States => true,
        Pane::Sequence => !keeps_table,
        Pane::Next => run.view_state.tab == Tab::Events && !keeps_table,
        _ => false,
    }
}

pub fn fits_workspace((width, height): (f64, f64)) -> bool {
    width >= WIDTH_MIN_REM && height >= HEIGHT_MIN_REM && (width > height || width >= PORTRAIT_WIDTH_MIN_REM)
}

/// Whether a tab takes the place of the ring, because an upright phone has too little height for both. The ring
/// returns when the user has to see or pick a node.
pub fn replaces_ring(run: RunContext<'_>, pane: Pane, (width, height): (f64, f64)) -> bool {
    let is_long = match pane {
        Pane::State | Pane::Executor => false,
        Pane::Next => run.view_state.tab == Tab::Events,
        _ => true,
    };
    let needs_ring = run.toolbar.tool().is_some() || run.view_state.has_selection() || run.compared_run.is_some();
    let is_phone = width < height && width < PHONE_WIDTH_MAX_REM;
    is_long && is_phone && run.is_sandbox() && run.asked_question().is_none() && !needs_ring
}
