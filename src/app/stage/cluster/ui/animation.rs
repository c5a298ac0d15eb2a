//! Animates arrows, election timers and the clock between renders.
//!
//! The frame loop sets attributes directly through node references, so Yew renders only when the model changes.
//!
//! It also moves the travelling entries. Frames are requested only while something moves. With more than twelve nodes,
//! arrows share one path per term (`bundles.rs`).

use super::bundles::Bundles;
use super::cargo::Shipments;
use super::frames::{STEP_MS, ease, mark, set};
use crate::app::common::ui::browser;
use crate::app::common::view::disk_work::percent;
use crate::app::common::view::rpc::MessageId;
use crate::app::stage::cluster::view::arrows::{Arrow, Arrows, DETAILED_NODES_MAX, Key};
use crate::app::stage::cluster::view::cargo::Cargoes;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{polar_point, timer_arc, translation};
use crate::sim::FlightName;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::{Html, NodeRef};

/// How long the arc of a restarted timer takes to grow to its length, in milliseconds.
const TIMER_GROW_MS: f64 = 450.0;
/// How long a new arrow grows, in milliseconds.
const GROW_MS: f64 = 220.0;
/// How long the nodes may take to make room for another one, in milliseconds.
const REARRANGE_MS: f64 = 700.0;
/// Below this remaining fraction, a timer changes colour to show that it is about to expire.
const EXPIRING_FRACTION: f64 = 0.34;

/// The animated elements of a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimerRefs {
    /// The node itself, which can receive the focus.
    pub node: NodeRef,
    /// The arc of its timer.
    pub line: NodeRef,
    /// The marker at the end of the arc.
    pub spark: NodeRef,
    /// The bar that shows the progress of its slow work, such as a disk sync.
    pub work: NodeRef,
}

/// The animated elements of a message.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FlightRefs {
    /// The arrowhead.
    pub head: NodeRef,
    /// The line behind the arrowhead.
    pub trail: NodeRef,
}

/// The animation state of a timer: its deadline, and the real time at which its arc began to grow.
#[derive(Clone, Copy, Debug, Default)]
struct TimerAnimation {
    due_us: u64,
    since_ms: f64,
    /// The remaining fraction when it was last drawn.
    drawn: f64,
}

/// An arrow's elements, when it appeared, and how much of its route it covers on screen.
#[derive(Clone, Debug, Default)]
struct ArrowAnimation {
    refs: FlightRefs,
    since_ms: Option<f64>,
    progress: f64,
}

/// The state that the animation keeps between frames.
#[derive(Debug, Default)]
struct Parts {
    nodes: Vec<TimerRefs>,
    burning: Vec<TimerAnimation>,
    /// The start and the end of each node's work, by id.
    work_us: Vec<Option<(u64, u64)>>,
    flights: BTreeMap<Key, ArrowAnimation>,
    /// The scene and the layout for which `arrows` was computed.
    prepared: Option<(Scene, Rc<SceneLayout>)>,
    arrows: Rc<Arrows>,
    /// Messages that a step has delivered. Their arrows still travel to the receiver.
    arriving: Vec<(Rc<Arrow>, ArrowAnimation)>,
    /// When a node was last added.
    rearranged_ms: Option<f64>,
    /// The log entries that move with the arrows.
    shipments: Shipments,
    /// The entries of the messages in the scene that is prepared next.
    cargoes: Cargoes,
    bundles: Bundles,
    is_playing: bool,
    /// The virtual time on screen, which follows a step with a short delay: from, to, and since when.
    glide: Option<(u64, u64, f64)>,
}

/// References to all animated elements, with their animation state. Clones share both.
#[derive(Clone, Debug, Default)]
pub struct Motion {
    stage: NodeRef,
    clock: NodeRef,
    now: NodeRef,
    past: NodeRef,
    parts: Rc<RefCell<Parts>>,
}

impl PartialEq for Motion {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.parts, &other.parts)
    }
}

impl Motion {
    /// The SVG element of the cluster view.
    pub fn stage(&self) -> NodeRef {
        self.stage.clone()
    }

    pub fn clock(&self) -> NodeRef {
        self.clock.clone()
    }

    /// The playhead of the timeline.
    pub fn now(&self) -> NodeRef {
        self.now.clone()
    }

    /// The clipping rectangle of the timeline. The past, inside it, is drawn solid, and the rest pale.
    pub fn past(&self) -> NodeRef {
        self.past.clone()
    }

    /// The elements of the node with this index in the scene.
    pub fn node(&self, place: usize) -> TimerRefs {
        self.parts.borrow().nodes.get(place).cloned().unwrap_or_default()
    }

    pub fn arrows(&self) -> Rc<Arrows> {
        self.parts.borrow().arrows.clone()
    }

    pub fn arriving(&self) -> Vec<(Rc<Arrow>, FlightRefs)> {
        self.parts.borrow().arriving.iter().map(|(arrow, moving)| (arrow.clone(), moving.refs.clone())).collect()
    }

    /// The messages within `reach` of a point, nearest first, each with its [rank](Arrow::hit_rank).
    pub fn messages_at(&self, at: Point, reach: f64) -> Vec<(f64, FlightName)> {
        let parts = self.parts.borrow();
        let mut near: Vec<_> = parts
            .arrows
            .arrows
            .iter()
            .filter_map(|arrow| {
                Some((arrow.remoteness(at, parts.flights.get(&arrow.key())?.progress, reach)?, arrow.flight.name?))
            })
            .collect();
        near.sort_by(|(one, _), (other, _)| one.total_cmp(other));
        near
    }

    /// With reduced motion, timers and arrows advance in coarse steps during playback, and are exact otherwise.
    pub fn set_playing(&self, is_playing: bool) {
        self.parts.borrow_mut().is_playing = is_playing;
    }

    /// The elements of an arrow.
    pub fn flight(&self, arrow: &Arrow) -> FlightRefs {
        self.parts.borrow().flights.get(&arrow.key()).map(|moving| moving.refs.clone()).unwrap_or_default()
    }

    /// Whether the nodes are moving to new positions because a node has been added.
    pub fn is_rearranging(&self) -> bool {
        self.parts.borrow().rearranged_ms.is_some_and(|since_ms| browser::now_ms() - since_ms < REARRANGE_MS)
    }

    /// Renders the log entries that move with the arrows.
    pub fn shipments(&self) -> Html {
        self.parts.borrow().shipments.view()
    }

    /// The shared paths of the arrows that have no elements of their own.
    pub fn bundles(&self) -> Html {
        self.parts.borrow().bundles.view()
    }

    /// Sets the entries that the messages of the next scene carry.
    pub fn load(&self, cargoes: Cargoes) {
        self.parts.borrow_mut().cargoes = cargoes;
    }

    /// Sets the start and the end of each node's work.
    pub fn load_work(&self, work_us: Vec<Option<(u64, u64)>>) {
        self.parts.borrow_mut().work_us = work_us;
    }

    /// Lays out the arrows of a scene, before it is drawn. `delivered` are the messages whose arrival is to be
    /// animated.
    pub fn prepare(&self, scene: &Scene, floor: &Rc<SceneLayout>, at_us: u64, delivered: &[MessageId]) {
        let parts = &mut *self.parts.borrow_mut();
        let same_floor = parts.prepared.as_ref().filter(|(_, known)| known.spots == floor.spots);
        if same_floor.is_some_and(|(known, _)| known == scene) {
            return;
        }
        let previous = same_floor.map(|_| parts.arrows.clone()).unwrap_or_default();
        // The arrows of a new layout appear without animation.
        let since_ms = same_floor.is_none().then_some(f64::MIN);
        if parts.prepared.as_ref().is_some_and(|(_, known)| known.spots.len() + 1 == floor.spots.len()) {
            parts.rearranged_ms = Some(browser::now_ms());
        }
        parts.prepared = Some((scene.clone(), floor.clone()));
        parts.arrows = Rc::new(Arrows::new(scene, floor, at_us, &previous));
        parts.nodes.resize_with(scene.nodes.len(), TimerRefs::default);
        parts.burning.resize(scene.nodes.len(), TimerAnimation::default());
        let mut gone = std::mem::take(&mut parts.flights);
        let keys = parts.arrows.arrows.iter().map(|arrow| arrow.key());
        parts.flights = keys
            .map(|key| {
                (key, gone.remove(&key).unwrap_or_else(|| ArrowAnimation { since_ms, ..ArrowAnimation::default() }))
            })
            .collect();
        let arrived =
            previous.arrows.iter().filter(|it| delivered.contains(&(it.flight.from, it.flight.to, it.flight.number)));
        parts.arriving = arrived
            .filter_map(|it| {
                Some((
                    it.clone(),
                    ArrowAnimation { progress: gone.get(&it.key())?.progress, ..ArrowAnimation::default() },
                ))
            })
            .collect();
        let is_crowded = scene.nodes.len() > DETAILED_NODES_MAX;
        parts.bundles.prepare(if is_crowded { &parts.arrows.arrows } else { &[] });
        let is_forward = since_ms.is_none() && at_us >= previous.at_us;
        parts.shipments.prepare(
            if is_crowded { &[] } else { &parts.arrows.arrows },
            &parts.cargoes,
            delivered,
            is_forward,
        );
    }

    /// Shows a time: on the clock, and at `x` on the timeline.
    pub fn draw_time(&self, time: &str, x: f64) {
        if let Some(clock) = self.clock.cast::<web_sys::Element>() {
            clock.set_text_content(Some(time));
        }
        set(&self.now, "transform", &translation((x, 0.0)));
        set(&self.past, "width", &x.max(0.0).to_string());
    }

    /// The time to draw: a jump forward is spread over a moment if `is_smooth`.
    #[expect(
        clippy::cast_precision_loss,
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a part of a short gap"
    )]
    pub fn glide(&self, at_us: u64, now_ms: f64, is_smooth: bool) -> u64 {
        let glide = &mut self.parts.borrow_mut().glide;
        let (from_us, _, since_ms) = *glide.insert(match *glide {
            Some(known @ (_, to_us, _)) if is_smooth && to_us == at_us => known,
            Some((_, before_us, _)) if is_smooth && before_us < at_us => (before_us, at_us, now_ms),
            _ => (at_us, at_us, now_ms),
        });
        at_us - ((at_us - from_us) as f64 * (1.0 - ease((now_ms - since_ms) / STEP_MS))) as u64
    }

    /// Positions all animated elements for the virtual time `at_us`. `now_ms` is real time, and `is_still` turns
    /// transitions off. Returns true if an animation is still running, so that another frame is needed even while the
    /// run is paused.
    pub fn draw(&self, scene: &Scene, floor: &SceneLayout, at_us: u64, now_ms: f64, is_still: bool) -> bool {
        let mut parts = self.parts.borrow_mut();
        let mut goes_on = false;
        let is_coarse = is_still && parts.is_playing;
        let is_busy = parts.is_playing && scene.nodes.len() > DETAILED_NODES_MAX;
        for (node, refs) in scene.nodes.iter().zip(&parts.nodes) {
            if let Some(&Some((start_us, end_us))) = parts.work_us.get(node.id.index()) {
                set(&refs.work, "stroke-dasharray", &format!("{} 100", percent(start_us, end_us, at_us)));
            }
        }
        for (place, node) in scene.nodes.iter().enumerate() {
            let (Some(it), Some(refs), Some(spot)) =
                (node.fuse, parts.nodes.get(place).cloned(), floor.spots.get(place))
            else {
                continue;
            };
            let burning = &mut parts.burning[place];
            if it.due_us != burning.due_us {
                // A node's first timer appears without animation.
                let since_ms = if burning.due_us == 0 { f64::MIN } else { now_ms };
                *burning = TimerAnimation { due_us: it.due_us, since_ms, drawn: 0.0 };
            }
            let unrolled = if is_still { 1.0 } else { ease((now_ms - burning.since_ms) / TIMER_GROW_MS) };
            goes_on |= unrolled < 1.0;
            let left =
                if is_coarse { (it.left(at_us) * 4.0).ceil() / 4.0 } else { it.left(at_us) * unrolled }.max(0.004);
            let (ring, radius) = (spot.measures.ring, spot.radius);
            // Among many small timers, a change of less than a pixel is not worth a repaint.
            if is_busy && (left - burning.drawn).abs() * std::f64::consts::TAU * ring < 1.0 {
                continue;
            }
            burning.drawn = left;
            set(&refs.line, "d", &timer_arc(ring, radius, left));
            set(&refs.spark, "transform", &translation(polar_point(ring, 1.0 - left)));
            for element in [&refs.line, &refs.spark] {
                mark(element, "data-soon", it.left(at_us) < EXPIRING_FRACTION);
            }
        }
        let head_size = (floor.radius * 0.33).clamp(9.0, 1.1 * floor.ground().rem.max(9.0));
        goes_on |= parts.draw_arrows(head_size, at_us, now_ms, is_still);
        let Parts { flights, shipments, .. } = &mut *parts;
        let progress = |key: &Key| flights.get(key).map(|moving| (moving.progress, moving.since_ms.unwrap_or(now_ms)));
        shipments.draw(&self.stage, &progress, head_size, now_ms, is_still) || goes_on
    }
}

impl Parts {
    /// Extends each arrow to its message's progress. Returns true while an arrow is still growing or arriving.
    fn draw_arrows(&mut self, head_size: f64, at_us: u64, now_ms: f64, is_still: bool) -> bool {
        let draw = |arrow: &Arrow, refs: &FlightRefs, progress: f64| {
            set(&refs.trail, "d", &arrow.route.path(progress));
            set(&refs.head, "d", &arrow.route.head(progress, head_size));
        };
        let mut goes_on = false;
        // A reply leaves after its request has arrived.
        let delay_ms = if self.arriving.is_empty() { 0.0 } else { STEP_MS };
        for arrow in &self.arrows.arrows {
            let Some(moving) = self.flights.get_mut(&arrow.key()) else { continue };
            let since_ms = *moving.since_ms.get_or_insert(now_ms + delay_ms);
            let grown = if is_still || arrow.flight.lost.flatten().is_some() {
                1.0
            } else {
                ease((now_ms - since_ms) / GROW_MS)
            };
            goes_on |= grown < 1.0;
            moving.progress = arrow.progress(if is_still && self.is_playing { self.arrows.at_us } else { at_us })
                * (0.25 + 0.75 * grown);
            if moving.refs.trail.get().is_some() {
                draw(arrow, &moving.refs, moving.progress);
            } else {
                self.bundles.add(arrow, moving.progress, head_size);
            }
        }
        self.bundles.flush();
        self.arriving.retain_mut(|(arrow, moving)| {
            let part = ((now_ms - *moving.since_ms.get_or_insert(now_ms)) / STEP_MS).clamp(0.0, 1.0);
            draw(arrow, &moving.refs, moving.progress + (1.0 - moving.progress) * part);
            mark(&moving.refs.head, "data-arrived", part >= 1.0);
            part < 1.0
        });
        goes_on || !self.arriving.is_empty()
    }
}
