//! The final [challenge](ChallengeSpec) of the lesson “Where does KRaft truncate a diverged log?”
//!
//! The KRaft leader is isolated with an uncommitted record. The student must make it truncate that record, by electing
//! another leader and healing the partition.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        // Isolate node 1, and write x = 1 there. That record gets offset 1.
        setup: &[WaitMs(3_000), Partition(&[&[2, 3], &[1]]), Write(1, 1), WaitMs(500)],
        true_at_start: vec![leader(1), Is(Copies { offset: 1, count: 1 })],
        allowed_tools: &[Tool::Timeout, Tool::Partition],
        time_limit_ms: 20_000,
        goal: vec![not(Is(EntryTerm { node: 1, offset: 1, term: 1 }))],
        // The attempt fails if node 1 commits the record.
        failures: vec![Is(committed_offset(1, 1))],
        solution: &[ForceTimeout(3), ForceTimeout(2), Heal],
        // `<` means that the page must show the partition only at the start.
        on_screen: "log <partition",
        ..defaults_for(kraft_with_manual_elections())
    }
}
