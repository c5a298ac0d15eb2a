//! The final [challenge](ChallengeSpec) of the lesson “How do I replace a failed controller?”
//!
//! The student must replace voter 1 with the observer, node 4, and end with another leader that has lasted two seconds.
//! The cluster must tolerate a failure throughout, so the addition comes first.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(4_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Voters],
        max_actions: 2,
        time_limit_ms: 30_000,
        goal: vec![Voter(4), not(Voter(1)), Steady(2), not(leader(1)), Is(spare_voters_exactly(1))],
        failures: vec![Is(spare_voters_exactly(0))],
        // Both requests go to the leader, node 1: add node 4, and then remove node 1.
        solution: &[ChangeMembers(1, Add, &[4]), ChangeMembers(1, Remove, &[1])],
        on_screen: "voters membership log",
        // Three controllers, whose voter set can change, and one observer.
        ..defaults_for(kraft_with_brokers(1, |kraft| kraft.voters_from = VoterSource::Log))
    }
}
