//! The picture of a counterexample: every node's log at the violation.

use crate::app::common::ui::browser;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{Request, node_table};
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The width for which the table chooses its columns.
const WIDTH_REM: f64 = 30.0;

#[derive(PartialEq, Eq, Properties)]
pub struct PictureProps {
    pub link: String,
}

#[component]
pub fn Picture(PictureProps { link }: &PictureProps) -> Html {
    let table = use_memo(link.clone(), |link| {
        let session = Session::from_run(Run::from_link(link).ok()??).ok()?;
        let offsets: Vec<u64> = session.sim().violations().iter().filter_map(|violation| violation.offset).collect();
        let width_rem = WIDTH_REM.min(browser::width_rem() - 4.0);
        let mut table =
            node_table(&session, &Request { width_rem, is_large: true, offsets: &offsets, ..Request::default() });
        // They describe messages in flight, which the picture does not show.
        table.notes.clear();
        Some(Rc::new(table))
    });
    html! {
        if let Some(table) = &*table {
            <figure class="card counterexample"><Table table={table.clone()} />{ legend(table) }</figure>
        }
    }
}
