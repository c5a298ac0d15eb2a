//! Renders the screen that a new visitor sees first: the ways to begin, beside a live cluster whose nodes they can
//! crash.

use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::places::welcome::model::demo::Demo;
use crate::app::stage::cluster::ui::standalone::StandaloneCluster;
use crate::app::stage::cluster::view::carried_entries::entries_by_message;
use crate::label;
use crate::lesson::story;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct WelcomeProps {
    pub has_reduced_motion: bool,
    /// It receives the URL of the run that the sandbox is to continue, if there is one.
    pub on_sandbox: Callback<Option<String>>,
    /// Opens the election that the visitor runs by hand.
    pub on_election: Callback<()>,
    /// Opens the list of lessons at those on KRaft.
    pub on_kraft: Callback<()>,
}

#[component]
pub fn Welcome(WelcomeProps { has_reduced_motion, on_sandbox, on_election, on_kraft }: &WelcomeProps) -> Html {
    let demo = use_mut_ref(Demo::default);
    let rerender = use_force_update();
    let is_paused = use_state(|| false);
    let is_playing = !*is_paused && !has_reduced_motion;
    let toggle_pause = {
        let is_paused = is_paused.clone();
        move |_| is_paused.set(!*is_paused)
    };
    let on_select = {
        let (demo, rerender, is_paused, has_reduced_motion) =
            (demo.clone(), rerender.clone(), is_paused.clone(), *has_reduced_motion);
        Callback::from(move |node| {
            demo.borrow_mut().toggle_node(node);
            if has_reduced_motion {
                demo.borrow_mut().settle();
            }
            is_paused.set(false);
            rerender.force_update();
        })
    };
    let skip_animation = {
        let (demo, rerender) = (demo.clone(), rerender.clone());
        move |_| {
            demo.borrow_mut().settle();
            rerender.force_update();
        }
    };
    let open_sandbox = {
        let demo = demo.clone();
        on_sandbox.reform(move |_| demo.borrow().link())
    };
    let on_frame = is_playing.then(|| {
        let demo = demo.clone();
        Callback::from(move |elapsed_ms| {
            let has_changed = demo.borrow_mut().tick(elapsed_ms);
            if has_changed {
                rerender.force_update();
            }
            // The cluster view moves its messages to the returned time, unless a new scene is about to be rendered.
            (!has_changed).then(|| demo.borrow().session.playhead_us())
        })
    });
    let demo = demo.borrow();
    let (status_text, invitation) = demo.caption();
    html! {
        <>
            <section class="welcome-text">
                <h1 tabindex="-1">{ label!("welcome-title") }</h1>
                <p>{ label!("welcome-about") }</p>
                <Button kind={ButtonKind::Primary} size={ButtonSize::Large} href={address::of_lesson(story::TOUR)}>
                    { label!("tour-title") }
                </Button>
                <Button size={ButtonSize::Large} href={address::of_lesson(story::NAME)}>
                    { label!("welcome-story") }
                </Button>
                <Button size={ButtonSize::Large} onclick={on_election.reform(|_| ())}>
                    { label!("welcome-election") }
                </Button>
                <Button size={ButtonSize::Large} onclick={open_sandbox}>{ label!("welcome-sandbox") }</Button>
                <Button kind={ButtonKind::Text} onclick={on_kraft.reform(|_| ())}>{ label!("welcome-kafka") }</Button>
            </section>
            <div class="demo before-terms">
                <StandaloneCluster
                    scene={demo.scene.clone()}
                    clients={Rc::from([demo.client()])}
                    referenced_nodes={demo.leader_to_crash()}
                    entries_by_message={entries_by_message(&demo.session)}
                    at_us={demo.session.playhead_us()}
                    is_still={!is_playing}
                    {on_frame}
                    {on_select}
                />
            </div>
            <div class="demo-caption">
                <p data-announce="true">
                    { status_text }
                    { " " }
                    <b>{ invitation }</b>
                </p>
                if !has_reduced_motion {
                    <Button size={ButtonSize::Small} class="play-pause" onclick={toggle_pause}>
                        { label!(if *is_paused { "welcome-play" } else { "welcome-pause" }) }
                    </Button>
                } else if !demo.is_settled() {
                    <Button size={ButtonSize::Small} onclick={skip_animation}>{ label!("page-continue") }</Button>
                }
            </div>
        </>
    }
}
