//! The configuration as the leader sees it, and whether the leader would accept a change.

use crate::executor::NEVER;
use crate::raft::{MemberChange, Replica, ReplicaId, ReplicaSet, Timer, TimerKind, Voters};
use crate::session::Session;
use crate::sim::{Command, Sim};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    pub leader: ReplicaId,
    pub voters: Voters,
    pub learners: ReplicaSet,
    /// The offset of the first entry of the leader's term, while that is not committed. No change is accepted until
    /// then.
    pub awaited_offset: Option<u64>,
}

impl Membership {
    /// `None` if there is no leader.
    #[must_use]
    pub fn of(session: &Session) -> Option<Self> {
        let (leader, _) = session.leader()?;
        let replica = session.sim().replica(leader)?;
        let awaited_offset =
            replica.commits_from().filter(|&first_offset| replica.status().committed.unwrap_or(0) <= first_offset);
        Some(Self { leader, voters: replica.votes().voters, learners: replica.learners(), awaited_offset })
    }

    #[must_use]
    pub const fn change_command(&self, change: MemberChange, nodes: ReplicaSet) -> Command {
        Command::ChangeMembers { replica: self.leader, how: change, who: nodes }
    }
}

/// Whether a leader has accepted a change, and is still waiting for the new voter or for the commit.
pub fn has_pending_change(sim: &Sim, leader: ReplicaId) -> bool {
    let timers = [TimerKind::CatchUp, TimerKind::VoterChange].map(Timer::new);
    sim.timers(leader).is_some_and(|(armed, _)| timers.into_iter().any(|timer| armed.get(timer).at_us != NEVER))
}

/// The node that the last requested change was to make a voter, if it is running and is not one yet.
pub fn awaited_voter(session: &Session) -> Option<ReplicaId> {
    let mut past_actions = session.actions().iter().rev().skip_while(|action| action.step >= session.position());
    let (change, nodes) = past_actions.find_map(|action| match action.command.as_command()? {
        Command::ChangeMembers { how, who, .. } => Some((how, who)),
        _ => None,
    })?;
    let sim = session.sim();
    nodes.iter().find(|&id| change == MemberChange::Add && sim.replica(id).is_some() && !sim.voters().contains(id))
}
