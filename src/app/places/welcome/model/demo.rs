//! The run of the first screen: a client writes, and the visitor crashes and restarts nodes.

use crate::app::stage::cluster::model::actions::{ClusterAction, commands};
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::ballot::Ballot;
use crate::app::stage::cluster::view::clients::{NamedClient, Receipt, ReceiptState};
use crate::app::stage::cluster::view::messages::MessageStyle;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::story::view::scene::SceneSimplifier;
use crate::explain::leaders;
use crate::label;
use crate::lesson::story::{Vocabulary, values_in_log};
use crate::raft::{ReplicaId, ReplicaSet, Traffic};
use crate::report::wording::language;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Outcome, client_number};

/// The most simulation steps that [`Demo::skip_to`] takes. It is enough for several elections.
const STEPS_MAX: usize = 2_000;

pub struct Demo {
    pub session: Session,
    pub scene: Scene,
    playback: PlaybackState,
    /// Whether the visitor has crashed a node, and whether a leader was among them.
    has_acted: bool,
    has_lost_leader: bool,
}

/// The cluster in a beginner's words: with roles, but without terms, and without the followers' acknowledgements.
/// Each node shows its stored value, such as "x = 1" (key 0 is `x`), and the votes that it has collected.
fn simplified_scene(session: &Session, keeps_tally: bool) -> Scene {
    let mut scene = SceneSimplifier::new(session, Vocabulary::Roles, None).simplify(scene(session));
    // The label of an acknowledgement would cover the stored values. So of the responses in flight, only votes and
    // replies to the client are kept.
    scene.flights.retain(|flight| {
        flight.style != MessageStyle::Response || flight.traffic == Traffic::Votes || client_number(flight.to).is_some()
    });
    scene.with_badges(|id| Badges {
        value: values_in_log(session.sim(), id).last().map(|value| language().write(0, value)),
        ..Badges::of_ballot(session, Ballot::of(session, id, keeps_tally))
    })
}

fn perform(session: &mut Session, action: ClusterAction) {
    for command in commands(session, action) {
        session.act(command).expect("the action suits the state of its node");
    }
}

impl Default for Demo {
    /// It starts with the client's write on its way to the leader.
    fn default() -> Self {
        let mut session = Session::from_run(Run::newcomer()).expect("a valid run");
        session.elect(ReplicaId(0));
        while session.has_messages_in_flight() && session.step() {}
        perform(&mut session, ClusterAction::Write);
        while !session.has_messages_in_flight() && session.step() {}
        let mut playback = PlaybackState::default();
        playback.play();
        Self {
            scene: simplified_scene(&session, /* keeps_tally */ false),
            session,
            playback,
            has_acted: false,
            has_lost_leader: false,
        }
    }
}

impl Demo {
    /// Returns true if the scene has changed.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        // There is no narration, so playback waits for 0 words to be read.
        let has_stepped = self.playback.tick(elapsed_ms, &mut self.session, &self.scene, 0).has_stepped;
        if has_stepped {
            self.scene = simplified_scene(&self.session, self.has_lost_leader);
        }
        has_stepped
    }

    fn is_write_acknowledged(&self) -> bool {
        let mut requests = self.session.sim().clients().iter().flat_map(|client| client.requests());
        requests.any(|request| matches!(request.outcome, Outcome::Acknowledged { .. }))
    }

    fn running_count(&self) -> u8 {
        let sim = self.session.sim();
        sim.ids().map(|id| u8::from(sim.replica(id).is_some())).sum()
    }

    fn majority(&self) -> u8 {
        self.session.sim().replicas() / 2 + 1
    }

    /// Whether the write and any election that can succeed are over.
    pub fn is_settled(&self) -> bool {
        self.is_write_acknowledged() && (self.session.leader().is_some() || self.running_count() < self.majority())
    }

    fn skip_to(&mut self, is_reached: fn(&Self) -> bool) {
        for _ in 0..STEPS_MAX {
            if is_reached(self) || !self.session.step() {
                break;
            }
        }
        self.scene = simplified_scene(&self.session, self.has_lost_leader);
    }

    /// Goes to the settled state without animation.
    pub fn settle(&mut self) {
        self.skip_to(|demo| demo.is_settled() && !demo.session.has_messages_in_flight());
    }

    /// Crashes or restarts a node. An early click first lets the write finish, so that there is a value to survive.
    pub fn toggle_node(&mut self, node: ReplicaId) {
        self.skip_to(Self::is_write_acknowledged);
        let sim = self.session.sim();
        self.has_lost_leader |= leaders(sim).any(|(id, _)| id == node);
        let action = if sim.replica(node).is_some() {
            ClusterAction::Crash(node)
        } else {
            ClusterAction::Restart { node, is_wiped: false }
        };
        perform(&mut self.session, action);
        (self.scene, self.has_acted) = (simplified_scene(&self.session, self.has_lost_leader), true);
        self.playback.play();
    }

    /// The URL with which the sandbox continues this run, once the visitor has acted on it.
    pub fn link(&self) -> Option<String> {
        self.has_acted.then(|| format!("#{}", self.session.run().to_link()))
    }

    /// The client, which shows "x = 1" as saved once its write is acknowledged.
    pub fn client(&self) -> NamedClient {
        let lines = vec![label!("story-saved", value = language().write(0, 1))];
        let receipt = Receipt { lines, state: ReceiptState::Saved };
        NamedClient {
            name: label!("page-client"),
            receipts: if self.is_write_acknowledged() { vec![receipt] } else { Vec::new() },
            neighbour: ReplicaId(0),
            is_referenced: false,
            is_selectable: false,
        }
    }

    /// The leader, while the visitor is invited to crash it.
    pub fn leader_to_crash(&self) -> ReplicaSet {
        leaders(self.session.sim()).filter(|_| !self.has_lost_leader).map(|(id, _)| id).collect()
    }

    /// What is happening, and what the visitor can do.
    pub fn caption(&self) -> (String, String) {
        let (running_count, majority) = (self.running_count(), self.majority());
        if running_count < majority {
            return (label!("welcome-waiting", running = running_count, need = majority), label!("welcome-restart"));
        }
        let status_text = match self.session.leader() {
            _ if !self.is_write_acknowledged() => label!("welcome-replicating"),
            None => label!("welcome-electing"),
            Some((id, _)) if self.has_lost_leader => label!("welcome-survived", node = id.to_string()),
            Some(_) => label!("welcome-saved"),
        };
        (status_text, if self.has_lost_leader { label!("welcome-toggle") } else { label!("welcome-crash") })
    }
}

#[cfg(test)]
mod tests;
