//! Published outages. Each lesson tells the story, shows the symptom, asks for the cause and states the rule.

use crate::incidents::{
    BROKEN_LINK, DEPOSED, ISOLATED_CONTROLLER, LAGGING, OLD_BACKUP, RARE_SYNCS, RESTORE, SLOW_DISKS, SLOW_LEADER,
};
use crate::incidents::{cluster, compacting, controllers, reading};
use crate::plan::{Plan, Played, choices, committed, leads, node, tells, variant};
use crate::script::{Script, claim, id};
use crate::steps::Step::{self, ClientRead, ClientWrite, Crash, Restart, Wait, Write};
use raftwerk::lesson::Chapter;
use raftwerk::lesson::challenge::Check;
use raftwerk::raft::classic::{ClassicMessage, Reads};
use raftwerk::scenario::Run;
use raftwerk::session::Condition::{self, Broken, Copies, Entries, Leaders, NoMajority, Spare, Term, Value};

const fn plan(name: &'static str, chapters: fn() -> Vec<Chapter>, play: fn(u64) -> Result<Played, String>) -> Plan {
    Plan { name, path: 5, minutes: 5, chapters, still: 2, seed: 1, play }
}

/// In a cluster of three, a node is down.
const NODE_DOWN: Condition = Spare(0);

pub static ALL: &[Plan] = &[
    plan(
        "slow-disk",
        || story(choices(&[leads(1)], &[1]), choices(&[NoMajority, Spare(1), NODE_DOWN], &[1])),
        slow_disk,
    ),
    plan(
        "slow-leader",
        || story(choices(&[Term { node: 0, from: 2 }], &[1]), node(Entries { node: 0, count: 3 }, &[])),
        slow_leader,
    ),
    plan(
        "power-failure",
        || story(choices(&[Value { node: 0, x: 7 }], &[]), choices(&[Copies { offset: 1, count: 1 }, Leaders(2)], &[])),
        power_failure,
    ),
    plan(
        "restored-backup",
        || story(choices(&[Broken], &[2]), choices(&[Leaders(2), NoMajority, NODE_DOWN], &[2])),
        restored_backup,
    ),
    plan(
        "partial-partition",
        || story(choices(&[leads(3)], &[1, 3]), choices(&[NODE_DOWN, Term { node: 2, from: 2 }, NoMajority], &[2])),
        partial_partition,
    ),
    plan(
        "snapshot-loop",
        || story(choices(&[committed(3, 24)], &[3]), choices(&[NoMajority, Term { node: 0, from: 2 }], &[1, 3])),
        snapshot_loop,
    ),
    plan(
        "stale-read",
        || {
            story(
                choices(&[1, 2].map(|x| Value { node: 1, x }), &[1]),
                choices(&[Leaders(2), Copies { offset: 3, count: 1 }, NODE_DOWN], &[1]),
            )
        },
        stale_read,
    ),
    plan(
        "stale-controller",
        || story(choices(&[0, 1, 2].map(Leaders), &[1]), choices(&[NODE_DOWN, leads(1), committed(4, 1)], &[4])),
        stale_controller,
    ),
];

/// Each choice for the cause carries a condition that would hold if it were the cause. The scripts claim the rest.
fn story(symptom: Chapter, cause: Chapter) -> Vec<Chapter> {
    vec![tells(&[]), symptom, cause, tells(&[])]
}

fn begin(mut cluster: Run, seed: u64, setup: &[Step]) -> Result<Script, String> {
    cluster.seed = seed;
    let mut run = Script::of(cluster);
    run.take(setup)?;
    Ok(run)
}

/// The story is told at `before`, the symptom is predicted at `asked`, and the rest happens at the current position.
fn conclude(seed: u64, mut run: Script, [before, asked]: [u64; 2], is_safe: bool) -> Result<Played, String> {
    let end = run.here();
    variant(seed, &[&run], &[(before, None), (asked, Some(end)), (end, Some(end)), (end, None)], is_safe)
}

fn slow_disk(seed: u64) -> Result<Played, String> {
    let mut run = begin(cluster(|_| ()), seed, SLOW_DISKS)?;
    let before = run.here();
    run.take(&[ClientWrite(1), Wait(200)])?;
    let asked = run.here();
    claim(run.leaders() == [1] && run.session.sim().busy(id(1)).is_some(), "the leader is syncing")?;
    run.until("node 1 steps down", |run| run.leaders().is_empty())?;
    claim(run.done(1) < 2 && run.session.playhead_us() < 12_000_000, "the first write deposes the leader")?;
    conclude(seed, run, [before, asked], true)
}

fn slow_leader(seed: u64) -> Result<Played, String> {
    let mut run = begin(cluster(|_| ()), seed, SLOW_LEADER)?;
    let before = run.here();
    run.take(&[ClientWrite(1), Wait(200)])?;
    let asked = run.here();
    run.until("the commit", |run| run.done(1) == 2)?;
    let committed = run.here();
    claim(run.session.playhead_us() > 3_500_000, "the write takes over two seconds")?;
    run.take(&[Wait(300), ClientWrite(2), Wait(1_200)])?;
    let syncing = run.here();
    claim(run.leaders() == [1] && run.log(1).len() == 3 && run.log(2).len() == 2, "the entry waits at the leader")?;
    variant(seed, &[&run], &[(before, None), (asked, Some(committed)), (syncing, Some(syncing)), (syncing, None)], true)
}

fn power_failure(seed: u64) -> Result<Played, String> {
    let mut run = begin(cluster(|_| ()), seed, RARE_SYNCS)?;
    let before = run.here();
    run.take(&[Write(1, 7), Wait(1_200)])?;
    let asked = run.here();
    claim(run.nodes().all(|node| run.x(node) == Some(7)), "every node has applied x = 7")?;
    run.take(&[Crash(1), Crash(2), Crash(3), Wait(300), Restart(1), Restart(2), Restart(3)])?;
    claim(run.nodes().all(|node| run.log(node).len() == 1), "every node has lost it")?;
    conclude(seed, run, [before, asked], true)
}

fn restored_backup(seed: u64) -> Result<Played, String> {
    let mut run = begin(cluster(|raft| raft.rules.pre_vote = true), seed, OLD_BACKUP)?;
    let before = run.here();
    claim(run.done(1) == 2 && run.log(2).len() == 2 && run.log(3).len() == 1, "nodes 1 and 2 commit x = 7")?;
    run.take(&RESTORE)?;
    let asked = run.here();
    run.until("an election", |run| run.leaders().len() == 2)?;
    conclude(seed, run, [before, asked], false)
}

fn partial_partition(seed: u64) -> Result<Played, String> {
    let mut run = begin(cluster(|_| ()), seed, BROKEN_LINK)?;
    let before = run.here();
    claim(run.leaders() == [3] && run.done(3) == 2, "node 3 commits without node 1")?;
    run.until("node 3 steps down", |run| run.leaders().is_empty())?;
    claim(run.term(1) == 2 && run.granted(1) == [1], "node 1 starts an election and gets no vote")?;
    conclude(seed, run, [before, before], true)
}

fn snapshot_loop(seed: u64) -> Result<Played, String> {
    let mut run = begin(compacting(4, 1), seed, LAGGING)?;
    let before = run.here();
    let is_sending = |run: &Script| matches!(run.message(1, 3), Some(ClassicMessage::InstallSnapshot { .. }));
    run.until("InstallSnapshot", is_sending)?;
    let asked = run.here();
    run.until("an installed snapshot", |run| run.last_applied(3) > 4)?;
    run.on(600);
    run.until("another InstallSnapshot", is_sending)?;
    claim(run.leaders() == [1] && run.last_applied(3) + 4 < run.done(1), "node 3 is still behind")?;
    conclude(seed, run, [before, asked], true)
}

fn stale_read(seed: u64) -> Result<Played, String> {
    let mut run = begin(reading(Reads::Index, false, 2_000), seed, DEPOSED)?;
    let before = run.here();
    claim(run.leaders() == [1, 2] && run.x(2) == Some(2), "node 2 has committed x = 2")?;
    run.take(&[ClientRead])?;
    let asked = run.here();
    run.until("the stale value", |run| Check::Returned(1).holds(&run.session, 0))?;
    conclude(seed, run, [before, asked], false)
}

fn stale_controller(seed: u64) -> Result<Played, String> {
    let mut run = begin(controllers(false, 2_000), seed, ISOLATED_CONTROLLER)?;
    let before = run.here();
    claim(run.leaders() == [1], "node 1 leads")?;
    run.on(8_000);
    let follows = run.session.sim().status(id(4)).and_then(|status| status.leader);
    claim(run.leaders().len() == 2 && follows == Some(id(1)), "the broker follows the deposed leader")?;
    conclude(seed, run, [before, before], true)
}
