//! Plays the answer in a cluster view, with the rules that each event applies.

use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::address;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::panels::rules::ui::statement;
use crate::app::places::practice::model::{Playback, demonstration_names};
use crate::app::stage::cluster::ui::drawing::Stage;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::cluster::view::badges::badges;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{Request, node_table};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::playback::ui::transport::Transport;
use crate::label;
use crate::practice::Problem;
use crate::raft::ReplicaSet;
use crate::session::Session;
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Interval;
use gloo_utils::window;
use std::rc::Rc;
use yew::prelude::*;

const EVENT_MS: u32 = 1_500;

#[derive(PartialEq, Properties)]
pub struct PlayerProps {
    pub problem: Rc<Problem>,
}

pub enum Msg {
    Select(usize),
    Transport(TimeMsg),
    Tick,
    Animate,
    Resized,
}

pub struct Player {
    selected: usize,
    playback: Playback,
    /// The run at each frame.
    moments: Vec<Session>,
    frame: usize,
    picture: Viewport,
    is_still: bool,
    /// Present while playing.
    timer: Option<Interval>,
    animation: Option<AnimationFrame>,
    _resize: EventListener,
}

fn playback(problem: &Problem, selected: usize) -> (Playback, Vec<Session>) {
    let (record, positions) = problem.demonstrations().swap_remove(selected);
    let mut moments = Vec::new();
    (Playback::visiting(record, positions, &mut |session| moments.push(session.clone())), moments)
}

impl Player {
    const fn last(&self) -> usize {
        self.playback.frames.len() - 1
    }

    /// With reduced motion, the outcome is shown at once.
    fn start(&mut self, ctx: &Context<Self>) {
        self.timer = None;
        self.seek(if self.is_still { self.last() } else { 0 });
        if !self.is_still {
            self.play(ctx);
        }
    }

    fn play(&mut self, ctx: &Context<Self>) {
        if self.frame == self.last() {
            self.seek(0);
        }
        let scope = ctx.link().clone();
        self.timer = Some(Interval::new(EVENT_MS, move || scope.send_message(Msg::Tick)));
    }

    fn seek(&mut self, index: usize) {
        let index = index.min(self.last());
        let frame = &self.playback.frames[index];
        let is_animated = index == self.frame + 1 && !self.is_still;
        self.picture.show(&frame.scene, frame.at_us, if is_animated { &frame.delivered } else { &[] });
        self.frame = index;
    }

    /// On a phone, playback waits until the student has scrolled to it.
    fn is_in_view(&self) -> bool {
        let height = window().inner_height().ok().and_then(|it| it.as_f64()).unwrap_or(0.0);
        let bounds = self.picture.motion.stage().cast::<web_sys::Element>().map(|it| it.get_bounding_client_rect());
        bounds.is_some_and(|it| it.top() + it.height() / 2.0 < height)
    }

    fn animate(&mut self, ctx: &Context<Self>) {
        let (Some(floor), frame) = (&self.picture.floor, &self.playback.frames[self.frame]) else { return };
        let is_moving = self.picture.motion.draw(&frame.scene, floor, frame.at_us, browser::now_ms(), self.is_still);
        let scope = ctx.link().clone();
        self.animation = is_moving.then(|| request_animation_frame(move |_| scope.send_message(Msg::Animate)));
    }
}

impl Component for Player {
    type Message = Msg;
    type Properties = PlayerProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (problem, scope) = (&ctx.props().problem, ctx.link().clone());
        let selected = problem.deciding_demonstration();
        let (playback, moments) = playback(problem, selected);
        let mut player = Self {
            selected,
            playback,
            moments,
            frame: 0,
            picture: Viewport::default(),
            is_still: Choices::kept(&Browser).is_still.or(browser::matches("(prefers-reduced-motion: reduce)")),
            timer: None,
            animation: None,
            _resize: EventListener::new(&window(), "resize", move |_| scope.send_message(Msg::Resized)),
        };
        player.start(ctx);
        player
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Select(selected) => {
                (self.selected, (self.playback, self.moments)) = (selected, playback(&ctx.props().problem, selected));
                self.start(ctx);
            }
            Msg::Transport(TimeMsg::PlayPause) if self.timer.is_some() => self.timer = None,
            Msg::Transport(TimeMsg::PlayPause) => self.play(ctx),
            Msg::Transport(step) => {
                self.timer = None;
                self.seek(self.frame.saturating_add_signed(if matches!(step, TimeMsg::Back { .. }) { -1 } else { 1 }));
            }
            Msg::Tick if !self.is_in_view() => return false,
            Msg::Tick => {
                self.seek(self.frame + 1);
                if self.frame == self.last() {
                    self.timer = None;
                }
            }
            Msg::Animate => {
                self.animate(ctx);
                return false;
            }
            Msg::Resized => self.seek(self.frame),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (scope, index, frame) = (ctx.link(), self.frame, &self.playback.frames[self.frame]);
        let (is_playing, motion) = (self.timer.is_some(), self.picture.motion.clone());
        let session = &self.moments[index];
        let width_rem = self.picture.floor.as_ref().map_or(0.0, |floor| floor.ground().width / floor.ground().rem);
        let before = index.checked_sub(1).map(|previous| self.moments[previous].sim());
        let table = Rc::new(node_table(session, &Request { width_rem, before, ..Request::default() }));
        let option = |(option, name): (usize, String)| {
            html! { <button type="button" aria-pressed={(option == self.selected).to_string()} onclick={scope.callback(move |_| Msg::Select(option))}>{ name }</button> }
        };

        html! {
            <div class={classes!("playback", self.is_still.then_some("still"))}>
                <h2>{ label!("practice-playback") }</h2>
                <p class="switch">{ for demonstration_names(&ctx.props().problem).into_iter().enumerate().map(option) }</p>
                // The caption and the rules say what the picture shows.
                <div class="picture" aria-hidden="true" inert=true>
                    if let Some(floor) = &self.picture.floor {
                        <Stage scene={Rc::new(frame.scene.clone())} floor={floor.clone()} {motion} chosen={None}
                            badges={Rc::from(badges(session, false))} pointed={ReplicaSet::default()} on_press={Callback::noop()} />
                    } else {
                        <svg class="stage" ref={motion.stage()} />
                    }
                </div>
                <div class="panel"><Table table={table.clone()} />{ legend(&table) }</div>
                <Transport {is_playing} frames={(index, self.last())} on={scope.callback(Msg::Transport)} />
                <p class="happened" aria-live={if is_playing { "off" } else { "polite" }}>{ frame.caption.clone() }</p>
                <ol class="rule-list" aria-label={label!("rules-applied")}>{ for frame.rules.iter().map(|it| html! { <li>{ statement(it.rule, Some(it), false) }</li> }) }</ol>
                <p class="do note"><a href={address::of_run(&self.playback.link, true)} target="_blank">{ label!("practice-open") }</a></p>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.animate(ctx);
        if self.picture.measure() {
            ctx.link().send_message(Msg::Resized);
        }
    }
}
