//! The [script](crate::lessons) of the lesson “How many nodes can fail?”
//!
//! Five nodes still commit after two crashes, but not after three: a majority counts all voters, including those that
//! are down (§2).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

/// Writes, and waits longer than a heartbeat interval. Returns the moment of the write.
fn write_and_wait(run: &mut Script, value: u64) -> Result<Beat, String> {
    run.write(1, value);
    let written = run.moment();
    run.wait(6_000);
    claim(run.leaders() == [1], "node 1 remains the leader")?;
    Ok(written)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    run.crash(5);
    write_and_wait(&mut run, 1)?;
    let one_down = run.moment();
    run.crash(4);
    let two_down = run.moment();
    run.linger();
    let written = write_and_wait(&mut run, 2)?;
    let first = Chapter::choices(&[committed(ANY_NODE, 1)])
        .refers_to("log")
        .opening(&[one_down.framing(&[1, 2, 3, 4], 1), two_down.marking(&[4])])
        .answer(&[written.framing(&[1], 2), run.decided(written.position, 1, Commit, RuleName::OwnTerm)?]);

    run.linger();
    run.crash(3);
    let three_down = run.moment();
    run.linger();
    let written = write_and_wait(&mut run, 3)?;
    let pending = run.bookmark_position();
    claim(run.commit_index(1) == 2, "the third write is not committed")?;
    let second = Chapter::choices(&[committed(ANY_NODE, 2)])
        .refers_to("log")
        .opening(&[three_down.marking(&[3]), three_down.marking(&[1, 2])])
        .answer(&[run.decided(written.position, 1, AwaitReplicas, RuleName::MajorityMatch)?])
        .thumbnail();

    run.restart(3);
    run.await_heartbeat_round();
    let restored = run.moment();
    claim(run.commit_index(1) == 3, "three nodes commit it")?;
    let third = Chapter::task(&[committed(ANY_NODE, 2)]).refers_to("log").at(pending).answered_at(restored.position);
    let fourth = Chapter::text().refers_to("log").opening(&[restored.marking(&[1, 2, 3]), restored]);
    Played::safe(&[&run], vec![first, second, third, fourth])
}
