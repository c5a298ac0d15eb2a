//! The [script](crate::lessons) of the lesson “How do redirects and lease reads work?”
//!
//! A client is redirected to the leader, which then serves reads alone until its lease expires. In a second run, a slow
//! clock makes such a read stale (§8; dissertation §6.2, §6.4.1).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{Note, Reads};
use raftwerk::sim::{NetworkMessage, ReplyStatus};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Clients, play, challenge::spec).minutes(5);

/// Node 2 is the leader, and a client has just sent x = 1 to node 1.
fn misdirected_write(seed: u64) -> Script {
    let mut script = Script::new(3, seed, Timeouts::Forced)
        .configure(|settings| (settings.reads, settings.rules.check_quorum) = (Reads::Lease, true));
    script.force_timeout(2);
    script.await_all_messages();
    script.add_client(Writes::Set);
    script.client_write(1, 1);
    script
}

/// The response that is in flight to the client.
fn response_in_flight(script: &Script) -> Option<ReplyStatus> {
    script.session.sim().flights().find_map(|(_, flight)| match flight.message {
        NetworkMessage::Reply(reply) => Some(reply.status),
        NetworkMessage::Request(_) | NetworkMessage::Peer(_) => None,
    })
}

/// Renews node 2's lease, then isolates node 2 together with the client. Returns both moments.
fn isolate_leader(script: &mut Script) -> [Beat; 2] {
    script.await_heartbeat_round();
    let renewal_beat = script.beat_now().marking_nodes(&[2]).noting(&[2], Fact::Lease);
    script.partition(&[&[2], &[1, 3]]);
    [renewal_beat, script.beat_now().marking_nodes(&[2]).noting(&[2], Fact::Lease)]
}

/// Sends a read to node 2. Returns that moment, and the value with which node 2 responds at once, if it does.
fn read_from_node_2(script: &mut Script) -> Result<(Beat, Option<u64>), String> {
    script.client_read();
    let request_beat = script.beat_now().marking_client(1);
    script.await_delivery(CLIENT, 2)?;
    match response_in_flight(script) {
        Some(ReplyStatus::Answered { value: Some(value), .. }) => Ok((request_beat, Some(value))),
        None => Ok((request_beat, None)),
        Some(other) => Err(format!("the response is a value, not {other:?}")),
    }
}

fn await_response(script: &mut Script) -> Result<Beat, String> {
    script.run_until("the client's response", |script| script.is_answered(1))?;
    Ok(script.beat_now().marking_client(1))
}

/// The second run and its chapter. Node 2's clock runs at 50%, so its lease outlasts the election of node 3.
fn play_slow_clock(seed: u64) -> Result<(Script, Chapter), String> {
    let mut script = misdirected_write(seed);
    await_response(&mut script)?;
    isolate_leader(&mut script);
    script.set_clock_rate(2, 50);
    let slow_clock_beat = script.beat_now().marking_nodes(&[2]);
    script.await_timeout(3)?;
    script.await_all_messages();
    claim(script.leaders() == [2, 3], "node 3 is elected")?;
    script.write(3, 2);
    script.await_all_messages();
    let new_write_beat = script.beat_now().marking_nodes_at_index(&[3], 2);
    script.idle_briefly();
    let (request_beat, value) = read_from_node_2(&mut script)?;
    claim(script.value_of_x(3) == Some(2) && value == Some(1), "node 2 returns a stale value")?;
    let answer_beats = [
        script.beat_now().marking_nodes(&[2]).showing(one(Message::ClientResponse).from(2)).noting(&[2], Fact::Lease),
        await_response(&mut script)?.showing(one(Message::ClientResponse).from(2)),
    ];
    claim(script.violates(Property::LinearizableReads), "the read is not linearizable")?;
    // Choices: "x = 1", "x = 2" or "nothing".
    let chapter = Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
        .in_run(1)
        .on_screen("receipts lease machine clock")
        .opening_beats(&[slow_clock_beat, new_write_beat, request_beat.showing(one(Message::ClientRequest).to(2))])
        .answer_beats(&answer_beats);
    Ok((script, chapter))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = misdirected_write(seed);
    let request_beat = script.beat_now();
    script.run_until("a redirect to node 2", |script| {
        response_in_flight(script) == Some(ReplyStatus::Declined { leader: Some(id(2)) })
    })?;
    // The redirect is still in flight, so the client still takes node 1 for the leader.
    claim(
        script.log(1).is_empty() && script.session.sim().clients()[0].assumed_leader() == id(1),
        "node 1 appends nothing",
    )?;
    let mut chapters = vec![
        Chapter::choices_from_text()
            .on_screen("receipts client log")
            .opening_beats(&[
                request_beat.marking_nodes(&[2]),
                request_beat.marking_client(1).showing(one(Message::ClientRequest).to(1)),
            ])
            .answer_beats(&[script.beat_now().marking_nodes(&[1]).showing(one(Message::ClientResponse).from(1))]),
    ];

    let retry_beat = await_response(&mut script)?;
    let [renewal_beat, isolation_beat] = isolate_leader(&mut script);
    let renewed_us = script.session.playhead_us();
    chapters.push(Chapter::text().on_screen("receipts lease log").opening_beats(&[
        retry_beat.showing(one(Message::ClientResponse).from(2)),
        retry_beat.marking_nodes(&[2]).noting(&[2], Fact::Lease),
        renewal_beat.showing(every(Message::Acknowledgement).to(2)),
    ]));

    let (_, value) = read_from_node_2(&mut script)?;
    claim(value == Some(1), "node 2 serves the read without its followers")?;
    chapters.push(
        Chapter::text()
            .on_screen("receipts lease machine")
            .opening_beats(&[
                isolation_beat,
                await_response(&mut script)?.showing(one(Message::ClientResponse).from(2)),
            ])
            .use_as_thumbnail(),
    );

    script.force_timeout(3);
    let candidacy_beat = script.beat_now();
    script.await_delivery(3, 1)?;
    claim(script.has_noted(Note::Ignored { from: id(3), term: 2 }), "node 1 ignores the RequestVote")?;
    claim(script.log(1) == script.log(3), "their logs are identical")?;
    chapters.push(
        Chapter::choices_from_text()
            .on_screen("receipts lease log")
            .opening_beats(&[
                candidacy_beat
                    .marking_nodes(&[3])
                    .noting(&[2], Fact::Lease)
                    .showing(every(Message::VoteRequest).from(3)),
                candidacy_beat.marking_nodes(&[1, 3]),
            ])
            .answer_beats(&[script
                .decision_after(candidacy_beat.position, 1, RejectVote, RuleName::LeaderContact)?
                .showing(one(Message::VoteRequest).from(3).to(1))]),
    );

    // 19 s after its renewal, the lease has expired, but the shortest election timeout of 20 s has not.
    script.wait_ms(19_000 - (script.session.playhead_us() - renewed_us) / 1_000);
    let (request_beat, value) = read_from_node_2(&mut script)?;
    claim(
        value.is_none() && script.leaders() == [2] && script.is_safe(),
        "the lease expires before a new leader is elected",
    )?;
    chapters.push(Chapter::text().on_screen("receipts lease").opening_beats(&[
        request_beat.showing(one(Message::ClientRequest).to(2)).noting(&[2], Fact::Silence),
        script.beat_now().marking_nodes(&[2]).showing(every(Message::Heartbeat).from(2)).noting(&[2], Fact::Lease),
    ]));

    let (slow_clock_script, stale_read_chapter) = play_slow_clock(seed)?;
    chapters.push(stale_read_chapter);
    PlayedLesson::expect_violation(&[&script, &slow_clock_script], chapters)
}
