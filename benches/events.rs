//! Checked events a second, natively: deliveries, timers and commands, with all invariants on.

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}

#[cfg(not(target_arch = "wasm32"))]
mod size;

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use crate::size::sized;
    use criterion::{BatchSize, Criterion, Throughput};
    use raftwerk::raft::{Family, ReplicaId};
    use raftwerk::scenario::Run;
    use raftwerk::session::Session;
    use raftwerk::sim::{Command, Placed, Sim};

    #[expect(clippy::disallowed_types, reason = "this measures real time")]
    type Start = std::time::Instant;

    const EVENTS: u64 = 100_000;
    /// Twenty a second.
    const APPEND_EVERY_US: u64 = 50_000;

    const FAMILIES: [(Family, &str); 2] = [(Family::KRaft, "KRaft"), (Family::Classic, "Raft")];

    /// A cluster that has had a leader for a while, and the leader.
    fn warm(family: Family, replicas: u8) -> (Sim, ReplicaId) {
        let mut session = Session::from_run(Run::of(family).resized(replicas)).expect("a good record");
        while session.sim().steps() < sized(20_000, 2_000) {
            session.step();
        }
        let (leader, _) = session.leader().expect("it has a leader by now");
        (session.sim().clone(), leader)
    }

    /// Runs a cluster for so many events, with a client that appends a record at `leader` every `append_every_us` (0: never).
    /// Appends count as events.
    fn run_events(sim: &mut Sim, events: u64, leader: ReplicaId, append_every_us: u64) {
        let until = sim.steps() + events;
        let mut append_at_us = sim.now_us() + append_every_us;
        while sim.steps() < until {
            if append_every_us > 0 && sim.next_due_us() >= append_at_us {
                let command = Command::Append { replica: leader, key: 1, value: sim.steps(), count: 1 };
                sim.perform(Placed::manual(sim.steps(), append_at_us, command)).expect("the leader runs");
                append_at_us += append_every_us;
            } else if !sim.step() {
                break;
            }
        }
    }

    fn events(c: &mut Criterion) {
        let mut group = c.benchmark_group("checked events");
        group.throughput(Throughput::Elements(EVENTS)).sample_size(10);
        for (family, protocol) in FAMILIES {
            for (replicas, append_every_us, name) in
                [(5, 0, "idle"), (25, 0, "idle"), (5, APPEND_EVERY_US, "at 20 appends a second")]
            {
                let (sim, leader) = warm(family, replicas);
                let run = |mut sim: Sim| {
                    run_events(&mut sim, sized(EVENTS, 100), leader, append_every_us);
                    sim
                };
                let name = format!("{protocol}, {replicas} replicas {name}, {EVENTS} events");
                group.bench_function(name, |b| b.iter_batched(|| sim.clone(), run, BatchSize::LargeInput));
            }
        }
        group.finish();
    }

    fn cases() -> impl Iterator<Item = ((Family, &'static str), (u64, &'static str))> {
        let loads = [(0, "idle"), (APPEND_EVERY_US, "at 20 appends a second")];
        FAMILIES.into_iter().flat_map(move |family| loads.into_iter().map(move |load| (family, load)))
    }

    /// A million events, in quarters: the rate must not fall as the log grows.
    fn million() {
        for ((family, protocol), (append_every_us, name)) in cases() {
            let (mut sim, leader) = warm(family, 5);
            let mut rates = Vec::new();
            for _ in 0..4 {
                let start = Start::now();
                run_events(&mut sim, sized(250_000, 100), leader, append_every_us);
                rates.push(format!("{:.2}", 0.25 / start.elapsed().as_secs_f64()));
            }
            let records = sim.log(leader).map_or(0, raftwerk::raft::Log::end_offset);
            println!(
                "{protocol}, 5 replicas {name}, a million events in quarters: {} million a second; {records} records at the end",
                rates.join(", ")
            );
        }
    }

    /// What live checking costs, in turns so that a noisy machine is noisy to both.
    fn checking() {
        for ((family, protocol), (append_every_us, name)) in cases() {
            let (sim, leader) = warm(family, 5);
            let (mut checked, mut unchecked) = (sim.clone(), sim);
            unchecked.stop_checking();
            let mut took = [0.0; 2];
            for _ in 0..10 {
                for (sim, took) in [&mut checked, &mut unchecked].into_iter().zip(&mut took) {
                    let start = Start::now();
                    run_events(sim, sized(50_000, 100), leader, append_every_us);
                    *took += start.elapsed().as_secs_f64();
                }
            }
            let share = (took[0] - took[1]) / took[0] * 100.0;
            println!(
                "{protocol}, 5 replicas {name}: live checking takes {share:.1} % of the run's time (aim at most 33 %)"
            );
        }
    }

    pub fn main() {
        let mut criterion = Criterion::default().configure_from_args();
        events(&mut criterion);
        million();
        checking();
        criterion.final_summary();
    }
}
