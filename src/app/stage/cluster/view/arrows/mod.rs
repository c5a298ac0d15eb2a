//! Lays out the messages of a [scene](crate::app::stage::cluster::view::scene::Scene) as arrows. Each
//! direction between two nodes has a few parallel *lanes*, with one message in each.
//!
//! Every message on a link gets an arrow or is counted. Its route stays in place, and its head, its mark and any words
//! travel along it.

pub mod arrow;
mod label_texts;
pub mod labels;
mod marks;
mod route;

pub(crate) use super::placement::DETAILED_NODES_MAX;
pub use super::placement::Rect;
pub use arrow::{Arrow, ArrowKey, MarkKind};
pub use route::Route;

use super::carried_entries::CarriedEntriesByMessage;
use super::layout::SceneLayout;
use super::messages::Flight;
use super::narrated::Emphasis;
use super::scene::Scene;
use super::space::Space;
use crate::order::Order;
use crate::raft::ReplicaId;
use arrow::key;
use labels::Attention;
use route::{LANES, Lane};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// What the marks and the labels need to know besides the scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageDetails {
    pub entries: CarriedEntriesByMessage,
    pub attention: Attention,
    pub is_playing: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrows {
    pub arrows: Vec<Rc<Arrow>>,
    /// How many messages have no arrow, because their link is full or their client is not drawn.
    pub unplaced_count: usize,
    /// The time at which the arrows are drawn when motion is off.
    pub at_us: u64,
}

impl Arrows {
    /// Whether the route, the mark or the words of any arrow touch an area. Faded arrows may be covered.
    pub(crate) fn touch(&self, area: Rect) -> bool {
        let mut shown_arrows = self.arrows.iter().filter(|arrow| arrow.emphasis != Emphasis::Faded);
        shown_arrows.any(|arrow| arrow.route.crosses(area, arrow.max_progress)) || self.cover(area)
    }

    pub(crate) fn label_areas(&self) -> impl Iterator<Item = Rect> {
        self.arrows.iter().filter_map(|arrow| arrow.label_area(arrow.progress(self.at_us)))
    }

    /// Whether a mark, such as an entry, or a label lies on an area.
    pub(crate) fn cover(&self, area: Rect) -> bool {
        self.arrows.iter().filter(|arrow| arrow.emphasis != Emphasis::Faded).any(|arrow| {
            let progress = arrow.progress(self.at_us);
            arrow.label_area(progress).into_iter().chain([arrow.mark_area(progress)]).any(|part| part.overlaps(&area))
        })
    }

    /// Lays out a scene. Arrows that are also in `previous`, which must have the same node positions, keep their lanes.
    pub fn new(scene: &Scene, layout: &SceneLayout, details: &MessageDetails, at_us: u64, previous: &Self) -> Self {
        let previous_by_key: BTreeMap<ArrowKey, &Rc<Arrow>> =
            previous.arrows.iter().map(|arrow| (arrow.key(), arrow)).collect();
        let mut flights_by_link: BTreeMap<(usize, usize), Vec<&Rc<Flight>>> = BTreeMap::new();
        // The ids of clients follow those of the nodes. Clients that are not drawn share the lanes of the last figure.
        let last_drawn_client = if layout.client_placement.is_some() { 1 } else { layout.client_count - 1 };
        let last_endpoint = crate::sim::client_id(last_drawn_client).index();
        let endpoint_index = |id: ReplicaId| id.index().min(last_endpoint);
        // A KRaft node that is looking for the leader may fetch from itself. That crosses no link, so it has no arrow.
        for flight in scene.flights.iter().filter(|flight| flight.from != flight.to) {
            flights_by_link.entry((endpoint_index(flight.from), endpoint_index(flight.to))).or_default().push(flight);
        }
        let message_count: usize = flights_by_link.values().map(Vec::len).sum();
        let mut drawn_flights = Vec::new();
        for (link, mut flights) in flights_by_link {
            // If the lanes run out, faded and lost messages are omitted first, and then routine ones such as heartbeats.
            flights.order_by_key(|flight| {
                (details.attention.emphasis(flight) == Emphasis::Faded, flight.lost.is_some(), flight.is_routine)
            });
            let ranked_flights = (0..LANES).zip(flights);
            drawn_flights
                .extend(ranked_flights.map(|(rank, flight)| (rank, link, flight, previous_by_key.get(&key(flight)))));
        }
        // Arrows keep their lanes. Then each direction gets one before any gets a second.
        drawn_flights.order_by_key(|&(rank, .., previous_arrow)| (previous_arrow.is_none(), rank));
        let mut taken_lanes = BTreeSet::new();
        let mut arrows: Vec<_> = drawn_flights
            .into_iter()
            .filter_map(|(_, (from, to), flight, previous_arrow)| {
                let is_outer = layout.is_outer_side(scene, flight.from, flight.to);
                let mut lanes = previous_arrow.map(|arrow| arrow.lane).into_iter().chain(Lane::by_preference(is_outer));
                let lane = lanes.find(|lane| {
                    taken_lanes.insert((if lane.is_left { (to, from) } else { (from, to) }, lane.index))
                })?;
                let mut arrow = Arrow::new(flight.clone(), details.attention.emphasis(flight), lane, scene, layout)?;
                arrow.recedes = details.attention.recedes(flight, scene);
                if let Some(previous_arrow) = previous_arrow.filter(|_| details.is_playing) {
                    (arrow.nudge, arrow.is_settled) = (previous_arrow.nudge, true);
                }
                Some(arrow)
            })
            .collect();
        arrows.order_by_key(Arrow::key);
        let unplaced_count = message_count - arrows.len();
        let space = Space::before_labels(scene, layout, unplaced_count);
        if scene.nodes.len() <= DETAILED_NODES_MAX {
            marks::add_marks(&mut arrows, &space, layout, &details.entries, at_us);
        }
        labels::add_labels(&mut arrows, scene, layout, space, &details.attention, at_us);
        Self { unplaced_count, arrows: arrows.into_iter().map(Rc::new).collect(), at_us }
    }
}
