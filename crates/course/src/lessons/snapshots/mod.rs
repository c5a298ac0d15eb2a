//! The [script](crate::lessons) of the lesson “When does a leader send a snapshot?”
//!
//! The leader compacts entries that node 3 lacks, so it must send InstallSnapshot (§7). In a second run, only a
//! follower compacts, and node 3 receives ordinary entries.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. [`Chapter::on_screen()`] lists what the page must
//! show: `entry-6` is log index 6; `<InstallSnapshot` is that request in flight before the answer; `>snapshot` is the
//! snapshot after the answer; `machine` is the state machines.
//!
//! [`Chapter::choices`] asks a multiple-choice question. Each condition stands for one choice, which is correct if the
//! condition holds when the answer is shown.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// Nodes 1 and 2 have applied five entries. Node 3 crashed after the first.
fn lagging(seed: u64) -> Result<Script, String> {
    let mut script = Script::new(3, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_all_messages();
    script.crash(3);
    // Four writes: x = 2 to x = 5.
    script.write_batch(1, 2, 4);
    script.await_all_messages();
    script.await_heartbeat_round();
    claim(
        script.last_applied(1) == 5 && script.last_applied(2) == 5 && script.log(3) == [1],
        "node 3 lacks four entries",
    )?;
    Ok(script)
}

/// The lastIncludedTerm and lastIncludedIndex of a node's snapshot.
fn snapshot(script: &Script, node: u8) -> Option<(u32, u64)> {
    Some(script.raft(node)?.snapshot()?.last)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = lagging(seed)?;
    let full = script.beat_now();
    script.take_snapshot(1);
    let compacted = script.beat_now();
    let has_only_snapshot = |script: &Script, node| {
        snapshot(script, node) == Some((1, 5)) && script.log(node).is_empty() && script.value_of_x(node) == Some(5)
    };
    claim(has_only_snapshot(&script, 1) && script.log(2).len() == 5, "only node 1 compacts its log")?;

    script.restart(3);
    let returned = script.beat_now();
    script.run_until("InstallSnapshot", |script| {
        matches!(script.message(1, 3), Some(ClassicMessage::InstallSnapshot { .. }))
    })?;
    let sent = script.beat_now();
    claim(script.next_and_match_index(1, 3) == Some((2, 1)), "node 3's nextIndex is 2")?;
    script.await_delivery(1, 3)?;
    let installed = script.beat_now();
    claim(has_only_snapshot(&script, 3) && script.last_applied(3) == 5, "the snapshot replaces node 3's log")?;
    script.await_all_messages();
    script.write(1, 6);
    let written = script.beat_now();
    let follows_snapshot =
        matches!(script.message(1, 3), Some(ClassicMessage::AppendEntries { prev_index: 5, prev_term: 1, .. }));
    script.await_delivery(1, 3)?;
    let resumed = script.decision_after(written.position, 3, Append, RuleName::Consistency)?;
    claim(follows_snapshot && script.log(3) == [1], "node 3 accepts the entry that follows the snapshot")?;

    let mut second_run = lagging(seed)?;
    second_run.take_snapshot(2);
    let follower_compacted = second_run.beat_now();
    second_run.restart(3);
    let restarted = second_run.beat_now();
    claim(has_only_snapshot(&second_run, 2) && second_run.log(1).len() == 5, "only node 2 compacts its log")?;
    second_run.run_until("node 3's catching up", |script| script.last_applied(3) == 5)?;
    let caught_up = second_run.decision_after(restarted.position, 3, Append, RuleName::Consistency)?;
    claim(snapshot(&second_run, 3).is_none() && second_run.log(3).len() == 5, "node 3 receives entries")?;

    let chapters = vec![
        Chapter::choices(&[Condition::Value { node: 1, x: 5 }])
            .on_screen("log machine >snapshot")
            .opening_beats(&[full.clone(), full.clone(), full.marking_entry(&[1], 5)])
            .answer_beats(&[compacted.marking(&[1])])
            .exercise(challenge::uncommitted_tail),
        Chapter::choices(&[1, 5].map(|x| Condition::Value { node: 3, x }))
            .on_screen("snapshot machine lastApplied nextIndex <InstallSnapshot")
            .opening_beats(&[returned.marking(&[3]), returned.marking(&[1]), sent.marking(&[1, 3])])
            .answer_beats(&[installed.marking(&[3])])
            .use_as_thumbnail(),
        Chapter::text().on_screen("snapshot entry-6").opening_beats(&[
            written.marking_entry(&[1], 6),
            written.marking(&[1]),
            resumed,
        ]),
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 1, term: 1 }])
            .in_run(1)
            .on_screen("snapshot log")
            .opening_beats(&[follower_compacted.clone(), follower_compacted.marking(&[2]), restarted.marking(&[3])])
            .answer_beats(&[caught_up]),
    ];
    PlayedLesson::expect_safe(&[&script, &second_run], chapters)
}
