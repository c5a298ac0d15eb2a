use super::*;
use crate::app::stage::cluster::model::actions::{ClusterAction, commands};
use crate::app::stage::cluster::view::walls::Wall;
use crate::raft::ReplicaSet;

fn cross_count(sandbox: &Sandbox) -> usize {
    sandbox.visit.page.scene.as_ref().unwrap().flights.iter().filter(|flight| flight.lost.is_some()).count()
}

#[test]
fn a_partition_drops_only_the_crossing_messages_and_is_undone_as_one_step() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Write");
        let before = sandbox.session().digests();
        sandbox.click("Partition, 1, 2, Split");
        assert_eq!(cross_count(&sandbox), 3);
        sandbox.click("Deliver all");
        assert_eq!(Vec::from_iter((1..=5).filter(|&node| sandbox.values(node) == [1])), [1, 2]);
        sandbox.click("Undo, Undo");
        assert_eq!(sandbox.session().digests(), before);
    }
}

#[test]
fn healing_clears_the_crosses_for_good() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Partition, 1, Split, Write");
    assert_eq!(cross_count(&sandbox), 4);
    for clicks in ["Heal", "Partition, 1, Split"] {
        sandbox.click(clicks);
        assert_eq!(cross_count(&sandbox), 0, "{clicks}");
    }
}

#[test]
fn a_bare_partition_lets_earlier_messages_through_and_the_page_says_so() {
    let isolate = ClusterAction::Partition { nodes: ReplicaSet::only(ReplicaId(0)), with_client: false };
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    // A scenario file can contain the partition without the drops that the page adds.
    let session = sandbox.visit.page.runs.session_mut().unwrap();
    session.act_all(&commands(session, isolate)).unwrap();
    sandbox.visit.page.refresh_text();
    assert_eq!(sandbox.crossing_count(), 4);
    let scene = sandbox.visit.page.scene.as_ref().unwrap();
    assert!(scene.flights.iter().all(|flight| Wall::crossed_by(flight, scene) == Some(Wall::Partition)));
    sandbox.click("Step");
    let step = sandbox.step_names().pop().unwrap();
    assert!(step.ends_with("appended x = 1 (the message was sent before the partition)"), "{step}");
}

#[test]
fn a_scheduled_partition_drops_nothing_now() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    sandbox.visit.send(Effect::Schedule(Some(5_000_000)));
    sandbox.click("Partition, 1, Split");
    assert_eq!(sandbox.session().scheduled().len(), 1);
    assert_eq!(sandbox.sim().flights().count(), 4);
}
