//! The controls that the parts of the report share.

use crate::app::places::check_logs::model::state::{ImportedLogs, TraceMsg};
use yew::prelude::*;

pub type TraceCallback = Callback<TraceMsg>;

pub fn button(class: &'static str, text: String, msg: TraceMsg, on: &TraceCallback) -> Html {
    html! { <button {class} type="button" onclick={on.reform(move |_| msg.clone())}>{ text }</button> }
}

/// A line of the log, with a button that goes to `event`.
pub fn quote(traced: &ImportedLogs, line: u32, event: Option<usize>, on: &TraceCallback) -> Html {
    html! {
        <li>
            if let Some(event) = event {
                { button("text-button", traced.place(line), TraceMsg::Go(event + 1), on) }
            } else {
                <span>{ traced.place(line) }</span>
            }
            <code>{ traced.line(line) }</code>
        </li>
    }
}
