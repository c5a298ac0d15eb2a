//! The cluster view of a problem. It lays out and animates the picture that it is given.

use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::browser;
use crate::app::common::ui::browser::Browser;
use crate::app::common::view::wording;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::cluster::ui::drawing::Stage;
use crate::app::stage::cluster::ui::svg::Press;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::viewpoint::view::picture::Picture;
use crate::raft::{ReplicaId, ReplicaSet};
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_utils::window;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RingProps {
    pub picture: Picture,
    pub at_us: u64,
    pub selected: ReplicaSet,
    /// Present if nodes can be selected.
    pub on_select: Option<Callback<ReplicaId>>,
}

pub enum RingMsg {
    Animate,
    Resized,
}

pub struct Ring {
    viewport: Viewport,
    animation: Option<AnimationFrame>,
    _resize: EventListener,
}

pub fn is_still() -> bool {
    Choices::kept(&Browser).is_still.or(browser::matches("(prefers-reduced-motion: reduce)"))
}

impl Ring {
    fn animate(&mut self, ctx: &Context<Self>) {
        let (Some(floor), props, scope) = (&self.viewport.floor, ctx.props(), ctx.link().clone()) else { return };
        let is_moving =
            self.viewport.motion.draw(&props.picture.scene, floor, props.at_us, browser::now_ms(), is_still());
        self.animation = is_moving.then(|| request_animation_frame(move |_| scope.send_message(RingMsg::Animate)));
    }
}

impl Component for Ring {
    type Message = RingMsg;
    type Properties = RingProps;

    fn create(ctx: &Context<Self>) -> Self {
        let scope = ctx.link().clone();
        Self {
            viewport: Viewport::default(),
            animation: None,
            _resize: EventListener::new(&window(), "resize", move |_| scope.send_message(RingMsg::Resized)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &RingProps) -> bool {
        self.viewport.is_captioned = ctx.props().picture.badges.iter().any(|it| it.last_heard.is_some());
        self.viewport.show(&ctx.props().picture.scene, ctx.props().at_us, &[]);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: RingMsg) -> bool {
        match msg {
            RingMsg::Resized => Component::changed(self, ctx, ctx.props()),
            RingMsg::Animate => {
                self.animate(ctx);
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (RingProps { picture, selected, on_select, .. }, motion) = (ctx.props(), self.viewport.motion.clone());
        let select = on_select.clone().unwrap_or_default();
        let on_press = Callback::from(move |press| {
            if let Press::Choose(Chosen::Node(id)) = press {
                select.emit(id);
            }
        });
        let names = picture.scene.nodes.iter().map(|node| node.name.clone());
        let description =
            wording::list(names.chain(picture.badges.iter().map(|it| it.tally.clone()).filter(|it| !it.is_empty())));
        html! {
            <div class="picture" role={on_select.is_none().then_some("img")} aria-label={on_select.is_none().then_some(description)}>
                <div inert={on_select.is_none()}>
                    if let Some(floor) = &self.viewport.floor {
                        <Stage scene={Rc::new(picture.scene.clone())} floor={floor.clone()} {motion} chosen={None} pointed={*selected}
                            badges={Rc::from(picture.badges.clone())} size={(floor.ground().width, floor.ground().height)}
                            is_asking={on_select.is_some()} {on_press} />
                    } else {
                        <svg class="stage" ref={motion.stage()} />
                    }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.animate(ctx);
        if self.viewport.measure() {
            ctx.link().send_message(RingMsg::Resized);
        }
    }
}
