//! The [script](crate::lessons) of the lesson “Why do replicas need consensus?”
//!
//! It introduces replicated state machines, the three roles, and when a follower applies an entry (§2, Figure 4). In a
//! second run, a node votes twice, and the state machines diverge.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::RoleKind::{Candidate, Follower, Leader};
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5);

/// Node 3 votes twice, and then confirms both leaders' entries.
fn two_leaders(seed: u64) -> Result<(Script, Chapter), String> {
    let mut run = Script::new(3, seed, Timeouts::Forced).without("one_vote");
    run.set_blocked(1, 2, true);
    run.set_blocked(2, 1, true);
    run.force_timeout(1);
    run.force_timeout(2);
    run.await_all_messages();
    let elected = run.moment();
    claim(run.leaders() == [1, 2] && run.term(1) == run.term(2), "one term has two leaders")?;
    run.write(1, 1);
    run.await_all_messages();
    let first_commit = run.decided(elected.position, 1, Commit, RuleName::OwnTerm)?;
    run.write(2, 2);
    let conflicting = run.moment();
    run.await_delivery(2, 3)?;
    let confirmed = run.moment();
    run.await_all_messages();
    let second_commit = run.decided(confirmed.position, 2, Commit, RuleName::OwnTerm)?;
    claim((run.value(1), run.value(2)) == (Some(1), Some(2)), "the state machines differ")?;
    claim(run.violates(Property::StateMachineSafety), "the run is unsafe")?;
    let opening = [elected.marking(&[]), elected.marking(&[1, 2]), first_commit, conflicting.framing(&[2], 1)];
    Ok((
        run,
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
            .in_run(1)
            .refers_to("log machine")
            .opening(&opening)
            .answer(&[confirmed.framing(&[3], 1).stopping(), second_commit]),
    ))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Timeouts::Forced);
    let start = run.moment();
    claim(run.nodes().all(|node| run.role(node) == Some(Follower)), "all nodes start as followers")?;
    let all = start.marking(&[1, 2, 3]);
    let mut chapters =
        vec![Chapter::text().refers_to("machine").opening(&[start.clone(), all.clone(), all, start.clone()])];

    run.force_timeout(1);
    let candidate = run.moment().marking(&[1]);
    run.await_all_messages();
    let answer =
        [run.decided(RUN_START, ANY_NODE, GrantVote, RuleName::UpToDate)?, run.decided(RUN_START, 1, Win, RuleName::MajorityVotes)?];
    chapters.push(
        Chapter::choices(&[Follower, Candidate, Leader].map(|role| Condition::Role { node: 1, role }))
            .refers_to("votes machine")
            .opening(&[start.clone(), start.marking(&[2, 3]), candidate.clone(), candidate])
            .answer(&answer),
    );

    // One request carries both entries, so the followers learn of no commit in between.
    run.write_batch(1, 1, 2);
    let appended = run.moment();
    run.await_all_messages();
    let committed = run.moment();
    claim(run.commit_index(1) == 2 && run.last_applied(1) == 2, "the leader has applied both entries")?;
    let is_waiting = |node| run.log(node) == [1, 1] && run.commit_index(node) == 0 && run.last_applied(node) == 0;
    claim(is_waiting(2) && is_waiting(3), "the followers store both entries but have applied neither")?;
    let stored = run.decided(appended.position, ANY_NODE, Append, RuleName::Consistency)?;
    let answer = [stored.marking(&stored.nodes), run.decided(appended.position, 1, Commit, RuleName::OwnTerm)?];
    chapters.push(
        Chapter::node(Condition::Value { node: ANY_NODE, x: 2 })
            .refers_to("entry-1 entry-2 lastApplied")
            .opening(&[appended.marking(&[1]), appended.marking(&[2, 3]), appended])
            .answer(&answer)
            .thumbnail(),
    );

    run.until("a heartbeat with leaderCommit 2", |run| {
        matches!(run.message(1, 2), Some(ClassicMessage::AppendEntries { commit: 2, .. }))
    })?;
    let heartbeat = run.moment();
    claim(run.last_applied(2) == 0, "node 2 is still waiting")?;
    run.await_all_messages();
    claim(run.nodes().all(|node| run.value(node) == Some(2)), "x is 2 on every node")?;
    let applied = run.decided(heartbeat.position, 2, LearnCommit, RuleName::FollowerCommit)?;
    chapters.push(
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 2, x }))
            .refers_to("machine lastApplied <heartbeat")
            .opening(&[committed.marking(&[2, 3]), heartbeat.marking(&[1])])
            .answer(&[applied]),
    );

    let calm = run.moment();
    run.force_timeout(2);
    let challenged = run.moment();
    run.await_delivery(2, 1)?;
    claim(run.role(1) == Some(Follower) && run.term(1) == 2 && run.is_safe(), "node 1 steps down in term 2")?;
    let deposed = run.decided(challenged.position, 1, StepDown, RuleName::HigherTerm)?;
    chapters.push(
        Chapter::choices(&[Follower, Candidate, Leader].map(|role| Condition::Role { node: 1, role }))
            .refers_to("machine <RequestVote")
            .opening(&[calm.clone(), calm.clone(), calm.marking(&[1]), challenged.marking(&[2])])
            .answer(&[deposed]),
    );

    let (unsafe_run, diverging) = two_leaders(seed)?;
    chapters.push(diverging);
    Played::with_violation(&[&run, &unsafe_run], chapters)
}
