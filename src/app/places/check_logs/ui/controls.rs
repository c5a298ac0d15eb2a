//! The controls that several parts of the report on imported logs share.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::send;
use crate::app::places::check_logs::model::state::{ImportedLogs, TraceMsg};
use yew::prelude::*;

pub type TraceCallback = Callback<TraceMsg>;

/// A line of the log, with a button that goes to `event`.
pub fn quote(traced: &ImportedLogs, line: u32, event: Option<usize>, on: &TraceCallback) -> Html {
    html! {
        <li>
            if let Some(event) = event {
                <Button kind={ButtonKind::Text} onclick={send(TraceMsg::Go(event + 1), on)}>{ traced.place(line) }</Button>
            } else {
                <span>{ traced.place(line) }</span>
            }
            <code>{ traced.line(line) }</code>
        </li>
    }
}
