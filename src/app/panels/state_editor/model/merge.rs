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
fn match_rows(old_rows: &[(Row, Row)], pasted_count: usize, table_count: usize, parsed: &[Row]) -> Vec<Option<usize>> {
    let origins: Vec<&Row> = old_rows.iter().map(|(origin, _)| origin).collect();
    // `starts_like` holds if both rows give a node the same initial state.
    let is_same = |old: usize, new: usize| origins[old].starts_like(&parsed[new]);
    let shorter_count = pasted_count.min(parsed.len());
    let common_prefix = (0..shorter_count).take_while(|&at| is_same(at, at)).count();
    let common_suffix = (1..=shorter_count - common_prefix)
        .take_while(|from_end| is_same(pasted_count - from_end, parsed.len() - from_end))
        .count();
    let name = |new: usize| Some(parsed[new].get(Column::Name)).filter(|name| !name.is_empty());
    // In order of preference: in the unchanged start or end of the text, same name, same content, any row left.
    let criteria: [&dyn Fn(usize, usize) -> bool; 4] = [
        &|old, new| {
            if new < common_prefix {
                old == new
            } else {
                // Both rows are equally far from the end.
                new + common_suffix >= parsed.len() && old + parsed.len() == new + pasted_count
            }
        },
        &|old, new| Some(origins[old].get(Column::Name)) == name(new),
        &|old, new| !(pasted_count..table_count).contains(&old) && is_same(old, new),
        &|old, _| old < table_count,
    ];
    let mut old_indexes = vec![None; parsed.len()];
    for criterion in criteria {
        for new in 0..parsed.len() {
            if old_indexes[new].is_none() {
                old_indexes[new] =
                    (0..old_rows.len()).find(|&old| !old_indexes.contains(&Some(old)) && criterion(old, new));
            }
        }
    }
    old_indexes
}

/// The typed row, with the cells that have changed in the text since `origin` was parsed.
fn merge_row((origin, typed): &(Row, Row), parsed: &Row) -> Row {
    let mut row = typed.clone();
    for column in COLUMNS.into_iter().filter(|&column| parsed.get(column) != origin.get(column)) {
        row.set(column, parsed.get(column));
    }
    if parsed.role != origin.role || typed.chosen_role() == origin.chosen_role() {
        row.choose_role(parsed.chosen_role());
    }
    row
}

impl Origins {
    /// Whether these are the rows that the text last gave.
    pub fn matches_rows(&self, parsed: &[Row]) -> bool {
        (1..=parsed.len()).contains(&self.rows.len())
            && self.rows.iter().zip(parsed).all(|(old, new)| old.starts_like(new))
    }

    /// Forgets the origins of rows that were removed.
    pub fn truncate(&mut self, table_count: usize) {
        self.rows.truncate(table_count);
    }

    /// Returns `parsed_rows` with the cells that the user typed in `table_rows`. The first text replaces all rows.
    pub fn merge(&mut self, rows: &[Row], parsed: Vec<Row>) -> Vec<Row> {
        let mut origins = std::mem::replace(&mut self.rows, parsed.clone());
        let (pasted_count, table_count) = (origins.len().min(rows.len()), rows.len());
        if pasted_count == 0 {
            return parsed;
        }
        origins.resize(table_count, Row::default());
        let old_rows: Vec<_> = origins.into_iter().zip(rows.iter().cloned()).chain(self.detached.drain(..)).collect();
        let mut old_indexes = match_rows(&old_rows, pasted_count, table_count, &parsed);
        let row =
            |(new, old): (&Row, &Option<usize>)| old.map_or_else(|| new.clone(), |old| merge_row(&old_rows[old], new));
        let mut merged: Vec<Row> = parsed.iter().zip(&old_indexes).map(row).collect();
        // Of the old rows without a match, those added by hand stay in the table, and edited ones become detached.
        for (old, (origin, mut typed)) in old_rows.into_iter().enumerate() {
            if old_indexes.contains(&Some(old)) {
                continue;
            }
            if (pasted_count..table_count).contains(&old) && merged.len() < REPLICAS_MAX.into() {
                merged.push(typed);
                old_indexes.push(Some(old));
            } else if origin != typed && self.detached.len() < REPLICAS_MAX.into() {
                typed.delays.clear();
                self.detached.push((origin, typed));
            }
        }
        // Delays refer to rows by their position.
        let renumber_delay =
            |(to, delay)| Some((old_indexes.iter().position(|&old| old == Some(to) && to < table_count)?, delay));
        for row in &mut merged {
            row.delays = std::mem::take(&mut row.delays).into_iter().filter_map(renumber_delay).collect();
        }
        merged
    }
}
