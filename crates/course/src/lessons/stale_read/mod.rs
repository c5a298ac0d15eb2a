//! The [script](crate::lessons) of the lesson “Why did a “consistent” read return stale data?”
//!
//! A deposed leader answers a read without confirming that it still leads. It returns x = 1, although its successor has
//! committed x = 2.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run. [`Chapter::on_screen()`] lists what the page
//! must show: `machine` is the state machines. [`Chapter::choices()`] asks a multiple-choice question, and takes the
//! condition under which each choice is correct.

mod challenge;

use crate::prelude::*;
use raftwerk::lesson::challenge::Check;
use raftwerk::session::Condition::{Copies, Leaders, Value};

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5).replaced_by("leader-reads");

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Leaders do not confirm their leadership before a read, and send a heartbeat every 2 s.
    let mut script = Script::after_setup(challenge::cluster(false, 2_000), seed, challenge::DEPOSED)?;
    let before = script.bookmark_position();
    claim(script.leaders() == [1, 2] && script.value_of_x(2) == Some(2), "node 2 has committed x = 2")?;
    script.client_read();
    let asked = script.bookmark_position();
    script.run_until("the stale value", |script| Check::Returned(1).holds(&script.session, RUN_START))?;
    let end = script.bookmark_position();
    let chapters = vec![
        Chapter::text().on_screen("machine partition client").at(before),
        Chapter::choices(&[1, 2].map(|x| Value { node: 1, x }))
            .marking(&[1])
            .on_screen("machine")
            .at(asked)
            .answered_at(end),
        // Why was the value stale? The conditions stand for a deposed leader, an uncommitted write, and a crash.
        Chapter::choices(&[Leaders(2), Copies { offset: 3, count: 1 }, tolerates_failures(0)])
            .marking(&[1])
            .on_screen("machine")
            .at(end)
            .answered_at(end)
            .use_as_thumbnail(),
        Chapter::text().on_screen("machine").at(end),
    ];
    PlayedLesson::expect_violation(&[&script], chapters)
}
