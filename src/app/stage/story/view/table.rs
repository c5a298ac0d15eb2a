//! Simplifies the [node table](crate::app::stage::node_table) for the [story](crate::app::stage::story), whose log
//! entries are bids in an auction. It keeps the column widths of the full table.

use super::names::price;
use crate::app::stage::node_table::view::columns::SlotState;
use crate::app::stage::node_table::view::table::{CellMark, NodeTable};
use crate::lesson::story::{committed_values, values_in_log};
use crate::sim::Sim;
use std::rc::Rc;

/// Reduces the table to the logs. Each entry shows only its price, and whether it is committed.
pub fn only_logs(mut table: NodeTable, sim: &Sim) -> NodeTable {
    for row in table.rows.iter_mut().map(Rc::make_mut) {
        // Remove the variables to the right of the log.
        row.trailing_values.clear();
        let committed_end = committed_values(sim, row.id).count() as u64;
        for cell in &mut row.cells {
            cell.marks.retain(|&mark| matches!(mark, CellMark::Changed | CellMark::Framed));
            if !cell.command.is_empty() {
                let value = usize::try_from(cell.column.first_offset)
                    .ok()
                    .and_then(|offset| values_in_log(sim, row.id).nth(offset));
                cell.command = value.map(price).unwrap_or_default();
            }
            // The full table also shows whether a node knows of a commit (`Unannounced`), and how its log differs from
            // the leader's. The story has neither distinction.
            cell.slot.state = match cell.slot.state {
                SlotState::Unannounced => SlotState::Committed,
                SlotState::Conflicting | SlotState::Superseded | SlotState::Extra
                    if cell.column.last_offset < committed_end =>
                {
                    SlotState::Committed
                }
                SlotState::Conflicting | SlotState::Superseded | SlotState::Extra => SlotState::Uncommitted,
                SlotState::Missing => SlotState::Empty,
                state => state,
            };
        }
    }
    NodeTable { trailing_headings: Vec::new(), notes: Vec::new(), ..table }
}
