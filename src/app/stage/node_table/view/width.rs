//! How wide the table of the simple view has to be. The cluster view gets the rest.

use super::run::{TableOptions, longest_log_length, node_table};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::session::Session;

/// The inner width of each table with a fixed size. `www/styles/layout.css` adds the margins.
const INNER_WIDTHS_REM: [(TableWidth, f64); 2] = [(TableWidth::Narrow, 20.875), (TableWidth::Medium, 25.625)];
/// The longest log that a narrow table shows whole, with its commands.
const NARROW_ENTRIES_MAX: u64 = 4;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TableWidth {
    #[default]
    Narrow,
    Medium,
    /// As wide as the cluster view.
    Full,
}

impl TableWidth {
    /// The narrowest width that shows the whole logs and these variables.
    pub fn to_fit(session: &Session, required_variables: &[&str]) -> Self {
        // Build the table with far more room than it can use, and see how much it takes.
        let options = TableOptions { width_rem: 100.0, is_large: true, required_variables, ..TableOptions::default() };
        let needed_rem = node_table(session, &options).content_rem;
        INNER_WIDTHS_REM
            .into_iter()
            .find(|&(_, inner_rem)| inner_rem >= needed_rem)
            .map_or(Self::Full, |(width, _)| width)
    }

    /// The width for a run in the sandbox, whose length is not known yet.
    pub fn for_sandbox(session: &Session) -> Self {
        let has_many_nodes = usize::from(session.sim().replicas()) > DETAILED_NODES_MAX;
        if has_many_nodes || longest_log_length(session) > NARROW_ENTRIES_MAX { Self::Full } else { Self::Narrow }
    }
}
