//! The [script](crate::lessons) of the lesson “How can one broken link disrupt a cluster?”
//!
//! Node 1 cannot reach the leader, and starts an election. It loses, but its higher term reaches the leader through
//! node 2, and deposes it.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::BROKEN_LINK)?;
    let blocked = run.moment();
    claim(run.leaders() == [3] && run.commit_index(3) == 2, "node 3 commits without node 1")?;
    let (candidate, timeout) = run.await_candidate()?;
    run.until("the end of node 3's leadership", |run| run.leaders().is_empty())?;
    claim(candidate == 1 && run.term(1) == 2 && run.votes(1) == [1], "node 1 starts an election and gets no vote")?;
    let no_vote = run.decided(timeout.position, 2, RejectVote, RuleName::UpToDate)?;
    let rejection = run.decided(timeout.position, 2, RejectRequest, RuleName::LeaderTerm)?;
    let deposed = run.decided(timeout.position, 3, StepDown, RuleName::HigherTerm)?;
    // The student chooses among these causes. Only the condition of the true one holds.
    let (crash, higher_term, no_majority) =
        (tolerates_failures(0), Condition::Term { node: 2, from: 2 }, Condition::NoMajority);
    let chapters = vec![
        Chapter::text().refers_to("log").opening(&[blocked.clone(), blocked.marking(&[1]), blocked.clone()]),
        Chapter::choices(&[leads(3)])
            .refers_to("log")
            .opening(&[blocked.marking(&[1, 3]), blocked.framing(&[2, 3], 2)])
            .answer(&[timeout.clone(), no_vote.clone(), deposed.clone()]),
        Chapter::choices(&[crash, higher_term, no_majority])
            .refers_to("log")
            .opening(&[timeout])
            .answer(&[no_vote.marking(&[2]), rejection.stopping(), deposed.clone()])
            .thumbnail(),
        Chapter::text().refers_to("log").opening(&[deposed.marking(&[1, 3])]),
    ];
    Played::safe(&[&run], chapters)
}
