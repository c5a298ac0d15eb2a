//! How a client finds the leader, and how a lease lets the leader serve reads (§8; dissertation §6.2, §6.4.1).

use crate::plan::{Plan, Played, choices, leads, other, tells, variant};
use crate::script::{Patience, Script, claim, id};
use raftwerk::lesson::Chapter;
use raftwerk::raft::classic::{Note, Reads};
use raftwerk::session::Condition;
use raftwerk::sim::{ClientOptions, Command, Mail, Property, Says};

pub const PLAN: Plan = Plan { name: "redirects-and-leases", path: 4, minutes: 5, chapters, still: 2, seed: 1, play };

fn chapters() -> Vec<Chapter> {
    vec![
        choices(&[Condition::Entries { node: 1, count: 1 }], &[1]),
        tells(&[2]),
        tells(&[2]),
        choices(&[leads(3)], &[1, 3]),
        tells(&[2]),
        other(choices(&[1, 2].map(|x| Condition::Value { node: 2, x }), &[2])),
    ]
}

/// Node 2 is the leader, and a client has just sent x = 1 to node 1.
fn misdirected(seed: u64) -> Script {
    let mut run = Script::new(3, seed, Patience::Slow)
        .configure(|raft| (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true));
    run.t(2);
    run.land();
    run.act(Command::AddClient { options: ClientOptions::default() });
    run.act(Command::ClientRequest { client: 0, key: 0, value: 1 });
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
    run.beat();
    run.split(&[&[2], &[1, 3]]);
}

/// The value that node 2 returns as soon as a read arrives; `None` if it does not respond.
fn read(run: &mut Script) -> Result<Option<u64>, String> {
    run.act(Command::ClientRead { client: 0, key: 0 });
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
    let sent = run.here();
    run.until("a redirect to node 2", |run| response(run) == Some(Says::Declined { leader: Some(id(2)) }))?;
    let redirected = run.here();
    claim(run.log(1).is_empty() && run.session.sim().clients()[0].believes() == id(1), "node 1 appends nothing")?;
    run.until("a successful retry", is_committed)?;
    let retried = run.here();

    isolate_leader(&mut run);
    let renewed_us = run.session.playhead_us();
    claim(read(&mut run)? == Some(1), "node 2 serves the read without its followers")?;
    let served = run.here();
    run.land();
    run.t(3);
    let candidate = run.here();
    run.await_delivery(3, 1)?;
    claim(run.has_noted(Note::Ignored { from: id(3), term: 2 }), "node 1 ignores the RequestVote")?;
    let ignored = run.here();
    run.on(19_000 - (run.session.playhead_us() - renewed_us) / 1_000);
    claim(read(&mut run)?.is_none() && run.leaders() == [2], "the lease expires before a new leader is elected")?;
    let expired = run.here();

    let mut slow = misdirected(seed);
    slow.until("a successful retry", is_committed)?;
    isolate_leader(&mut slow);
    slow.act(Command::SetClock { replica: id(2), rate_ppm: 500_000 });
    slow.wakes(3)?;
    slow.land();
    claim(slow.leaders() == [2, 3], "node 3 is elected")?;
    slow.write(3, 2);
    slow.land();
    let deposed = slow.here();
    claim(slow.x(3) == Some(2) && read(&mut slow)? == Some(1), "node 2 returns a stale value")?;
    let stale = slow.here();
    claim(run.is_kept() && slow.violates(Property::LinearizableReads), "only the slow clock is unsafe")?;

    let places = [
        (sent, Some(redirected)),
        (retried, None),
        (served, None),
        (candidate, Some(ignored)),
        (expired, None),
        (deposed, Some(stale)),
    ];
    variant(seed, &[&run, &slow], &places, false)
}
