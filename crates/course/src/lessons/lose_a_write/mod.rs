//! Can you lose a committed write?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(10).replaced_by("safety-argument");

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Natural);
    run.add_client(Writes::Set);
    run.write_every(1_000);
    run.until("a leader", |run| !run.leaders().is_empty())?;
    run.wait(1_500);
    let start = run.linger();
    claim(run.leaders() != [3], "another node leads")?;
    run.force_timeout(3);
    run.await_all_messages();
    claim(run.leaders() == [3], "node 3 leads")?;
    let led = run.linger();
    run.wait(3_000);
    // The client stays with node 3, alone with it.
    run.partition(&[&[1, 2, 4, 5], &[3, CLIENT]]);
    run.wait(2_000);
    run.until("another leader", |run| run.leaders().iter().any(|&node| node != 3))?;
    run.heal();
    run.until("a write is on no log any more", |run| run.session.holds(Condition::Vanished, 0))?;
    let gone = run.linger();
    let chapters = vec![
        Chapter::task(&[leads(3)]).refers_to("client").at(start).answered_at(led),
        Chapter::task(&[Condition::Vanished]).refers_to("log").at(led).answered_at(gone).thumbnail(),
        Chapter::task(&[Condition::Broken]).refers_to("log").at(gone),
        Chapter::text().refers_to("log").at(gone),
    ];
    Played::safe(&[&run], chapters)
}
