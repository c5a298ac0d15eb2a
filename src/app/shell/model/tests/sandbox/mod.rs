//! The sandbox's buttons do what their labels and the picture suggest.

mod clients;
mod collisions;
mod comparing;
mod election_accounts;
mod every_action;
mod fair_faults;
mod first_hour;
mod givens;
mod kraft_election;
mod lasting_obstacles;
mod late_messages;
mod later_moves;
mod lone_nodes;
mod next_leader;
mod no_op;
mod note_moments;
mod notes;
mod obstacles;
mod one_narrator;
mod options;
mod paper;
mod prepared;
mod reader;
mod reasons;
mod repeating;
mod requests;
mod results;
mod rounds;
mod saved_names;
mod steps;
mod table;
mod timeline;
mod undo;
mod vote_counts;
mod walls;
mod watching;
mod without_rule;
mod writes;
mod written_answers;

use super::Visit;
use super::tab::Random;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::raft::{Family, Payload, ReplicaId};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::Sim;

/// Parts (a) to (d) of the paper's Figure 8, after node 1 has been elected.
const FIGURE_8: [&str; 4] = [
    "Write, Deliver all, Write, Partition, 1, 2, Split, Deliver all",
    "Crash, 1, Force timeout, 5, Deliver all, Write, Drop all",
    "Crash, 5, Restart, 1, Heal, Partition, 4, Split, Force timeout, 1, Deliver all, Force timeout, 1, Deliver all",
    "Crash, 1, Restart, 5, Heal, Force timeout, 5, Deliver all, Force timeout, 5, Deliver all",
];

struct Sandbox {
    visit: Visit,
}

impl Sandbox {
    fn new(family: Family) -> Self {
        let mut visit = Visit::new("");
        visit.send(PageMsg::SwitchProtocol(family));
        Self { visit }
    }

    /// Node 1 leads, and no message is in flight.
    fn elected(family: Family) -> Self {
        let mut sandbox = Self::new(family);
        sandbox.click("Force timeout, 1, Deliver all");
        sandbox
    }

    /// A Raft cluster whose leaders never append a no-op entry, as in a scenario that does not ask for them.
    fn without_no_ops() -> Self {
        Self::with_raft_setting(&Run::newcomer(), &["rules", "no_op_on_demand"], false.into())
    }

    /// A run with one setting of Raft changed, as in a scenario file.
    fn with_raft_setting(run: &Run, path: &[&str], value: serde_json::Value) -> Self {
        let mut scenario: serde_json::Value = serde_json::from_str(&run.to_json()).unwrap();
        *path.iter().fold(&mut scenario["protocol"]["classic"], |object, key| &mut object[key]) = value;
        Self::linked(&Run::from_json(&scenario.to_string()).unwrap())
    }

    fn figure_8() -> Self {
        let mut sandbox = Self::elected(Family::Classic);
        sandbox.click(&FIGURE_8.join(", "));
        sandbox
    }

    /// What the recipient of a link sees.
    fn linked(run: &Run) -> Self {
        let mut sandbox = Self { visit: Visit::new(&run.to_link()) };
        sandbox.watch();
        sandbox
    }

    fn go_to(&mut self, position: u64) {
        self.visit.send(Effect::Playback(PlaybackMsg::GoToStep(position)));
    }

    fn session(&self) -> &Session {
        self.visit.page.session().unwrap()
    }

    fn sim(&self) -> &Sim {
        self.session().sim()
    }

    fn watch(&mut self) {
        for _ in 0..10_000 {
            if !self.visit.page.is_moving() {
                return;
            }
            self.visit.send(PageMsg::Tick(250.0));
        }
        panic!("the run is still playing");
    }

    /// Clicks buttons and nodes by their labels, and watches each result.
    fn click(&mut self, labels: &str) {
        for label in labels.split(", ") {
            let effect = match label {
                "Deliver all" => Effect::Toolbar(ToolbarMsg::DeliverAll),
                "Drop all" => Effect::Toolbar(ToolbarMsg::DropAll),
                "Split" => Effect::Toolbar(ToolbarMsg::Split),
                "Heal" => Effect::Toolbar(ToolbarMsg::Heal),
                "Cancel" => Effect::Toolbar(ToolbarMsg::Dismiss),
                "Undo" => Effect::Branches(BranchMsg::Undo),
                "Step" => Effect::Playback(PlaybackMsg::Step { is_event: false }),
                "Back" => Effect::Playback(PlaybackMsg::Back { is_event: false }),
                _ if let Ok(number) = label.parse::<u8>() => Effect::Toolbar(ToolbarMsg::Pick(ReplicaId(number - 1))),
                _ => {
                    let buttons = self.visit.page.source().toolbar_content().buttons;
                    buttons.into_iter().find(|button| button.text == label).expect(label).effect
                }
            };
            self.visit.send(effect);
            self.watch();
        }
    }

    fn click_at_random(&mut self, random: &mut Random) {
        let node = random.pick(&[1, 2, 3, 4, 5]);
        let network = if self.sim().is_whole() { "Partition, N, 1, Split" } else { "Heal" };
        let clicks = random.pick(&[
            "Write, N",
            "Write, N",
            "Deliver all",
            "Deliver all",
            "Drop all",
            "Step, Step, Step",
            "Crash, N",
            "Restart, N",
            "Force timeout, N, Deliver all",
            network,
        ]);
        self.click(&format!("{}, Cancel", clicks.replace('N', &node.to_string())));
    }

    fn use_card(&mut self, subject: Selected, label: &str) {
        let offer = self.visit.page.context().actions_on(subject).into_iter().find(|offer| offer.text == label);
        self.visit.send(offer.expect(label).effect);
    }

    /// The values in a node's log.
    fn values(&self, node_number: u8) -> Vec<u64> {
        let log = crate::explain::stored_log(self.sim(), ReplicaId(node_number - 1)).unwrap();
        let value_at = |offset| match log.get(offset)?.payload {
            Payload::Set { value, .. } => Some(value),
            _ => None,
        };
        (0..log.end_offset()).filter_map(value_at).collect()
    }

    fn step_names(&self) -> Vec<String> {
        self.visit.page.source().steps().unwrap().into_iter().map(|step| step.name).collect()
    }

    fn receipt(&self) -> String {
        self.visit.page.source().request_receipt().unwrap().text()
    }

    fn crossing_count(&self) -> usize {
        self.sim().flights().filter(|(key, _)| self.sim().is_blocked(key.from, key.to)).count()
    }
}
