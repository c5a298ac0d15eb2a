//! Partitions the network when the user draws a line around some nodes.
//!
//! The line starts on the background and ends wherever the pointer is released. `Escape` or a second finger cancels it.

use super::drag::ancestor;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::point;
use crate::raft::ReplicaSet;
use gloo_events::{EventListener, EventListenerOptions};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The least distance that the pointer must move to draw a line, in pixels.
const LINE_LENGTH_MIN: f64 = 30.0;

#[derive(Clone, PartialEq, Properties)]
pub struct LassoProps {
    pub layout: Rc<SceneLayout>,
    pub scene: Rc<Scene>,
    /// Receives the nodes to partition from the rest, and whether the client is on their side.
    pub on_partition: Callback<(ReplicaSet, bool)>,
}

pub enum LassoMsg {
    Down(PointerEvent),
    Move(PointerEvent),
    Up,
    Cancel,
}

/// The line that the user is drawing.
pub struct Lasso {
    line: Vec<Point>,
    path_ref: NodeRef,
    _listeners: [EventListener; 5],
}

impl Component for Lasso {
    type Message = LassoMsg;
    type Properties = LassoProps;

    fn create(ctx: &Context<Self>) -> Self {
        let listen = |event_type: &'static str, to_msg: fn(&Event) -> Option<LassoMsg>| {
            let link = ctx.link().clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&gloo_utils::document(), event_type, options, move |event| {
                to_msg(event).into_iter().for_each(|msg| link.send_message(msg));
            })
        };
        let _listeners = [
            listen("pointerdown", |event| {
                let Some(event) = event.dyn_ref::<PointerEvent>().filter(|event| is_on_background(event)) else {
                    return Some(LassoMsg::Cancel);
                };
                // Otherwise the browser would select the words that the line passes.
                event.prevent_default();
                Some(LassoMsg::Down(event.clone()))
            }),
            listen("pointermove", |event| event.dyn_ref::<PointerEvent>().cloned().map(LassoMsg::Move)),
            listen("pointerup", |_| Some(LassoMsg::Up)),
            listen("pointercancel", |_| Some(LassoMsg::Cancel)),
            listen("keydown", |event| {
                event
                    .dyn_ref::<KeyboardEvent>()
                    .is_some_and(|key_event| key_event.key() == "Escape")
                    .then_some(LassoMsg::Cancel)
            }),
        ];
        Self { line: Vec::new(), path_ref: NodeRef::default(), _listeners }
    }

    fn update(&mut self, ctx: &Context<Self>, message: LassoMsg) -> bool {
        match message {
            // The listeners are on the document, so they also receive the presses in other cluster views.
            LassoMsg::Down(event) if self.cluster_view() != cluster_view_of(&event) => return false,
            LassoMsg::Down(event) => self.line = self.pointer_position(&event).into_iter().collect(),
            LassoMsg::Move(_) if self.line.is_empty() => return false,
            LassoMsg::Move(event) => self.line.extend(self.pointer_position(&event)),
            LassoMsg::Up => {
                let line = std::mem::take(&mut self.line);
                let distance_from_start =
                    |&(x, y): &Point| line.first().map_or(0.0, |first| (first.0 - x).hypot(first.1 - y));
                if line.iter().any(|point| distance_from_start(point) > LINE_LENGTH_MIN) {
                    let LassoProps { layout, scene, on_partition } = ctx.props();
                    if let Some(partition_side) = separated_nodes(scene, layout, &line) {
                        on_partition.emit(partition_side);
                    }
                }
            }
            LassoMsg::Cancel => self.line.clear(),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let points: Vec<String> = self.line.iter().map(|&position| point(position)).collect();
        let d = if points.is_empty() { String::new() } else { format!("M{}", points.join("L")) };
        html! { <path class="lasso" ref={self.path_ref.clone()} {d} /> }
    }
}

impl Lasso {
    /// The cluster view that contains this line. A run shown side by side has its own.
    fn cluster_view(&self) -> Option<Element> {
        self.path_ref.cast::<Element>()?.closest(".stage").ok()?
    }

    /// The pointer's position within the cluster view.
    fn pointer_position(&self, event: &PointerEvent) -> Option<Point> {
        let bounds = self.cluster_view()?.get_bounding_client_rect();
        Some((f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top()))
    }
}

/// The cluster view in which an event happened.
fn cluster_view_of(event: &Event) -> Option<Element> {
    ancestor(event, ".stage")
}

/// Whether a line can start here: in a cluster view, and not on a button or a message.
fn is_on_background(event: &PointerEvent) -> bool {
    let is_on_control = ancestor(event, "[role=button], .message-mark, .message-label").is_some();
    event.is_primary() && event.button() == 0 && !is_on_control && cluster_view_of(event).is_some()
}

/// The nodes that a line separates from the rest, and whether the client is on their side. `None` if that would be no
/// node or all nodes.
fn separated_nodes(scene: &Scene, layout: &SceneLayout, line: &[Point]) -> Option<(ReplicaSet, bool)> {
    // The line catches the nodes that it encloses or touches.
    let (node_indices, with_client) = layout.nodes_cut_off_by(line);
    let nodes: ReplicaSet = node_indices.into_iter().map(|node_index| scene.nodes[node_index].id).collect();
    (!nodes.is_empty() && layout.positions.len() > nodes.len() as usize).then_some((nodes, with_client))
}
