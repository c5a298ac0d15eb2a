//! The [script](crate::lessons) of the lesson “What harm can a late message do?”
//!
//! An AppendEntries request arrives after a later one. A correct follower keeps its entries, because none conflicts
//! (§5.3). In a second run, it truncates regardless, and deletes a committed entry.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::Rule;
use raftwerk::sim::FlightName;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(4);

/// Three nodes whose leader sends a request without waiting for the previous response, so that one can overtake
/// another.
fn pipelining_cluster(seed: u64) -> Script {
    Script::new(3, seed, Timeouts::Forced).configure(|raft| raft.options.set_pipelining(true))
}

const fn node_2_has_entries(count: u64) -> Condition {
    Condition::Entries { node: 2, count }
}

/// The request with x = 3 overtakes the one with x = 2, and all three writes are committed. Returns the chapter about
/// that, and the request that is still held.
fn overtake(script: &mut Script) -> Result<(Chapter, FlightName), String> {
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_all_messages();
    // Node 1 appends x = 2, and its request to node 2 is held in flight.
    script.write(1, 2);
    let held_request = script.hold(1, 2)?;
    let request_held = script.beat_now();
    script.write(1, 3);
    let later_request_sent = script.beat_now();
    script.idle_briefly();
    script.await_delivery(1, 2)?;
    let rejection = script.decision_after(later_request_sent.position, 2, RejectRequest, RuleName::Consistency)?;
    script.await_delivery(2, 1)?;
    let retry = script.beat_now().marking_nodes(&[1]);
    script.await_delivery(1, 2)?;
    claim(script.log(2).len() == 3, "the retry carries both entries")?;
    script.await_all_messages();
    claim(
        script.nodes().all(|node| script.log(node).len() == 3) && script.commit_index(1) == 3,
        "all three are committed",
    )?;
    // Choices: "accept it" leaves node 2 with two entries, and "reject it" with one.
    let chapter = Chapter::choices(&[2, 1].map(node_2_has_entries))
        .on_screen("log")
        .opening_beats(&[
            request_held.marking_nodes(&[1]).showing(one(Message::Entries).from(1).to(3)),
            request_held.marking_nodes_at_index(&[1], 2).showing(one(Message::Entries).from(1).to(2)),
            later_request_sent.marking_nodes_at_index(&[1], 3).showing(one(Message::Entries).from(1).to(2)),
        ])
        .answer_beats(&[
            rejection.with_playback_pause().showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
            retry.showing(one(Message::Entries).from(1).to(2)),
        ]);
    Ok((chapter, held_request))
}

/// Returns the moments before the release of the request, after it, and at its arrival.
fn deliver_late(script: &mut Script, held_request: FlightName) -> Result<[Beat; 3], String> {
    let before_release = script.beat_now();
    script.idle_briefly();
    script.release(held_request);
    let after_release = script.beat_now().marking_nodes(&[2]);
    script.await_delivery(1, 2)?;
    Ok([before_release, after_release, script.beat_now()])
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = pipelining_cluster(seed);
    let (chapter_1, held_request) = overtake(&mut script)?;
    let [before_release, after_release, after_arrival] = deliver_late(&mut script, held_request)?;
    claim(script.log(2).len() == 3, "node 2 keeps its entries")?;
    // Choices: "three", "two" or "one" entries.
    let chapter_2 = Chapter::choices(&[3, 2, 1].map(node_2_has_entries))
        .on_screen("log")
        .opening_beats(&[
            before_release.marking_nodes_at_index(&[1, 2, 3], 3),
            after_release.showing(one(Message::Entries).from(1).to(2)),
        ])
        .answer_beats(&[after_arrival
            .marking_nodes_at_index(&[2], 3)
            .showing(one(Message::Acknowledgement).from(2).to(1))]);

    let mut truncating_script = pipelining_cluster(seed).without_rule(Rule::CutAtConflict);
    let (_, held_request) = overtake(&mut truncating_script)?;
    let [before_release, after_release, _] = deliver_late(&mut truncating_script, held_request)?;
    let truncation = truncating_script.decision_after(after_release.position, 2, Truncate, RuleName::Conflict)?;
    // Choices: "three" or "two" entries.
    let chapter_3 = Chapter::choices(&[3, 2].map(node_2_has_entries))
        .in_run(1)
        .on_screen("log matchIndex")
        .opening_beats(&[
            before_release.marking_nodes(&[2]),
            after_release.showing(one(Message::Entries).from(1).to(2)),
        ])
        .answer_beats(&[truncation.showing(one(Message::Entries).from(1).to(2))]);
    PlayedLesson::expect_safe(&[&script, &truncating_script], vec![chapter_1, chapter_2, chapter_3])
}
