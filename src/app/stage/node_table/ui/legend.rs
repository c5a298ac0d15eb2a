//! The legend below the [node table](crate::app::stage::node_table). It lists the states of the entries on display,
//! such as committed or conflicting, and the marks on them. The cells use the same CSS classes and names.

use crate::app::stage::node_table::view::columns::State;
use crate::app::stage::node_table::view::table::{Mark, NodeTable};
use crate::label;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The CSS class of a state, and the Fluent id of its name if it has one.
pub const fn appearance(state: State) -> (&'static str, Option<&'static str>) {
    match state {
        State::Committed => ("committed", Some("table-committed")),
        State::Unannounced => ("unannounced", Some("table-unannounced")),
        State::Uncommitted => ("uncommitted", Some("table-uncommitted")),
        State::Stored => ("stored", None),
        State::Withheld => ("stored withheld", Some("table-withheld")),
        State::Unconfirmed => ("uncommitted", Some("table-unconfirmed")),
        State::Unknown => ("unknown", Some("table-unknown")),
        State::Omitted => ("omitted", Some("table-omitted")),
        State::Conflicting => ("conflicting", Some("table-conflicting")),
        State::Superseded => ("conflicting", Some("table-superseded")),
        State::Extra => ("extra", Some("table-extra")),
        State::Missing => ("missing", Some("table-missing")),
        State::Compacted => ("compacted", Some("table-compacted")),
        State::Mixed => ("mixed", None),
        State::Empty => ("vacant", None),
    }
}

/// The name of a mark. In KRaft, the matching part of a log ends at the fetch offset.
pub fn mark_name(mark: Mark, pulls: bool) -> Option<String> {
    match mark {
        Mark::Changed => None,
        Mark::Carried => Some(label!("table-carried")),
        Mark::Checked => Some(label!("table-checked")),
        Mark::Framed => Some(label!("table-framed")),
        Mark::Unsynced => Some(label!("table-unsynced")),
        Mark::Next => Some("nextIndex".to_owned()),
        Mark::Matched => Some(if pulls { "fetchOffset" } else { "matchIndex" }.to_owned()),
    }
}

pub const fn mark_class(mark: Mark) -> &'static str {
    match mark {
        Mark::Changed => "changed",
        Mark::Carried => "carried",
        Mark::Checked => "checked",
        Mark::Framed => "checked framed",
        Mark::Unsynced => "unsynced",
        Mark::Next => "next-index",
        Mark::Matched => "match-index",
    }
}

pub fn legend(table: &NodeTable) -> Html {
    // The samples have no colour, because colour means the term. The two basic states are explained together.
    let has_log = !table.columns.is_empty() || table.spare > 0;
    let basic = [State::Committed, State::Uncommitted].into_iter().filter(|_| {
        has_log
            && table.cells().all(|it| {
                !matches!(it.slot.state, State::Stored | State::Withheld | State::Unconfirmed | State::Unknown)
            })
    });
    let states: BTreeSet<State> = table.cells().map(|cell| cell.slot.state).chain(basic).collect();
    let state = |state: State| {
        let (class, name) = appearance(state);
        Some(html! { <li><span class={classes!("entry", class)} />{ label!(name?) }</li> })
    };
    let mark = |mark: Mark| {
        let name = mark_name(mark, table.is_kraft()).filter(|_| table.cells().any(|it| it.marks.contains(&mark)))?;
        Some(html! { <li><span class="sample"><i class={mark_class(mark)} /></span>{ name }</li> })
    };
    html! {
        <ul class="legend" aria-label={label!("table-legend")}>
            { for table.notes.iter().map(|note| html! { <li class="statement">{ note.clone() }</li> }) }
            { for states.into_iter().filter_map(state) }
            { for [Mark::Unsynced, Mark::Carried, Mark::Next, Mark::Matched].into_iter().filter_map(mark) }
        </ul>
    }
}
