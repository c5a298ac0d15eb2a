//! Pastes a spreadsheet's column or block of cells into the table of the [state
//! editor](crate::app::panels::state_editor), starting at the focused cell.

use crate::label;
use crate::raft::REPLICAS_MAX;
use crate::setup::{Column, Row, Table};

/// The cells of each line, without a line of headings.
fn split_cells<'a>(text: &'a str, heading: &str) -> Vec<Vec<&'a str>> {
    // Skips a byte order mark, and accepts LF, CRLF and CR as line ends.
    let lines = text.trim_start_matches('\u{feff}').trim_end().split('\n').flat_map(|line| line.trim_end().split('\r'));
    let split_line = |line: &'a str| line.split('\t').map(|cell| cell.trim().trim_matches('"')).collect();
    let mut lines: Vec<Vec<&str>> = lines.map(split_line).collect();
    if lines[0][0].eq_ignore_ascii_case(heading) {
        lines.remove(0);
    }
    lines
}

/// Whether a text pasted into `column` is a block of spreadsheet cells, such as the terms 2, 3 and 3 on three lines.
/// Otherwise it is a single value, or a description of whole nodes such as `S1: 1 1 2`, which the log parser handles.
#[must_use]
pub fn is_cell_block(text: &str, column: Column, heading: &str) -> bool {
    let is_number = |word: &&str| word.starts_with(char::is_numeric);
    let is_single_value = |cell: &str| {
        !cell.contains([':', '：', '=', '|', ',', '，', ';']) && cell.split_whitespace().filter(is_number).count() <= 1
    };
    let is_log = |cell: &str| cell.chars().all(|character| character.is_ascii_digit() || " ,_-[]".contains(character));
    let fits_column = |cells: &Vec<&str>| match (column, &cells[..]) {
        (Column::Log, [cell]) => is_log(cell),
        (Column::Log | Column::Name, [_, _, ..]) => false,
        // A line such as `S1 1 1 2` is a node with its log. Only a vote can begin with a name.
        (_, [first_cell, _, ..]) if column != Column::Vote && first_cell.starts_with(char::is_alphabetic) => false,
        _ => cells.iter().all(|cell| is_single_value(cell)),
    };
    text.trim_end().contains(['\n', '\r', '\t']) && split_cells(text, heading).iter().all(fits_column)
}

/// The table with the cells filled from `first_row` down. Rows are added as needed. If names or logs are pasted at the
/// top of an empty table, it gets exactly that many rows, because spare rows would change the majority.
///
/// # Errors
/// Why the cells do not fit.
pub(super) fn fill_cells(
    table: &Table,
    first_row: usize,
    columns: &[(Column, String)],
    text: &str,
) -> Result<Table, String> {
    let lines = split_cells(text, columns.first().map_or("", |(_, heading)| heading));
    let (row_count, column_count) = (first_row + lines.len(), lines.iter().map(Vec::len).max().unwrap_or(0));
    if row_count > REPLICAS_MAX.into() {
        return Err(label!("editor-cells-too-long", count = row_count, limit = REPLICAS_MAX));
    }
    if column_count > columns.len() {
        return Err(label!("editor-cells-too-wide", count = column_count, limit = columns.len()));
    }
    let mut table = table.clone();
    let decides_size = first_row == 0
        && matches!(columns.first(), Some((Column::Name | Column::Log, _)))
        && table.rows.iter().all(|row| row.starts_like(&Row::default()));
    table.rows.resize(row_count.max(if decides_size { 1 } else { table.rows.len() }), Row::default());
    for (row, cells) in table.rows[first_row..].iter_mut().zip(lines) {
        for (index, (column, _)) in columns[..column_count].iter().enumerate() {
            row.set(*column, cells.get(index).copied().unwrap_or(""));
        }
    }
    Ok(table)
}
