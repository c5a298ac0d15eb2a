//! The [script](crate::lessons) of the lesson “When does a KRaft leader resign?”
//!
//! In the first run, the leader is cut off from the other voters, and fails its quorum check. In the second, it shuts
//! down gracefully, and a successor follows without a fetch timeout (KIP-595).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::RoleKind::{Leader, Prospective, Resigned};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5);

/// The default of `controller.quorum.fetch.timeout.ms`.
const FETCH_TIMEOUT_US: u64 = 2_000_000;

fn play(seed: u64) -> Result<Played, String> {
    let mut isolated = Script::controllers(seed, 1);
    claim(isolated.leaders() == [1], "node 1 leads")?;
    let calm = isolated.moment();
    isolated.partition(&[&[2, 3], &[1, 4]]);
    let split = isolated.moment();
    isolated.until("node 1's resignation", |run| run.role(1) != Some(Leader))?;
    let resigned = isolated.decided(split.position, 1, StepDown, RuleName::CheckQuorum)?;
    isolated.until("node 1's timeout", |run| run.role(1) != Some(Resigned))?;
    claim(
        isolated.role(1) == Some(Prospective) && isolated.term(1) == 2,
        "node 1 asks for pre-votes in the next epoch",
    )?;
    let opening = [calm, split.marking(&[4]), split.marking(&[1])];
    let mut chapters = vec![
        Chapter::choices(&[Leader, Resigned].map(|role| Condition::Role { node: 1, role }))
            .refers_to("states partition")
            .opening(&opening)
            .answer(std::slice::from_ref(&resigned)),
        Chapter::text()
            .refers_to("states partition")
            .opening(&[resigned.marking(&[1]), isolated.moment().marking(&[1]), isolated.moment().marking(&[4])])
            .thumbnail(),
    ];

    let mut graceful = Script::controllers(seed, 1);
    claim(graceful.leaders() == [1], "node 1 leads")?;
    let (calm, start_us) = (graceful.moment(), graceful.session.playhead_us());
    graceful.shut_down(1);
    let successor = |run: &Script| [2, 3].into_iter().find(|&node| run.role(node) == Some(Prospective));
    graceful.until("a successor's pre-vote", |run| successor(run).is_some())?;
    let asking = graceful.moment().marking(successor(&graceful).as_slice());
    graceful.until("another leader", |run| run.leaders().iter().any(|&node| node != 1))?;
    claim(graceful.session.playhead_us() - start_us < FETCH_TIMEOUT_US / 2, "no fetch timeout has passed")?;
    let answer = [
        graceful.decided(calm.position, 1, StepDown, RuleName::Resign)?.stopping(),
        asking,
        graceful.decided(calm.position, ANY_NODE, Win, RuleName::MajorityVotes)?,
    ];
    chapters.push(
        Chapter::choices(&[leaderless_for_ms(2_000)])
            .in_run(1)
            .refers_to("states")
            .opening(&[calm.clone(), calm.marking(&[1])])
            .answer(&answer),
    );
    Played::safe(&[&isolated, &graceful], chapters)
}
