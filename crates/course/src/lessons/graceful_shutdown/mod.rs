//! The [script](crate::lessons) of the lesson “How do you test a graceful shutdown?”
//!
//! A KRaft leader shuts down, and stops once it has a successor. In a second run its followers are down, so mock time
//! advances to its shutdown timeout.
//!
//! Every chapter shows the *Executor* panel, which lists one node's tasks.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{Rpc, ShutdownOutcome, TaskKind, Timer, TimerKind};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(4);

/// Asks node 1 to shut down at 3 s. Returns the deadline of its shutdown timeout.
fn shut_down(script: &mut Script) -> Result<u64, String> {
    claim(script.leaders() == [1], "node 1 is the leader")?;
    script.shut_down(1);
    let has_announced_resignation = script
        .session
        .sim()
        .flights()
        .any(|(_, flight)| flight.message.summary().kind.rpc() == Some(Rpc::EndQuorumEpoch));
    claim(
        script.role(1) == Some(RoleKind::Resigned) && has_announced_resignation,
        "node 1 resigns and sends EndQuorumEpoch",
    )?;
    let deadline_us = script.deadline_us(1, TaskKind::Timer(Timer::new(TimerKind::Shutdown)))?;
    claim(deadline_us == 8_000_000, "the timeout is scheduled for 8 s")?;
    Ok(deadline_us)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::kraft_with_brokers(seed, 0);
    let leader_beat = script.beat_now().marking_nodes(&[1]);
    let deadline_us = shut_down(&mut script)?;
    let resignation_beat = script.beat_now().marking_nodes(&[1]).marking_task(TaskMark::ShutdownTimeout);
    script.run_until("the end of the shutdown", |script| script.role(1).is_none())?;
    let stop_beat = script.beat_now().marking_nodes(&[1]).marking_task(TaskMark::ShutdownTimeout);
    let vote_beat = script.last_decision_after(resignation_beat.position, 1, GrantVote, RuleName::UpToDate)?;
    let sim = script.session.sim();
    claim(
        sim.ended(id(1)) == Some(ShutdownOutcome::Completed) && sim.now_us() < deadline_us,
        "the shutdown completes in time",
    )?;
    claim(script.leaders().len() == 1 && script.tasks(1).is_empty(), "node 1 has a successor and no tasks")?;
    // For the follow-up question, a task fails on the new leader.
    let successor = script.leaders()[0];
    script.wait_ms(1_000);
    script.fail_next_task(successor)?;
    let task_failure_beat = script.beat_now().marking_nodes(&[successor]);

    let mut lone_script = Script::kraft_with_brokers(seed, 0);
    lone_script.crash(2);
    lone_script.crash(3);
    let deadline_us = shut_down(&mut lone_script)?;
    let request_beat = lone_script.beat_now().marking_nodes(&[1]).marking_task(TaskMark::ShutdownTimeout);
    lone_script
        .run_until("the last event before the deadline", |script| script.session.next_due_us() >= deadline_us)?;
    let waiting_beat = lone_script.beat_now().marking_nodes(&[1]).marking_task(TaskMark::ShutdownTimeout);
    claim(lone_script.role(1) == Some(RoleKind::Resigned), "node 1 is still waiting")?;
    lone_script.session.step();
    let timeout_beat = lone_script.beat_now().marking_nodes(&[1]).marking_task(TaskMark::ShutdownTimeout);
    let sim = lone_script.session.sim();
    claim(
        sim.ended(id(1)) == Some(ShutdownOutcome::TimedOut) && sim.now_us() == deadline_us,
        "one step reaches the deadline",
    )?;
    let replay = Script::from_run(lone_script.session.run());
    claim(replay.session.digests() == lone_script.session.digests(), "a replay is identical")?;

    let chapters = vec![
        Chapter::yes_if(leads(ANY_NODE))
            .on_screen("executor")
            .opening_beats(&[leader_beat, resignation_beat.showing(every(Message::EndQuorumEpoch).from(1))])
            .answer_beats(&[
                vote_beat
                    .marking_nodes(&[1])
                    .marking_task(TaskMark::Message)
                    .showing(one(Message::GrantedVote).from(1)),
                stop_beat.showing(one(Message::BeginQuorumEpoch).to(1)),
            ])
            .follow_up_beat(task_failure_beat),
        Chapter::yes_if(Condition::Role { node: 1, role: RoleKind::Resigned })
            .in_run(1)
            .on_screen("executor")
            .opening_beats(&[request_beat.marking_nodes(&[2, 3]), request_beat.marking_nodes(&[]), request_beat])
            .answer_beats(&[waiting_beat.showing(every(Message::EndQuorumEpoch).from(1))]),
        Chapter::text()
            .in_run(1)
            .on_screen("executor")
            .opening_beats(&[waiting_beat.marking_nodes(&[]), waiting_beat.inviting_next_task()]),
        Chapter::text().in_run(1).on_screen("executor").opening_beats(&[timeout_beat]),
    ];
    PlayedLesson::expect_safe(&[&script, &lone_script], chapters)
}
