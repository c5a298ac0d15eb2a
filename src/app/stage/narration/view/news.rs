//! Collects what has happened since the user's last move, which is all that the headline may report.

use crate::app::common::view::changes::SEARCHED_STEPS_MAX;
use crate::milestone::{LogEntry, Milestone, NodeReaction, Reached, Reaction};
use crate::moves::is_forced_timeout;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{Action, Command, Mark, MarkKind, Placed};

/// Delivering or dropping a message by hand only does the network's work, and starts nothing new.
const fn is_move(action: Action) -> bool {
    is_forced_timeout(action) || !matches!(action, Action::Command(Command::RunNow { .. } | Command::Drop { .. }))
}

const fn is_election(mark: &Mark) -> bool {
    matches!(mark.what, MarkKind::Became { role: RoleKind::Candidate | RoleKind::Leader, .. })
}

pub(super) struct News<'a> {
    /// `None` if there was none, or if much has happened since.
    pub last_move: Option<Action>,
    /// The deliveries and drops since then.
    pub later_actions: &'a [Placed<Action>],
    /// Whether a node has been a candidate or has won since then.
    pub has_election: bool,
    pub milestones: Vec<Reached>,
    pub reactions: Vec<NodeReaction>,
}

impl<'a> News<'a> {
    /// Of a long stretch, only two parts are examined: the one around the last action, role change or commit, and the
    /// end. An idle cluster thus keeps its news.
    pub fn of(session: &'a Session) -> Self {
        let present = session.begun();
        let past_actions =
            &session.actions()[..session.actions().partition_point(|action| action.step < session.position())];
        let past_marks = &session.marks()[..session.marks().partition_point(|mark| mark.step <= present)];
        let last_activity =
            past_actions.last().map(|action| action.step + 1).max(past_marks.last().map(|mark| mark.step)).unwrap_or(0);
        let earliest = last_activity.saturating_sub(SEARCHED_STEPS_MAX);
        let mut recent_actions = past_actions.iter().rev().take_while(|action| action.step >= earliest);
        let last_move = recent_actions.find(|action| is_move(action.command));
        let start = last_move.map_or(earliest, |action| action.step + 1);
        let activity_end = present.min(last_activity + SEARCHED_STEPS_MAX);
        let parts = [start..=activity_end, activity_end.max(present.saturating_sub(SEARCHED_STEPS_MAX)) + 1..=present];
        Self {
            last_move: last_move.map(|action| action.command),
            later_actions: &past_actions[past_actions.partition_point(|action| action.step < start)..],
            has_election: past_marks.iter().rev().take_while(|mark| mark.step >= start).any(is_election),
            milestones: parts.iter().flat_map(|part| session.milestones(part.clone())).collect(),
            reactions: parts.into_iter().flat_map(|part| session.reactions(part)).collect(),
        }
    }

    /// The position of the last milestone of a kind, or 0.
    fn last_position_of(&self, is_wanted: fn(&Milestone) -> bool) -> u64 {
        self.milestones.iter().rfind(|reached| is_wanted(&reached.milestone)).map_or(0, |reached| reached.position)
    }

    pub fn last_win_position(&self) -> u64 {
        self.last_position_of(|milestone| matches!(milestone, Milestone::Won { .. }))
    }

    pub fn has_won_after(&self, winner: ReplicaId, position: u64) -> bool {
        let mut later = self.milestones.iter().filter(|reached| reached.position > position);
        later.any(|reached| matches!(reached.milestone, Milestone::Won { node, .. } if node == winner))
    }

    pub fn last_retry_position(&self) -> u64 {
        self.last_position_of(|milestone| matches!(milestone, Milestone::Retried(_)))
    }

    pub fn last_step_down_position(&self) -> u64 {
        self.last_position_of(|milestone| matches!(milestone, Milestone::SteppedDown { .. }))
    }

    pub fn follows_wipe(&self) -> bool {
        matches!(self.last_move, Some(Action::Command(Command::Restart { is_wiped: true, .. })))
    }

    /// The entries that a node has appended after a position.
    pub fn appended_after(&self, node: ReplicaId, position: u64) -> impl Iterator<Item = &LogEntry> {
        self.milestones.iter().flat_map(move |reached| match &reached.milestone {
            Milestone::LogChanged { nodes, appended, .. } if reached.position > position && nodes.contains(node) => {
                &appended[..]
            }
            _ => &[],
        })
    }

    pub fn nodes_with(&self, reaction: Reaction) -> ReplicaSet {
        self.reactions.iter().filter(|other| other.reaction == reaction).map(|other| other.node).collect()
    }
}
