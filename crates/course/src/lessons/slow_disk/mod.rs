//! Why does a slow disk depose a healthy leader?

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use crate::steps::Step::{ClientWrite, Wait};
use raftwerk::session::Condition::{NoMajority, Spare};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::SLOW_DISKS)?;
    let before = run.linger();
    run.take(&[ClientWrite(1), Wait(200)])?;
    let asked = run.linger();
    claim(run.leaders() == [1] && run.session.sim().busy(id(1)).is_some(), "the leader is syncing")?;
    run.until("node 1 steps down", |run| run.leaders().is_empty())?;
    claim(run.commit_index(1) < 2 && run.session.playhead_us() < 12_000_000, "the first write deposes the leader")?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("log").at(before),
        Chapter::choices(&[leads(1)]).highlighting(&[1]).refers_to("log").at(asked).answered_at(end),
        Chapter::choices(&[NoMajority, Spare(1), Spare(0)])
            .highlighting(&[1])
            .refers_to("log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("log").at(end),
    ];
    Played::safe(&[&run], chapters)
}
