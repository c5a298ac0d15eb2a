//! From voters {1, 2, 3} to {4, 5, 6}: learners, joint consensus and the removed leader (§6).

use crate::plan::{Plan, Played, choices, committed, leads, other, tells, variant};
use crate::script::{Patience, Script, claim, id};
use raftwerk::lesson::Chapter;
use raftwerk::raft::classic::Configuration;
use raftwerk::raft::{MemberChange, ReplicaSet, RoleKind};
use raftwerk::sim::Command;

pub const PLAN: Plan = Plan { name: "joint-consensus", path: 2, minutes: 5, chapters, still: 1, seed: 1, play };

const OLD: ReplicaSet = ReplicaSet::first(3);
const NEW: ReplicaSet = ReplicaSet::first(6).without(OLD);

fn chapters() -> Vec<Chapter> {
    vec![
        choices(&[committed(1, 2)], &[4, 5, 6]),
        choices(&[committed(1, 3)], &[1]),
        other(choices(&[committed(1, 3)], &[1])),
        other(choices(&[leads(1)], &[1])),
        other(tells(&[4, 5, 6])),
    ]
}

/// Node 1's latest configuration, with its index.
fn configuration(run: &Script) -> (u64, Configuration) {
    run.raft(1).expect("node 1 is running").members().latest()
}

fn holders(run: &Script, index: usize) -> Vec<u8> {
    run.nodes().filter(|&node| run.log(node).len() >= index).collect()
}

/// Index 1 is the leader's no-op, and index 2 adds the learners.
fn with_learners(seed: u64) -> Result<Script, String> {
    let mut run = Script::with(6, seed, Patience::Slow, true, Vec::new()).configure(|raft| raft.newcomers = NEW);
    run.t(1);
    run.land();
    run.act(Command::ChangeMembers { replica: id(1), how: MemberChange::Learn, who: NEW });
    run.land();
    let expected = Configuration { learners: NEW, ..Configuration::of(OLD) };
    claim(configuration(&run) == (2, expected) && holders(&run, 2).len() == 6, "the learners have caught up")?;
    Ok(run)
}

/// Appends C_old,new, which reaches only `reachable` and stays uncommitted. Returns the chapter's positions.
fn stall(run: &mut Script, reachable: [u8; 4]) -> Result<(u64, Option<u64>), String> {
    run.act(Command::ChangeMembers { replica: id(1), how: MemberChange::Replace, who: NEW });
    let appended = run.here();
    claim(configuration(run) == (4, Configuration { old: OLD, ..Configuration::of(NEW) }), "C_old,new is at index 4")?;
    run.land();
    claim(holders(run, 4) == reachable && run.done(1) < 4, "one majority does not commit C_old,new")?;
    Ok((appended, Some(run.here())))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut first = with_learners(seed)?;
    first.split(&[&[1, 4, 5, 6], &[2, 3]]);
    first.write(1, 1);
    let written = first.here();
    first.land();
    let replicated = first.here();
    claim(holders(&first, 3) == [1, 4, 5, 6] && first.done(1) == 2, "learners do not count")?;
    let without_old = stall(&mut first, [1, 4, 5, 6])?;

    let mut run = with_learners(seed)?;
    run.write(1, 1);
    run.land();
    run.split(&[&[1, 2, 3, 4], &[5, 6]]);
    let without_new = stall(&mut run, [1, 2, 3, 4])?;
    run.heal();
    run.until("committing C_old,new", |run| run.done(1) == 4)?;
    let leaving = run.here();
    claim(configuration(&run) == (5, Configuration::of(NEW)) && run.leaders() == [1], "node 1 appends C_new")?;
    run.until("node 1's stepping down", |run| run.role(1) == Some(RoleKind::Follower))?;
    let removed = run.here();
    claim(run.done(1) == 5 && run.term(1) == 1, "node 1 steps down because C_new is committed")?;
    claim(holders(&run, 5).iter().filter(|&&node| node > 3).count() >= 2, "two new voters have C_new")?;
    run.land();
    (1..=3).for_each(|node| run.crash(node));
    run.t(4);
    run.land();
    let moved = run.here();
    claim(run.leaders() == [4] && run.done(4) == 6 && run.x(4) == Some(1), "the new voters continue alone")?;

    let places = [(written, Some(replicated)), without_old, without_new, (leaving, Some(removed)), (moved, None)];
    variant(seed, &[&first, &run], &places, true)
}
