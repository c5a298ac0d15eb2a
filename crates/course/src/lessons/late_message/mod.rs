//! What harm can a late message do?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

/// All three writes are done, and an old message is still on its way. Gives what happened before.
fn overtaken(run: Script) -> Result<(Script, [u64; 2], raftwerk::sim::FlightName), String> {
    let mut run = run.configure(|raft| raft.off.set_pipelining(true));
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    run.write(1, 2);
    let name = run.hold(1, 2)?;
    run.write(1, 3);
    let both = run.linger();
    claim(run.flights(1, 2).len() == 1, "the third write flies")?;
    run.until("it arrives", |run| run.flights(1, 2).is_empty())?;
    let refused = run.linger();
    claim(run.log(2).len() == 1, "node 2 refuses it")?;
    run.await_all_messages();
    claim(run.nodes().all(|node| run.log(node).len() == 3) && run.commit_index(1) == 3, "all three are done")?;
    Ok((run, [both, refused], name))
}

fn play(seed: u64) -> Result<Played, String> {
    let (mut run, [both, refused], name) = overtaken(Script::new(3, seed, Timeouts::Forced))?;
    let calm = run.linger();
    run.release(name);
    run.await_all_messages();
    let late = run.linger();
    claim(run.log(2).len() == 3, "nothing changes")?;
    run.wait(500);
    let careless = Script::new(3, seed, Timeouts::Forced).without("cut_at_conflict");
    let (mut again, _, name) = overtaken(careless)?;
    let whole = again.linger();
    again.release(name);
    again.await_all_messages();
    let cut = again.linger();
    claim(again.log(2).len() == 2, "the third write is cut")?;
    let chapters = vec![
        Chapter::choices(&[Condition::Entries { node: 2, count: 2 }, Condition::Entries { node: 2, count: 1 }])
            .highlighting(&[2])
            .refers_to("log nextIndex")
            .at(both)
            .answered_at(refused),
        Chapter::choices(&[3, 2, 1].map(|count| Condition::Entries { node: 2, count }))
            .highlighting(&[2])
            .refers_to("log")
            .at(calm)
            .answered_at(late),
        Chapter::choices(&[3, 2, 1].map(|count| Condition::Entries { node: 2, count })[..2])
            .in_run(1)
            .highlighting(&[2])
            .refers_to("log matchIndex")
            .at(whole)
            .answered_at(cut),
    ];
    Played::safe(&[&run, &again], chapters)
}
