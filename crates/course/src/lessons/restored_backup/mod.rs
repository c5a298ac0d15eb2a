//! Is it safe to restore one node from a backup?

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use raftwerk::session::Condition::{Broken, Leaders, NoMajority, Spare};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|raft| raft.rules.pre_vote = true), seed, challenge::OLD_BACKUP)?;
    let before = run.linger();
    claim(run.commit_index(1) == 2 && run.log(2).len() == 2 && run.log(3).len() == 1, "nodes 1 and 2 commit x = 7")?;
    run.take(&challenge::RESTORE)?;
    let asked = run.linger();
    run.until("an election", |run| run.leaders().len() == 2)?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("entry-2 partition").at(before),
        Chapter::choices(&[Broken]).highlighting(&[2]).refers_to("log").at(asked).answered_at(end),
        Chapter::choices(&[Leaders(2), NoMajority, Spare(0)])
            .highlighting(&[2])
            .refers_to("log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("log").at(end),
    ];
    Played::with_violation(&[&run], chapters)
}
