//! How a client finds the leader, and how a lease lets the leader serve reads (§8; dissertation §6.2, §6.4.1).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{Note, Reads};
use raftwerk::sim::{Mail, Says};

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
fn response(run: &Script) -> Option<Says> {
    run.session.sim().flights().find_map(|(_, flight)| match flight.message {
        Mail::Reply(reply) => Some(reply.says),
        Mail::Ask(_) | Mail::Peer(_) => None,
    })
}

fn is_committed(run: &Script) -> bool {
    matches!(response(run), Some(Says::Committed { .. }))
}

/// Renews node 2's lease, then isolates node 2 together with the client.
fn isolate_leader(run: &mut Script) {
    run.await_heartbeat_round();
    run.partition(&[&[2], &[1, 3]]);
}

/// The value that node 2 returns as soon as a read arrives; `None` if it does not respond.
fn read(run: &mut Script) -> Result<Option<u64>, String> {
    run.client_read();
    let is_in_flight = |run: &Script| {
        run.session.sim().flights().any(|(key, flight)| key.to == id(2) && matches!(flight.message, Mail::Ask(_)))
    };
    claim(is_in_flight(run), "the client sends the read to node 2")?;
    run.until("the read's arrival", |run| !is_in_flight(run))?;
    match response(run) {
        Some(Says::Answered { value: Some(value), .. }) => Ok(Some(value)),
        None => Ok(None),
        Some(other) => Err(format!("unexpected response {other:?}")),
    }
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = misdirected(seed);
    let sent = run.linger();
    run.until("a redirect to node 2", |run| response(run) == Some(Says::Declined { leader: Some(id(2)) }))?;
    let redirected = run.linger();
    claim(run.log(1).is_empty() && run.session.sim().clients()[0].believes() == id(1), "node 1 appends nothing")?;
    run.until("a successful retry", is_committed)?;
    let retried = run.linger();

    isolate_leader(&mut run);
    let renewed_us = run.session.playhead_us();
    claim(read(&mut run)? == Some(1), "node 2 serves the read without its followers")?;
    let served = run.linger();
    run.await_all_messages();
    run.force_timeout(3);
    let candidate = run.linger();
    run.await_delivery(3, 1)?;
    claim(run.has_noted(Note::Ignored { from: id(3), term: 2 }), "node 1 ignores the RequestVote")?;
    let ignored = run.linger();
    run.wait(19_000 - (run.session.playhead_us() - renewed_us) / 1_000);
    claim(read(&mut run)?.is_none() && run.leaders() == [2], "the lease expires before a new leader is elected")?;
    let expired = run.linger();

    let mut slow = misdirected(seed);
    slow.until("a successful retry", is_committed)?;
    isolate_leader(&mut slow);
    slow.set_clock_rate(2, 50);
    slow.await_timeout(3)?;
    slow.await_all_messages();
    claim(slow.leaders() == [2, 3], "node 3 is elected")?;
    slow.write(3, 2);
    slow.await_all_messages();
    let deposed = slow.linger();
    claim(slow.value(3) == Some(2) && read(&mut slow)? == Some(1), "node 2 returns a stale value")?;
    let stale = slow.linger();
    claim(run.is_safe() && slow.violates(Property::LinearizableReads), "only the slow clock is unsafe")?;

    let chapters = vec![
        Chapter::choices(&[Condition::Entries { node: 1, count: 1 }])
            .highlighting(&[1])
            .refers_to("client")
            .at(sent)
            .answered_at(redirected),
        Chapter::text().highlighting(&[2]).refers_to("lease log").at(retried),
        Chapter::text().highlighting(&[2]).refers_to("lease machine").at(served).thumbnail(),
        Chapter::choices(&[leads(3)]).highlighting(&[1, 3]).refers_to("lease").at(candidate).answered_at(ignored),
        Chapter::text().highlighting(&[2]).refers_to("lease").at(expired),
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
            .in_run(1)
            .highlighting(&[2])
            .refers_to("lease machine clock")
            .at(deposed)
            .answered_at(stale),
    ];
    Played::with_violation(&[&run, &slow], chapters)
}
