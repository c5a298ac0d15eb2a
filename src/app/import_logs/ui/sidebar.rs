//! The panel that imports logs, and the text beside the replay of a log.

use super::controls::button;
use super::recorder;
use crate::app::common::ui::bridge::Bridge;
use crate::app::import_logs::model::state::{EXAMPLE, TraceMsg, Traced};
use crate::app::import_logs::view::replay::plain;
use crate::app::narration::view::summary::Narration;
use crate::app::saved_runs::model::current::RunsMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::panel::{PanelContext, back};
use crate::label;
use crate::trace::Replay;
use yew::prelude::*;

pub fn panel(&PanelContext { on, send, .. }: &PanelContext<'_>) -> Html {
    let example = send.reform(|_| PageMsg::Runs(RunsMsg::Given(EXAMPLE.into())));
    let kinds = [label!("trace-kind-systems"), label!("trace-kind-own"), label!("trace-kind-files")];
    html! {
        <section aria-label={label!("trace-open")}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ label!("trace-open") }</h1>
            <p class="says">{ label!("trace-about") }</p>
            <ul class="needs">{ for kinds.map(|kind| html! { <li>{ kind }</li> }) }</ul>
            <p class="do">
                <button class="button primary" type="button" onclick={|_| Bridge::Choose.send("")}>{ label!("trace-choose") }</button>
                <button class="button" type="button" onclick={example}>{ label!("trace-example") }</button>
            </p>
            { recorder::offer() }
        </section>
    }
}

pub fn traced(traced: &Traced, replay: &Replay, narration: &Narration, notice: Html, on: &Callback<TraceMsg>) -> Html {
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
                { button("button primary", label!("trace-simulate"), TraceMsg::TakeOver, on) }
                { button("button", label!("trace-report"), TraceMsg::Report, on) }
            </p>
            if let Some(event) = replay.last() {
                <p class="raw"><span>{ traced.place(event.line) }</span><code>{ traced.line(event.line) }</code></p>
            }
            { notice }
        </section>
    }
}
