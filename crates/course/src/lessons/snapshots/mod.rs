//! The [script](crate::lessons) of the lesson “When does a leader send a snapshot?”
//!
//! The leader compacts entries that node 3 lacks, so it must send InstallSnapshot (§7). In a second run, only a
//! follower compacts, and node 3 receives ordinary entries.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{AppendEntries, ClassicMessage, EntryId};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// Nodes 1 and 2 have applied five entries. Node 3 crashed after the first.
fn start_with_lagging_node(seed: u64) -> Result<Script, String> {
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
fn snapshot_last_entry(script: &Script, node: u8) -> Option<(u32, u64)> {
    Some(script.raft_replica(node)?.snapshot()?.last_included.into())
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = start_with_lagging_node(seed)?;
    let before_snapshot = script.beat_now();
    script.take_snapshot(1);
    let after_snapshot = script.beat_now();
    let has_only_snapshot = |script: &Script, node| {
        snapshot_last_entry(script, node) == Some((1, 5))
            && script.log(node).is_empty()
            && script.value_of_x(node) == Some(5)
    };
    claim(has_only_snapshot(&script, 1) && script.log(2).len() == 5, "only node 1 compacts its log")?;

    script.restart(3);
    let node_3_restarted = script.beat_now();
    script.run_until("InstallSnapshot", |script| {
        matches!(script.last_message_in_flight(1, 3), Some(ClassicMessage::InstallSnapshot(_)))
    })?;
    let snapshot_sent = script.beat_now();
    claim(script.next_and_match_index(1, 3) == Some((2, 1)), "node 3's nextIndex is 2")?;
    script.await_delivery(1, 3)?;
    let snapshot_installed = script.beat_now();
    claim(has_only_snapshot(&script, 3) && script.last_applied(3) == 5, "the snapshot replaces node 3's log")?;
    script.await_all_messages();
    script.write(1, 6);
    let after_write = script.beat_now();
    let follows_snapshot = matches!(
        script.last_message_in_flight(1, 3),
        Some(ClassicMessage::AppendEntries(AppendEntries { prev_log: EntryId { index: 5, term: 1 }, .. }))
    );
    script.await_delivery(1, 3)?;
    let append_decision = script.decision_after(after_write.position, 3, Append, RuleName::Consistency)?;
    claim(follows_snapshot && script.log(3) == [1], "node 3 accepts the entry that follows the snapshot")?;

    let mut second_run = start_with_lagging_node(seed)?;
    second_run.take_snapshot(2);
    let follower_compacted = second_run.beat_now();
    second_run.restart(3);
    let after_restart = second_run.beat_now();
    claim(has_only_snapshot(&second_run, 2) && second_run.log(1).len() == 5, "only node 2 compacts its log")?;
    second_run.run_until("node 3's catching up", |script| script.last_applied(3) == 5)?;
    let catch_up_decision = second_run.decision_after(after_restart.position, 3, Append, RuleName::Consistency)?;
    claim(snapshot_last_entry(&second_run, 3).is_none() && second_run.log(3).len() == 5, "node 3 receives entries")?;

    let chapters = vec![
        // How many entries can node 1 discard?
        Chapter::choices_from_text()
            .on_screen("log machine >snapshot")
            .opening_beats(&[
                before_snapshot.clone(),
                before_snapshot.clone(),
                before_snapshot.marking_nodes_at_index(&[1], 5),
            ])
            .answer_beats(&[after_snapshot.marking_nodes(&[1])])
            .exercise(challenge::uncommitted_tail),
        // Choices: x is "1" or "5".
        Chapter::choices(&[1, 5].map(|x| Condition::Value { node: 3, x }))
            .on_screen("snapshot machine lastApplied nextIndex <InstallSnapshot")
            .opening_beats(&[
                node_3_restarted.marking_nodes_at_index(&[3], 1),
                node_3_restarted.marking_nodes_at_index(&[1], 2),
                snapshot_sent
                    .marking_nodes(&[1, 3])
                    .showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex)),
            ])
            .answer_beats(&[snapshot_installed
                .marking_nodes(&[3])
                .showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex))])
            .use_as_thumbnail(),
        Chapter::text().on_screen("snapshot entry-6").opening_beats(&[
            after_write.marking_nodes_at_index(&[1], 6).showing(every(Message::Entries).from(1)),
            after_write.marking_nodes(&[1]).showing(one(Message::Entries).from(1).to(3).with(Field::PreviousEntry)),
            append_decision
                .marking_nodes_at_index(&[3], 6)
                .showing(one(Message::Entries).from(1).to(3).with(Field::PreviousEntry)),
        ]),
        // Choices: "the entries" if this one is in the log of node 3, and otherwise "a snapshot".
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 1, term: 1 }])
            .in_run(1)
            .on_screen("snapshot log")
            .opening_beats(&[follower_compacted.marking_nodes(&[2]), after_restart.marking_nodes(&[3])])
            .answer_beats(&[catch_up_decision
                .marking_nodes_at_index(&[1], 2)
                .showing(one(Message::Entries).from(1).to(3))]),
    ];
    PlayedLesson::expect_safe(&[&script, &second_run], chapters)
}
