//! The final [challenge](ChallengeSpec) of the lesson “How do I replace a failed controller?”
//!
//! The student must replace voter 1 with the observer, node 4, and end with another leader that has lasted two seconds.
//! The cluster must tolerate a failure throughout, so the addition comes first.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(4_000)],
        given: vec![leader(1)],
        tools: &[Tool::Voters],
        actions: 2,
        limit_ms: 30_000,
        goal: vec![Voter(4), not(Voter(1)), Steady(2), not(leader(1)), Is(tolerates_failures(1))],
        failures: vec![Is(tolerates_failures(0))],
        solution: &[ChangeMembers(1, Add, &[4]), ChangeMembers(1, Remove, &[1])],
        refers_to: "voters membership log",
        ..on(kafka(1, |kraft| kraft.voters_from = VoterSource::Log))
    }
}
