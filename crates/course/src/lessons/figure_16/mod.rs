//! The [script](crate::lessons) of the lesson “How random must election timeouts be?”
//!
//! After the leader crashes, a fixed timeout of 150 ms splits every vote. With 150 to 200 ms, a leader is soon elected
//! (§9.3, Figure 16).
//!
//! See [how to read a script](super#reading-a-script).

pub mod challenge;

use crate::prelude::*;
use raftwerk::sim::LinkConditions;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(3).replaced_by("timing");

/// Five nodes with election timeouts from 150 ms to `max_ms`, just after their leader has crashed.
fn after_crash(seed: u64, max_ms: u32) -> Result<Script, String> {
    let script = Script::new(5, seed, Timeouts::Natural).configure(|raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (150, max_ms, 75);
    });
    let links = LinkConditions { latency_min_us: 7_000, latency_max_us: 8_000, ..LinkConditions::default() };
    let mut script = script.rebuild(|run| run.links = links);
    script.force_timeout(1);
    script.await_all_messages();
    claim(script.leaders() == [1], "node 1 leads")?;
    script.crash(1);
    Ok(script)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut fixed_script = after_crash(seed, 150)?;
    let fixed_crash_position = fixed_script.bookmark_position();
    fixed_script.wait_ms(2_000);
    claim(fixed_script.leaders().is_empty() && fixed_script.term(2) > 10, "more than ten elections fail")?;
    let leaderless_position = fixed_script.bookmark_position();

    let mut random_script = after_crash(seed, 200)?;
    let random_crash_position = random_script.bookmark_position();
    random_script.run_until("an election", |script| !script.leaders().is_empty())?;
    claim(!random_script.session.holds(leaderless_for_ms(500), RUN_START), "the outage is shorter than 500 ms")?;
    let elected_position = random_script.bookmark_position();

    // Two questions: is there still no leader with the fixed timeout, and does the outage last 500 ms with random ones?
    // The first choice is correct if the condition holds at the answer. Run 1 is that of `random_script`.
    let chapters = vec![
        // Choices: "no" if there is still no leader, and otherwise "yes".
        Chapter::choices(&[Condition::Leaders(0)])
            .on_screen("sequence")
            .at(fixed_crash_position)
            .answered_at(leaderless_position),
        // Choices: "over 500 ms" without a leader, and otherwise "under 500 ms".
        Chapter::choices(&[leaderless_for_ms(500)])
            .in_run(1)
            .on_screen("sequence")
            .at(random_crash_position)
            .answered_at(elected_position)
            .use_as_thumbnail(),
        Chapter::text().in_run(1).on_screen("sequence").at(elected_position),
    ];
    PlayedLesson::expect_safe(&[&fixed_script, &random_script], chapters)
}
