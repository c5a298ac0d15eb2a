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
    pub meanings: &'a [(Meaning, String, String)],
    /// The index of the selected token in [`Reading::parts`].
    pub selected: Option<usize>,
    /// The indexes of the tokens that a correction of the selected one would change, in ascending order.
    pub targets: &'a [usize],
    pub on_select: Callback<usize>,
}

/// The index of the token that a key leads to from the focused one.
fn neighbour(lines: &[Vec<Token>], focused: usize, key: &str) -> Option<usize> {
    let row = lines.iter().rposition(|line| line[0].index <= focused)?;
    let column = lines[row].iter().position(|token| token.index == focused)?;
    let in_line = |row: usize| lines.get(row).and_then(|line| line.get(column).or(line.last()));
    let token = match key {
        "ArrowLeft" => lines.iter().flatten().rfind(|token| token.index < focused),
        "ArrowRight" => lines.iter().flatten().find(|token| token.index > focused),
        "ArrowUp" => in_line(row.saturating_sub(1)),
        "ArrowDown" => in_line(row + 1),
        "Home" => lines[row].first(),
        "End" => lines[row].last(),
        _ => return None,
    };
    Some(token.map_or(focused, |token| token.index))
}

impl TokenView<'_> {
    /// Adjacent tokens with the same meaning, above one caption.
    fn captioned_group(&self, tokens: &[Token]) -> Html {
        let meaning = self.reading.parts[tokens[0].index].meaning;
        let (_, caption, description) =
            self.meanings.iter().find(|(other, ..)| *other == meaning).unwrap_or(&self.meanings[0]);
        let classes = match meaning {
            Meaning::Unused | Meaning::Command => "paste-run paste-unused",
            Meaning::Label => "paste-run paste-label",
            Meaning::Entry | Meaning::Digits | Meaning::BareEntry => "paste-run paste-entry",
            _ => "paste-run",
        };
        let token_button = |&Token { index: token_index, ref before, ref text, ref after }: &Token| {
            let tabindex = if token_index == self.selected.unwrap_or(0) { "0" } else { "-1" };
            html! {
                <>
                    { before.clone() }
                    <Button
                        kind={ButtonKind::Cell}
                        attribute={("id", format!("paste-part-{token_index}"))}
                        {tabindex}
                        class={classes!(self.targets.binary_search(&token_index).is_ok().then_some("paste-target"))}
                        label={format!("{text}, {description}")}
                        pressed={self.selected == Some(token_index)}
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
        let groups = tokens.chunk_by(|one, next| parts[one.index].meaning == parts[next.index].meaning);
        html! { <td colspan={column_span.to_string()}>{ for groups.map(|group| self.captioned_group(group)) }</td> }
    }

    pub fn html(&self) -> Html {
        let ((lines, omitted_lines), parts) = (token_lines(self.reading), &self.reading.parts);
        let last_column = parts.iter().filter_map(|part| part.column).max();
        let column_count = last_column.filter(|&column| column < COLUMNS_MAX).map_or(1, |column| column + 1);
        let row = |line: &Vec<Token>| {
            // A line of a pasted table gets one cell for each column. Any other line is one cell that spans them all.
            let cell_count = if parts[line[0].index].column.is_some() { column_count } else { 1 };
            let mut rest = &line[..];
            // Each cell takes its tokens from the front of `remaining_tokens`.
            let cell = |column: usize| {
                let is_in_cell = |token: &&Token| cell_count == 1 || parts[token.index].column <= Some(column);
                let tokens;
                (tokens, rest) = rest.split_at(rest.iter().take_while(is_in_cell).count());
                self.cell(tokens, column_count / cell_count)
            };
            html! { <tr>{ for (0..cell_count).map(cell) }</tr> }
        };
        let rows: Html = lines.iter().map(row).collect();
        let (focused, on_select) = (self.selected.unwrap_or(0), self.on_select.clone());
        let onkeydown = move |event: KeyboardEvent| {
            let Some(token_index) = neighbour(&lines, focused, &event.key()).filter(|_| !event.alt_key()) else {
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
                if omitted_lines > 0 {
                    <p>{ label!("paste-more-lines", count = omitted_lines) }</p>
                }
            </div>
        }
    }
}
