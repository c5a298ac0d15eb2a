//! The text beside the replay of an imported log: who leads, what the current event does, the rules that it violates,
//! and its original line.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::send;
use crate::app::places::check_logs::model::state::{ImportedLogs, TraceMsg};
use crate::app::places::check_logs::view::replay::plain;
use crate::app::stage::narration::view::summary::Narration;
use crate::label;
use crate::trace::Replay;
use yew::prelude::*;

pub fn replay_sidebar(
    traced: &ImportedLogs,
    replay: &Replay,
    narration: &Narration,
    notice: Html,
    on: &Callback<TraceMsg>,
) -> Html {
    let faults = traced.current_violations().into_iter().map(|text| html! { <p class="says violation">{ text }</p> });
    let [headline, brief] = [&narration.headline, &narration.brief].map(|it| plain(&replay.trace, it));
    let brief = if brief == headline { String::new() } else { brief };
    html! {
        <section class="words narration" aria-label={label!("trace-title")}>
            <p class="title">{ label!("trace-title") }</p>
            <h1 class="headline" tabindex="-1" aria-live="polite">{ headline }</h1>
            <p class="says">{ brief }</p>
            <div>{ for faults }</div>
            <p class="do">
                <Button kind={ButtonKind::Primary} onclick={send(TraceMsg::TakeOver, on)}>{ label!("trace-simulate") }</Button>
                <Button onclick={send(TraceMsg::Report, on)}>{ label!("trace-report") }</Button>
            </p>
            if let Some(event) = replay.last() {
                <p class="log-line"><span>{ traced.place(event.line) }</span><code>{ traced.line(event.line) }</code></p>
            }
            { notice }
        </section>
    }
}
