//! The text beside an [election by hand](crate::app::stage::election), and its playback buttons.

use super::model::rule_offer;
use super::view::text::{ElectionText, awaits_heartbeats, election_text};
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::stage::narration::model::differences::differences;
use crate::app::stage::narration::ui::summary::difference_sentence;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::toolbar::ui::action::action_button;
use crate::label;
use yew::prelude::*;

pub fn panel(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>, on_why: &Callback<()>) -> Html {
    let ElectionText { headline, explanation, instruction } = election_text(session, run.playback.is_playing());
    html! {
        <div class="election-text">
            <p class="title">{ label!("welcome-election") }</p>
            <h1 class="headline" tabindex="-1" data-announce="true">{ headline }</h1>
            <p class="says">
                <span data-announce="true">{ explanation }</span>
                { " " }
                <b data-announce="true">{ instruction }</b>
            </p>
            { difference_sentence(&differences(run), on_effect) }
            <p class="buttons">
                if !session.sim().violations().is_empty() {
                    <Button onclick={on_why.reform(|_| ())}>{ label!("page-why") }</Button>
                }
                if awaits_heartbeats(session) && !run.is_moving {
                    { action_button(run, ButtonKind::Primary, label!("election-tour"), ToolbarMsg::DeliverAll, on_effect) }
                }
                if let Some(offer) = rule_offer(run) {
                    <Button onclick={click_handler(offer.effect, on_effect)}>{ offer.text }</Button>
                }
                if run.toolbar.option_change.is_some() {
                    <Button class="undo" onclick={click_handler(Effect::ReturnToOriginal, on_effect)}>
                        { label!("option-undo") }
                    </Button>
                } else if run.can_watch() {
                    <Button onclick={click_handler(Effect::WatchFromStart, on_effect)}>{ label!("page-watch") }</Button>
                }
            </p>
        </div>
    }
}

/// The buttons that follow *Deliver the next message*.
pub fn playback_buttons(run: RunContext<'_>, is_playing: bool, on_effect: &Callback<Effect>) -> Html {
    html! {
        <>
            <Button class="play-pause" onclick={click_handler(Effect::Playback(PlaybackMsg::PlayPause), on_effect)}>
                { if is_playing { label!("page-pause") } else { label!("page-play") } }
            </Button>
            if run.session.is_some_and(|session| session.begun() > 0) {
                { action_button(run, ButtonKind::Secondary, label!("bulk-deliver"), ToolbarMsg::DeliverAll, on_effect) }
            }
        </>
    }
}
