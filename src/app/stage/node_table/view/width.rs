//! How wide the table of the simple view has to be. The cluster view gets the rest.
//!
//! There are only a few widths, so that the nodes seldom move as the logs grow.

use super::run::{TableOptions, longest_log_length, node_table};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::session::Session;

/// The widths for which the styles have a rule, including the table's margins, in rem.
const WIDTHS_REM: [u8; 5] = [15, 18, 21, 24, 27];
const MARGINS_REM: f64 = 2.0;
/// Longer logs need the widest table in any case.
const ENTRIES_MAX: u64 = 8;

/// One of a few widths, or as wide as the page allows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TableWidth {
    Rem(u8),
    #[default]
    Full,
}

impl TableWidth {
    /// The narrowest width that shows all of a table with these columns.
    pub fn of(session: &Session, options: TableOptions<'_>) -> Self {
        // Measuring the table after every event would be too slow for a large cluster.
        if longest_log_length(session) > ENTRIES_MAX || usize::from(session.sim().replicas()) > DETAILED_NODES_MAX {
            return Self::Full;
        }
        // Build the table with far more room than it can use, and see how much it takes.
        let needed_rem = node_table(session, &TableOptions { width_rem: 100.0, is_large: true, ..options }).content_rem;
        let fits = |&width_rem: &u8| f64::from(width_rem) >= needed_rem + MARGINS_REM;
        WIDTHS_REM.into_iter().find(fits).map_or(Self::Full, Self::Rem)
    }
}
