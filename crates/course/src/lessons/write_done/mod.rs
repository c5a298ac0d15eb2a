//! The [script](crate::lessons) of the lesson “When is a write committed?”
//!
//! The leader commits a write once three of five nodes store it, without waiting for the two distant ones. The
//! followers learn of the commit from the next heartbeat (§5.3).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(4);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    claim(run.leaders() == [1], "node 1 leads")?;
    for far in [4, 5] {
        run.set_latency(1, far, 3_000);
    }
    run.add_client(Writes::Set);
    let calm = run.moment();
    let mut chapters = vec![Chapter::text().refers_to("client receipts delay").opening(&[
        calm.at_client(1),
        calm.clone(),
        calm.marking(&[1]),
        calm.marking(&[4, 5]),
    ])];

    run.client_write(1, 7);
    run.until("node 1 has the write", |run| run.log(1).len() == 1)?;
    let written = run.moment();
    run.until("the response", |run| run.is_answered(1))?;
    let answered = run.moment();
    claim(run.nodes().filter(|&node| !run.log(node).is_empty()).eq([1, 2, 3]), "three of five have it")?;
    claim(run.nodes().filter(|&node| run.commit_index(node) == 1).eq([1]), "node 1 alone knows")?;
    let answer = [
        run.decided(written.position, 1, AwaitReplicas, RuleName::MajorityMatch)?,
        run.decided(written.position, 1, Commit, RuleName::OwnTerm)?.stopping(),
        answered.at_client(1),
    ];
    chapters.push(
        Chapter::choices(&[1, 2, 3, 5].map(|count| Condition::Copies { offset: 0, count }))
            .refers_to("entry-1 client receipts <AppendEntries")
            .opening(&[written.framing(&[1], 1), written.marking(&[2, 3, 4, 5])])
            .answer(&answer)
            .thumbnail(),
    );
    let opening = [answered.framing(&[1, 2, 3], 1), answered.clone(), answered.clone()];
    chapters.push(
        Chapter::node(committed(ANY_NODE, 0))
            .refers_to("entry-1 receipts commitIndex machine")
            .opening(&opening)
            .answer(&[answered.framing(&[1], 1)]),
    );

    run.await_heartbeat_round();
    claim(run.nodes().all(|node| run.commit_index(node) == 1), "all know")?;
    let told = run.decided(answered.position, ANY_NODE, LearnCommit, RuleName::FollowerCommit)?;
    chapters.push(
        Chapter::text()
            .refers_to("entry-1 receipts commitIndex machine")
            .opening(&[told, run.moment().marking(&[2, 3, 4, 5])]),
    );
    Played::safe(&[&run], chapters)
}
