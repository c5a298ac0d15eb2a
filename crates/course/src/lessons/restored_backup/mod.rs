//! The [script](crate::lessons) of the lesson “Is it safe to restore one node from a backup?”
//!
//! Node 2 restarts from a backup, and so forgets an entry that it has acknowledged. A leader without that committed
//! entry is then elected.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. [`Chapter::on_screen()`] lists what the page must
//! show: `entry-2` is log index 2.

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script =
        Script::after_setup(production_raft(|raft| raft.rules.pre_vote = true), seed, challenge::OLD_BACKUP)?;
    let stored = script.beat_now();
    script.idle_briefly();
    claim(
        script.commit_index(1) == 2 && script.log(2).len() == 2 && script.log(3).len() == 1,
        "nodes 1 and 2 commit x = 7",
    )?;
    let (partition, restore) = challenge::RESTORE.split_at(1);
    script.perform_steps(partition)?;
    let isolated = script.beat_now();
    script.perform_steps(restore)?;
    let restored = script.beat_now();
    script.run_until("an election", |script| script.leaders().len() == 2)?;
    let vote = script.last_decision_after(restored.position, ANY_NODE, GrantVote, RuleName::UpToDate)?;
    let won = script.beat_now();
    let (two_leaders, no_quorum, crash) = (Condition::Leaders(2), Condition::NoMajority, tolerates_failures(0));
    let chapters = vec![
        Chapter::text().on_screen("entry-2 partition").opening_beats(&[
            stored.clone(),
            stored.clone(),
            stored.marking_entry(&[1, 2], 2),
        ]),
        // Will a safety property be violated? "Yes" is correct if this condition holds at the answer.
        Chapter::choices(&[SAFETY_VIOLATED])
            .on_screen("log")
            .opening_beats(&[isolated.marking(&[1]), restored.marking(&[2])])
            .answer_beats(&[vote.pausing(), won.marking_entry(&script.leaders(), 2)]),
        // The student chooses the cause. The right one is that node 2 forgot the entry. No condition expresses that, so
        // `two_leaders`, which holds here, marks that choice as correct.
        Chapter::choices(&[two_leaders, no_quorum, crash])
            .on_screen("log")
            .opening_beats(&[stored.marking(&[1, 2]), stored.marking(&[2])])
            .answer_beats(&[
                stored.marking_entry(&[2], 2),
                restored.marking_entry(&[2], 2).pausing(),
                won.marking(&script.leaders()[1..]),
            ])
            .use_as_thumbnail(),
        Chapter::text().on_screen("log").opening_beats(&[won.marking(&[2])]),
    ];
    PlayedLesson::expect_violation(&[&script], chapters)
}
