use crate::protocol_view::runs::{bulk, cluster, random_schedules, time_out};
use crate::seeds::is_quick;
use raftwerk::page::protocol::{Bulk, Scope};
use raftwerk::raft::{Family, RoleKind};
use raftwerk::session::Session;
use raftwerk::view::arrows::{Arrow, Arrows, Label};
use raftwerk::view::layout::SceneLayout;
use raftwerk::view::place::{Point, StageArea};
use raftwerk::view::scene::scene;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

fn floor(session: &Session, width: f64, height: f64) -> SceneLayout {
    SceneLayout::of(&scene(session), &StageArea { width, height, rem: 16.0, has_nav: false, has_client: true })
}

fn distance(a: Point, b: Point) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

/// A grid of points on an arrow's label.
fn label_points(arrow: &Arrow) -> impl Iterator<Item = Point> {
    let (rect, (sine, cosine)) = (arrow.label.as_ref().unwrap().rect, arrow.label_angle().to_radians().sin_cos());
    (-10..=10)
        .flat_map(move |step| {
            [-1.0, 0.0, 1.0].map(|side| (rect.half_size.0 * f64::from(step) / 10.0, rect.half_size.1 * side))
        })
        .map(move |(x, y)| (rect.centre.0 + x * cosine - y * sine, rect.centre.1 + x * sine + y * cosine))
}

fn covers(arrow: &Arrow, at: Point) -> bool {
    let (rect, (sine, cosine)) = (arrow.label.as_ref().unwrap().rect, arrow.label_angle().to_radians().sin_cos());
    let (x, y) = (at.0 - rect.centre.0, at.1 - rect.centre.1);
    (x * cosine + y * sine).abs() < rect.half_size.0 && (y * cosine - x * sine).abs() < rect.half_size.1
}

#[test]
fn a_label_stays_on_the_drawn_part_of_its_arrow() {
    let (mut floors, mut previous, mut labels) = (BTreeMap::new(), Arrows::default(), 0);
    let mut flickers = 0;
    random_schedules(|session, context| {
        if context.ends_with("action 0") {
            previous = Arrows::default();
        }
        let layout = floors.entry(session.sim().replicas()).or_insert_with(|| floor(session, 390.0, 300.0));
        let arrows = Arrows::new(&scene(session), layout, session.playhead_us(), &previous);
        let hides_arrow = |label: &Label| {
            arrows
                .arrows
                .iter()
                .any(|it| label.rect.distance(it.route.point_at(it.progress(session.playhead_us()))) < 1.0)
        };
        for (arrow, label) in arrows.arrows.iter().filter_map(|arrow| Some((arrow, arrow.label.as_ref()?))) {
            let before = previous.arrows.iter().find(|it| it.key() == arrow.key()).and_then(|it| it.label.as_ref());
            if let Some(before) = before.filter(|old| old.title.split(" ×").next() == label.title.split(" ×").next())
            {
                flickers +=
                    usize::from(before.title == label.title && before.rect != label.rect && !hides_arrow(before));
            } else {
                let drawn = (0..=50)
                    .map(|step| arrow.route.point_at(arrow.progress(session.playhead_us()) * f64::from(step) / 50.0));
                let gap = drawn.map(|at| label.rect.distance(at)).fold(f64::INFINITY, f64::min);
                // Entries travel between an arrow and its label.
                assert!(gap < if label.entry_terms.is_empty() { 16.0 } else { 38.0 }, "{context}: {gap}");
                labels += 1;
            }
        }
        for (old, new) in previous
            .arrows
            .iter()
            .filter_map(|old| Some((old, arrows.arrows.iter().find(|it| it.flight == old.flight)?)))
        {
            // A routine Fetch gives up its label when an election starts.
            let sim = session.sim();
            let asks_for_votes = |id| {
                sim.replica(id)
                    .and(sim.status(id))
                    .is_some_and(|it| matches!(it.role, RoleKind::Candidate | RoleKind::Prospective))
            };
            let gives_way = new.flight.says.starts_with("Fetch") && sim.ids().any(asks_for_votes);
            flickers +=
                usize::from(!gives_way && old.label.as_ref().is_some_and(|it| !hides_arrow(it)) && new.label.is_none());
        }
        previous = arrows;
    });
    assert!(is_quick() || labels > 1_000, "{labels}");
    // Otherwise a label is displaced only if the client appears on it, or its arrow becomes shorter.
    assert!(is_quick() || flickers * 100 < labels, "{flickers} of {labels}");
}

fn assert_apart(arrows: &Arrows, layout: &SceneLayout, context: &str) {
    for (index, arrow) in arrows.arrows.iter().enumerate() {
        for other in &arrows.arrows[..index] {
            let (one, two) = (&arrow.flight, &other.flight);
            if [(two.from, two.to), (two.to, two.from)].contains(&(one.from, one.to)) {
                let (a, b) = (arrow.route.point_at(0.5), other.route.point_at(0.5));
                assert!((a.0 - b.0).hypot(a.1 - b.1) > 7.0, "{context}: two arrows share a line");
            }
            if let (Some(a), Some(b)) = (&arrow.label, &other.label) {
                let is_apart = !label_points(arrow).any(|at| covers(other, at))
                    && !label_points(other).any(|at| covers(arrow, at));
                assert!(is_apart, "{context}: {a:?} covers {b:?}");
            }
        }
        if arrow.label.is_some() {
            assert!(
                label_points(arrow)
                    .all(|at| layout.spots.iter().all(|position| distance(at, position.at) > position.radius)),
                "{context}"
            );
        }
    }
}

#[test]
fn arrows_equal_the_messages_in_flight() {
    let (mut floors, mut arrows, mut counted) = (BTreeMap::new(), Arrows::default(), 0);
    random_schedules(|session, context| {
        let layout = floors.entry(session.sim().replicas()).or_insert_with(|| floor(session, 514.0, 514.0));
        let scene = scene(session);
        arrows = Arrows::new(&scene, layout, session.playhead_us(), &arrows);
        let mut flights: Vec<_> =
            session.sim().flights().map(|(it, _)| (it.from, it.to, it.number, it.is_copy)).collect();
        let drawn: Vec<_> = arrows.arrows.iter().filter_map(|arrow| arrow.flight.name).collect();
        for name in &drawn {
            flights.remove(flights.iter().position(|it| it == name).unwrap_or_else(|| panic!("{context}: {name:?}")));
        }
        for missing in &flights {
            assert_eq!(drawn.iter().filter(|it| (it.0, it.1) == (missing.0, missing.1)).count(), 3, "{context}");
        }
        let overflow: usize = arrows.overflow_counts.iter().map(|(_, count)| count).sum();
        assert_eq!(arrows.arrows.len() + overflow, scene.flights.len(), "{context}");
        assert!(overflow >= flights.len(), "{context}");
        counted += flights.len();
        for arrow in &arrows.arrows {
            let Some((_, count)) = arrow.label.as_ref().and_then(|label| label.title.split_once('×')) else {
                continue;
            };
            let origin = |Arrow { flight, .. }: &Arrow| {
                let fate = (flight.lost.is_some(), flight.held.is_some(), flight.is_touched);
                (flight.from, flight.flight_us.0, flight.says.clone(), fate)
            };
            let copies = arrows.arrows.iter().filter(|other| origin(other) == origin(arrow)).count();
            assert_eq!(count, copies.to_string(), "{context}");
        }
        assert!(arrows.arrows.iter().all(|arrow| arrow.progress(session.playhead_us()) > 0.3), "{context}");
        assert_apart(&arrows, layout, context);
    });
    assert!(is_quick() || counted > 0, "some link was full");
}

#[test]
fn any_two_candidates_of_five_have_a_label_for_each_broadcast_and_response() {
    for (one, other) in (1..=5).flat_map(|one| (1..one).map(move |other| (one, other))) {
        let mut session = cluster(Family::PAPER, 5);
        time_out(&mut session, one);
        time_out(&mut session, other);
        for phase in ["requests", "replies"] {
            for (width, height) in [(514.0, 514.0), (936.0, 632.0), (390.0, 351.0), (640.0, 372.0)] {
                let (layout, context) =
                    (floor(&session, width, height), format!("{phase} of {one} and {other} at {width}"));
                let arrows = Arrows::new(&scene(&session), &layout, 0, &Arrows::default());
                let is_named = |arrow: &&Rc<Arrow>| {
                    let (from, to) = (arrow.flight.from, arrow.flight.to);
                    arrow.label.as_ref().is_some_and(|Label { title, mark: detail, .. }| match phase {
                        "requests" => title.contains(&format!("for {from}")) && title.ends_with("×4"),
                        // A low picture may have space only for the mark.
                        _ => {
                            !detail.is_empty()
                                && (title.ends_with(&format!("for {to}")) || height < 400.0 && title.is_empty())
                        }
                    })
                };
                let named = arrows.arrows.iter().filter(is_named);
                let groups: BTreeSet<_> =
                    named.map(|it| (it.flight.from, (phase == "replies").then_some(it.flight.to))).collect();
                assert_eq!(groups.len(), if phase == "requests" { 2 } else { 8 }, "{context}");
                assert_apart(&arrows, &layout, &context);
                for selected in &arrows.arrows {
                    let arrows =
                        arrows.labelled_arrows(&scene(&session), &layout, &|arrow| arrow.key() == selected.key());
                    assert!(arrows.iter().any(|arrow| arrow.key() == selected.key()), "{context}");
                }
            }
            bulk(&mut session, Bulk::Deliver(Scope::All));
        }
    }
}

#[test]
fn kraft_replies_name_the_pre_vote_and_the_error() {
    let mut session = cluster(Family::KAFKA, 3);
    time_out(&mut session, 1);
    bulk(&mut session, Bulk::Deliver(Scope::All));
    let labels: Vec<String> = scene(&session).flights.iter().map(|flight| flight.says.clone()).collect();
    for expected in ["PreVote e0\n✓ granted", "Fetch e0\n✗ NOT_LEADER_OR_FOLLOWER"] {
        assert!(labels.iter().any(|label| label == expected), "{labels:?}");
    }
}
