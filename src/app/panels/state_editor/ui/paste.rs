//! The *Paste logs* field of the [state editor](crate::app::panels::state_editor), and the review below it.
//!
//! The review shows the parser's [`Reading`]: the [`Meaning`] of each token (its `parts`), and the resulting rows. The
//! user can select a token and choose another meaning. Such a correction is an [`Answer`], and its [`Scope`] says which
//! other tokens change too.

use super::marks::Marks;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::clipboard::pasted_text;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording::language;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::draft::Editor;
use crate::app::panels::state_editor::model::pasted::Pasted;
use crate::app::panels::state_editor::view::paste::{choice_text, error_text, meanings, preview, report, scope_text};
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
use crate::scenario::{plain, plain_names};
use crate::setup::paste::{Answer, BYTES_MAX, Meaning, Question, Reading, Scope, fitting_scope, targets};
use crate::setup::{Column, Role, Row};
use std::rc::Rc;
use web_sys::{ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

/// The index of the selected token, and which other tokens change with it.
type Selection = UseStateHandle<Option<(usize, Scope)>>;

#[derive(PartialEq, Properties)]
pub(super) struct PasteFieldProps {
    pub editor: Rc<Editor>,
    pub pasted: Pasted,
    /// The variables of the table, with their headings.
    pub columns: Vec<(Column, String)>,
    pub on_text: Callback<String>,
    pub on_msg: Callback<DocumentMsg>,
}

fn list(label: String, options: Vec<String>, selected: Option<usize>, on_change: Callback<usize>) -> Html {
    let (options, selected) = (Rc::<[String]>::from(options), selected.unwrap_or(0));
    html! { <label><span>{ label.clone() }</span><Select {label} {options} {selected} {on_change} /></label> }
}

impl PasteFieldProps {
    /// A node's role, unless it is a follower, and its variables.
    fn remarks(&self, row: &Row) -> String {
        let words = language().words(self.editor.settings.family);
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

    /// The table in a form that fits beside the text.
    fn result(&self) -> Html {
        let rows = &self.editor.table.rows;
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
        let rows = (0..).zip(rows).map(row);
        html! { <table class="paste-result" aria-label={label!("paste-result")}>{ for rows }</table> }
    }

    fn question(&self, question: &Question) -> Html {
        let options = question.options.clone();
        let texts = options.iter().map(|&it| choice_text(it).1).collect();
        let selected = options.iter().position(|it| *it == question.chosen);
        let on_change = self.on_msg.reform(move |at: usize| DocumentMsg::Answer(Answer::Choose(options[at])));
        list(choice_text(question.chosen).0, texts, selected, on_change)
    }

    /// The latest correction, if it is about the token at `place`: a line, and an index within that line.
    fn answer_at(&self, place: (usize, usize)) -> Option<(Scope, Meaning)> {
        let Answer::Mark(last, scope, meaning) = self.pasted.last_answer? else { return None };
        (last == place).then_some((scope, meaning))
    }

    /// The drop-down lists for the selected token's meaning and scope. `scope` is the one in effect, which can be
    /// narrower than `chosen_scope`.
    fn picker(&self, reading: &Reading, (at, wanted, scope): (usize, Scope, Scope), selection: &Selection) -> Html {
        let (parts, place) = (&reading.parts, reading.parts[at].place);
        let affected = targets(parts, at, scope);
        let answered = self.answer_at(place).map(|(_, meaning)| meaning);
        // A heading shows the meaning of its values.
        let shown = affected.first().filter(|_| !affected.contains(&at)).unwrap_or(&at);
        let current = answered.unwrap_or(parts[*shown].meaning);
        let mut meanings = meanings(&self.columns);
        meanings.retain(|&(meaning, ..)| meaning == current || affected.iter().any(|&at| parts[at].can_mean(meaning)));
        let mut scopes: Vec<(Scope, Vec<usize>)> = Vec::new();
        for (other, found) in Scope::ALL.map(|it| (it, targets(parts, at, it))) {
            if other == scope || found.contains(&at) && scopes.iter().all(|(_, tokens)| *tokens != found) {
                scopes.push((other, found));
            }
        }
        let (selection, on_msg) = (selection.clone(), self.on_msg.clone());
        let apply = Callback::from(move |(scope, meaning): (Scope, Option<Meaning>)| {
            selection.set(Some((at, scope)));
            if let Some(meaning) = meaning {
                on_msg.emit(DocumentMsg::Answer(Answer::Mark(place, scope, meaning)));
            }
        });
        let text = plain(&reading.text[parts[at].bytes.clone()], 20);
        let meaning_list = list(
            label!("paste-meaning", text = text),
            meanings.iter().map(|(.., description)| description.clone()).collect(),
            meanings.iter().position(|&(meaning, ..)| meaning == current),
            apply.reform(move |choice: usize| (wanted, Some(meanings[choice].0))),
        );
        let scope_list = list(
            label!("paste-scope"),
            scopes.iter().map(|(scope, tokens)| scope_text(*scope, tokens.len())).collect(),
            scopes.iter().position(|&(other, _)| other == scope),
            apply.reform(move |choice: usize| (scopes[choice].0, answered)),
        );
        html! { <>{ meaning_list }{ scope_list }</> }
    }

    fn review(&self, reading: &Reading, selection: &Selection) -> Html {
        let selected = selection.filter(|&(at, _)| at < reading.parts.len()).map(|(at, wanted)| {
            // The scope that applies can be narrower than the one that was chosen.
            let answer = self.answer_at(reading.parts[at].place);
            answer.map_or((at, wanted, wanted), |(wanted, meaning)| {
                (at, wanted, fitting_scope(&reading.parts, at, wanted, meaning))
            })
        });
        let (affected, setter) =
            (selected.map(|(at, _, scope)| targets(&reading.parts, at, scope)), selection.setter());
        let marks = Marks {
            reading,
            meanings: &meanings(&self.columns),
            selected: selected.map(|(at, ..)| at),
            targets: &affected.unwrap_or_default(),
            on_select: Callback::from(move |at| setter.set(Some((at, Scope::Similar)))),
        };
        let can_reset = self.pasted.last_answer.is_some() || self.pasted.is_outdated;
        html! {
            <>
                <div class="field"><p>{ label!("paste-marked") }</p>{ marks.html() }</div>
                <div id="paste-controls" class="paste-controls">
                    { selected.map(|it| self.picker(reading, it, selection)).unwrap_or_default() }
                    if !reading.is_plain || selected.is_some() || can_reset {
                        <>{ for reading.questions.iter().map(|it| self.question(it)) }</>
                        <Button
                            onclick={can_reset.then(|| self.on_msg.reform(|_| DocumentMsg::ResetAnswers))}>
                            { label!("paste-reset") }
                        </Button>
                    }
                </div>
                <div class="field"><p>{ label!("paste-result") }</p>{ self.result() }</div>
            </>
        }
    }
}

#[component]
pub(super) fn PasteField(props: &PasteFieldProps) -> Html {
    let (PasteFieldProps { pasted, on_text, .. }, text) = (props, &props.editor.pasted);
    let selection: Selection = use_state_eq(|| None);
    let setter = selection.setter();
    use_effect_with(text.clone(), move |_| setter.set(None));
    // On a small screen, the lists for the selected part would open out of view.
    use_effect_with(selection.map(|(at, _)| at), |selected| {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        if let Some(controls) = selected.and(gloo_utils::document().get_element_by_id("paste-controls")) {
            controls.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    // The browser would take seconds to lay out an oversized text before it is rejected.
    let on_oversized = on_text.clone();
    let onpaste = move |event: Event| {
        if let Some(text) = pasted_text(&event).filter(|text| text.len() > BYTES_MAX) {
            event.prevent_default();
            on_oversized.emit(text);
        }
    };
    let status = pasted.reading.as_ref().map(|reading| match &reading.rows {
        Err(error) => html! { <p class="wrong">{ error_text(*error) }</p> },
        Ok(_) if pasted.is_outdated => html! { <p>{ label!("paste-outdated") }</p> },
        Ok(rows) => html! { <p>{ report(reading, rows.len()) }</p> },
    });
    let rows = text.lines().take(6).count().max(2).to_string();
    html! {
        <div class="paste-review">
            <label class="field">
                { label!("editor-paste") }
                <textarea {rows} spellcheck="false" placeholder={"S1: 1 1 2\nS2: 1 1 3"} value={text.clone()} {onpaste}
                    oninput={on_text.reform(|event| input_value(&event))} />
            </label>
            { pasted.reading.as_ref().map(|it| props.review(it, &selection)).unwrap_or_default() }
            <div role="status">{ for status }</div>
        </div>
    }
}
