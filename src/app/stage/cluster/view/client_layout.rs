//! Places the clients inside the ring, with their names and their receipt. A client steps aside for a wall, and stays
//! on its own side of a partition.

use super::arrows::Arrows;
use super::client_placement::ClientPlacement;
use super::clients::{NamedClient, Receipt};
use super::cuts::Cutter;
use super::layout::{NodePosition, SceneLayout};
use super::partitions::PartitionLines;
use super::placement::{Point, Rect, TEXT_REM, distance, distance_to_segment, float};
use super::request_receipt::RequestReceipt;
use super::ring::Ring;
use super::scene::Scene;
use super::shapes::polar_point;
use super::space::Space;
use crate::order::Order;
use std::ops::Range;

/// Several clients stand in rows of this length. The first row is the lowest.
const CLIENTS_PER_ROW: u8 = 3;
/// The least distance between two of them in pixels, so that a finger can select each.
const CLIENT_SPACING_MIN: f64 = 28.0;
/// Half the size of a figure, in client radii.
const FIGURE_HALF_SIZE: f64 = 0.8;
/// Half the height of a request's receipt, and half the width of a typical one, in units of its font size.
const RECEIPT_HALF_HEIGHT: f64 = 1.1;
const USUAL_RECEIPT_HALF_WIDTH: f64 = 2.4;
/// A client tries places on this many circles around its usual one, each this fraction of the ring's radius larger.
const CIRCLE_COUNT: usize = 14;
const CIRCLE_STEP: f64 = 0.05;
const DIRECTION_COUNT: usize = 24;
/// To be off all links between nodes, a client moves this much further, as a fraction of the ring's radius.
const LINK_PENALTY: f64 = 0.15;

/// What must fit at a client's position, from the strictest requirement to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// Its receipt too, away from the messages between neighbouring nodes.
    Receipt,
    /// Its figure, and an arrow to each node.
    Arrows,
    Figure,
    /// In a tiny picture, it may touch the wall, but it is still on its own side.
    Nothing,
}

/// The sides of a partition, as a client sees them.
pub(super) struct ClientSide<'a> {
    /// For each node of the scene, whether it is on the client's side.
    pub is_reachable: &'a [bool],
    /// The links from those nodes to their neighbours.
    pub outer_links: &'a [[Point; 2]],
    /// Set if the client is cut off from all nodes. It then needs a circle of this radius.
    pub circle_radius: Option<f64>,
}

impl SceneLayout {
    /// Half the size of the client's figure.
    pub(crate) fn client_radius(&self) -> f64 {
        let radius_inside_ring = (0.45 * self.radius).clamp(10.0, 1.1 * self.area().rem.max(10.0));
        self.client_placement.map_or(radius_inside_ring, |client_placement| client_placement.figure_radius())
    }

    pub(crate) fn client_font_size(&self) -> f64 {
        self.client_placement.map_or(0.8125 * self.area().rem, |client_placement| client_placement.font_size)
    }

    /// The centre of a client's figure. Inside the ring, a client that is not drawn shares the last figure.
    pub(crate) fn client_position(&self, client_index: u8) -> Option<Point> {
        if let Some(client_placement) = self.client_placement {
            return client_placement.client_centres.get(usize::from(client_index)).copied();
        }
        let (x, y) = self.client?;
        let index = client_index.min(self.client_count - 1);
        let row = index / CLIENTS_PER_ROW;
        let row_length = (self.client_count - row * CLIENTS_PER_ROW).min(CLIENTS_PER_ROW);
        let columns_from_middle = f64::from(index % CLIENTS_PER_ROW) - f64::from(row_length - 1) / 2.0;
        let spacing = (2.1 * self.client_radius()).max(CLIENT_SPACING_MIN);
        let row_height = 1.8 * self.client_radius() + self.area().rem;
        Some((x + columns_from_middle * spacing, y - f64::from(row) * row_height))
    }

    /// The places inside the ring, the best for a client first.
    fn client_places(&self, ring: &Ring) -> Vec<Point> {
        let home @ (home_x, home_y) = ring.client_position();
        let is_on_link = |place| {
            let is_on = |from, to| distance_to_segment(place, from, to) < self.client_radius();
            self.positions
                .iter()
                .enumerate()
                .any(|(index, node)| self.positions[..index].iter().any(|other| is_on(node.centre, other.centre)))
        };
        let mut places = vec![(0.0, home)];
        let directions = |circle| (0..DIRECTION_COUNT).map(move |direction| (circle, direction));
        for (circle, direction) in (1..=CIRCLE_COUNT).flat_map(directions) {
            let scale = CIRCLE_STEP * float(circle);
            let (x, y) = polar_point(scale, float(direction) / float(DIRECTION_COUNT));
            let place = (home_x + x * ring.half_size.0, home_y + y * ring.half_size.1);
            places.push((scale + if is_on_link(place) { LINK_PENALTY } else { 0.0 }, place));
        }
        places.order_by(|(first_cost, _), (second_cost, _)| first_cost.total_cmp(second_cost));
        places.into_iter().map(|(_, place)| place).collect()
    }

    fn fits_at(&self, place: Point, fit: Fit, space: &Space, side: &ClientSide<'_>) -> bool {
        let half_side = side.circle_radius.unwrap_or_else(|| FIGURE_HALF_SIZE * self.client_radius());
        let arrow_length = 2.0 * self.head_size() + self.client_radius();
        let leaves_arrow =
            |node: &NodePosition| distance(node.centre, place) >= node.measures.outer_radius + arrow_length;
        let [receipt, ..] = self.receipt_places(place, USUAL_RECEIPT_HALF_WIDTH);
        let is_in_lanes = |&[from, to]: &[Point; 2]| {
            let lanes_width = self.client_radius() + 2.0 * self.mark_radius();
            [place, receipt.centre].into_iter().any(|point| distance_to_segment(point, from, to) < lanes_width)
        };
        (fit > Fit::Figure || space.is_free(Rect::square(place, half_side)))
            && (fit > Fit::Arrows || self.positions.iter().all(leaves_arrow))
            && (fit > Fit::Receipt || space.is_free(receipt) && !side.outer_links.iter().any(is_in_lanes))
    }

    /// Chooses the partition's lines and the client's position. It takes the strictest [`Fit`] that is possible, and
    /// the straightest lines that allow it.
    pub(super) fn place_client(
        &self,
        space: &Space,
        cutter: &Cutter<'_>,
        arcs: &[Range<usize>],
        side: &ClientSide<'_>,
    ) -> Option<(PartitionLines, Point)> {
        let place_with = |all_places: &[Point], fit: Fit| {
            let places: Vec<_> =
                all_places.iter().copied().filter(|&place| self.fits_at(place, fit, space, side)).collect();
            if places.is_empty() {
                return None;
            }
            let tight_choices = (fit == Fit::Nothing).then(|| cutter.tight_choices(arcs));
            let mut choices = cutter.choices(arcs).chain(tight_choices.into_iter().flatten());
            choices.find_map(|lines| {
                let mut space = space.clone();
                space.add_walls(lines.band(self.wall_width()));
                let is_on_own_side = |place| {
                    let mut nodes = self.positions.iter().zip(side.is_reachable);
                    nodes.all(|(node, &is_reachable)| {
                        lines.crossings(node.centre, place).next().is_none() == is_reachable
                    })
                };
                let fits = |&place: &Point| self.fits_at(place, fit, &space, side) && is_on_own_side(place);
                let place = places.iter().copied().find(fits)?;
                Some((lines, place))
            })
        };
        // For a blocked link alone, or inside its own circle, the client needs only to stay clear.
        let strictest_fit = if arcs.is_empty() || side.circle_radius.is_some() { Fit::Figure } else { Fit::Receipt };
        let place_among = |places: &[Point], weakest_fit: Fit| {
            let fits = [Fit::Receipt, Fit::Arrows, Fit::Figure, Fit::Nothing].into_iter();
            fits.filter(|fit| (strictest_fit..=weakest_fit).contains(fit)).find_map(|fit| place_with(places, fit))
        };
        // The receipts of a named client are so wide that they fit only in the middle.
        let in_middle =
            (self.named_client_count > 0).then(|| place_among(&[cutter.ring.client_position()], Fit::Figure));
        in_middle.flatten().or_else(|| place_among(&self.client_places(cutter.ring), Fit::Nothing))
    }

    /// The places of a request's receipt: below the clients, where it replaces a single client's name, or else to the
    /// left, to the right or above.
    fn receipt_places(&self, (x, y): Point, half_width_em: f64) -> [Rect; 4] {
        let (rem, radius) = (self.area().rem, self.client_radius());
        let font_size = TEXT_REM * rem;
        let half_size @ (half_width, half_height) = (half_width_em * font_size, RECEIPT_HALF_HEIGHT * font_size);
        let numbers_height = if self.client_count > 1 { rem } else { 0.0 };
        let below = (x, y + 0.7 * radius + numbers_height + 1.25 * font_size);
        // The badge with the status stands at the figure's right shoulder.
        let [left, right] = [x - radius - half_width - 2.0, x + 1.4 * radius + half_width].map(|x| (x, y));
        [below, left, right, (x, y - 1.2 * radius - half_height)].map(|centre| Rect { centre, half_size })
    }

    /// The area of the receipt of the clients inside the ring. `None` if there is none, or if it fits nowhere.
    pub(super) fn place_receipt(
        &self,
        scene: &Scene,
        named_clients: &[NamedClient],
        request: Option<&RequestReceipt>,
    ) -> Option<Rect> {
        let (client @ (x, y), rem) = (self.client?, self.area().rem);
        if let Some(width) = named_clients.first().and_then(|client| client.receipts.last()).map(Receipt::width) {
            let centre = (x, y + 0.7 * self.client_radius() + 1.5 * rem);
            return Some(Rect { centre, half_size: (width * self.client_font_size() / 2.0, rem) });
        }
        let places = self.receipt_places(client, request?.width() / 2.0);
        let space = Space::before_client(scene, self);
        // Several clients have their neighbours beside and above them.
        let place_count = if self.client_count > 1 { 1 } else { places.len() };
        places.into_iter().take(place_count).find(|&place| space.is_free(place))
    }

    /// The area of a request's receipt, if it is shown. The words of a write give way to arrows. Those of a read are its
    /// result, and stay.
    pub(crate) fn shown_receipt_area(&self, receipt: &RequestReceipt, arrows: &Arrows) -> Option<Rect> {
        self.receipt_area.filter(|&area| receipt.is_read || !arrows.touch(area))
    }

    /// The area of the name below a client inside the ring. One of several has only its number there.
    pub(crate) fn client_name_area(&self, client_index: u8) -> Option<Rect> {
        let (x, y) = self.client.and(self.client_position(client_index))?;
        let rem = self.area().rem;
        let half_width = if self.client_count > 1 { 0.35 * rem } else { 1.35 * rem };
        Some(Rect { centre: (x, y + 0.7 * self.client_radius() + 0.5 * rem), half_size: (half_width, 0.35 * rem) })
    }

    /// Whether anything lies on the place of that name.
    pub(crate) fn is_client_name_covered(&self, client_index: u8, scene: &Scene, arrows: &Arrows) -> bool {
        self.client_name_area(client_index)
            .is_some_and(|area| arrows.touch(area) || !Space::before_client(scene, self).is_free(area))
    }

    /// The areas of the clients and their texts.
    pub(super) fn client_areas(&self, scene: &Scene) -> Vec<Rect> {
        let mut areas: Vec<_> = self.client_placement.iter().flat_map(ClientPlacement::areas).collect();
        if scene.client.is_none() || self.client.is_none() {
            return areas;
        }
        let half_side = FIGURE_HALF_SIZE * self.client_radius();
        for index in 0..self.client_count {
            let Some((x, y)) = self.client_position(index) else { continue };
            areas.extend(self.client_name_area(index));
            areas.push(Rect::square((x, y), half_side));
            // Words just above the client's head would look like its speech.
            areas.push(Rect::square((x, y - 2.0 * half_side), half_side));
        }
        areas.extend(self.receipt_area);
        areas
    }
}
