//! The [script](crate::lessons) of the lesson “Why do replicas need consensus?”
//!
//! It introduces replicated state machines, the three roles, and when a follower applies an entry (§2, Figure 4). In a
//! second run, a node votes twice, and the state machines diverge.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::RoleKind::{Candidate, Follower, Leader};
use raftwerk::raft::Rule;
use raftwerk::raft::classic::{AppendEntries, ClassicMessage};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// The second run, and its chapter. Node 3 votes twice in one term, and then confirms both leaders' entries.
fn play_two_leaders(seed: u64) -> Result<(Script, Chapter), String> {
    let mut script = Script::new(3, seed, Timeouts::Forced).without_rule(Rule::OneVote);
    script.set_blocked(1, 2, true);
    script.set_blocked(2, 1, true);
    script.force_timeout(1);
    script.force_timeout(2);
    script.await_all_messages();
    let both_elected_beat = script.beat_now();
    claim(script.leaders() == [1, 2] && script.term(1) == script.term(2), "one term has two leaders")?;
    // Node 1 writes x = 1, and node 2 then writes x = 2 at the same index.
    script.write(1, 1);
    script.await_all_messages();
    let first_commit = script.decision_after(both_elected_beat.position, 1, Commit, RuleName::OwnTerm)?;
    script.write(2, 2);
    let conflicting_write_beat = script.beat_now();
    script.await_delivery(2, 3)?;
    let confirmation_beat = script.beat_now();
    script.await_all_messages();
    let second_commit = script.decision_after(confirmation_beat.position, 2, Commit, RuleName::OwnTerm)?;
    claim((script.value_of_x(1), script.value_of_x(2)) == (Some(1), Some(2)), "the state machines differ")?;
    claim(script.violates(Property::StateMachineSafety), "the run is unsafe")?;
    let opening_beats = [
        both_elected_beat.marking_nodes(&[]),
        both_elected_beat.marking_nodes(&[1, 2]),
        first_commit,
        conflicting_write_beat.marking_nodes_at_index(&[2], 1).showing(one(Message::Entries).from(2).to(3)),
    ];
    // The last chapter: what is x on node 2?
    // Choices: x is "1" or "2".
    let chapter = Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
        .in_run(1)
        .on_screen("log machine votes")
        .opening_beats(&opening_beats)
        .answer_beats(&[
            confirmation_beat
                .marking_nodes_at_index(&[3], 1)
                .with_playback_pause()
                .showing(one(Message::Acknowledgement).from(3).to(2)),
            second_commit,
        ]);
    Ok((script, chapter))
}

/// The third run, and the opening chapter: the service outlives one of its three nodes.
fn play_crash(seed: u64) -> Result<(Script, Chapter), String> {
    let mut script = Script::new(3, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_heartbeat_round();
    let copies_beat = script.beat_now().marking_nodes(&[1, 2, 3]);
    claim(script.nodes().all(|node| script.value_of_x(node) == Some(1)), "x is 1 on every node")?;
    script.crash(3);
    let crash_beat = script.beat_now().marking_nodes(&[3]);
    script.write(1, 2);
    script.await_heartbeat_round();
    claim([1, 2].map(|node| script.value_of_x(node)) == [Some(2); 2], "the other two nodes apply x = 2")?;
    let opening_beats =
        [copies_beat.clone(), copies_beat.clone(), crash_beat, script.beat_now().marking_nodes(&[1, 2])];
    let chapter =
        Chapter::text().in_run(2).on_screen("machine").opening_beats(&opening_beats).follow_up_beat(copies_beat);
    Ok((script, chapter))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (crash_script, crash_chapter) = play_crash(seed)?;
    let mut chapters = vec![crash_chapter];

    let mut script = Script::new(3, seed, Timeouts::Forced);
    let start_beat = script.beat_now();
    claim(script.nodes().all(|node| script.role(node) == Some(Follower)), "all nodes start as followers")?;
    script.force_timeout(1);
    // Chapter 2: node 1 has timed out. Which role will it end up in?
    let candidate_beat = script.beat_now().marking_nodes(&[1]);
    script.await_all_messages();
    let answer_beats = [
        script
            .decision_after(RUN_START, ANY_NODE, GrantVote, RuleName::UpToDate)?
            .showing(one(Message::GrantedVote).to(1)),
        script.decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?.showing(one(Message::GrantedVote).to(1)),
    ];
    chapters.push(
        // Choices: "follower", "candidate" or "leader".
        Chapter::choices(&[Follower, Candidate, Leader].map(|role| Condition::Role { node: 1, role }))
            .on_screen("votes machine")
            .opening_beats(&[
                start_beat.clone(),
                start_beat.marking_nodes(&[1, 2, 3]),
                candidate_beat.clone(),
                candidate_beat.showing(every(Message::VoteRequest).from(1)),
            ])
            .answer_beats(&answer_beats),
    );

    // Chapter 3: node 1 appends x = 1 and x = 2. Which node applies them first? One request carries both entries, so
    // the followers learn of no commit in between. Node 3 gets them late, so that two copies visibly suffice.
    script.set_latency(1, 3, 500);
    script.write_batch(1, 1, 2);
    let leader_append_beat = script.beat_now();
    script.await_all_messages();
    let commit_beat = script.beat_now();
    claim(script.commit_index(1) == 2 && script.last_applied(1) == 2, "the leader has applied both entries")?;
    let is_waiting =
        |node| script.log(node) == [1, 1] && script.commit_index(node) == 0 && script.last_applied(node) == 0;
    claim(is_waiting(2) && is_waiting(3), "the followers store both entries but have applied neither")?;
    let follower_append_beat = script.decision_after(leader_append_beat.position, 2, Append, RuleName::Consistency)?;
    let answer_beats = [
        follower_append_beat.marking_nodes(&[2]).showing(one(Message::Acknowledgement).from(2).to(1)),
        script
            .decision_after(leader_append_beat.position, 1, Commit, RuleName::OwnTerm)?
            .showing(one(Message::Acknowledgement).from(2).to(1)),
    ];
    chapters.push(
        Chapter::pick_node(Condition::Value { node: ANY_NODE, x: 2 })
            .on_screen("entry-1 entry-2 lastApplied")
            .opening_beats(&[
                leader_append_beat.marking_nodes(&[1]),
                leader_append_beat.marking_nodes(&[2, 3]).showing(every(Message::Entries).from(1)),
                leader_append_beat,
            ])
            .answer_beats(&answer_beats)
            .use_as_thumbnail(),
    );

    // Chapter 4: what is x on node 2 after the next heartbeat?
    script.run_until("a heartbeat with leaderCommit 2", |script| {
        matches!(
            script.last_message_in_flight(1, 2),
            Some(ClassicMessage::AppendEntries(AppendEntries { leader_commit: 2, .. }))
        )
    })?;
    let heartbeat_sent = script.beat_now();
    claim(script.last_applied(2) == 0, "node 2 is still waiting")?;
    script.await_all_messages();
    claim(script.nodes().all(|node| script.value_of_x(node) == Some(2)), "x is 2 on every node")?;
    let apply_beat = script.decision_after(heartbeat_sent.position, 2, LearnCommit, RuleName::FollowerCommit)?;
    chapters.push(
        // Choices: x is "1" or "2".
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
            .on_screen("machine lastApplied <heartbeat")
            .opening_beats(&[
                commit_beat.marking_nodes(&[2, 3]),
                heartbeat_sent.marking_nodes(&[1]).showing(every(Message::Heartbeat).from(1).with(Field::LeaderCommit)),
            ])
            .answer_beats(&[apply_beat.showing(one(Message::Heartbeat).from(1).to(2).with(Field::LeaderCommit))]),
    );

    // Chapter 5: node 2 campaigns in a later term. Which role does node 1 have once it hears of that?
    let before_timeout = script.beat_now();
    script.force_timeout(2);
    let after_timeout = script.beat_now();
    script.await_delivery(2, 1)?;
    claim(script.role(1) == Some(Follower) && script.term(1) == 2 && script.is_safe(), "node 1 steps down in term 2")?;
    let step_down_beat = script.decision_after(after_timeout.position, 1, StepDown, RuleName::HigherTerm)?;
    chapters.push(
        // Choices: "follower", "candidate" or "leader".
        Chapter::choices(&[Follower, Candidate, Leader].map(|role| Condition::Role { node: 1, role }))
            .on_screen("machine <RequestVote")
            .opening_beats(&[
                before_timeout.clone(),
                before_timeout.clone(),
                before_timeout.marking_nodes(&[1]),
                after_timeout.marking_nodes(&[2]).showing(every(Message::VoteRequest).from(2).with(Field::Term)),
            ])
            .answer_beats(&[step_down_beat.showing(one(Message::VoteRequest).from(2).to(1).with(Field::Term))]),
    );

    let (unsafe_script, divergence_chapter) = play_two_leaders(seed)?;
    chapters.push(divergence_chapter);
    PlayedLesson::expect_violation(&[&script, &unsafe_script, &crash_script], chapters)
}
