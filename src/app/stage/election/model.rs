//! The logic of an [election by hand](crate::app::stage::election), in which the clock stands still and the user
//! triggers every timeout, delivery and fault. It reads and writes the URL, and gives clicks and playback commands their
//! meaning.

use super::view::picture::winner;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::paging::Paging;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::toolbar::model::{ToolButton, button};
use crate::document::input::single_run;
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::{Traffic, Verdict};
use crate::scenario::Run;
use crate::session::{Session, Undoing};
use crate::sim::{Command, FlightName, Placed, Sim};

/// Whether a run has the default cluster (`Run::newcomer`), and the user has chosen each of its events: every step is a
/// timeout, a delivery, a drop, a crash or a restart at time 0. It must not stop inside an event (`tasks`), or have scheduled actions (`plans`) or
/// chapters.
pub fn is_by_hand(run: &Run) -> bool {
    let mut initial_run = run.at_start(run.seed).into_new_run();
    initial_run.title.clear();
    let is_manual_event = |(step, action): (u64, &Placed)| {
        (action.step, action.at_us) == (step, 0)
            && matches!(
                action.command,
                Command::RunNow { .. }
                    | Command::Drop { .. }
                    | Command::Crash { keep_unflushed: false, .. }
                    | Command::Restart { is_wiped: false, .. }
            )
    };
    initial_run == Run::newcomer()
        && (0..).zip(&run.commands).all(is_manual_event)
        && run.position <= run.commands.len() as u64
        && (run.tasks, run.playhead_us) == (0, 0)
        && run.plans.is_empty()
        && run.chapters.is_empty()
}

/// The election in a URL fragment, or a new one if that is empty. `None` if the fragment has anything else.
pub fn open(fragment: &str) -> Option<Session> {
    let run = if fragment.is_empty() { Run::newcomer() } else { single_run(fragment)? };
    let mut session = Session::from_run(Some(run).filter(is_by_hand)?).ok()?;
    // The sender of the link may have stepped back first. Replay to the end and return, so that the later steps are
    // listed too.
    let position = session.position();
    session.seek(session.commands().len() as u64);
    session.seek(position);
    // Reject a link whose replay differs from what was recorded.
    session.difference().is_none().then_some(session)
}

/// The inverse of [`open`].
pub fn election_fragment(session: &Session) -> String {
    if session.commands().is_empty() { String::new() } else { session.run().to_link() }
}

/// The vote request or response that *Step* delivers. Responses come first, so that each vote is counted before the
/// next request arrives. A message to a node that is down comes last.
pub fn next_vote_message(sim: &Sim) -> Option<FlightName> {
    let vote_flights = sim.flights().filter(|(_, flight)| flight.message.summary().traffic() == Traffic::Votes);
    let (flight_key, _) = vote_flights.min_by_key(|(flight_key, flight)| {
        (sim.replica(flight_key.to).is_none(), flight.message.summary().verdict == Verdict::Request, flight_key.to)
    })?;
    Some((flight_key.from, flight_key.to, flight_key.number, flight_key.is_copy))
}

/// The buttons of the bottom bar. The forward one delivers the messages until a node has won.
pub fn paging(session: &Session) -> Paging {
    let next_message = if winner(session.sim()).is_some() { None } else { next_vote_message(session.sim()) };
    Paging {
        back: can_undo(session).then_some(Effect::Branches(BranchMsg::Undo)),
        forward: next_message.map(|message| Effect::Act(ClusterAction::Deliver(message))),
        forward_text: label!("election-deliver"),
        is_forward_primary: next_message.is_some(),
    }
}

/// The faults that the user can inject. There are none before the first timeout.
pub fn tools(session: &Session) -> Vec<ToolButton> {
    if session.position() == 0 {
        return Vec::new();
    }
    let effect = Effect::Toolbar(ToolbarMsg::Use(NodeTool::Drop));
    let drop_button = ToolButton { name: "drop", text: label!("action-drop"), effect, fold: None };
    let node_buttons =
        [Tool::Crash, Tool::Restart].map(|tool| ToolButton { fold: None, ..button(tool, session.sim()) });
    [drop_button].into_iter().chain(node_buttons).collect()
}

/// What an effect asks of an election by hand.
#[derive(Clone, Copy, Debug)]
pub enum ElectionInput {
    Act(ClusterAction),
    UseToolbar(ToolbarMsg),
    /// Goes to the moment after this many steps.
    GoTo(u64),
    Undo,
    Nothing,
}

impl ElectionInput {
    /// Translates an effect. There is no inspector, so selecting something acts on it. `None` if the effect has its
    /// usual meaning.
    pub fn of(effect: &Effect, session: &Session, pending_tool: Option<NodeTool>) -> Option<Self> {
        // The session has a future if the user has stepped back, so that recorded steps lie ahead.
        let (position, has_future) = (session.position(), session.has_future());
        let deliver = |message| Self::Act(ClusterAction::Deliver(message));
        Some(match *effect {
            Effect::Toolbar(msg) => Self::UseToolbar(msg),
            Effect::View(ViewMsg::Select(Some(Selected::Message(message)))) if pending_tool == Some(NodeTool::Drop) => {
                Self::Act(ClusterAction::Drop(message))
            }
            Effect::View(ViewMsg::Select(Some(Selected::Node(node)))) => Self::Act(ClusterAction::TimeOut(node)),
            Effect::View(ViewMsg::Select(Some(Selected::Message(message))))
            | Effect::Act(ClusterAction::Deliver(message)) => deliver(message),
            Effect::Branches(BranchMsg::Redo) if has_future && !session.can_redo() => Self::GoTo(position + 1),
            Effect::Playback(PlaybackMsg::Step { .. }) if has_future => Self::GoTo(position + 1),
            Effect::Playback(PlaybackMsg::Step { .. }) => {
                next_vote_message(session.sim()).map_or(Self::Nothing, deliver)
            }
            Effect::Playback(PlaybackMsg::Back { .. }) => Self::GoTo(position.saturating_sub(1)),
            Effect::Branches(BranchMsg::Undo) => Self::Undo,
            Effect::Inspect(_) => Self::Nothing,
            _ => return None,
        })
    }
}

/// Whether *Undo* reverses an edit. Otherwise it goes back one step, because a link has no undo history, and the user
/// may be looking at an earlier step than the newest.
fn reverses_edit(session: &Session) -> bool {
    !session.has_future() && matches!(session.next_undoing(), Some(Undoing::Reverse(_)))
}

pub fn can_undo(session: &Session) -> bool {
    session.position() > 0 || reverses_edit(session)
}

pub fn undo(session: &mut Session) {
    if reverses_edit(session) && session.undo().is_ok() {
        return;
    }
    let is_newest_step = !session.has_future();
    session.undo_with(|session| {
        session.step_back();
        if is_newest_step {
            session.forget_ahead();
        }
    });
}

/// Discards all steps, in a way that *Undo* reverses.
pub fn restart(session: &mut Session) {
    if !session.commands().is_empty() {
        // Add an undo entry that returns to this moment.
        session.mark_place();
        session.seek(0);
        session.forget_ahead();
    }
}
