//! The [script](crate::lessons) of the lesson “How do I replace a failed controller?”
//!
//! A dynamic KRaft quorum adds a new voter, and then removes the failed one (KIP-853). In a second run, the leader
//! rejects the removal because the addition is not yet committed.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::kraft::{KRaftSettings, VoterSource};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(6);

/// A dynamic quorum whose controller 3 has failed. Node 4 is an observer.
fn with_failed_controller(seed: u64) -> Result<Script, String> {
    let settings = KRaftSettings { voters_from: VoterSource::Log, ..KRaftSettings::default() };
    let mut run = Script::kraft(seed, 1, settings);
    claim(run.leaders() == [1], "node 1 leads")?;
    run.crash(3);
    run.wait(300);
    Ok(run)
}

/// Asks the leader for a change, and runs until it has appended it. Returns the number of its record, from 1.
fn append_change(run: &mut Script, how: MemberChange, node: u8) -> Result<u64, String> {
    let length = run.log(1).len();
    run.change_members(1, how, &[node]);
    run.until("the record of the change", |run| run.log(1).len() > length)?;
    Ok(run.log(1).len() as u64)
}

fn play(seed: u64) -> Result<Played, String> {
    let spare_voters = [tolerates_failures(0), tolerates_failures(1)];
    let mut run = with_failed_controller(seed)?;
    let failed = run.moment();
    let first = Chapter::choices(&spare_voters)
        .refers_to("membership log")
        .opening(&[failed.marking(&[3]), failed.marking(&[4])])
        .answer(&[failed.marking(&[1, 2])]);

    run.wait(340);
    let record = append_change(&mut run, MemberChange::Add, 4)?;
    run.until("the commit of the change", |run| run.commit_index(1) >= record)?;
    let added = run.moment();
    let second = Chapter::choices(&spare_voters)
        .refers_to("voters log")
        .opening(&[added.framing(&[1, 2, 4], record), added.marking(&[1, 2, 3, 4])])
        .answer(&[added.marking(&[1, 2, 4])])
        .thumbnail();

    run.wait(320);
    let start = run.bookmark_position();
    let record = append_change(&mut run, MemberChange::Remove, 3)?;
    run.until("the commit of the change", |run| run.commit_index(1) >= record)?;
    claim(run.leaders() == [1], "node 1 has led throughout")?;
    let third = Chapter::task(&[tolerates_failures(1), Condition::Leaders(1)])
        .refers_to("voters log")
        .at(start)
        .answered_at(run.bookmark_position());

    let mut hasty = with_failed_controller(seed)?;
    let record = append_change(&mut hasty, MemberChange::Add, 4)?;
    let appended = hasty.moment().framing(&[1], record);
    hasty.change_members(1, MemberChange::Remove, &[3]);
    let fourth = Chapter::text().in_run(1).refers_to("voters log").opening(&[appended, hasty.rejected_change(1)?]);
    Played::safe(&[&run, &hasty], vec![first, second, third, fourth])
}
