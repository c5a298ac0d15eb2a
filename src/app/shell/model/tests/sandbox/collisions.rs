//! Lays out random moments of random runs, and checks that no part of the picture lies on another.
//!
//! The check has its own geometry. It takes from the layout only where each part is drawn.

use super::*;
use crate::app::shell::model::narrated::message_details;
use crate::app::stage::callout::view::placement::place_bubble;
use crate::app::stage::cluster::view::arrows::Arrows;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::{Point, Rect, StageArea, distance, distance_to_segment, interpolate};
use crate::seeds::seeds;
use crate::sim::{Command, LinkConditions};
use std::collections::BTreeMap;

/// The picture's width and height, and the root font size.
const SCREENS: [(&str, f64, f64, f64); 6] = [
    ("laptop", 660.0, 496.0, 16.0),
    ("laptop with a long log", 501.0, 496.0, 16.0),
    ("phone", 390.0, 368.0, 16.0),
    ("phone with a table", 390.0, 250.0, 16.0),
    ("projector", 900.0, 850.0, 21.4),
    ("projector with a long log", 615.0, 560.0, 21.4),
];
const NODE_COUNTS: [u8; 4] = [3, 4, 5, 9];
const MOMENTS_PER_RUN: usize = 25;
/// Parts may share this many pixels, because texts have a margin and boxes have round corners.
const TOLERANCE: f64 = 2.0;

#[derive(Clone, Copy)]
enum Shape {
    Box(Rect),
    Disc(Point, f64),
}

impl Shape {
    fn overlaps(self, other: Self) -> bool {
        match (self, other) {
            (Self::Box(one), Self::Box(other)) => {
                (one.centre.0 - other.centre.0).abs() + TOLERANCE < one.half_size.0 + other.half_size.0
                    && (one.centre.1 - other.centre.1).abs() + TOLERANCE < one.half_size.1 + other.half_size.1
            }
            (Self::Box(rect), Self::Disc(centre, radius)) | (Self::Disc(centre, radius), Self::Box(rect)) => {
                rect.distance(centre) + TOLERANCE < radius
            }
            (Self::Disc(one, radius), Self::Disc(other, other_radius)) => {
                distance(one, other) + TOLERANCE < radius + other_radius
            }
        }
    }
}

struct Part {
    kind: &'static str,
    /// The node or the client to which it belongs. A node's tags lie on it, and its callout points at it.
    owner: Option<usize>,
    shapes: Vec<Shape>,
}

/// Discs along a line, whose half width changes evenly between its ends.
fn stroke([from, to]: [Point; 2], [start_radius, end_radius]: [f64; 2]) -> impl Iterator<Item = Shape> {
    (0..=16).map(|step| f64::from(step) / 16.0).map(move |fraction| {
        Shape::Disc(interpolate(from, to, fraction), start_radius + (end_radius - start_radius) * fraction)
    })
}

impl Sandbox {
    fn act_at_random(&mut self, random: &mut Random) {
        let numbers: Vec<u8> = (1..=self.sim().replicas()).collect();
        let [node, other] = [random.pick(&numbers), random.pick(&numbers)];
        let link = [node, other].map(|number| ReplicaId(number - 1));
        let clicks = match random.pick(&[0, 0, 1, 2, 3, 4, 5, 5, 5, 6, 6, 6, 6, 7, 8, 9]) {
            0 => format!("Force timeout, {node}"),
            1 => format!("Crash, {node}"),
            2 => format!("Restart, {node}"),
            3 if self.sim().is_whole() => {
                // Usually, neighbours are cut off together.
                let count = usize::from(other).div_ceil(2);
                let stride = random.pick(&[1, 1, 1, 2]);
                let side = numbers.iter().cycle().skip(node.into()).step_by(stride).take(count);
                format!("Partition, {}, Split", side.map(u8::to_string).collect::<Vec<_>>().join(", "))
            }
            3 => "Heal".to_owned(),
            4 => "Deliver all".to_owned(),
            5 => format!("{}, {node}", random.pick(&["Write", "Write", "Read"])),
            7 if node != other => {
                let [from, to] = link;
                let conditions =
                    LinkConditions { latency_min_us: 200_000, latency_max_us: 200_000, ..LinkConditions::default() };
                let faults = [
                    Command::SetCut { from, to, is_cut: true },
                    Command::SetLink { link: Some((from, to)), conditions },
                    Command::Pause { replica: from },
                ];
                self.visit.send(Effect::perform([random.pick(&faults)]));
                return;
            }
            8 => "Step, Step, Step".to_owned(),
            _ => "Step".to_owned(),
        };
        self.click(&clicks);
        if !clicks.starts_with("Step") {
            self.click("Cancel");
        }
    }

    fn parts(&self, area: &StageArea) -> Vec<Part> {
        let page = &self.visit.page;
        let scene = page.scene.as_ref().unwrap();
        let receipt = page.source().request_receipt();
        let layout = SceneLayout::new(scene, area, &[]).with_texts(scene, 1, &[], receipt.as_ref());
        let details = message_details(page, None);
        let arrows = Arrows::new(scene, &layout, &details, self.session().playhead_us(), &Arrows::default());
        let bubble = page.callout.as_ref().and_then(|callout| place_bubble(callout, scene, &layout, &arrows));
        let wall = layout.visible_cuts();
        let caption = match &receipt {
            _ if scene.client.is_none() => None,
            Some(receipt) => layout.shown_receipt_area(receipt, &arrows),
            None => layout.client_name_area(0).filter(|_| !layout.is_client_name_covered(0, scene, &arrows)),
        };

        let mut parts = Vec::new();
        let mut add = |kind, owner, shapes| parts.push(Part { kind, owner, shapes });
        for (index, (position, node)) in layout.positions.iter().zip(&layout.nodes).enumerate() {
            let tag = node.term.iter().map(|tag| Shape::Box(tag.rect.moved_by(position.centre)));
            add(
                "node",
                Some(index),
                tag.chain([Shape::Disc(position.centre, position.measures.outer_radius)]).collect(),
            );
            for (note, rect) in &node.notes {
                add(if note.kind.is_on_ballot() { "ballot" } else { "note" }, None, vec![Shape::Box(*rect)]);
            }
        }
        let band = (0.42 * layout.radius).clamp(6.0, 1.25 * area.rem) / 2.0;
        let pieces = wall.iter().flat_map(|line| line.array_windows());
        add("wall", None, pieces.flat_map(|&ends| stroke(ends, [band; 2])).collect());
        for (from, to) in scene.links.iter().filter_map(|link| layout.wall_ends(scene, link)) {
            add("link's wall", None, stroke([from, to], [2.5; 2]).collect());
        }
        let client = Some(usize::MAX);
        let figure = layout
            .client
            .filter(|_| scene.client.is_some())
            .map(|centre| Shape::Box(Rect::square(centre, 0.72 * layout.client_radius())));
        add("client", client, Vec::from_iter(figure));
        add(if receipt.is_some() { "receipt" } else { "caption" }, client, Vec::from_iter(caption.map(Shape::Box)));
        arrows.label_areas().for_each(|rect| add("label", None, vec![Shape::Box(rect)]));
        if let Some((bubble, callout)) = bubble.zip(page.callout.as_ref()) {
            let speaker = scene.nodes.iter().position(|node| node.id == callout.node);
            let tail = stroke(bubble.tail, [0.55 * bubble.font_size, 0.0]);
            let outside = tail.filter(|&shape| !matches!(shape, Shape::Disc(at, _) if bubble.rect.distance(at) == 0.0));
            add("tail", speaker, outside.collect());
            add(
                if bubble.reason.is_empty() { "short callout" } else { "callout" },
                None,
                vec![Shape::Box(bubble.rect)],
            );
        }
        parts
    }
}

/// The kinds of the parts that overlap.
fn collisions(parts: &[Part]) -> Vec<String> {
    let is_fixed = |part: &Part| matches!(part.kind, "node" | "wall" | "link's wall");
    let belong_together = |one: &Part, other: &Part| {
        one.owner.is_some() && one.owner == other.owner
            || one.kind == "tail" && other.kind.ends_with("callout")
            // The wall on a link stands where that link is, even if the partition or a crowded ring is there too.
            || other.kind == "link's wall" && is_fixed(one)
    };
    let pairs =
        parts.iter().enumerate().flat_map(|(index, one)| parts[index + 1..].iter().map(move |other| (one, other)));
    pairs
        .filter(|(one, other)| !belong_together(one, other))
        .filter(|(one, other)| one.shapes.iter().any(|shape| other.shapes.iter().any(|&next| shape.overlaps(next))))
        .map(|(one, other)| format!("{} and {}", one.kind, other.kind))
        .collect()
}

#[test]
fn no_part_of_a_picture_lies_on_another() {
    let (mut faults, mut kinds) = (BTreeMap::<String, (usize, String)>::new(), BTreeMap::<String, usize>::new());
    let (mut picture_count, mut failed_count) = (0, 0);
    for (seed, node_count) in seeds(60).flat_map(|seed| NODE_COUNTS.map(|node_count| (seed, node_count))) {
        let mut random = Random::new(seed * 10 + u64::from(node_count));
        let family = random.pick(&Family::ALL);
        let mut sandbox =
            if seed % 3 == 0 { Sandbox::unstarted(family, node_count) } else { Sandbox::of_size(family, node_count) };
        for _ in 0..MOMENTS_PER_RUN {
            sandbox.act_at_random(&mut random);
            for (screen, width, height, rem) in SCREENS {
                let parts = sandbox.parts(&StageArea { width, height, rem, has_client: true });
                for part in parts.iter().filter(|part| !part.shapes.is_empty()) {
                    *kinds.entry(format!("{screen}: {}", part.kind)).or_default() += 1;
                }
                let found = collisions(&parts);
                picture_count += 1;
                failed_count += usize::from(!found.is_empty());
                for collision in found {
                    let example =
                        || (0, format!("{node_count} nodes, {screen}: #{}", sandbox.session().run().to_link()));
                    faults.entry(collision).or_insert_with(example).0 += 1;
                }
            }
        }
    }
    println!("{kinds:#?}");
    // Omitting everything would avoid all collisions too.
    for kind in ["ballot", "callout", "caption", "label", "receipt", "wall"] {
        assert!(kinds.contains_key(&format!("laptop: {kind}")), "no {kind} was drawn");
    }
    assert!(faults.is_empty(), "{failed_count} of {picture_count} pictures: {faults:#?}");
}

#[test]
fn a_wall_is_straight_where_the_nodes_leave_room() {
    let area = StageArea { width: 660.0, height: 496.0, rem: 16.0, has_client: true };
    for (node_count, side) in [(3, "1"), (3, "3"), (4, "3, 4"), (4, "1, 2"), (5, "4, 5"), (9, "2, 3, 4, 5")] {
        let mut sandbox = Sandbox::of_size(Family::Classic, node_count);
        sandbox.click(&format!("Partition, {side}, Split"));
        let layout = SceneLayout::new(sandbox.visit.page.scene.as_ref().unwrap(), &area, &[]);
        let [&[start, ref between @ .., end]] = layout.visible_cuts()[..] else { panic!("{side} of {node_count}") };
        assert!(between.iter().all(|&point| distance_to_segment(point, start, end) < 0.1), "{side} of {node_count}");
    }
}

fn small_clusters_on_each_screen() -> impl Iterator<Item = (&'static str, StageArea, u8)> {
    SCREENS.into_iter().flat_map(|(screen, width, height, rem)| {
        [3, 5].map(|node_count| (screen, StageArea { width, height, rem, has_client: true }, node_count))
    })
}

#[test]
fn a_message_that_the_partition_stops_has_its_cross_on_the_wall() {
    for (screen, area, node_count) in small_clusters_on_each_screen() {
        let mut sandbox = Sandbox::unstarted(Family::Classic, node_count);
        sandbox.click("Partition, 1, Split, Force timeout, 1");
        let page = &sandbox.visit.page;
        let scene = page.scene.as_ref().unwrap();
        let layout = SceneLayout::new(scene, &area, &[]);
        let details = message_details(page, None);
        let arrows = Arrows::new(scene, &layout, &details, sandbox.session().playhead_us(), &Arrows::default());
        let wall = layout.visible_cuts();
        assert_eq!(arrows.arrows.len(), usize::from(node_count - 1));
        for cross in arrows.arrows.iter().map(|arrow| arrow.mark_position(1.0)) {
            let pieces = wall.iter().flat_map(|line| line.array_windows());
            let gap = pieces.map(|&[from, to]| distance_to_segment(cross, from, to)).fold(f64::INFINITY, f64::min);
            assert!(gap <= layout.mark_radius(), "{gap} px with {node_count} nodes, {screen}");
        }
    }
}

#[test]
fn a_vote_that_a_callout_states_has_no_label() {
    let area = StageArea { width: 660.0, height: 496.0, rem: 16.0, has_client: true };
    let count = |sandbox: &Sandbox, kind| sandbox.parts(&area).iter().filter(|part| part.kind == kind).count();
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.click("Force timeout, 1");
    assert_eq!([count(&sandbox, "callout"), count(&sandbox, "label")], [0, 1]);
    sandbox.click("Step");
    assert_eq!(sandbox.visit.page.callout.as_ref().unwrap().result, "Node 1 gets my vote.");
    assert_eq!([count(&sandbox, "callout"), count(&sandbox, "label")], [1, 0]);
}

#[test]
fn a_client_that_is_cut_off_with_the_leader_keeps_its_receipt_except_on_a_phone() {
    for (screen, area, node_count) in small_clusters_on_each_screen() {
        let mut sandbox = Sandbox::of_size(Family::Classic, node_count);
        sandbox.click("Partition, 1, Split, Write");
        let parts = sandbox.parts(&area);
        let has_receipt = parts.iter().any(|part| part.kind == "receipt" && !part.shapes.is_empty());
        assert!(has_receipt || screen.starts_with("phone"), "{node_count} nodes, {screen}");
    }
}
