//! A short numbered list of what has happened, before a question or in its answer.

use yew::prelude::*;

/// The numbers are text, because an exported slide cannot trace list markers.
pub fn recap_list(lines: &[String], title: String) -> Html {
    let item = |(index, line): (usize, &String)| {
        html! {
            <li>
                <span>{ format!("{}. ", index + 1) }</span>
                { line.replace(" = ", "\u{a0}=\u{a0}") }
            </li>
        }
    };
    html! {
        if !lines.is_empty() {
            <ol class="recap" aria-label={title}>{ for lines.iter().enumerate().map(item) }</ol>
        }
    }
}
