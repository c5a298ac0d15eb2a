//! The field for pasted logs, with what was read from it and the readings to choose from.

use crate::app::common::ui::clipboard::pasted_text;
use crate::app::common::ui::number_field::typed;
use crate::app::common::view::wording::language;
use crate::app::state_editor::model::pasted::Pasted;
use crate::app::state_editor::view::paste::{choice_text, differences, error_text, note_text, preview};
use crate::label;
use crate::raft::{Family, ReplicaId, RoleKind};
use crate::scenario::{plain, plain_names};
use crate::setup::paste::{BYTES_MAX, Reading, Readings};
use crate::setup::{Column, Role, Row};
use yew::prelude::*;

/// This many notes are visible without opening the list, and this many in it.
const NOTES_SHOWN: usize = 4;
const NOTES_MAX: usize = 200;

#[derive(PartialEq, Properties)]
pub(super) struct PasteFieldProps {
    pub text: String,
    pub pasted: Option<Pasted>,
    pub family: Family,
    /// The variables of the table, with their headings.
    pub columns: Vec<(Column, String)>,
    pub on_text: Callback<String>,
    pub on_choose: Callback<usize>,
}

impl PasteFieldProps {
    /// A node's role, unless it is a follower, and its variables.
    fn remarks(&self, row: &Row) -> String {
        let words = language().words(self.family);
        let role = match row.role {
            Role::Follower => None,
            Role::Candidate => Some(words.role(RoleKind::Candidate).to_owned()),
            Role::Leader => Some(words.role(RoleKind::Leader).to_owned()),
            Role::Crashed => Some(label!("editor-crashed")),
            Role::Spare => Some(label!("editor-spare")),
        };
        let cells = self.columns.iter().filter(|(column, _)| !row.get(*column).is_empty());
        let variables = cells.map(|(column, heading)| format!("{heading} {}", plain(row.get(*column), 12)));
        role.into_iter().chain(variables).collect::<Vec<_>>().join(", ")
    }

    fn card(&self, at: usize, all: &[Reading], is_used: bool) -> Html {
        let rows = &all[at].rows;
        let names = plain_names(&rows.iter().map(|row| row.get(Column::Name).to_owned()).collect::<Vec<_>>());
        let row = |(id, row): (u8, &Row)| {
            let entries = preview(row.get(Column::Log));
            html! {
                <tr>
                    <th scope="row">{ language().who(ReplicaId(id)).capital().plain(&names) }</th>
                    <td>
                        { for entries.into_iter().map(|entry| html! { <><span>{ entry }</span>{ " " }</> }) }
                        { self.remarks(row) }
                    </td>
                </tr>
            }
        };
        let id = format!("reading-{at}");
        html! {
            <div class={classes!("card", "paste-card", is_used.then_some("used"))}>
                <p id={id.clone()}>{ differences(&all[at], all).join(" ") }</p>
                <table aria-labelledby={id.clone()}>{ for (0..).zip(rows).map(row) }</table>
                <p class="buttons small">
                    <button type="button" aria-pressed={is_used.to_string()} aria-describedby={id}
                        onclick={self.on_choose.reform(move |_| at)}>
                        { label!("paste-use", number = at + 1) }
                    </button>
                </p>
            </div>
        }
    }

    /// If the user was asked, the readings stay open after the choice, so that the focus keeps its place.
    fn readings(&self, Readings { all, chosen, .. }: &Readings, used: Option<usize>) -> Html {
        html! {
            if all.len() > 1 {
                <details open={chosen.is_none()}>
                    <summary>{ label!("paste-readings", count = all.len()) }</summary>
                    <div class="paste-cards">{ for (0..all.len()).map(|at| self.card(at, all, used == Some(at))) }</div>
                </details>
            }
        }
    }
}

/// What the table holds, how the text was interpreted, and what is left out.
fn report(reading: &Reading) -> (Html, Html) {
    let read = [label!("paste-read", count = reading.rows.len())].into_iter();
    let read: Vec<String> = read.chain(reading.choices.iter().map(|&choice| choice_text(choice))).collect();
    let mut notes = reading.notes.iter().take(NOTES_MAX).map(|note| html! { <li>{ note_text(note) }</li> });
    let (first, rest): (Vec<Html>, Vec<Html>) = (notes.by_ref().take(NOTES_SHOWN).collect(), notes.collect());
    let summary = html! {
        <>
            <p>{ read.join(" ") }</p>
            if !first.is_empty() {
                <ul>{ for first }</ul>
            }
        </>
    };
    let more = html! {
        if !rest.is_empty() {
            <details>
                <summary>{ label!("paste-more-notes", count = reading.notes.len() - NOTES_SHOWN) }</summary>
                <ul>{ for rest }</ul>
            </details>
        }
    };
    (summary, more)
}

#[component]
pub(super) fn PasteField(props: &PasteFieldProps) -> Html {
    let PasteFieldProps { text, pasted, on_text, .. } = props;
    // The browser would take seconds to lay out an oversized text before it is rejected.
    let on_oversized = on_text.clone();
    let onpaste = move |event: Event| {
        if let Some(text) = pasted_text(&event).filter(|text| text.len() > BYTES_MAX) {
            event.prevent_default();
            on_oversized.emit(text);
        }
    };
    let (summary, more) = match pasted.as_ref().map(|it| (&*it.result, it.used)) {
        None => Default::default(),
        Some((Err(error), _)) => (html! { <p class="wrong">{ error_text(*error) }</p> }, Html::default()),
        Some((Ok(_), None)) => (html! { <p><strong>{ label!("paste-question") }</strong></p> }, Html::default()),
        Some((Ok(readings), Some(used))) => report(&readings.all[used]),
    };
    let rows = text.lines().take(6).count().max(2).to_string();
    html! {
        <>
            <label class="field">
                { label!("editor-paste") }
                <textarea {rows} spellcheck="false" placeholder={"S1: 1 1 2\nS2: 1 1 3"} value={text.clone()} {onpaste}
                    oninput={on_text.reform(|event| typed(&event))} />
            </label>
            <div class="paste-report">
                <div role="status">{ summary }</div>
                { more }
                { for pasted.as_ref().and_then(|it| Some(props.readings(it.readings()?, it.used))) }
            </div>
        </>
    }
}
