//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(4_000)],
        given: vec![leader(1)],
        tools: &[Tool::Voters],
        actions: 2,
        limit_ms: 30_000,
        goal: vec![Voter(4), not(Voter(1)), Steady(2), not(leader(1)), Is(Spare(1))],
        failures: vec![Is(Spare(0))],
        solution: &[ChangeMembers(1, Add, &[4]), ChangeMembers(1, Remove, &[1])],
        refers_to: "voters membership log",
        ..on(kafka(1, |kraft| kraft.voters_from = VoterSource::Log))
    }
}
