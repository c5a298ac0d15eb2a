//! Chooses the toolbar's buttons: exactly the allowed actions during a lesson's
//! [challenge](crate::lesson::challenge::Challenge), and a fixed set otherwise.

use crate::app::stage::cluster::view::scene::node_label;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::tools::{Tool, ToolbarMsg};
use crate::label;
use crate::lesson::challenge::Tool as ChallengeTool;
use crate::outcome::contest::tie_crash;
use crate::sim::Sim;

const SANDBOX: [ChallengeTool; 5] = [ChallengeTool::Timeout, ChallengeTool::Write, ChallengeTool::Read, ChallengeTool::Crash, ChallengeTool::Partition];

#[derive(Clone, Debug)]
pub struct ToolButton {
    /// Identifies it to the styles.
    pub name: &'static str,
    pub text: String,
    pub effect: Effect,
}

/// The actions that the toolbar offers.
#[derive(Clone, Debug, Default)]
pub struct Tools {
    pub buttons: Vec<ToolButton>,
    /// How to choose a target, or why an action was refused.
    pub hint: Option<String>,
}

fn partition_button() -> ToolButton {
    let effect = Effect::Toolbar(ToolbarMsg::Use(Tool::Partition));
    ToolButton { name: "partition", text: label!("toolbar-partition"), effect }
}

/// The button for a kind of action. While the network is partitioned, *Partition* becomes *Heal*.
pub fn button(kind: ChallengeTool, sim: &Sim) -> ToolButton {
    let on_node = ToolbarMsg::Use(Tool::OnNode(kind));
    let (name, id, msg) = match kind {
        ChallengeTool::Timeout => ("timeout", "action-force-timeout", on_node),
        ChallengeTool::Write => ("write", "action-write", ToolbarMsg::Use(Tool::Write)),
        ChallengeTool::Read => ("read", "action-read", ToolbarMsg::Read),
        ChallengeTool::Crash => ("crash", "action-crash", ToolbarMsg::Use(Tool::Crash)),
        ChallengeTool::Partition if sim.groups().last() > 0 => ("partition", "page-heal", ToolbarMsg::Heal),
        ChallengeTool::Partition => return partition_button(),
        ChallengeTool::Messages => ("messages", "toolbar-messages", ToolbarMsg::Messages),
        ChallengeTool::Restart => ("restart", "action-restart", on_node),
        ChallengeTool::Wipe => ("wipe", "toolbar-wipe", on_node),
        ChallengeTool::Transfer => ("transfer", "action-transfer-leadership", on_node),
        ChallengeTool::Voters => ("voters", "toolbar-voters", on_node),
        ChallengeTool::Snapshot => ("snapshot", "details-take-a-snapshot", on_node),
        ChallengeTool::Shutdown => ("shutdown", "details-shut-down", on_node),
        ChallengeTool::Resume => ("resume", "action-resume", on_node),
        ChallengeTool::Clock => ("clock", "details-clock-rate", on_node),
        ChallengeTool::Durations | ChallengeTool::SyncInterval | ChallengeTool::Backup => {
            return ToolButton { name: "disks", text: label!("disks"), effect: Effect::ShowDisk(None) };
        }
    };
    ToolButton { name, text: label!(id), effect: Effect::Toolbar(msg) }
}

/// The buttons for a kind of action during a lesson's task. A task may need a second partition, so it keeps that button
/// beside *Heal*.
fn task_buttons(kind: ChallengeTool, sim: &Sim) -> Vec<ToolButton> {
    let is_healing = kind == ChallengeTool::Partition && sim.groups().last() > 0;
    if is_healing {
        vec![partition_button(), ToolButton { name: "heal", ..button(kind, sim) }]
    } else {
        vec![button(kind, sim)]
    }
}

pub fn buttons(run: RunContext<'_>, sim: &Sim) -> Vec<ToolButton> {
    if run.school.has_task() {
        let kinds = run.attempt().map_or(&SANDBOX[..], |attempt| &attempt.challenge.tools);
        return kinds.iter().flat_map(|&kind| task_buttons(kind, sim)).collect();
    }
    let add_node =
        ToolButton { name: "add-node", text: label!("toolbar-add-node"), effect: Effect::Toolbar(ToolbarMsg::AddNode) };
    SANDBOX.into_iter().map(|kind| button(kind, sim)).chain([add_node]).collect()
}

/// While *Force timeout* waits for its node: the ways to force several timeouts at once. A challenge has none.
pub fn contests(run: RunContext<'_>) -> Vec<(ToolbarMsg, String)> {
    let is_offered = run.toolbar.tool() == Some(Tool::OnNode(ChallengeTool::Timeout)) && run.attempt().is_none();
    let Some(session) = run.session.filter(|_| is_offered) else { return Vec::new() };
    let tie = tie_crash(session.sim())
        .map_or_else(|| label!("toolbar-tie"), |id| label!("toolbar-tie-with-crash", node = node_label(session, id)));
    vec![
        (ToolbarMsg::TwoCandidates, label!("toolbar-two-candidates")),
        (ToolbarMsg::Tie, tie),
        (ToolbarMsg::SplitVote, label!("toolbar-split-vote")),
    ]
}
