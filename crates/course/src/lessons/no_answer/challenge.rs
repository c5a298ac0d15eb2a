//! The final [challenge](ChallengeSpec) and the exercise of the lesson “My request timed out. Was it committed?”
//!
//! A client without a session has asked to add 1 to x. The student must get that request applied twice, by duplicating
//! it or dropping its response.
//!
//! In each setup, node 1 becomes the leader, and the client has a request timeout of 1,500 ms. `ClientWrite(1)` adds 1.
//! `Duplicate` and `DropMessage` name a message by its sender and its receiver. `on_screen` lists what the page must
//! show, where `machine` means the state machines.

use crate::challenges::prelude::*;

/// Varies the start for each [case](crate::challenges::cases) of the challenge: up to three additions have completed,
/// and the next one is still in flight as a request, a response or a log entry.
fn vary_request(spec: &mut ChallengeSpec, case: usize) {
    // Each message takes 100 ms. So after 30 ms the request is in flight, after 130 ms the entry, and after 330 ms the
    // response.
    let (request_age_ms, solution): (u64, &[Step]) = match case % 3 {
        0 => (30, &[Duplicate(CLIENT, 1)]),
        1 => (330, &[DropMessage(1, CLIENT)]),
        _ => (130, &[WaitMs(200), DropMessage(1, CLIENT)]),
    };
    let earlier_additions = case.div_ceil(2);
    let earlier_steps = [ClientWrite(1), WaitMs(2_000)].repeat(earlier_additions);
    spec.clusters[0].links = link_with_latency(100, 100);
    spec.setup = concat_steps(&[
        &[ForceTimeout(1), WaitMs(1_000), AddClient(Writes::Add, 1_500)],
        &earlier_steps,
        &[ClientWrite(1), WaitMs(request_age_ms)],
    ]);
    // Each earlier addition counts once, and the last one twice.
    spec.goal = vec![Is(Value { node: 1, x: earlier_additions as u64 + 2 })];
    spec.solution = solution;
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000), AddClient(Writes::Add, 1_500), ClientWrite(1), WaitMs(20)],
        allowed_tools: &[Tool::Messages],
        max_actions: 2,
        time_limit_ms: 10_000,
        goal: vec![Is(Value { node: 1, x: 2 })],
        solution: &[Duplicate(CLIENT, 1)],
        on_screen: "client log machine",
        vary_case: Some(vary_request),
        varies_log_length: false,
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}

/// An exercise: the same attempt against a client with a session. The duplicate is committed, but does not change x.
pub fn repeated_request() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            AddClient(Writes::AddOnce, 1_500),
            ClientWrite(1),
            WaitMs(2_000),
            ClientWrite(1),
            WaitMs(10),
        ],
        allowed_tools: &[Tool::Messages],
        time_limit_ms: 10_000,
        // Offset 0 registers the session, 1 and 2 are the additions, and 3 is the duplicate.
        goal: vec![Is(committed_offset(1, 3)), Is(Value { node: 1, x: 2 })],
        solution: &[Duplicate(CLIENT, 1)],
        on_screen: "log machine",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
