//! The [script](crate::lessons) of the lesson “My request timed out. Was it committed?”
//!
//! A response is lost, so the client retries a write that was already committed. Without a session, it is applied
//! twice; in a second run, the session prevents that (§8).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{Payload, Replica};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(6);

fn with_two_clients(seed: u64, writes: Writes) -> Script {
    let mut script = Script::new(3, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    for _ in 0..2 {
        script.add_client(writes);
    }
    script
}

/// The session of the addition at an index of node 1's log.
fn session_at(script: &Script, index: u64) -> Option<u32> {
    let Payload::Add { session, .. } = script.raft_replica(1)?.log().get(index - 1)?.payload else { return None };
    Some(session)
}

/// Runs until client 1's retry is on its way to the leader.
fn await_retry(script: &mut Script) -> Result<Beat, String> {
    script.run_until("the retry", |script| !script.in_flight(CLIENT, 1).is_empty())?;
    Ok(script.beat_now())
}

/// The second run and its chapter. Indexes 1 and 2 register the clients' sessions. Client 1 then adds 1 to x at index
/// 3, client 2 adds 2 at index 4, and client 1's retry is at index 5.
fn with_sessions(seed: u64) -> Result<(Script, Chapter), String> {
    let mut script = with_two_clients(seed, Writes::AddOnce);
    script.client_write(1, 1);
    script.run_until("client 1's session", |script| script.log(1).len() == 1)?;
    script.client_write(2, 2);
    script.run_until("client 1's addition", |script| script.log(1).len() == 3)?;
    script.set_blocked(1, CLIENT, true);
    let first_addition_beat = script.beat_now();
    script.run_until("the response to client 2", |script| script.value_of_x(1) == Some(3) && script.is_answered(2))?;
    script.set_blocked(1, CLIENT, false);
    let retry_beat = await_retry(&mut script)?;
    claim(!script.is_answered(1), "client 1 has no response")?;
    script.run_until("the response to client 1", |script| script.is_answered(1))?;
    let sessions = [3, 4, 5].map(|index| session_at(&script, index));
    claim(
        sessions == [1, 2, 1].map(Some) && script.value_of_x(1) == Some(3),
        "the retry is in the log and changes nothing",
    )?;
    let commit_beat = script.decision_after(retry_beat.position, 1, Commit, RuleName::OwnTerm)?;
    let opening_beats = [
        first_addition_beat.marking_nodes(&[]),
        first_addition_beat.marking_nodes_at_index(&[1], 3).showing(one(Message::ClientResponse).to(CLIENT)),
        retry_beat.marking_nodes_at_index(&[1], 4).showing(one(Message::ClientRequest).from(CLIENT)),
    ];
    let answer_beats = [
        commit_beat.marking_nodes_at_index(&[1], 5).with_playback_pause(),
        script.beat_now().marking_client(1).showing(one(Message::ClientResponse).from(1).to(CLIENT)),
    ];
    // The student predicts whether x ends up as 3 or 4.
    // Choices: x is "3" or "4".
    let chapter = Chapter::choices(&[3, 4].map(|x| Condition::Value { node: 1, x }))
        .in_run(1)
        .on_screen("receipts entry-3 >entry-5 machine without-run_once")
        .opening_beats(&opening_beats)
        .answer_beats(&answer_beats)
        .exercise(challenge::repeated_request);
    Ok((script, chapter))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = with_two_clients(seed, Writes::Set);
    script.set_blocked(1, CLIENT, true);
    script.client_write(1, 1);
    script.wait_ms(600);
    script.client_write(2, 2);
    script.wait_ms(500);
    script.set_blocked(1, CLIENT, false);
    script.wait_ms(200);
    let unanswered_beat = script.beat_now();
    claim(
        script.commit_index(1) == 2 && !script.is_answered(1) && script.is_answered(2),
        "only client 2 has a response",
    )?;
    let lost_response_beat = script.decision_after(RUN_START, 1, Commit, RuleName::OwnTerm)?;
    let retry_beat = await_retry(&mut script)?;
    script.run_until("the response to client 1", |script| script.is_answered(1))?;
    claim(script.value_of_x(1) == Some(1) && script.log(1).len() == 3, "the retry is applied")?;
    let answer_beats = [
        script.decision_after(retry_beat.position, 1, Commit, RuleName::OwnTerm)?.marking_nodes_at_index(&[1], 3),
        script.beat_now().marking_client(1).showing(one(Message::ClientResponse).from(1).to(CLIENT)),
    ];
    let (sessions_script, chapter_3) = with_sessions(seed)?;
    let chapters = vec![
        // The student is asked whether the first write is committed, and then whether x ends up as 1 or 2.
        Chapter::yes_if(committed_offset(ANY_NODE, 0))
            .on_screen("receipts log machine")
            .opening_beats(&[unanswered_beat.clone(), unanswered_beat.marking_client(1)])
            .answer_beats(&[unanswered_beat.marking_nodes_at_index(&[1, 2, 3], 1)]),
        // Choices: x is "1" or "2".
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 1, x }))
            .on_screen("receipts log machine")
            .opening_beats(&[
                lost_response_beat.marking_client(1).showing(one(Message::ClientResponse).from(1).to(CLIENT)),
                unanswered_beat.marking_client(2).showing(one(Message::ClientRequest).from(CLIENT + 1).to(1)),
                retry_beat.marking_client(1).showing(one(Message::ClientRequest).from(CLIENT)),
            ])
            .answer_beats(&answer_beats),
        chapter_3,
    ];
    PlayedLesson::expect_safe(&[&script, &sessions_script], chapters)
}
