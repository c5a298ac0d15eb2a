//! From voters {1, 2, 3} to {4, 5, 6}: learners, joint consensus and the removed leader (§6).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::ReplicaSet;
use raftwerk::raft::classic::Configuration;

pub const PLAN: Plan = Plan::new(Topic::Rules, play, challenge::design).minutes(5);

const OLD: ReplicaSet = ReplicaSet::first(3);
const NEW: ReplicaSet = ReplicaSet::first(6).without(OLD);

/// Node 1's latest configuration, with its index.
fn configuration(run: &Script) -> (u64, Configuration) {
    run.raft(1).expect("node 1 is running").members().latest()
}

fn holders(run: &Script, index: usize) -> Vec<u8> {
    run.nodes().filter(|&node| run.log(node).len() >= index).collect()
}

/// Index 1 is the leader's no-op, and index 2 adds the learners.
fn with_learners(seed: u64) -> Result<Script, String> {
    let mut run = Script::new(6, seed, Timeouts::Forced).with_no_op().configure(|raft| raft.newcomers = NEW);
    run.force_timeout(1);
    run.await_all_messages();
    run.change_members(1, MemberChange::Learn, &[4, 5, 6]);
    run.await_all_messages();
    let expected = Configuration { learners: NEW, ..Configuration::of(OLD) };
    claim(configuration(&run) == (2, expected) && holders(&run, 2).len() == 6, "the learners have caught up")?;
    Ok(run)
}

/// Appends C_old,new, which reaches only `reachable` and stays uncommitted. Returns the chapter's positions.
fn stall(run: &mut Script, reachable: [u8; 4]) -> Result<(u64, u64), String> {
    run.change_members(1, MemberChange::Replace, &[4, 5, 6]);
    let appended = run.linger();
    claim(configuration(run) == (4, Configuration { old: OLD, ..Configuration::of(NEW) }), "C_old,new is at index 4")?;
    run.await_all_messages();
    claim(holders(run, 4) == reachable && run.commit_index(1) < 4, "one majority does not commit C_old,new")?;
    Ok((appended, run.linger()))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut first = with_learners(seed)?;
    first.partition(&[&[1, 4, 5, 6], &[2, 3]]);
    first.write(1, 1);
    let written = first.linger();
    first.await_all_messages();
    let replicated = first.linger();
    claim(holders(&first, 3) == [1, 4, 5, 6] && first.commit_index(1) == 2, "learners do not count")?;
    let without_old = stall(&mut first, [1, 4, 5, 6])?;

    let mut run = with_learners(seed)?;
    run.write(1, 1);
    run.await_all_messages();
    run.partition(&[&[1, 2, 3, 4], &[5, 6]]);
    let without_new = stall(&mut run, [1, 2, 3, 4])?;
    run.heal();
    run.until("committing C_old,new", |run| run.commit_index(1) == 4)?;
    let leaving = run.linger();
    claim(configuration(&run) == (5, Configuration::of(NEW)) && run.leaders() == [1], "node 1 appends C_new")?;
    run.until("node 1's stepping down", |run| run.role(1) == Some(RoleKind::Follower))?;
    let removed = run.linger();
    claim(run.commit_index(1) == 5 && run.term(1) == 1, "node 1 steps down because C_new is committed")?;
    claim(holders(&run, 5).iter().filter(|&&node| node > 3).count() >= 2, "two new voters have C_new")?;
    run.await_all_messages();
    (1..=3).for_each(|node| run.crash(node));
    run.force_timeout(4);
    run.await_all_messages();
    let moved = run.linger();
    claim(
        run.leaders() == [4] && run.commit_index(4) == 6 && run.value(4) == Some(1),
        "the new voters continue alone",
    )?;

    let chapters = vec![
        Chapter::choices(&[committed(1, 2)])
            .highlighting(&[4, 5, 6])
            .refers_to("entry-3 membership partition")
            .at(written)
            .answered_at(replicated),
        Chapter::choices(&[committed(1, 3)])
            .highlighting(&[1])
            .refers_to("entry-4 membership quorums")
            .at(without_old.0)
            .answered_at(without_old.1)
            .thumbnail(),
        Chapter::choices(&[committed(1, 3)])
            .in_run(1)
            .highlighting(&[1])
            .refers_to("entry-4 membership quorums partition")
            .at(without_new.0)
            .answered_at(without_new.1),
        Chapter::choices(&[leads(1)])
            .in_run(1)
            .highlighting(&[1])
            .refers_to("entry-4 entry-5 membership")
            .at(leaving)
            .answered_at(removed),
        Chapter::text().in_run(1).highlighting(&[4, 5, 6]).refers_to("log membership").at(moved),
    ];
    Played::safe(&[&first, &run], chapters)
}
