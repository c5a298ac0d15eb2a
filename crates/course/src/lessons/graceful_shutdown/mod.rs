//! The [script](crate::lessons) of the lesson “How do you test a graceful shutdown?”
//!
//! A KRaft leader shuts down, and stops once it has a successor. In a second run its followers are down, so mock time
//! advances to its shutdown timeout.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{ShutdownOutcome, TaskKind, Timer, TimerKind};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(4);

/// Asks node 1 to shut down at 3 s. Returns the deadline of its shutdown timeout.
fn shut_down(run: &mut Script) -> Result<u64, String> {
    claim(run.leaders() == [1], "node 1 is the leader")?;
    run.shut_down(1);
    let announces =
        run.session.sim().flights().any(|(_, it)| it.message.summary().kind.rpc() == Some("EndQuorumEpoch"));
    claim(run.role(1) == Some(RoleKind::Resigned) && announces, "node 1 resigns and sends EndQuorumEpoch")?;
    let deadline_us = run.deadline_us(1, TaskKind::Timer(Timer::new(TimerKind::Shutdown)))?;
    claim(deadline_us == 8_000_000, "the timeout is scheduled for 8 s")?;
    Ok(deadline_us)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::controllers(seed, 0);
    let leading = run.moment().marking(&[1]);
    let deadline_us = shut_down(&mut run)?;
    let resigned = run.moment().marking(&[1]).at_task(TaskMark::ShutdownTimeout);
    run.until("the end of the shutdown", |run| run.role(1).is_none())?;
    let stopped = run.moment().marking(&[1]).at_task(TaskMark::ShutdownTimeout);
    let elected = run.decided(resigned.position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    let sim = run.session.sim();
    claim(
        sim.ended(id(1)) == Some(ShutdownOutcome::Completed) && sim.now_us() < deadline_us,
        "the shutdown completes in time",
    )?;
    claim(run.leaders().len() == 1 && run.tasks(1).is_empty(), "node 1 has a successor and no tasks")?;
    let successor = run.leaders()[0];
    run.wait(1_000);
    run.fail_next_task(successor)?;
    let failed = run.moment().marking(&[successor]);

    let mut alone = Script::controllers(seed, 0);
    alone.crash(2);
    alone.crash(3);
    let deadline_us = shut_down(&mut alone)?;
    let requested = alone.moment().marking(&[1]).at_task(TaskMark::ShutdownTimeout);
    alone.until("the last event before the deadline", |run| run.session.next_due_us() >= deadline_us)?;
    let waiting = alone.moment().marking(&[1]).at_task(TaskMark::ShutdownTimeout);
    claim(alone.role(1) == Some(RoleKind::Resigned), "node 1 is still waiting")?;
    alone.session.step();
    let timed_out = alone.moment().marking(&[1]).at_task(TaskMark::ShutdownTimeout);
    let sim = alone.session.sim();
    claim(
        sim.ended(id(1)) == Some(ShutdownOutcome::TimedOut) && sim.now_us() == deadline_us,
        "one step reaches the deadline",
    )?;
    let replay = Script::of(alone.session.run());
    claim(replay.session.digests() == alone.session.digests(), "a replay is identical")?;

    let chapters = vec![
        Chapter::choices(&[leads(ANY_NODE)])
            .refers_to("executor")
            .opening(&[leading, resigned])
            .answer(&[elected.marking(&elected.nodes), stopped])
            .follow_up(failed),
        Chapter::choices(&[Condition::Role { node: 1, role: RoleKind::Resigned }])
            .in_run(1)
            .refers_to("executor")
            .opening(&[requested.marking(&[2, 3]), requested.marking(&[]), requested])
            .answer(std::slice::from_ref(&waiting)),
        Chapter::text().in_run(1).refers_to("executor").opening(&[waiting.marking(&[]), waiting]),
        Chapter::text().in_run(1).refers_to("executor").opening(&[timed_out]),
    ];
    Played::safe(&[&run, &alone], chapters)
}
