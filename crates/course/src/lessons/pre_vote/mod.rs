//! The [script](crate::lessons) of the lesson “Why does a rejoining node disrupt a healthy leader?”
//!
//! An isolated node raises its term, and deposes the leader when it returns. In a second run, PreVote prevents that
//! (dissertation §9.6).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Rules, play, challenge::design).minutes(5);

/// Node 3 is isolated for twenty seconds, and then the partition heals. Returns the start of the isolation, the moment
/// at which node 3 has first timed out, and the end of the isolation.
fn isolate_node_3(seed: u64, has_pre_vote: bool) -> Result<(Script, [Beat; 3]), String> {
    let mut run =
        Script::new(3, seed, Timeouts::Natural).with_no_op().configure(|raft| raft.rules.pre_vote = has_pre_vote);
    run.until("an election", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [1], "node 1 leads")?;
    run.await_all_messages();
    run.partition(&[&[1, 2], &[3]]);
    run.write(1, 1);
    let isolated = run.moment().marking(&[3]);
    let end_us = run.session.playhead_us() + 20_000_000;
    run.until("node 3's timeout", |run| run.role(3) != Some(RoleKind::Follower))?;
    let timeout = run.moment().marking(&[3]);
    run.wait((end_us - run.session.playhead_us()) / 1_000);
    claim(run.leaders() == [1] && run.term(1) == 1, "node 1 still leads term 1")?;
    let end = run.moment().marking(&[3]);
    run.linger();
    run.heal();
    Ok((run, [isolated, timeout, end]))
}

fn play(seed: u64) -> Result<Played, String> {
    let (mut run, [isolated, _, end]) = isolate_node_3(seed, false)?;
    claim(run.term(3) >= 7, "node 3's term has risen")?;
    let healed = run.moment();
    run.until("the end of node 1's leadership", |run| run.role(1) != Some(RoleKind::Leader))?;
    let deposed = run.decided(healed.position, 1, StepDown, RuleName::HigherTerm)?;
    let first = Chapter::choices(&[leads(1)]).opening(&[isolated, end, healed]).answer(&[deposed]);

    let (mut again, [_, timeout, _]) = isolate_node_3(seed, true)?;
    let healed = again.moment().marking(&[3]);
    again.until("node 3's return", |run| run.role(3) == Some(RoleKind::Follower))?;
    let following = again.moment().marking(&[3]);
    again.await_all_messages();
    claim(again.leaders() == [1] && again.nodes().all(|node| again.term(node) == 1), "term 1 continues")?;
    let second = Chapter::choices(&[leads(1)])
        .in_run(1)
        .opening(&[timeout, healed])
        .answer(&[following, again.moment().marking(&[1])]);
    Played::safe(&[&run, &again], vec![first, second])
}
