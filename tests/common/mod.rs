//! Seeded runs with faults of every kind, which several tests share.

use raftwerk::executor::NEVER;
use raftwerk::hunt;
#[allow(unused_imports, reason = "not every test draws settings")]
pub use raftwerk::hunt::random_cluster as record;
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Stream, scale};

/// Plays `steps` steps of a run and does something to it every now and then. Gives the session at its end.
pub fn faulty_run(seed: u64, steps: u64) -> Session {
    run(seed, steps, false)
}

/// The same with executors that are interfered with: steps cut into tasks, tasks run out of turn and cancelled.
#[allow(dead_code, reason = "not every test interferes with executors")]
pub fn run_with_tasks(seed: u64, steps: u64) -> Session {
    run(seed, steps, true)
}

fn run(seed: u64, steps: u64, with_tasks: bool) -> Session {
    let mut session = Session::from_run(record(seed)).expect("a good record");
    let mut random = Stream::of_link(seed ^ 0x5a5a, ReplicaId(22), ReplicaId(23));
    while session.position() < steps {
        for _ in 0..if with_tasks { scale(random.draw(), 4) } else { 0 } {
            session.step_task();
        }
        if scale(random.draw(), 8) == 0 {
            let count = u32::from(session.sim().replicas());
            let any = |random: &mut Stream| ReplicaId(u8::try_from(scale(random.draw(), count)).expect("small"));
            let (replica, from, to) = (any(&mut random), any(&mut random), any(&mut random));
            let command = hunt::random_command(session.sim(), &mut random, (replica, from, to), with_tasks);
            let (now_us, next_us) = (session.sim().now_us(), session.next_due_us());
            if next_us != NEVER {
                session.set_playhead(now_us + (next_us - now_us) / 2);
            }
            // Refused where it makes no sense (restarting what runs): then nothing has changed.
            let _ = session.act(command);
        }
        if !session.step() {
            break;
        }
    }
    session
}

/// A cluster at its start, with the settings of a new run on the page.
#[allow(dead_code, reason = "not every test crate uses it")]
pub fn new_run(family: Family, replicas: u8, seed: u64) -> Run {
    let mut run = Run::of(family);
    (run.replicas, run.seed) = (replicas, seed);
    run
}
