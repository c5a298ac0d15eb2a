//! The [script](crate::lessons) of the lesson “Why does a rejoining node disrupt a healthy leader?”
//!
//! An isolated node raises its term, and deposes the leader when it returns. In a second run, PreVote prevents that
//! (dissertation §9.6).
//!
//! See [how to read a script](super#reading-a-script).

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
    let isolation_beat = script.beat_now().marking_nodes(&[3]);
    let end_us = script.session.playhead_us() + 20_000_000;
    script.run_until("node 3's timeout", |script| script.role(3) != Some(RoleKind::Follower))?;
    let timeout_beat = script.beat_now().marking_nodes(&[3]);
    script.wait_ms((end_us - script.session.playhead_us()) / 1_000);
    claim(script.leaders() == [1] && script.term(1) == 1, "node 1 still leads term 1")?;
    let isolation_end_beat = script.beat_now().marking_nodes(&[3]).noting(&[3], Fact::Silence);
    script.idle_briefly();
    script.heal();
    Ok((script, [isolation_beat, timeout_beat, isolation_end_beat]))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (mut script, [isolation_beat, _, isolation_end_beat]) = isolate_node_3(seed, false)?;
    claim(script.term(3) >= 7, "node 3's term has risen")?;
    let heal_beat = script.beat_now();
    script.run_until("the end of node 1's leadership", |script| script.role(1) != Some(RoleKind::Leader))?;
    let step_down_beat = script.decision_after(heal_beat.position, 1, StepDown, RuleName::HigherTerm)?;
    claim(script.votes(3) == [3], "node 3 has only its own vote")?;
    let message_beat = Beat { position: step_down_beat.position - 1, ..step_down_beat.marking_nodes(&[3]) };
    // Depending on the seed, node 1 first hears a rejection or a vote request.
    let rejections = one(Message::Rejection).from(3).find(&script.session);
    let has_heard_rejection = rejections.iter().any(|journey| journey.end.is_some());
    let kind = if has_heard_rejection { Message::Rejection } else { Message::VoteRequest };
    let first_contact = one(kind).from(3).to(1).with(Field::Term);
    // Choices: node 1 steps down "once node 3 wins", and otherwise "on first contact".
    let chapter_1 = Chapter::choices(&[leads(3)])
        .opening_beats(&[
            isolation_beat.showing(one(Message::Entries).from(1).to(3)),
            isolation_end_beat.showing(Movement::Events),
            heal_beat,
        ])
        .answer_beats(&[message_beat.showing(first_contact.clone()), step_down_beat.showing(first_contact)]);

    let (mut pre_vote_run, [_, timeout_beat, _]) = isolate_node_3(seed, true)?;
    let heal_beat = pre_vote_run.beat_now().marking_nodes(&[3]).noting(&[3], Fact::Silence);
    pre_vote_run.run_until("node 3's return", |script| script.role(3) == Some(RoleKind::Follower))?;
    let rejoin_beat = pre_vote_run.beat_now().marking_nodes(&[3]);
    pre_vote_run.await_all_messages();
    claim(
        pre_vote_run.leaders() == [1] && pre_vote_run.nodes().all(|node| pre_vote_run.term(node) == 1),
        "term 1 continues",
    )?;
    let chapter_2 = Chapter::yes_if(leads(1))
        .in_run(1)
        .opening_beats(&[timeout_beat.showing(every(Message::VoteRequest).from(3)), heal_beat])
        .answer_beats(&[
            rejoin_beat.showing(one(Message::Entries).from(1).to(3).with(Field::Term)),
            pre_vote_run.beat_now().marking_nodes(&[1]),
        ]);
    PlayedLesson::expect_safe(&[&script, &pre_vote_run], vec![chapter_1, chapter_2])
}
