use crate::app::common::model::test_storage::Storage;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use crate::app::shell::model::tests::Visit;
use crate::app::shell::model::tests::protocol_view::runs::{bulk, cluster, time_out};
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::bulk::Bulk;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::raft::{Family, ReplicaId};

fn open(query: &str, fragment: &str) -> Visit {
    let mut visit = Visit::new(fragment);
    let pairs = || query.split(['?', '&']).filter_map(|pair| pair.split_once('='));
    let parameter = |name: &str| pairs().find(|pair| pair.0 == name).map(|pair| pair.1.to_owned());
    visit.page.restore_view(!fragment.is_empty(), parameter);
    visit
}

#[test]
fn a_link_restores_the_view_and_any_selection() {
    let mut start = open("?view=protocol", "");
    start.send(Effect::Act(ClusterAction::TimeOut(ReplicaId(0))));
    start.send(PageMsg::BulkAction(Bulk::DeliverUntilIdle));
    start.send(Effect::Act(ClusterAction::WriteHere(ReplicaId(0))));
    start.send(Effect::Act(ClusterAction::Write));
    start.send(Effect::Protocol(ProtocolMsg::Show(Pane::Modes)));
    let messages =
        start.page.scene.iter().flat_map(|scene| &scene.flights).filter_map(|it| it.name).map(Selected::Message);
    for selected in messages.chain([
        Selected::Node(ReplicaId(4)),
        Selected::Entry(0),
        Selected::Link(ReplicaId(1), ReplicaId(2)),
        Selected::Client(0),
    ]) {
        for select in [Effect::View(ViewMsg::Select(Some(selected))), Effect::Toggle(Overlay::Details(selected))] {
            let mut visit = Visit { page: start.page.clone(), browser: Storage::default() };
            visit.send(select);
            let screen = |visit: &Visit| {
                let (view_state, panels) = (&visit.page.view_state, format!("{:?}", visit.all_panels()));
                (view_state.selected, view_state.overlay(), panels, visit.page.source().narration())
            };
            let sent = screen(&visit);
            visit.send(Effect::Toggle(Overlay::Share));
            let link = visit.page.sharing().unwrap().route.to_url("");
            let (query, fragment) = link.split_once('#').unwrap();
            let copy = open(query, fragment);
            assert_eq!(screen(&copy), sent);
        }
    }
}

#[test]
fn a_selection_that_does_not_exist_is_ignored() {
    for text in ["", "node-0", "node-6", "node-300-details", "message-1-2-9", "entry-0", "client-256", "link-1-99", "-"]
    {
        let visit = open(&format!("?view=protocol&tab=nonsense&select={text}"), "");
        assert_eq!((visit.page.protocol_view.selected(), visit.page.protocol_view.pane), (None, Pane::Next), "{text}");
    }
}

#[test]
fn a_key_press_is_one_event_even_among_heartbeats() {
    let mut visit = open("?view=protocol", "");
    for position in 1..60 {
        let msg = shortcut(&visit.page, Shortcut::Page(true)).unwrap();
        visit.send(msg);
        assert_eq!((visit.page.session().unwrap().position(), visit.page.is_moving()), (position, false));
    }
}

#[test]
fn a_video_returns_to_where_it_started() {
    let mut visit = open("", "");
    visit.send(PageMsg::StartRecording(1, 3));
    while visit.page.is_moving() {
        visit.send(PageMsg::Tick(100.0));
    }
    assert_eq!((visit.session().position(), visit.page.recording.is_active), (3, true));
    visit.send(PageMsg::StopRecording);
    assert!(!visit.page.recording.is_active);
    visit.send(PageMsg::RecordingFinished);
    assert_eq!(visit.page.session().unwrap().position(), 0);
}

#[test]
fn delivering_until_idle_completes_an_election_and_is_undone_at_once() {
    for (family, nodes) in [(Family::Classic, 3), (Family::KRaft, 3), (Family::Classic, 25), (Family::KRaft, 25)] {
        let mut session = cluster(family, nodes);
        time_out(&mut session, 2);
        bulk(&mut session, Bulk::DeliverUntilIdle);
        assert_eq!(session.leader(), Some((ReplicaId(1), 1)));
        session.undo().unwrap();
        assert_eq!(session.position(), 1);
    }
}
