//! Animates arrows, election timers and the clock between renders.
//!
//! The frame loop sets attributes directly through node references, so Yew renders only when the model changes.
//!
//! It also moves the log entries that messages carry. Frames are requested only while something moves. With more than
//! twelve nodes, arrows share one path per term (`bundles.rs`).

use super::bundles::Bundles;
use super::entry_animation::EntryAnimations;
use super::frames::{STEP_MS, ease_out, set_attribute, set_text, toggle_attribute};
use crate::app::common::ui::browser;
use crate::app::common::view::disk_work::percent_elapsed;
use crate::app::stage::cluster::view::arrows::{Arrow, ArrowKey, Arrows, DETAILED_NODES_MAX, MessageDetails};
use crate::app::stage::cluster::view::key::Key;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::narrated::{DEPARTURE_MS, Emphasis};
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{timer_arc, translation};
use crate::order::Order;
use crate::report::rpc::MessageId;
use crate::sim::FlightName;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::{Html, NodeRef};

/// How long the arc of a restarted timer takes to grow to its length, in milliseconds.
const TIMER_GROW_MS: f64 = 450.0;
/// How long a new arrow grows, in milliseconds.
const ARROW_GROW_MS: f64 = 220.0;
/// How long the nodes may take to make room for another one, in milliseconds.
const REARRANGE_MS: f64 = 700.0;
/// The part of a change in its nudge that an arrow makes in one frame.
const GLIDE_PER_FRAME: f64 = 0.25;
/// Below this remaining fraction, a timer changes colour to show that it is about to expire.
const EXPIRING_FRACTION: f64 = 0.34;

/// The animated elements of a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeRefs {
    /// The node itself, which can receive the focus.
    pub node: NodeRef,
    /// The arc of its timer.
    pub timer_arc: NodeRef,
    /// The bar that shows the progress of its slow work, such as a disk sync.
    pub work_bar: NodeRef,
}

/// The animated elements of a message.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FlightRefs {
    /// The arrowhead.
    pub head: NodeRef,
    /// The line behind the arrowhead.
    pub trail: NodeRef,
    pub mark: NodeRef,
    pub label: NodeRef,
}

/// The animation state of a timer: its deadline, and the real time at which its arc began to grow.
#[derive(Clone, Copy, Debug, Default)]
struct TimerAnimation {
    due_us: u64,
    since_ms: f64,
    /// The remaining fraction when it was last drawn.
    drawn_fraction: f64,
}

/// An arrow's elements, when it appeared, and how much of its route it covers on screen.
#[derive(Clone, Debug, Default)]
struct ArrowAnimation {
    refs: FlightRefs,
    since_ms: Option<f64>,
    progress: f64,
    /// Its nudge on screen, which glides to a new value.
    nudge: f64,
}

/// The state that the animation keeps between frames.
#[derive(Debug, Default)]
struct AnimationState {
    nodes: Vec<NodeRefs>,
    timers: Vec<TimerAnimation>,
    arrow_animations: BTreeMap<ArrowKey, ArrowAnimation>,
    /// The scene and the layout for which `arrows` was computed.
    prepared_for: Option<(Scene, Rc<SceneLayout>)>,
    arrows: Rc<Arrows>,
    /// Messages that a step has delivered. Their arrows still travel to the receiver.
    arriving_arrows: Vec<(Rc<Arrow>, ArrowAnimation)>,
    /// When a node was last added.
    rearranged_ms: Option<f64>,
    /// The log entries that move with the arrows.
    entry_animations: EntryAnimations,
    /// The details for which `arrows` was computed.
    details: MessageDetails,
    key: Key,
    bundles: Bundles,
    is_playing: bool,
    /// How much of their remaining way the arrows have travelled while the clock stands still.
    wave_progress: f64,
    /// Set if only this message travels then.
    only_travelling: Option<FlightName>,
    /// The virtual time on screen, which follows a step with a short delay: from, to, and since when.
    time_transition: Option<(u64, u64, f64)>,
}

/// References to all animated elements, with their animation state. Clones share both.
#[derive(Clone, Debug, Default)]
pub struct Motion {
    svg: NodeRef,
    clock: NodeRef,
    playhead: NodeRef,
    past_clip: NodeRef,
    state: Rc<RefCell<AnimationState>>,
}

impl PartialEq for Motion {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Motion {
    /// The SVG element of the cluster view.
    pub fn svg(&self) -> NodeRef {
        self.svg.clone()
    }

    pub fn clock(&self) -> NodeRef {
        self.clock.clone()
    }

    /// The playhead of the timeline.
    pub fn playhead(&self) -> NodeRef {
        self.playhead.clone()
    }

    /// The clipping rectangle of the timeline. The past, inside it, is drawn solid, and the rest pale.
    pub fn past_clip(&self) -> NodeRef {
        self.past_clip.clone()
    }

    /// The elements of the node with this index in the scene.
    pub fn node_refs(&self, node_index: usize) -> NodeRefs {
        self.state.borrow().nodes.get(node_index).cloned().unwrap_or_default()
    }

    pub fn arrows(&self) -> Rc<Arrows> {
        self.state.borrow().arrows.clone()
    }

    pub fn arriving_arrows(&self) -> Vec<(Rc<Arrow>, FlightRefs)> {
        self.state
            .borrow()
            .arriving_arrows
            .iter()
            .map(|(arrow, animation)| (arrow.clone(), animation.refs.clone()))
            .collect()
    }

    /// The messages within `reach` of a point, nearest first, each with its [rank](Arrow::hit_rank).
    pub fn messages_at(&self, point: Point, reach: f64) -> Vec<(f64, FlightName)> {
        let state = self.state.borrow();
        let hit_test = |arrow: &Rc<Arrow>| {
            let progress = state.arrow_animations.get(&arrow.key())?.progress;
            Some((arrow.hit_rank(point, progress, reach)?, arrow.flight.name?))
        };
        let mut hits: Vec<_> = state.arrows.arrows.iter().filter_map(hit_test).collect();
        hits.order_by(|(rank, _), (other_rank, _)| rank.total_cmp(other_rank));
        hits
    }

    /// The message whose line is inside an element.
    pub fn message_in(&self, element: &web_sys::Element) -> Option<FlightName> {
        let state = self.state.borrow();
        let is_inside = |arrow: &&Rc<Arrow>| {
            let trail = state.arrow_animations.get(&arrow.key()).and_then(|animation| animation.refs.trail.get());
            element.contains(trail.as_ref())
        };
        state.arrows.arrows.iter().find(is_inside)?.flight.name
    }

    /// With reduced motion, timers and arrows advance in coarse steps during playback, and are exact otherwise.
    pub fn set_playing(&self, is_playing: bool) {
        self.state.borrow_mut().is_playing = is_playing;
    }

    pub fn set_wave_progress(&self, progress: f64, only_message: Option<FlightName>) {
        let mut state = self.state.borrow_mut();
        state.wave_progress = progress;
        state.only_travelling = only_message;
    }

    /// The elements of an arrow.
    pub fn flight_refs(&self, arrow: &Arrow) -> FlightRefs {
        self.state
            .borrow()
            .arrow_animations
            .get(&arrow.key())
            .map(|animation| animation.refs.clone())
            .unwrap_or_default()
    }

    /// Whether the nodes are moving to new positions because a node has been added.
    pub fn is_rearranging(&self) -> bool {
        self.state.borrow().rearranged_ms.is_some_and(|since_ms| browser::now_ms() - since_ms < REARRANGE_MS)
    }

    /// Renders the log entries that move with the arrows.
    pub fn entry_animations(&self) -> Html {
        self.state.borrow().entry_animations.view()
    }

    /// The shared paths of the arrows that have no elements of their own.
    pub fn bundles(&self) -> Html {
        self.state.borrow().bundles.view()
    }

    pub fn key(&self) -> Key {
        self.state.borrow().key.clone()
    }

    /// Lays out the arrows of a scene, before it is drawn. The arrival of `delivered_messages` is animated.
    pub fn prepare(
        &self,
        scene: &Scene,
        layout: &Rc<SceneLayout>,
        details: &MessageDetails,
        at_us: u64,
        delivered_messages: &[MessageId],
    ) {
        let state = &mut *self.state.borrow_mut();
        let same_layout =
            state.prepared_for.as_ref().filter(|(_, old_layout)| old_layout.positions == layout.positions);
        let is_same_scene = same_layout.is_some_and(|(old_scene, _)| old_scene == scene);
        let is_crowded = scene.nodes.len() > DETAILED_NODES_MAX;
        // The marks and the labels also depend on the other texts, and on how far the arrows have come.
        let has_same_texts = same_layout.is_some_and(|(_, old_layout)| Rc::ptr_eq(old_layout, layout));
        if is_same_scene && has_same_texts && state.details == *details && (is_crowded || state.arrows.at_us == at_us) {
            return;
        }
        let previous_arrows = same_layout.map(|_| state.arrows.clone()).unwrap_or_default();
        // The arrows of a new layout appear without animation, as if they had begun to grow long ago.
        let since_ms = same_layout.is_none().then_some(f64::MIN);
        if state
            .prepared_for
            .as_ref()
            .is_some_and(|(_, old_layout)| old_layout.positions.len() + 1 == layout.positions.len())
        {
            state.rearranged_ms = Some(browser::now_ms());
        }
        state.prepared_for = Some((scene.clone(), layout.clone()));
        state.arrows = Rc::new(Arrows::new(scene, layout, details, at_us, &previous_arrows));
        state.details.clone_from(details);
        let previous_key = std::mem::replace(&mut state.key, Key::new(scene, &state.arrows));
        if details.is_playing && details.attention.narrated.is_none() {
            state.key.keep_marks_of(&previous_key);
        }
        state.nodes.resize_with(scene.nodes.len(), NodeRefs::default);
        state.timers.resize(scene.nodes.len(), TimerAnimation::default());
        let mut old_animations = std::mem::take(&mut state.arrow_animations);
        for arrow in &state.arrows.arrows {
            let (key, nudge) = (arrow.key(), arrow.nudge);
            let new_animation = || ArrowAnimation { since_ms, nudge, ..ArrowAnimation::default() };
            let mut animation = old_animations.remove(&key).unwrap_or_else(new_animation);
            // An arrow sets out again when a lesson's sentence turns to it.
            let was_named = |old: &Rc<Arrow>| old.key() == key && old.emphasis == Emphasis::Named;
            if arrow.emphasis == Emphasis::Named && !previous_arrows.arrows.iter().any(was_named) {
                animation.since_ms = since_ms;
            }
            state.arrow_animations.insert(key, animation);
        }
        // A delivered message has left the scene, but its arrow travels on from where it was last drawn.
        if !is_same_scene {
            state.arriving_arrows.clear();
        }
        for arrow in &previous_arrows.arrows {
            if delivered_messages.contains(&arrow.flight.id())
                && let Some(&ArrowAnimation { progress, .. }) = old_animations.get(&arrow.key())
            {
                state.arriving_arrows.push((arrow.clone(), ArrowAnimation { progress, ..ArrowAnimation::default() }));
            }
        }
        state.bundles.prepare(if is_crowded { &state.arrows.arrows } else { &[] });
        let is_forward = since_ms.is_none() && at_us >= previous_arrows.at_us;
        state.entry_animations.prepare(
            if is_crowded { &[] } else { &state.arrows.arrows },
            &details.entries,
            delivered_messages,
            is_forward,
        );
    }

    /// Shows a time: on the clock, and at `x` on the timeline.
    pub fn draw_time(&self, time_text: &str, x: f64) {
        set_text(&self.clock, time_text);
        set_attribute(&self.playhead, "transform", &translation((x, 0.0)));
        set_attribute(&self.past_clip, "width", &x.max(0.0).to_string());
    }

    /// The virtual time to draw. If `is_smooth`, a jump forward to `at_us` is spread over `STEP_MS` of real time.
    #[expect(
        clippy::cast_precision_loss,
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a part of a short gap"
    )]
    pub fn smoothed_time_us(&self, at_us: u64, now_ms: f64, is_smooth: bool) -> u64 {
        let transition = &mut self.state.borrow_mut().time_transition;
        let (from_us, _, since_ms) = *transition.insert(match *transition {
            Some(ongoing_transition @ (_, to_us, _)) if is_smooth && to_us == at_us => ongoing_transition,
            Some((_, before_us, _)) if is_smooth && before_us < at_us => (before_us, at_us, now_ms),
            _ => (at_us, at_us, now_ms),
        });
        at_us - ((at_us - from_us) as f64 * (1.0 - ease_out((now_ms - since_ms) / STEP_MS))) as u64
    }

    /// Positions all animated elements for the virtual time `at_us`. `now_ms` is real time. Returns true if an
    /// animation is still running, so that another frame is needed even while the run is paused.
    pub fn draw(&self, scene: &Scene, layout: &SceneLayout, at_us: u64, now_ms: f64, has_reduced_motion: bool) -> bool {
        let mut state = self.state.borrow_mut();
        let mut is_animating = false;
        let is_coarse = has_reduced_motion && state.is_playing;
        let skips_small_changes = state.is_playing && scene.nodes.len() > DETAILED_NODES_MAX;
        for (node, refs) in scene.nodes.iter().zip(&state.nodes) {
            if let Some((start_us, end_us)) = node.badges.work_span_us {
                set_attribute(
                    &refs.work_bar,
                    "stroke-dasharray",
                    &format!("{} 100", percent_elapsed(start_us, end_us, at_us)),
                );
            }
        }
        for (node_index, node) in scene.nodes.iter().enumerate() {
            let (Some(timer_ring), Some(refs), Some(spot)) =
                (node.timer, state.nodes.get(node_index).cloned(), layout.positions.get(node_index))
            else {
                continue;
            };
            let timer_animation = &mut state.timers[node_index];
            if timer_ring.due_us != timer_animation.due_us {
                // A node's first timer appears without animation.
                let since_ms = if timer_animation.due_us == 0 { f64::MIN } else { now_ms };
                *timer_animation = TimerAnimation { due_us: timer_ring.due_us, since_ms, drawn_fraction: 0.0 };
            }
            let growth =
                if has_reduced_motion { 1.0 } else { ease_out((now_ms - timer_animation.since_ms) / TIMER_GROW_MS) };
            is_animating |= growth < 1.0;
            // With reduced motion, the arc shrinks in quarters. A sliver always remains, so that it can be drawn.
            let remaining_fraction =
                if is_coarse { (timer_ring.left(at_us) * 4.0).ceil() / 4.0 } else { timer_ring.left(at_us) * growth }
                    .max(0.004);
            let (timer_radius, node_radius) = (spot.measures.timer_radius, spot.radius);
            // Among many small timers, a change of less than a pixel is not worth a repaint.
            if skips_small_changes
                && (remaining_fraction - timer_animation.drawn_fraction).abs() * std::f64::consts::TAU * timer_radius
                    < 1.0
            {
                continue;
            }
            timer_animation.drawn_fraction = remaining_fraction;
            set_attribute(&refs.timer_arc, "d", &timer_arc(timer_radius, node_radius, remaining_fraction));
            toggle_attribute(&refs.timer_arc, "data-soon", timer_ring.left(at_us) < EXPIRING_FRACTION);
        }
        is_animating |= state.draw_arrows(layout, at_us, now_ms, has_reduced_motion);
        let AnimationState { arrow_animations, entry_animations, .. } = &mut *state;
        let progress = |key: &ArrowKey| {
            arrow_animations.get(key).map(|animation| (animation.progress, animation.since_ms.unwrap_or(now_ms)))
        };
        entry_animations.draw(&self.svg, &progress, now_ms, has_reduced_motion) || is_animating
    }
}

impl AnimationState {
    /// Extends each arrow to its message's progress. Returns true while an arrow is still growing or arriving.
    fn draw_arrows(&mut self, layout: &SceneLayout, at_us: u64, now_ms: f64, has_reduced_motion: bool) -> bool {
        let head_size = layout.head_size();
        let draw = |arrow: &Arrow, refs: &FlightRefs, progress: f64| {
            set_attribute(&refs.mark, "transform", &translation(arrow.mark_position(progress)));
            set_attribute(&refs.label, "transform", &translation(arrow.label_anchor(progress)));
            // Travelling words fade before they run into a node.
            let is_blocked = arrow.label_area(progress).is_some_and(|area| !layout.is_between_nodes(area));
            toggle_attribute(&refs.label, "data-blocked", is_blocked);
            set_attribute(&refs.trail, "d", &arrow.route.path(progress));
            set_attribute(&refs.head, "d", &arrow.route.arrowhead_path(progress, head_size));
        };
        let mut is_animating = false;
        // A reply leaves after its request has arrived.
        let delay_ms = if self.arriving_arrows.is_empty() { 0.0 } else { STEP_MS };
        for arrow in &self.arrows.arrows {
            let Some(animation) = self.arrow_animations.get_mut(&arrow.key()) else { continue };
            let since_ms = *animation.since_ms.get_or_insert(now_ms + delay_ms);
            let is_dropped = arrow.flight.lost.flatten().is_some();
            let growth = match arrow.emphasis {
                _ if has_reduced_motion || is_dropped => 1.0,
                Emphasis::Named => ((now_ms - since_ms) / DEPARTURE_MS).clamp(0.0, 1.0),
                Emphasis::Normal | Emphasis::Faded => ease_out((now_ms - since_ms) / ARROW_GROW_MS),
            };
            is_animating |= growth < 1.0;
            // With reduced motion, playback moves an arrow only when the scene changes.
            let shown_us = if has_reduced_motion && self.is_playing { self.arrows.at_us } else { at_us };
            let lag = arrow.nudge - animation.nudge;
            let is_gliding = !has_reduced_motion && lag.abs() * arrow.route.length() > 0.5;
            animation.nudge += lag * if is_gliding { GLIDE_PER_FRAME } else { 1.0 };
            is_animating |= is_gliding;
            // A new arrow starts at a quarter of its length.
            animation.progress =
                (arrow.progress(shown_us) + animation.nudge - arrow.nudge).min(1.0) * (0.25 + 0.75 * growth);
            let is_in_wave = self.only_travelling.is_none() || self.only_travelling == arrow.flight.name;
            if is_in_wave && arrow.flight.held.is_none() {
                animation.progress += (arrow.max_progress - animation.progress) * self.wave_progress;
            }
            if animation.refs.trail.get().is_some() {
                draw(arrow, &animation.refs, animation.progress);
            } else {
                self.bundles.add(arrow, animation.progress, head_size);
            }
        }
        self.bundles.flush();
        self.arriving_arrows.retain_mut(|(arrow, animation)| {
            let fraction = ((now_ms - *animation.since_ms.get_or_insert(now_ms)) / STEP_MS).clamp(0.0, 1.0);
            draw(arrow, &animation.refs, animation.progress + (1.0 - animation.progress) * fraction);
            toggle_attribute(&animation.refs.head, "data-arrived", fraction >= 1.0);
            fraction < 1.0
        });
        is_animating || !self.arriving_arrows.is_empty()
    }
}
