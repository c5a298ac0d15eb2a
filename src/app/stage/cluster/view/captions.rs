//! The short text beside a node in the cluster view: its membership, or in the [view of one
//! node](crate::app::stage::viewpoint), when it was last heard. Captions are translated only when they are drawn.

use super::scene::{Node, is_learner, is_voter};
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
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

    /// Whether the word inside a node already says the same.
    pub const fn is_implied_by(self, node: &Node) -> bool {
        match self {
            Self::Observer | Self::Learner => {
                node.is_observer && matches!(node.role, Some(RoleKind::Follower | RoleKind::Unattached))
            }
            Self::Spare => node.is_observer,
            _ => false,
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
