//! The *Paste logs* field of the [state editor](crate::app::panels::state_editor), and the review below it.
//!
//! The review shows the parser's [`Reading`]: the [`Meaning`] of each token (its `parts`), and the resulting rows. The
//! user can select a token and choose another meaning. Such a correction is an [`Answer`], and its [`Scope`] says which
//! other tokens change too.

use super::tokens::TokenView;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::clipboard::pasted_text;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::form::Editor;
use crate::app::panels::state_editor::model::paste_status::PasteStatus;
use crate::app::panels::state_editor::view::paste::{
    choice_text, error_text, log_preview, meaning_labels, reading_summary, scope_text,
};
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
use crate::report::wording::language;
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
    pub paste_status: PasteStatus,
    /// The variables of the table, with their headings.
    pub columns: Vec<(Column, String)>,
    pub on_text: Callback<String>,
    pub on_msg: Callback<DocumentMsg>,
}

fn labelled_select(label: String, options: Vec<String>, selected: Option<usize>, on_change: Callback<usize>) -> Html {
    let (options, selected) = (Rc::<[String]>::from(options), selected.unwrap_or(0));
    html! {
        <label>
            <span>{ label.clone() }</span>
            <Select {label} {options} {selected} {on_change} />
        </label>
    }
}

impl PasteFieldProps {
    /// A node's role, unless it is a follower, and its variables.
    fn role_and_variables(&self, row: &Row) -> String {
        let terminology = language().terminology_of(self.editor.settings.family);
        let role = match row.role {
            Role::Follower => None,
            Role::Candidate => Some(terminology.role(RoleKind::Candidate).to_owned()),
            Role::Leader => Some(terminology.role(RoleKind::Leader).to_owned()),
            Role::Crashed => Some(label!("editor-crashed")),
            Role::Spare => Some(label!("raft-spare")),
        };
        let filled_columns = self.columns.iter().filter(|(column, _)| !row.get(*column).is_empty());
        let variables = filled_columns.map(|(column, heading)| format!("{heading} {}", plain(row.get(*column), 12)));
        role.into_iter().chain(variables).collect::<Vec<_>>().join(", ")
    }

    /// A read-only preview of the editor's table, narrow enough to fit beside the pasted text.
    fn result_table(&self) -> Html {
        let rows = &self.editor.table.rows;
        let names = plain_names(&rows.iter().map(|row| row.get(Column::Name).to_owned()).collect::<Vec<_>>());
        let row = |(id, row): (u8, &Row)| {
            let entries = log_preview(row.get(Column::Log));
            html! {
                <tr>
                    <th scope="row">{ language().who(ReplicaId(id)).capital().plain(&names) }</th>
                    <td>
                        { for entries.into_iter().map(|entry| html! { <><span>{ entry }</span>{ " " }</> }) }
                        { self.role_and_variables(row) }
                    </td>
                </tr>
            }
        };
        let rows = (0..).zip(rows).map(row);
        html! { <table class="paste-result" aria-label={label!("paste-result")}>{ for rows }</table> }
    }

    /// A drop-down list for something that the parser had to guess, such as whether nodes are rows or columns.
    fn ambiguity_select(&self, question: &Question) -> Html {
        let options = question.options.clone();
        let (label, _) = choice_text(question.chosen);
        let option_texts = options.iter().copied().map(choice_text).map(|(_, option_text)| option_text).collect();
        let selected = options.iter().position(|choice| *choice == question.chosen);
        let on_change = self.on_msg.reform(move |index: usize| DocumentMsg::Answer(Answer::Choose(options[index])));
        labelled_select(label, option_texts, selected, on_change)
    }

    /// The latest correction, if it is about the token at `token_position`: a line, and an index within that line.
    fn last_correction_at(&self, token_position: (usize, usize)) -> Option<(Scope, Meaning)> {
        let Answer::Mark(corrected_position, scope, meaning) = self.paste_status.last_answer? else { return None };
        (corrected_position == token_position).then_some((scope, meaning))
    }

    /// The drop-down lists for the selected token's meaning and scope. `scope` is the one in effect, which can be
    /// narrower than `chosen_scope`.
    fn correction_selects(
        &self,
        reading: &Reading,
        (index, chosen_scope, scope): (usize, Scope, Scope),
        selection: &Selection,
    ) -> Html {
        let (parts, token_position) = (&reading.parts, reading.parts[index].line_and_position);
        let affected_tokens = targets(parts, index, scope);
        let corrected_meaning = self.last_correction_at(token_position).map(|(_, meaning)| meaning);
        // Correcting a heading changes the values below it instead, so the list shows the meaning of the first value.
        let shown_index =
            if affected_tokens.contains(&index) { &index } else { affected_tokens.first().unwrap_or(&index) };
        let current_meaning = corrected_meaning.unwrap_or(parts[*shown_index].meaning);
        let mut meanings = meaning_labels(&self.columns);
        meanings.retain(|&(meaning, ..)| {
            meaning == current_meaning || affected_tokens.iter().any(|&index| parts[index].can_mean(meaning))
        });
        // Besides the current scope, offer those that include the selected token, unless an earlier option covers
        // exactly the same tokens.
        let mut scopes: Vec<(Scope, Vec<usize>)> = Vec::new();
        for (offered_scope, covered_tokens) in
            Scope::ALL.map(|offered_scope| (offered_scope, targets(parts, index, offered_scope)))
        {
            if offered_scope == scope
                || covered_tokens.contains(&index) && scopes.iter().all(|(_, tokens)| *tokens != covered_tokens)
            {
                scopes.push((offered_scope, covered_tokens));
            }
        }
        let (selection, on_msg) = (selection.clone(), self.on_msg.clone());
        let apply_correction = Callback::from(move |(scope, meaning): (Scope, Option<Meaning>)| {
            selection.set(Some((index, scope)));
            if let Some(meaning) = meaning {
                on_msg.emit(DocumentMsg::Answer(Answer::Mark(token_position, scope, meaning)));
            }
        });
        let token_text = plain(&reading.text[parts[index].bytes.clone()], 20);
        let meaning_select = labelled_select(
            label!("paste-meaning", text = token_text),
            meanings.iter().map(|(.., description)| description.clone()).collect(),
            meanings.iter().position(|&(meaning, ..)| meaning == current_meaning),
            apply_correction.reform(move |choice: usize| (chosen_scope, Some(meanings[choice].0))),
        );
        let scope_select = labelled_select(
            label!("paste-scope"),
            scopes.iter().map(|(scope, tokens)| scope_text(*scope, tokens.len())).collect(),
            scopes.iter().position(|&(offered_scope, _)| offered_scope == scope),
            apply_correction.reform(move |choice: usize| (scopes[choice].0, corrected_meaning)),
        );
        html! { <>{ meaning_select }{ scope_select }</> }
    }

    /// The parsed tokens, the controls that correct them, and the resulting rows.
    fn review(&self, reading: &Reading, selection: &Selection) -> Html {
        let selected_token =
            selection.filter(|&(index, _)| index < reading.parts.len()).map(|(index, chosen_scope)| {
                // The scope in effect can be narrower than the chosen one. For example, a node has only one name, so
                // that meaning cannot apply to every number on its line.
                let last_correction = self.last_correction_at(reading.parts[index].line_and_position);
                last_correction.map_or((index, chosen_scope, chosen_scope), |(chosen_scope, meaning)| {
                    (index, chosen_scope, fitting_scope(&reading.parts, index, chosen_scope, meaning))
                })
            });
        let affected_tokens = selected_token.map(|(index, _, scope)| targets(&reading.parts, index, scope));
        let selection_setter = selection.setter();
        let token_view = TokenView {
            reading,
            meaning_labels: &meaning_labels(&self.columns),
            selected_index: selected_token.map(|(index, ..)| index),
            correction_targets: &affected_tokens.unwrap_or_default(),
            on_select: Callback::from(move |index| selection_setter.set(Some((index, Scope::Similar)))),
        };
        let needs_confirmation = !reading.is_plain;
        let can_reset = self.paste_status.last_answer.is_some() || self.paste_status.is_outdated;
        let correction_selects = selected_token.map(|token| self.correction_selects(reading, token, selection));
        html! {
            <>
                <div class="field">
                    <p>{ label!("paste-marked") }</p>
                    { token_view.html() }
                </div>
                <div id="paste-controls" class="paste-controls">
                    { correction_selects.unwrap_or_default() }
                    if needs_confirmation || selected_token.is_some() || can_reset {
                        <>{ for reading.questions.iter().map(|question| self.ambiguity_select(question)) }</>
                        <Button onclick={can_reset.then(|| self.on_msg.reform(|_| DocumentMsg::ResetAnswers))}>
                            { label!("paste-reset") }
                        </Button>
                    }
                </div>
                <div class="field">
                    <p>{ label!("paste-result") }</p>
                    { self.result_table() }
                </div>
            </>
        }
    }
}

#[component]
pub(super) fn PasteField(props: &PasteFieldProps) -> Html {
    let (PasteFieldProps { paste_status, on_text, .. }, text) = (props, &props.editor.pasted);
    let selection: Selection = use_state_eq(|| None);
    let selection_setter = selection.setter();
    use_effect_with(text.clone(), move |_| selection_setter.set(None));
    // On a small screen, the lists for the selected token would open out of view.
    use_effect_with(selection.map(|(index, _)| index), |selected| {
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
    let status = paste_status.reading.as_ref().map(|reading| match &reading.rows {
        Err(error) => html! { <p class="wrong">{ error_text(*error) }</p> },
        Ok(_) if paste_status.is_outdated => html! { <p>{ label!("paste-outdated") }</p> },
        Ok(rows) => html! { <p>{ reading_summary(reading, rows.len()) }</p> },
    });
    // The field grows with its text, from two rows to six.
    let row_count = text.lines().take(6).count().max(2).to_string();
    html! {
        <div class="paste-review">
            <label class="field">
                { label!("editor-paste") }
                <textarea
                    rows={row_count}
                    spellcheck="false"
                    placeholder="S1: 1 1 2\nS2: 1 1 3"
                    value={text.clone()}
                    {onpaste}
                    oninput={on_text.reform(|event| input_value(&event))}
                />
            </label>
            { paste_status.reading.as_ref().map(|reading| props.review(reading, &selection)).unwrap_or_default() }
            <div data-announce="true">{ for status }</div>
        </div>
    }
}
