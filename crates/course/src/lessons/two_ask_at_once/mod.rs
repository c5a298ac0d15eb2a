//! The [script](crate::lessons) of the lesson “What if two nodes start elections at once?”
//!
//! Two candidates get two of four votes each. The random timeouts then let one node start first, and win the next term
//! (§5.2).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(3);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(4, seed, Timeouts::Natural);
    run.force_timeout(1);
    run.force_timeout(2);
    let both = run.moment();
    run.linger();
    run.deliver(1, 3)?;
    run.deliver(2, 4)?;
    run.await_all_messages();
    let split = run.moment();
    claim((run.votes(1), run.votes(2)) == (vec![1, 3], vec![2, 4]), "each candidate has two votes")?;
    let rejection = run.decided(both.position, 3, RejectVote, RuleName::OneVote)?;
    let first = Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
        .refers_to("votes <RequestVote")
        .opening(&[both.marking(&[1, 2]), both.marking(&[3, 4])])
        .answer(&[rejection.stopping(), split.marking(&[1, 2])]);

    let (candidate, timeout) = run.await_candidate()?;
    let won = run.await_win(candidate)?;
    claim(run.term(candidate) == 2, "the second election succeeds")?;
    let second = Chapter::node(leads(ANY_NODE))
        .refers_to("<timers")
        .opening(&[split.marking(&[1, 2, 3, 4]), split])
        .answer(&[timeout, won.clone()]);
    let third = Chapter::text().opening(&[won.marking(&[candidate]), won.marking(&[])]);
    Played::safe(&[&run], vec![first, second, third])
}
