//! The [script](crate::lessons) of the lesson “How can one broken link disrupt a cluster?”
//!
//! Node 1 cannot reach the leader, and starts an election. It loses, but its higher term reaches the leader through
//! node 2, and deposes it.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::after_setup(production_raft(|_| ()), seed, challenge::BROKEN_LINK_SETUP)?;
    let broken_link_beat = script.beat_now();
    claim(script.leaders() == [3] && script.commit_index(3) == 2, "node 3 commits without node 1")?;
    let (candidate, timeout_beat) = script.await_candidate()?;
    script.run_until("the end of node 3's leadership", |script| script.leaders().is_empty())?;
    claim(
        candidate == 1 && script.term(1) == 2 && script.votes(1) == [1],
        "node 1 starts an election and gets no vote",
    )?;
    // Each call finds a decision by its node, its outcome and the rule behind it.
    let vote_rejection_beat = script.decision_after(timeout_beat.position, 2, RejectVote, RuleName::UpToDate)?;
    let append_rejection_beat = script.decision_after(timeout_beat.position, 2, RejectRequest, RuleName::LeaderTerm)?;
    let step_down_beat = script.decision_after(timeout_beat.position, 3, StepDown, RuleName::HigherTerm)?;
    let chapters = vec![
        Chapter::text().on_screen("log").opening_beats(&[
            broken_link_beat.clone(),
            broken_link_beat.marking_nodes(&[1]),
            broken_link_beat.clone(),
        ]),
        // The last beat has no callout, which would answer the next question.
        Chapter::choices(&[leads(1), Condition::Leaders(0), leads(3)])
            .on_screen("log")
            .opening_beats(&[
                broken_link_beat.marking_nodes(&[1, 3]),
                broken_link_beat.marking_nodes_at_index(&[2, 3], 2),
            ])
            .answer_beats(&[
                timeout_beat.showing(Movement::Events),
                vote_rejection_beat.showing(one(Message::RefusedVote).from(2).to(1)),
                step_down_beat.marking_nodes(&[3]),
            ]),
        Chapter::choices_from_text()
            .on_screen("log")
            .opening_beats(&[timeout_beat.showing(one(Message::VoteRequest).from(1).to(3))])
            .answer_beats(&[
                vote_rejection_beat
                    .marking_nodes(&[2])
                    .showing(one(Message::RefusedVote).from(2).to(1).with(Field::Term)),
                append_rejection_beat
                    .with_playback_pause()
                    .showing(one(Message::Rejection).from(2).to(3).with(Field::Term)),
                step_down_beat.showing(one(Message::Rejection).from(2).to(3).with(Field::Term)),
            ])
            .use_as_thumbnail(),
        Chapter::text().on_screen("log").opening_beats(&[step_down_beat.marking_nodes(&[])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
