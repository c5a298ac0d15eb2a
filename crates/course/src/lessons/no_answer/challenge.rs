//! The final [challenge](ChallengeSpec) and the exercise of the lesson “My request timed out. Was it committed?”
//!
//! A client without a session has asked to add 1 to x. The student must get that request applied twice, by duplicating
//! it or dropping its response.

use crate::challenges::prelude::*;

/// Varies the start for each [case](crate::challenges::cases) of the challenge: up to three additions have completed,
/// and the next one is still in flight as a request, a response or a log entry.
fn vary_request(design: &mut Design, case: usize) {
    let (age_ms, solution): (u64, &[Step]) = match case % 3 {
        0 => (30, &[Duplicate(CLIENT, 1)]),
        1 => (330, &[DropMessage(1, CLIENT)]),
        _ => (130, &[Wait(200), DropMessage(1, CLIENT)]),
    };
    let count = case.div_ceil(2);
    let earlier = [ClientWrite(1), Wait(2_000)].repeat(count);
    design.clusters[0].links = latency(100, 100);
    design.setup = joined(&[
        &[ForceTimeout(1), Wait(1_000), AddClient(Writes::Add, 1_500)],
        &earlier,
        &[ClientWrite(1), Wait(age_ms)],
    ]);
    design.goal = vec![Is(Value { node: 1, x: count as u64 + 2 })];
    design.solution = solution;
}

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), AddClient(Writes::Add, 1_500), ClientWrite(1), Wait(20)],
        tools: &[Tool::Messages],
        actions: 2,
        limit_ms: 10_000,
        goal: vec![Is(Value { node: 1, x: 2 })],
        solution: &[Duplicate(CLIENT, 1)],
        refers_to: "client log machine",
        vary: Some(vary_request),
        has_prefixes: false,
        ..on(manual(3, |_| ()))
    }
}

/// An exercise: the same attempt against a client with a session. The duplicate is committed, but does not change x.
pub fn repeated_request() -> Design {
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            AddClient(Writes::AddOnce, 1_500),
            ClientWrite(1),
            Wait(2_000),
            ClientWrite(1),
            Wait(10),
        ],
        tools: &[Tool::Messages],
        limit_ms: 10_000,
        goal: vec![Is(committed(1, 3)), Is(Value { node: 1, x: 2 })],
        solution: &[Duplicate(CLIENT, 1)],
        refers_to: "log machine",
        ..on(manual(3, |_| ()))
    }
}
