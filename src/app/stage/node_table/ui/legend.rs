//! The legend below the [node table](crate::app::stage::node_table). It lists the states of the entries on display,
//! such as committed or conflicting, and the marks on them. The cells use the same CSS classes and names.

use crate::app::stage::node_table::view::columns::SlotState;
use crate::app::stage::node_table::view::table::{CellMark, NodeTable};
use crate::label;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The CSS class of a state, and the Fluent id of its name if it has one.
pub const fn appearance(state: SlotState) -> (&'static str, Option<&'static str>) {
    match state {
        SlotState::Committed => ("committed", Some("table-committed")),
        SlotState::Unannounced => ("unannounced", Some("table-unannounced")),
        SlotState::Uncommitted => ("uncommitted", Some("table-uncommitted")),
        SlotState::Stored => ("stored", None),
        SlotState::Withheld => ("stored withheld", Some("table-withheld")),
        SlotState::Unconfirmed => ("uncommitted", Some("table-unconfirmed")),
        SlotState::Unknown => ("unknown", Some("table-unknown")),
        SlotState::Omitted => ("omitted", Some("table-omitted")),
        SlotState::Conflicting => ("conflicting", Some("table-conflicting")),
        SlotState::Superseded => ("conflicting", Some("table-superseded")),
        SlotState::Extra => ("extra", Some("table-extra")),
        SlotState::Missing => ("missing", Some("table-missing")),
        SlotState::Compacted => ("compacted", Some("table-compacted")),
        SlotState::Mixed => ("mixed", None),
        SlotState::Empty => ("vacant", None),
    }
}

/// The name of a mark. In KRaft, the matching part of a log ends at the fetch offset.
pub fn mark_name(mark: CellMark, is_kraft: bool) -> Option<String> {
    match mark {
        CellMark::Changed => None,
        CellMark::Carried => Some(label!("table-carried")),
        CellMark::Checked => Some(label!("table-checked")),
        CellMark::Framed => Some(label!("table-framed")),
        CellMark::Unsynced => Some(label!("table-unsynced")),
        CellMark::Next => Some("nextIndex".to_owned()),
        CellMark::Matched => Some(if is_kraft { "fetchOffset" } else { "matchIndex" }.to_owned()),
    }
}

pub const fn mark_class(mark: CellMark) -> &'static str {
    match mark {
        CellMark::Changed => "changed",
        CellMark::Carried => "carried",
        CellMark::Checked => "checked",
        CellMark::Framed => "checked framed",
        CellMark::Unsynced => "unsynced",
        CellMark::Next => "next-index",
        CellMark::Matched => "match-index",
    }
}

pub fn legend(table: &NodeTable) -> Html {
    // "Committed" and "uncommitted" are explained together, even if only one occurs, unless the table cannot tell
    // them apart. The samples have no colour, because colour means the term.
    let has_log = !table.columns.is_empty() || table.spare_columns > 0;
    let undetermined_states = [SlotState::Stored, SlotState::Withheld, SlotState::Unconfirmed, SlotState::Unknown];
    let shows_commits = has_log && table.cells().all(|cell| !undetermined_states.contains(&cell.slot.state));
    let basic_states = [SlotState::Committed, SlotState::Uncommitted].into_iter().filter(|_| shows_commits);
    let marks = [CellMark::Unsynced, CellMark::Carried, CellMark::Next, CellMark::Matched];
    // A snapshot has its own label.
    let has_sample = |state: &SlotState| *state != SlotState::Compacted;
    let states: BTreeSet<SlotState> =
        table.cells().map(|cell| cell.slot.state).chain(basic_states).filter(has_sample).collect();
    let draw_state = |state: SlotState| {
        let (class, label_id) = appearance(state);
        Some(html! {
            <li>
                <span class={classes!("entry", class)} />
                { label!(label_id?) }
            </li>
        })
    };
    let draw_mark = |mark: CellMark| {
        let name =
            mark_name(mark, table.is_kraft()).filter(|_| table.cells().any(|cell| cell.marks.contains(&mark)))?;
        Some(html! {
            <li>
                <span class="sample">
                    <i class={mark_class(mark)} />
                </span>
                { name }
            </li>
        })
    };
    html! {
        <ul class="legend" aria-label={label!("table-legend")}>
            { for table.notes.iter().map(|note| html! { <li class="statement">{ note.clone() }</li> }) }
            { for states.into_iter().filter_map(draw_state) }
            { for marks.into_iter().filter_map(draw_mark) }
        </ul>
    }
}
