//! The controls that several parts of the report on imported logs share.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, ImportedLogs};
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
