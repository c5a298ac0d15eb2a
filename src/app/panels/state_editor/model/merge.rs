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

/// For each `parsed` row, the index of the old row for the same node, if there is one.
///
/// `old_rows` holds pairs of an origin and a typed row: those from the text up to `pasted_count`, those added by hand
/// up to `table_count`, and then the detached ones.
fn pair(before: &[(Row, Row)], lines: usize, count: usize, read: &[Row]) -> Vec<Option<usize>> {
    let is_same = |old: usize, new: usize| before[old].0.starts_like(&read[new]);
    let shorter = lines.min(read.len());
    let start = (0..shorter).take_while(|&at| is_same(at, at)).count();
    let end = (1..=shorter - start).take_while(|back| is_same(lines - back, read.len() - back)).count();
    let name = |new: usize| Some(read[new].get(Column::Name)).filter(|name| !name.is_empty());
    // In order of preference: in the unchanged start or end of the text, same name, same content, any row left.
    let tests: [&dyn Fn(usize, usize) -> bool; 4] = [
        &|old, new| if new < start { old == new } else { new + end >= read.len() && old + read.len() == new + lines },
        &|old, new| Some(before[old].0.get(Column::Name)) == name(new),
        &|old, new| !(lines..count).contains(&old) && is_same(old, new),
        &|old, _| old < count,
    ];
    let mut pairs = vec![None; read.len()];
    for test in tests {
        for new in 0..read.len() {
            if pairs[new].is_none() {
                pairs[new] = (0..before.len()).find(|&old| !pairs.contains(&Some(old)) && test(old, new));
            }
        }
    }
    pairs
}

fn merge_row((origin, typed): &(Row, Row), read: &Row) -> Row {
    let mut row = typed.clone();
    for column in COLUMNS.into_iter().filter(|&column| read.get(column) != origin.get(column)) {
        row.set(column, read.get(column));
    }
    if read.role != origin.role || typed.chosen_role() == origin.chosen_role() {
        row.choose_role(read.chosen_role());
    }
    row
}

impl Origins {
    /// Whether these are the rows that the text last gave.
    pub fn matches_rows(&self, read: &[Row]) -> bool {
        (1..=read.len()).contains(&self.rows.len()) && self.rows.iter().zip(read).all(|(old, new)| old.starts_like(new))
    }

    /// Forgets the origins of rows that were removed.
    pub fn truncate(&mut self, count: usize) {
        self.rows.truncate(count);
    }

    /// The rows that were `parsed` from the text, with the typed cells of `rows`. The first text replaces all rows.
    pub fn merge(&mut self, rows: &[Row], read: Vec<Row>) -> Vec<Row> {
        let mut origins = std::mem::replace(&mut self.rows, read.clone());
        let (lines, count) = (origins.len().min(rows.len()), rows.len());
        if lines == 0 {
            return read;
        }
        origins.resize(count, Row::default());
        let before: Vec<_> = origins.into_iter().zip(rows.iter().cloned()).chain(self.detached.drain(..)).collect();
        let mut pairs = pair(&before, lines, count, &read);
        let row =
            |(new, old): (&Row, &Option<usize>)| old.map_or_else(|| new.clone(), |old| merge_row(&before[old], new));
        let mut merged: Vec<Row> = read.iter().zip(&pairs).map(row).collect();
        for (old, (origin, mut typed)) in before.into_iter().enumerate() {
            if pairs.contains(&Some(old)) {
                continue;
            }
            if (lines..count).contains(&old) && merged.len() < REPLICAS_MAX.into() {
                merged.push(typed);
                pairs.push(Some(old));
            } else if origin != typed && self.detached.len() < REPLICAS_MAX.into() {
                typed.delays.clear();
                self.detached.push((origin, typed));
            }
        }
        // Delays refer to rows by their position.
        let moved = |(to, delay)| Some((pairs.iter().position(|&old| old == Some(to) && to < count)?, delay));
        for row in &mut merged {
            row.delays = std::mem::take(&mut row.delays).into_iter().filter_map(moved).collect();
        }
        merged
    }
}
