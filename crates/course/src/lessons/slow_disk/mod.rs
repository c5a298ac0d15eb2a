//! The [script](crate::lessons) of the lesson “Why does a slow disk depose a healthy leader?”
//!
//! A disk sync blocks the leader for longer than an election timeout. Its heartbeat waits behind the sync, so a
//! follower starts an election.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;
use raftwerk::raft::{TaskKind, Timer, TimerKind};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::after_setup(production_raft(|_| ()), seed, challenge::SLOW_DISKS)?;
    let is_syncing = |script: &Script| script.session.sim().busy(id(1)).is_some();
    let before_write = script.beat_now();
    script.idle_briefly();
    script.client_write(1, 1);
    script.run_until("the leader's sync", is_syncing)?;
    let during_sync = script.beat_now();
    let (_, timeout_beat) = script.await_candidate()?;
    claim(is_syncing(&script) && script.leaders() == [1], "a follower times out during the sync")?;
    let is_overdue = |(due_us, task)| {
        due_us < script.session.sim().now_us() && task == TaskKind::Timer(Timer::new(TimerKind::Heartbeat))
    };
    claim(script.tasks(1).into_iter().any(is_overdue), "a heartbeat waits behind the sync")?;
    script.run_until("the end of node 1's leadership", |script| script.role(1) != Some(RoleKind::Leader))?;
    claim(script.commit_index(1) < 2, "the write is not committed")?;
    let step_down = script.decision_after(timeout_beat.position, 1, StepDown, RuleName::HigherTerm)?;
    let chapters = vec![
        Chapter::text().on_screen("log").opening_beats(&[before_write.clone(), before_write.marking_nodes(&[1, 2, 3])]),
        Chapter::choices_from_text()
            .on_screen("log")
            .opening_beats(&[during_sync
                .marking_nodes_at_index(&[1], 2)
                .noting(&[2, 3], Fact::TimeoutRange)
                .showing(one(Message::ClientRequest).to(1))])
            // The callout of the second event would be about the vote that node 1 also refuses.
            .answer_beats(&[
                timeout_beat.with_playback_pause().showing(Movement::Events),
                step_down.marking_nodes(&[1]).showing(one(Message::VoteRequest).to(1).with(Field::Term)),
            ]),
        Chapter::choices_from_text()
            .on_screen("log")
            .opening_beats(&[timeout_beat.marking_nodes(&[1])])
            .answer_beats(&[timeout_beat.marking_nodes_at_index(&[1], 2)])
            .use_as_thumbnail(),
        Chapter::text().on_screen("log").opening_beats(&[timeout_beat.marking_nodes(&[])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
