//! The [script](crate::lessons) of the lesson “What can one node know?”
//!
//! It has four pairs of runs that one node cannot tell apart: a crashed or isolated leader, a lost or committed entry,
//! a deposed or current leader, and lost responses or requests. Among a chapter's `on_screen` keywords, `as-3` shows
//! only what node 3 knows, and `pair` shows the next run beside the chapter's own.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. `Write(5, 2)` writes x = 2 at node 5, and
//! `DropMessage(1, 2)` drops a message from node 1 to node 2.

mod challenge;

use crate::prelude::*;
use crate::steps::Step::{self, Crash, DropMessage, ForceTimeout, Partition, Write};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(7);

/// Elects node 1, and then takes each group of steps half a second after the one before. An empty group only waits.
fn play_steps(seed: u64, groups: &[&[Step]]) -> Result<Script, String> {
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.wait_ms(500);
    for steps in groups {
        script.wait_ms(500);
        script.perform_steps(steps)?;
    }
    Ok(script)
}

/// Lets `second_run` catch up with the time of `first_run`, so that the two can be shown side by side. Returns a beat
/// at the last event of `first_run`, which must be at that time.
fn align_times(first: &mut Script, second: &mut Script) -> Beat {
    second.wait_ms(first.session.playhead_us().saturating_sub(second.session.playhead_us()) / 1_000);
    first.beat_now()
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    const ISOLATE_1: Step = Partition(&[&[2, 3, 4, 5], &[1]]);
    const ISOLATE_1_AND_3: Step = Partition(&[&[2, 4, 5], &[1, 3]]);

    let start = play_steps(seed, &[])?.beat_now();
    // Runs 0 and 1: node 3 hears nothing from the leader.
    let (mut crashed, mut isolated) = (play_steps(seed, &[&[Crash(1)]])?, play_steps(seed, &[&[ISOLATE_1]])?);
    crashed.await_timeout(3)?;
    let silence = align_times(&mut crashed, &mut isolated);
    claim(crashed.role(1).is_none() && isolated.leaders() == [1], "node 1 is down in one run, and leads in the other")?;

    // Runs 2 and 3: node 3 stores x = 1, but does not know whether it is committed. `log` lists the entries' terms.
    let mut lost = play_steps(seed, &[&[ISOLATE_1_AND_3, Write(1, 1)], &[ForceTimeout(5)], &[Write(5, 2)], &[]])?;
    let mut kept = play_steps(seed, &[&[Write(1, 1)]])?;
    let stored = align_times(&mut lost, &mut kept);
    claim(
        lost.value_of_x(5) == Some(2) && lost.log(5) == [2] && kept.value_of_x(1) == Some(1),
        "different entries are committed at index 1",
    )?;
    claim(
        [&lost, &kept].iter().all(|script| script.log(3) == [1] && script.commit_index(3) == 0),
        "node 3 only stores x = 1",
    )?;

    // Runs 4 and 5: node 1 acts as the leader, but cannot know whether its value of x is the latest.
    let mut deposed = play_steps(seed, &[&[Write(1, 1)], &[ISOLATE_1, ForceTimeout(3)], &[Write(3, 2)], &[]])?;
    let mut current = play_steps(seed, &[&[Write(1, 1)]])?;
    let leading = align_times(&mut deposed, &mut current);
    claim(
        deposed.leaders() == [1, 3] && deposed.value_of_x(3) == Some(2) && deposed.value_of_x(1) == Some(1),
        "node 1 has a stale value",
    )?;
    claim(current.leaders() == [1] && current.value_of_x(1) == Some(1), "node 1 has the latest value")?;

    // Runs 6 and 7: node 1 gets no response to its write. Sending the entry again is right in both.
    let mut no_response = play_steps(seed, &[&[Write(1, 1)]])?;
    let mut no_request = play_steps(
        seed,
        &[&[Write(1, 1), DropMessage(1, 2), DropMessage(1, 3), DropMessage(1, 4), DropMessage(1, 5)]],
    )?;
    // Drops the response of each of the four followers as soon as it is sent.
    for _ in 2..=5 {
        let responder = |script: &Script| (2..=5).find(|&node| !script.in_flight(node, 1).is_empty());
        no_response.run_until("a response", |script| responder(script).is_some())?;
        no_response.perform_steps(&[DropMessage(responder(&no_response).ok_or("no response")?, 1)])?;
    }
    let waiting = align_times(&mut no_response, &mut no_request);
    claim((2..=5).all(|node| no_response.log(node) == [1] && no_request.log(node).is_empty()), "the logs differ")?;
    no_response.await_heartbeat_round();
    let resent = align_times(&mut no_response, &mut no_request);
    let is_settled =
        |script: &&Script| script.commit_index(1) == 1 && script.nodes().all(|node| script.log(node) == [1]);
    claim([&no_response, &no_request].iter().all(is_settled), "every log has the entry once")?;

    let chapters = vec![
        Chapter::text().on_screen("as-3").opening_beats(&[start.clone(), start.clone(), start.marking(&[3])]),
        Chapter::choices_from_text()
            .on_screen("as-3 pair")
            .opening_beats(&[silence.marking(&[3]), silence.marking(&[3])])
            .answer_beats(&[silence.marking(&[1])])
            .use_as_thumbnail(),
        Chapter::choices_from_text()
            .in_run(2)
            .on_screen("as-3 pair log")
            .opening_beats(&[stored.clone(), stored.clone(), stored.marking_entry(&[3], 1)])
            .answer_beats(&[stored.marking_entry(&[1, 5], 1)])
            .exercise(challenge::unannounced_commit),
        Chapter::choices_from_text()
            .in_run(4)
            .on_screen("as-1 pair log")
            .opening_beats(&[leading.marking(&[1]), leading.marking_entry(&[1], 1)])
            .answer_beats(&[leading.marking(&[3])]),
        Chapter::choices_from_text()
            .in_run(6)
            .on_screen("as-1 pair log")
            .opening_beats(&[waiting.marking(&[1]), waiting.marking_entry(&[1], 1)])
            .answer_beats(&[waiting.marking(&[2, 3, 4, 5])]),
        Chapter::text().in_run(6).on_screen("pair log").opening_beats(&[resent.marking_entry(&[1, 2, 3, 4, 5], 1)]),
    ];
    PlayedLesson::expect_safe(
        &[&crashed, &isolated, &lost, &kept, &deposed, &current, &no_response, &no_request],
        chapters,
    )
}
