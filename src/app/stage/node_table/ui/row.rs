//! Draws one node's row of the [node table](crate::app::stage::node_table): its name and role, its log entries, and its
//! variables on both sides of the log.

use super::legend::{appearance, mark_class, mark_name};
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::term_colours::{Palette, term_class};
use crate::app::stage::node_table::view::columns::{EntryShape, SlotState};
use crate::app::stage::node_table::view::table::{Cell, CellMark, Row};
use crate::app::stage::node_table::view::variables::{ABSENT, StateCell, fits_change};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::label;
use crate::raft::ReplicaId;
use std::rc::Rc;
use unicode_width::UnicodeWidthStr;
use yew::prelude::*;

/// How the entries of a table are worded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct EntryStyle {
    /// Whether followers fetch entries, as in KRaft.
    pub is_kraft: bool,
    /// The letter before a term, as in `t2`.
    pub term_prefix: char,
    /// The word for a term in a large entry.
    pub term_word: &'static str,
    pub shape: EntryShape,
}

#[derive(PartialEq, Properties)]
pub struct RowProps {
    pub row: Rc<Row>,
    /// Whether the last event happened on this node.
    pub is_active: bool,
    /// Whether a lesson's text is about this node.
    pub is_referenced: bool,
    /// The index of the variable to highlight, because it decides how the node handles a message.
    pub deciding_variable: Option<usize>,
    pub style: EntryStyle,
    /// Rows that were rendered with different palettes would give one term several colours.
    pub palette: Palette,
    /// The number of empty columns after the last entry.
    pub spare_columns: usize,
    /// Without it, nothing can be selected.
    pub send: Option<Callback<Effect>>,
}

fn select_on_click(selected: Selected, on_effect: &Callback<Effect>) -> Callback<MouseEvent> {
    click_handler(Effect::View(ViewMsg::Select(Some(selected))), on_effect)
}

/// The cell of a variable. If the last event changed it, it is highlighted, as in `1 → 2`.
fn variable_cell(cell: &StateCell, class: Classes) -> Html {
    let is_short = |old_value: &&String| *old_value != ABSENT && fits_change(old_value) && fits_change(&cell.value);
    match &cell.old {
        None => html! { <td {class}>{ cell.value.clone() }</td> },
        Some(old_value) => {
            let prefix =
                Some(old_value).filter(is_short).map(|old_value| format!("{old_value} → ")).unwrap_or_default();
            html! {
                <td {class}>
                    <mark title={format!("{old_value} → {}", cell.value)}>
                        { prefix }
                        <b>{ cell.value.clone() }</b>
                    </mark>
                </td>
            }
        }
    }
}

#[derive(PartialEq, Properties)]
struct CellProps {
    id: ReplicaId,
    cell: Cell,
    /// Each row has one tab stop. The arrow keys reach its other entries.
    is_tab_stop: bool,
    style: EntryStyle,
    send: Option<Callback<Effect>>,
}

#[component]
fn LogCell(CellProps { id, cell, is_tab_stop, style, send }: &CellProps) -> Html {
    let (state_class, state_label_id) = appearance(cell.slot.state);
    let mark_names = cell.marks.iter().filter_map(|&mark| mark_name(mark, style.is_kraft));
    let screen_reader_text = state_label_id
        .map(|state_label_id| label!(state_label_id))
        .into_iter()
        .chain(mark_names)
        .collect::<Vec<_>>()
        .join(", ");
    let is_gap = cell.column.is_fold
        && cell.slot.term.is_none()
        && !matches!(cell.slot.state, SlotState::Missing | SlotState::Empty);
    let class = classes!(
        "entry",
        if is_gap { "gap" } else { state_class },
        cell.slot.term.map(term_class),
        cell.marks.contains(&CellMark::Next).then_some("at-next-index"),
        cell.marks.contains(&CellMark::Matched).then_some("at-match-index"),
    );
    let two_lines = |term_text: String| {
        html! {
            <>
                <b>{ cell.command.clone() }</b>
                <small>{ term_text }</small>
            </>
        }
    };
    let content = match (cell.slot.term, cell.slot.state) {
        (Some(term), _) => match style.shape {
            _ if cell.command.is_empty() => format!("{}{term}", style.term_prefix).into(),
            EntryShape::OneLine => format!("{}{term} {}", style.term_prefix, cell.command).into(),
            EntryShape::Large => two_lines(format!("{} {term}", style.term_word)),
            EntryShape::Compact => two_lines(format!("{}{term}", style.term_prefix)),
        },
        (None, SlotState::Missing | SlotState::Compacted | SlotState::Empty) => Html::default(),
        (None, _) => Html::from(if cell.column.is_fold { "…" } else { "?" }),
    };
    // A change highlights the whole cell. The other marks are separate elements.
    let drawn_marks = cell.marks.iter().filter(|&&mark| mark != CellMark::Changed);
    html! {
        <td
            class={classes!("slot", cell.marks.contains(&CellMark::Changed).then_some("changed"))}
            data-offset={(!cell.column.is_fold).then(|| cell.column.first_offset.to_string())}
            data-term={cell.slot.term.map(|term| term.to_string())}
        >
            if let Some(on_effect) = send.as_ref().filter(|_| cell.slot.term.is_some()) {
                <Button
                    kind={ButtonKind::Cell}
                    {class}
                    tabindex={if *is_tab_stop { "0" } else { "-1" }}
                    onclick={select_on_click(Selected::EntryOn(*id, cell.column.first_offset), on_effect)}
                >
                    { content }
                </Button>
            } else {
                <span {class}>{ content }</span>
            }
            // The "≠" is omitted on an entry that shows only its term, because it would cover that.
            if state_class == "conflicting" && (style.shape == EntryShape::Large || !cell.command.is_empty()) {
                <i class="conflict" aria-hidden="true">{ "≠" }</i>
            }
            <span
                class="spoken"
            >
                { screen_reader_text }
            </span>
            { for drawn_marks.map(|&mark| html! { <i class={mark_class(mark)} /> }) }
        </td>
    }
}

/// The snapshot at the start of a log, as one block across its cells.
fn snapshot_block(row: &Row, cells: &[Cell], style: EntryStyle) -> Option<Html> {
    let (first, last) = cells.first().zip(cells.last())?;
    let name = match &row.snapshot {
        Some((content, _)) if cells.len() > 1 => label!("table-snapshot-with", content = content.as_str()),
        _ => label!("table-snapshot"),
    };
    let detail =
        row.snapshot.as_ref().filter(|_| style.shape == EntryShape::Large).map(|(content, term)| {
            if cells.len() > 1 { format!("{} {term}", style.term_word) } else { content.clone() }
        });
    let first_index = u64::from(!style.is_kraft);
    let range = label!(
        "table-snapshot-range",
        first = first.column.first_offset + first_index,
        last = last.column.last_offset + first_index
    );
    let marks: Vec<_> = cells.iter().flat_map(|cell| &cell.marks).filter(|&&mark| mark != CellMark::Changed).collect();
    Some(html! {
        <td class="slot snapshot" colspan={cells.len().to_string()}>
            <span class="entry compacted">
                <b>{ name }</b>
                if let Some(detail) = detail {
                    <small>{ detail }</small>
                }
            </span>
            <span class="spoken">{ range }</span>
            { for marks.into_iter().map(|&mark| html! { <i class={mark_class(mark)} /> }) }
        </td>
    })
}

#[component]
pub fn NodeRow(
    RowProps { row, is_active, is_referenced, deciding_variable, style, spare_columns, send, .. }: &RowProps,
) -> Html {
    let draw_variable = |(index, cell)| {
        let leading_class = (index < row.leading_values.len()).then_some("leading");
        variable_cell(cell, classes!("value", leading_class, (*deciding_variable == Some(index)).then_some("deciding")))
    };
    let snapshot_length = row.cells.iter().take_while(|cell| cell.slot.state == SlotState::Compacted).count();
    let last_entry_column = row.cells.iter().rposition(|cell| cell.slot.term.is_some());
    let cell = |(index, cell): (usize, &Cell)| {
        html! {
            <LogCell
                key={cell.column.first_offset}
                id={row.id}
                cell={cell.clone()}
                is_tab_stop={last_entry_column == Some(index)}
                style={*style}
                send={send.clone()}
            />
        }
    };
    html! {
        <tr
            data-row={row.id.to_string()}
            class={classes!(is_active.then_some("active"), is_referenced.then_some("referenced"))}
        >
            // This is not a tab stop, because keyboard users select nodes in the cluster view.
            <th
                scope="row"
                onclick={send.as_ref().map(|on_effect| select_on_click(Selected::Node(row.id), on_effect))}
            >
                <span class={classes!(is_word(&row.name).then_some("word"))}>{ row.name.clone() }</span>
            </th>
            { for row.role.iter().map(|cell| variable_cell(cell, classes!("value", "role"))) }
            { for row.leading_values.iter().enumerate().map(draw_variable) }
            { snapshot_block(row, &row.cells[..snapshot_length], *style) }
            <>{ for row.cells.iter().enumerate().skip(snapshot_length).map(cell) }</>
            <>{ for (0..*spare_columns).map(|_| html! { <td class="slot"><span class="entry vacant" /></td> }) }</>
            <td class="filler" aria-hidden="true" />
            { for (row.leading_values.len()..).zip(&row.trailing_values).map(draw_variable) }
        </tr>
    }
}

/// Whether a node has a name, which needs smaller type than a number.
fn is_word(name: &str) -> bool {
    name.width() > 3
}
