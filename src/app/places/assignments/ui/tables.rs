//! Renders the tables of a lecturer's [`Report`] on an assignment, each with its CSV download.

use crate::app::common::ui::bridge::download;
use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::places::assignments::model::report::{Download, Report, Section};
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
fn section(section: Section, serial: &str, table: &Table, action_cell: Option<&dyn Fn(usize) -> Html>) -> Html {
    let Some(first_row) = table.rows.first() else { return Html::default() };
    let title = section.title();
    let download_button = |Download { text, has_plain_ids }| {
        let (file_name, csv) = (section.file_name(serial), table.to_csv(has_plain_ids));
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
                { for section.downloads().into_iter().map(download_button) }
            </div>
            <div role="region" aria-label={title.clone()} tabindex="0">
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
    let table = |name: Section| match name {
        Section::Notices => section(name, serial, &report.notice_table, Some(&notice_actions)),
        Section::Students => section(name, serial, &report.student_table, Some(&student_actions)),
        Section::Rules if report.student_table.rows.is_empty() => Html::default(),
        Section::Rules => html! {
            <>
                { section(name, serial, &report.rule_table, None) }
                <p class="note">{ label!("assignment-rules-note") }</p>
            </>
        },
    };
    Section::ALL.into_iter().map(table).collect()
}
