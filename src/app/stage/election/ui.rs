//! The text and the buttons beside an [election by hand](crate::app::stage::election), in which the user triggers every
//! timeout and delivery.

use super::model::{can_undo, next_vote_message};
use super::view::{ElectionText, election_text};
use crate::app::common::model::route::{Route, Subject};
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::lesson::story::TOUR;
use yew::prelude::*;

pub fn panel(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let ElectionText { headline, explanation, instruction } = election_text(session);
    let deliver_effect = next_vote_message(session.sim()).map(|message| Effect::Act(ClusterAction::Deliver(message)));
    let undo_effect = can_undo(session).then_some(Effect::Branches(BranchMsg::Undo));
    let restart_effect = (!session.actions().is_empty()).then_some(Effect::RestartElection);
    let sandbox_route = Route { fragment: session.run().to_link(), ..address::current().to_subject(Subject::Sandbox) };
    let watch_button = if run.playback.watched_moment().is_some() {
        let text = if run.playback.is_active() { label!("page-pause") } else { label!("page-continue") };
        Some((text, Effect::Playback(PlaybackMsg::PlayPause)))
    } else {
        run.can_watch().then(|| (label!("page-watch"), Effect::WatchFromStart))
    };
    // A button without an effect gets no handler, which disables it.
    let onclick = |effect: Option<Effect>| effect.map(|effect| controls::click_handler(effect, on_effect));
    html! {
        <>
            <div class="election-text">
                <p class="title">{ label!("welcome-election") }</p>
                <h1 class="headline" tabindex="-1" data-announce="true">{ headline }</h1>
                <p class="says">
                    <span data-announce="true">{ explanation }</span>
                    { " " }
                    if let Some(instruction) = instruction {
                        <b data-announce="true">{ instruction }</b>
                    } else {
                        <a href={address::of_lesson(TOUR)} data-announce="true">{ label!("election-tour") }</a>
                    }
                </p>
            </div>
            <p class="election-buttons">
                <Button kind={ButtonKind::Primary} onclick={onclick(deliver_effect)}>
                    { label!("election-deliver") }
                </Button>
                <Button onclick={onclick(undo_effect)}>{ label!("page-undo") }</Button>
                <Button onclick={onclick(restart_effect)}>{ label!("election-restart") }</Button>
                <Button href={address::url(&sandbox_route)}>{ label!("election-sandbox") }</Button>
                if let Some((text, effect)) = watch_button {
                    <Button class="play-pause" onclick={onclick(Some(effect))}>{ text }</Button>
                }
            </p>
        </>
    }
}
