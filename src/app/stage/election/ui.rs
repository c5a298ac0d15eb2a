//! The text and the buttons beside an [election by hand](crate::app::stage::election), in which the user triggers every
//! timeout, delivery and fault.

use super::model::tools;
use super::view::picture::winner;
use super::view::text::{ElectionText, election_text};
use crate::app::common::model::route::{Route, Subject};
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::toolbar::ui::bar::action_buttons;
use crate::app::stage::toolbar::ui::hint::ToolFocus;
use crate::label;
use crate::lesson::story::TOUR;
use yew::prelude::*;

/// A button without an effect gets no handler, which disables it.
fn onclick(effect: Option<Effect>, on_effect: &Callback<Effect>) -> Option<Callback<MouseEvent>> {
    effect.map(|effect| controls::click_handler(effect, on_effect))
}

pub fn panel(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let ElectionText { headline, explanation, instruction } = election_text(session);
    let (instruction, tools) = (run.toolbar_hint().unwrap_or(instruction), tools(session));
    let restart_effect = (!session.commands().is_empty()).then_some(Effect::RestartElection);
    let sandbox_route = Route { fragment: session.run().to_link(), ..address::current().to_subject(Subject::Sandbox) };
    let watch_button = if run.playback.watched_moment().is_some() {
        let text = if run.playback.is_active() { label!("page-pause") } else { label!("page-continue") };
        Some((text, Effect::Playback(PlaybackMsg::PlayPause)))
    } else {
        run.can_watch().then(|| (label!("page-watch"), Effect::WatchFromStart))
    };
    html! {
        <>
            <div class="election-text">
                <p class="title">{ label!("welcome-election") }</p>
                <h1 class="headline" tabindex="-1" data-announce="true">{ headline }</h1>
                <p class="says">
                    <span data-announce="true">{ explanation }</span>
                    { " " }
                    <b data-announce="true">{ instruction }</b>
                </p>
                if winner(session.sim()).is_some() {
                    <p class="buttons">
                        <Button kind={ButtonKind::Primary} href={address::of_lesson(TOUR)}>
                            { label!("election-tour") }
                        </Button>
                    </p>
                }
            </div>
            if !tools.is_empty() {
                { action_buttons(run, &tools, on_effect) }
                <ToolFocus pending_tool={run.toolbar.tool()} />
            }
            <p
                class="do"
            >
                <Button onclick={onclick(restart_effect, on_effect)}>{ label!("election-restart") }</Button>
                <Button href={address::url(&sandbox_route)}>{ label!("page-open-in-sandbox") }</Button>
                if let Some((text, effect)) = watch_button {
                    <Button class="play-pause" onclick={onclick(Some(effect), on_effect)}>{ text }</Button>
                }
            </p>
        </>
    }
}
