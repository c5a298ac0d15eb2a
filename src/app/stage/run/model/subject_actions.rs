//! The action buttons for the [selected](crate::app::stage::cluster::model::actions::Selected) node, message, client or
//! partition. An open [challenge](crate::lesson::challenge::Challenge) removes those that it forbids, and may add a
//! few.

use super::offer::Offer;
use super::possible_actions::{is_counter_client, possible_actions};
use super::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::cluster::model::actions::{self, ClusterAction, Selected};
use crate::app::stage::cluster::view::requests::unused_value;
use crate::app::stage::cluster::view::scene::next_value;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::decision::Refusal;
use crate::explain::is_running;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, Sim, client_number};

/// The kinds of action that the *Disks* panel offers.
pub const DISK_TOOLS: [Tool; 3] = [Tool::Durations, Tool::SyncInterval, Tool::Backup];

/// Actions that the inspector usually hides under *More*. A challenge may need them, so it offers them directly.
fn challenge_actions(replica: ReplicaId) -> [Offer<Vec<Command>>; 4] {
    // Makes the node's clock run at this percentage of its normal rate.
    let offer_clock_rate = |percent: u32, shortcut| {
        let command = Command::SetClock { replica, rate_ppm: percent * 10_000 };
        Offer::with_key(label!("challenge-clock", percent = percent), shortcut, vec![command])
    };
    [
        Offer::with_key(label!("details-shut-down"), 'D', vec![actions::shutdown(replica)]),
        Offer::with_key(label!("details-take-a-snapshot"), 'P', vec![Command::TakeSnapshot { replica }]),
        offer_clock_rate(25, 'L'),
        offer_clock_rate(400, 'F'),
    ]
}

/// The actions that only the sandbox has, because a task counts and grades the plain commands.
fn sandbox_actions(sim: &Sim, subject: Selected) -> Vec<Offer<Vec<Command>>> {
    match subject {
        Selected::Node(id) if is_running(sim, id) && sim.settings().protocol.answers_clients() => {
            vec![Offer::with_key(label!("action-read-here"), 'R', vec![actions::read_at(id)])]
        }
        Selected::Message((from, to, ..)) if from != to && client_number(from).or(client_number(to)).is_none() => {
            vec![
                Offer::with_key(label!("action-block-link"), 'B', actions::block_link(from, to).into()),
                Offer::with_key(label!("details-block-one-way"), 'O', vec![Command::SetCut { from, to, is_cut: true }]),
            ]
        }
        _ => Vec::new(),
    }
}

impl RunContext<'_> {
    /// Whether an open challenge, if there is one, allows all of these commands.
    pub(crate) fn allows(&self, commands: &[Command]) -> bool {
        self.challenge_attempt().is_none_or(|attempt| commands.iter().all(|&command| attempt.challenge.allows(command)))
    }

    /// The button for the refusal that `find` gives. Only the user's own, paused run has it, once no question is open.
    pub(crate) fn rule_offer(&self, find: impl FnOnce(&Session) -> Option<Refusal>) -> Option<Offer> {
        let is_offered =
            self.is_sandbox() && !self.is_moving && !self.hides_predictions() && self.compared_run.is_none();
        let session = self.session.filter(|_| is_offered)?;
        let refusal = find(session).filter(|refusal| refusal.position <= session.position())?;
        Some(Offer::new(label!("trial-offer"), Effect::TryWithoutRule(refusal)))
    }

    /// The commands of an action. `client` is the one that reads or writes.
    pub(crate) fn commands(&self, action: ClusterAction, client: u8) -> Vec<Command> {
        let Some(session) = self.session else { return Vec::new() };
        let value = if self.lesson_player.has_task() {
            next_value(session.sim())
        } else if is_counter_client(session.sim(), client) && action == ClusterAction::Write {
            // A counter adds the value of its request.
            1
        } else {
            unused_value(session)
        };
        actions::commands_for_client(session, action, client, value)
    }

    /// The actions that are both possible and allowed.
    pub(crate) fn actions_on(&self, subject: Selected) -> Vec<Offer> {
        let Some(session) = self.session else { return Vec::new() };
        let node = if let Selected::Node(id) = subject { Some(id) } else { None };
        let client_number = if let Selected::Client(number) = subject { number } else { 0 };
        let is_counter = is_counter_client(session.sim(), client_number);
        let mut usual_offers = possible_actions(session, subject);
        // *Write* and *Read* mean the same as in the toolbar, so the client's own ways get other names.
        let mut single_attempts = Vec::new();
        for offer in usual_offers.iter_mut().filter(|_| self.acts_on_picture()) {
            let (tool, label_id, shortcut) = match offer.effect {
                ClusterAction::Write if is_counter => (NodeTool::Write, "action-increment-with-retries", 'E'),
                ClusterAction::Write => (NodeTool::Write, "action-write-with-retries", 'E'),
                ClusterAction::Read => (NodeTool::Read, "action-read-with-retries", 'A'),
                _ => continue,
            };
            if client_number == 0 && self.offers_actions() && self.obstacle_to(ToolbarMsg::Use(tool)).is_none() {
                single_attempts.push(offer.clone().map(|_| Effect::Toolbar(ToolbarMsg::Use(tool))));
            }
            *offer = Offer::with_key(label!(label_id), shortcut, offer.effect);
        }
        let sandbox_offers = sandbox_actions(session.sim(), subject).into_iter().filter(|_| self.acts_on_picture());
        let usual_offers =
            usual_offers.into_iter().map(|offer| offer.map(|action| self.commands(action, client_number)));
        // A selected node may get further buttons: those of `challenge_actions`, and one that opens *Disks*.
        let challenge_node =
            node.filter(|&id| self.challenge_attempt().is_some() && session.sim().replica(id).is_some());
        let disk_node = node.filter(|_| self.offers_actions() && self.allows_any(&DISK_TOOLS));
        let offers = usual_offers
            .chain(sandbox_offers)
            .chain(challenge_node.into_iter().flat_map(challenge_actions))
            .filter(|offer| self.allows(&offer.effect))
            .map(|offer| offer.map(Effect::perform))
            .chain(disk_node.map(|id| Offer::with_key(label!("disks-menu"), 'K', Effect::ShowDisk(Some(id)))));
        single_attempts.into_iter().chain(offers).collect()
    }
}
