//! Can a deposed leader still commit an entry?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(5);

/// The write is on nodes 1 and 2, and the message to node 3 is stuck.
fn stuck(seed: u64) -> Result<(Script, raftwerk::sim::FlightName), String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    run.partition(&[&[1, 2, 3], &[4], &[5]]);
    run.write(1, 1);
    let name = run.hold(1, 3)?;
    run.await_all_messages();
    claim(run.commit_index(1) == 0 && run.log(2).len() == 1, "it is on two nodes")?;
    Ok((run, name))
}

fn play(seed: u64) -> Result<Played, String> {
    let (mut run, name) = stuck(seed)?;
    run.partition(&[&[2, 4, 5], &[1, 3]]);
    run.force_timeout(2);
    run.until("node 2 leads", |run| run.role(2) == Some(RoleKind::Leader))?;
    let elected = run.linger();
    run.release(name);
    let freed = run.linger();
    run.until("node 1 finishes its write", |run| run.commit_index(1) == 1)?;
    claim(run.leaders() == [1, 2] && run.term(1) == 1, "while node 2 leads term 2")?;
    let done = run.linger();
    run.await_all_messages();
    run.heal();
    run.write(2, 2);
    run.await_heartbeat_round();
    claim(run.nodes().all(|node| run.log(node) == [1, 2]), "all have both")?;
    let end = run.linger();
    let (mut again, name) = stuck(seed)?;
    again.partition(&[&[3, 4, 5], &[1, 2]]);
    again.force_timeout(4);
    again.until("node 4 leads", |run| run.role(4) == Some(RoleKind::Leader))?;
    again.release(name);
    let shut = again.linger();
    again.await_all_messages();
    let refused = again.linger();
    claim(again.commit_index(1) == 0 && again.log(3).is_empty(), "node 3 does not take it")?;

    let chapters = vec![
        Chapter::text().highlighting(&[2]).refers_to("entry-1 held").at(elected),
        Chapter::choices(&[committed(1, 0)]).highlighting(&[1, 3]).refers_to("entry-1").at(freed).answered_at(done),
        Chapter::choices(&[Condition::Broken]).refers_to("entry-1").at(done).answered_at(done),
        Chapter::text().highlighting(&[2]).refers_to("log").at(end),
        Chapter::choices(&[committed(1, 0)])
            .in_run(1)
            .highlighting(&[3])
            .refers_to("log")
            .at(shut)
            .answered_at(refused),
    ];
    Played::safe(&[&run, &again], chapters)
}
