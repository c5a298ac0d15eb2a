use crate::environment::Storage;
use crate::protocol_view::runs::{bulk, cluster, time_out};
use raftwerk::page::acts::{ClusterAction, Selected};
use raftwerk::page::keys::Shortcut;
use raftwerk::page::look::{Panel, ViewMsg};
use raftwerk::page::protocol::{Bulk, Pane, ProtocolMsg};
use raftwerk::page::{Msg, Page};
use raftwerk::raft::{Family, ReplicaId};

fn open(query: &str, fragment: &str) -> Page {
    let mut page = Page::new(fragment, &mut Storage::default());
    let pairs = || query.split(['?', '&']).filter_map(|pair| pair.split_once('='));
    page.restore_view(!fragment.is_empty(), |name| pairs().find(|pair| pair.0 == name).map(|pair| pair.1.to_owned()));
    page
}

fn send(page: &mut Page, msg: Msg) {
    page.update(msg, 0, &mut Storage::default());
}

#[test]
fn a_link_restores_the_view_and_any_selection() {
    let mut start = open("?view=protocol", "");
    for msg in [
        Msg::Act(ClusterAction::TimeOut(ReplicaId(0))),
        Msg::Bulk(Bulk::DeliverUntilIdle),
        Msg::Act(ClusterAction::WriteHere(ReplicaId(0))),
        Msg::Act(ClusterAction::Write),
        Msg::Protocol(ProtocolMsg::Show(Pane::Modes)),
    ] {
        send(&mut start, msg);
    }
    let messages = start.scene.iter().flat_map(|scene| &scene.flights).filter_map(|it| it.name).map(Selected::Message);
    for selected in messages.chain([
        Selected::Node(ReplicaId(4)),
        Selected::Entry(0),
        Selected::Link(ReplicaId(1), ReplicaId(2)),
        Selected::Client(0),
    ]) {
        for select in [ViewMsg::Choose(Some(selected)), ViewMsg::Show(Panel::Details(selected))] {
            let mut page = start.clone();
            send(&mut page, Msg::Look(select));
            let screen =
                |page: &Page| (page.look.chosen, page.look.panel, page.panels(50.0).unwrap(), page.narration());
            let sent = screen(&page);
            send(&mut page, Msg::Look(ViewMsg::Show(Panel::Share)));
            let copy = open(&page.address_of_view(""), &page.session().unwrap().run().to_link());
            assert_eq!(screen(&copy), sent);
        }
    }
}

#[test]
fn a_selection_that_does_not_exist_is_ignored() {
    for text in ["", "node-0", "node-6", "node-300-details", "message-1-2-9", "entry-0", "client-256", "link-1-99", "-"]
    {
        let page = open(&format!("?view=protocol&tab=nonsense&select={text}"), "");
        assert_eq!((page.protocol_view.selected(), page.protocol_view.pane), (None, Pane::Next), "{text}");
    }
}

#[test]
fn a_key_press_is_one_event_even_among_heartbeats() {
    let mut page = open("?view=protocol", "");
    for position in 1..60 {
        let msg = page.shortcut(Shortcut::Page(true)).unwrap();
        send(&mut page, msg);
        assert_eq!((page.session().unwrap().position(), page.is_moving()), (position, false));
    }
}

#[test]
fn a_video_returns_to_where_it_started() {
    let mut page = open("", "");
    send(&mut page, Msg::Record(1, 3));
    while page.is_moving() {
        send(&mut page, Msg::Tick(100.0));
    }
    assert_eq!((page.session().unwrap().position(), page.stop_recording(), page.stop_recording()), (3, true, false));
    send(&mut page, Msg::Recorded);
    assert_eq!(page.session().unwrap().position(), 0);
}

#[test]
fn delivering_until_idle_completes_an_election_and_is_undone_at_once() {
    for (family, nodes) in [(Family::PAPER, 3), (Family::KAFKA, 3), (Family::PAPER, 25), (Family::KAFKA, 25)] {
        let mut session = cluster(family, nodes);
        time_out(&mut session, 2);
        bulk(&mut session, Bulk::DeliverUntilIdle);
        assert_eq!(session.leader(), Some((ReplicaId(1), 1)));
        session.undo();
        assert_eq!(session.position(), 1);
    }
}
