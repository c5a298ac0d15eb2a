use crate::app::shell::model::tests::protocol_view::runs::{bulk, cluster, random_schedules, time_out};
use crate::app::stage::cluster::view::arrows::{Arrows, MarkKind, MessageDetails};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::raft::{Family, Verdict};
use crate::seeds::is_quick;
use crate::session::Session;
use std::collections::{BTreeMap, BTreeSet};

fn floor(session: &Session, width: f64, height: f64) -> SceneLayout {
    SceneLayout::new(&scene(session), &StageArea { width, height, rem: 16.0, has_client: true }, &[])
}

#[test]
fn a_mark_agrees_with_the_message_in_the_simulator() {
    let mut kinds = BTreeSet::new();
    random_schedules(|session, context| {
        let arrows = Arrows::new(
            &scene(session),
            &floor(session, 690.0, 500.0),
            &MessageDetails::default(),
            session.playhead_us(),
            &Arrows::default(),
        );
        for arrow in &arrows.arrows {
            let flight = session
                .sim()
                .flights()
                .find(|(key, _)| arrow.flight.name == Some((key.from, key.to, key.number, key.is_copy)));
            let allowed = match flight.map(|(_, flight)| flight.message.summary().verdict) {
                None => &[MarkKind::Lost][..],
                Some(Verdict::Request) => &[MarkKind::Request, MarkKind::Heartbeat, MarkKind::Entries],
                Some(Verdict::Refused) => &[MarkKind::No],
                Some(_) => &[MarkKind::Yes, MarkKind::Entries],
            };
            assert!(
                arrow.mark.kind.map_or(arrow.flight.is_routine, |kind| allowed.contains(&kind)),
                "{context}: {arrow:?}"
            );
            kinds.extend(arrow.mark.kind);
        }
    });
    assert!(is_quick() || kinds.len() == 6, "{kinds:?}");
}

fn assert_apart(arrows: &Arrows, context: &str) {
    for (index, arrow) in arrows.arrows.iter().enumerate() {
        for other in &arrows.arrows[..index] {
            let (one, two) = (&arrow.flight, &other.flight);
            if [(two.from, two.to), (two.to, two.from)].contains(&(one.from, one.to)) {
                let (a, b) = (arrow.route.point_at(0.5), other.route.point_at(0.5));
                assert!((a.0 - b.0).hypot(a.1 - b.1) > 7.0, "{context}: two arrows share a line");
            }
        }
    }
}

#[test]
fn arrows_equal_the_messages_in_flight() {
    let (mut floors, mut arrows, mut counted) = (BTreeMap::new(), Arrows::default(), 0);
    random_schedules(|session, context| {
        let layout = floors.entry(session.sim().replicas()).or_insert_with(|| floor(session, 514.0, 514.0));
        let scene = scene(session);
        arrows = Arrows::new(&scene, layout, &MessageDetails::default(), session.playhead_us(), &arrows);
        let mut flights: Vec<_> =
            session.sim().flights().map(|(it, _)| (it.from, it.to, it.number, it.is_copy)).collect();
        flights.retain(|(from, to, ..)| from != to);
        let drawn: Vec<_> = arrows.arrows.iter().filter_map(|arrow| arrow.flight.name).collect();
        for name in &drawn {
            flights.remove(flights.iter().position(|it| it == name).unwrap_or_else(|| panic!("{context}: {name:?}")));
        }
        for missing in &flights {
            assert_eq!(drawn.iter().filter(|it| (it.0, it.1) == (missing.0, missing.1)).count(), 3, "{context}");
        }
        let overflow = arrows.unplaced_count;
        assert_eq!(
            arrows.arrows.len() + overflow,
            scene.flights.iter().filter(|it| it.from != it.to).count(),
            "{context}"
        );
        assert!(overflow >= flights.len(), "{context}");
        counted += flights.len();
        assert!(arrows.arrows.iter().all(|arrow| arrow.progress(session.playhead_us()) > 0.3), "{context}");
        assert_apart(&arrows, context);
    });
    assert!(is_quick() || counted > 0, "some link was full");
}

#[test]
fn kraft_replies_name_the_pre_vote_and_the_error() {
    let mut session = cluster(Family::KRaft, 3);
    time_out(&mut session, 1);
    bulk(&mut session, Bulk::Deliver(Scope::All));
    let labels: Vec<String> = scene(&session)
        .flights
        .iter()
        .map(|flight| format!("{} {}", flight.text.name, flight.text.summary()))
        .collect();
    for expected in ["PreVote ✓ granted", "Fetch ✗ NOT_LEADER_OR_FOLLOWER"] {
        assert!(labels.iter().any(|label| label == expected), "{labels:?}");
    }
}
