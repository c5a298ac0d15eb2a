//! The [script](crate::lessons) of the lesson “Why does a slow disk depose a healthy leader?”
//!
//! A disk sync blocks the leader for longer than an election timeout. Its heartbeat waits behind the sync, so a
//! follower starts an election.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use raftwerk::raft::{TaskKind, Timer, TimerKind};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::SLOW_DISKS)?;
    let is_syncing = |run: &Script| run.session.sim().busy(id(1)).is_some();
    let idle = run.moment();
    run.linger();
    run.client_write(1, 1);
    run.until("the leader's sync", is_syncing)?;
    let syncing = run.moment();
    let (_, timeout) = run.await_candidate()?;
    claim(is_syncing(&run) && run.leaders() == [1], "a follower times out during the sync")?;
    let is_overdue = |(due_us, task)| {
        due_us < run.session.sim().now_us() && task == TaskKind::Timer(Timer::new(TimerKind::Heartbeat))
    };
    claim(run.tasks(1).into_iter().any(is_overdue), "a heartbeat waits behind the sync")?;
    run.until("the end of node 1's leadership", |run| run.role(1) != Some(RoleKind::Leader))?;
    claim(run.commit_index(1) < 2, "the write is not committed")?;
    let deposed = run.decided(timeout.position, 1, StepDown, RuleName::HigherTerm)?;
    // The student chooses among these causes. Only the condition of the true one holds.
    let (partition, busy_leader, crash) = (Condition::NoMajority, tolerates_failures(1), tolerates_failures(0));
    let chapters = vec![
        Chapter::text().refers_to("log").opening(&[idle.clone(), idle.marking(&[1, 2, 3])]),
        Chapter::choices(&[leads(1)])
            .refers_to("log")
            .opening(&[syncing.framing(&[1], 2), syncing.marking(&[2, 3])])
            .answer(&[timeout.stopping(), deposed]),
        Chapter::choices(&[partition, busy_leader, crash])
            .refers_to("executor")
            .opening(std::slice::from_ref(&timeout))
            .answer(&[timeout.marking(&[1])])
            .thumbnail(),
        Chapter::text().refers_to("log").opening(&[timeout.framing(&[1], 2)]),
    ];
    Played::safe(&[&run], chapters)
}
