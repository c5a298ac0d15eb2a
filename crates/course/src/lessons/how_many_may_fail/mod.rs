//! The [script](crate::lessons) of the lesson “How many nodes can fail?”
//!
//! Five nodes still commit after two crashes, but not after three: a majority counts all voters, including those that
//! are down (§2).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(4);

/// Writes at node 1, and waits longer than a heartbeat interval. Returns the moment of the write.
fn write_and_wait(script: &mut Script, value: u64) -> Result<Beat, String> {
    script.write(1, value);
    let write_beat = script.beat_now();
    script.wait_ms(6_000);
    claim(script.leaders() == [1], "node 1 remains the leader")?;
    Ok(write_beat)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    script.crash(5);
    write_and_wait(&mut script, 1)?;
    let first_crash_beat = script.beat_now();
    script.crash(4);
    let second_crash_beat = script.beat_now();
    script.idle_briefly();
    let write_beat = write_and_wait(&mut script, 2)?;
    // Will the second write (offset 1, which is index 2) be committed with two nodes down?
    let chapter_1 = Chapter::yes_if(committed_offset(ANY_NODE, 1))
        .on_screen("log")
        .opening_beats(&[
            first_crash_beat.marking_nodes_at_index(&[1, 2, 3, 4], 1),
            second_crash_beat.marking_nodes(&[4]),
        ])
        .answer_beats(&[
            write_beat.marking_nodes_at_index(&[1], 2).showing(every(Message::Entries).from(1)),
            script
                .decision_after(write_beat.position, 1, Commit, RuleName::OwnTerm)?
                .showing(every(Message::Acknowledgement).to(1)),
        ]);

    script.idle_briefly();
    script.crash(3);
    let third_crash_beat = script.beat_now();
    script.idle_briefly();
    let write_beat = write_and_wait(&mut script, 3)?;
    let pending_write_position = script.bookmark_position();
    claim(script.commit_index(1) == 2, "the third write is not committed")?;
    // Will the third write be committed with three nodes down?
    let chapter_2 = Chapter::yes_if(committed_offset(ANY_NODE, 2))
        .on_screen("log")
        .opening_beats(&[third_crash_beat.marking_nodes(&[3]), third_crash_beat.marking_nodes(&[1, 2])])
        .answer_beats(&[script
            .decision_after(write_beat.position, 1, AwaitReplicas, RuleName::MajorityMatch)?
            .showing(one(Message::Entries).from(1).to(2))])
        .use_as_thumbnail();

    script.restart(3);
    script.await_heartbeat_round();
    let recovery_beat = script.beat_now();
    claim(script.commit_index(1) == 3, "three nodes commit it")?;
    // The student must get that write committed.
    let chapter_3 = Chapter::task(&[committed_offset(ANY_NODE, 2)])
        .on_screen("log")
        .at(pending_write_position)
        .answered_at(recovery_beat.position);
    let chapter_4 =
        Chapter::text().on_screen("log").opening_beats(&[recovery_beat.marking_nodes(&[1, 2, 3]), recovery_beat]);
    PlayedLesson::expect_safe(&[&script], vec![chapter_1, chapter_2, chapter_3, chapter_4])
}
