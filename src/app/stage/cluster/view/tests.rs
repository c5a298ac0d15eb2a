//! Checks the geometry of the cluster view on the areas that the page gives it.

use super::arrows::{Arrows, MessageDetails};
use super::badges::Badges;
use super::ballot::Ballot;
use super::layout::SceneLayout;
use super::placement::{Point, StageArea, distance};
use super::scene::{Scene, scene};
use crate::raft::{Family, ReplicaId, ReplicaSet, Voters};
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;
use crate::sim::{Command, Groups, client_id};
use std::rc::Rc;

/// Laptop with and without logs, Protocol, large screen, phone with few and many rows, figure.
const AREAS: [Point; 8] = [
    (508.0, 488.0),
    (1016.0, 488.0),
    (415.0, 488.0),
    (740.0, 880.0),
    (390.0, 235.0),
    (390.0, 190.0),
    (340.0, 290.0),
    (320.0, 170.0),
];
/// The sandbox on a laptop.
const SANDBOX: Point = (660.0, 496.0);

fn ground((width, height): Point) -> StageArea {
    StageArea { width, height, rem: 16.0, has_client: true }
}

fn elected(family: Family, replicas: u8) -> Session {
    let mut session = Session::from_run(Run::of(family).resized(replicas)).unwrap();
    while session.leader().is_none() {
        assert!(session.step());
    }
    session
}

fn places(scene: &Scene, layout: &SceneLayout) -> Vec<(ReplicaId, Point, f64)> {
    let mut all: Vec<_> = scene
        .nodes
        .iter()
        .zip(&layout.positions)
        .map(|(node, position)| (node.id, position.centre, position.radius))
        .collect();
    all.sort_by_key(|&(id, ..)| id);
    all
}

#[test]
fn the_ring_is_round_and_its_nodes_have_the_size_of_the_design() {
    for (replicas, least) in [(3, 50.0), (5, 40.0), (9, 28.0), (25, 16.0)] {
        let layout = SceneLayout::new(&scene(&elected(Family::Classic, replicas)), &ground(SANDBOX), &[]);
        let from_centre = |index: usize| distance(layout.positions[index].centre, layout.client.unwrap());
        assert!((0..replicas.into()).all(|index| (from_centre(index) - from_centre(0)).abs() < 0.01), "{replicas}");
        assert!(layout.radius >= least, "{replicas} nodes: {}", layout.radius);
    }
}

#[test]
fn no_arrow_passes_through_a_third_node() {
    // The lowest areas are those of lessons on a phone, which have at most seven nodes.
    let cases = (3..=9).flat_map(|replicas| AREAS.map(|area| (replicas, area)));
    for (replicas, area) in sample(cases.filter(|&(replicas, (_, height))| replicas <= 7 || height > 200.0)) {
        let mut scene = scene(&elected(Family::Classic, replicas));
        let (layout, template) = (SceneLayout::new(&scene, &ground(area), &[]), (*scene.flights[0]).clone());
        let ends = || (0..replicas).map(ReplicaId).chain([client_id(0)]);
        let links = ends().flat_map(|from| ends().map(move |to| (from, to))).filter(|(from, to)| from != to);
        let flights = links.flat_map(|(from, to)| (0..3).map(move |number| (from, to, number)));
        scene.flights = flights
            .map(|(from, to, number)| Rc::new(super::messages::Flight { from, to, number, ..template.clone() }))
            .collect();
        let arrows = Arrows::new(&scene, &layout, &MessageDetails::default(), 0, &Arrows::default());
        assert_eq!(arrows.arrows.len(), scene.flights.len(), "{replicas} nodes in {area:?}");
        for arrow in &arrows.arrows {
            let (from, to) = (arrow.flight.from, arrow.flight.to);
            for (id, at, radius) in places(&scene, &layout).into_iter().filter(|&(id, ..)| id != from && id != to) {
                let is_clear =
                    (0..=100).all(|step| distance(arrow.route.point_at(f64::from(step) / 100.0), at) > radius);
                assert!(is_clear, "{replicas} nodes in {area:?}: {from}→{to} #{} crosses {id}", arrow.flight.number);
            }
        }
    }
}

#[test]
fn every_partition_leaves_the_nodes_in_place_and_blocks_exactly_its_links() {
    for (replicas, area) in (2..=7).flat_map(|replicas| [AREAS[0], AREAS[5]].map(|area| (replicas, area))) {
        let whole = elected(Family::Classic, replicas);
        let before = places(&scene(&whole), &SceneLayout::new(&scene(&whole), &ground(area), &[]));
        let sides: u32 = if replicas > 5 { 2 } else { 3 };
        for code in 1..sides.pow(replicas.into()) {
            let side = |node: usize| u8::try_from(code / sides.pow(u32::try_from(node).unwrap()) % sides).unwrap();
            let mut groups = Groups::default();
            (0..replicas).for_each(|node| groups.put(ReplicaId(node), side(node.into())));
            let mut session = whole.clone();
            session.act(Command::Partition { groups }).unwrap();
            let scene = scene(&session);
            let (layout, context) =
                (SceneLayout::new(&scene, &ground(area), &[]), format!("{replicas} nodes in {area:?}, sides {code}"));
            assert_eq!(places(&scene, &layout), before, "{context}");
            for (one, position) in layout.positions.iter().enumerate() {
                let crossings = |to: Point| layout.partition_lines.crossings(position.centre, to).count();
                assert_eq!(crossings(layout.client.unwrap()) == 0, side(one) == 0, "{context}: client and {one}");
                for other in 0..one {
                    let is_together = side(one) == side(other);
                    assert!(
                        is_together || crossings(layout.positions[other].centre) > 0,
                        "{context}: {one} and {other}"
                    );
                    match layout.side_letter(one) {
                        Some(letter) => assert_eq!(layout.side_letter(other) == Some(letter), is_together, "{context}"),
                        None => {
                            assert!(!is_together || crossings(layout.positions[other].centre) % 2 == 0, "{context}");
                        }
                    }
                }
            }
        }
    }
}

#[test]
fn a_ballot_has_a_row_for_each_voter_set_and_counts_in_a_large_cluster() {
    let texts = |replicas, voters: Voters| {
        let scene = scene(&Session::from_run(Run::of(Family::Classic).resized(replicas)).unwrap());
        let ballot = Ballot { voters, granted: ReplicaSet::first(2), rejected: ReplicaSet::only(ReplicaId(2)) };
        let scene = scene.with_badges(|_| Badges { ballot: Some(ballot), ..Badges::default() });
        let node = SceneLayout::new(&scene, &ground(AREAS[0]), &[]).nodes.remove(0);
        node.notes.into_iter().map(|(note, _)| note.text).collect::<Vec<_>>().join(" ")
    };
    let new_voters = ReplicaSet::first(5).without(ReplicaSet::first(2));
    assert_eq!(texts(5, Voters::joint(ReplicaSet::first(3), new_voters)), "old 1 2 3 new 3 4 5");
    assert_eq!(texts(25, Voters::new(ReplicaSet::first(25))), "2✓ 1✗");
}

#[test]
fn a_node_keeps_its_position_when_it_stops_being_a_voter() {
    let mut scene = scene(&elected(Family::KRaft, 5));
    let before = places(&scene, &SceneLayout::new(&scene, &ground(AREAS[0]), &[]));
    scene.nodes[1..].rotate_left(1);
    scene.observers = 1;
    assert_eq!(places(&scene, &SceneLayout::new(&scene, &ground(AREAS[0]), &[])), before);
}
