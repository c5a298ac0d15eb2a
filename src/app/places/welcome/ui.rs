//! Draws the first screen, and plays its run.

use super::model::Demo;
use crate::app::common::ui::address;
use crate::app::stage::cluster::ui::ring::Ring;
use crate::app::stage::cluster::view::cargo::cargoes;
use crate::app::stage::cluster::view::picture::Picture;
use crate::label;
use crate::lesson::story;
use yew::prelude::*;

/// The lesson that steps through an election.
const ELECTION: &str = "who-leads";

#[derive(PartialEq, Properties)]
pub struct WelcomeProps {
    pub is_still: bool,
    pub on_sandbox: Callback<MouseEvent>,
}

#[component]
pub fn Welcome(WelcomeProps { is_still, on_sandbox }: &WelcomeProps) -> Html {
    let demo = use_mut_ref(Demo::default);
    let render = use_force_update();
    let is_paused = use_state(|| false);
    let is_playing = !*is_paused && !is_still;
    let toggle_pause = {
        let is_paused = is_paused.clone();
        move |_| is_paused.set(!*is_paused)
    };
    let on_frame = is_playing.then(|| {
        let demo = demo.clone();
        Callback::from(move |elapsed_ms| {
            let has_changed = demo.borrow_mut().tick(elapsed_ms);
            if has_changed {
                render.force_update();
            }
            (!has_changed).then(|| demo.borrow().session.playhead_us())
        })
    });
    let demo = demo.borrow();
    let picture = Picture { scene: demo.scene.clone(), badges: demo.badges() };
    html! {
        <>
            <section class="welcome-text">
                <h1>{ label!("welcome-title") }</h1>
                <p>{ label!("welcome-about") }</p>
                <a class="button primary" href={address::of_lesson(story::NAME)}>{ label!("welcome-story") }</a>
                <small>{ label!("welcome-story-about") }</small>
                <a class="button" href={address::of_lesson(ELECTION)}>{ label!("welcome-election") }</a>
                <button class="button" type="button" onclick={on_sandbox}>{ label!("welcome-sandbox") }</button>
            </section>
            <div class="demo before-terms" role="img" aria-label={label!("welcome-picture")}>
                <Ring {picture} cargoes={cargoes(&demo.session)} at_us={demo.session.playhead_us()} is_still={!is_playing} {on_frame} />
            </div>
            <p class="demo-caption">
                { demo.caption() }
                if !is_still {
                    <button class="text-button" type="button" onclick={toggle_pause}>
                        { label!(if *is_paused { "welcome-play" } else { "welcome-pause" }) }
                    </button>
                }
            </p>
        </>
    }
}
