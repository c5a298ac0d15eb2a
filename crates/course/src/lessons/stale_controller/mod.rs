//! The [script](crate::lessons) of the lesson “Why does Kafka have two active controllers?”
//!
//! The quorum check is off, so a leader that is cut off from the other controllers never resigns. The broker, node 4,
//! keeps following it after another is elected (KAFKA-15489).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(challenge::controllers(false, 2_000), seed, challenge::ISOLATED_CONTROLLER)?;
    let blocked = run.moment();
    claim(run.leaders() == [1], "node 1 leads")?;
    run.wait(8_000);
    let won = run.decided(blocked.position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    let stale = run.moment();
    let follows = run.session.sim().status(id(4)).and_then(|status| status.leader);
    claim(run.leaders().len() == 2 && follows == Some(id(1)), "the broker follows the deposed leader")?;
    run.until("the broker's next Fetch", |run| !run.flights(4, 1).is_empty())?;
    let fetch = run.moment().marking(&[4]);
    run.until("its response", |run| !run.flights(1, 4).is_empty())?;
    let response = run.moment().marking(&[1]);
    // The student chooses among these causes. Only the condition of the true one holds.
    let (crash, old_leader, nothing_new) = (tolerates_failures(0), leads(1), committed(4, 1));
    let chapters = vec![
        Chapter::text().refers_to("membership log").opening(&[
            blocked.clone(),
            blocked.marking(&[1]),
            blocked.marking(&[4]),
        ]),
        Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
            .refers_to("membership log")
            .opening(&[blocked.marking(&[2, 3])])
            .answer(&[won.clone(), stale.marking(&[1])]),
        Chapter::choices(&[crash, old_leader, nothing_new])
            .refers_to("membership log")
            .opening(&[stale.framing(&[won.nodes[0], 4], 2)])
            .answer(&[fetch, response.clone()])
            .thumbnail(),
        Chapter::text().refers_to("membership log").opening(&[response.marking(&[4])]),
    ];
    Played::safe(&[&run], chapters)
}
