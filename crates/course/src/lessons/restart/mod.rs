//! The [script](crate::lessons) of the lesson “Does a restart have to cause an outage?”
//!
//! Four runs compare ways to replace a leader: a crash, a graceful shutdown and a rolling restart in KRaft, and a
//! leadership transfer in Raft.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(4);

/// Holds if the cluster was without a leader for clearly more than a second.
const LONG_OUTAGE: Condition = leaderless_for_ms(1_201);

fn controllers(seed: u64) -> Result<Script, String> {
    let run = Script::controllers(seed, 0);
    claim(run.leaders() == [1], "node 1 leads")?;
    Ok(run)
}

fn await_successor(run: &mut Script) -> Result<Beat, String> {
    let start = run.session.position();
    run.until("a successor", |run| run.leaders().iter().any(|&node| node != 1))?;
    run.decided(start, ANY_NODE, Win, RuleName::MajorityVotes)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut killed = controllers(seed)?;
    let before = killed.moment().marking(&[1]);
    killed.linger();
    killed.crash(1);
    let crashed = killed.moment().marking(&[1]);
    let suspicious = |run: &Script| [2, 3].into_iter().find(|&node| run.role(node) == Some(RoleKind::Prospective));
    killed.until("a fetch timeout", |run| suspicious(run).is_some())?;
    let answer = [killed.moment().marking(suspicious(&killed).as_slice()), await_successor(&mut killed)?];
    let first = Chapter::choices(&[LONG_OUTAGE]).opening(&[before, crashed]).answer(&answer);

    let mut graceful = controllers(seed)?;
    let before = graceful.moment().marking(&[1]);
    graceful.linger();
    graceful.shut_down(1);
    let resigned = graceful.decided(before.position, 1, StepDown, RuleName::Resign)?;
    let answer = [resigned.stopping(), await_successor(&mut graceful)?];
    let second = Chapter::choices(&[LONG_OUTAGE]).in_run(1).opening(&[before]).answer(&answer);

    let mut rolling = controllers(seed)?;
    let start = rolling.bookmark_position();
    for node in [2, 3, 1] {
        rolling.shut_down(node);
        rolling.until("the end of the shutdown", |run| run.role(node).is_none())?;
        rolling.restart(node);
        rolling.wait(4_000);
    }
    let third = Chapter::task(&[Condition::Restarted, Condition::Leaders(1), Condition::Elected(1)])
        .in_run(2)
        .at(start)
        .answered_at(rolling.bookmark_position());

    let mut raft = Script::new(3, seed, Timeouts::Forced);
    raft.force_timeout(1);
    raft.await_all_messages();
    raft.write(1, 1);
    raft.await_all_messages();
    raft.transfer(1, 2);
    let requested = raft.moment();
    let (target, asking) = raft.await_candidate()?;
    let won = raft.await_win(2)?;
    claim(target == 2 && raft.session.playhead_us() < 2_000_000, "no election timeout has expired")?;
    let fourth = Chapter::text().in_run(3).opening(&[requested, asking, won]);
    Played::safe(&[&killed, &graceful, &rolling, &raft], vec![first, second, third, fourth])
}
