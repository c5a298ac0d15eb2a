//! The [script](crate::lessons) of the lesson “How does joint consensus replace every node?”
//!
//! The voters change from {1, 2, 3} to {4, 5, 6} (§6). Three runs show that learners do not count, that C_old,new needs
//! a majority of each set, and that the removed leader steps down.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::ReplicaSet;
use raftwerk::raft::classic::Configuration;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Rules, play, challenge::spec).minutes(5);

const OLD_VOTERS: ReplicaSet = ReplicaSet::first(3);
const NEW_VOTERS: ReplicaSet = ReplicaSet::first(6).without(OLD_VOTERS);

/// Node 1's latest configuration, with its index.
fn configuration(script: &Script) -> (u64, Configuration) {
    script.raft_replica(1).expect("node 1 is running").members().latest()
}

/// The nodes whose logs reach an index.
fn holders(script: &Script, index: usize) -> Vec<u8> {
    script.nodes().filter(|&node| script.log(node).len() >= index).collect()
}

/// Elects node 1, and adds nodes 4 to 6 as learners. Index 1 is the leader's no-op, and index 2 adds the learners.
fn script_with_learners(seed: u64) -> Result<Script, String> {
    let mut script = Script::new(6, seed, Timeouts::Forced).with_no_op().configure(|raft| raft.newcomers = NEW_VOTERS);
    script.force_timeout(1);
    script.await_all_messages();
    script.change_members(1, MemberChange::Learn, &[4, 5, 6]);
    script.await_all_messages();
    let expected_configuration = Configuration { learners: NEW_VOTERS, ..Configuration::of(OLD_VOTERS) };
    claim(
        configuration(&script) == (2, expected_configuration) && holders(&script, 2).len() == 6,
        "the learners have caught up",
    )?;
    Ok(script)
}

/// Commits a write, partitions the network, and appends C_old,new, which reaches only node 1's side. Returns the beats
/// of the partition, of the change, and of the leader's last decision to wait for more replicas.
fn stall_joint_change(script: &mut Script, sides: &'static [&'static [u8]]) -> Result<[Beat; 3], String> {
    script.write(1, 1);
    script.await_all_messages();
    script.partition(sides);
    let partition_beat = script.beat_now();
    script.change_members(1, MemberChange::Replace, &[4, 5, 6]);
    let append_beat = script.beat_now();
    claim(
        configuration(script) == (4, Configuration { old: OLD_VOTERS, ..Configuration::of(NEW_VOTERS) }),
        "C_old,new is at index 4",
    )?;
    script.await_all_messages();
    claim(holders(script, 4) == sides[0] && script.commit_index(1) == 3, "one majority does not commit C_old,new")?;
    let waiting_beat = script.last_decision_after(append_beat.position, 1, AwaitReplicas, RuleName::MajorityMatch)?;
    Ok([partition_beat, append_beat, waiting_beat])
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    const OLD_VOTERS_CUT_OFF: &[&[u8]] = &[&[1, 4, 5, 6], &[2, 3]];

    let mut learner_script = script_with_learners(seed)?;
    let learners_beat = learner_script.beat_now().marking_nodes(&[4, 5, 6]);
    learner_script.partition(OLD_VOTERS_CUT_OFF);
    learner_script.write(1, 1);
    let write_beat = learner_script.beat_now();
    learner_script.await_all_messages();
    claim(holders(&learner_script, 3) == [1, 4, 5, 6] && learner_script.commit_index(1) == 2, "learners do not count")?;
    let waiting_beat =
        learner_script.last_decision_after(write_beat.position, 1, AwaitReplicas, RuleName::MajorityMatch)?;
    let mut chapters = vec![
        // Will node 1 commit the write at index 3 (offset 2)?
        Chapter::yes_if(committed_offset(1, 2))
            .on_screen("entry-3 membership partition")
            .opening_beats(&[
                learners_beat.clone(),
                learners_beat,
                write_beat.marking_nodes(&[2, 3]).showing(every(Message::Entries).from(1)),
            ])
            .answer_beats(&[waiting_beat]),
    ];

    let mut cut_off_script = script_with_learners(seed)?;
    let [partition_beat, append_beat, waiting_beat] = stall_joint_change(&mut cut_off_script, OLD_VOTERS_CUT_OFF)?;
    chapters.push(
        // Will C_old,new at index 4 be committed without a majority of the old voters?
        Chapter::yes_if(committed_offset(1, 3))
            .in_run(1)
            .on_screen("entry-4 membership >quorums")
            .opening_beats(&[
                partition_beat.marking_nodes_at_index(&[1], 3),
                append_beat.marking_nodes_at_index(&[1], 4),
                append_beat.marking_nodes(&[1, 2, 3]),
            ])
            .answer_beats(&[waiting_beat])
            .use_as_thumbnail(),
    );

    let mut script = script_with_learners(seed)?;
    let [_, append_beat, waiting_beat] = stall_joint_change(&mut script, &[&[1, 2, 3, 4], &[5, 6]])?;
    chapters.push(
        // Will it be committed without a majority of the new voters?
        Chapter::yes_if(committed_offset(1, 3))
            .in_run(2)
            .on_screen("entry-4 membership >quorums partition")
            .opening_beats(&[append_beat.marking_nodes(&[5, 6]), append_beat.marking_nodes(&[1, 2, 3])])
            .answer_beats(&[waiting_beat.showing(every(Message::Entries).from(1))]),
    );

    script.idle_briefly();
    // Node 6 stays cut off, so that the picture shows that two new voters are enough.
    script.partition(&[&[1, 2, 3, 4, 5], &[6]]);
    script.run_until("node 5's copy of C_old,new", |script| holders(script, 4).contains(&5))?;
    let stored_beat = script.beat_now().marking_nodes_at_index(&[5], 4);
    script.run_until("the commit of C_old,new", |script| script.commit_index(1) == 4)?;
    let joint_commit_beat = script.decision_after(append_beat.position, 1, Commit, RuleName::OwnTerm)?;
    claim(
        configuration(&script) == (5, Configuration::of(NEW_VOTERS)) && script.leaders() == [1],
        "node 1 appends C_new",
    )?;
    script.run_until("the end of node 1's leadership", |script| script.role(1) == Some(RoleKind::Follower))?;
    claim(script.commit_index(1) == 5 && script.term(1) == 1, "node 1 steps down because C_new is committed")?;
    claim(holders(&script, 5) == [1, 4, 5], "only the leader and two new voters have C_new")?;
    chapters.push(
        // When will node 1 step down? The first choice would be right if it still led after committing C_new.
        Chapter::choices(&[leads(1)])
            .in_run(2)
            .on_screen("entry-4 entry-5 membership")
            .opening_beats(&[
                stored_beat.showing(one(Message::Entries).from(1).to(5)),
                joint_commit_beat.clone(),
                joint_commit_beat.marking_nodes_at_index(&[1], 5),
            ])
            .answer_beats(&[script
                .decision_after(joint_commit_beat.position, 1, StepDown, RuleName::RemovedLeader)?
                .showing(every(Message::Acknowledgement).to(1))]),
    );

    script.await_all_messages();
    (1..=3).for_each(|node| script.crash(node));
    let crash_beat = script.beat_now().marking_nodes(&[1, 2, 3]);
    script.heal();
    script.force_timeout(4);
    script.await_all_messages();
    claim(
        script.leaders() == [4] && script.commit_index(4) == 6 && script.value_of_x(4) == Some(1),
        "the new voters continue alone",
    )?;
    chapters.push(
        Chapter::text()
            .in_run(2)
            .on_screen("log membership")
            .opening_beats(&[crash_beat, script.beat_now().marking_nodes(&[4]).showing(Movement::Events)]),
    );
    PlayedLesson::expect_safe(&[&learner_script, &cut_off_script, &script], chapters)
}
