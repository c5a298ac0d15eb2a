//! The [script](crate::lessons) of the lesson “How does KRaft replicate its log?”
//!
//! KRaft's followers pull records with Fetch, which also acknowledges them (KIP-595). The brokers, nodes 4 and 5, fetch
//! too, but only controllers advance the high watermark.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(6);

/// Holds the next Fetch of each node, and releases them together, so that one picture shows them all.
fn align_fetches(run: &mut Script) -> Claim {
    let sender = |run: &Script| (2..=5).find(|&node| !run.flights(node, 1).is_empty());
    let mut held = Vec::new();
    while held.len() < 4 {
        run.until("a Fetch", |run| sender(run).is_some())?;
        held.push(run.hold(sender(run).ok_or("a Fetch is in flight")?, 1)?);
    }
    for fetch in held {
        run.release(fetch);
    }
    Ok(())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::controllers(seed, 2);
    claim(run.leaders() == [1], "node 1 leads")?;
    align_fetches(&mut run)?;
    let calm = run.moment();
    let opening = [calm.marking(&[1]), calm.marking(&[2, 3, 4, 5]), calm.marking(&[1, 2, 3]), calm.marking(&[4, 5])];
    let mut chapters = vec![Chapter::text().refers_to("membership").opening(&opening)];

    run.pause(2);
    run.pause(3);
    let paused = run.moment();
    run.write(1, 1);
    run.until("the brokers have the record", |run| run.log(4).len() == 2 && run.log(5).len() == 2)?;
    let replicated = run.moment();
    run.wait(600);
    claim(run.commit_index(1) == 1, "it is not committed")?;
    chapters.push(
        Chapter::choices(&[committed(ANY_NODE, 1)])
            .refers_to("membership log")
            .opening(&[paused.marking(&[2, 3]), replicated.framing(&[1, 4, 5], 2)])
            .answer(&[run.moment().framing(&[1], 2)]),
    );

    run.resume(2);
    run.resume(3);
    let holders = |run: &Script| [2, 3].into_iter().filter(|&node| run.log(node).len() == 2).collect::<Vec<_>>();
    run.until("a controller stores it", |run| !holders(run).is_empty())?;
    let stored = run.moment().framing(&holders(&run), 2);
    run.until("the commit", |run| run.commit_index(1) == 2)?;
    claim(run.nodes().filter(|&node| run.commit_index(node) == 2).eq([1]), "node 1 knows first")?;
    let commit = run.decided(stored.position, 1, Commit, RuleName::OwnEpoch)?;
    chapters.push(
        Chapter::node(committed(ANY_NODE, 1))
            .refers_to("log fetchOffset")
            .opening(&[stored])
            .answer(std::slice::from_ref(&commit)),
    );

    run.wait(900);
    claim(run.nodes().all(|node| run.commit_index(node) == 2), "then all know")?;
    let told = run.decided(commit.position, ANY_NODE, LearnCommit, RuleName::FollowerWatermark)?;
    chapters.push(Chapter::text().refers_to("log highWatermark").opening(&[told, run.moment().marking(&[1])]));
    Played::safe(&[&run], chapters)
}
