//! Replaying a stalled run with the option that its headline recommends.

use super::Visit;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::narration::model::offered_safeguard;
use crate::app::stage::narration::view::stall::Safeguard;
use crate::app::stage::playback::model::bulk::Bulk;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::explain::headline;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::Command;

fn run_for(session: &mut Session, seconds: u64) {
    let end_us = session.playhead_us() + seconds * 1_000_000;
    while session.playhead_us() < end_us && session.step() {}
}

/// Opens the run, accepts the offer, and returns the new run at the same time.
fn replayed(stalled: &Session, expected: Safeguard) -> Session {
    let mut visit = Visit::new(&stalled.run().to_link());
    while visit.page.session().is_none() {
        visit.send(PageMsg::Tick(50.0));
    }
    assert_eq!(
        offered_safeguard(visit.page.context(), visit.page.source().controls()),
        Some(expected),
        "{:?}",
        headline(stalled.sim(), None)
    );
    visit.send(PageMsg::ReplayWithSafeguard);
    assert!(visit.page.time.is_going());
    visit.send(Effect::Playback(TimeMsg::PlayPause));
    assert_eq!(offered_safeguard(visit.page.context(), visit.page.source().controls()), None);
    let mut session = visit.page.session().unwrap().clone();
    run_for(&mut session, stalled.playhead_us() / 1_000_000);
    session
}

fn elected() -> (Session, ReplicaId) {
    let mut session = Session::from_run(Run::newcomer()).unwrap();
    run_for(&mut session, 10);
    let leader = session.leader().unwrap().0;
    (session, leader)
}

#[test]
fn check_quorum_replaces_a_leader_that_receives_nothing() {
    let (mut session, leader) = elected();
    for from in session.sim().ids().filter(|&id| id != leader).collect::<Vec<_>>() {
        session.act(Command::SetCut { from, to: leader, is_cut: true }).unwrap();
    }
    session.act(Command::Append { replica: leader, key: 0, value: 1, count: 1 }).unwrap();
    run_for(&mut session, 60);
    assert_ne!(replayed(&session, Safeguard::CheckQuorum).leader().unwrap().0, leader);
}

#[test]
fn pre_vote_protects_a_leader_from_a_node_that_receives_nothing() {
    let (mut session, leader) = elected();
    let to = session.sim().ids().find(|&id| id != leader).unwrap();
    for from in session.sim().ids().filter(|&id| id != to).collect::<Vec<_>>() {
        session.act(Command::SetCut { from, to, is_cut: true }).unwrap();
    }
    run_for(&mut session, 60);
    assert!(session.sim().status(to).unwrap().epoch > 5);
    assert_eq!(replayed(&session, Safeguard::PreVote).leader(), Some((leader, 1)));
}

#[test]
fn a_replay_keeps_the_leader_that_was_elected_by_hand() {
    for leader in [ReplicaId(0), ReplicaId(1)] {
        let mut session = Session::newcomer();
        session.act(Command::RunNow { event: session.sim().campaign(leader).unwrap() }).unwrap();
        for delivery in Bulk::DeliverUntilIdle.commands(&session) {
            session.act(delivery).unwrap();
        }
        for from in (0..4).map(ReplicaId) {
            session.act(Command::SetCut { from, to: ReplicaId(4), is_cut: true }).unwrap();
        }
        run_for(&mut session, 60);
        assert_eq!(replayed(&session, Safeguard::PreVote).leader(), Some((leader, 1)));
    }
}
