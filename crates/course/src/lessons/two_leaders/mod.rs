//! The [script](crate::lessons) of the lesson “Can there be two leaders?”
//!
//! A partition leaves a leader on each side, in different terms. Only the one with a majority commits, and the other
//! steps down when the partition heals (§5.1, §5.2).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(4);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    run.partition(&[&[3, 4, 5], &[1, 2]]);
    let split = run.moment();
    run.force_timeout(3);
    let asking = run.moment();
    run.linger();
    run.await_all_messages();
    let both = run.moment();
    run.linger();
    claim(run.leaders() == [1, 3] && (run.term(1), run.term(3)) == (1, 2), "two lead, in two terms")?;
    let answer = [run.decided(asking.position, 3, Win, RuleName::MajorityVotes)?, both.marking(&[1])];
    let mut chapters = vec![
        Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
            .refers_to("partition <votes")
            .opening(&[split.clone(), split.marking(&[1, 2]), asking.marking(&[3])])
            .answer(&answer),
    ];

    run.write(1, 1);
    run.write(3, 2);
    let written = run.moment();
    run.linger();
    run.await_all_messages();
    let landed = run.moment();
    run.linger();
    claim((run.commit_index(1), run.commit_index(3)) == (0, 1), "only node 3 commits its write")?;
    run.decided(written.position, 1, AwaitReplicas, RuleName::MajorityMatch)?;
    let answer = [run.decided(written.position, 3, Commit, RuleName::OwnTerm)?, landed.framing(&[1, 2], 1)];
    chapters.push(
        Chapter::choices(&[committed(1, 0), committed(3, 0)])
            .refers_to("partition log")
            .opening(&[both.marking(&[1, 3]), both, written.framing(&[1, 3], 1)])
            .answer(&answer)
            .thumbnail(),
    );

    run.heal();
    let healed = run.moment();
    run.await_heartbeat_round();
    let repaired = run.moment();
    run.linger();
    claim(run.leaders() == [3] && run.nodes().all(|node| run.log(node) == [2]), "one log is left")?;
    let deposed = run.decided(healed.position, 1, StepDown, RuleName::HigherTerm)?;
    chapters.push(Chapter::text().refers_to("log").opening(&[
        healed.clone(),
        healed,
        deposed.stopping(),
        repaired.framing(&[1, 2], 1),
    ]));

    run.partition(&[&[1, 2], &[3, 4], &[5]]);
    chapters
        .push(Chapter::task(&[Condition::NoMajority]).refers_to("log").at(repaired.position).answered_at(run.bookmark_position()));
    Played::safe(&[&run], chapters)
}
