//! The [script](crate::lessons) of the lesson “Does the longest log win?”
//!
//! Voters compare the last terms of the logs, and only then their lengths (§5.4.1). So node 1 loses with the longest
//! log. It wins a second run, in which only a minority has an entry of a later term.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// Node 1 has the longest log. `committed` is node 2's commitIndex.
fn cluster(seed: u64, log_of_4: &[u32], committed: u64) -> Script {
    let starts = vec![
        initial_state(&[1, 1, 1, 1, 1], 2, 2),
        initial_state(&[1, 1, 2], 2, committed),
        initial_state(&[1, 1, 2], 2, 2),
        initial_state(log_of_4, 2, 2),
        initial_state(&[1, 1], 2, 2),
    ];
    let mut script = Script::new(5, seed, Timeouts::Forced).with_no_op().starting_from(starts);
    script.assign_entry_values();
    script
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = cluster(seed, &[1, 1, 2], 3);
    let initial = script.beat_now();
    script.force_timeout(1);
    let campaigning = script.beat_now();
    script.await_all_messages();
    let lost = script.decision_after(script.session.position() - 1, 1, AwaitVotes, RuleName::MajorityVotes)?;
    claim(script.leaders().is_empty() && script.votes(1) == [1, 5], "only node 5 grants its vote")?;
    let rejection = script.decision_after(campaigning.position, 2, RejectVote, RuleName::UpToDate)?;
    let mut chapters = vec![
        Chapter::choices(&[leads(1)])
            .on_screen("entry-3 entry-5 <votes")
            .opening_beats(&[initial.clone(), initial, campaigning.marking(&[1])])
            .answer_beats(&[rejection.pausing(), lost.clone()]),
        Chapter::pick_node(Condition::CanWin { node: ANY_NODE })
            .on_screen("entry-3")
            .opening_beats(&[lost.marking(&[])])
            .answer_beats(&[lost.marking_entry(&[2, 3, 4], 3)]),
    ];

    script.await_timeout(2)?;
    script.await_all_messages();
    script.await_heartbeat_round();
    claim(script.nodes().all(|node| script.log(node) == [1, 1, 2, 4]), "all logs are node 2's")?;
    let won = script.decision_after(lost.position, 2, Win, RuleName::MajorityVotes)?;
    let repaired = script.decision_after(won.position, 1, Truncate, RuleName::Conflict)?;
    chapters.push(Chapter::text().on_screen("entry-3").opening_beats(&[
        won.clone(),
        won.marking_entry(&[2, 3, 4], 3),
        repaired,
    ]));

    let mut uncommitted = cluster(seed, &[1, 1], 2);
    let initial = uncommitted.beat_now();
    uncommitted.force_timeout(1);
    let campaigning = uncommitted.beat_now();
    uncommitted.await_all_messages();
    let answer = [
        uncommitted.decision_after(RUN_START, 4, GrantVote, RuleName::UpToDate)?,
        uncommitted.decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?,
    ];
    chapters.push(
        Chapter::choices(&[leads(1)])
            .in_run(1)
            .on_screen("entry-3 votes")
            .opening_beats(&[initial, campaigning.marking_entry(&[4], 3)])
            .answer_beats(&answer),
    );
    PlayedLesson::expect_safe(&[&script, &uncommitted], chapters)
}
