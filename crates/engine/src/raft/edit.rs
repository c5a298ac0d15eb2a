//! Direct edits of a replica's volatile state, such as making it the leader without an election.
//!
//! A simulation uses them to start from a state that the user describes. They bypass the protocol, so they can violate
//! its safety properties. Only the paper's Raft supports them, in `classic/edit.rs`.

use super::ids::ReplicaId;

/// A direct change of a replica's state. `Candidate` and `Leader` change neither the term nor the vote, so they require
/// a node that has already voted for itself in its current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateEdit {
    /// A follower that voted for itself becomes a candidate of its current term, and requests votes.
    Candidate,
    /// A follower that voted for itself becomes the leader of its current term.
    Leader,
    /// Sets a leader's nextIndex and matchIndex for one follower.
    Progress { follower: ReplicaId, next_index: u32, match_index: u32 },
}
