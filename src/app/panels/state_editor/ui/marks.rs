//! Shows pasted logs in the [state editor](crate::app::panels::state_editor), with a caption below each token that says
//! how it was parsed. Selecting a token lets the user correct it. The whole view is one tab stop, and the arrow keys
//! move the selection.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::panels::state_editor::view::marks::{Mark, marked_lines};
use crate::label;
use crate::setup::paste::{Meaning, Reading};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A wider table is shown as lines.
const COLUMNS_MAX: usize = 80;

pub(super) struct Marks<'a> {
    pub reading: &'a Reading,
    /// Each meaning with its caption and its longer description.
    pub meanings: &'a [(Meaning, String, String)],
    pub selected: Option<usize>,
    /// The indexes of the tokens that a correction of the selected one would change, in ascending order.
    pub targets: &'a [usize],
    pub on_select: Callback<usize>,
}

/// The index of the token that a key leads to from the focused one.
fn neighbour(lines: &[Vec<Mark>], focused: usize, key: &str) -> Option<usize> {
    let row = lines.iter().rposition(|line| line[0].at <= focused)?;
    let column = lines[row].iter().position(|it| it.at == focused)?;
    let in_line = |row: usize| lines.get(row).and_then(|line| line.get(column).or(line.last()));
    let mark = match key {
        "ArrowLeft" => lines.iter().flatten().rfind(|it| it.at < focused),
        "ArrowRight" => lines.iter().flatten().find(|it| it.at > focused),
        "ArrowUp" => in_line(row.saturating_sub(1)),
        "ArrowDown" => in_line(row + 1),
        "Home" => lines[row].first(),
        "End" => lines[row].last(),
        _ => return None,
    };
    Some(mark.map_or(focused, |it| it.at))
}

impl Marks<'_> {
    /// Adjacent tokens with the same meaning, above one caption.
    fn run(&self, marks: &[Mark]) -> Html {
        let meaning = self.reading.parts[marks[0].at].meaning;
        let (_, caption, description) = self.meanings.iter().find(|it| it.0 == meaning).unwrap_or(&self.meanings[0]);
        let kind = match meaning {
            Meaning::Unused | Meaning::Command => "paste-run paste-unused",
            Meaning::Label => "paste-run paste-label",
            Meaning::Entry | Meaning::Digits | Meaning::BareEntry => "paste-run paste-entry",
            _ => "paste-run",
        };
        let part = |&Mark { at, ref before, ref text, ref after }: &Mark| {
            let tabindex = if at == self.selected.unwrap_or(0) { "0" } else { "-1" };
            html! {
                <>
                    { before.clone() }
                    <Button kind={ButtonKind::Cell} attribute={("id", format!("paste-part-{at}"))} {tabindex}
                        class={classes!(self.targets.binary_search(&at).is_ok().then_some("paste-target"))}
                        label={format!("{text}, {description}")}
                        pressed={self.selected == Some(at)}
                        onclick={self.on_select.reform(move |_| at)}>{ text.clone() }</Button>
                    { after.clone() }
                </>
            }
        };
        html! {
            <span class={kind}>
                <span>{ for marks.iter().map(part) }</span>
                <small aria-hidden="true">{ caption.clone() }</small>
            </span>
        }
    }

    fn cell(&self, marks: &[Mark], width: usize) -> Html {
        let parts = &self.reading.parts;
        let runs = marks.chunk_by(|one, next| parts[one.at].meaning == parts[next.at].meaning);
        html! { <td colspan={width.to_string()}>{ for runs.map(|it| self.run(it)) }</td> }
    }

    pub fn html(&self) -> Html {
        let ((lines, hidden), parts) = (marked_lines(self.reading), &self.reading.parts);
        let width = parts.iter().filter_map(|it| it.column).max().filter(|&it| it < COLUMNS_MAX).map_or(1, |it| it + 1);
        let row = |line: &Vec<Mark>| {
            let count = if parts[line[0].at].column.is_some() { width } else { 1 };
            let mut rest = &line[..];
            let cell = |column: usize| {
                let is_here = |it: &&Mark| count == 1 || parts[it.at].column <= Some(column);
                let marks;
                (marks, rest) = rest.split_at(rest.iter().take_while(is_here).count());
                self.cell(marks, width / count)
            };
            html! { <tr>{ for (0..count).map(cell) }</tr> }
        };
        let rows: Html = lines.iter().map(row).collect();
        let (focused, on_select) = (self.selected.unwrap_or(0), self.on_select.clone());
        let onkeydown = move |event: KeyboardEvent| {
            let Some(at) = neighbour(&lines, focused, &event.key()).filter(|_| !event.alt_key()) else { return };
            event.prevent_default();
            event.stop_propagation();
            on_select.emit(at);
            if let Some(button) = gloo_utils::document().get_element_by_id(&format!("paste-part-{at}")) {
                let _ = button.unchecked_into::<HtmlElement>().focus();
            }
        };
        html! {
            <div class="paste-marks" role="toolbar" aria-label={label!("paste-marked")} {onkeydown}>
                <table role="presentation">{ rows }</table>
                if hidden > 0 {
                    <p>{ label!("paste-more-lines", count = hidden) }</p>
                }
            </div>
        }
    }
}
