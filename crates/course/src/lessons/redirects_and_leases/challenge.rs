//! The final [challenge](ChallengeSpec) of the lesson “How do redirects and lease reads work?”
//!
//! The leader holds a lease, and is isolated with the client. The student must cause a stale read. Slowing its clock to
//! 25% makes the lease outlast the next election.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // The client waits up to 1.5 s for a response, and writes x = 1.
            AddClient(Writes::Set, 1_500),
            ClientWrite(1),
            WaitMs(1_700),
            Partition(&[&[1, CLIENT], &[2, 3]]),
        ],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Clock, Tool::Write, Tool::Read],
        time_limit_ms: 60_000,
        goal: vec![Is(SAFETY_VIOLATED)],
        failures: vec![not(leader(1))],
        allows_violation: true,
        // Node 1 slows to 25%. After the election, node 2 writes x = 2, but the client still reads from node 1.
        solution: &[SetClockRate(1, 25), WaitMs(24_000), Write(2, 2), ClientRead],
        // The page displays the lease, the state machines, and the responses that the client has received.
        on_screen: "lease machine receipts",
        ..defaults_for(raft_with_manual_elections(3, |raft| {
            (raft.election_min_ms, raft.election_max_ms) = (20_000, 25_000);
            (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true);
        }))
    }
}
