//! Lays out the messages of a [scene](crate::app::stage::cluster::view::scene::Scene) as labelled arrows. Each
//! direction between two nodes has a few parallel *lanes*, with one message in each.
//!
//! Every message gets an arrow or is counted. Routes and labels stay in place while a message is in flight; only the
//! arrowhead moves.

mod arrow;
mod label_texts;
pub mod labels;
mod route;

pub use super::placement::Rect;
pub use arrow::{Arrow, ArrowKey, ENTRY_DISTANCE, Label};
pub use route::Route;

use super::layout::SceneLayout;
use super::messages::Flight;
use super::placement::Point;
use super::scene::Scene;
use crate::raft::ReplicaId;
use arrow::{INITIAL_PROGRESS, key};
use route::LANES;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The largest cluster that is drawn in full detail. With more nodes, the logs are compact rows, and the arrows are
/// merged into a few SVG paths. Only the selected arrow then has a label, because they lie too close together.
pub(crate) const DETAILED_NODES_MAX: usize = 12;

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
                    .push(((x, y.min(layout.ground().height - 8.0)), flights.len() - usize::from(LANES)));
                flights.truncate(LANES.into());
            }
            let previous_arrow = |flight: &Flight| previous_by_key.get(&key(flight));
            let mut free_lanes = (0..LANES).filter(|&lane| {
                flights.iter().filter_map(|flight| previous_arrow(flight)).all(|arrow| arrow.lane != lane)
            });
            arrows.extend(flights.iter().filter_map(|&flight| {
                let lane = previous_arrow(flight).map(|arrow| arrow.lane).or_else(|| free_lanes.next())?;
                let route = route(lane)?;
                let end = match flight.lost {
                    None => 1.0,
                    // The user dropped it at this point.
                    Some(Some(thousandths)) => {
                        INITIAL_PROGRESS + (1.0 - INITIAL_PROGRESS) * f64::from(thousandths) / 1_000.0
                    }
                    // The network lost it. At least 15% of the route is drawn, so that the arrow is visible.
                    Some(None) => layout.loss_fraction(route.from, route.to).max(0.15),
                };
                let (label, is_new) = previous_arrow(flight).map_or((None, true), |arrow| (arrow.label.clone(), false));
                let copies = previous_arrow(flight).map_or(1, |arrow| arrow.broadcast_size);
                Some(Arrow {
                    flight: flight.clone(),
                    route,
                    max_progress: end,
                    label,
                    lane,
                    broadcast_size: copies,
                    needs_label_placement: is_new,
                })
            }));
        }
        if scene.nodes.len() <= DETAILED_NODES_MAX {
            labels::place_labels(&mut arrows, scene, layout, at_us);
        }
        result.arrows = arrows.into_iter().map(Rc::new).collect();
        result
    }

    /// The arrows whose labels are drawn. The selected one always has a label, which displaces others if necessary.
    #[doc(hidden)]
    #[must_use]
    pub fn labelled_arrows(
        &self,
        scene: &Scene,
        layout: &SceneLayout,
        is_selected: &dyn Fn(&Arrow) -> bool,
    ) -> Vec<Rc<Arrow>> {
        let mut labelled_arrows: Vec<_> = self.arrows.iter().filter(|arrow| arrow.label.is_some()).cloned().collect();
        if let Some(selected_index) = self.arrows.iter().position(|arrow| arrow.label.is_none() && is_selected(arrow)) {
            let mut arrows: Vec<Arrow> = self.arrows.iter().map(|arrow| Arrow::clone(arrow)).collect();
            let label = labels::place_anywhere(&arrows, selected_index, scene, layout, self.at_us);
            labelled_arrows.retain(|other| other.label.as_ref().is_some_and(|other| !other.rect.overlaps(&label.rect)));
            labelled_arrows.push(Rc::new(Arrow { label: Some(label), ..arrows.swap_remove(selected_index) }));
        }
        labelled_arrows
    }
}
