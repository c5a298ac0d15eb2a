//! Why does Kafka have two active controllers?

mod challenge;

use crate::prelude::*;
use raftwerk::session::Condition::{Leaders, Spare};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(challenge::controllers(false, 2_000), seed, challenge::ISOLATED_CONTROLLER)?;
    let before = run.linger();
    claim(run.leaders() == [1], "node 1 leads")?;
    run.wait(8_000);
    let follows = run.session.sim().status(id(4)).and_then(|status| status.leader);
    claim(run.leaders().len() == 2 && follows == Some(id(1)), "the broker follows the deposed leader")?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("membership log").at(before),
        Chapter::choices(&[0, 1, 2].map(Leaders))
            .highlighting(&[1])
            .refers_to("membership log")
            .at(before)
            .answered_at(end),
        Chapter::choices(&[Spare(0), leads(1), committed(4, 1)])
            .highlighting(&[4])
            .refers_to("membership log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("membership log").at(end),
    ];
    Played::safe(&[&run], chapters)
}
