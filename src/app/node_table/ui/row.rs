//! One node's row of the table.

use super::legend::{appearance, mark_class, mark_name};
use crate::app::cluster::model::actions::Chosen;
use crate::app::common::ui::controls::send;
use crate::app::common::ui::svg::hue;
use crate::app::node_table::view::columns::State;
use crate::app::node_table::view::table::{Cell, Mark, Row};
use crate::app::node_table::view::variables::StateCell;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::view_state::{LookMsg, Panel};
use crate::label;
use crate::raft::ReplicaId;
use std::rc::Rc;
use yew::prelude::*;

/// The longest old value that is shown before the new one. A longer one would widen its column for one event.
const OLD_VALUE_MAX: usize = 4;

#[derive(PartialEq, Properties)]
pub struct RowProps {
    pub row: Rc<Row>,
    pub is_active: bool,
    pub is_referenced: bool,
    /// Whether followers fetch entries, as in KRaft.
    pub pulls: bool,
    /// Without it, nothing can be selected.
    pub on: Option<Callback<PageMsg>>,
}

fn details(chosen: Chosen, on: &Callback<PageMsg>) -> Callback<MouseEvent> {
    send(PageMsg::Look(LookMsg::Show(Panel::Details(chosen))), on)
}

fn variable(cell: &StateCell) -> Html {
    let is_short = |old: &&String| old.len().max(cell.value.len()) <= OLD_VALUE_MAX && !cell.value.contains('=');
    match &cell.old {
        None => html! { <td class="value">{ cell.value.clone() }</td> },
        Some(old) => {
            let prefix = Some(old).filter(is_short).map(|old| format!("{old} → ")).unwrap_or_default();
            html! { <td class="value"><mark title={format!("{old} → {}", cell.value)}>{ prefix }<b>{ cell.value.clone() }</b></mark></td> }
        }
    }
}

#[derive(PartialEq, Properties)]
struct CellProps {
    id: ReplicaId,
    cell: Cell,
    /// Each row has one tab stop. The arrow keys reach its other entries.
    is_tab_stop: bool,
    pulls: bool,
    on: Option<Callback<PageMsg>>,
}

#[component]
fn LogCell(CellProps { id, cell, is_tab_stop, pulls, on }: &CellProps) -> Html {
    let (state, name) = appearance(cell.slot.state);
    let marks = cell.marks.iter().filter_map(|&mark| mark_name(mark, *pulls));
    let spoken = name.map(|name| label!(name)).into_iter().chain(marks).collect::<Vec<_>>().join(", ");
    let class = classes!("entry", state, cell.slot.term.map(hue));
    let content = match (cell.slot.term, cell.slot.state) {
        (Some(term), _) => {
            html! { <><b>{ term }</b>if !cell.command.is_empty() { { format!(" {}", cell.command) } }</> }
        }
        (None, State::Missing | State::Compacted | State::Empty) => Html::default(),
        (None, _) => Html::from(if cell.column.is_fold { "…" } else { "?" }),
    };
    let drawn = cell.marks.iter().filter(|&&mark| mark != Mark::Changed);
    html! {
        <td class={classes!("slot", cell.marks.contains(&Mark::Changed).then_some("changed"))}>
            if let Some(on) = on.as_ref().filter(|_| cell.slot.term.is_some()) {
                <button {class} type="button" tabindex={if *is_tab_stop { "0" } else { "-1" }}
                    onclick={details(Chosen::EntryOn(*id, cell.column.first), on)}>{ content }</button>
            } else if cell.slot.state != State::Empty {
                <span {class}>{ content }</span>
            }
            <span class="spoken">{ spoken }</span>
            { for drawn.map(|&mark| html! { <i class={mark_class(mark)} /> }) }
        </td>
    }
}

#[component]
pub fn NodeRow(RowProps { row, is_active, is_referenced, pulls, on }: &RowProps) -> Html {
    let last_entry = row.cells.iter().rposition(|cell| cell.slot.term.is_some());
    let cell = |(index, cell): (usize, &Cell)| {
        html! { <LogCell key={cell.column.first} id={row.id} cell={cell.clone()} is_tab_stop={last_entry == Some(index)} pulls={*pulls} on={on.clone()} /> }
    };
    html! {
        <tr class={classes!(is_active.then_some("active"), is_referenced.then_some("referenced"))}>
            <th scope="row">
                if let Some(on) = on {
                    <button type="button" onclick={details(Chosen::Node(row.id), on)}>{ row.name.clone() }</button>
                } else {
                    { row.name.clone() }
                }
            </th>
            { for row.role.iter().chain(&row.leading).map(variable) }
            <>{ for row.cells.iter().enumerate().map(cell) }</>
            <td class="filler" aria-hidden="true" />
            { for row.trailing.iter().map(variable) }
        </tr>
    }
}
