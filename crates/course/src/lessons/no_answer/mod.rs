//! The [script](crate::lessons) of the lesson “My request timed out. Was it committed?”
//!
//! A response is lost, so the client retries a write that was already committed. Without a session, it is applied
//! twice; in a second run, the session prevents that (§8).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `>` means after the answer.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{Payload, Replica};

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(6);

fn with_two_clients(seed: u64, writes: Writes) -> Script {
    let mut run = Script::new(3, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    for _ in 0..2 {
        run.add_client(writes);
    }
    run
}

/// Blocks or restores the link from node 1 to client 1.
fn block_responses(run: &mut Script, is_blocked: bool) {
    run.set_blocked(1, CLIENT, is_blocked);
}

/// The session of the addition at an index of node 1's log.
fn session_at(run: &Script, index: u64) -> Option<u32> {
    let Payload::Add { session, .. } = run.raft(1)?.log().get(index - 1)?.payload else { return None };
    Some(session)
}

fn with_sessions(seed: u64) -> Result<(Script, Chapter), String> {
    let mut run = with_two_clients(seed, Writes::AddOnce);
    run.client_write(1, 1);
    run.until("client 1's session", |run| run.log(1).len() == 1)?;
    run.client_write(2, 2);
    run.until("client 1's addition", |run| run.log(1).len() == 3)?;
    block_responses(&mut run, true);
    let first = run.moment();
    run.until("the response to client 2", |run| run.value(1) == Some(3) && run.is_answered(2))?;
    block_responses(&mut run, false);
    let second = run.moment();
    claim(!run.is_answered(1), "client 1 has no response")?;
    run.until("the response to client 1", |run| run.is_answered(1))?;
    let sessions = [3, 4, 5].map(|index| session_at(&run, index));
    claim(sessions == [1, 2, 1].map(Some) && run.value(1) == Some(3), "the retry is in the log and changes nothing")?;
    let commit = run.decided(second.position, 1, Commit, RuleName::OwnTerm)?;
    let opening = [first.marking(&[]), first.framing(&[1], 3), second.framing(&[1], 4)];
    let answer = [commit.framing(&[1], 5).stopping(), run.moment().at_client(1)];
    Ok((
        run,
        Chapter::choices(&[3, 4].map(|x| Condition::Value { node: 1, x }))
            .in_run(1)
            .refers_to("receipts entry-3 >entry-5 machine without-run_once")
            .opening(&opening)
            .answer(&answer)
            .exercise(challenge::repeated_request),
    ))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = with_two_clients(seed, Writes::Set);
    block_responses(&mut run, true);
    run.client_write(1, 1);
    run.wait(600);
    run.client_write(2, 2);
    run.wait(500);
    block_responses(&mut run, false);
    run.wait(200);
    let silent = run.moment();
    claim(run.commit_index(1) == 2 && !run.is_answered(1) && run.is_answered(2), "only client 2 has a response")?;
    run.until("the response to client 1", |run| run.is_answered(1))?;
    claim(run.value(1) == Some(1) && run.log(1).len() == 3, "the retry is applied")?;
    let retry = [run.decided(silent.position, 1, Commit, RuleName::OwnTerm)?, run.moment().at_client(1)];
    let (deduplicated, third) = with_sessions(seed)?;
    let chapters = vec![
        Chapter::choices(&[committed(ANY_NODE, 0)])
            .refers_to("receipts log machine")
            .opening(&[silent.clone(), silent.at_client(1)])
            .answer(&[silent.framing(&[1, 2, 3], 1)]),
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 1, x }))
            .refers_to("receipts log machine")
            .opening(&[silent.at_client(2), silent.at_client(1)])
            .answer(&retry),
        third,
    ];
    Played::safe(&[&run, &deduplicated], chapters)
}
