//! The [script](crate::lessons) of the lesson “Why not go from three nodes to five in one step?”
//!
//! Adding two voters at once lets both sides of a partition commit. A second run adds only one, and stays safe (§6;
//! dissertation §4.1).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::nodes::ids;
use crate::prelude::*;
use raftwerk::raft::Rule;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(6);

/// Nodes 1 to 3 are the voters. Nodes 4 and 5 are running, but are not members yet.
fn cluster(seed: u64) -> Script {
    Script::new(5, seed, Timeouts::Forced).with_no_op().configure(|raft| raft.newcomers = ids(&[4, 5]).collect())
}

/// Node 3 leads, and changes the voters on its side of a partition. Returns the moments before and after the change.
fn change_voters(script: &mut Script, change: MemberChange, nodes: &'static [u8]) -> Result<[Beat; 2], String> {
    script.force_timeout(3);
    script.await_all_messages();
    script.await_heartbeat_round();
    script.partition(&[&[3, 4, 5], &[1, 2]]);
    let before_change = script.beat_now();
    script.change_members(3, change, nodes);
    let has_grown =
        |script: &Script| script.session.sim().votes(id(3)).is_some_and(|votes| votes.voters.all().len() > 3);
    script.run_until("the new configuration", has_grown)?;
    script.await_all_messages();
    Ok([before_change, script.beat_now()])
}

fn write_on_both_sides(script: &mut Script) -> Claim {
    script.write(3, 1);
    script.await_all_messages();
    script.force_timeout(1);
    script.run_until("node 1's election", |script| script.leaders().contains(&1))?;
    script.write(1, 2);
    script.await_all_messages();
    Ok(())
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Without joint consensus, the new voters replace the old ones in a single step.
    let mut two_voters_script = cluster(seed).without_rule(Rule::Joint);
    let [before_change, after_change] = change_voters(&mut two_voters_script, MemberChange::Replace, &[1, 2, 3, 4, 5])?;
    write_on_both_sides(&mut two_voters_script)?;
    let win_beat = two_voters_script.decision_after(after_change.position, 1, Win, RuleName::MajorityVotes)?;
    claim([1, 3].map(|node| two_voters_script.commit_index(node)) == [3, 3], "both leaders commit index 3")?;
    let answer_beats = [
        two_voters_script.decision_after(after_change.position, 3, Commit, RuleName::OwnTerm)?.with_playback_pause(),
        win_beat.with_playback_pause(),
        two_voters_script.last_decision_after(win_beat.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    let opening_beats = [
        before_change.marking_nodes(&[4, 5]),
        after_change.marking_nodes_at_index(&[3, 4, 5], 2),
        after_change.clone(),
        after_change.marking_nodes(&[1, 2]),
    ];
    // How many votes does node 1 need?
    let chapter_1 = Chapter::choices_from_text()
        .on_screen("voters partition")
        .opening_beats(&opening_beats)
        .answer_beats(&answer_beats);

    let mut one_voter_script = cluster(seed);
    let [before_change, after_change] = change_voters(&mut one_voter_script, MemberChange::Add, &[4])?;
    write_on_both_sides(&mut one_voter_script)?;
    claim(
        one_voter_script.is_safe() && one_voter_script.commit_index(3) < one_voter_script.commit_index(1),
        "only nodes 1 and 2 commit",
    )?;
    let answer_beats = [
        one_voter_script
            .decision_after(after_change.position, 3, AwaitReplicas, RuleName::MajorityMatch)?
            .with_playback_pause(),
        one_voter_script.last_decision_after(after_change.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    // Which side can commit?
    let chapter_2 = Chapter::choices_from_text()
        .in_run(1)
        .on_screen("voters partition without-change_after_own_entry")
        .opening_beats(&[before_change, after_change.marking_nodes(&[4])])
        .answer_beats(&answer_beats)
        .exercise(challenge::second_change);
    PlayedLesson::expect_violation(&[&two_voters_script, &one_voter_script], vec![chapter_1, chapter_2])
}
