//! The [script](crate::lessons) of the lesson “Why must a vote be persisted?”
//!
//! A voter restarts with an empty disk and votes again, which gives one term two leaders. In a second run, it keeps its
//! disk and refuses (§5.2).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// Node 2 votes for node 1, restarts, and is asked again in the same term. Returns those three moments.
fn request_vote_twice(seed: u64, restart: fn(&mut Script, u8)) -> Result<(Script, [Beat; 3]), String> {
    // Of the three nodes, 1 and 3 cannot reach each other, so each needs the vote of node 2.
    let mut script = Script::new(3, seed, Timeouts::Forced);
    script.block(1, 3);
    script.force_timeout(1);
    script.await_all_messages();
    let vote_beat = script.decision_after(RUN_START, 2, GrantVote, RuleName::UpToDate)?;
    script.crash(2);
    restart(&mut script, 2);
    let restart_beat = script.beat_now().marking_nodes(&[2]);
    script.force_timeout(3);
    let campaign_beat = script.beat_now();
    claim(script.leaders() == [1] && script.term(3) == 1, "both are in term 1")?;
    script.await_all_messages();
    Ok((script, [vote_beat, restart_beat, campaign_beat]))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (wiped_script, [vote_beat, restart_beat, campaign_beat]) = request_vote_twice(seed, Script::restart_wiped)?;
    claim(
        wiped_script.leaders() == [1, 3] && wiped_script.term(1) == wiped_script.term(3),
        "one term has two leaders",
    )?;
    let answer_beats = [
        wiped_script
            .decision_after(campaign_beat.position, 2, GrantVote, RuleName::UpToDate)?
            .marking_nodes(&[2])
            .with_playback_pause()
            .showing(one(Message::GrantedVote).from(2).to(3).with(Field::Term)),
        wiped_script
            .decision_after(campaign_beat.position, 3, Win, RuleName::MajorityVotes)?
            .showing(one(Message::GrantedVote).from(2).to(3)),
    ];
    // Both chapters ask whether there will be one leader or two. The first two sentences are both about the vote.
    // Choices: "one" or "two" leaders.
    let chapter_1 = Chapter::choices(&[1, 2].map(Condition::Leaders))
        .on_screen("votedFor")
        .opening_beats(&[
            vote_beat.marking_nodes(&[2]).noting(&[2], Fact::Vote),
            vote_beat.marking_nodes(&[]),
            restart_beat.showing(Movement::Events),
            campaign_beat.marking_nodes(&[3]).showing(every(Message::VoteRequest).from(3).with(Field::Term)),
        ])
        .answer_beats(&answer_beats);

    // The second run, which has the index 1: node 2 keeps its disk.
    let (intact_script, [_, restart_beat, campaign_beat]) = request_vote_twice(seed, Script::restart)?;
    claim(intact_script.leaders() == [1] && intact_script.is_safe(), "node 1 remains the only leader")?;
    let rejection_beat = intact_script.decision_after(campaign_beat.position, 2, RejectVote, RuleName::OneVote)?;
    // Choices: "one" or "two" leaders.
    let chapter_2 = Chapter::choices(&[1, 2].map(Condition::Leaders))
        .in_run(1)
        .on_screen("currentTerm votedFor")
        .opening_beats(&[
            restart_beat,
            campaign_beat
                .marking_nodes(&[2])
                .noting(&[2], Fact::Vote)
                .showing(one(Message::VoteRequest).from(3).to(2).with(Field::Term)),
        ])
        .answer_beats(&[rejection_beat.showing(one(Message::RefusedVote).from(2).to(3))]);
    PlayedLesson::expect_violation(&[&wiped_script, &intact_script], vec![chapter_1, chapter_2])
}
