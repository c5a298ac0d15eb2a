//! What if two nodes start elections at once?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(3);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(4, seed, Timeouts::Natural);
    run.force_timeout(1);
    run.force_timeout(2);
    let both = run.linger();
    run.deliver(1, 3)?;
    run.deliver(2, 4)?;
    run.await_all_messages();
    let tie = run.linger();
    claim((run.votes(1), run.votes(2)) == (vec![1, 3], vec![2, 4]), "two against two")?;
    claim(run.leaders().is_empty(), "term 1 has no leader")?;
    run.until("a leader", |run| !run.leaders().is_empty())?;
    claim(run.term(run.leaders()[0]) == 2, "the first to wake leads term 2")?;
    let led = run.linger();
    run.wait(500);
    let chapters = vec![
        Chapter::choices(&[Condition::Leaders(0), Condition::Leaders(1), Condition::Leaders(2)])
            .highlighting(&[1, 2])
            .refers_to("votes <RequestVote")
            .at(both)
            .answered_at(tie),
        Chapter::node(leads(0)).refers_to("<timers").at(tie).answered_at(led),
        Chapter::text().at(led),
    ];
    Played::safe(&[&run], chapters)
}
