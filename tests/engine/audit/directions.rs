//! "Cannot reach" is said only of messages that do not arrive, and "does not hear back" only of those that do.

use super::facts::{Nodes, delivers, has_role, id, is_running, status, suffices, those, voter_sets, voters_among};
use super::report::Report;
use super::staging::{Lecture, Pace, with_spare_node};
use crate::properties::random::Random;
use raftwerk::internal::report::wording::node_reason;
use raftwerk::raft::{Family, MemberChange, ReplicaSet, RoleKind, StateMachineRequest};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim};

/// The nodes at which the messages of `node` arrive, itself included.
fn receivers(sim: &Sim, node: u8) -> Nodes {
    those(sim, |peer| peer == node || status(sim, peer).is_some() && delivers(sim, node, peer))
}

fn responders(sim: &Sim, node: u8) -> Nodes {
    &receivers(sim, node) & &those(sim, |peer| peer == node || is_running(sim, peer) && delivers(sim, peer, node))
}

/// Whether a leader lacks a majority in the way that `claim` says.
pub fn lacks_majority(sim: &Sim, node: u8, claim: &str) -> bool {
    let is_majority = |nodes: &Nodes| suffices(sim, nodes, &voter_sets(sim, node), true);
    !is_majority(&voters_among(sim, node, &responders(sim, node)))
        && claim.contains("cannot reach") != is_majority(&receivers(sim, node))
}

/// Checks what the card of each node says about its links.
pub fn audit_cards(session: &Session, report: &mut Report) {
    let sim = session.sim();
    for node in those(sim, |node| is_running(sim, node)) {
        let text = node_reason(session, id(node)).plain(&[]);
        let other_voters =
            |nodes: Nodes| voter_sets(sim, node).iter().any(|set| (set & &nodes).iter().any(|&it| it != node));
        let gets_heartbeats = status(sim, node).and_then(|status| status.leader).is_some_and(|leader| {
            let leader = leader.0 + 1;
            sim.settings().protocol.family() == Family::Classic
                && has_role(sim, leader, RoleKind::Leader)
                && receivers(sim, leader).contains(&node)
        });
        let is_false = text.contains("cannot reach any") && other_voters(receivers(sim, node))
            || text.contains("does not hear back from any") && other_voters(responders(sim, node))
            || text.contains("waiting for a leader") && gets_heartbeats;
        if is_false {
            report.fault(session, format!("a false card: {text}"), || format!("node {node}"));
        }
    }
}

/// Node 1 leads, some links to it or from it are blocked in one direction, and the user makes requests. A follower may
/// also need a snapshot, which may be dropped.
pub fn one_way_scene(seed: u64) -> Run {
    const SPARE_NODE: u8 = 6;
    let random = &mut Random::new(seed);
    let family = random.pick(&[Family::Classic, Family::Classic, Family::KRaft]);
    let mut lecture = Lecture::new(with_spare_node(family, SPARE_NODE, seed), Pace::Button);
    lecture.time_out(1).deliver_all().write(1).deliver_all();
    if random.below(4) == 0 {
        lecture.crash(5).write(2).deliver_all().act(Command::TakeSnapshot { replica: id(1) }).restart(5);
        lecture.play_until(|sim| sim.flights().any(|(_, flight)| format!("{:?}", flight.message).contains("Snapshot")));
        lecture.drop_all();
    }
    for node in 2..=SPARE_NODE {
        match random.below(4) {
            0 | 1 => _ = lecture.block(node, &[1]),
            2 => _ = lecture.block(1, &[node]),
            _ => {}
        }
    }
    for value in 3..6 {
        let node = id(random.pick(&[1, 2, 3]));
        let spare = ReplicaSet::only(id(SPARE_NODE));
        match random.below(4) {
            0 => lecture.write(value),
            1 => lecture.act(Command::ChangeMembers { replica: id(1), change: MemberChange::Add, nodes: spare }),
            _ => lecture.act(Command::Ask { replica: node, request: StateMachineRequest::Read { key: 0 } }),
        };
        lecture.deliver_all();
    }
    lecture.session.run()
}
