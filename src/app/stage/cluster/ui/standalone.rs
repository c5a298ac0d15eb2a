//! A self-contained cluster view for screens other than the [stage](crate::app::stage), such as the first screen and
//! *Practice*. It measures its own size, lays out the picture that it is given, and runs its own animation loop.

use super::drawing::ClusterView;
use super::svg::ClusterInput;
use super::viewport::Viewport;
use crate::app::common::ui::browser;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::scene::Scene;
use crate::raft::{ReplicaId, ReplicaSet};
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_utils::window;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct StandaloneClusterProps {
    pub scene: Scene,
    /// The log entries to draw on the arrows.
    #[prop_or_default]
    pub entries_by_message: CarriedEntriesByMessage,
    /// The virtual time of the picture.
    pub at_us: u64,
    /// Whether changes appear without animation.
    pub is_still: bool,
    /// Present while the run plays. It receives the elapsed milliseconds on each frame, and returns the virtual time,
    /// or `None` if the owner is about to render another picture.
    #[prop_or_default]
    pub on_frame: Option<Callback<f64, Option<u64>>>,
    #[prop_or_default]
    pub selected_nodes: ReplicaSet,
    #[prop_or_default]
    pub disabled_nodes: ReplicaSet,
    /// The nodes that the text beside it is about.
    #[prop_or_default]
    pub referenced_nodes: ReplicaSet,
    #[prop_or_default]
    pub clients: Rc<[NamedClient]>,
    /// Whether selecting a node answers a question.
    #[prop_or_default]
    pub is_asking: bool,
    /// Present if nodes can be selected.
    #[prop_or_default]
    pub on_select: Option<Callback<ReplicaId>>,
}

pub enum StandaloneClusterMsg {
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    Resized,
}

pub struct StandaloneCluster {
    viewport: Viewport,
    /// The virtual time on screen, which advances between renders.
    at_us: u64,
    requested_frame: Option<AnimationFrame>,
    /// The timestamp of the previous frame of playback.
    previous_frame_ms: Option<f64>,
    _resize_listener: EventListener,
}

impl StandaloneCluster {
    fn lay_out(&mut self, props: &StandaloneClusterProps) {
        self.viewport.content.details.entries.clone_from(&props.entries_by_message);
        self.viewport.content.details.is_playing = props.on_frame.is_some();
        self.viewport.content.clients = props.clients.clone();
        self.viewport.lay_out(&props.scene, self.at_us, &[]);
    }

    fn request_frame(ctx: &Context<Self>) -> AnimationFrame {
        let scope = ctx.link().clone();
        request_animation_frame(move |now_ms| scope.send_message(StandaloneClusterMsg::Frame(now_ms)))
    }

    /// Draws one frame, and requests another if anything is still moving.
    fn animate(&mut self, ctx: &Context<Self>) {
        let (Some(layout), props) = (&self.viewport.layout, ctx.props()) else { return };
        let is_moving = self.viewport.motion.draw(&props.scene, layout, self.at_us, browser::now_ms(), props.is_still);
        self.requested_frame = (is_moving || props.on_frame.is_some()).then(|| Self::request_frame(ctx));
    }

    /// Lets the owner advance the run, and draws the new virtual time.
    fn next_frame(&mut self, ctx: &Context<Self>, now_ms: f64) {
        if let Some(on_frame) = &ctx.props().on_frame {
            let elapsed_ms = self.previous_frame_ms.replace(now_ms).map_or(0.0, |last_ms| now_ms - last_ms);
            let Some(at_us) = on_frame.emit(elapsed_ms) else {
                // A render would request the next frame, but Yew skips it if the new properties equal the old ones.
                // Request the frame here, so that playback does not stop.
                self.requested_frame = Some(Self::request_frame(ctx));
                return;
            };
            self.at_us = at_us;
        }
        self.animate(ctx);
    }
}

impl Component for StandaloneCluster {
    type Message = StandaloneClusterMsg;
    type Properties = StandaloneClusterProps;

    fn create(ctx: &Context<Self>) -> Self {
        let scope = ctx.link().clone();
        Self {
            viewport: Viewport::default(),
            at_us: ctx.props().at_us,
            requested_frame: None,
            previous_frame_ms: None,
            _resize_listener: EventListener::new(&window(), "resize", move |_| {
                scope.send_message(StandaloneClusterMsg::Resized);
            }),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &StandaloneClusterProps) -> bool {
        self.at_us = ctx.props().at_us;
        // Forget the last frame while paused, so that the pause does not count as elapsed time.
        self.previous_frame_ms.take_if(|_| ctx.props().on_frame.is_none());
        self.lay_out(ctx.props());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: StandaloneClusterMsg) -> bool {
        match msg {
            StandaloneClusterMsg::Frame(now_ms) => self.next_frame(ctx, now_ms),
            StandaloneClusterMsg::Resized => self.lay_out(ctx.props()),
        }
        matches!(msg, StandaloneClusterMsg::Resized)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let StandaloneClusterProps { scene, selected_nodes, referenced_nodes, clients, is_asking, on_select, .. } =
            ctx.props();
        let motion = self.viewport.motion.clone();
        let on_select_node = on_select.clone().unwrap_or_default();
        let on_press = Callback::from(move |cluster_input| {
            if let ClusterInput::Select(Selected::Node(id)) = cluster_input {
                on_select_node.emit(id);
            }
        });
        html! {
            <div inert={on_select.is_none()}>
                if let Some(layout) = &self.viewport.layout {
                    <ClusterView
                        scene={Rc::new(scene.clone())}
                        layout={layout.clone()}
                        arrows={motion.arrows()}
                        {motion}
                        selected={None}
                        disabled_nodes={ctx.props().disabled_nodes}
                        pointed={*selected_nodes}
                        size={(layout.area().width, layout.area().height)}
                        referenced={*referenced_nodes}
                        clients={clients.clone()}
                        is_asking={*is_asking}
                        {on_press}
                    />
                } else {
                    // An empty SVG is rendered first, so that its size can be measured.
                    <svg class="stage" ref={motion.svg()} />
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.animate(ctx);
        self.viewport.publish_node_size();
        if self.viewport.measure() {
            ctx.link().send_message(StandaloneClusterMsg::Resized);
        }
    }
}
