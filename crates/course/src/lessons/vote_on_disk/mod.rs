//! The [script](crate::lessons) of the lesson “Why must a vote be persisted?”
//!
//! A voter restarts with an empty disk and votes again, which gives one term two leaders. In a second run, it keeps its
//! disk and refuses (§5.2).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5);

/// Node 2 votes for node 1, restarts, and is asked again in the same term. Returns those three moments.
fn asked_twice(seed: u64, restart: fn(&mut Script, u8)) -> Result<(Script, [Beat; 3]), String> {
    let mut run = Script::new(3, seed, Timeouts::Forced);
    run.block(1, 3);
    run.force_timeout(1);
    run.await_all_messages();
    let vote = run.decided(RUN_START, 2, GrantVote, RuleName::UpToDate)?;
    run.crash(2);
    restart(&mut run, 2);
    let restarted = run.moment().marking(&[2]);
    run.force_timeout(3);
    let asking = run.moment();
    claim(run.leaders() == [1] && run.term(3) == 1, "both are in term 1")?;
    run.await_all_messages();
    Ok((run, [vote, restarted, asking]))
}

fn play(seed: u64) -> Result<Played, String> {
    let (wiped, [vote, restarted, asking]) = asked_twice(seed, Script::restart_wiped)?;
    claim(wiped.leaders() == [1, 3] && wiped.term(1) == wiped.term(3), "one term has two leaders")?;
    let answer = [
        wiped.decided(asking.position, 2, GrantVote, RuleName::UpToDate)?.stopping(),
        wiped.decided(asking.position, 3, Win, RuleName::MajorityVotes)?,
    ];
    let first = Chapter::choices(&[1, 2].map(Condition::Leaders))
        .refers_to("votedFor")
        .opening(&[vote.clone(), vote.marking(&[]), restarted, asking.marking(&[3])])
        .answer(&answer);

    let (intact, [_, restarted, asking]) = asked_twice(seed, Script::restart)?;
    claim(intact.leaders() == [1] && intact.is_safe(), "node 1 remains the only leader")?;
    let rejection = intact.decided(asking.position, 2, RejectVote, RuleName::OneVote)?;
    let second = Chapter::choices(&[1, 2].map(Condition::Leaders))
        .in_run(1)
        .refers_to("votedFor")
        .opening(&[restarted, asking.marking(&[2])])
        .answer(&[rejection]);
    Played::with_violation(&[&wiped, &intact], vec![first, second])
}
