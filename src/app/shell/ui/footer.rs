//! The controls of a run or an imported log in the bottom bar: playback buttons, speed, clock, timeline
//! and branches.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::shell::model::page::Page;
use crate::app::stage::cluster::view::requests::has_waiting_write;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::playback::ui::destinations::destination_menu;
use crate::app::stage::playback::ui::speed::SpeedMenu;
use crate::app::stage::playback::ui::transport::{Transport, button_icon};
use crate::app::stage::run::model::controls::PlaybackControls;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::toolbar::ui::action::action_button;
use crate::label;
use yew::prelude::*;

const BRANCH_ICON_PATH: &str = "M0 3H12V0.5L16 4L12 7.5V5H6V11H12V8.5L16 12L12 15.5V13H4V5H0Z";

fn branches_button(page: &Page, on_effect: &Callback<Effect>) -> Html {
    let Some(session) = page.session().filter(|_| page.context().is_sandbox() && !browser::is_embedded()) else {
        return html! {};
    };
    let branch_count = session.branches().len();
    html! {
        <Button
            kind={ButtonKind::Quiet}
            class="branches"
            expanded={page.view_state.overlay() == Overlay::Branches}
            onclick={click_handler(Effect::Toggle(Overlay::Branches), on_effect)}
        >
            { button_icon(BRANCH_ICON_PATH) }
            <span class="caption">{ label!("panel-branches") }</span>
            if branch_count > 1 {
                <span>{ branch_count }</span>
            }
        </Button>
    }
}

/// *Deliver all* and *Drop all*.
fn round_buttons(page: &Page, kind: ButtonKind, on_effect: &Callback<Effect>) -> Html {
    let run = page.context();
    html! {
        if page.source().controls().has_round_buttons {
            <div class="round">
                { action_button(run, kind, label!("bulk-deliver"), ToolbarMsg::DeliverAll, on_effect) }
                { action_button(run, kind, label!("bulk-drop"), ToolbarMsg::DropAll, on_effect) }
            </div>
        }
    }
}

/// `clock` is the element into which each animation frame writes the time. `follows_paging` is true if the bar begins
/// with a chapter's buttons, in which case *Deliver all* and *Drop all* move into the menu.
pub fn run_controls(
    page: &Page,
    timeline: Html,
    clock: NodeRef,
    follows_paging: bool,
    on_time: &Callback<PlaybackMsg>,
    on_effect: &Callback<Effect>,
) -> Html {
    // `is_primary`: playing or stepping is the page's main action. `is_adaptive`: the speed adapts to the events.
    let PlaybackControls { is_playing, is_primary, is_adaptive } = page.source().playback_controls();
    let is_protocol_view = page.view_state.is_protocol_view;
    let awaits_commit = page.source().controls().has_commit_skip && page.session().is_some_and(has_waiting_write);
    let is_at_start = page.session().is_some_and(|session| session.begun() == 0 && session.playhead_us() == 0);
    let has_options = page.source().controls().has_playback_options;
    // A run that consists of moves takes no time. The clock keeps its place, so that the timeline does not move.
    let is_clock_idle = !is_protocol_view && page.session().is_some_and(|session| session.known_us() == 0);
    let folded_buttons = round_buttons(page, ButtonKind::MenuItem, on_effect);
    html! {
        <>
            <Transport
                {is_playing}
                {is_at_start}
                {follows_paging}
                is_play_primary={is_primary && !is_protocol_view}
                is_step_primary={is_primary && is_protocol_view}
                send={on_time.clone()}
            >
                if has_options {
                    { destination_menu(is_adaptive, awaits_commit, folded_buttons, on_time) }
                }
            </Transport>
            if !follows_paging {
                { round_buttons(page, ButtonKind::Secondary, on_effect) }
            }
            if has_options {
                <SpeedMenu pace={page.playback.pace()} {is_adaptive} send={on_time.clone()} />
            }
            <div class="track">
                if has_options {
                    <span
                        class={classes!("clock", is_clock_idle.then_some("idle"))}
                        role="timer"
                        aria-label={label!("page-simulated-time")}
                        ref={clock}
                    />
                }
                { timeline }
                if has_options {
                    { branches_button(page, on_effect) }
                }
            </div>
        </>
    }
}
