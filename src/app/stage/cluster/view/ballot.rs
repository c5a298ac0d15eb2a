//! A *ballot* is the row of cards beside a candidate in the cluster view. It shows which voters have granted their
//! vote, which have rejected the candidate, and which have not been heard.
//!
//! A ballot shows only what its candidate knows. A vote that is still in flight appears at the voter and on its arrow.

use crate::explain::seeks_votes;
use crate::raft::{NoteCategory, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict, Voters};
use crate::session::Session;
use crate::sim::{Sim, TraceEvent, TraceEventKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    Granted,
    Rejected,
    NotHeard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub voters: Voters,
    pub granted: ReplicaSet,
    pub rejected: ReplicaSet,
}

/// Whether a node takes a role in the step with this trace.
fn takes_role(trace: &[TraceEvent], id: ReplicaId, role: RoleKind) -> bool {
    trace.iter().any(|event| match event.kind {
        TraceEventKind::Note(note) => event.replica == id && note.role_change().is_some_and(|change| change.to == role),
        _ => false,
    })
}

impl Ballot {
    fn new(voters: Voters, granted: ReplicaSet, rejected: ReplicaSet) -> Self {
        let granted = granted.intersection(voters.all());
        Self { voters, granted, rejected: rejected.intersection(voters.all()).without(granted) }
    }

    /// The ballot of a node that is requesting votes or pre-votes.
    pub fn in_progress(sim: &Sim, id: ReplicaId) -> Option<Self> {
        let tally = sim.votes(id).filter(|_| seeks_votes(sim, id))?;
        Some(Self::new(tally.voters, tally.granted, tally.refused))
    }

    /// The ballot of a node's last candidacy, if that was recent. The replica itself discards its tally when it ends.
    pub fn recount(session: &Session, candidate: ReplicaId) -> Option<Self> {
        // Walk back through the steps to the start of its candidacy, and collect the votes that it counted. A leader's
        // count ends with its win.
        let is_leader = session.sim().status(candidate)?.role == RoleKind::Leader;
        let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun()).map(|(_, trace)| trace);
        let past_steps = past_steps.skip_while(|trace| is_leader && !takes_role(trace, candidate, RoleKind::Leader));
        let events = past_steps.take_while(|trace| !takes_role(trace, candidate, RoleKind::Candidate)).flatten();
        let responses: Vec<_> = events
            .filter_map(|event| match event.kind {
                TraceEventKind::Note(note)
                    if event.replica == candidate && note.summary().category == NoteCategory::Count =>
                {
                    note.vote()
                }
                _ => None,
            })
            .collect();
        let senders = |has_granted: bool| {
            responses.iter().filter(move |&&(_, is_granted)| is_granted == has_granted).map(|&(id, _)| id)
        };
        let voters = session.sim().votes(candidate)?.voters;
        Some(Self::new(voters, senders(true).chain([candidate]).collect(), senders(false).collect()))
    }

    /// The ballot that elected a leader.
    fn winning(session: &Session, leader: ReplicaId) -> Option<Self> {
        let ballot @ Self { voters, .. } = Self::recount(session, leader)?;
        // The history may not reach back to the start of the election, and the voters may have changed since. So the
        // result is trusted only if it looks like the moment of a win: a majority that one vote fewer could break.
        let is_deciding = |id| !voters.is_majority(ballot.granted.without(ReplicaSet::only(id)));
        (voters.is_majority(ballot.granted) && ballot.granted.iter().any(is_deciding))
            .then(|| ballot.with_late_responses(session, leader))
    }

    /// Adds the responses that have reached a leader since its win. It no longer counts them, but their arrows are gone,
    /// and their senders' labels show the votes.
    fn with_late_responses(mut self, session: &Session, leader: ReplicaId) -> Self {
        let term = session.sim().status(leader).map_or(0, |status| status.epoch);
        let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun()).map(|(_, trace)| trace);
        for event in past_steps.take_while(|trace| !takes_role(trace, leader, RoleKind::Leader)).flatten() {
            let TraceEventKind::Delivered { from, summary, .. } = event.kind else { continue };
            if (event.replica, summary.traffic(), summary.epoch) != (leader, Traffic::Votes, term) {
                continue;
            }
            // A late answer to a pre-vote or to an earlier request looks the same, but need not agree with the vote.
            let voter = session.sim().status(from).filter(|status| status.epoch == term);
            let has_voted = voter.map(|status| status.voted == Some(leader));
            match summary.verdict {
                Verdict::Granted if has_voted != Some(false) => self.granted.insert(from),
                Verdict::Refused if has_voted != Some(true) => self.rejected.insert(from),
                _ => {}
            }
        }
        Self::new(self.voters, self.granted, self.rejected)
    }

    /// A node's ballot, up to the event that elects it. With `stays_after_win`, a leader's ballot stays after that.
    pub fn of(session: &Session, id: ReplicaId, stays_after_win: bool) -> Option<Self> {
        let is_leader = session.sim().replica(id).is_some() && session.sim().status(id)?.role == RoleKind::Leader;
        if is_leader && (stays_after_win || takes_role(session.last_step(), id, RoleKind::Leader)) {
            Self::winning(session, id)
        } else {
            Self::in_progress(session.sim(), id)
        }
    }

    pub const fn response(self, voter: ReplicaId) -> Response {
        if self.granted.contains(voter) {
            Response::Granted
        } else if self.rejected.contains(voter) {
            Response::Rejected
        } else {
            Response::NotHeard
        }
    }
}
