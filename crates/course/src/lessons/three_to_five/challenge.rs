//! The final [challenge](ChallengeSpec) and the exercise of the lesson “Why not go from three nodes to five in one
//! step?”
//!
//! One of three voters has failed for good. The student must change the voters so that another may fail, for example by
//! adding nodes 4 and 5, one at a time.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000), Crash(3)],
        allowed_tools: &[Tool::Voters],
        max_actions: 2,
        // Offset 0 is the leader's no-op, so offset 2 is the second change of the voters.
        goal: vec![Is(spare_voters_exactly(1)), Is(committed_offset(ANY_NODE, 2))],
        // Node 1, the leader, is asked to add node 4 and then node 5.
        solution: &[ChangeMembers(1, Add, &[4]), ChangeMembers(1, Add, &[5])],
        // `<` means that the page must show the membership only at the start.
        on_screen: "voters <membership",
        ..defaults_for(raft_with_newcomers(5, &[4, 5]))
    }
}

/// An exercise: make node 5 a voter too. The addition of node 4 must commit first, so the partition must heal.
pub fn second_change() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(3),
            WaitMs(2_500),
            Partition(&[&[3, 4, 5], &[1, 2]]),
            ChangeMembers(3, Add, &[4]),
            WaitMs(2_500),
        ],
        allowed_tools: &[Tool::Voters, Tool::Partition],
        goal: vec![Is(committed_offset(3, 1)), Voter(5)],
        solution: &[Heal, ChangeMembers(3, Add, &[5])],
        on_screen: "log voters without-one_change",
        ..defaults_for(raft_with_newcomers(5, &[4, 5]))
    }
}
