//! The footer of a run or an imported log: playback buttons, speed, clock, timeline and branches.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::send;
use crate::app::shell::model::page::Page;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::playback::ui::destinations::destinations;
use crate::app::stage::playback::ui::speed::Speed;
use crate::app::stage::playback::ui::transport::{Transport, button_icon};
use crate::app::stage::run::model::controls::Playback;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::label;
use yew::prelude::*;

const FORK: &str = "M0 3H12V0.5L16 4L12 7.5V5H6V11H12V8.5L16 12L12 15.5V13H4V5H0Z";

fn branches(page: &Page, on: &Callback<Effect>) -> Html {
    let Some(session) = page.session().filter(|_| page.context().is_sandbox() && !browser::is_embedded()) else {
        return html! {};
    };
    let count = session.branches().len();
    html! {
        <Button kind={ButtonKind::Quiet} class="branches" expanded={page.look.overlay() == Overlay::Branches}
            onclick={send(Effect::Toggle(Overlay::Branches), on)}>
            { button_icon(FORK) }
            <span class="caption">{ label!("panel-branches") }</span>
            if count > 1 { <span>{ count }</span> }
        </Button>
    }
}

/// `clock` is the element into which each animation frame writes the time.
pub fn footer(page: &Page, timeline: Html, clock: NodeRef, on_time: &Callback<TimeMsg>, on: &Callback<Effect>) -> Html {
    let Playback { is_playing, is_primary, is_adaptive } = page.source().playback();
    let is_protocol = page.look.is_close;
    html! {
        <footer class="playback">
            <Transport {is_playing} is_next={is_primary && !is_protocol} is_stepping={is_primary && is_protocol} on={on_time.clone()}>
                { destinations(is_adaptive, on_time) }
            </Transport>
            <Speed pace={page.time.pace()} {is_adaptive} on={on_time.clone()} />
            <div class="track">
                <span class="clock" role="timer" aria-label={label!("page-simulated-time")} ref={clock}></span>
                { timeline }
                { branches(page, on) }
            </div>
        </footer>
    }
}
