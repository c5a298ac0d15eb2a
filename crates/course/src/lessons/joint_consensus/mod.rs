//! The [script](crate::lessons) of the lesson “How does joint consensus replace every node?”
//!
//! The voters change from {1, 2, 3} to {4, 5, 6} (§6). Three runs show that learners do not count, that C_old,new needs
//! a majority of each set, and that the removed leader steps down.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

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

/// The nodes whose logs reach an index.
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

/// Commits a write, partitions the network, and appends C_old,new, which reaches only node 1's side. Returns the beats
/// of the partition, of the change, and of the leader's last decision to wait for more replicas.
fn stall(run: &mut Script, sides: &'static [&'static [u8]]) -> Result<[Beat; 3], String> {
    run.write(1, 1);
    run.await_all_messages();
    run.partition(sides);
    let partitioned = run.moment();
    run.change_members(1, MemberChange::Replace, &[4, 5, 6]);
    let appended = run.moment();
    claim(configuration(run) == (4, Configuration { old: OLD, ..Configuration::of(NEW) }), "C_old,new is at index 4")?;
    run.await_all_messages();
    claim(holders(run, 4) == sides[0] && run.commit_index(1) == 3, "one majority does not commit C_old,new")?;
    let count = run.last_decided(appended.position, 1, AwaitReplicas, RuleName::MajorityMatch)?;
    Ok([partitioned, appended, count])
}

fn play(seed: u64) -> Result<Played, String> {
    const WITHOUT_OLD: &[&[u8]] = &[&[1, 4, 5, 6], &[2, 3]];

    let mut learning = with_learners(seed)?;
    let learners = learning.moment().marking(&[4, 5, 6]);
    learning.partition(WITHOUT_OLD);
    learning.write(1, 1);
    let written = learning.moment();
    learning.await_all_messages();
    claim(holders(&learning, 3) == [1, 4, 5, 6] && learning.commit_index(1) == 2, "learners do not count")?;
    let mut chapters = vec![
        Chapter::choices(&[committed(1, 2)])
            .refers_to("entry-3 membership partition")
            .opening(&[learners.clone(), learners, written.marking(&[2, 3])])
            .answer(&[learning.last_decided(written.position, 1, AwaitReplicas, RuleName::MajorityMatch)?]),
    ];

    let mut without_old = with_learners(seed)?;
    let [partitioned, appended, count] = stall(&mut without_old, WITHOUT_OLD)?;
    chapters.push(
        Chapter::choices(&[committed(1, 3)])
            .in_run(1)
            .refers_to("entry-4 membership quorums")
            .opening(&[partitioned.framing(&[1], 3), appended.framing(&[1], 4), appended.marking(&[1, 2, 3])])
            .answer(&[count])
            .thumbnail(),
    );

    let mut run = with_learners(seed)?;
    let [_, appended, count] = stall(&mut run, &[&[1, 2, 3, 4], &[5, 6]])?;
    chapters.push(
        Chapter::choices(&[committed(1, 3)])
            .in_run(2)
            .refers_to("entry-4 membership quorums partition")
            .opening(&[appended.marking(&[5, 6]), appended.marking(&[1, 2, 3])])
            .answer(&[count]),
    );

    run.linger();
    run.heal();
    run.until("the commit of C_old,new", |run| run.commit_index(1) == 4)?;
    let leaving = run.decided(appended.position, 1, Commit, RuleName::OwnTerm)?;
    claim(configuration(&run) == (5, Configuration::of(NEW)) && run.leaders() == [1], "node 1 appends C_new")?;
    run.until("the end of node 1's leadership", |run| run.role(1) == Some(RoleKind::Follower))?;
    claim(run.commit_index(1) == 5 && run.term(1) == 1, "node 1 steps down because C_new is committed")?;
    claim(holders(&run, 5).iter().filter(|&&node| node > 3).count() >= 2, "two new voters have C_new")?;
    chapters.push(
        Chapter::choices(&[leads(1)])
            .in_run(2)
            .refers_to("entry-4 entry-5 membership")
            .opening(&[leaving.clone(), leaving.framing(&[1], 5)])
            .answer(&[run.decided(leaving.position, 1, StepDown, RuleName::RemovedLeader)?]),
    );

    run.await_all_messages();
    (1..=3).for_each(|node| run.crash(node));
    let stopped = run.moment().marking(&[1, 2, 3]);
    run.force_timeout(4);
    run.await_all_messages();
    claim(
        run.leaders() == [4] && run.commit_index(4) == 6 && run.value(4) == Some(1),
        "the new voters continue alone",
    )?;
    chapters
        .push(Chapter::text().in_run(2).refers_to("log membership").opening(&[stopped, run.moment().marking(&[4])]));
    Played::safe(&[&learning, &without_old, &run], chapters)
}
