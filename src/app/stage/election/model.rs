//! Which runs an [election by hand](crate::app::stage::election) can show, its buttons, and what a press means there.

use super::view::text::awaits_heartbeats;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg};
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::paging::Paging;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::decision::Refusal;
use crate::label;
use crate::raft::{Family, Traffic, Verdict};
use crate::scenario::Run;
use crate::session::{Session, Undoing};
use crate::sim::{Command, Extensions, FlightName, Sim};

const NODES_MAX: u8 = 7;
/// A longer run opens in the sandbox, which shows the progress of its replay.
const POSITION_MAX: u64 = 200_000;

/// Whether a run is Raft without membership changes, snapshots, pauses or slow disks, and has no text of its own.
pub fn can_show(run: &Run) -> bool {
    let needs_sandbox = |command: Command| {
        command.concerns_disk()
            || matches!(command, Command::ChangeMembers { .. } | Command::TakeSnapshot { .. } | Command::Pause { .. })
    };
    let mut commands =
        run.commands.iter().map(|placed| placed.command).chain(run.plans.iter().map(|plan| plan.command));
    run.protocol.family() == Family::Classic
        && run.replicas <= NODES_MAX
        && run.protocol.voters(run.replicas).all().len() == u32::from(run.replicas)
        && !run.protocol.takes_snapshots()
        && run.extensions == Extensions::default()
        && !commands.any(needs_sandbox)
        && run.chapters.is_empty()
        && run.tasks == 0
        && run.position <= POSITION_MAX
}

/// The fragment of an election's URL. The start of the default cluster needs none.
pub fn election_fragment(run: &Run) -> String {
    let is_at_start = run.commands.is_empty() && run.plans.is_empty() && (run.position, run.playhead_us) == (0, 0);
    if is_at_start && run.at_start(run.seed).into_new_run() == Run::newcomer() { String::new() } else { run.to_link() }
}

/// The message that the forward button delivers. A vote is counted before the next request arrives, and the winner's
/// heartbeats come before the requests that it no longer needs.
fn next_message(sim: &Sim) -> Option<FlightName> {
    let (key, _) = sim.flights().min_by_key(|(key, flight)| {
        let summary = flight.message.summary();
        let rank = match (summary.traffic() == Traffic::Votes, summary.verdict == Verdict::Request) {
            (true, false) => 0,
            (false, true) => 1,
            (true, true) => 2,
            (false, false) => 3,
        };
        (sim.replica(key.to).is_none(), rank, key.to)
    })?;
    Some((key.from, key.to, key.number, key.is_copy))
}

/// *Try without this rule*, while a node's refusal is on screen.
pub fn rule_offer(run: RunContext<'_>) -> Option<Offer> {
    run.callout.and_then(|_| run.rule_offer(|session| Refusal::at(session, session.position())))
}

/// Whether *Undo* reverses an edit. A link has no such history, and the user may be looking at an earlier step.
fn reverses_edit(session: &Session) -> bool {
    !session.has_future() && matches!(session.next_undoing(), Some(Undoing::Reverse(_)))
}

pub fn paging(session: &Session) -> Paging {
    let next_message = next_message(session.sim());
    Paging {
        back: (session.position() > 0 || reverses_edit(session)).then_some(Effect::Branches(BranchMsg::Undo)),
        forward: next_message.map(|message| Effect::Act(ClusterAction::Deliver(message))),
        forward_text: label!("election-deliver"),
        is_forward_primary: next_message.is_some() && !awaits_heartbeats(session),
    }
}

/// What an effect means in an election by hand. There are no cards, so selecting something acts on it. `None` if it does
/// nothing.
pub fn meaning(effect: Effect, session: &Session, pending_tool: Option<NodeTool>) -> Option<Effect> {
    Some(match effect {
        Effect::View(ViewMsg::Select(Some(selected))) => match selected {
            Selected::Node(node) => Effect::Toolbar(ToolbarMsg::FireTimer(node)),
            Selected::Message(message) if pending_tool == Some(NodeTool::Drop) => {
                Effect::Act(ClusterAction::Drop(message))
            }
            Selected::Message(message) => Effect::Act(ClusterAction::Deliver(message)),
            _ => return None,
        },
        Effect::Playback(PlaybackMsg::Step { .. })
            if let Some(message) = next_message(session.sim()).filter(|_| !session.has_future()) =>
        {
            Effect::Act(ClusterAction::Deliver(message))
        }
        Effect::Branches(BranchMsg::Undo) if !reverses_edit(session) => Effect::Election(ElectionMsg::GoBack),
        Effect::Inspect(_) => return None,
        other => other,
    })
}
