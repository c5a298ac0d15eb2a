//! Checks the notes, the marks and the words during contested elections, writes and partitions.

use super::arrows::labels::Attention;
use super::arrows::{Arrows, MessageDetails};
use super::badges::Badges;
use super::carried_entries::entries_by_message;
use super::key::{Key, Symbol};
use super::layout::SceneLayout;
use super::messages::MessageStyle;
use super::placement::{Rect, StageArea};
use super::scene::{Scene, scene};
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::sample;
use crate::session::Session;
use crate::sim::{Command, Groups};
use std::rc::Rc;

const fn area(width: f64, height: f64, rem: f64) -> StageArea {
    StageArea { width, height, rem, has_client: true }
}

const SANDBOX: StageArea = area(660.0, 496.0, 16.0);
/// Also a lesson, Protocol, a projector, and phones with and without a table.
const AREAS: [StageArea; 7] = [
    SANDBOX,
    area(501.0, 496.0, 16.0),
    area(423.0, 496.0, 16.0),
    area(535.0, 583.0, 21.4),
    area(390.0, 250.0, 16.0),
    area(360.0, 241.0, 16.0),
    area(390.0, 368.0, 16.0),
];

fn contested(family: Family, nodes: u8, rivals: [u8; 2]) -> Session {
    let mut session = Session::from_run(Run::of(family).resized(nodes)).unwrap();
    for id in rivals.map(ReplicaId) {
        session.act(Command::RunNow { event: session.sim().campaign(id).unwrap() }).unwrap();
    }
    session
}

fn draw(session: &Session, area: &StageArea, attention: Attention) -> (Scene, SceneLayout, Arrows) {
    let scene = scene(session).with_badges(|id| Badges::of(session, id, true));
    let layout = SceneLayout::new(&scene, area, &[]);
    let details = MessageDetails { entries: entries_by_message(session), attention, is_playing: false };
    let arrows = Arrows::new(&scene, &layout, &details, session.playhead_us(), &Arrows::default());
    (scene, layout, arrows)
}

fn for_each_moment(sizes: &[u8], mut check: impl FnMut(&Session, &str)) {
    let rivals = |nodes| (0..nodes).flat_map(move |one| [1, 2].map(|step| (nodes, [one, (one + step) % nodes])));
    let cases = Family::ALL
        .into_iter()
        .flat_map(|family| sizes.iter().copied().flat_map(rivals).map(move |case| (family, case)));
    for (family, (nodes, rivals)) in sample(cases) {
        let mut session = contested(family, nodes, rivals);
        for turn in 0..160 {
            match session.leader() {
                Some((replica, _)) if turn % 30 == 0 => {
                    drop(session.act(Command::Append { replica, key: 0, value: 1, count: 1 }));
                }
                Some((leader, _)) if turn == 110 => {
                    let mut groups = Groups::default();
                    groups.put(leader, 1);
                    session.act(Command::Partition { groups }).unwrap();
                }
                _ => assert!(session.step()),
            }
            if turn % 4 == rivals[0] % 4 {
                check(&session, &format!("{family:?}, {rivals:?} of {nodes}, turn {turn}"));
            }
        }
    }
}

/// The part of a note that its letters or its circle can cover.
fn ink(rect: Rect) -> Rect {
    Rect { half_size: (rect.half_size.0 - 2.0, rect.half_size.1 - 2.0), ..rect }
}

#[test]
fn notes_are_inside_the_picture_and_clear_of_nodes_arrows_and_each_other() {
    let mut faults = std::collections::BTreeMap::new();
    for_each_moment(&[3, 4, 5, 7, 9], |session, context| {
        for area in &AREAS {
            let (_, layout, arrows) = draw(session, area, Attention::default());
            let notes: Vec<_> = layout.nodes.iter().flat_map(|node| &node.notes).collect();
            for (index, (note, rect)) in notes.iter().enumerate() {
                let rect = ink(*rect);
                let is_crossed = arrows.arrows.iter().any(|arrow| arrow.route.crosses(rect, 1.0));
                let checks = [
                    ("cut", rect.moved_inside(layout.picture_size) != rect),
                    (
                        "on a node",
                        layout.positions.iter().any(|node| rect.distance(node.centre) < node.measures.timer_radius),
                    ),
                    ("on a note", notes[..index].iter().any(|(_, other)| ink(*other).overlaps(&rect))),
                    ("crossed", layout.nodes.len() <= 5 && is_crossed),
                ];
                for (fault, _) in checks.into_iter().filter(|&(_, is_found)| is_found) {
                    let kind = format!("{fault}, {} nodes in {}x{}", layout.nodes.len(), area.width, area.height);
                    faults.entry(kind).or_insert_with(|| format!("{} at {:.0?}: {context}", note.text, rect.centre));
                }
            }
        }
    });
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn one_message_has_words_and_the_key_explains_every_mark() {
    let (mut pictures, mut labelled) = (0, [0; AREAS.len()]);
    for_each_moment(&[3, 5], |session, context| {
        for (area, labelled) in AREAS.iter().zip(&mut labelled) {
            let (scene, _, arrows) = draw(session, area, Attention::default());
            // A second label may say why messages pass through the partition.
            let lines = arrows.arrows.iter().filter_map(|arrow| Some(arrow.label.as_ref()?.lines.join(" ")));
            let (remarks, names): (Vec<_>, Vec<_>) = lines.partition(|text| text == "sent before the partition");
            let labels = names.len();
            assert!(labels <= 1 && remarks.len() <= 1, "{context}");
            let is_just_sent =
                arrows.arrows.iter().any(|arrow| arrow.mark.kind.is_some() && arrow.flight.flight_us.0 == arrows.at_us);
            // A Fetch response has its words in its mark.
            let shows_records = arrows
                .arrows
                .iter()
                .any(|arrow| arrow.flight.style == MessageStyle::Response && !arrow.mark.text.is_empty());
            *labelled += usize::from(is_just_sent && (labels == 1 || shows_records));
            let key = Key::new(&scene, &arrows).items(false);
            let mut marks = arrows.arrows.iter().filter_map(|arrow| Symbol::of(arrow));
            pictures += usize::from(*area == SANDBOX && is_just_sent);
            assert!(marks.all(|mark| key.iter().any(|&(symbol, _)| symbol == mark)), "{context}");
        }
    });
    assert!(labelled[0] * 10 > pictures * 9, "{labelled:?} of {pictures}");
}

fn words(session: &Session, area: &StageArea, attention: Attention) -> Vec<String> {
    let (.., arrows) = draw(session, area, attention);
    let labels = arrows.arrows.iter().filter_map(|arrow| Some((arrow.flight.from, arrow.label.as_ref()?)));
    labels.map(|(from, label)| format!("{from}: {}", label.lines.join(" "))).collect()
}

#[test]
fn a_broadcast_is_named_once_and_any_chosen_message_gets_words() {
    let session = contested(Family::Classic, 5, [1, 3]);
    for (flight, area) in scene(&session).flights.iter().flat_map(|flight| AREAS.map(|area| (flight, area))) {
        let expected = [format!("{}: RequestVote", flight.from)];
        let as_latest = Attention { latest_messages: vec![flight.id()], ..Attention::default() };
        assert_eq!(words(&session, &SANDBOX, as_latest), expected);
        let as_chosen = Attention { chosen_messages: Vec::from_iter(flight.name), ..Attention::default() };
        assert_eq!(words(&session, &area, as_chosen), expected);
    }
}

#[test]
fn the_newest_quiet_message_gets_the_words_only_if_it_is_a_rejection() {
    let (mut scene, layout, _) = draw(&contested(Family::Classic, 3, [0, 1]), &SANDBOX, Attention::default());
    scene.flights.retain(|flight| flight.from == ReplicaId(0));
    for is_no in [false, true] {
        for (flight, is_quiet) in scene.flights.iter_mut().map(Rc::make_mut).zip([true, false]) {
            (flight.is_routine, flight.is_rejection, flight.entries) = (is_quiet, is_quiet && is_no, vec![1]);
            flight.flight_us.0 = u64::from(is_quiet);
        }
        let arrows = Arrows::new(&scene, &layout, &MessageDetails::default(), 1, &Arrows::default());
        assert_eq!(arrows.arrows.iter().find(|arrow| arrow.label.is_some()).unwrap().flight.is_routine, is_no);
    }
}

#[test]
fn a_fetch_response_that_shows_its_records_is_named_only_when_it_is_chosen() {
    let mut session = contested(Family::Classic.other(), 3, [0, 1]);
    while entries_by_message(&session).is_empty() {
        assert!(session.step());
    }
    let flights = scene(&session).flights;
    let response = flights.iter().find(|flight| !flight.entries.is_empty()).unwrap();
    let as_latest = Attention { latest_messages: vec![response.id()], ..Attention::default() };
    assert_eq!(words(&session, &SANDBOX, as_latest), Vec::<String>::new());
    let as_chosen = Attention { chosen_messages: Vec::from_iter(response.name), ..Attention::default() };
    assert!(words(&session, &SANDBOX, as_chosen)[0].contains("Fetch"));
}
