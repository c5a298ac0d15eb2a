//! Collects what a headline may report: the present state, and the *news*, which are the milestones since the user's
//! last move.

use super::statement::Statement;
use crate::explain::stall::{Past, Stall, diagnose, without_quorum};
use crate::explain::{Change, ClusterState, cluster_state, majority_state};
use crate::milestone::{Milestone, Reached};
use crate::moves::{is_forced_timeout, starts_something};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::changes::{SEARCHED_STEPS_MAX, last_notable_change};
use crate::report::wording;
use crate::requests::{OpenRequest, open_requests};
use crate::session::Session;
use crate::sim::{Mark, Placed, Sim};
use crate::text::Phrases;

/// Why the cluster makes no progress, if it makes none.
pub(super) fn current_stall(session: &Session) -> Option<Stall> {
    let past = Past { now_us: session.playhead_us(), marks: session.past_marks(), commands: session.past_commands() };
    match cluster_state(session.sim(), None) {
        ClusterState::Broken { .. } => None,
        ClusterState::TooFew => without_quorum(session.sim()),
        _ => diagnose(session.sim(), past),
    }
}

pub(super) struct Moment<'a> {
    pub session: &'a Session,
    pub sim: &'a Sim,
    pub phrases: Phrases,
    pub last_change: Option<Change>,
    pub state: ClusterState,
    pub stall: Option<Stall>,
    pub requests: Vec<OpenRequest>,
    pub news: Vec<Reached>,
    /// The position after the first event that can be news.
    start: u64,
}

impl<'a> Moment<'a> {
    /// Of a long stretch, only two parts are examined: the one around the last action, role change or commit, and the
    /// end. An idle cluster thus keeps its news.
    pub fn of(session: &'a Session) -> Self {
        let (sim, present) = (session.sim(), session.begun());
        let past_actions = session.past_commands();
        // An unfinished step can already have a mark.
        let last_mark = session.marks().iter().rfind(|mark| mark.step <= present);
        let last_activity =
            past_actions.last().map(|action| action.step + 1).max(last_mark.map(|mark| mark.step)).unwrap_or(0);
        let earliest = last_activity.saturating_sub(SEARCHED_STEPS_MAX);
        let mut recent_actions = past_actions.iter().rev().take_while(|action| action.step >= earliest);
        let start =
            recent_actions.find(|action| starts_something(action.command)).map_or(earliest, |action| action.step + 1);
        let activity_end = present.min(last_activity + SEARCHED_STEPS_MAX);
        let parts = [start..=activity_end, activity_end.max(present.saturating_sub(SEARCHED_STEPS_MAX)) + 1..=present];
        let last_change = last_notable_change(session).map(|(_, change, _)| change);
        Self {
            session,
            sim,
            phrases: wording::phrases(session),
            last_change,
            // A commit is news, and no state.
            state: majority_state(sim, last_change.filter(|change| !matches!(change, Change::Committed { .. }))),
            stall: current_stall(session),
            requests: open_requests(sim),
            news: parts.into_iter().flat_map(|part| session.milestones(part)).collect(),
            start,
        }
    }

    pub fn last_move(&self) -> Option<Placed> {
        self.session.past_commands().iter().rfind(|action| starts_something(action.command)).copied()
    }

    /// The node that the user's last move has timed out.
    pub fn forced_candidate(&self) -> Option<ReplicaId> {
        let command = self.last_move()?.command;
        is_forced_timeout(command).then(|| command.place())
    }

    /// While a client writes periodically, headlines about single writes would change all the time.
    pub fn has_steady_writes(&self) -> bool {
        self.sim.clients().iter().any(|client| client.every_us() > 0)
    }

    /// Most reasons hold only if the user has changed no rule of the protocol.
    pub fn has_standard_rules(&self) -> bool {
        self.sim.settings().protocol.changes().is_empty()
    }

    /// The marks since the user's last move, the latest first.
    pub fn recent_marks(&self) -> impl Iterator<Item = &Mark> {
        self.session.past_marks().iter().rev().take_while(|mark| mark.step >= self.start)
    }

    /// All nodes that have reached one kind of milestone among the news.
    pub fn nodes_in_news(&self, nodes_of: impl Fn(&Milestone) -> Option<ReplicaSet>) -> ReplicaSet {
        let sets = self.news.iter().filter_map(|reached| nodes_of(&reached.milestone));
        sets.fold(ReplicaSet::default(), ReplicaSet::union)
    }

    /// The latest news that `describe` has a headline for, unless a later event has a milestone that `ends_news`.
    pub fn latest_until(
        &self,
        ends_news: fn(&Milestone) -> bool,
        describe: impl Fn(&Reached) -> Option<Statement>,
    ) -> Option<Statement> {
        let start = self.news.iter().rfind(|reached| ends_news(&reached.milestone)).map_or(0, |end| end.position);
        let mut current_news = self.news.iter().rev().take_while(|reached| reached.position >= start);
        current_news.find_map(|reached| Some(Statement { position: Some(reached.position), ..describe(reached)? }))
    }

    /// The same for ordinary news, which a change of the leader ends.
    pub fn latest(&self, describe: impl Fn(&Reached) -> Option<Statement>) -> Option<Statement> {
        self.latest_until(|later| matches!(later, Milestone::Won { .. } | Milestone::SteppedDown { .. }), describe)
    }
}
