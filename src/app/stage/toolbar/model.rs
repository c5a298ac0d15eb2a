//! Chooses the toolbar's buttons: exactly the allowed actions during a lesson's
//! [challenge](crate::lesson::challenge::Challenge), and a fixed set otherwise.

use crate::app::stage::cluster::model::actions::heal_all;
use crate::app::stage::cluster::view::scene::node_label;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg};
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::outcome::contest::node_to_crash_for_tie;
use crate::session::Session;
use crate::sim::Sim;

const SANDBOX_TOOLS: [Tool; 6] = [Tool::Timeout, Tool::Write, Tool::Read, Tool::Crash, Tool::Restart, Tool::Partition];

/// The width of the toolbar below which a button moves into the menu *More*. The style sheet has the measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fold {
    OnTablet,
    OnPhone,
}

#[derive(Clone, Debug)]
pub struct ToolButton {
    /// The `data-action` attribute, by which the style sheet and the tests select the button.
    pub name: &'static str,
    pub text: String,
    pub effect: Effect,
    /// `None` if it always stays in the bar.
    pub fold: Option<Fold>,
}

/// The actions that the toolbar offers.
#[derive(Clone, Debug, Default)]
pub struct ToolbarContent {
    pub buttons: Vec<ToolButton>,
    /// How to choose a target, or why an action was refused.
    pub hint: Option<String>,
    /// Whether the run can continue as an [election by hand](crate::app::stage::election).
    pub offers_election: bool,
}

fn partition_button() -> ToolButton {
    let effect = Effect::Toolbar(ToolbarMsg::Use(NodeTool::Partition));
    ToolButton { name: "partition", text: label!("toolbar-partition"), effect, fold: None }
}

fn heal_button() -> ToolButton {
    ToolButton { name: "partition", text: label!("page-heal"), effect: Effect::Toolbar(ToolbarMsg::Heal), fold: None }
}

/// The button for a kind of action. While the network is partitioned, *Partition* becomes *Heal*.
pub fn button(tool: Tool, sim: &Sim) -> ToolButton {
    // The sides of a partition are numbered from 0, and `last` is the highest number in use.
    let is_partitioned = sim.groups().last() > 0;
    let pick_node_msg = ToolbarMsg::Use(NodeTool::OnNode(tool));
    let (name, label_id, msg) = match tool {
        Tool::Timeout => ("timeout", "action-force-timeout", pick_node_msg),
        Tool::Write => ("write", "action-write", ToolbarMsg::Use(NodeTool::Write)),
        Tool::Read => ("read", "action-read", ToolbarMsg::Use(NodeTool::Read)),
        Tool::Crash => ("crash", "action-crash", ToolbarMsg::Use(NodeTool::Crash)),
        Tool::Partition if is_partitioned => return heal_button(),
        Tool::Partition => return partition_button(),
        Tool::Messages => ("messages", "toolbar-messages", ToolbarMsg::Messages),
        Tool::Restart => ("restart", "action-restart", pick_node_msg),
        Tool::Wipe => ("wipe", "toolbar-wipe", pick_node_msg),
        Tool::Transfer => ("transfer", "action-transfer-leadership", pick_node_msg),
        Tool::Voters => ("voters", "toolbar-voters", pick_node_msg),
        Tool::Snapshot => ("snapshot", "details-take-a-snapshot", pick_node_msg),
        Tool::Shutdown => ("shutdown", "details-shut-down", pick_node_msg),
        Tool::Resume => ("resume", "action-resume", pick_node_msg),
        Tool::Clock => ("clock", "details-clock-rate", pick_node_msg),
        Tool::Durations | Tool::SyncInterval | Tool::Backup => {
            return ToolButton { name: "disks", text: label!("disks"), effect: Effect::ShowDisk(None), fold: None };
        }
    };
    let fold = match tool {
        Tool::Read => Some(Fold::OnTablet),
        Tool::Restart => Some(Fold::OnPhone),
        _ => None,
    };
    ToolButton { name, text: label!(label_id), effect: Effect::Toolbar(msg), fold }
}

/// The buttons for a kind of action during a lesson's task. A task may need a second partition, so it keeps that button
/// beside *Heal*.
fn task_buttons(tool: Tool, sim: &Sim) -> Vec<ToolButton> {
    let is_partitioned = sim.groups().last() > 0;
    if tool == Tool::Partition && is_partitioned {
        vec![partition_button(), ToolButton { name: "heal", ..button(tool, sim) }]
    } else {
        vec![button(tool, sim)]
    }
}

pub fn buttons(context: RunContext<'_>, sim: &Sim) -> Vec<ToolButton> {
    if context.lesson_player.has_task() {
        let tools = context.challenge_attempt().map_or(&SANDBOX_TOOLS[..], |attempt| &attempt.challenge.tools);
        return tools.iter().flat_map(|&tool| task_buttons(tool, sim)).collect();
    }
    let (text, effect) = (label!("toolbar-add-node"), Effect::Toolbar(ToolbarMsg::AddNode));
    let add_node = ToolButton { name: "add-node", text, effect, fold: Some(Fold::OnTablet) };
    SANDBOX_TOOLS.into_iter().map(|tool| sandbox_button(tool, sim)).chain([add_node]).collect()
}

/// Outside a task, *Heal* also removes the blocks on links.
fn sandbox_button(tool: Tool, sim: &Sim) -> ToolButton {
    if tool == Tool::Partition && !heal_all(sim).is_empty() { heal_button() } else { button(tool, sim) }
}

/// The buttons of an [election by hand](crate::app::stage::election). It offers no fault before something has happened.
pub fn election_buttons(session: &Session) -> Vec<ToolButton> {
    let folding_button =
        |name, text, msg, fold| ToolButton { name, text, effect: Effect::Election(msg), fold: Some(fold) };
    let to_sandbox =
        folding_button("sandbox", label!("page-open-in-sandbox"), ElectionMsg::OpenInSandbox, Fold::OnTablet);
    if session.begun() == 0 {
        return vec![to_sandbox];
    }
    let effect = Effect::Toolbar(ToolbarMsg::Use(NodeTool::Drop));
    let drop_button = ToolButton { name: "drop", text: label!("action-drop"), effect, fold: None };
    let node_buttons = [Tool::Crash, Tool::Restart, Tool::Partition]
        .map(|tool| ToolButton { fold: None, ..sandbox_button(tool, session.sim()) });
    let start_again = folding_button("start-again", label!("election-restart"), ElectionMsg::StartAgain, Fold::OnPhone);
    [drop_button].into_iter().chain(node_buttons).chain([start_again, to_sandbox]).collect()
}

/// While *Force timeout* waits for its node: the ways to force several timeouts at once. A challenge has none.
pub fn election_presets(context: RunContext<'_>) -> Vec<(ToolbarMsg, String)> {
    let is_offered =
        context.toolbar.tool() == Some(NodeTool::OnNode(Tool::Timeout)) && context.challenge_attempt().is_none();
    let Some(session) = context.session.filter(|_| is_offered) else { return Vec::new() };
    // A tie may require a node to crash first. The label then names that node.
    let tie_label = node_to_crash_for_tie(session.sim())
        .map_or_else(|| label!("toolbar-tie"), |id| label!("toolbar-tie-with-crash", node = node_label(session, id)));
    vec![
        (ToolbarMsg::TwoCandidates, label!("toolbar-two-candidates")),
        (ToolbarMsg::Tie, tie_label),
        (ToolbarMsg::SplitVote, label!("toolbar-split-vote")),
    ]
}
