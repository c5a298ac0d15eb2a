//! The [script](crate::lessons) of the lesson “Can you lose a committed write?”
//!
//! The student has three tasks: elect node 3, lose an uncommitted write, and lose a committed one. The script plays a
//! solution to the first two. The third is impossible, which is the point of the lesson.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(10).replaced_by("safety-argument");

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Natural);
    run.add_client(Writes::Set);
    run.write_every(1_000);
    run.until("a leader", |run| !run.leaders().is_empty())?;
    run.wait(1_500);
    let start = run.bookmark_position();
    claim(run.leaders() != [3], "another node leads")?;
    run.force_timeout(3);
    run.await_all_messages();
    claim(run.leaders() == [3], "node 3 leads")?;
    let led = run.bookmark_position();
    run.wait(3_000);
    // Node 3 keeps accepting the client's writes, but cannot commit them. The next leader overwrites them.
    run.partition(&[&[1, 2, 4, 5], &[3, CLIENT]]);
    run.wait(2_000);
    run.until("another leader", |run| run.leaders().iter().any(|&node| node != 3))?;
    run.heal();
    let write_is_lost = Condition::Vanished;
    run.until("a write is on no log any more", |run| run.session.holds(write_is_lost, RUN_START))?;
    let gone = run.bookmark_position();
    let chapters = vec![
        Chapter::task(&[leads(3)]).refers_to("client").at(start).answered_at(led),
        Chapter::task(&[write_is_lost]).refers_to("log").at(led).answered_at(gone).thumbnail(),
        // This task is impossible, so it has no solution to show.
        Chapter::task(&[SAFETY_VIOLATED]).refers_to("log").at(gone),
        Chapter::text().refers_to("log").at(gone),
    ];
    Played::safe(&[&run], chapters)
}
