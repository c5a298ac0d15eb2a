//! A three-way merge that keeps the user's edits to the table of the [state editor](crate::app::panels::state_editor)
//! when the text in *Paste logs* changes.
//!
//! Each row has an *origin*: the row as it was last parsed from the text. A cell that differs from its origin was typed
//! by the user, and stays until the text changes that same cell.

use crate::raft::REPLICAS_MAX;
use crate::setup::{Column, Row};
use serde::{Deserialize, Serialize};

pub(super) const COLUMNS: [Column; 9] = [
    Column::Name,
    Column::Log,
    Column::Term,
    Column::Vote,
    Column::Commit,
    Column::Next,
    Column::Match,
    Column::Timeout,
    Column::Side,
];

/// What the pasted text has contributed to a table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Origins {
    /// The first rows of the table, as they were read. Any further rows were added by hand.
    rows: Vec<Row>,
    /// Edited rows whose lines were removed from the text, each as its origin and as typed. If the user is only moving
    /// a line, its edits come back.
    detached: Vec<(Row, Row)>,
}

/// For each parsed row, the index of the old row for the same node, if there is one.
///
/// `old_rows` holds pairs of an origin and a typed row: those from the text up to `pasted_count`, those added by hand
/// up to `table_count`, and then the detached ones.
fn match_rows(
    old_rows: &[(Row, Row)],
    pasted_count: usize,
    table_count: usize,
    parsed_rows: &[Row],
) -> Vec<Option<usize>> {
    let origins: Vec<&Row> = old_rows.iter().map(|(origin, _)| origin).collect();
    // `starts_like` holds if both rows give a node the same initial state.
    let is_same = |old_index: usize, new_index: usize| origins[old_index].starts_like(&parsed_rows[new_index]);
    let shorter_count = pasted_count.min(parsed_rows.len());
    let common_prefix = (0..shorter_count).take_while(|&index| is_same(index, index)).count();
    let common_suffix = (1..=shorter_count - common_prefix)
        .take_while(|from_end| is_same(pasted_count - from_end, parsed_rows.len() - from_end))
        .count();
    let parsed_name =
        |new_index: usize| Some(parsed_rows[new_index].get(Column::Name)).filter(|parsed_name| !parsed_name.is_empty());
    // In order of preference: in the unchanged start or end of the text, same name, same content, any row left.
    let criteria: [&dyn Fn(usize, usize) -> bool; 4] = [
        &|old_index, new_index| {
            if new_index < common_prefix {
                old_index == new_index
            } else {
                // Both rows are equally far from the end.
                new_index + common_suffix >= parsed_rows.len()
                    && old_index + parsed_rows.len() == new_index + pasted_count
            }
        },
        &|old_index, new_index| Some(origins[old_index].get(Column::Name)) == parsed_name(new_index),
        &|old_index, new_index| !(pasted_count..table_count).contains(&old_index) && is_same(old_index, new_index),
        &|old_index, _| old_index < table_count,
    ];
    let mut old_indexes = vec![None; parsed_rows.len()];
    for criterion in criteria {
        for new_index in 0..parsed_rows.len() {
            if old_indexes[new_index].is_none() {
                old_indexes[new_index] = (0..old_rows.len())
                    .find(|&old_index| !old_indexes.contains(&Some(old_index)) && criterion(old_index, new_index));
            }
        }
    }
    old_indexes
}

/// The typed row, with the cells that have changed in the text since `origin` was parsed.
fn merge_row((origin, typed_row): &(Row, Row), parsed_row: &Row) -> Row {
    let mut row = typed_row.clone();
    for column in COLUMNS.into_iter().filter(|&column| parsed_row.get(column) != origin.get(column)) {
        row.set(column, parsed_row.get(column));
    }
    if parsed_row.role != origin.role || typed_row.chosen_role() == origin.chosen_role() {
        row.choose_role(parsed_row.chosen_role());
    }
    row
}

impl Origins {
    /// Whether these are the rows that the text last gave.
    pub fn matches_rows(&self, parsed_rows: &[Row]) -> bool {
        (1..=parsed_rows.len()).contains(&self.rows.len())
            && self.rows.iter().zip(parsed_rows).all(|(origin, parsed_row)| origin.starts_like(parsed_row))
    }

    /// Forgets the origins of rows that were removed.
    pub fn truncate(&mut self, table_count: usize) {
        self.rows.truncate(table_count);
    }

    /// Returns `parsed_rows` with the cells that the user typed in `table_rows`. The first text replaces all rows.
    pub fn merge(&mut self, table_rows: &[Row], parsed_rows: Vec<Row>) -> Vec<Row> {
        let mut origins = std::mem::replace(&mut self.rows, parsed_rows.clone());
        let (pasted_count, table_count) = (origins.len().min(table_rows.len()), table_rows.len());
        if pasted_count == 0 {
            return parsed_rows;
        }
        origins.resize(table_count, Row::default());
        let old_rows: Vec<_> =
            origins.into_iter().zip(table_rows.iter().cloned()).chain(self.detached.drain(..)).collect();
        let mut old_indexes = match_rows(&old_rows, pasted_count, table_count, &parsed_rows);
        let row = |(parsed_row, old_index): (&Row, &Option<usize>)| {
            old_index.map_or_else(|| parsed_row.clone(), |old_index| merge_row(&old_rows[old_index], parsed_row))
        };
        let mut merged_rows: Vec<Row> = parsed_rows.iter().zip(&old_indexes).map(row).collect();
        // Of the old rows without a match, those added by hand stay in the table, and edited ones become detached.
        for (old_index, (origin, mut typed_row)) in old_rows.into_iter().enumerate() {
            if old_indexes.contains(&Some(old_index)) {
                continue;
            }
            if (pasted_count..table_count).contains(&old_index) && merged_rows.len() < REPLICAS_MAX.into() {
                merged_rows.push(typed_row);
                old_indexes.push(Some(old_index));
            } else if origin != typed_row && self.detached.len() < REPLICAS_MAX.into() {
                typed_row.delays.clear();
                self.detached.push((origin, typed_row));
            }
        }
        // Delays refer to rows by their position.
        let renumber_delay = |(to, delay)| {
            Some((old_indexes.iter().position(|&old_index| old_index == Some(to) && to < table_count)?, delay))
        };
        for row in &mut merged_rows {
            row.delays = std::mem::take(&mut row.delays).into_iter().filter_map(renumber_delay).collect();
        }
        merged_rows
    }
}
