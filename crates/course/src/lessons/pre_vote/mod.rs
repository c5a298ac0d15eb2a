//! The [script](crate::lessons) of the lesson “Why does a rejoining node disrupt a healthy leader?”
//!
//! An isolated node raises its term, and deposes the leader when it returns. In a second run, PreVote prevents that
//! (dissertation §9.6).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. Both chapters ask a multiple-choice question,
//! `Chapter::choices(&[leads(1)])`: will node 1 still lead?

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Rules, play, challenge::spec).minutes(5);

/// Node 3 is isolated for twenty seconds, and then the partition heals. Returns the start of the isolation, the moment
/// at which node 3 has first timed out, and the end of the isolation.
fn isolate_node_3(seed: u64, has_pre_vote: bool) -> Result<(Script, [Beat; 3]), String> {
    let mut script =
        Script::new(3, seed, Timeouts::Natural).with_no_op().configure(|raft| raft.rules.pre_vote = has_pre_vote);
    script.run_until("an election", |script| !script.leaders().is_empty())?;
    claim(script.leaders() == [1], "node 1 leads")?;
    script.await_all_messages();
    script.partition(&[&[1, 2], &[3]]);
    script.write(1, 1);
    let isolated = script.beat_now().marking(&[3]);
    let end_us = script.session.playhead_us() + 20_000_000;
    script.run_until("node 3's timeout", |script| script.role(3) != Some(RoleKind::Follower))?;
    let timeout = script.beat_now().marking(&[3]);
    script.wait_ms((end_us - script.session.playhead_us()) / 1_000);
    claim(script.leaders() == [1] && script.term(1) == 1, "node 1 still leads term 1")?;
    let end = script.beat_now().marking(&[3]);
    script.idle_briefly();
    script.heal();
    Ok((script, [isolated, timeout, end]))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (mut script, [isolated, _, end]) = isolate_node_3(seed, false)?;
    claim(script.term(3) >= 7, "node 3's term has risen")?;
    let healed = script.beat_now();
    script.run_until("the end of node 1's leadership", |script| script.role(1) != Some(RoleKind::Leader))?;
    let deposed = script.decision_after(healed.position, 1, StepDown, RuleName::HigherTerm)?;
    let chapter_1 = Chapter::choices(&[leads(1)]).opening_beats(&[isolated, end, healed]).answer_beats(&[deposed]);

    let (mut with_pre_vote, [_, timeout, _]) = isolate_node_3(seed, true)?;
    let healed = with_pre_vote.beat_now().marking(&[3]);
    with_pre_vote.run_until("node 3's return", |script| script.role(3) == Some(RoleKind::Follower))?;
    let following = with_pre_vote.beat_now().marking(&[3]);
    with_pre_vote.await_all_messages();
    claim(
        with_pre_vote.leaders() == [1] && with_pre_vote.nodes().all(|node| with_pre_vote.term(node) == 1),
        "term 1 continues",
    )?;
    let chapter_2 = Chapter::choices(&[leads(1)])
        .in_run(1)
        .opening_beats(&[timeout, healed])
        .answer_beats(&[following, with_pre_vote.beat_now().marking(&[1])]);
    PlayedLesson::expect_safe(&[&script, &with_pre_vote], vec![chapter_1, chapter_2])
}
