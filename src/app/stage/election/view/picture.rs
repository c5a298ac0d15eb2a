//! The picture of an [election by hand](crate::app::stage::election), in which the user triggers every
//! timeout and delivery. It is meant for beginners, so it uses the simplified picture of the
//! [story](crate::app::stage::story).

use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::story::view::scene::SceneSimplifier;
use crate::lesson::story::Vocabulary;
use crate::raft::{Replica, ReplicaId, Traffic};
use crate::session::Session;
use crate::sim::Sim;
use std::rc::Rc;

/// The concepts that the picture may show. Terms appear with the first timeout, whose text introduces them.
pub const fn vocabulary(session: &Session) -> Vocabulary {
    if session.position() > 0 { Vocabulary::Terms } else { Vocabulary::Roles }
}

/// The scene without the client and the heartbeats, which the text does not explain.
pub fn election_scene(session: &Session) -> Scene {
    let mut scene = SceneSimplifier::new(session, vocabulary(session), None).simplify(scene(session));
    // The simplifier removes the name by which a message is selected, so restore it unless the message is lost.
    // `false` means that it is not a
    // duplicate.
    let make_selectable = |flight: &Rc<Flight>| {
        let name = flight.lost.is_none().then_some((flight.from, flight.to, flight.number, false));
        Rc::new(Flight { name, ..Flight::clone(flight) })
    };
    let is_vote = |flight: &&Rc<Flight>| flight.traffic == Traffic::Votes;
    scene.flights = scene.flights.iter().filter(is_vote).map(make_selectable).collect();
    scene.client = None;
    scene
}

/// The latest term of a running node.
pub fn latest_term(sim: &Sim) -> u32 {
    sim.ids().filter_map(|node| sim.replica(node)).map(|replica| replica.status().epoch).max().unwrap_or(0)
}

/// The leader of the latest term.
pub fn winner(sim: &Sim) -> Option<ReplicaId> {
    sim.leader().filter(|&(_, term)| term == latest_term(sim)).map(|(leader, _)| leader)
}
