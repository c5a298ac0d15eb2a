//! The cases of the course's challenges. They differ enough that the solution of one rarely solves another.

use super::cast::Cast;
use super::design::Design;
use crate::script::{Script, start};
use crate::steps::Step::{self, Client, ClientWrite, Crash, Duplicate, Lose, Restart, Timeout, Wait, Write};
use crate::steps::{CLIENT, latency};
use raftwerk::lesson::challenge::{Challenge, Check, Tool};
use raftwerk::session::Condition;
use raftwerk::sim::{Command, Writes};

pub const COUNT: usize = 6;

static THREE_NODES: [[u8; 3]; COUNT] = [[1, 2, 3], [2, 3, 1], [3, 1, 2], [2, 1, 3], [3, 2, 1], [1, 3, 2]];
static FIVE_NODES: [[u8; 5]; COUNT] =
    [[1, 2, 3, 4, 5], [4, 3, 5, 1, 2], [2, 5, 1, 3, 4], [5, 1, 4, 2, 3], [3, 4, 2, 5, 1], [2, 4, 5, 3, 1]];
const PREFIXES: [u8; COUNT] = [0, 1, 2, 1, 0, 2];

/// The third log is the most up-to-date one: by its term, by its length, or by both.
const ELECTION_LOGS: [[&[u32]; 5]; COUNT] = [
    [&[1, 1, 1, 1], &[1, 1, 1], &[1, 2], &[1], &[1]],
    [&[1, 1, 1, 1], &[1, 2], &[1, 2, 2], &[1], &[1]],
    [&[1, 2, 2, 2], &[1, 2], &[1, 3], &[1], &[1]],
    [&[1, 1], &[1, 1, 1], &[1, 1, 1, 1], &[1], &[1, 1]],
    [&[1, 1, 1, 1, 1], &[1, 1, 3], &[1, 1, 3, 3], &[1, 1], &[1, 1]],
    [&[1, 2, 2, 2], &[1, 1, 1], &[1, 2, 3], &[1], &[1, 2]],
];

fn joined(parts: &[&[Step]]) -> &'static [Step] {
    parts.concat().leak()
}

/// Too many or too few nodes are running for a commit by exactly three.
fn vary_running_nodes(design: &mut Design, case: usize) {
    let (crashes, repair): (&[Step], &[Step]) = match case {
        0 => (&[], &[Crash(4), Crash(5)]),
        2 | 4 => (&[Crash(5)], &[Crash(4)]),
        3 => (&[Crash(2), Crash(3), Crash(4), Crash(5)], &[Restart(3), Restart(4)]),
        _ => (&[Crash(3), Crash(4), Crash(5)], &[Restart(3)]),
    };
    design.tools = &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Write];
    (design.setup, design.solution) = (joined(&[design.setup, crashes]), joined(&[repair, &[Write(1, 1)]]));
}

/// After some earlier additions, either the request, the response or the entry is in flight.
fn vary_request(design: &mut Design, case: usize) {
    let (age_ms, solution): (u64, &[Step]) = match case % 3 {
        0 => (30, &[Duplicate(CLIENT, 1)]),
        1 => (330, &[Lose(1, CLIENT)]),
        _ => (130, &[Wait(200), Lose(1, CLIENT)]),
    };
    let count = case.div_ceil(2);
    let earlier = [ClientWrite(1), Wait(2_000)].repeat(count);
    design.clusters[0].links = latency(100, 100);
    design.setup =
        joined(&[&[Timeout(1), Wait(1_000), Client(Writes::Add, 1_500)], &earlier, &[ClientWrite(1), Wait(age_ms)]]);
    design.goal = vec![Check::Is(Condition::Value { node: 1, x: count as u64 + 2 })];
    design.solution = solution;
}

/// Gives the initial entries distinct values, so that an overwritten one visibly disappears.
fn number_entries(design: &mut Design) {
    for run in &mut design.clusters {
        let mut script = Script::of(run.clone());
        script.act(Command::NumberEntries);
        run.commands = script.session.run().commands;
    }
    design.setup = joined(&[&[Wait(10)], design.setup]);
}

pub fn build(lesson: &str, mut design: Design, case: usize) -> Result<Challenge, String> {
    match lesson {
        "write-done" => vary_running_nodes(&mut design, case),
        "no-answer" => vary_request(&mut design, case),
        "longest-log" => design.clusters[0].starts = ELECTION_LOGS[case].map(|log| start(log, 3, 1)).into(),
        // Once a node has granted a vote, it does not persist its vote for itself either, so the leader can forget too.
        "vote-on-disk" => design.setup = joined(&[&[Timeout(3), Wait(500), Timeout(2), Wait(500)], design.setup]),
        _ => {}
    }
    let roles: &[u8] = if design.clusters[0].replicas == 3 { &THREE_NODES[case] } else { &FIVE_NODES[case] };
    // The first of these shows no logs, and the others have varied theirs above.
    let prefix = if ["who-leads", "longest-log", "no-answer"].contains(&lesson) { 0 } else { PREFIXES[case] };
    let has_logs = !design.clusters[0].starts.is_empty();
    let mut design = Cast { roles, prefix }.apply(design);
    if has_logs {
        number_entries(&mut design);
    }
    // A run's seed identifies its case.
    Ok(Challenge { roles: roles.to_vec(), ..design.build_with_seeds(100 * (case as u64 + 1), 1)? })
}
