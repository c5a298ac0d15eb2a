//! Lays out the messages of a [scene](crate::app::stage::cluster::view::scene::Scene) as arrows. Each
//! direction between two nodes has a few parallel *lanes*, with one message in each.
//!
//! Every message gets an arrow or is counted. Its route stays in place, and its head, its mark and any words travel along it.

mod arrow;
mod label_texts;
pub mod labels;
mod marks;
mod route;

pub use super::placement::Rect;
pub use arrow::{Arrow, ArrowKey, Label, Mark, MarkKind};
pub use route::Route;

use super::carried_entries::CarriedEntriesByMessage;
use super::layout::SceneLayout;
use super::messages::Flight;
use super::placement::Point;
use super::scene::Scene;
use crate::raft::ReplicaId;
use arrow::key;
use labels::Attention;
use route::LANES;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The largest cluster that is drawn in full detail. With more nodes, the logs are compact rows, and the arrows are
/// merged into a few SVG paths. They then have no marks, because they lie too close together.
pub(crate) const DETAILED_NODES_MAX: usize = 12;
/// The least part of its route that an arrow covers, so that it is visible before any time passes.
const INITIAL_PROGRESS: f64 = 0.48;

/// What the marks and the labels need to know besides the scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageDetails {
    pub entries: CarriedEntriesByMessage,
    pub attention: Attention,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrows {
    pub arrows: Vec<Rc<Arrow>>,
    /// For each link with more messages than lanes: where its count is shown, and how many have no arrow.
    pub overflow_counts: Vec<(Point, usize)>,
    /// How many messages have no arrow because their client is not drawn.
    pub unplaced_count: usize,
    /// The time at which the arrows are drawn when motion is off.
    pub at_us: u64,
}

impl Arrows {
    /// Lays out a scene. Arrows that are also in `previous`, which must have the same node positions, do not move.
    #[must_use]
    pub fn new(scene: &Scene, layout: &SceneLayout, at_us: u64, previous: &Self) -> Self {
        Self::with_details(scene, layout, &MessageDetails::default(), at_us, previous)
    }

    pub(crate) fn with_details(
        scene: &Scene,
        layout: &SceneLayout,
        details: &MessageDetails,
        at_us: u64,
        previous: &Self,
    ) -> Self {
        let previous_by_key: BTreeMap<ArrowKey, &Rc<Arrow>> =
            previous.arrows.iter().map(|arrow| (arrow.key(), arrow)).collect();
        let mut flights_by_link: BTreeMap<(usize, usize), Vec<&Rc<Flight>>> = BTreeMap::new();
        // The ids of clients follow those of the nodes. One or two clients are drawn, and any further ones share the
        // lanes of the last.
        let last_drawn_client = if layout.client_placement.is_some() { 1 } else { 0 };
        let last_endpoint = crate::sim::client_id(last_drawn_client).index();
        let endpoint_index = |id: ReplicaId| id.index().min(last_endpoint);
        for flight in &scene.flights {
            flights_by_link.entry((endpoint_index(flight.from), endpoint_index(flight.to))).or_default().push(flight);
        }
        let mut result = Self { at_us, ..Self::default() };
        let mut arrows = Vec::new();
        for mut flights in flights_by_link.into_values() {
            let first_flight = flights[0];
            let route = |lane: u8| Route::new(scene, layout, first_flight.from, first_flight.to, lane);
            // The count of surplus messages is written where one more lane would be.
            let Some(overflow_route) = route(LANES) else {
                result.unplaced_count += flights.len();
                continue;
            };
            // If the lanes run out, lost messages are omitted first, and then routine ones such as heartbeats.
            flights.sort_by_key(|flight| (flight.lost.is_some(), flight.is_quiet));
            if flights.len() > LANES.into() {
                let (x, y) = overflow_route.point_at(0.5);
                result
                    .overflow_counts
                    .push(((x, y.min(layout.picture_size.1 - 8.0)), flights.len() - usize::from(LANES)));
                flights.truncate(LANES.into());
            }
            let previous_arrow = |flight: &Flight| previous_by_key.get(&key(flight));
            let mut free_lanes = (0..LANES).filter(|&lane| {
                flights.iter().filter_map(|flight| previous_arrow(flight)).all(|arrow| arrow.lane != lane)
            });
            arrows.extend(flights.iter().filter_map(|&flight| {
                let lane = previous_arrow(flight).map(|arrow| arrow.lane).or_else(|| free_lanes.next())?;
                let route = route(lane)?;
                // Even a short arrow starts long enough for its head and its mark.
                let length_min =
                    layout.head_size() + layout.mark_radius() * if flight.entries.is_empty() { 2.5 } else { 4.0 };
                let initial_progress = (length_min / route.length().max(1.0)).clamp(INITIAL_PROGRESS, 0.85);
                let max_progress = match flight.lost {
                    None => 1.0,
                    // The user dropped it at this point.
                    Some(Some(thousandths)) => {
                        initial_progress + (1.0 - initial_progress) * f64::from(thousandths) / 1_000.0
                    }
                    // The network lost it. At least 15% of the route is drawn, so that the arrow is visible.
                    Some(None) => layout.loss_fraction(route.from, route.to).max(0.15),
                };
                Some(Arrow {
                    flight: flight.clone(),
                    route,
                    max_progress,
                    mark: Mark::default(),
                    label: None,
                    lane,
                    initial_progress,
                })
            }));
        }
        if scene.nodes.len() <= DETAILED_NODES_MAX {
            marks::add_marks(&mut arrows, scene, layout, &details.entries, at_us);
        }
        labels::add_labels(&mut arrows, scene, layout, &details.attention, at_us);
        result.arrows = arrows.into_iter().map(Rc::new).collect();
        result
    }
}
