//! The [script](crate::lessons) of the lesson “Why does a follower never catch up?”
//!
//! The leader compacts its log faster than it can send a snapshot (§7). When node 3 has installed one, the entries
//! after it are gone, so it needs another.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

/// The last index that the node's snapshot covers.
fn snapshot_index(script: &Script, node: u8) -> u64 {
    script.raft_replica(node).and_then(|replica| replica.snapshot()).map_or(0, |snapshot| snapshot.last_included.index)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // The nodes take a snapshot every four entries, and keep only one of those entries in the log.
    let mut script = Script::after_setup(challenge::compacting_cluster(4, 1), seed, &[])?
        // Without a no-op, the value of each entry equals its index.
        .configure(|raft| raft.rules.no_op = false);
    script.force_timeout(1);
    script.wait_ms(1_000);
    script.add_client(Writes::Set);
    script.write_every_ms(500);
    // A leader stays with the first snapshot that it tried to send. Node 3 misses only one, so the snapshot that it
    // receives is the one in the table.
    script.run_until("node 3's snapshot", |script| snapshot_index(script, 3) == 12)?;
    script.crash(3);
    script.run_until("entry 17", |script| script.commit_index(1) == 17)?;
    script.restart(3);
    let restart_beat = script.beat_now();
    let is_sending_snapshot =
        |script: &Script| matches!(script.last_message_in_flight(1, 3), Some(ClassicMessage::InstallSnapshot(_)));
    // The first chunk leaves together with a message to node 2, which would get the label. The beat shows the second.
    script.run_until("a response", |script| !script.in_flight(3, 1).is_empty())?;
    script.await_delivery(3, 1)?;
    script.run_until("InstallSnapshot", is_sending_snapshot)?;
    claim(snapshot_index(&script, 1) == 16, "the leader's snapshot ends at index 16")?;
    let send_beat = script.beat_now();
    script.run_until("the leader's next snapshot", |script| snapshot_index(script, 1) == 20)?;
    let discard_beat = script.beat_now().marking_nodes_at_index(&[1], 17);
    script.run_until("an installed snapshot", |script| snapshot_index(script, 3) == 16)?;
    let install_beat = script.decision_after(discard_beat.position, 3, InstallSnapshot, RuleName::InstallSnapshot)?;
    script.run_until("another InstallSnapshot", is_sending_snapshot)?;
    let resend_beat = script.beat_now();
    script.run_until("a second installed snapshot", |script| snapshot_index(script, 3) > 16)?;
    claim(snapshot_index(&script, 3) < snapshot_index(&script, 1), "node 3 needs a third snapshot")?;
    let loop_beat = script.beat_now().marking_nodes_at_index(&[1, 3], snapshot_index(&script, 3) + 1);
    script.idle_briefly();
    script.write_every_ms(0);
    script.run_until("node 3's recovery", |script| script.last_applied(3) == script.commit_index(1))?;
    claim(script.leaders() == [1], "node 1 still leads")?;
    let chapters = vec![
        Chapter::text()
            .on_screen("snapshot log")
            .opening_beats(&[restart_beat.clone(), restart_beat.marking_nodes(&[3])]),
        Chapter::choices_from_text()
            .on_screen("snapshot entry-17")
            .opening_beats(&[
                send_beat.marking_nodes(&[3]).showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex)),
                send_beat.marking_nodes_at_index(&[1, 3], 17),
            ])
            .answer_beats(&[
                discard_beat.showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex)),
                install_beat
                    .with_playback_pause()
                    .showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex)),
                resend_beat
                    .marking_nodes(&[1])
                    .showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex)),
            ])
            .use_as_thumbnail(),
        Chapter::choices_from_text()
            .on_screen("snapshot log")
            .opening_beats(&[loop_beat.showing(one(Message::Snapshot).from(1).to(3).with(Field::SnapshotIndex))])
            .answer_beats(&[script.beat_now().marking_nodes(&[3]).showing(Movement::Events)]),
        Chapter::text().on_screen("snapshot log").opening_beats(&[resend_beat]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
