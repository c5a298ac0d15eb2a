//! The [script](crate::lessons) of the lesson “What if two of three controllers fail?”
//!
//! The remaining KRaft controller resigns, and the two brokers cannot vote. Its last record is committed only after a
//! second controller returns.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5).replaced_by("kraft-resignation");

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::controllers(seed, 2);
    claim(run.leaders() == [1], "node 1 leads")?;
    run.crash(2);
    run.crash(3);
    run.write(1, 1);
    let down = run.bookmark_position();
    run.until("node 1 resigns", |run| run.leaders().is_empty())?;
    run.wait(30_000);
    let minute = run.bookmark_position();
    claim(run.leaders().is_empty(), "nobody leads")?;
    run.restart(2);
    run.until("node 1 leads", |run| run.leaders() == [1])?;
    let led = run.bookmark_position();
    claim(run.commit_index(1) < 2, "the record is not committed yet")?;
    run.wait(2_000);
    let done = run.bookmark_position();
    claim(run.commit_index(1) >= 2, "the record is committed")?;
    let chapters = vec![
        Chapter::choices(&[leads(1), leads(4)])
            .highlighting(&[1])
            .refers_to("log membership")
            .at(down)
            .answered_at(minute),
        Chapter::task(&[Condition::Elected(1)]).refers_to("log membership").at(minute).answered_at(led),
        Chapter::choices(&[committed(ANY_NODE, 1)]).highlighting(&[1]).refers_to("log membership").at(led).answered_at(done),
        Chapter::text().highlighting(&[4, 5]).refers_to("log membership").at(done),
    ];
    Played::safe(&[&run], chapters)
}
