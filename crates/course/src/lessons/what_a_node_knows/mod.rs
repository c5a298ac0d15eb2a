//! The [script](crate::lessons) of the lesson “What can one node know?”
//!
//! It has four pairs of runs that one node cannot tell apart: a crashed or isolated leader, a lost or committed entry,
//! a deposed or current leader, and lost responses or requests. `as-3` shows only what node 3 knows, and `pair` shows
//! the next run beside the chapter's own.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use crate::steps::Step::{self, Crash, DropMessage, ForceTimeout, Partition, Write};

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(7);

/// Elects node 1, and then takes each group of steps half a second after the one before.
fn run(seed: u64, groups: &[&[Step]]) -> Result<Script, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.wait(500);
    for steps in groups {
        run.wait(500);
        run.take(steps)?;
    }
    Ok(run)
}

/// Advances `second` to the time of `first`, which must have an event then. Returns a beat at that event.
fn meet(first: &mut Script, second: &mut Script) -> Beat {
    second.wait(first.session.playhead_us().saturating_sub(second.session.playhead_us()) / 1_000);
    first.moment()
}

fn play(seed: u64) -> Result<Played, String> {
    const ALONE: Step = Partition(&[&[2, 3, 4, 5], &[1]]);
    const WITH_3: Step = Partition(&[&[2, 4, 5], &[1, 3]]);

    let start = run(seed, &[])?.moment();
    let (mut crashed, mut isolated) = (run(seed, &[&[Crash(1)]])?, run(seed, &[&[ALONE]])?);
    crashed.await_timeout(3)?;
    let silence = meet(&mut crashed, &mut isolated);
    claim(crashed.role(1).is_none() && isolated.leaders() == [1], "node 1 is down in one run, and leads in the other")?;

    let mut lost = run(seed, &[&[WITH_3, Write(1, 1)], &[ForceTimeout(5)], &[Write(5, 2)], &[]])?;
    let mut kept = run(seed, &[&[Write(1, 1)]])?;
    let stored = meet(&mut lost, &mut kept);
    claim(
        lost.value(5) == Some(2) && lost.log(5) == [2] && kept.value(1) == Some(1),
        "different entries are committed at index 1",
    )?;
    claim([&lost, &kept].iter().all(|run| run.log(3) == [1] && run.commit_index(3) == 0), "node 3 only stores x = 1")?;

    let mut deposed = run(seed, &[&[Write(1, 1)], &[ALONE, ForceTimeout(3)], &[Write(3, 2)], &[]])?;
    let mut current = run(seed, &[&[Write(1, 1)]])?;
    let leading = meet(&mut deposed, &mut current);
    claim(
        deposed.leaders() == [1, 3] && deposed.value(3) == Some(2) && deposed.value(1) == Some(1),
        "node 1 has a stale value",
    )?;
    claim(current.leaders() == [1] && current.value(1) == Some(1), "node 1 has the latest value")?;

    let mut no_response = run(seed, &[&[Write(1, 1)]])?;
    let mut no_request =
        run(seed, &[&[Write(1, 1), DropMessage(1, 2), DropMessage(1, 3), DropMessage(1, 4), DropMessage(1, 5)]])?;
    for _ in 2..=5 {
        let responder = |run: &Script| (2..=5).find(|&node| !run.flights(node, 1).is_empty());
        no_response.until("a response", |run| responder(run).is_some())?;
        no_response.take(&[DropMessage(responder(&no_response).ok_or("no response")?, 1)])?;
    }
    let waiting = meet(&mut no_response, &mut no_request);
    claim((2..=5).all(|node| no_response.log(node) == [1] && no_request.log(node).is_empty()), "the logs differ")?;
    no_response.await_heartbeat_round();
    let resent = meet(&mut no_response, &mut no_request);
    let is_settled = |run: &&Script| run.commit_index(1) == 1 && run.nodes().all(|node| run.log(node) == [1]);
    claim([&no_response, &no_request].iter().all(is_settled), "every log has the entry once")?;

    let chapters = vec![
        Chapter::text().refers_to("as-3").opening(&[start.clone(), start.clone(), start.marking(&[3])]),
        Chapter::authored()
            .refers_to("as-3 pair")
            .opening(&[silence.marking(&[3]), silence.marking(&[3])])
            .answer(&[silence.marking(&[1])])
            .thumbnail(),
        Chapter::authored()
            .in_run(2)
            .refers_to("as-3 pair log")
            .opening(&[stored.clone(), stored.clone(), stored.framing(&[3], 1)])
            .answer(&[stored.framing(&[1, 5], 1)])
            .exercise(challenge::unannounced_commit),
        Chapter::authored()
            .in_run(4)
            .refers_to("as-1 pair log")
            .opening(&[leading.marking(&[1]), leading.framing(&[1], 1)])
            .answer(&[leading.marking(&[3])]),
        Chapter::authored()
            .in_run(6)
            .refers_to("as-1 pair log")
            .opening(&[waiting.marking(&[1]), waiting.framing(&[1], 1)])
            .answer(&[waiting.marking(&[2, 3, 4, 5])]),
        Chapter::text().in_run(6).refers_to("pair log").opening(&[resent.framing(&[1, 2, 3, 4, 5], 1)]),
    ];
    Played::safe(&[&crashed, &isolated, &lost, &kept, &deposed, &current, &no_response, &no_request], chapters)
}
