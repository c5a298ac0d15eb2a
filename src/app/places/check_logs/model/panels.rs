//! Chooses and fills the panels beside the replay of an imported log. Unlike a simulation, a log has only two: the node
//! table ([`Pane::State`]) and the sequence diagram.

use super::state::ImportedLogs;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::{Arrangement, fits_workspace};
use crate::app::places::check_logs::view::panels::sequence;
use crate::app::places::check_logs::view::table::log_table;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::protocol_view::Pane;
use std::rc::Rc;

impl ImportedLogs {
    /// The layout of the panels. The simple view has at most the table. The protocol view adds the diagram, in a
    /// workspace if the screen is large enough and the table is not the selected pane, and in a tab otherwise.
    pub(crate) fn arrangement(&self, context: RunContext<'_>, screen_size: (f64, f64)) -> Arrangement {
        let is_protocol_view = context.view_state.is_protocol_view;
        if !is_protocol_view {
            Arrangement::Simple(self.has_logs().then_some(Pane::State))
        } else if fits_workspace(screen_size) && context.protocol_view.pane != Pane::State {
            Arrangement::Workspace(Pane::Sequence)
        } else {
            Arrangement::Tabs(if context.protocol_view.pane == Pane::Sequence { Pane::Sequence } else { Pane::State })
        }
    }

    /// Builds the content of the visible panels at the replay's position.
    pub(crate) fn contents(
        &self,
        context: RunContext<'_>,
        is_visible: &dyn Fn(Pane) -> bool,
        widths: Widths,
    ) -> Contents {
        let Ok(replay) = &self.replay else { return Contents::default() };
        let is_protocol_view = context.view_state.is_protocol_view;
        let first_entry = context.protocol_view.first_entry;
        let build_table = || log_table(replay, &self.state, is_protocol_view, first_entry, widths.table_space);
        // A log has about two lines for each event of a simulation.
        let event_count = 2 * context.protocol_view.event_count(widths.diagram_rem);
        Contents {
            table: is_visible(Pane::State).then(|| Rc::new(build_table())),
            sequence: is_visible(Pane::Sequence).then(|| Rc::new(sequence(replay, event_count))),
            ..Contents::default()
        }
    }
}
