//! Selects the message under the pointer, and delivers it when it is dragged to its receiver.
//!
//! Arrows overlap, so they are found by their distance instead of by the browser's hit test. Selecting the same place
//! again selects the next arrow there. The keyboard and assistive technology click an arrow's element without pointing
//! at it, so if no arrow is near, the click's target counts.

use super::animation::Motion;
use super::svg::{ClusterInput, px};
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::view::arrows::Route;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, distance};
use crate::app::stage::cluster::view::scene::Scene;
use crate::sim::FlightName;
use gloo_events::{EventListener, EventListenerOptions};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// How near to an arrow a mouse and a finger select it, and how far they move before a press is a drag, in pixels.
const MOUSE_TOLERANCE: f64 = 7.0;
const FINGER_TOLERANCE: f64 = 22.0;

#[derive(Clone, PartialEq, Properties)]
pub struct DragProps {
    pub layout: Rc<SceneLayout>,
    pub scene: Rc<Scene>,
    pub motion: Motion,
    pub selected: Option<Selected>,
    /// Whether the user is [running an election by hand](crate::app::stage::election), delivering each message. The
    /// arrows are then the main targets, so a near miss counts.
    pub is_by_hand: bool,
    pub on_press: Callback<ClusterInput>,
}

/// One press of the pointer, which becomes a click or a drag.
struct Gesture {
    start: Point,
    tolerance: f64,
    /// The messages at the start, nearest first.
    messages: Vec<FlightName>,
    /// Whether moving the pointer drags a message. If the press was beside the arrows, it draws a partition instead.
    can_drag: bool,
    /// Whether a click selects a message. It does not on the client or a partition line, which handle their own clicks.
    can_select: bool,
    /// Where the pointer is, once it has left the start.
    dragged_to: Option<Point>,
    is_pointer_down: bool,
    /// In an election by hand, clicking a node makes it time out. This listener intercepts a click that was meant for
    /// an arrow, but that the browser sends to a nearby node.
    _click_guard: Option<EventListener>,
}

/// Listens to the pointer, and draws the arrow and the drop target during a drag.
pub struct MessageDrag {
    gesture: Option<Gesture>,
    /// The place of the last selection.
    last_tap: Option<Point>,
    /// The message that a click would select.
    hovered_message: Option<FlightName>,
    _listeners: [EventListener; 6],
}

/// The event's target or its nearest ancestor that matches a selector.
pub(super) fn ancestor(event: &Event, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

impl DragProps {
    /// The pointer's position within the cluster view.
    fn pointer_position(&self, event: &Event) -> Option<Point> {
        let (event, svg_bounds) =
            (event.dyn_ref::<MouseEvent>()?, self.motion.svg().cast::<Element>()?.get_bounding_client_rect());
        Some((f64::from(event.client_x()) - svg_bounds.left(), f64::from(event.client_y()) - svg_bounds.top()))
    }

    fn tolerance(&self, pointer: &PointerEvent) -> f64 {
        if pointer.pointer_type() == "mouse" && !self.is_by_hand { MOUSE_TOLERANCE } else { FINGER_TOLERANCE }
    }

    /// The messages at the pointer, nearest first. `None` on a node, and outside this cluster view.
    fn messages_at(&self, pointer: &PointerEvent) -> Option<Vec<FlightName>> {
        ancestor(pointer, ".stage").filter(|stage| Some(stage) == self.motion.svg().cast().as_ref())?;
        let pointer_position = self.pointer_position(pointer)?;
        let nearby_messages = self.motion.messages_at(pointer_position, self.tolerance(pointer));
        // A node's target is larger than its body, and browsers also give it the taps that are merely close. In an
        // election by hand, an arrow therefore wins if it is nearer than every node's body. The distance to an arrow is
        // negative on its mark, head or label.
        let is_nearer_than_nodes = |&(arrow_distance, _): &(f64, FlightName)| {
            self.layout.positions.iter().all(|node_spot| {
                arrow_distance.max(0.0) < distance(pointer_position, node_spot.centre) - node_spot.radius
            })
        };
        let is_for_arrow = ancestor(pointer, ".node").is_none()
            || self.is_by_hand && nearby_messages.first().is_some_and(is_nearer_than_nodes);
        is_for_arrow.then(|| nearby_messages.into_iter().map(|(_, message)| message).collect())
    }

    /// The message of this cluster view whose arrow is the target of a click.
    fn clicked_message(&self, click: &Event) -> Option<FlightName> {
        self.motion.message_in(&ancestor(click, ".message")?)
    }

    /// Starts a gesture, if the primary button was pressed in this cluster view and is not meant for a node.
    fn begin_gesture(&self, event: &Event, on_click: Callback<Event>) -> Option<Gesture> {
        let pointer =
            event.dyn_ref::<PointerEvent>().filter(|pointer| pointer.is_primary() && pointer.button() == 0)?;
        let messages = self.messages_at(pointer)?;
        let click_guard = (self.is_by_hand && !messages.is_empty()).then(|| {
            let options = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&gloo_utils::document(), "click", options, move |click| {
                if ancestor(click, ".node").is_some() {
                    click.stop_propagation();
                    on_click.emit(click.clone());
                }
            })
        });
        Some(Gesture {
            start: self.pointer_position(event)?,
            tolerance: self.tolerance(pointer),
            messages,
            can_drag: self.is_by_hand || ancestor(event, ".message, .message-mark, .message-label, .client").is_some(),
            can_select: ancestor(event, ".client, .partition").is_none(),
            dragged_to: None,
            is_pointer_down: true,
            _click_guard: click_guard,
        })
    }

    /// The centre and the radius of the circle in which a message can be dropped. It is somewhat larger than the
    /// receiver.
    fn drop_area(&self, (_, to, ..): FlightName) -> Option<(Point, f64)> {
        self.layout.endpoint(&self.scene, to).map(|(receiver_centre, _)| (receiver_centre, 1.45 * self.layout.radius))
    }

    /// The dragged message whose receiver is under the pointer.
    fn message_at_receiver(&self, gesture: &Gesture) -> Option<FlightName> {
        let pointer_position = gesture.dragged_to.filter(|_| gesture.can_drag)?;
        let contains_pointer = |(centre, radius)| distance(pointer_position, centre) <= radius;
        gesture.messages.iter().copied().find(|&message| self.drop_area(message).is_some_and(contains_pointer))
    }
}

impl MessageDrag {
    /// Highlights the arrow that a click would select.
    fn hover(&mut self, event: &Event, props: &DragProps) {
        let pointer = event.dyn_ref::<PointerEvent>().filter(|pointer| pointer.pointer_type() != "touch");
        let hovered_message = pointer.and_then(|pointer| props.messages_at(pointer)?.first().copied());
        if std::mem::replace(&mut self.hovered_message, hovered_message) != hovered_message {
            props.on_press.emit(ClusterInput::Hover(hovered_message));
        }
    }

    /// Selects the nearest message, or the next one if the same place is clicked again.
    fn tap(&mut self, Gesture { start, tolerance, messages, .. }: &Gesture, props: &DragProps) {
        let is_repeated =
            self.last_tap.replace(*start).is_some_and(|last_tap| distance(last_tap, *start) <= *tolerance);
        let selected_index =
            messages.iter().position(|&message| is_repeated && props.selected == Some(Selected::Message(message)));
        let next_message = messages.get(selected_index.map_or(0, |index| (index + 1) % messages.len()));
        props.on_press.emit(
            next_message.map_or(ClusterInput::Background, |&message| ClusterInput::Select(Selected::Message(message))),
        );
    }
}

impl Component for MessageDrag {
    type Message = Event;
    type Properties = DragProps;

    fn create(ctx: &Context<Self>) -> Self {
        let listen = |event_type: &'static str| {
            let link = ctx.link().clone();
            EventListener::new(&gloo_utils::document(), event_type, move |event| link.send_message(event.clone()))
        };
        let event_types = ["pointerdown", "pointermove", "pointerup", "click", "pointercancel", "keydown"];
        Self { gesture: None, last_tap: None, hovered_message: None, _listeners: event_types.map(listen) }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let props = ctx.props();
        let has_aimed = |gesture: &Gesture| !gesture.messages.is_empty() || gesture.dragged_to.is_some();
        if event.type_() == "click"
            && !self.gesture.as_ref().is_some_and(has_aimed)
            && let Some(message) = props.clicked_message(&event)
        {
            props.on_press.emit(ClusterInput::Select(Selected::Message(message)));
            return self.gesture.take().is_some();
        }
        match (event.type_().as_str(), &mut self.gesture) {
            ("pointerdown", _) => self.gesture = props.begin_gesture(&event, ctx.link().callback(|click| click)),
            ("pointermove", None | Some(Gesture { is_pointer_down: false, .. })) => {
                self.hover(&event, props);
                return false;
            }
            (_, None) => return false,
            ("pointermove", Some(gesture)) => {
                let was_dragging = gesture.dragged_to.is_some();
                let is_dragging = |&pointer_position: &Point| {
                    was_dragging || distance(pointer_position, gesture.start) > gesture.tolerance
                };
                gesture.dragged_to = props.pointer_position(&event).filter(is_dragging);
                let starts_drag = gesture.can_drag && !was_dragging && gesture.dragged_to.is_some();
                if starts_drag && !gesture.messages.is_empty() {
                    props.on_press.emit(ClusterInput::Grab);
                }
            }
            ("pointerup", Some(gesture)) => {
                gesture.is_pointer_down = false;
                if let Some(message) = props.message_at_receiver(gesture) {
                    props.on_press.emit(ClusterInput::Act(ClusterAction::Deliver(message)));
                }
            }
            // A click, a cancelled pointer or any key ends the gesture.
            (event_type, gesture) => {
                let Some(gesture) = gesture.take() else { return true };
                if event_type == "click" && gesture.can_select && gesture.dragged_to.is_none() {
                    self.tap(&gesture, props);
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let draw = |gesture: &Gesture| {
            let (route, droppable_message) =
                (Route::straight(gesture.start, gesture.dragged_to?), props.message_at_receiver(gesture));
            let (centre, radius) = props.drop_area(droppable_message.or(gesture.messages.first().copied())?)?;
            Some(html! {
                <g class={classes!("dragged", droppable_message.map(|_| "arrived"))}>
                    <circle cx={px(centre.0)} cy={px(centre.1)} r={px(radius)} />
                    <path d={route.path(1.0) + &route.arrowhead_path(1.0, 12.0)} />
                </g>
            })
        };
        self.gesture
            .as_ref()
            .filter(|gesture| gesture.is_pointer_down && gesture.can_drag)
            .and_then(draw)
            .unwrap_or_default()
    }
}
