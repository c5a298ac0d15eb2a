//! Finds the next event that answers "What happens next?" in a run: an election is won or lost, an entry is committed
//! or overwritten, or a safety property is violated.

use crate::raft::{NoteCategory, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{MarkKind, Sim, TraceEventKind};

/// A search ends after this many of the cluster's longest timeouts, or after this many events.
pub(super) const TIMEOUTS_MAX: u64 = 10;
pub(super) const EVENTS_MAX: u64 = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    Violation,
    Win {
        node: ReplicaId,
        term: u32,
    },
    Commit,
    /// A node has deleted entries that conflict with the leader's log.
    Loss,
    /// A candidate has lost this election.
    Defeat(Campaign),
}

/// An election or a pre-vote that a running node can still win, as far as it knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Campaign {
    pub node: ReplicaId,
    pub term: u32,
    pub is_pre_vote: bool,
}

fn winnable_campaigns(sim: &Sim) -> Vec<Campaign> {
    let campaign = |node| {
        let (status, votes) = (sim.status(node)?, sim.votes(node)?);
        let can_win = votes.voters.is_majority(votes.voters.all().without(votes.refused));
        let is_pre_vote = status.role == RoleKind::Prospective;
        let is_campaigning = is_pre_vote || status.role == RoleKind::Candidate;
        (can_win && is_campaigning).then_some(Campaign { node, term: status.epoch, is_pre_vote })
    };
    sim.ids().filter_map(campaign).collect()
}

/// The election that a candidate lost in the last event. While a rival can still win, it counts only if the candidate
/// has started another election.
fn lost_campaign(campaigns_before: &[Campaign], sim: &Sim) -> Option<Campaign> {
    let ongoing_campaigns = winnable_campaigns(sim);
    let ended_campaign = campaigns_before
        .iter()
        .find(|campaign| !ongoing_campaigns.contains(campaign) && sim.replica(campaign.node).is_some())?;
    let is_defeat = if ongoing_campaigns.iter().any(|campaign| campaign.node == ended_campaign.node) {
        // The election that follows a successful pre-vote is not a defeat.
        !ended_campaign.is_pre_vote
    } else {
        ongoing_campaigns.is_empty()
    };
    is_defeat.then_some(*ended_campaign)
}

impl Milestone {
    /// The most significant milestone in the last event.
    fn reached(campaigns_before: &[Campaign], session: &Session) -> Option<Self> {
        // Marks are the run's index of notable moments, sorted by step. Among those of this step, the lowest rank wins.
        let (position, marks) = (session.position(), session.marks());
        let later_marks = marks[marks.partition_point(|mark| mark.step < position)..].iter();
        let ranked_milestones =
            later_marks.take_while(|mark| mark.step == position).filter_map(|mark| match mark.what {
                MarkKind::Broken => Some((0, Self::Violation)),
                MarkKind::Became { role: RoleKind::Leader, epoch } => {
                    Some((1, Self::Win { node: mark.replica, term: epoch }))
                }
                MarkKind::Committed { .. } => Some((2, Self::Commit)),
                MarkKind::Became { .. } | MarkKind::Stopped | MarkKind::Fault => None,
            });
        let has_lost_entries = session.last_step().iter().any(|event| match event.what {
            TraceEventKind::Note(note) => note.summary().theme == NoteCategory::TRUNCATION,
            _ => false,
        });
        ranked_milestones
            .min_by_key(|&(rank, _)| rank)
            .map(|(_, milestone)| milestone)
            .or(has_lost_entries.then_some(Self::Loss))
            .or_else(|| lost_campaign(campaigns_before, session.sim()).map(Self::Defeat))
    }

    /// The milestone in the last event of a run, if there is one.
    pub fn last(session: &Session) -> Option<Self> {
        let sim_before = session.after_step(session.position().checked_sub(1)?)?;
        Self::reached(&winnable_campaigns(&sim_before), session)
    }

    /// Advances a run to its next milestone. Returns `None` if the search reaches its limit; the run has then advanced
    /// too.
    pub fn advance_to_next(session: &mut Session) -> Option<Self> {
        Self::advance_to(session, |_| true)
    }

    /// Like [`advance_to_next`](Self::advance_to_next), but passes over commits and lost entries.
    pub fn advance_to_election_result(session: &mut Session) -> Option<Self> {
        Self::advance_to(session, |milestone| !matches!(milestone, Self::Commit | Self::Loss))
    }

    fn advance_to(session: &mut Session, is_wanted: fn(&Self) -> bool) -> Option<Self> {
        let timeout_us = session.base().protocol.longest_timeout_us();
        let deadline_us = session.playhead_us().saturating_add(TIMEOUTS_MAX * timeout_us);
        for _ in 0..EVENTS_MAX {
            let campaigns_before = winnable_campaigns(session.sim());
            if session.next_due_us() > deadline_us || !session.step() {
                break;
            }
            if let Some(milestone) = Self::reached(&campaigns_before, session).filter(is_wanted) {
                return Some(milestone);
            }
        }
        None
    }
}
