//! Shows the logs that the user is typing, as the run will show them.

use crate::app::common::ui::browser;
use crate::app::panels::state_editor::model::form::Editor;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::label;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The widths for which the table is laid out, on a phone and elsewhere. Longer logs are folded.
const NARROW_REM: f64 = 22.0;
const WIDE_REM: f64 = 36.0;

#[derive(PartialEq, Properties)]
pub(super) struct PreviewProps {
    pub editor: Rc<Editor>,
}

#[component]
pub(super) fn Preview(PreviewProps { editor }: &PreviewProps) -> Html {
    let is_wide = browser::matches_media("(width >= 40em)");
    let width_rem = if is_wide { WIDE_REM } else { NARROW_REM };
    let options = TableOptions { width_rem, has_votes: is_wide, prefers_logs: true, ..TableOptions::default() };
    let session = editor.outcome.run.clone().and_then(|run| Session::from_run(run).ok());
    html! {
        <figure class="panel state-preview" aria-label={label!("editor-preview")}>
            if let Some(table) = session.map(|session| Rc::new(node_table(&session, &options))) {
                <Table table={table.clone()} />
                { legend(&table) }
            } else {
                <p class="note">{ label!("editor-no-preview") }</p>
            }
        </figure>
    }
}
