//! Why does a follower never catch up?

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;
use raftwerk::session::Condition::{NoMajority, Term};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(challenge::compacting(4, 1), seed, challenge::LAGGING)?;
    let before = run.linger();
    let is_sending = |run: &Script| matches!(run.message(1, 3), Some(ClassicMessage::InstallSnapshot { .. }));
    run.until("InstallSnapshot", is_sending)?;
    let asked = run.linger();
    run.until("an installed snapshot", |run| run.last_applied(3) > 4)?;
    run.wait(600);
    run.until("another InstallSnapshot", is_sending)?;
    claim(run.leaders() == [1] && run.last_applied(3) + 4 < run.commit_index(1), "node 3 is still behind")?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("snapshot log").at(before),
        Chapter::choices(&[committed(3, 24)]).highlighting(&[3]).refers_to("snapshot log").at(asked).answered_at(end),
        Chapter::choices(&[NoMajority, Term { node: 0, from: 2 }])
            .highlighting(&[1, 3])
            .refers_to("snapshot log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("snapshot log").at(end),
    ];
    Played::safe(&[&run], chapters)
}
