//! Draws the first screen, and animates its cluster.

use super::model::Demo;
use crate::app::common::ui::{address, browser};
use crate::app::stage::cluster::ui::drawing::Stage;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::cluster::view::cargo::cargoes;
use crate::label;
use crate::lesson::story;
use crate::raft::ReplicaSet;
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_utils::window;
use std::rc::Rc;
use yew::prelude::*;

/// The lesson that steps through an election.
const ELECTION: &str = "who-leads";

#[derive(PartialEq, Properties)]
pub struct WelcomeProps {
    pub is_still: bool,
    pub on_sandbox: Callback<MouseEvent>,
}

pub enum WelcomeMsg {
    Frame(f64),
    Resized,
    TogglePause,
}

pub struct Welcome {
    demo: Demo,
    viewport: Viewport,
    is_paused: bool,
    frame: Option<AnimationFrame>,
    /// The timestamp of the previous frame.
    frame_ms: Option<f64>,
    _resize: EventListener,
}

impl Welcome {
    fn is_playing(&self, ctx: &Context<Self>) -> bool {
        !self.is_paused && !ctx.props().is_still
    }

    fn animate(&mut self, ctx: &Context<Self>) {
        let (Some(floor), scope) = (&self.viewport.floor, ctx.link().clone()) else { return };
        let (Demo { scene, session, .. }, is_playing) = (&self.demo, self.is_playing(ctx));
        self.viewport.motion.draw(scene, floor, session.playhead_us(), browser::now_ms(), !is_playing);
        self.frame =
            is_playing.then(|| request_animation_frame(move |now_ms| scope.send_message(WelcomeMsg::Frame(now_ms))));
    }
}

impl Component for Welcome {
    type Message = WelcomeMsg;
    type Properties = WelcomeProps;

    fn create(ctx: &Context<Self>) -> Self {
        let scope = ctx.link().clone();
        Self {
            demo: Demo::default(),
            viewport: Viewport::default(),
            is_paused: false,
            frame: None,
            frame_ms: None,
            _resize: EventListener::new(&window(), "resize", move |_| scope.send_message(WelcomeMsg::Resized)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: WelcomeMsg) -> bool {
        match msg {
            WelcomeMsg::Frame(now_ms) => {
                if !self.demo.tick(self.frame_ms.replace(now_ms).map_or(0.0, |last_ms| now_ms - last_ms)) {
                    self.animate(ctx);
                    return false;
                }
            }
            WelcomeMsg::TogglePause => (self.is_paused, self.frame_ms) = (!self.is_paused, None),
            WelcomeMsg::Resized => {}
        }
        self.viewport.motion.load(cargoes(&self.demo.session));
        self.viewport.show(&self.demo.scene, self.demo.session.playhead_us(), &[]);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (WelcomeProps { is_still, on_sandbox }, motion) = (ctx.props(), self.viewport.motion.clone());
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
                    <div inert=true>
                        if let Some(floor) = &self.viewport.floor {
                            <Stage scene={Rc::new(self.demo.scene.clone())} floor={floor.clone()} {motion} chosen={None}
                                pointed={ReplicaSet::default()} badges={Rc::from(self.demo.badges())}
                                size={(floor.ground().width, floor.ground().height)} on_press={Callback::noop()} />
                        } else {
                            <svg class="stage" ref={motion.stage()} />
                        }
                    </div>
                </div>
                <p class="demo-caption">
                    { self.demo.caption() }
                    if !is_still {
                        <button class="text-button" type="button" onclick={ctx.link().callback(|_| WelcomeMsg::TogglePause)}>
                            { label!(if self.is_paused { "welcome-play" } else { "welcome-pause" }) }
                        </button>
                    }
                </p>
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.animate(ctx);
        if self.viewport.measure() {
            ctx.link().send_message(WelcomeMsg::Resized);
        }
    }
}
