//! Shows pasted logs in the [state editor](crate::app::panels::state_editor), with a caption below each token that says
//! how it was parsed. Selecting a token lets the user correct it. The whole view is one tab stop, and the arrow keys
//! move the selection.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::panels::state_editor::view::tokens::{Token, token_lines};
use crate::label;
use crate::setup::paste::{Meaning, Reading};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A pasted table with more columns is shown as plain lines, without aligning its cells.
const COLUMNS_MAX: usize = 80;

pub(super) struct TokenView<'a> {
    /// The parser's result. Its `parts` hold the meaning and the table column of each token.
    pub reading: &'a Reading,
    /// Each meaning with its caption and its longer description.
    pub meaning_labels: &'a [(Meaning, String, String)],
    /// The index of the selected token in [`Reading::parts`].
    pub selected_index: Option<usize>,
    /// The indexes of the tokens that a correction of the selected one would change, in ascending order.
    pub correction_targets: &'a [usize],
    pub on_select: Callback<usize>,
}

/// The index of the token that a key leads to from the focused one.
fn token_after_key(lines: &[Vec<Token>], focused_index: usize, key: &str) -> Option<usize> {
    let row = lines.iter().rposition(|line| line[0].index <= focused_index)?;
    let column = lines[row].iter().position(|token| token.index == focused_index)?;
    let token_in_row = |row: usize| lines.get(row).and_then(|line| line.get(column).or(line.last()));
    let token = match key {
        "ArrowLeft" => lines.iter().flatten().rfind(|token| token.index < focused_index),
        "ArrowRight" => lines.iter().flatten().find(|token| token.index > focused_index),
        "ArrowUp" => token_in_row(row.saturating_sub(1)),
        "ArrowDown" => token_in_row(row + 1),
        "Home" => lines[row].first(),
        "End" => lines[row].last(),
        _ => return None,
    };
    Some(token.map_or(focused_index, |token| token.index))
}

impl TokenView<'_> {
    /// Adjacent tokens with the same meaning, above one caption.
    fn captioned_group(&self, tokens: &[Token]) -> Html {
        let meaning = self.reading.parts[tokens[0].index].meaning;
        let (_, caption, description) = self
            .meaning_labels
            .iter()
            .find(|(labelled_meaning, ..)| *labelled_meaning == meaning)
            .unwrap_or(&self.meaning_labels[0]);
        let classes = match meaning {
            Meaning::Unused | Meaning::Command => "paste-run paste-unused",
            Meaning::Label => "paste-run paste-label",
            Meaning::Entry | Meaning::Digits | Meaning::BareEntry => "paste-run paste-entry",
            _ => "paste-run",
        };
        let token_button = |&Token {
                                index: token_index,
                                punctuation_before: ref before,
                                ref text,
                                punctuation_after: ref after,
                            }: &Token| {
            let tabindex = if token_index == self.selected_index.unwrap_or(0) { "0" } else { "-1" };
            let is_target = self.correction_targets.binary_search(&token_index).is_ok();
            html! {
                <>
                    { before.clone() }
                    <Button
                        kind={ButtonKind::Cell}
                        attribute={("id", format!("paste-part-{token_index}"))}
                        {tabindex}
                        class={classes!(is_target.then_some("paste-target"))}
                        label={format!("{text}, {description}")}
                        pressed={self.selected_index == Some(token_index)}
                        onclick={self.on_select.reform(move |_| token_index)}
                    >
                        { text.clone() }
                    </Button>
                    { after.clone() }
                </>
            }
        };
        html! {
            <span class={classes}>
                <span>{ for tokens.iter().map(token_button) }</span>
                <small aria-hidden="true">{ caption.clone() }</small>
            </span>
        }
    }

    fn cell(&self, tokens: &[Token], column_span: usize) -> Html {
        let parts = &self.reading.parts;
        let groups = tokens.chunk_by(|token, next| parts[token.index].meaning == parts[next.index].meaning);
        html! { <td colspan={column_span.to_string()}>{ for groups.map(|group| self.captioned_group(group)) }</td> }
    }

    pub fn html(&self) -> Html {
        let ((lines, omitted_line_count), parts) = (token_lines(self.reading), &self.reading.parts);
        let last_column = parts.iter().filter_map(|part| part.column).max();
        let column_count = last_column.filter(|&column| column < COLUMNS_MAX).map_or(1, |column| column + 1);
        let row = |line: &Vec<Token>| {
            // A line of a pasted table gets one cell for each column. Any other line is one cell that spans them all.
            let cell_count = if parts[line[0].index].column.is_some() { column_count } else { 1 };
            let mut remaining_tokens = &line[..];
            // Each cell takes its tokens from the front of `remaining_tokens`.
            let cell = |column: usize| {
                let is_in_cell = |token: &&Token| cell_count == 1 || parts[token.index].column <= Some(column);
                let tokens;
                (tokens, remaining_tokens) =
                    remaining_tokens.split_at(remaining_tokens.iter().take_while(is_in_cell).count());
                self.cell(tokens, column_count / cell_count)
            };
            html! { <tr>{ for (0..cell_count).map(cell) }</tr> }
        };
        let rows: Html = lines.iter().map(row).collect();
        let (focused_index, on_select) = (self.selected_index.unwrap_or(0), self.on_select.clone());
        let onkeydown = move |event: KeyboardEvent| {
            let Some(token_index) = token_after_key(&lines, focused_index, &event.key()).filter(|_| !event.alt_key())
            else {
                return;
            };
            event.prevent_default();
            event.stop_propagation();
            on_select.emit(token_index);
            if let Some(button) = gloo_utils::document().get_element_by_id(&format!("paste-part-{token_index}")) {
                let _ = button.unchecked_into::<HtmlElement>().focus();
            }
        };
        html! {
            <div class="paste-marks" role="toolbar" aria-label={label!("paste-marked")} {onkeydown}>
                <table role="presentation">{ rows }</table>
                if omitted_line_count > 0 {
                    <p>{ label!("paste-more-lines", count = omitted_line_count) }</p>
                }
            </div>
        }
    }
}
