//! The [script](crate::lessons) of the lesson “How do I replace a failed controller?”
//!
//! A dynamic KRaft quorum adds a new voter, and then removes the failed one (KIP-853). In a second run, the leader
//! rejects the removal because the addition is not yet committed.
//!
//! See [how to read a script](super#reading-a-script).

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
    let old_log_length = script.log(1).len();
    script.change_members(1, change, &[node]);
    script.run_until("the record of the change", |script| script.log(1).len() > old_log_length)?;
    Ok(script.log(1).len() as u64)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapters 1 and 2 ask how many more failures the quorum tolerates. The condition that holds is the right answer.
    let tolerance_choices = [spare_voters_exactly(0), spare_voters_exactly(1)];
    let mut script = with_failed_controller(seed)?;
    let failure_beat = script.beat_now();
    // Choices: "none" or "one" more voter may fail.
    let chapter_1 = Chapter::choices(&tolerance_choices)
        .on_screen("membership log")
        .opening_beats(&[
            failure_beat.marking_nodes(&[3]),
            failure_beat.marking_nodes(&[4]).showing(one(Message::Fetch).from(4).to(1).with(Field::FetchOffset)),
        ])
        .answer_beats(&[failure_beat.marking_nodes(&[1, 2])]);

    script.wait_ms(340);
    let change_index = append_change(&mut script, MemberChange::Add, 4)?;
    script.run_until("the commit of the change", |script| script.commit_index(1) >= change_index)?;
    let voter_added_beat = script.beat_now();
    // Choices: "none" or "one" more voter may fail.
    let chapter_2 = Chapter::choices(&tolerance_choices)
        .on_screen("voters log")
        .opening_beats(&[
            voter_added_beat.marking_nodes_at_index(&[1, 2, 4], change_index),
            voter_added_beat.marking_nodes(&[1, 2, 3, 4]),
        ])
        .answer_beats(&[voter_added_beat.marking_nodes(&[1, 2, 4])])
        .use_as_thumbnail();

    script.wait_ms(320);
    let task_position = script.bookmark_position();
    let change_index = append_change(&mut script, MemberChange::Remove, 3)?;
    script.run_until("the commit of the change", |script| script.commit_index(1) >= change_index)?;
    claim(script.leaders() == [1], "node 1 has led throughout")?;
    let chapter_3 = Chapter::task(&[spare_voters_exactly(1), Condition::Leaders(1)])
        .on_screen("voters log")
        .at(task_position)
        .answered_at(script.bookmark_position());

    let mut overlap_script = with_failed_controller(seed)?;
    let change_index = append_change(&mut overlap_script, MemberChange::Add, 4)?;
    let append_beat = overlap_script.beat_now().marking_nodes_at_index(&[1], change_index);
    overlap_script.change_members(1, MemberChange::Remove, &[3]);
    let chapter_4 = Chapter::text()
        .in_run(1)
        .on_screen("voters log")
        .opening_beats(&[append_beat, overlap_script.beat_at_rejected_change(1)?]);
    PlayedLesson::expect_safe(&[&script, &overlap_script], vec![chapter_1, chapter_2, chapter_3, chapter_4])
}
