//! How can one broken link disrupt a cluster?

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use raftwerk::session::Condition::{NoMajority, Spare, Term};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::BROKEN_LINK)?;
    let before = run.linger();
    claim(run.leaders() == [3] && run.commit_index(3) == 2, "node 3 commits without node 1")?;
    run.until("node 3 steps down", |run| run.leaders().is_empty())?;
    claim(run.term(1) == 2 && run.votes(1) == [1], "node 1 starts an election and gets no vote")?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("log").at(before),
        Chapter::choices(&[leads(3)]).highlighting(&[1, 3]).refers_to("log").at(before).answered_at(end),
        Chapter::choices(&[Spare(0), Term { node: 2, from: 2 }, NoMajority])
            .highlighting(&[2])
            .refers_to("log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("log").at(end),
    ];
    Played::safe(&[&run], chapters)
}
