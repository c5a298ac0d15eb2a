//! Gives the sandbox's picture the plain words of the [story](crate::app::stage::story), for an
//! [election by hand](crate::app::stage::election).

use crate::app::stage::cluster::view::messages::{ArrowText, Flight};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::story::view::scene::{SceneSimplifier, arrow_text, with_plain_text};
use crate::label;
use crate::lesson::story::Vocabulary;
use crate::raft::Rpc;
use crate::report::rpc::Sign;
use crate::session::Session;
use crate::sim::client_number;
use std::rc::Rc;

/// A message that the story does not have, such as a pre-vote, keeps the name of its RPC.
fn plain_flight(flight: &Rc<Flight>) -> Rc<Flight> {
    if !matches!(flight.rpc, Some(Rpc::RequestVote | Rpc::AppendEntries)) {
        return Rc::clone(flight);
    }
    let text =
        arrow_text(flight, Vocabulary::Terms).unwrap_or_else(|| ArrowText::response(Sign::Yes, label!("arrow-ok")));
    Rc::new(with_plain_text(flight, text, Vocabulary::Terms))
}

pub fn election_scene(mut scene: Scene, session: &Session) -> Scene {
    // Terms appear with the first timeout, whose text introduces them.
    if scene.nodes.iter().all(|node| node.term == 0) {
        scene.nodes = SceneSimplifier::new(session, Vocabulary::Roles, None).simplify(scene.clone()).nodes;
    }
    if session.sim().clients().is_empty() {
        scene.client = None;
        scene.flights.retain(|flight| client_number(flight.from).or(client_number(flight.to)).is_none());
    }
    Scene { flights: scene.flights.iter().map(plain_flight).collect(), ..scene }
}
