//! The text beside the replay of an imported log: who leads, what the current event does, the rules that it violates,
//! and its original line. Also the remarks beside a simulation that was started from it.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::check_logs::model::simulate::Remark;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, ImportedLogs};
use crate::label;
use crate::report::logs::names::plain;
use crate::report::narration::summary::Narration;
use crate::trace::Replay;
use yew::prelude::*;

pub fn replay_sidebar(
    imported_logs: &ImportedLogs,
    replay: &Replay,
    narration: &Narration,
    notice: Html,
    send: &Callback<CheckLogsMsg>,
) -> Html {
    let violations =
        imported_logs.current_violations().into_iter().map(|text| html! { <p class="says violation">{ text }</p> });
    let [headline, event_description] =
        [&narration.headline, &narration.brief].map(|sentence| plain(&replay.trace, sentence));
    // The description of the current event is left out if it only repeats the headline.
    let event_description = if event_description == headline { String::new() } else { event_description };
    html! {
        <section class="words narration" aria-label={label!("trace-title")}>
            <p class="title">{ label!("trace-title") }</p>
            <h1 class="headline" tabindex="-1" data-announce="true">{ headline }</h1>
            <p class="says">{ event_description }</p>
            <div>{ for violations }</div>
            <p class="do">
                <Button kind={ButtonKind::Primary} onclick={click_handler(CheckLogsMsg::TakeOver, send)}>
                    { label!("trace-simulate") }
                </Button>
                <Button onclick={click_handler(CheckLogsMsg::Report, send)}>{ label!("trace-report") }</Button>
            </p>
            // The file and line number of the current event, and the text of that line.
            if let Some(event) = replay.last() {
                <p class="log-line">
                    <span>{ imported_logs.place(event.line) }</span>
                    <code>{ imported_logs.line(event.line) }</code>
                </p>
            }
            { notice }
        </section>
    }
}

/// How a simulation differs from the replay from which it was started.
pub fn simulation_remarks(remarks: &[Remark]) -> Html {
    html! {
        if !remarks.is_empty() {
            <details class="log-remarks note" open=true>
                <summary>{ label!("trace-simulated") }</summary>
                <ul>{ for remarks.iter().map(|remark| html! { <li>{ remark.text() }</li> }) }</ul>
            </details>
        }
    }
}
