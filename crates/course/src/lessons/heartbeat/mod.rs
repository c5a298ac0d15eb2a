//! Is a heartbeat just a ping?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Rules, play, challenge::design).minutes(4);

/// Node 1 has an entry that the others lack, and is elected.
fn ahead(mut run: Script) -> Result<Script, String> {
    run.force_timeout(1);
    run.until("node 1 leads", |run| run.role(1) == Some(RoleKind::Leader))?;
    Ok(run)
}

fn play(seed: u64) -> Result<Played, String> {
    let starts = || [&[1, 1][..], &[1], &[1]].map(|log| initial_state(log, 1, 1)).to_vec();
    let fresh = || Script::new(3, seed, Timeouts::Forced).starting_from(starts());
    let mut run = ahead(fresh())?;
    let flies = run.linger();
    run.await_all_messages();
    let landed = run.linger();
    claim(run.nodes().all(|node| run.log(node) == [1, 1]), "all have it")?;
    run.wait(500);
    let mut again = ahead(fresh().without("check_prev"))?;
    again.await_all_messages();
    claim(again.log(2) == [1], "nobody asks for it")?;
    let silent = again.linger();
    again.write(1, 3);
    again.await_all_messages();
    let done = again.linger();
    claim(again.commit_index(1) == 3 && again.log(2).len() == 2 && again.log(3).len() == 2, "node 1 calls three done")?;
    again.crash(1);
    again.force_timeout(2);
    again.until("node 2 leads", |run| run.role(2) == Some(RoleKind::Leader))?;
    let lost = again.linger();
    again.wait(500);
    let chapters = vec![
        Chapter::choices(&[Condition::Copies { offset: 1, count: 3 }])
            .highlighting(&[1])
            .refers_to("entry-2 <heartbeat")
            .at(flies)
            .answered_at(landed),
        Chapter::choices(&[Condition::Copies { offset: 2, count: 1 }, Condition::Copies { offset: 2, count: 3 }])
            .in_run(1)
            .highlighting(&[1])
            .refers_to("log")
            .at(silent)
            .answered_at(done),
        Chapter::text().in_run(1).highlighting(&[2]).refers_to("log").at(lost),
    ];
    Played::with_violation(&[&run, &again], chapters)
}
