//! *Why?* on a page without a browser.

use super::Storage;
use crate::app::common::view::message_filter::Spacing;
use crate::app::panels::sequence::view::geometry::{Diagram, MARKER_RADIUS};
use crate::app::panels::why::model::WhyMsg;
use crate::app::panels::why::view::diagram::diagram;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::stage::cluster::view::arrows::Route;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::cause::Topic;
use crate::raft::Family;
use crate::report::why::focus::inquire;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::Command;

/// Node 1 loses its disk, and is then elected without a committed write.
const LOST_WRITE: &str =
    "1.AAEDAQAAAwECBQYeARQBAQEGwI23AQDAhD0AAAAGAAIADAMAAQEAAwAAAQABAQEBAgAAAAAGwmVhC3YjCEcA5PKNAwGA2on-AgzI2q0A";

fn open(why: Option<&str>) -> Page {
    let mut page = Page::new(LOST_WRITE, &mut Storage::default());
    page.restore_view(true, |name| why.filter(|_| name == "why").map(str::to_owned));
    send(&mut page, Effect::Playback(PlaybackMsg::GoToStep(71)));
    page
}

fn send(page: &mut Page, msg: impl Into<PageMsg>) {
    page.handle(msg.into(), 0, &mut Storage::default());
}

fn session(page: &Page) -> &Session {
    page.session().expect("a run is open")
}

#[test]
fn an_explanation_stays_while_its_events_are_visited_and_its_link_restores_it() {
    let mut page = open(None);
    send(&mut page, PageMsg::Why(WhyMsg::Open));
    send(&mut page, PageMsg::Why(WhyMsg::Ask(Topic::Commit)));
    let chain = page.explanation().unwrap().investigation.chain.clone();
    send(&mut page, Effect::Playback(PlaybackMsg::GoToStep(chain.links[0].step)));
    assert_eq!(
        (session(&page).position(), &page.explanation().unwrap().investigation.chain),
        (chain.links[0].step, &chain)
    );
    assert_eq!(page.why_parameter().as_deref(), Some("commit-71-stay"));
    assert_eq!(open(Some("commit-71")).explanation().unwrap().investigation.chain, chain);
    for text in ["", "commit", "nonsense-71", "commit--1"] {
        assert!(open(Some(text)).explanation().is_none(), "{text}");
    }
}

#[test]
fn the_replay_without_a_cause_is_a_safe_branch() {
    let mut page = open(None);
    let original = session(&page).branch();
    send(&mut page, PageMsg::Why(WhyMsg::Open));
    assert!(
        page.is_testing_causes()
            && page.explanation().unwrap().investigation.chain.links.iter().all(|link| !link.is_cause)
    );
    while page.is_testing_causes() {
        send(&mut page, PageMsg::Why(WhyMsg::Continue));
    }
    send(&mut page, PageMsg::Why(WhyMsg::Replay(0)));
    assert!(page.explanation().is_none() && session(&page).branch() != original);
    let mut replay = session(&page).clone();
    while replay.has_future() && replay.step() {}
    assert!(replay.position() > 71 && replay.sim().violations().is_empty() && !replay.sim().has_lost_a_disk());
}

fn failover(seed: u64) -> Session {
    let mut session =
        Session::from_run(Run::of(Family::ALL[usize::from(seed < 20)]).resized(5).at_start(seed)).unwrap();
    while session.leader().is_none() && session.step() {}
    session.act(Command::Crash { replica: session.leader().unwrap().0, keep_unflushed: true }).unwrap();
    while session.leader().is_none() && session.step() {}
    session
}

#[test]
fn the_verdict_does_not_depend_on_the_size_of_the_slices() {
    let mut sliced = inquire(&failover(0)).investigate(Topic::Leader).unwrap();
    let (whole, mut slices) = (sliced.clone().finish().chain, 0);
    while !sliced.is_finished() {
        sliced.advance(7);
        slices += 1;
    }
    assert!(whole.blame.is_some() && slices > 100);
    assert_eq!(sliced.chain, whole);
}

#[test]
fn no_arrow_passes_through_an_event_of_another_node() {
    let mut avoided = 0;
    for seed in 0..40 {
        let session = failover(seed);
        let (sequence, markers) = diagram(&session, &inquire(&session).investigate(Topic::Leader).unwrap().chain, 0);
        for size in [(340.0, 260.0), (820.0, 440.0), (1_350.0, 850.0)] {
            let layout = Diagram::new(&sequence, &markers, Spacing::ByEvent, size, 16.0);
            for (message, (route, _)) in sequence.messages.iter().zip(&layout.arrows) {
                let (own, radius) = ([Some(message.id.0), Some(message.id.1)], MARKER_RADIUS * layout.font_size);
                for (_, &centre) in
                    markers.iter().zip(&layout.markers).filter(|(marker, _)| !own.contains(&marker.node))
                {
                    assert!(route.distance(centre) > radius + 2.0, "seed {seed}, {size:?}: {}", message.description);
                    avoided += usize::from(Route::straight(route.from, route.to).distance(centre) < radius);
                }
            }
        }
    }
    assert!(avoided > 0, "no straight arrow would have met an event");
}
