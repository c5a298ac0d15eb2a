//! The [script](crate::lessons) of the lesson “Does the longest log win?”
//!
//! Voters compare the last terms of the logs, and only then their lengths (§5.4.1). So node 1 loses with the longest
//! log. It wins a second run, in which only a minority has an entry of a later term.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5);

/// Node 1 has the longest log. `committed` is node 2's commitIndex.
fn cluster(seed: u64, log_of_4: &[u32], committed: u64) -> Script {
    let starts = vec![
        initial_state(&[1, 1, 1, 1, 1], 2, 2),
        initial_state(&[1, 1, 2], 2, committed),
        initial_state(&[1, 1, 2], 2, 2),
        initial_state(log_of_4, 2, 2),
        initial_state(&[1, 1], 2, 2),
    ];
    let mut run = Script::new(5, seed, Timeouts::Forced).with_no_op().starting_from(starts);
    run.number_entries();
    run
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = cluster(seed, &[1, 1, 2], 3);
    let calm = run.moment();
    run.force_timeout(1);
    let asking = run.moment();
    run.await_all_messages();
    let lost = run.decided(run.session.position() - 1, 1, AwaitVotes, RuleName::MajorityVotes)?;
    claim(run.leaders().is_empty() && run.votes(1) == [1, 5], "only node 5 grants its vote")?;
    let rejection = run.decided(asking.position, 2, RejectVote, RuleName::UpToDate)?;
    let mut chapters = vec![
        Chapter::choices(&[leads(1)])
            .refers_to("entry-3 entry-5 <votes")
            .opening(&[calm.clone(), calm, asking.marking(&[1])])
            .answer(&[rejection.stopping(), lost.clone()]),
        Chapter::node(Condition::CanWin { node: ANY_NODE })
            .refers_to("entry-3")
            .opening(&[lost.marking(&[])])
            .answer(&[lost.framing(&[2, 3, 4], 3)]),
    ];

    run.await_timeout(2)?;
    run.await_all_messages();
    run.await_heartbeat_round();
    claim(run.nodes().all(|node| run.log(node) == [1, 1, 2, 4]), "all logs are node 2's")?;
    let won = run.decided(lost.position, 2, Win, RuleName::MajorityVotes)?;
    let repaired = run.decided(won.position, 1, Truncate, RuleName::Conflict)?;
    chapters.push(Chapter::text().refers_to("entry-3").opening(&[won.clone(), won.framing(&[2, 3, 4], 3), repaired]));

    let mut again = cluster(seed, &[1, 1], 2);
    let calm = again.moment();
    again.force_timeout(1);
    let asking = again.moment();
    again.await_all_messages();
    let answer =
        [again.decided(RUN_START, 4, GrantVote, RuleName::UpToDate)?, again.decided(RUN_START, 1, Win, RuleName::MajorityVotes)?];
    chapters.push(
        Chapter::choices(&[leads(1)])
            .in_run(1)
            .refers_to("entry-3 votes")
            .opening(&[calm, asking.framing(&[4], 3)])
            .answer(&answer),
    );
    Played::safe(&[&run, &again], chapters)
}
