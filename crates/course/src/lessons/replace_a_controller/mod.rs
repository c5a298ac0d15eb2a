//! The [script](crate::lessons) of the lesson “How do I replace a failed controller?”
//!
//! A dynamic KRaft quorum adds a new voter, and then removes the failed one (KIP-853). In a second run, the leader
//! rejects the removal because the addition is not yet committed.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::kraft::{KRaftSettings, VoterSource};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(6);

/// A dynamic quorum whose controller 3 has failed. Node 4 is an observer.
fn with_failed_controller(seed: u64) -> Result<Script, String> {
    let settings = KRaftSettings { voters_from: VoterSource::Log, ..KRaftSettings::default() };
    let mut script = Script::kraft(seed, 1, settings);
    claim(script.leaders() == [1], "node 1 leads")?;
    script.crash(3);
    script.wait_ms(300);
    Ok(script)
}

/// Asks the leader for a change, and runs until it has appended it. Returns the number of its record, from 1.
fn append_change(script: &mut Script, change: MemberChange, node: u8) -> Result<u64, String> {
    let length = script.log(1).len();
    script.change_members(1, change, &[node]);
    script.run_until("the record of the change", |script| script.log(1).len() > length)?;
    Ok(script.log(1).len() as u64)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapters 1 and 2 ask how many more failures the quorum tolerates. The condition that holds is the right answer.
    let spare_voters = [tolerates_failures(0), tolerates_failures(1)];
    let mut script = with_failed_controller(seed)?;
    let failed = script.beat_now();
    let chapter_1 = Chapter::choices(&spare_voters)
        .on_screen("membership log")
        .opening_beats(&[failed.marking(&[3]), failed.marking(&[4])])
        .answer_beats(&[failed.marking(&[1, 2])]);

    script.wait_ms(340);
    let index = append_change(&mut script, MemberChange::Add, 4)?;
    script.run_until("the commit of the change", |script| script.commit_index(1) >= index)?;
    let added = script.beat_now();
    let chapter_2 = Chapter::choices(&spare_voters)
        .on_screen("voters log")
        .opening_beats(&[added.marking_entry(&[1, 2, 4], index), added.marking(&[1, 2, 3, 4])])
        .answer_beats(&[added.marking(&[1, 2, 4])])
        .use_as_thumbnail();

    script.wait_ms(320);
    let start = script.bookmark_position();
    let index = append_change(&mut script, MemberChange::Remove, 3)?;
    script.run_until("the commit of the change", |script| script.commit_index(1) >= index)?;
    claim(script.leaders() == [1], "node 1 has led throughout")?;
    let chapter_3 = Chapter::task(&[tolerates_failures(1), Condition::Leaders(1)])
        .on_screen("voters log")
        .at(start)
        .answered_at(script.bookmark_position());

    let mut overlapping = with_failed_controller(seed)?;
    let index = append_change(&mut overlapping, MemberChange::Add, 4)?;
    let appended = overlapping.beat_now().marking_entry(&[1], index);
    overlapping.change_members(1, MemberChange::Remove, &[3]);
    let chapter_4 = Chapter::text()
        .in_run(1)
        .on_screen("voters log")
        .opening_beats(&[appended, overlapping.beat_at_rejected_change(1)?]);
    PlayedLesson::expect_safe(&[&script, &overlapping], vec![chapter_1, chapter_2, chapter_3, chapter_4])
}
