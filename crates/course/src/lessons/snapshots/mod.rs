//! The [script](crate::lessons) of the lesson “When does a leader send a snapshot?”
//!
//! The leader compacts entries that node 3 lacks, so it must send InstallSnapshot (§7). In a second run, only a
//! follower compacts, and node 3 receives ordinary entries.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer, and `>`
//! after it.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5);

/// Nodes 1 and 2 have applied five entries. Node 3 crashed after the first.
fn lagging(seed: u64) -> Result<Script, String> {
    let mut run = Script::new(3, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    run.crash(3);
    run.write_batch(1, 2, 4);
    run.await_all_messages();
    run.await_heartbeat_round();
    claim(run.last_applied(1) == 5 && run.last_applied(2) == 5 && run.log(3) == [1], "node 3 lacks four entries")?;
    Ok(run)
}

/// The lastIncludedTerm and lastIncludedIndex of a node's snapshot.
fn snapshot(run: &Script, node: u8) -> Option<(u32, u64)> {
    Some(run.raft(node)?.snapshot()?.last)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = lagging(seed)?;
    let full = run.moment();
    run.take_snapshot(1);
    let compacted = run.moment();
    let has_only_snapshot = |run: &Script, node| {
        snapshot(run, node) == Some((1, 5)) && run.log(node).is_empty() && run.value(node) == Some(5)
    };
    claim(has_only_snapshot(&run, 1) && run.log(2).len() == 5, "only node 1 compacts its log")?;

    run.restart(3);
    let returned = run.moment();
    run.until("InstallSnapshot", |run| matches!(run.message(1, 3), Some(ClassicMessage::InstallSnapshot { .. })))?;
    let sent = run.moment();
    claim(run.indexes(1, 3) == Some((2, 1)), "node 3's nextIndex is 2")?;
    run.await_delivery(1, 3)?;
    let installed = run.moment();
    claim(has_only_snapshot(&run, 3) && run.last_applied(3) == 5, "the snapshot replaces node 3's log")?;
    run.await_all_messages();
    run.write(1, 6);
    let written = run.moment();
    let follows = matches!(run.message(1, 3), Some(ClassicMessage::AppendEntries { prev_index: 5, prev_term: 1, .. }));
    run.await_delivery(1, 3)?;
    let resumed = run.decided(written.position, 3, Append, RuleName::Consistency)?;
    claim(follows && run.log(3) == [1], "node 3 accepts the entry that follows the snapshot")?;

    let mut kept = lagging(seed)?;
    kept.take_snapshot(2);
    let follower_compacted = kept.moment();
    kept.restart(3);
    let restarted = kept.moment();
    claim(has_only_snapshot(&kept, 2) && kept.log(1).len() == 5, "only node 2 compacts its log")?;
    kept.until("node 3's catching up", |run| run.last_applied(3) == 5)?;
    let caught_up = kept.decided(restarted.position, 3, Append, RuleName::Consistency)?;
    claim(snapshot(&kept, 3).is_none() && kept.log(3).len() == 5, "node 3 receives entries")?;

    let chapters = vec![
        Chapter::choices(&[Condition::Value { node: 1, x: 5 }])
            .refers_to("log machine >snapshot")
            .opening(&[full.clone(), full.clone(), full.framing(&[1], 5)])
            .answer(&[compacted.marking(&[1])])
            .exercise(challenge::uncommitted_tail),
        Chapter::choices(&[1, 5].map(|x| Condition::Value { node: 3, x }))
            .refers_to("snapshot machine lastApplied nextIndex <InstallSnapshot")
            .opening(&[returned.marking(&[3]), returned.marking(&[1]), sent.marking(&[1, 3])])
            .answer(&[installed.marking(&[3])])
            .thumbnail(),
        Chapter::text().refers_to("snapshot entry-6").opening(&[
            written.framing(&[1], 6),
            written.marking(&[1]),
            resumed,
        ]),
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 1, term: 1 }])
            .in_run(1)
            .refers_to("snapshot log")
            .opening(&[follower_compacted.clone(), follower_compacted.marking(&[2]), restarted.marking(&[3])])
            .answer(&[caught_up]),
    ];
    Played::safe(&[&run, &kept], chapters)
}
