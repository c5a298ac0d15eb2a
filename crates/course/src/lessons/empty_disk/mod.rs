//! The [script](crate::lessons) of the lesson “Can a controller safely restart with an empty disk?”
//!
//! A record is committed on two of three KRaft controllers, and both crash. If one returns with an empty disk, it
//! elects the controller without the record. In a second run it keeps its disk, and wins.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5).replaced_by("restored-backup");

/// A record is committed on controllers 1 and 2; then both crash, and `restart` brings back controller 2.
fn commit_on_two_and_restart(seed: u64, restart: fn(&mut Script, u8)) -> Result<Script, String> {
    let mut script = Script::kraft_with_brokers(seed, 0);
    claim(script.leaders() == [1], "node 1 leads")?;
    script.partition(&[&[1, 2], &[3]]);
    // Controller 1 receives a write of the value 7.
    script.write(1, 7);
    script.run_until("node 2 knows that it is committed", |script| script.commit_index(2) == 2)?;
    script.crash(2);
    script.crash(1);
    script.heal();
    restart(&mut script, 2);
    Ok(script)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = commit_on_two_and_restart(seed, Script::restart_wiped)?;
    let after_wipe = script.bookmark_position();
    script.run_until("a leader", |script| !script.leaders().is_empty())?;
    claim(script.leaders() == [3], "node 3 leads")?;
    let after_election = script.bookmark_position();
    script.wait_ms(2_000);
    script.restart(1);
    let after_restart = script.bookmark_position();
    script.wait_ms(6_000);
    let after_truncation = script.bookmark_position();
    // A log lists the epoch of each record. The lost record was at offset 1, in epoch 1.
    claim(script.log(1) == script.log(3) && script.log(1).get(1) != Some(&1), "the record is cut")?;
    let mut kept_disk_run = commit_on_two_and_restart(seed, Script::restart)?;
    let after_intact_restart = kept_disk_run.bookmark_position();
    kept_disk_run.run_until("a leader", |script| !script.leaders().is_empty())?;
    claim(kept_disk_run.leaders() == [2] && kept_disk_run.is_safe(), "with its disk node 2 wins")?;
    let after_win = kept_disk_run.bookmark_position();
    kept_disk_run.wait_ms(500);

    let chapters = vec![
        // Choices: "controller 2" or "controller 3", whichever leads.
        Chapter::choices(&[leads(2), leads(3)])
            .marking(&[2, 3])
            .on_screen("log")
            .at(after_wipe)
            .answered_at(after_election),
        // Choices: "it is kept" if node 1 still has the entry, and otherwise "it is deleted".
        Chapter::choices(&[Condition::EntryTerm { node: 1, offset: 1, term: 1 }])
            .marking(&[1])
            .on_screen("log")
            .at(after_restart)
            .answered_at(after_truncation),
        // Choices: "controller 2" or "controller 3", whichever leads.
        Chapter::choices(&[leads(2), leads(3)])
            .in_run(1)
            .marking(&[2])
            .on_screen("log")
            .at(after_intact_restart)
            .answered_at(after_win),
    ];
    PlayedLesson::expect_violation(&[&script, &kept_disk_run], chapters)
}
