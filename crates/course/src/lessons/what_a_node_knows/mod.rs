//! The [script](crate::lessons) of the lesson “What can one node know?”
//!
//! It has four pairs of runs that one node cannot tell apart: a crashed or isolated leader, a lost or committed entry,
//! a deposed or current leader, and lost responses or requests. Among a chapter's `on_screen` keywords, `as-3` shows
//! only what node 3 knows, and `pair` shows the next run beside the chapter's own.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use crate::steps::Step::{self, Crash, DropMessage, ForceTimeout, Partition, Write};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(7);

/// Elects node 1, and then takes each group of steps half a second after the one before. An empty group only waits.
fn play_steps(seed: u64, step_groups: &[&[Step]]) -> Result<Script, String> {
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.wait_ms(500);
    for steps in step_groups {
        script.wait_ms(500);
        script.perform_steps(steps)?;
    }
    Ok(script)
}

/// Lets `second_run` catch up with the time of `first_run`, so that the two can be shown side by side. Returns a beat
/// at the last event of `first_run`, which must be at that time.
fn align_times(first_run: &mut Script, second_run: &mut Script) -> Beat {
    second_run.wait_ms(first_run.session.playhead_us().saturating_sub(second_run.session.playhead_us()) / 1_000);
    first_run.beat_now()
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    const ISOLATE_1: Step = Partition(&[&[2, 3, 4, 5], &[1]]);
    const ISOLATE_1_AND_3: Step = Partition(&[&[2, 4, 5], &[1, 3]]);

    let start_beat = play_steps(seed, &[])?.beat_now();
    // Runs 0 and 1: node 3 hears nothing from the leader, and replaces it.
    let (mut crash_run, mut partition_run) = (play_steps(seed, &[&[Crash(1)]])?, play_steps(seed, &[&[ISOLATE_1]])?);
    crash_run.await_timeout(3)?;
    let silence_beat = crash_run.beat_now();
    crash_run.await_win(3)?;
    align_times(&mut crash_run, &mut partition_run);
    // Node 1 appends x = 1 only after node 3 has won in this run too.
    partition_run.wait_ms(10);
    partition_run.write(1, 1);
    crash_run.await_all_messages();
    let elected_beat = align_times(&mut crash_run, &mut partition_run);
    claim(partition_run.log(1) == [1] && partition_run.commit_index(1) == 0, "node 1 appends, but cannot commit")?;
    claim(
        crash_run.role(1).is_none() && partition_run.leaders() == [1, 3],
        "node 1 is down in one run, and leads in the other",
    )?;

    // Runs 2 and 3: node 3 stores x = 1, but does not know whether it is committed. `log` lists the entries' terms.
    let mut lost_entry_run =
        play_steps(seed, &[&[ISOLATE_1_AND_3, Write(1, 1)], &[ForceTimeout(5)], &[Write(5, 2)], &[]])?;
    let mut committed_entry_run = play_steps(seed, &[&[Write(1, 1)]])?;
    let stored_beat = align_times(&mut lost_entry_run, &mut committed_entry_run);
    claim(
        lost_entry_run.value_of_x(5) == Some(2)
            && lost_entry_run.log(5) == [2]
            && committed_entry_run.value_of_x(1) == Some(1),
        "different entries are committed at index 1",
    )?;
    claim(
        [&lost_entry_run, &committed_entry_run]
            .iter()
            .all(|script| script.log(3) == [1] && script.commit_index(3) == 0),
        "node 3 only stores x = 1",
    )?;

    // Runs 4 and 5: node 1 acts as the leader, but cannot know whether its value of x is the latest.
    let mut deposed_leader_run =
        play_steps(seed, &[&[Write(1, 1)], &[ISOLATE_1, ForceTimeout(3)], &[Write(3, 2)], &[]])?;
    let mut current_leader_run = play_steps(seed, &[&[Write(1, 1)]])?;
    let leading_beat = align_times(&mut deposed_leader_run, &mut current_leader_run);
    claim(
        deposed_leader_run.leaders() == [1, 3]
            && deposed_leader_run.value_of_x(3) == Some(2)
            && deposed_leader_run.value_of_x(1) == Some(1),
        "node 1 has a stale value",
    )?;
    claim(
        current_leader_run.leaders() == [1] && current_leader_run.value_of_x(1) == Some(1),
        "node 1 has the latest value",
    )?;

    // Runs 6 and 7: node 1 gets no response to its write. Sending the entry again is right in both.
    let mut lost_responses_run = play_steps(seed, &[&[Write(1, 1)]])?;
    let mut lost_requests_run = play_steps(
        seed,
        &[&[Write(1, 1), DropMessage(1, 2), DropMessage(1, 3), DropMessage(1, 4), DropMessage(1, 5)]],
    )?;
    // Drops the response of each of the four followers as soon as it is sent.
    for _ in 2..=5 {
        let responder = |script: &Script| (2..=5).find(|&node| !script.in_flight(node, 1).is_empty());
        lost_responses_run.run_until("a response", |script| responder(script).is_some())?;
        lost_responses_run.perform_steps(&[DropMessage(responder(&lost_responses_run).ok_or("no response")?, 1)])?;
    }
    let waiting_beat = align_times(&mut lost_responses_run, &mut lost_requests_run);
    claim(
        (2..=5).all(|node| lost_responses_run.log(node) == [1] && lost_requests_run.log(node).is_empty()),
        "the logs differ",
    )?;
    lost_responses_run.await_heartbeat_round();
    let resend_beat = align_times(&mut lost_responses_run, &mut lost_requests_run);
    let is_settled =
        |script: &&Script| script.commit_index(1) == 1 && script.nodes().all(|node| script.log(node) == [1]);
    claim([&lost_responses_run, &lost_requests_run].iter().all(is_settled), "every log has the entry once")?;

    let chapters = vec![
        Chapter::text().on_screen("as-3").opening_beats(&[
            start_beat.clone(),
            start_beat.clone(),
            start_beat.marking_nodes(&[3]),
        ]),
        Chapter::choices_from_text()
            .on_screen("as-3 pair log")
            .opening_beats(&[silence_beat.marking_nodes(&[3]), silence_beat.marking_nodes(&[3])])
            .answer_beats(&[elected_beat.marking_nodes(&[1])])
            .use_as_thumbnail(),
        Chapter::choices_from_text()
            .in_run(2)
            .on_screen("as-3 pair log")
            .opening_beats(&[stored_beat.clone(), stored_beat.marking_nodes_at_index(&[3], 1)])
            .answer_beats(&[stored_beat.marking_nodes_at_index(&[5], 1)])
            .exercise(challenge::unannounced_commit),
        Chapter::choices_from_text()
            .in_run(4)
            .on_screen("as-1 pair log")
            .opening_beats(&[leading_beat.marking_nodes(&[1]), leading_beat.marking_nodes_at_index(&[1], 1)])
            .answer_beats(&[leading_beat.marking_nodes(&[3])]),
        Chapter::choices_from_text()
            .in_run(6)
            .on_screen("as-1 pair log")
            .opening_beats(&[waiting_beat.marking_nodes(&[1]), waiting_beat.marking_nodes_at_index(&[1], 1)])
            .answer_beats(&[waiting_beat.marking_nodes(&[2, 3, 4, 5])]),
        Chapter::text()
            .in_run(6)
            .on_screen("pair log")
            .opening_beats(&[resend_beat.marking_nodes_at_index(&[1, 2, 3, 4, 5], 1)]),
    ];
    PlayedLesson::expect_safe(
        &[
            &crash_run,
            &partition_run,
            &lost_entry_run,
            &committed_entry_run,
            &deposed_leader_run,
            &current_leader_run,
            &lost_responses_run,
            &lost_requests_run,
        ],
        chapters,
    )
}
