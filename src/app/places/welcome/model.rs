//! The run of the first screen, which repeats an election and a write.

use crate::app::stage::cluster::view::badges::{Badges, counted_votes, open_vote};
use crate::app::stage::cluster::view::messages::Manner;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::playback::model::player::Time;
use crate::app::stage::story::view::badges::stored_value;
use crate::app::stage::story::view::scene::Retelling;
use crate::label;
use crate::lesson::story::Vocabulary;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Plan};

const WRITE_US: u64 = 400_000;
/// The first heartbeat after the write has arrived by then.
const END_US: u64 = 1_300_000;

pub struct Demo {
    pub session: Session,
    pub scene: Scene,
    time: Time,
}

fn plain_scene(session: &Session) -> Scene {
    let mut scene = Retelling::new(session, Vocabulary::Roles, None).scene(Scene { client: None, ..scene(session) });
    // The label of a confirmation would cover the stored values.
    scene.flights.retain(|it| it.manner != Manner::Answer || session.playhead_us() < WRITE_US);
    scene
}

impl Default for Demo {
    /// It starts with the requests for votes in flight, which also makes a good still picture.
    fn default() -> Self {
        let (mut run, replica) = (Run::newcomer().into_new_run(), ReplicaId(0));
        run.plans = vec![
            Plan { at_us: 0, command: Command::SetTimeout { replica, after_us: 0 }.into() },
            Plan { at_us: WRITE_US, command: Command::Append { replica, key: 0, value: 1, count: 1 }.into() },
        ];
        let (mut session, mut time) = (Session::from_run(run).expect("a valid run"), Time::default());
        while session.sim().flights().next().is_none() && session.step() {}
        time.play();
        Self { scene: plain_scene(&session), session, time }
    }
}

impl Demo {
    /// Returns true if the scene has changed.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        if self.session.playhead_us() >= END_US {
            *self = Self::default();
        } else if self.time.tick(elapsed_ms, &mut self.session, &self.scene, 0).has_stepped {
            self.scene = plain_scene(&self.session);
        } else {
            return false;
        }
        true
    }

    pub fn badges(&self) -> Vec<Badges> {
        let (session, sim) = (&self.session, self.session.sim());
        let badges = |id| Badges {
            vote: open_vote(sim, id),
            value: stored_value(sim, id),
            ..Badges::of_votes(session, counted_votes(session, id, false))
        };
        sim.ids().map(badges).collect()
    }

    pub fn caption(&self) -> String {
        label!(if self.session.playhead_us() < WRITE_US { "welcome-electing" } else { "welcome-replicating" })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_nodes_elect_a_leader_and_replicate_a_write_and_then_start_again() {
        let mut demo = Demo::default();
        assert_eq!(demo.scene.flights.len(), 4);
        let mut states: Vec<_> = (0..300)
            .map(|_| {
                demo.tick(50.0);
                (demo.session.leader().is_some(), demo.badges().iter().all(|it| it.value.is_some()))
            })
            .collect();
        states.dedup();
        assert_eq!(states[..4], [(false, false), (true, false), (true, true), (false, false)]);
    }
}
