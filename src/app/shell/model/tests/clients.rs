//! Reads and writes in the sandbox.

use super::Visit;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::raft::{Payload, ReplicaId};
use crate::sim::{ClientOptions, Command, Sim};

impl Visit {
    fn sim(&self) -> &Sim {
        self.page.session().unwrap().sim()
    }

    fn use_card(&mut self, subject: Selected, action: &str) {
        let offer = self.page.context().actions_on(subject).into_iter().find(|offer| offer.text == action);
        self.send(offer.expect(action).effect);
    }

    fn step_until<T>(&mut self, find: impl Fn(&Sim) -> Option<T>) -> T {
        let step = |_| {
            self.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
            find(self.sim())
        };
        (0..500).find_map(step).unwrap()
    }
}

#[test]
fn the_card_of_a_client_acts_on_that_client() {
    let mut visit = Visit::new("");
    visit.send(Effect::perform([Command::AddClient { options: ClientOptions::default() }; 2]));
    for action in ["Write with retries", "Read with retries", "Write continuously", "Stop writing"] {
        visit.use_card(Selected::Client(1), action);
    }
    let clients = visit.sim().clients().iter().map(|client| (client.requests().count(), client.every_us()));
    assert_eq!(clients.collect::<Vec<_>>(), [(0, 0), (2, 0)]);
}

#[test]
fn a_read_without_a_majority_is_reported_to_block_its_client() {
    let mut visit = Visit::new("");
    let (leader, _) = visit.step_until(Sim::leader);
    for follower in (0..5).map(ReplicaId).filter(|&id| id != leader).take(3) {
        visit.use_card(Selected::Node(follower), "Crash");
    }
    visit.send(Effect::Act(ClusterAction::Read));
    assert_eq!(visit.page.source().steps().unwrap().pop().unwrap().name, "A read was submitted");
    visit.send(Effect::Act(ClusterAction::Write));
    assert_eq!(visit.page.source().narration().unwrap().headline.plain(&[]), "Only 2 of the 5 nodes are running.");
    assert!(visit.page.session().unwrap().sim().reads().iter().all(|read| read.response.is_none()));
}

#[test]
fn the_tutorials_stranded_entry_is_overwritten() {
    let mut visit = Visit::new("");
    let (old, _) = visit.step_until(Sim::leader);
    for action in ["Isolate", "Write here", "Crash"] {
        visit.use_card(Selected::Node(old), action);
    }
    visit.send(Effect::Act(ClusterAction::Heal));
    let (new, _) = visit.step_until(Sim::leader);
    visit.use_card(Selected::Node(new), "Write here");
    visit.use_card(Selected::Node(old), "Restart");
    let first = |sim: &Sim| Some(sim.log(old)?.get(0)?.payload);
    assert_eq!(first(visit.sim()), Some(Payload::Set { key: 0, value: 1 }));
    visit.step_until(|sim| first(sim).filter(|&payload| payload == Payload::Set { key: 0, value: 2 }));
}
