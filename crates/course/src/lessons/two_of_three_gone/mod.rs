//! The [script](crate::lessons) of the lesson “What if two of three controllers fail?”
//!
//! The remaining KRaft controller resigns, and the two brokers cannot vote. Its last record is committed only after a
//! second controller returns.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5).replaced_by("kraft-resignation");

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::kraft_with_brokers(seed, 2);
    claim(script.leaders() == [1], "node 1 leads")?;
    script.crash(2);
    script.crash(3);
    // The record gets offset 1, after the leader's own first record. It is committed once `commit_index` reaches 2.
    script.write(1, 1);
    let crash_position = script.bookmark_position();
    script.run_until("node 1 resigns", |script| script.leaders().is_empty())?;
    script.wait_ms(30_000);
    let leaderless_position = script.bookmark_position();
    claim(script.leaders().is_empty(), "nobody leads")?;
    script.restart(2);
    script.run_until("node 1 leads", |script| script.leaders() == [1])?;
    let election_position = script.bookmark_position();
    claim(script.commit_index(1) < 2, "the record is not committed yet")?;
    script.wait_ms(2_000);
    let commit_position = script.bookmark_position();
    claim(script.commit_index(1) >= 2, "the record is committed")?;
    let chapters = vec![
        // Who will lead: controller 1, broker 4, or nobody?
        // Choices: "controller 1" leads, "a broker" (node 4) does, and otherwise "none".
        Chapter::choices(&[leads(1), leads(4)])
            .marking(&[1])
            .on_screen("log membership")
            .at(crash_position)
            .answered_at(leaderless_position),
        // The student must get a leader elected.
        Chapter::task(&[Condition::Elected(1)])
            .on_screen("log membership")
            .at(leaderless_position)
            .answered_at(election_position),
        // Will the record be committed after all?
        Chapter::yes_if(committed_offset(ANY_NODE, 1))
            .marking(&[1])
            .on_screen("log membership")
            .at(election_position)
            .answered_at(commit_position),
        Chapter::text().marking(&[4, 5]).on_screen("log membership").at(commit_position),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
