//! The [script](crate::lessons) of the lesson “Is a heartbeat just a ping?”
//!
//! The consistency check also applies to an empty request, so a heartbeat reveals a missing entry (§5.3). A second run
//! disables the check, and loses a committed entry.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Rules, play, challenge::design).minutes(4);

/// Node 1 has an entry that the others lack.
fn cluster(seed: u64) -> Script {
    let logs = [&[1, 1][..], &[1], &[1]];
    Script::new(3, seed, Timeouts::Forced).starting_from(logs.map(|log| initial_state(log, 1, 1)).into())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = cluster(seed);
    run.force_timeout(1);
    let won = run.await_win(1)?;
    run.await_all_messages();
    claim(run.nodes().all(|node| run.log(node) == [1, 1]), "every node has the second entry")?;
    let rejection = run.decided(won.position, 2, RejectRequest, RuleName::Consistency)?;
    let first = Chapter::choices(&[Condition::Copies { offset: 1, count: 3 }])
        .refers_to("entry-2 <heartbeat")
        .opening(&[won.framing(&[1], 2), won.marking(&[1])])
        .answer(&[rejection.stopping(), run.moment().framing(&[1, 2, 3], 2)]);

    let mut unchecked = cluster(seed).without("check_prev");
    unchecked.force_timeout(1);
    unchecked.await_all_messages();
    claim(unchecked.log(2) == [1], "the heartbeat does not reveal the gap")?;
    let acknowledged = unchecked.moment();
    unchecked.linger();
    unchecked.write(1, 3);
    let written = unchecked.moment();
    unchecked.await_all_messages();
    claim(unchecked.log(2).len() == 2 && unchecked.log(3).len() == 2, "the followers have two entries")?;
    let answer = [
        unchecked.decided(written.position, 2, Append, RuleName::Consistency)?.stopping(),
        unchecked.decided(written.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    let second = Chapter::choices(&[1, 3].map(|count| Condition::Copies { offset: 2, count }))
        .in_run(1)
        .refers_to("log")
        .opening(&[acknowledged.marking(&[2, 3]), written.framing(&[1], 3)])
        .answer(&answer);

    unchecked.linger();
    unchecked.crash(1);
    let crashed = unchecked.moment().framing(&[1], 2);
    unchecked.force_timeout(2);
    let third = Chapter::text().in_run(1).refers_to("log").opening(&[crashed, unchecked.await_win(2)?]);
    Played::with_violation(&[&run, &unchecked], vec![first, second, third])
}
