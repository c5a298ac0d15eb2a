//! The [script](crate::lessons) of the lesson “Can a deposed leader still commit an entry?”
//!
//! A delayed request completes the old leader's majority after its successor is elected, which is safe. In a second
//! run, the receiver has voted for the successor, and rejects the request (§5.1).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::sim::FlightName;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(5);

/// The write is on nodes 1 and 2. Returns the held request for node 3.
fn delay_request(run: &mut Script) -> Result<FlightName, String> {
    run.force_timeout(1);
    run.await_all_messages();
    run.partition(&[&[1, 2, 3], &[4], &[5]]);
    run.write(1, 1);
    let request = run.hold(1, 3)?;
    run.await_all_messages();
    claim(run.commit_index(1) == 0 && run.log(2).len() == 1, "the entry is on two nodes")?;
    Ok(request)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    let request = delay_request(&mut run)?;
    let delayed = run.moment();
    run.partition(&[&[2, 4, 5], &[1, 3]]);
    run.force_timeout(2);
    let elected = run.await_win(2)?;
    let mut chapters = vec![Chapter::text().refers_to("entry-1 held").opening(&[
        delayed.framing(&[1, 2], 1),
        delayed.marking(&[1]),
        elected,
    ])];

    run.linger();
    run.release(request);
    let released = run.moment();
    run.until("node 1's commit", |run| run.commit_index(1) == 1)?;
    claim(run.leaders() == [1, 2] && run.term(1) == 1, "node 2 leads term 2 meanwhile")?;
    let commit = run.decided(released.position, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::choices(&[committed(1, 0)])
            .refers_to("entry-1")
            .opening(&[released.marking(&[1, 3]), released.marking(&[3])])
            .answer(&[run.decided(released.position, 3, Append, RuleName::Consistency)?.stopping(), commit.clone()]),
    );
    chapters.push(
        Chapter::choices(&[SAFETY_VIOLATED])
            .refers_to("entry-1")
            .opening(&[commit.marking(&[1])])
            .answer(&[commit.framing(&[1, 2], 1)]),
    );

    run.await_all_messages();
    run.heal();
    run.write(2, 2);
    run.await_heartbeat_round();
    claim(run.nodes().all(|node| run.log(node) == [1, 2]), "every node has both entries")?;
    chapters.push(
        Chapter::text().refers_to("log").opening(&[commit.marking(&[2]), run.moment().framing(&[1, 2, 3, 4, 5], 1)]),
    );

    let mut fenced = Script::new(5, seed, Timeouts::Forced);
    let request = delay_request(&mut fenced)?;
    fenced.partition(&[&[3, 4, 5], &[1, 2]]);
    fenced.force_timeout(4);
    let elected = fenced.await_win(4)?;
    fenced.release(request);
    let released = fenced.moment();
    fenced.await_all_messages();
    claim(fenced.commit_index(1) == 0 && fenced.log(3).is_empty(), "node 3 does not store the entry")?;
    chapters.push(
        Chapter::choices(&[committed(1, 0)])
            .in_run(1)
            .refers_to("log")
            .opening(&[elected, released.marking(&[3])])
            .answer(&[fenced.decided(released.position, 3, RejectRequest, RuleName::LeaderTerm)?]),
    );
    Played::safe(&[&run, &fenced], chapters)
}
