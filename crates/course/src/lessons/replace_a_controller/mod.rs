//! How do I replace a failed controller?

mod challenge;

use crate::prelude::*;
use raftwerk::raft::kraft::{KRaftSettings, VoterSource};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(6);

fn play(seed: u64) -> Result<Played, String> {
    let settings = KRaftSettings { voters_from: VoterSource::Log, ..KRaftSettings::default() };
    let mut run = Script::kraft(seed, 1, settings);
    claim(run.leaders() == [1], "node 1 leads")?;
    run.crash(3);
    run.wait(300);
    let dead = run.linger();
    run.wait(300);
    let two = run.linger();
    let change = |run: &mut Script, node: u8, is_added: bool| {
        let how = if is_added { MemberChange::Add } else { MemberChange::Remove };
        run.change_members(1, how, &[node]);
        let is_known = |run: &Script| run.session.sim().voters().contains(id(node)) == is_added;
        run.until("the list has changed", is_known)?;
        let end = run.log(1).len() as u64;
        run.until("that is committed", |run| run.commit_index(1) >= end)
    };
    change(&mut run, 4, true)?;
    let four = run.linger();
    run.wait(300);
    let three = run.linger();
    change(&mut run, 3, false)?;
    let done = run.linger();
    claim(run.leaders() == [1], "node 1 has led all the time")?;
    let chapters = vec![
        Chapter::choices(&[Condition::Spare(0), Condition::Spare(1)])
            .highlighting(&[1, 2])
            .refers_to("membership log")
            .at(dead)
            .answered_at(two),
        Chapter::choices(&[Condition::Spare(0), Condition::Spare(1)])
            .highlighting(&[1, 2, 4])
            .refers_to("voters log")
            .at(four)
            .answered_at(three)
            .thumbnail(),
        Chapter::task(&[Condition::Spare(1), Condition::Leaders(1)])
            .refers_to("voters log")
            .at(three)
            .answered_at(done),
        Chapter::text().refers_to("voters log").at(done),
    ];
    Played::safe(&[&run], chapters)
}
