//! The *Check logs* screen before any logs are imported. It offers a file chooser, a field for pasting and an
//! example, and lists the supported formats.

use super::controls::{TraceCallback, paste_field};
use super::recorder;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::check_logs::model::state::EXAMPLE;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::label;
use yew::prelude::*;

pub fn screen(pasted_lines: &str, send: &TraceCallback, on_effect: &Callback<Effect>) -> Html {
    // The example is opened like a text that the user has pasted.
    let open_example = on_effect.reform(|_| Effect::Runs(RunsMsg::OpenText(EXAMPLE.into())));
    let format_descriptions = [label!("trace-kind-systems"), label!("trace-kind-own"), label!("trace-kind-files")];
    html! {
        <div class="halves">
            <section>
                <h1 class="headline" tabindex="-1">{ label!("trace-open") }</h1>
                <p class="says">{ label!("trace-about") }</p>
                <p class="do">
                    <Button kind={ButtonKind::Primary} onclick={|_| Bridge::ChooseFile.send("")}>
                        { label!("trace-choose") }
                    </Button>
                    <Button onclick={open_example}>{ label!("trace-example") }</Button>
                </p>
                { paste_field(pasted_lines, send) }
            </section>
            <section class="card">
                <h2>{ label!("trace-supported") }</h2>
                <ul class="spaced-list">
                    { for format_descriptions.map(|description| html! { <li>{ description }</li> }) }
                </ul>
                { recorder::instructions() }
            </section>
        </div>
    }
}
