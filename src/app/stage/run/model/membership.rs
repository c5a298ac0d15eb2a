//! The configuration as the leader sees it, and whether the leader would accept a change.

use crate::raft::{MemberChange, Replica, ReplicaId, ReplicaSet, Voters};
use crate::session::Session;
use crate::sim::Command;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    pub leader: ReplicaId,
    pub voters: Voters,
    pub learners: ReplicaSet,
    /// The offset of the first entry of the leader's term, while that is not committed. No change is accepted until
    /// then. It is `None` if the leader accepts a change anyway, and appends a no-op entry for it.
    pub awaited_offset: Option<u64>,
}

impl Membership {
    /// `None` if there is no leader.
    #[must_use]
    pub fn of(session: &Session) -> Option<Self> {
        let (leader, _) = session.leader()?;
        let replica = session.sim().replica(leader)?;
        let must_commit_first = |&first_offset: &u64| {
            replica.status().committed.unwrap_or(0) <= first_offset && !session.base().protocol.has_no_op_on_demand()
        };
        let awaited_offset = replica.commits_from().filter(must_commit_first);
        Some(Self { leader, voters: replica.votes().voters, learners: replica.learners(), awaited_offset })
    }

    #[must_use]
    pub const fn change_command(&self, change: MemberChange, nodes: ReplicaSet) -> Command {
        Command::ChangeMembers { replica: self.leader, change, nodes }
    }
}
