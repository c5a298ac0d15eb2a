//! Handles the toolbar. Some buttons act at once. Others, such as *Crash*, activate a [`NodeTool`] that waits for the
//! user to select a node.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected, commands, heal_all, read_at};
use crate::app::stage::playback::model::bulk::{Bulk, Scope};
use crate::app::stage::playback::model::player::LastPress;
use crate::app::stage::run::model::addition;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::explain::{leader_on_side_of, leaders};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::outcome::contest::{tie_commands, two_candidates};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::flights::message_of;
use crate::report::wording;
use crate::session::{ActError, Session};
use crate::sim::Command;
use crate::text::Notice;

impl RunControl<'_> {
    pub(crate) fn update_toolbar(&mut self, msg: ToolbarMsg, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session().filter(|_| self.context().offers_actions()) else { return };
        let (sim, can_split) = (session.sim(), self.context().can_split());
        let is_partitioned = sim.groups().last() > 0;
        let acts_on_picture = self.context().acts_on_picture();
        let leader_ids: Vec<_> = leaders(sim).map(|(id, _)| id).collect();
        let down_ids: Vec<_> = sim.ids().filter(|&id| sim.replica(id).is_none()).collect();
        self.view_state.deselect();
        let action = match (msg, self.toolbar.tool) {
            (ToolbarMsg::Dismiss, _) => return self.toolbar.cancel(),
            (ToolbarMsg::Use(tool), Some(active_tool)) if tool == active_tool => return self.toolbar.cancel(),
            _ if let Some(obstacle) = self.context().obstacle_to(msg) => return self.refuse(obstacle),
            // The user has to select a leader only if there are several.
            (ToolbarMsg::Use(NodeTool::Write), _) if acts_on_picture && let [leader] = leader_ids[..] => {
                ClusterAction::WriteHere(leader)
            }
            (ToolbarMsg::Use(NodeTool::Write), _) if !is_partitioned && leader_ids.len() < 2 => ClusterAction::Write,
            (ToolbarMsg::Use(NodeTool::Read), _) if !acts_on_picture => ClusterAction::Read,
            (ToolbarMsg::Use(NodeTool::Read), _) if let [leader] = leader_ids[..] => {
                return self.perform_actions([read_at(leader)], environment);
            }
            (ToolbarMsg::Use(NodeTool::OnNode(Tool::Restart)), _) if acts_on_picture && let [node] = down_ids[..] => {
                ClusterAction::Restart { node, is_wiped: false }
            }
            (ToolbarMsg::DeliverAll, _) => return self.deliver_all(environment),
            (ToolbarMsg::DropAll, _) => {
                return self.perform_actions(Bulk::Drop(Scope::All).commands(session), environment);
            }
            (ToolbarMsg::Use(tool), _) => {
                self.toolbar.cancel();
                return self.toolbar.tool = Some(tool);
            }
            (ToolbarMsg::Pick(node), Some(NodeTool::Read)) => {
                return self.perform_actions([read_at(node)], environment);
            }
            (ToolbarMsg::Messages, _) => {
                return match sim.pending().into_iter().find(|event| message_of(event.name).is_some()) {
                    Some(event) => self.view_state.select_event(event.name),
                    None => self.refuse(label!("toolbar-no-messages")),
                };
            }
            (ToolbarMsg::Pick(node), Some(NodeTool::OnNode(kind))) => return self.use_on_node(kind, node, environment),
            (ToolbarMsg::Heal, _) if acts_on_picture => return self.perform_actions(heal_all(sim), environment),
            (ToolbarMsg::Heal, _) => ClusterAction::Heal,
            (ToolbarMsg::AddNode | ToolbarMsg::AddSpareNode, _) if self.context().challenge_attempt().is_some() => {
                return self.refuse(label!("challenge-not-allowed"));
            }
            (ToolbarMsg::AddNode, _) => return self.add_node(addition::add_node, environment),
            (ToolbarMsg::AddSpareNode, _) => return self.add_node(addition::add_spare_node, environment),
            (ToolbarMsg::TwoCandidates, _) => {
                let setup_commands = two_candidates(session);
                return self.start_contested_election(setup_commands, "toolbar-no-two-candidates", environment);
            }
            (ToolbarMsg::Tie, _) => {
                return self.start_contested_election(tie_commands(session), "toolbar-no-tie", environment);
            }
            (ToolbarMsg::FireTimer(node), _) => return self.fire_timer(node, environment),
            (ToolbarMsg::SplitVote, _) => return self.time_out_all(environment),
            (ToolbarMsg::Pick(node), Some(NodeTool::Write)) => match leader_on_side_of(sim, node) {
                Some(leader) => ClusterAction::WriteHere(leader),
                None => return self.refuse(label!("toolbar-no-leader", node = wording::node(session, node))),
            },
            (ToolbarMsg::Pick(node), Some(NodeTool::Crash)) => return self.use_on_node(Tool::Crash, node, environment),
            (ToolbarMsg::Pick(node), Some(NodeTool::Partition)) => {
                // Toggle the node in the selection.
                let (picked_nodes, toggled_set) = (self.toolbar.picked_nodes, ReplicaSet::only(node));
                return self.toolbar.picked_nodes =
                    picked_nodes.union(toggled_set).without(picked_nodes.intersection(toggled_set));
            }
            (ToolbarMsg::Split, _) if can_split => {
                ClusterAction::Partition { nodes: self.toolbar.picked_nodes, with_client: false }
            }
            (ToolbarMsg::Pick(_) | ToolbarMsg::Split, _) => return,
        };
        self.perform_actions(self.context().commands(action, 0), environment);
    }

    /// Performs the node's action of this kind. If it has several, the inspector offers them.
    fn use_on_node(&mut self, kind: Tool, node: ReplicaId, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session() else { return };
        let mut offers = self.context().actions_on(Selected::Node(node));
        offers.retain(|offer| offer.tool() == Some(kind));
        match offers.as_slice() {
            [] => {
                let refusal_id = if kind == Tool::Timeout { "toolbar-no-timer" } else { "toolbar-not-applicable" };
                self.toolbar.refusal = Some(label!(refusal_id, node = wording::node(session, node)));
            }
            [Offer { effect: Effect::Perform(actions), .. }] => self.perform_actions(actions.clone(), environment),
            _ => {
                self.toolbar.cancel();
                self.view_state.select(Some(Selected::Node(node)));
            }
        }
    }

    fn fire_timer(&mut self, node: ReplicaId, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session() else { return };
        let sim = session.sim();
        match sim.campaign(node).or_else(|| sim.heartbeat(node)) {
            Some(event) => self.perform_actions([Command::RunNow { event }], environment),
            None => {
                let refusal_id = if sim.replica(node).is_none() { "toolbar-node-down" } else { "toolbar-no-timer" };
                self.refuse(label!(refusal_id, node = wording::node(session, node)));
            }
        }
    }

    /// Cancels the active tool, and shows why the action is not possible.
    pub(crate) fn refuse(&mut self, reason: String) {
        if self.context().challenge_attempt().is_some() {
            // On a phone, the panel that offered the action would cover the reason.
            self.view_state.close();
        }
        self.toolbar.cancel();
        self.toolbar.refusal = Some(reason);
    }

    /// Performs the commands that set up an election between rival candidates. If there are none, it shows the message
    /// with the Fluent id `refusal_id`.
    fn start_contested_election(
        &mut self,
        setup_commands: Option<Vec<Command>>,
        refusal_id: &str,
        environment: &mut dyn PageEnvironment,
    ) {
        let Some(commands) = setup_commands else { return self.refuse(label!(refusal_id)) };
        self.perform_actions(commands, environment);
        if let Some(session) = self.runs.session() {
            self.playback.last_press = LastPress::Contest(session.position());
        }
    }

    /// Fires the election timers of all nodes that are not paused, to provoke a split vote.
    fn time_out_all(&mut self, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session() else { return };
        let unpaused_nodes = session.sim().ids().filter(|&id| !session.sim().is_paused(id));
        let timeouts: Vec<_> = unpaused_nodes.flat_map(|id| commands(session, ClusterAction::TimeOut(id))).collect();
        if timeouts.len() < 2 {
            return self.refuse(label!("toolbar-too-few-timers"));
        }
        self.perform_actions(timeouts, environment);
    }

    fn add_node(&mut self, edit: fn(&mut Session) -> Result<(), ActError>, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session_mut() else { return };
        let previous_branch = session.branch();
        if let Err(error) = session.transaction(edit) {
            return *self.notice = Some(Notice::Cannot(error));
        }
        self.view_state.release_playback();
        self.finish_action(previous_branch, /* schedule_at_us */ None, environment);
    }
}
