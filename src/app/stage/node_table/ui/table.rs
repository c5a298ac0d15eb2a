//! Draws the table with each node's variables and log, and keeps the node of the last event in view.

use super::row::{EntryStyle, NodeRow};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, reveal};
use crate::app::stage::cluster::ui::term_colours::add_visible_terms;
use crate::app::stage::node_table::view::columns::Column;
use crate::app::stage::node_table::view::table::{Heading, NodeTable, Row, heading_lines};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::ProtocolMsg;
use crate::label;
use crate::raft::{ReplicaId, ReplicaSet};
use std::rc::Rc;
use yew::prelude::*;

/// The numbers of rows for which playback scrolls to the node of the last event. Fewer rows are all in view. With more,
/// the active node changes too quickly to be followed.
const FOLLOWED_ROWS: std::ops::RangeInclusive<usize> = 6..=12;

/// The parts of a table that a lesson's text or the inspector refers to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Highlights {
    pub nodes: ReplicaSet,
    /// The keys of whole columns, such as `commitIndex`.
    pub variables: Vec<&'static str>,
    pub offsets: Vec<u64>,
    /// One variable of one node. It has several keys because the protocols name it differently, such as `votedFor` and
    /// `votedId`.
    pub cells: Vec<(ReplicaId, &'static [&'static str])>,
}

#[derive(PartialEq, Properties)]
pub struct TableProps {
    pub table: Rc<NodeTable>,
    #[prop_or_default]
    pub highlights: Highlights,
    /// The rows whose nodes and entries can be selected.
    #[prop_or_default]
    pub selectable: ReplicaSet,
    #[prop_or_default]
    pub is_playing: bool,
    /// Without it, nothing can be selected or unfolded.
    #[prop_or_default]
    pub send: Option<Callback<Effect>>,
}

/// Moves the focus to the neighbouring entry in a row.
fn move_focus(event: &KeyboardEvent) {
    let is_next = match event.key().as_str() {
        "ArrowRight" => true,
        "ArrowLeft" => false,
        _ => return,
    };
    let entry =
        event.target_dyn_into::<web_sys::Element>().filter(|element| element.matches(".entry").unwrap_or(false));
    let Some(cell) = entry.and_then(|element| element.parent_element()) else { return };
    event.prevent_default();
    let neighbour = |element: &web_sys::Element| {
        if is_next { element.next_element_sibling() } else { element.previous_element_sibling() }
    };
    if let Some(other) = std::iter::successors(neighbour(&cell), neighbour)
        .find_map(|element| element.query_selector("button.entry").ok()?)
    {
        browser::focus(&other);
    }
}

/// The caption of the log's columns, which only the first of them carries.
fn log_caption(table: &NodeTable, offset: u64) -> Option<String> {
    let (index_word, _) = table.numbering;
    (offset == 0).then(|| label!("table-positions", place = index_word))
}

/// The heading of a log column: its index, or for a folded range of entries, a button that unfolds it.
fn column_heading(column: Column, props: &TableProps) -> Html {
    let (first, last) = (column.first + props.table.first_index(), column.last + props.table.first_index());
    let text = if first == last { first.to_string() } else { format!("{first}–{last}") };
    let is_referenced = props.highlights.offsets.iter().any(|&offset| column.contains(offset));
    // The fold at the start of the log opens at its end, so that selecting it again pages backwards.
    let target = if column.first == 0 { column.last } else { column.first };
    html! {
        <th
            key={column.first}
            scope="col"
            data-caption={log_caption(&props.table, column.first)}
            data-entry={(!column.is_fold).then(|| text.clone())}
            class={classes!("position", is_referenced.then_some("referenced"))}
        >
            if let Some(on_effect) = props.send.as_ref().filter(|_| column.is_fold) {
                <Button
                    kind={ButtonKind::Term}
                    title={label!("table-unfold")}
                    onclick={click_handler(Effect::Protocol(ProtocolMsg::FirstEntry(Some(target))), on_effect)}
                >
                    { text }
                </Button>
            } else {
                { text }
            }
        </th>
    }
}

#[component]
pub fn Table(props: &TableProps) -> Html {
    let TableProps { table, highlights, selectable, is_playing, send } = props;
    let element = use_node_ref();
    add_visible_terms(table.terms());
    // Scrolling forces a layout, so during playback only some tables follow the active node.
    let followed_node = table.active.filter(|_| !is_playing || FOLLOWED_ROWS.contains(&table.rows.len()));
    use_effect_with((followed_node, highlights.nodes, table.rows.len()), {
        let element = element.clone();
        move |&(_, nodes, _)| reveal(&element, if nodes.is_empty() { "tr.active" } else { "tr.referenced" })
    });
    let heading = |Heading { key, text }: &Heading| {
        let class = highlights.variables.contains(key).then_some("referenced");
        let (first, second) = heading_lines(text);
        html! {
            <th scope="col" {class} data-variable={*key}>
                <span>{ first.to_owned() }</span>
                <span>{ second.to_owned() }</span>
            </th>
        }
    };
    let style = EntryStyle {
        is_kraft: table.is_kraft(),
        term_prefix: table.term_prefix,
        term_word: table.is_large.then_some(table.term_word),
    };
    // Spare columns are the empty ones after the end of the longest log.
    let first_spare_index = table.columns.last().map_or(0, |column| column.last + 1) + table.first_index();
    let draw_spare_heading = |number: u64| {
        html! {
            <th scope="col" class="position" data-caption={log_caption(table, number - table.first_index())}>
                { number }
            </th>
        }
    };
    let has_roles = table.rows.first().is_some_and(|row| row.role.is_some());
    let row = |row: &Rc<Row>| {
        let keys = highlights.cells.iter().find(|(id, _)| *id == row.id).map_or(&[][..], |(_, keys)| keys);
        let deciding_variable =
            table.leading.iter().chain(&table.trailing).position(|heading| keys.contains(&heading.key));
        html! {
            <NodeRow
                key={row.id.0}
                row={row.clone()}
                is_active={table.active == Some(row.id)}
                is_referenced={highlights.nodes.contains(row.id)}
                deciding_variable={deciding_variable}
                {style}
                spare_columns={table.spare_columns}
                send={send.clone().filter(|_| selectable.contains(row.id))}
            />
        }
    };
    let class = classes!("node-table", "scrolls", table.is_large.then_some("large"), is_playing.then_some("playing"));
    html! {
        <div
            {class}
            ref={element}
            tabindex="0"
            role="group"
            aria-label={label!("table")}
            onkeydown={|event| move_focus(&event)}
        >
            <table aria-label={label!("list-logs")}>
                <thead>
                    <tr>
                        <th scope="col" class="corner">{ label!("details-node") }</th>
                        if has_roles {
                            <th scope="col" data-variable="role">
                                <span class="spoken">{ label!("state-role") }</span>
                            </th>
                        }
                        { for table.leading.iter().map(heading) }
                        <>
                            { for table.columns.iter().map(|&column| column_heading(column, props)) }
                        </>
                        <>{ for (first_spare_index..).take(table.spare_columns).map(draw_spare_heading) }</>
                        <td class="filler" aria-hidden="true" />
                        { for table.trailing.iter().map(heading) }
                    </tr>
                </thead>
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
