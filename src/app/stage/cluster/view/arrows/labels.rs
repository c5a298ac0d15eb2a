//! Finds a place for each label along its own arrow. A broadcast has one label.

use super::arrow::{Arrow, Label, Rect};
use super::names::{Wording, is_same_broadcast};
use super::route::Route;
use crate::app::stage::cluster::view::layout::Floor;
use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::partitions::CAPTION_HALF_REM;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::text_width;
use std::rc::Rc;

/// The most labels in one scene.
const LABELS_MAX: usize = 16;
/// With more arrows than this, none is labelled: no label would be clearly nearer its own arrow than the others.
const ARROWS_MAX: usize = 40;
/// The width of a check mark or cross before a label, in units of the font size.
pub const MARK_WIDTH: f64 = 1.1;
/// The distance from an arrow to the middle of its label, in units of the font size.
const ASIDE: f64 = 1.0;
/// The same beside an arrow that carries entries.
const ASIDE_CARGO: f64 = 1.3;
/// The places that are tried, as parts of the route.
const PLACES: [f64; 13] = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8, 0.14, 0.86];

/// A rotated rectangle.
#[derive(Clone, Copy)]
struct Area {
    rect: Rect,
    /// The direction of its width, as a unit vector.
    along: Point,
}

impl Area {
    const fn level(centre: Point, half: Point) -> Self {
        Self { rect: Rect { centre, half }, along: (1.0, 0.0) }
    }

    fn distance(&self, (x, y): Point) -> f64 {
        let (dx, dy, (ax, ay)) = (x - self.rect.centre.0, y - self.rect.centre.1, self.along);
        Rect { centre: (0.0, 0.0), half: self.rect.half }.distance((dx * ax + dy * ay, dy * ax - dx * ay))
    }

    /// Half its extent in a direction.
    fn reach(&self, (x, y): Point) -> f64 {
        let (ax, ay) = self.along;
        self.rect.half.0 * (x * ax + y * ay).abs() + self.rect.half.1 * (y * ax - x * ay).abs()
    }

    fn overlaps(&self, other: &Self) -> bool {
        let (dx, dy) = (other.rect.centre.0 - self.rect.centre.0, other.rect.centre.1 - self.rect.centre.1);
        let mut axes = [self.along, other.along].into_iter().flat_map(|(x, y)| [(x, y), (-y, x)]);
        axes.all(|(x, y)| (dx * x + dy * y).abs() < self.reach((x, y)) + other.reach((x, y)) + 1.0)
    }
}

struct Obstacles {
    size: Point,
    circles: Vec<(Point, f64)>,
    areas: Vec<Area>,
    routes: Vec<Route>,
}

impl Obstacles {
    fn new(arrows: &[Arrow], scene: &Scene, floor: &Floor) -> Self {
        let (ground, rem) = (floor.ground(), floor.ground().rem);
        let mut areas = Vec::new();
        for (spot, node) in floor.spots.iter().zip(&scene.nodes) {
            areas.push(Area::level((spot.at.0, spot.at.1 + spot.radius), (1.9 * rem, 0.6 * rem)));
            areas.extend(
                node.votes.map(|_| Area::level((spot.at.0, spot.at.1 - spot.measures.ring), (1.9 * rem, 0.6 * rem))),
            );
            if floor.badged.contains(node.id) {
                areas.push(Area::level((spot.at.0, spot.at.1 - spot.radius - 0.25 * rem), (2.4 * rem, 0.6 * rem)));
            }
        }
        let client = floor.client.filter(|_| scene.client.is_some());
        areas.extend(
            client.map(|at| Area::level(at, (floor.client_radius() + 0.7 * rem, floor.client_radius() + 0.4 * rem))),
        );
        areas
            .extend(floor.cuts.caption.map(|at| Area::level(at, (CAPTION_HALF_REM.0 * rem, CAPTION_HALF_REM.1 * rem))));
        let slow = scene.links.iter().filter(|link| link.takes.is_some());
        areas.extend(
            slow.filter_map(|link| floor.delay_place(scene, link)).map(|at| Area::level(at, (1.3 * rem, 0.6 * rem))),
        );
        Self {
            size: (ground.width, ground.height),
            circles: floor.spots.iter().map(|spot| (spot.at, spot.measures.ring)).collect(),
            areas,
            routes: arrows.iter().map(|arrow| arrow.route).collect(),
        }
    }

    fn is_free(&self, area: &Area) -> bool {
        let ((x, y), width, height) = (area.rect.centre, area.reach((1.0, 0.0)), area.reach((0.0, 1.0)));
        (width..self.size.0 - width).contains(&x)
            && (height..self.size.1 - height).contains(&y)
            && self.circles.iter().all(|&(centre, radius)| area.distance(centre) >= radius)
            && !self.areas.iter().any(|other| other.overlaps(area))
    }

    /// A free place for a label whose middle is nearer its own route than any other, as far from the others as possible.
    fn find(&self, route: &Route, half: Point, aside: f64) -> Option<(f64, Area)> {
        let length = route.length();
        let places = PLACES.into_iter().filter(|part| half.0 <= length * part.min(1.0 - part) + 4.0);
        let candidates = places.filter_map(|part| {
            let (at, along) = (route.at(part), route.direction(part));
            let area = Area { rect: Rect { centre: (at.0 - along.1 * aside, at.1 + along.0 * aside), half }, along };
            if !self.is_free(&area) {
                return None;
            }
            let others = self.routes.iter().filter(|&other| other != route);
            let clearance = others.map(|other| other.distance(area.rect.centre)).fold(half.0 + aside, f64::min);
            (clearance > aside.max(half.1 / 2.0)).then_some((clearance, part, area))
        });
        candidates.reduce(|best, other| if other.0 > best.0 { other } else { best }).map(|(_, part, area)| (part, area))
    }
}

/// Keeps an arrow's label if it still applies, or else finds a place for the longest text that fits.
fn fit(
    arrow: &mut Arrow,
    previous: Option<Label>,
    wording: &Wording,
    obstacles: &Obstacles,
    font_sizes: [f64; 2],
) -> Option<Area> {
    if let Some(label) = previous.filter(|it| wording.texts.contains(&it.title)) {
        let area = Area { rect: label.rect, along: arrow.route.direction(arrow.label_at) };
        arrow.label = Some(label).filter(|_| obstacles.is_free(&area));
        return arrow.label.is_some().then_some(area);
    }
    let beside = if arrow.flight.entries.is_empty() { ASIDE } else { ASIDE_CARGO };
    // As a last resort, the shortest text stands on the arrow.
    let on_arrow = wording.texts.last().filter(|_| arrow.flight.entries.is_empty()).map(|text| (text, 0.0));
    let attempts = wording.texts.iter().map(|text| (text, beside)).chain(on_arrow);
    attempts.flat_map(|attempt| font_sizes.map(|size| (attempt, size))).find_map(|((title, aside), font_size)| {
        let width = text_width(title) + if wording.mark.is_empty() { 0.0 } else { MARK_WIDTH };
        let half = (width * font_size / 2.0, 0.62 * font_size);
        let (part, area) = obstacles.find(&arrow.route, half, aside * font_size)?;
        let (entries, anchor) = (arrow.flight.entries.clone(), arrow.route.at(part));
        arrow.label_at = part;
        arrow.label = Some(Label {
            title: title.clone(),
            detail: wording.mark.clone(),
            entries,
            font_size,
            rect: area.rect,
            anchor,
        });
        Some(area)
    })
}

/// Labels the arrows that have room. A label never moves, and only those of heartbeats give way to new ones.
pub(super) fn place(arrows: &mut [Arrow], scene: &Scene, floor: &Floor) {
    let previous: Vec<Option<Label>> = arrows.iter_mut().map(|arrow| arrow.label.take()).collect();
    if arrows.len() > ARROWS_MAX {
        return;
    }
    let mut obstacles = Obstacles::new(arrows, scene, floor);
    let rem = floor.ground().rem;
    let font_sizes = [(floor.radius * 0.36).clamp(0.75 * rem, 0.9375 * rem), 0.75 * rem];
    let longest = arrows.iter().map(|arrow| arrow.route.length()).fold(0.0, f64::max);
    // In a broadcast, a long arrow has the most room, and the one that arrives last keeps the label longest.
    let mut order: Vec<_> = (0..arrows.len()).collect();
    order.sort_by_key(|&index: &usize| {
        let Arrow { flight, route, .. } = &arrows[index];
        let ranks = [flight.is_quiet, previous[index].is_none(), flight.lost.is_some(), route.length() < 0.8 * longest];
        (ranks, std::cmp::Reverse(flight.flight_us.1))
    });
    let mut labelled: Vec<Rc<Flight>> = Vec::new();
    for index in order {
        let flight = arrows[index].flight.clone();
        if labelled.len() == LABELS_MAX || labelled.iter().any(|other| is_same_broadcast(other, &flight)) {
            continue;
        }
        let wording = Wording::new(&flight, scene, &labelled);
        if let Some(area) = fit(&mut arrows[index], previous[index].clone(), &wording, &obstacles, font_sizes) {
            obstacles.areas.push(area);
            labelled.push(flight);
        }
    }
}
