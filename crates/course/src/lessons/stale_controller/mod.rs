//! The [script](crate::lessons) of the lesson “Why does Kafka have two active controllers?”
//!
//! The quorum check is off, so a leader that is cut off from the other controllers never resigns. The broker, node 4,
//! keeps following it after another is elected (KAFKA-15489).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. [`Chapter::choices`] asks a question whose correct
//! answer is the condition that holds in the end. `on_screen` names what the page must display.

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // No quorum check, and the default fetch timeout of 2 s.
    let mut script = Script::after_setup(challenge::controllers(false, 2_000), seed, challenge::ISOLATED_CONTROLLER)?;
    let blocked = script.beat_now();
    claim(script.leaders() == [1], "node 1 leads")?;
    script.wait_ms(8_000);
    let won = script.decision_after(blocked.position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    let stale = script.beat_now();
    let leader_of_broker = script.session.sim().status(id(4)).and_then(|status| status.leader);
    claim(script.leaders().len() == 2 && leader_of_broker == Some(id(1)), "the broker follows the deposed leader")?;
    script.run_until("the broker's next Fetch", |script| !script.in_flight(4, 1).is_empty())?;
    let fetch = script.beat_now().marking(&[4]);
    script.run_until("its response", |script| !script.in_flight(1, 4).is_empty())?;
    let response = script.beat_now().marking(&[1]);
    // The student chooses among these causes. Only the condition of the true one holds.
    let (crash, old_leader, nothing_new) = (tolerates_failures(0), leads(1), committed_offset(4, 1));
    let chapters = vec![
        Chapter::text().on_screen("membership log").opening_beats(&[
            blocked.clone(),
            blocked.marking(&[1]),
            blocked.marking(&[4]),
        ]),
        Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
            .on_screen("membership log")
            .opening_beats(&[blocked.marking(&[2, 3])])
            .answer_beats(&[won.clone(), stale.marking(&[1])]),
        Chapter::choices(&[crash, old_leader, nothing_new])
            .on_screen("membership log")
            .opening_beats(&[stale.marking_entry(&[won.nodes[0], 4], 2)])
            .answer_beats(&[fetch, response.clone()])
            .use_as_thumbnail(),
        Chapter::text().on_screen("membership log").opening_beats(&[response.marking(&[4])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
