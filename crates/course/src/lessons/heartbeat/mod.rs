//! The [script](crate::lessons) of the lesson “Is a heartbeat just a ping?”
//!
//! The consistency check also applies to an empty request, so a heartbeat reveals a missing entry (§5.3). A second run
//! disables the check, and loses a committed entry.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::Rule;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Rules, play, challenge::spec).minutes(4);

/// Three nodes in term 1 that have committed index 1. Node 1 has a second entry, which the others lack.
fn initial_script(seed: u64) -> Script {
    let logs = [&[1, 1][..], &[1], &[1]];
    Script::new(3, seed, Timeouts::Forced).starting_from(logs.map(|log| initial_state(log, 1, 1)).into())
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = initial_script(seed);
    script.force_timeout(1);
    let win_beat = script.await_win(1)?;
    script.await_all_messages();
    claim(script.nodes().all(|node| script.log(node) == [1, 1]), "every node has the second entry")?;
    claim(script.commit_index(1) == 1, "the second entry is not committed")?;
    let rejection_beat = script.decision_after(win_beat.position, 2, RejectRequest, RuleName::Consistency)?;
    // Will all three nodes get the entry at index 2? Offsets count from 0, so that is offset 1.
    let chapter_1 = Chapter::yes_if(Condition::Copies { offset: 1, count: 3 })
        .on_screen("entry-2 <heartbeat")
        .opening_beats(&[
            win_beat.marking_nodes_at_index(&[1], 2),
            win_beat.marking_nodes(&[1]).showing(one(Message::Heartbeat).from(1).to(2).with(Field::PreviousEntry)),
        ])
        .answer_beats(&[
            rejection_beat.with_playback_pause().showing(one(Message::Rejection).from(2).to(1)),
            script.beat_now().marking_nodes_at_index(&[1, 2, 3], 2).showing(every(Message::Entries).from(1)),
        ]);

    let mut unchecked_script = initial_script(seed).without_rule(Rule::CheckPrev);
    unchecked_script.force_timeout(1);
    unchecked_script.await_all_messages();
    claim(unchecked_script.log(2) == [1], "the heartbeat does not reveal the gap")?;
    let acknowledgement_beat = unchecked_script.beat_now();
    unchecked_script.idle_briefly();
    // Node 1 appends x = 3.
    unchecked_script.write(1, 3);
    let write_beat = unchecked_script.beat_now();
    unchecked_script.await_all_messages();
    claim(unchecked_script.log(2).len() == 2 && unchecked_script.log(3).len() == 2, "the followers have two entries")?;
    let answer_beats = [
        unchecked_script
            .decision_after(write_beat.position, 2, Append, RuleName::Consistency)?
            .with_playback_pause()
            .showing(one(Message::Acknowledgement).from(2).to(1)),
        unchecked_script.decision_after(write_beat.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    // Is the committed entry at index 3 stored on one node, or on all three?
    // Choices: "one" or "three" copies.
    let chapter_2 = Chapter::choices(&[1, 3].map(|count| Condition::Copies { offset: 2, count }))
        .in_run(1)
        .on_screen("log matchIndex")
        .opening_beats(&[
            acknowledgement_beat.marking_nodes(&[2, 3]).showing(every(Message::Acknowledgement).to(1)),
            write_beat.marking_nodes_at_index(&[1], 3).showing(every(Message::Entries).from(1)),
        ])
        .answer_beats(&answer_beats);

    // The only node with the committed entry at index 2 crashes, and node 2 is elected without it.
    unchecked_script.idle_briefly();
    unchecked_script.crash(1);
    let crash_beat = unchecked_script.beat_now().marking_nodes_at_index(&[1], 2);
    unchecked_script.force_timeout(2);
    let chapter_3 =
        Chapter::text().in_run(1).on_screen("log").opening_beats(&[crash_beat, unchecked_script.await_win(2)?]);
    PlayedLesson::expect_violation(&[&script, &unchecked_script], vec![chapter_1, chapter_2, chapter_3])
}
