//! The controls that several parts of *Check logs* share.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, ImportedLogs};
use crate::label;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub type TraceCallback = Callback<CheckLogsMsg>;

/// Quotes a line of the log, preceded by its `place`: the file name and line number. If the line is an event, the place
/// is a button that opens the replay just after that event.
pub fn quoted_line(
    imported_logs: &ImportedLogs,
    line_number: u32,
    event_index: Option<usize>,
    send: &TraceCallback,
) -> Html {
    html! {
        <li>
            if let Some(event_index) = event_index {
                <Button kind={ButtonKind::Text} onclick={click_handler(CheckLogsMsg::Seek(event_index + 1), send)}>
                    { imported_logs.place(line_number) }
                </Button>
            } else {
                <span>{ imported_logs.place(line_number) }</span>
            }
            <code>{ imported_logs.line(line_number) }</code>
        </li>
    }
}

/// A field for log lines. They can be pasted anywhere on the page, but a phone can paste only into a field.
pub fn paste_field(text: &str, send: &TraceCallback) -> Html {
    let on_input = send
        .reform(|event: InputEvent| CheckLogsMsg::Paste(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
    html! {
        <div class="log-paste">
            <label class="field">
                { label!("trace-paste") }
                <textarea rows="3" spellcheck="false" autocomplete="off" value={text.to_owned()} oninput={on_input} />
            </label>
            if !text.trim().is_empty() {
                <p class="do">
                    <Button onclick={click_handler(CheckLogsMsg::CheckPasted, send)}>
                        { label!("trace-check-pasted") }
                    </Button>
                </p>
            }
        </div>
    }
}
