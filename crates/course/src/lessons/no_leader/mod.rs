//! The [script](crate::lessons) of the lesson “All controllers are up. Why is there no leader?”
//!
//! Three KRaft controllers are cut off from each other for 20 seconds. With pre-votes, their epochs hardly change. In a
//! second run without them, each failed election raises the epoch.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::kraft::KRaftSettings;

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5).replaced_by("kraft-election");

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let play_with_pre_vote = |pre_vote: bool| {
        let mut settings = KRaftSettings::default();
        settings.rules.pre_vote = pre_vote;
        let mut script = Script::kraft(seed, 0, settings);
        claim(script.leaders() == [1], "node 1 leads")?;
        script.partition(&[&[1], &[2], &[3]]);
        let after_partition = script.bookmark_position();
        script.wait_ms(20_000);
        let after_wait = script.bookmark_position();
        claim(script.leaders().is_empty(), "nobody leads")?;
        script.heal();
        script.run_until("a leader", |script| !script.leaders().is_empty())?;
        let after_healing = script.bookmark_position();
        script.wait_ms(300);
        Ok::<_, String>((script, after_partition, after_wait, after_healing))
    };
    let (script, after_partition, after_wait, _) = play_with_pre_vote(true)?;
    let (without_pre_vote, after_second_partition, after_second_wait, after_healing) = play_with_pre_vote(false)?;

    // Both questions ask whether the epoch rises by several, and the run decides: the first choice is correct if node 2
    // reaches epoch 9 or higher, and the second otherwise.
    let chapters = vec![
        // Choices: "by several" if the term has risen this far, and otherwise "by one at most".
        Chapter::choices(&[term_at_least(2, 9)]).at(after_partition).answered_at(after_wait),
        // Choices: "by several" if the term has risen this far, and otherwise "by one at most".
        Chapter::choices(&[term_at_least(2, 9)]).in_run(1).at(after_second_partition).answered_at(after_second_wait),
        Chapter::text().in_run(1).at(after_healing),
    ];
    PlayedLesson::expect_safe(&[&script, &without_pre_vote], chapters)
}
