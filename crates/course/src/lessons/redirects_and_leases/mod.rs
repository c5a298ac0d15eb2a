//! The [script](crate::lessons) of the lesson “How do redirects and lease reads work?”
//!
//! A client is redirected to the leader, which then serves reads alone until its lease expires. In a second run, a slow
//! clock makes such a read stale (§8; dissertation §6.2, §6.4.1).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{Note, Reads};
use raftwerk::sim::{NetworkMessage, ReplyStatus};

pub const PLAN: Plan = Plan::new(Topic::Clients, play, challenge::design).minutes(5);

/// Node 2 is the leader, and a client has just sent x = 1 to node 1.
fn misdirected(seed: u64) -> Script {
    let mut run = Script::new(3, seed, Timeouts::Forced)
        .configure(|raft| (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true));
    run.force_timeout(2);
    run.await_all_messages();
    run.add_client(Writes::Set);
    run.client_write(1, 1);
    run
}

/// The response that is in flight to the client.
fn response(run: &Script) -> Option<ReplyStatus> {
    run.session.sim().flights().find_map(|(_, flight)| match flight.message {
        NetworkMessage::Reply(reply) => Some(reply.says),
        NetworkMessage::Ask(_) | NetworkMessage::Peer(_) => None,
    })
}

/// Renews node 2's lease, then isolates node 2 together with the client. Returns both moments.
fn isolate_leader(run: &mut Script) -> [Beat; 2] {
    run.await_heartbeat_round();
    let renewed = run.moment().marking(&[2]);
    run.partition(&[&[2], &[1, 3]]);
    [renewed, run.moment().marking(&[2])]
}

/// Sends a read to node 2. Returns that moment, and the value with which node 2 responds at once, if it does.
fn read(run: &mut Script) -> Result<(Beat, Option<u64>), String> {
    run.client_read();
    let sent = run.moment().at_client(1);
    run.await_delivery(CLIENT, 2)?;
    match response(run) {
        Some(ReplyStatus::Answered { value: Some(value), .. }) => Ok((sent, Some(value))),
        None => Ok((sent, None)),
        Some(other) => Err(format!("the response is a value, not {other:?}")),
    }
}

fn await_response(run: &mut Script) -> Result<Beat, String> {
    run.until("the client's response", |run| run.is_answered(1))?;
    Ok(run.moment().at_client(1))
}

fn with_slow_clock(seed: u64) -> Result<(Script, Chapter), String> {
    let mut run = misdirected(seed);
    await_response(&mut run)?;
    isolate_leader(&mut run);
    run.set_clock_rate(2, 50);
    let slowed = run.moment().marking(&[2]);
    run.await_timeout(3)?;
    run.await_all_messages();
    claim(run.leaders() == [2, 3], "node 3 is elected")?;
    run.write(3, 2);
    run.await_all_messages();
    let replaced = run.moment().framing(&[3], 2);
    run.linger();
    let (sent, value) = read(&mut run)?;
    claim(run.value(3) == Some(2) && value == Some(1), "node 2 returns a stale value")?;
    let answer = [run.moment().marking(&[2]), await_response(&mut run)?];
    claim(run.violates(Property::LinearizableReads), "the read is not linearizable")?;
    let chapter = Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
        .in_run(1)
        .refers_to("receipts lease machine clock")
        .opening(&[slowed, replaced, sent])
        .answer(&answer);
    Ok((run, chapter))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = misdirected(seed);
    let sent = run.moment();
    run.until("a redirect to node 2", |run| response(run) == Some(ReplyStatus::Declined { leader: Some(id(2)) }))?;
    claim(run.log(1).is_empty() && run.session.sim().clients()[0].believes() == id(1), "node 1 appends nothing")?;
    let mut chapters = vec![
        Chapter::choices(&[Condition::Entries { node: 1, count: 1 }])
            .refers_to("receipts client log")
            .opening(&[sent.marking(&[2]), sent.at_client(1)])
            .answer(&[run.moment().marking(&[1])]),
    ];

    let retried = await_response(&mut run)?;
    let [renewed, isolated] = isolate_leader(&mut run);
    let renewed_us = run.session.playhead_us();
    chapters.push(Chapter::text().refers_to("receipts lease log").opening(&[
        retried.clone(),
        retried.marking(&[2]),
        renewed,
    ]));

    let (_, value) = read(&mut run)?;
    claim(value == Some(1), "node 2 serves the read without its followers")?;
    chapters.push(
        Chapter::text().refers_to("receipts lease machine").opening(&[isolated, await_response(&mut run)?]).thumbnail(),
    );

    run.force_timeout(3);
    let candidate = run.moment();
    run.await_delivery(3, 1)?;
    claim(run.has_noted(Note::Ignored { from: id(3), term: 2 }), "node 1 ignores the RequestVote")?;
    chapters.push(
        Chapter::choices(&[leads(3)])
            .refers_to("receipts lease")
            .opening(&[candidate.marking(&[3]), candidate.marking(&[1, 3])])
            .answer(&[run.decided(candidate.position, 1, RejectVote, RuleName::LeaderContact)?]),
    );

    run.wait(19_000 - (run.session.playhead_us() - renewed_us) / 1_000);
    let (sent, value) = read(&mut run)?;
    claim(
        value.is_none() && run.leaders() == [2] && run.is_safe(),
        "the lease expires before a new leader is elected",
    )?;
    chapters.push(Chapter::text().refers_to("receipts lease").opening(&[sent, run.moment().marking(&[2])]));

    let (slow, stale) = with_slow_clock(seed)?;
    chapters.push(stale);
    Played::with_violation(&[&run, &slow], chapters)
}
