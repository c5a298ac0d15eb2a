//! The [script](crate::lessons) of the lesson “What is lost when the leader crashes?”
//!
//! The leader crashes with entries on five, three and one of five nodes, and only the last entry is lost. A second run
//! shows that a commit survives even if no follower has learned of it.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run. On screen, `<` means before the answer, and
//! `>` after it.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4).replaced_by("log-repair");

/// The leader commits x = 1 and crashes before any follower learns of the commit. Also returns the positions at
/// which it has crashed, and at which its successor has applied x = 1.
fn crash_after_commit(seed: u64) -> Result<(Script, (u64, u64)), String> {
    let mut run = Script::new(5, seed, Timeouts::Forced).with_no_op();
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    claim(
        run.value(1) == Some(1) && (2..=5).all(|node| run.value(node).is_none()),
        "only the leader has applied x = 1",
    )?;
    run.crash(1);
    let crashed = run.bookmark_position();
    run.force_timeout(2);
    run.until("node 2 applies x = 1", |run| run.value(2) == Some(1))?;
    claim(run.leaders() == [2] && run.log(2) == [1, 1, 2] && run.commit_index(2) == 3, "its own entry commits x = 1")?;
    let applied = run.bookmark_position();
    Ok((run, (crashed, applied)))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    run.partition(&[&[1, 2, 3], &[4], &[5]]);
    run.write(1, 2);
    run.await_all_messages();
    run.partition(&[&[1], &[2], &[3], &[4], &[5]]);
    run.write(1, 3);
    run.await_all_messages();
    run.heal();
    let before = run.bookmark_position();
    let holders = |run: &Script, count: usize| run.nodes().filter(|&node| run.log(node).len() >= count).count();
    claim([1, 2, 3].map(|count| holders(&run, count)) == [5, 3, 1], "one everywhere, one on three, one alone")?;
    claim(run.commit_index(1) == 2, "two are done")?;
    run.crash(1);
    run.await_timeout(4)?;
    let asks = run.bookmark_position();
    run.await_all_messages();
    let refused = run.bookmark_position();
    claim(run.leaders().is_empty() && run.votes(4) == [4, 5], "nodes 2 and 3 refuse")?;
    run.await_timeout(2)?;
    run.await_all_messages();
    claim(run.leaders() == [2], "node 2 wins")?;
    run.write(2, 4);
    run.await_all_messages();
    run.restart(1);
    let back = run.bookmark_position();
    claim(run.log(1).len() == 3 && run.log(2).len() == 3, "both have a third write")?;
    run.await_heartbeat_round();
    run.await_heartbeat_round();
    let cut = run.bookmark_position();
    claim(run.nodes().all(|node| run.log(node) == run.log(2)), "all logs are the same")?;
    let (unannounced, (crashed, applied)) = crash_after_commit(seed)?;
    let chapters = vec![
        Chapter::text().highlighting(&[1]).refers_to("entry-1 entry-2 entry-3").at(before),
        Chapter::choices(&[leads(4)]).highlighting(&[4]).refers_to("entry-2 <votes").at(asks).answered_at(refused),
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 2, term: 1 }])
            .highlighting(&[1])
            .refers_to("entry-3")
            .at(back)
            .answered_at(cut),
        Chapter::choices(&[Condition::Value { node: 2, x: 1 }])
            .in_run(1)
            .highlighting(&[2])
            .refers_to("entry-2 >entry-3 machine")
            .at(crashed)
            .answered_at(applied),
    ];
    Played::safe(&[&run, &unannounced], chapters)
}
