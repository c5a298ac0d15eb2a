//! Draws the table with each node's variables and log, and keeps the node of the last event in view.

use super::row::{EntryStyle, NodeRow};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, scroll_into_view, use_effect_before_paint};
use crate::app::stage::cluster::ui::term_colours::{Palette, add_visible_terms};
use crate::app::stage::node_table::view::columns::{Column, EntryShape, SlotState};
use crate::app::stage::node_table::view::table::{Heading, NodeTable, Row, heading_lines};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::ProtocolMsg;
use crate::label;
use crate::raft::{ReplicaId, ReplicaSet};
use std::rc::Rc;
use yew::prelude::*;

/// The numbers of rows for which playback scrolls to the node of the last event. Fewer rows are all in view. With more,
/// the active node changes too quickly to be followed.
const AUTO_SCROLL_ROW_COUNTS: std::ops::RangeInclusive<usize> = 6..=12;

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
    pub selectable_rows: ReplicaSet,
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
    if let Some(neighbour_button) = std::iter::successors(neighbour(&cell), neighbour)
        .find_map(|element| element.query_selector("button.entry").ok()?)
    {
        browser::focus(&neighbour_button);
    }
}

/// The caption of the log's columns, which only the first of them carries.
fn log_caption(table: &NodeTable, offset: u64) -> Option<String> {
    let (index_word, _) = table.numbering;
    (offset == 0).then(|| label!("table-positions", place = index_word))
}

/// The heading of a log column: its index, or for a folded range of entries, a button that unfolds it.
fn column_heading(column: Column, props: &TableProps) -> Html {
    let (first_index, last_index) =
        (column.first_offset + props.table.first_index(), column.last_offset + props.table.first_index());
    let text =
        if first_index == last_index { first_index.to_string() } else { format!("{first_index}–{last_index}") };
    let is_referenced = props.highlights.offsets.iter().any(|&offset| column.contains(offset));
    // The fold at the start of the log opens at its end, so that selecting it again pages backwards.
    let unfold_offset = if column.first_offset == 0 { column.last_offset } else { column.first_offset };
    html! {
        <th
            key={column.first_offset}
            scope="col"
            data-caption={log_caption(&props.table, column.first_offset)}
            data-entry={(!column.is_fold).then(|| text.clone())}
            class={classes!("position", is_referenced.then_some("referenced"))}
        >
            if let Some(on_effect) = props.send.as_ref().filter(|_| column.is_fold) {
                <Button
                    kind={ButtonKind::Term}
                    title={label!("table-unfold")}
                    onclick={click_handler(Effect::Protocol(ProtocolMsg::FirstEntry(Some(unfold_offset))), on_effect)}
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
    let TableProps { table, highlights, selectable_rows, is_playing, send } = props;
    let container_ref = use_node_ref();
    add_visible_terms(table.terms());
    // Scrolling forces a layout, so during playback only some tables follow the active node.
    let followed_node = table.active_node.filter(|_| !is_playing || AUTO_SCROLL_ROW_COUNTS.contains(&table.rows.len()));
    use_effect_before_paint((followed_node, highlights.nodes, table.rows.len()), {
        let container_ref = container_ref.clone();
        let followed_row = if highlights.nodes.is_empty() { "tr.active" } else { "tr.referenced" };
        move || scroll_into_view(&container_ref, followed_row)
    });
    let heading = |Heading { key, text, widest_change }: &Heading| {
        let class = highlights.variables.contains(key).then_some("referenced");
        let (first_line, second_line) = heading_lines(text);
        html! {
            <th scope="col" {class} data-variable={*key} data-widest={widest_change.clone()}>
                <span>{ first_line.to_owned() }</span>
                <span>{ second_line.to_owned() }</span>
            </th>
        }
    };
    let style = EntryStyle {
        is_kraft: table.is_kraft(),
        term_prefix: table.term_prefix,
        term_word: table.term_word,
        shape: table.entry_shape,
    };
    // Spare columns are the empty ones after the end of the longest log.
    let first_spare_index = table.columns.last().map_or(0, |column| column.last_offset + 1) + table.first_index();
    let draw_spare_heading = |log_index: u64| {
        html! {
            <th scope="col" class="position" data-caption={log_caption(table, log_index - table.first_index())}>
                { log_index }
            </th>
        }
    };
    let has_roles = table.rows.first().is_some_and(|row| row.role.is_some());
    let row = |row: &Rc<Row>| {
        let highlighted_keys = highlights
            .cells
            .iter()
            .find(|(id, _)| *id == row.id)
            .map_or(&[][..], |(_, highlighted_keys)| highlighted_keys);
        let deciding_variable_index = table
            .leading_headings
            .iter()
            .chain(&table.trailing_headings)
            .position(|heading| highlighted_keys.contains(&heading.key));
        html! {
            <NodeRow
                key={row.id.0}
                row={row.clone()}
                is_active={table.active_node == Some(row.id)}
                is_referenced={highlights.nodes.contains(row.id)}
                deciding_variable={deciding_variable_index}
                {style}
                palette={Palette::current()}
                spare_columns={table.spare_columns}
                send={send.clone().filter(|_| selectable_rows.contains(row.id))}
            />
        }
    };
    let class = classes!(
        "node-table",
        "scrolls",
        table.is_large.then_some("large"),
        (table.entry_shape == EntryShape::Compact).then_some("compact"),
        table.cells().any(|cell| cell.slot.state == SlotState::Compacted).then_some("with-snapshot"),
        is_playing.then_some("playing")
    );
    html! {
        <div
            {class}
            ref={container_ref}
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
                        { for table.leading_headings.iter().map(heading) }
                        <>
                            { for table.columns.iter().map(|&column| column_heading(column, props)) }
                        </>
                        <>{ for (first_spare_index..).take(table.spare_columns).map(draw_spare_heading) }</>
                        <td class="filler" aria-hidden="true" />
                        { for table.trailing_headings.iter().map(heading) }
                    </tr>
                </thead>
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
