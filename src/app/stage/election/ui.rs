//! The text and the buttons beside an [election by hand](crate::app::stage::election), in which the user triggers every
//! timeout and delivery.

use super::model::{can_undo, next_vote_message};
use super::view::{ElectionText, election_text, winner};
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
use crate::session::Session;
use yew::prelude::*;

/// A button without an effect gets no handler, which disables it.
fn onclick(effect: Option<Effect>, on_effect: &Callback<Effect>) -> Option<Callback<MouseEvent>> {
    effect.map(|effect| controls::click_handler(effect, on_effect))
}

pub fn panel(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let ElectionText { headline, explanation, instruction } = election_text(session);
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
            </div>
            <p class="do">
                <Button onclick={onclick(restart_effect, on_effect)}>{ label!("election-restart") }</Button>
                <Button href={address::url(&sandbox_route)}>{ label!("page-open-in-sandbox") }</Button>
                if let Some((text, effect)) = watch_button {
                    <Button class="play-pause" onclick={onclick(Some(effect), on_effect)}>{ text }</Button>
                }
            </p>
        </>
    }
}

/// *Back*, and the main button. That delivers the messages until a node has won, and then leads to the tour.
pub fn footer(session: &Session, on_effect: &Callback<Effect>) -> Html {
    let back_effect = can_undo(session).then_some(Effect::Branches(BranchMsg::Undo));
    let deliver_effect = next_vote_message(session.sim()).map(|message| Effect::Act(ClusterAction::Deliver(message)));
    html! {
        <footer class="playback">
            <Button onclick={onclick(back_effect, on_effect)}>{ label!("control-back") }</Button>
            if winner(session.sim()).is_some() {
                <Button kind={ButtonKind::Primary} href={address::of_lesson(TOUR)}>{ label!("election-tour") }</Button>
            } else {
                <Button kind={ButtonKind::Primary} onclick={onclick(deliver_effect, on_effect)}>
                    { label!("election-deliver") }
                </Button>
            }
        </footer>
    }
}
