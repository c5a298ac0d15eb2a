//! Why does a rejoining node disrupt a healthy leader?

mod challenge;

use crate::prelude::*;
use raftwerk::raft::ProtocolSettings;
use raftwerk::raft::classic::{ClassicSettings, Rules};
use raftwerk::scenario::Run;

pub const PLAN: Plan = Plan::new(Topic::Rules, play, challenge::design).minutes(5);

/// Node 3 is alone for twenty seconds.
fn alone(seed: u64, pre_vote: bool) -> Result<Script, String> {
    let rules = Rules { no_op: true, pre_vote, ..Rules::default() };
    let settings = ClassicSettings {
        election_min_ms: 1_500,
        election_max_ms: 3_000,
        heartbeat_ms: 1_000,
        rules,
        ..ClassicSettings::default()
    };
    let protocol = ProtocolSettings::Classic(settings);
    let mut run = Script::of(Run::new(protocol, 3, seed));
    run.until("node 1 leads", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [1], "node 1 leads")?;
    run.await_all_messages();
    run.partition(&[&[1, 2], &[3]]);
    run.write(1, 1);
    run.wait(20_000);
    claim(run.leaders() == [1] && run.term(1) == 1, "node 1 still leads term 1")?;
    Ok(run)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = alone(seed, false)?;
    claim(run.term(3) >= 7, "node 3's term has risen")?;
    let before = run.linger();
    run.heal();
    run.until("node 1 steps down", |run| run.role(1) != Some(RoleKind::Leader))?;
    let fell = run.linger();
    run.until("somebody leads", |run| !run.leaders().is_empty())?;
    claim(run.leaders() != [3], "node 3 lacks the write")?;
    run.wait(500);
    let mut again = alone(seed, true)?;
    claim(again.term(3) == 1, "node 3 is still in term 1")?;
    let calm = again.linger();
    again.heal();
    again.wait(6_000);
    let mended = again.linger();
    claim(again.leaders() == [1] && again.term(3) == 1 && again.log(3).len() == 2, "nothing happens")?;

    let chapters = vec![
        Chapter::choices(&[leads(1)]).highlighting(&[1, 3]).at(before).answered_at(fell),
        Chapter::choices(&[leads(1)]).in_run(1).highlighting(&[3]).at(calm).answered_at(mended),
    ];
    Played::safe(&[&run, &again], chapters)
}
