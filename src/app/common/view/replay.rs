//! What the page takes from the [`Replay`] of an event, besides its decisions.

use crate::decision::{Departure, Replay};
use crate::label;
use crate::raft::ReplicaId;
use crate::raft::checks::Check;
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Sim, TraceEventKind};

/// For each input: what `node` would have done under the standard rules, as a sentence, if that is something else.
pub fn standard_behaviours(session: &Session, replay: &Replay, node: ReplicaId) -> Vec<Option<String>> {
    let sentence = |departure| match departure {
        Departure::DoesNotAccept => label!("departure-does-not-accept"),
        Departure::Accepts => label!("departure-accepts"),
        Departure::DoesNotWin => label!("departure-does-not-win"),
        Departure::Wins => label!("departure-wins"),
        Departure::CommitsLess => label!("departure-commits-less"),
        Departure::CommitsMore => label!("departure-commits-more"),
        Departure::CountsOthers => label!("departure-counts-others"),
        Departure::OtherRole => label!("departure-other-role"),
        Departure::OtherTerm => label!("departure-other-term", term_word = wording::words(session).epoch),
        Departure::OtherLog => label!("departure-other-log"),
        Departure::OtherNextIndex => label!("departure-other-next-index"),
        Departure::DoesNotAnswer => label!("departure-does-not-answer"),
    };
    Departure::by_input(session, replay, node).into_iter().map(|departure| departure.map(sentence)).collect()
}

/// The state before the last event, and the checks made in it.
#[derive(Clone, Debug)]
pub struct Transition {
    pub before: Sim,
    /// The node that ran tasks in the event.
    pub node: Option<ReplicaId>,
    pub checks: Vec<Check>,
}

impl Transition {
    /// The last event, or the part of it that has run; `None` at the start of a run.
    #[must_use]
    pub fn last(session: &Session) -> Option<Self> {
        let replay = Replay::past(session, session.begun())?;
        debug_assert_eq!(replay.after().digests(), session.digests(), "the replay reaches the current state");
        let mut events = replay.inputs.iter().flat_map(|input| input.after.last_step());
        let (task_event, checks) =
            (events.find(|event| matches!(event.kind, TraceEventKind::Task { .. })), replay.checks());
        // An action can make checks without running a task. The node is then the one at which the action took place.
        let checked_action = replay.command().filter(|_| !checks.is_empty());
        let node = task_event.map(|event| event.replica).or(checked_action.map(|action| action.place()));
        Some(Self { before: replay.start, node, checks })
    }
}
