//! Renders the tables of a lecturer's [`Report`] on an assignment, each with its CSV download.

use crate::app::common::ui::bridge::download;
use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::table::{Cell, Table};
use crate::label;
use yew::prelude::*;

fn cell((column, cell): (usize, &Cell)) -> Html {
    let class = match cell {
        Cell::Number(_) => "count",
        _ if cell.text().is_empty() => "",
        _ => "text",
    };
    if column == 0 && !cell.text().is_empty() {
        html! {
            <th scope="row">
                <bdi>{ cell.text() }</bdi>
            </th>
        }
    } else {
        html! { <td {class}>{ cell.text() }</td> }
    }
}

/// Renders one table, unless it is empty. `action_cell` renders a last cell with buttons, given a row's index.
fn section(title: &str, file_name: &str, table: &Table, action_cell: Option<&dyn Fn(usize) -> Html>) -> Html {
    let Some(first_row) = table.rows.first() else { return Html::default() };
    // Plain ids suit a script. Otherwise they are escaped, so that a spreadsheet keeps their leading zeros.
    let download_button = |text: String, has_plain_ids| {
        let (file_name, csv) = (file_name.to_owned(), table.to_csv(has_plain_ids));
        html! {
            <Button label={format!("{text}: {title}")} onclick={move |_| download(&file_name, "text/csv", &csv)}>
                { text.clone() }
            </Button>
        }
    };
    let header_cell = |(name, cell): (&String, &Cell)| {
        html! { <th scope="col" class={matches!(cell, Cell::Number(_)).then_some("count")}>{ name.clone() }</th> }
    };
    let row = |(index, cells): (usize, &Vec<Cell>)| {
        html! {
            <tr>{ for cells.iter().enumerate().map(cell) }{ for action_cell.map(|action_cell| action_cell(index)) }</tr>
        }
    };
    html! {
        <div class="assignment-table">
            <div class="do">
                <h2>{ format!("{title} ({})", table.rows.len()) }</h2>
                { download_button(label!("experiment-csv"), /* has_plain_ids */ false) }
                if matches!(first_row[0], Cell::Id(_)) {
                    { download_button(label!("assignment-plain-csv"), /* has_plain_ids */ true) }
                }
            </div>
            <div role="region" aria-label={title.to_owned()} tabindex="0">
                <table class="data-table">
                    <thead>
                        <tr>
                            { for table.column_names.iter().zip(first_row).map(header_cell) }
                            { for action_cell.map(|_| html! { <td /> }) }
                        </tr>
                    </thead>
                    <tbody>{ for table.rows.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
        </div>
    }
}

/// The callbacks receive the index of a collected result. `serial` identifies the assignment in file names.
pub fn tables(report: &Report, serial: &str, on_remove: &Callback<usize>, on_open: &Callback<usize>) -> Html {
    let file_name = |name| format!("raftwerk-{serial}-{name}.csv");
    let button = |message_id: &str, send: &Callback<usize>, index: usize| {
        let onclick = send.reform(move |_| index);
        html! { <Button size={ButtonSize::Small} {onclick}>{ label!(message_id) }</Button> }
    };
    let notice_actions =
        |row: usize| html! { <td>{ button("assignment-remove", on_remove, report.notice_entry_indexes[row]) }</td> };
    let student_actions = |row: usize| {
        html! {
            <td class="row-actions">
                { button("assignment-answers", on_open, report.student_entry_indexes[row]) }
                { " " }
                { button("assignment-remove", on_remove, report.student_entry_indexes[row]) }
            </td>
        }
    };
    let notices_heading = label!("assignment-notices");
    html! {
        <>
            { section(&notices_heading, &file_name("notices"), &report.notice_table, Some(&notice_actions)) }
            if !report.student_table.rows.is_empty() {
                { section(
                    &label!("assignment-by-student"),
                    &file_name("students"),
                    &report.student_table,
                    Some(&student_actions),
                ) }
                { section(&label!("assignment-by-rule"), &file_name("rules"), &report.rule_table, None) }
                <p class="note">{ label!("assignment-rules-note") }</p>
            }
        </>
    }
}
