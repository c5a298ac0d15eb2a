//! The [script](crate::lessons) of the lesson “Why did a “consistent” read return stale data?”
//!
//! A deposed leader answers a read without confirming that it still leads. It returns x = 1, although its successor has
//! committed x = 2.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;
use raftwerk::lesson::challenge::Check;
use raftwerk::raft::classic::Reads;
use raftwerk::session::Condition::{Copies, Leaders, Value};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5).replaced_by("leader-reads");

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(challenge::reading(Reads::Index, false, 2_000), seed, challenge::DEPOSED)?;
    let before = run.bookmark_position();
    claim(run.leaders() == [1, 2] && run.value(2) == Some(2), "node 2 has committed x = 2")?;
    run.client_read();
    let asked = run.bookmark_position();
    run.until("the stale value", |run| Check::Returned(1).holds(&run.session, RUN_START))?;
    let end = run.bookmark_position();
    let chapters = vec![
        Chapter::text().refers_to("machine partition client").at(before),
        Chapter::choices(&[1, 2].map(|x| Value { node: 1, x }))
            .highlighting(&[1])
            .refers_to("machine")
            .at(asked)
            .answered_at(end),
        Chapter::choices(&[Leaders(2), Copies { offset: 3, count: 1 }, tolerates_failures(0)])
            .highlighting(&[1])
            .refers_to("machine")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("machine").at(end),
    ];
    Played::with_violation(&[&run], chapters)
}
