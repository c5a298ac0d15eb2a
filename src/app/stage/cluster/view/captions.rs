//! The short text beside a node in the cluster view: its membership, or in the [view of one
//! node](crate::app::stage::viewpoint), when it was last heard. Captions are translated only when they are drawn.

use crate::label;
use crate::raft::{Replica, ReplicaId, RoleKind};
use crate::report::wording::language;
use crate::sim::Sim;
use crate::text::Terminology;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Caption {
    OldAndNewVoter,
    OldVoter,
    NewVoter,
    Observer,
    Learner,
    /// A Raft node outside the configuration.
    Spare,
    /// The node through which the run is seen.
    You,
}

impl Caption {
    pub fn text(self) -> String {
        match self {
            Self::OldAndNewVoter => label!("table-voter-both"),
            Self::OldVoter => label!("table-voter-old"),
            Self::NewVoter => label!("table-voter-new"),
            Self::Observer => label!("table-observer"),
            Self::Learner => label!("table-learner"),
            Self::Spare => label!("raft-spare"),
            Self::You => label!("viewpoint-you"),
        }
    }
}

/// A node's part in the cluster's configuration; `None` for an ordinary voter.
pub fn membership_caption(sim: &Sim, terminology: &Terminology, id: ReplicaId) -> Option<Caption> {
    // During joint consensus, the pair says whether the node is among the old and among the new voters.
    Some(match sim.voters().both().map(|voter_sets| voter_sets.map(|set| set.contains(id))) {
        Some([true, true]) => Caption::OldAndNewVoter,
        Some([true, false]) => Caption::OldVoter,
        Some([false, true]) => Caption::NewVoter,
        _ if is_voter(sim, id) => return None,
        // In KRaft, where followers pull entries, every non-voter is an observer.
        _ if terminology.pulls => Caption::Observer,
        _ if is_learner(sim, id) => Caption::Learner,
        _ => Caption::Spare,
    })
}

/// When the viewing node last received a message from another node, or the past role in which that node sent it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LastHeard {
    Never,
    /// The elapsed time, in tenths of a second.
    Ago(u64),
    /// The protocol's word for a term, and the term that the node led.
    AsLeader(&'static str, u32),
    AsCandidate,
}

impl LastHeard {
    pub const fn after(elapsed_us: u64) -> Self {
        Self::Ago(elapsed_us / 100_000)
    }

    pub fn text(self) -> String {
        match self {
            Self::Never => label!("viewpoint-never"),
            Self::Ago(0) => label!("viewpoint-just-now"),
            Self::Ago(tenths) => label!("viewpoint-ago", seconds = format!("{}.{}", tenths / 10, tenths % 10)),
            Self::AsLeader(term_word, term) => label!("viewpoint-led", name = term_word, term = term),
            Self::AsCandidate => label!("viewpoint-was-candidate"),
        }
    }
}

/// Whether a node is drawn as a voter. Usually the cluster's configuration decides. In Raft, two leaders can have
/// different configurations during a partition, so a node also counts if both it and the running leader that it follows
/// list it as a voter. That does not apply to KRaft (`pulls`).
pub(super) fn is_voter(sim: &Sim, id: ReplicaId) -> bool {
    let lists_as_voter = |other| sim.votes(other).is_some_and(|votes| votes.voters.contains(id));
    let leader = sim
        .status(id)
        .filter(|_| !language().terminology_of(sim.settings().protocol.family()).pulls)
        .and_then(|status| status.leader);
    let is_leading = |other| sim.replica(other).is_some_and(|replica| replica.status().role == RoleKind::Leader);
    sim.is_voter(id) || lists_as_voter(id) && leader.is_some_and(|leader| is_leading(leader) && lists_as_voter(leader))
}

/// The leader's configuration says who is a learner. Without a leader, the node's own does.
pub(super) fn is_learner(sim: &Sim, id: ReplicaId) -> bool {
    let leader_or_self = sim.leader().map_or(id, |(leader, _)| leader);
    sim.replica(leader_or_self).is_some_and(|replica| replica.learners().contains(id))
}
