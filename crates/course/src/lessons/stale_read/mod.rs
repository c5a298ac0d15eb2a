//! The [script](crate::lessons) of the lesson “Why did a “consistent” read return stale data?”
//!
//! A deposed leader answers a read without confirming that it still leads. It returns x = 1, although its successor has
//! committed x = 2.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::internal::lesson::challenge::Check;
use raftwerk::session::Condition::{Copies, Leaders, Value};

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5).replaced_by("leader-reads");

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Leaders do not confirm their leadership before a read, and send a heartbeat every 2 s.
    let mut script = Script::after_setup(challenge::cluster(false, 2_000), seed, challenge::DEPOSED_LEADER_SETUP)?;
    let before_read = script.bookmark_position();
    claim(script.leaders() == [1, 2] && script.value_of_x(2) == Some(2), "node 2 has committed x = 2")?;
    script.client_read();
    let after_request = script.bookmark_position();
    script.run_until("the stale value", |script| Check::Returned(1).holds(&script.session, RUN_START))?;
    let after_response = script.bookmark_position();
    let chapters = vec![
        Chapter::text().on_screen("machine partition client").at(before_read),
        // Choices: x is "1" or "2".
        Chapter::choices(&[1, 2].map(|x| Value { node: 1, x }))
            .marking(&[1])
            .on_screen("machine")
            .at(after_request)
            .answered_at(after_response),
        // Why was the value stale? The conditions stand for a deposed leader, an uncommitted write, and a crash.
        // Choices: "a deposed leader" means two leaders, "no commit" one copy, and "a crash" no voter to spare.
        Chapter::choices(&[Leaders(2), Copies { offset: 3, count: 1 }, spare_voters_exactly(0)])
            .marking(&[1])
            .on_screen("machine")
            .at(after_response)
            .answered_at(after_response)
            .use_as_thumbnail(),
        Chapter::text().on_screen("machine").at(after_response),
    ];
    PlayedLesson::expect_violation(&[&script], chapters)
}
