//! The [script](crate::lessons) of the lesson “What is lost when the leader crashes?”
//!
//! The leader crashes with entries on five, three and one of five nodes, and only the last entry is lost. A second run
//! shows that a commit survives even if no follower has learned of it.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(4).replaced_by("log-repair");

/// The leader commits x = 1 and crashes before any follower learns of the commit. Also returns the positions at
/// which it has crashed, and at which its successor has applied x = 1.
fn crash_after_commit(seed: u64) -> Result<(Script, (u64, u64)), String> {
    let mut script = Script::new(5, seed, Timeouts::Forced).with_no_op();
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_all_messages();
    claim(
        script.value_of_x(1) == Some(1) && (2..=5).all(|node| script.value_of_x(node).is_none()),
        "only the leader has applied x = 1",
    )?;
    script.crash(1);
    let crash_position = script.bookmark_position();
    script.force_timeout(2);
    script.run_until("node 2 applies x = 1", |script| script.value_of_x(2) == Some(1))?;
    claim(
        script.leaders() == [2] && script.log(2) == [1, 1, 2] && script.commit_index(2) == 3,
        "its own entry commits x = 1",
    )?;
    let apply_position = script.bookmark_position();
    Ok((script, (crash_position, apply_position)))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_all_messages();
    script.partition(&[&[1, 2, 3], &[4], &[5]]);
    script.write(1, 2);
    script.await_all_messages();
    script.partition(&[&[1], &[2], &[3], &[4], &[5]]);
    script.write(1, 3);
    script.await_all_messages();
    script.heal();
    let before_crash = script.bookmark_position();
    let count_holders =
        |script: &Script, index: usize| script.nodes().filter(|&node| script.log(node).len() >= index).count();
    claim(
        [1, 2, 3].map(|index| count_holders(&script, index)) == [5, 3, 1],
        "one everywhere, one on three, one alone",
    )?;
    claim(script.commit_index(1) == 2, "two are done")?;
    script.crash(1);
    script.await_timeout(4)?;
    let campaign_position = script.bookmark_position();
    script.await_all_messages();
    let refusal_position = script.bookmark_position();
    claim(script.leaders().is_empty() && script.votes(4) == [4, 5], "nodes 2 and 3 refuse")?;
    script.await_timeout(2)?;
    script.await_all_messages();
    claim(script.leaders() == [2], "node 2 wins")?;
    script.write(2, 4);
    script.await_all_messages();
    script.restart(1);
    let restart_position = script.bookmark_position();
    claim(script.log(1).len() == 3 && script.log(2).len() == 3, "both have a third write")?;
    script.await_heartbeat_round();
    script.await_heartbeat_round();
    let truncation_position = script.bookmark_position();
    claim(script.nodes().all(|node| script.log(node) == script.log(2)), "all logs are the same")?;
    let (second_run, (crash_position, apply_position)) = crash_after_commit(seed)?;
    let chapters = vec![
        Chapter::text().marking(&[1]).on_screen("entry-1 entry-2 entry-3").at(before_crash),
        Chapter::yes_if(leads(4))
            .marking(&[4])
            .on_screen("entry-2 <votes")
            .at(campaign_position)
            .answered_at(refusal_position),
        // Choices: "it is replicated" if node 2 has the entry, and otherwise "it is deleted".
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 2, term: 1 }])
            .marking(&[1])
            .on_screen("entry-3")
            .at(restart_position)
            .answered_at(truncation_position),
        Chapter::yes_if(Condition::Value { node: 2, x: 1 })
            .in_run(1)
            .marking(&[2])
            .on_screen("entry-2 >entry-3 machine")
            .at(crash_position)
            .answered_at(apply_position),
    ];
    PlayedLesson::expect_safe(&[&script, &second_run], chapters)
}
