//! The picture of a counterexample: the cluster and every node's log at the violation, beside the chain of causes.

use crate::app::common::ui::browser;
use crate::app::panels::why::ui::Causes;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::still::ui::StillPicture;
use crate::report::search_target::SearchTarget;
use crate::scenario::Run;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The width for which the table chooses its columns.
const TABLE_WIDTH_REM: f64 = 27.0;
/// The size of the cluster view on a wide screen, in pixels.
const CLUSTER_SIZE: Point = (450.0, 370.0);
/// The margins of the page and of the card.
const MARGINS_REM: f64 = 4.0;

#[derive(PartialEq, Properties)]
pub struct EvidenceProps {
    /// The link to the run that violates safety.
    pub run_link: String,
    /// The buttons below the cluster view.
    pub children: Html,
}

fn log_table(session: &Session, width_rem: f64) -> Html {
    let violation_offsets: Vec<u64> =
        session.sim().violations().iter().filter_map(|violation| violation.offset).collect();
    let mut table = node_table(
        session,
        &TableOptions { width_rem, unfolded_offsets: &violation_offsets, ..TableOptions::default() },
    );
    // The notes describe messages in flight, which the table does not show.
    table.notes.clear();
    let table = Rc::new(table);
    html! {
        <figure class="card counterexample">
            <Table table={table.clone()} />
            { legend(&table) }
        </figure>
    }
}

#[component]
pub fn Evidence(EvidenceProps { run_link, children }: &EvidenceProps) -> Html {
    let figures = use_memo(run_link.clone(), |run_link| {
        let session = Rc::new(Session::from_run(Run::from_link(run_link).ok()??).ok()?);
        let available_width_rem = browser::width_rem() - MARGINS_REM;
        let (callout, logs) =
            (Callout::for_last_event(&session), log_table(&session, TABLE_WIDTH_REM.min(available_width_rem)));
        // One rem is 16 pixels.
        let size = (CLUSTER_SIZE.0.min(16.0 * available_width_rem), CLUSTER_SIZE.1);
        Some((html! { <StillPicture {session} {size} {callout} /> }, logs))
    });
    let (cluster_picture, logs) = (*figures).clone().unwrap_or_default();
    html! {
        <div class="evidence">
            <div>{ cluster_picture }{ children.clone() }</div>
            <div>
                { logs }
                <Causes link={run_link.clone()} target={SearchTarget::Violation} />
            </div>
        </div>
    }
}
