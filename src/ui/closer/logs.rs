//! The log table: nodes as rows, entries as columns, so that logs can be compared at a glance.

use crate::ui::stage::{hue, look};
use raftwerk::view::draw::shape;
use raftwerk::view::say::labels;
use raftwerk::view::scene::Node;
use raftwerk::view::{Cell, CellState, LogTable};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct LogsProps {
    pub table: Rc<LogTable>,
    /// The nodes, in the order of the table's rows.
    pub nodes: Rc<[Rc<Node>]>,
    /// The number of the first entry: the paper counts from 1, KRaft from 0.
    pub counts_from: u64,
    /// How many lanes belong to clients, which have no log: a log stands beside its lane.
    pub clients: usize,
    /// The first entry that is shown.
    pub on_first: Callback<u64>,
    /// An entry is looked into, by its offset.
    pub on_choose: Callback<u64>,
}

fn cell(cell: &Cell) -> Html {
    let class = classes!(
        "entry",
        hue(cell.epoch),
        match cell.state {
            CellState::Committed | CellState::Applied => "done",
            CellState::WillGo => "cut",
            CellState::Uncommitted | CellState::Differs => "",
        }
    );
    html! { <span {class}><b>{ cell.epoch }</b><span>{ cell.label.clone() }</span></span> }
}

#[component]
pub fn Logs(props: &LogsProps) -> Html {
    let LogsProps { table, nodes, counts_from, clients, on_first, on_choose } = props;
    let last_first = table.end.saturating_sub(table.width);
    let offsets = || table.first..(table.first + table.width).min(table.end.max(1));
    let slide = on_first.reform(|event: InputEvent| {
        event.target_unchecked_into::<web_sys::HtmlInputElement>().value().parse().unwrap_or(0)
    });
    let row = |(row, node): (&raftwerk::view::LogRow, &Rc<Node>)| {
        let cells = offsets().zip(&row.cells).map(|(offset, it)| {
            let press = on_choose.reform(move |_: MouseEvent| offset);
            html! {
                <td>
                    if let Some(it) = it {
                        <button type="button" aria-label={it.says.plain(&[])} onclick={press}>{ cell(it) }</button>
                    } else if offset < table.end {
                        <span class="entry none"></span>
                    }
                </td>
            }
        });
        html! {
            <tr>
                <th scope="row">
                    <svg viewBox="-15 -15 30 30" role="img" aria-label={node.name.clone()} class={classes!(hue(node.term), look(node.role))}>
                        <path class="body" d={shape(node.role, 12.5)} />
                        <text class="id" y="5.5">{ node.label.clone() }</text>
                    </svg>
                </th>
                { for cells }
            </tr>
        }
    };
    html! {
        <div class="logs">
            <table aria-label={labels().panels.logs}>
                <tbody>{ for table.rows.iter().zip(nodes.iter()).map(row) }{ for (0..*clients).map(|_| html! { <tr aria-hidden="true"></tr> }) }</tbody>
                <tfoot><tr class="places"><td></td>{ for offsets().map(|offset| html! { <td>{ if offset < table.end { (offset + counts_from).to_string() } else { String::new() } }</td> }) }</tr></tfoot>
            </table>
            if last_first > 0 {
                <input type="range" aria-label={labels().panels.logs} min="0" max={last_first.to_string()} value={table.first.to_string()} oninput={slide} />
            }
        </div>
    }
}
