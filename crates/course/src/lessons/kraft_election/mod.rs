//! The [script](crate::lessons) of the lesson “How does a KRaft election work?”
//!
//! The leader crashes. The first follower to time out is refused a pre-vote; the second wins, announces itself and
//! commits its first record (KIP-595, KIP-996).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use crate::steps::Step::ForceTimeout;
use raftwerk::raft::RoleKind::{Candidate, Follower, Prospective, Unattached};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(7);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::kraft_with_brokers(seed, 0);
    claim(script.leaders() == [1], "node 1 leads")?;
    let initial_beat = script.beat_now();
    script.crash(1);
    script.await_all_messages();
    let crash_beat = script.beat_now();
    script.perform_steps(&[ForceTimeout(2)])?;
    script.run_until("node 2's timeout", |script| script.role(2) != Some(Follower))?;
    let first_timeout_beat = script.beat_now();
    claim(script.role(2) == Some(Prospective) && script.term(2) == 1, "node 2 keeps its epoch")?;
    let opening_beats = [
        initial_beat.clone(),
        initial_beat.marking_nodes(&[2, 3]).noting(&[2, 3], Fact::TimeLeft).showing(every(Message::Fetch).to(1)),
        crash_beat.marking_nodes(&[2]),
    ];
    let mut chapters =
        vec![Chapter::yes_if(term_at_least(2, 2)).on_screen("states").opening_beats(&opening_beats).answer_beats(&[
            first_timeout_beat.marking_nodes(&[2]).showing(every(Message::VoteRequest).from(2).with(Field::Term)),
        ])];

    script.await_all_messages();
    // The beat at which node 3 rejects the pre-vote because of its contact with the leader.
    let rejection_beat = script.decision_after(first_timeout_beat.position, 3, RejectVote, RuleName::LeaderContact)?;
    chapters.push(
        // Choices: "candidate" or "prospective".
        Chapter::choices(&[Candidate, Prospective].map(|role| Condition::Role { node: 2, role }))
            .on_screen("log")
            .opening_beats(&[first_timeout_beat.marking_nodes(&[3])])
            .answer_beats(&[rejection_beat.showing(one(Message::RefusedVote).from(3).to(2))]),
    );

    // Node 3 must ask while node 2 is still prospective. After its election timeout, node 2 would be a follower again,
    // and the student would see one follower grant the pre-vote that another has just refused.
    script.perform_steps(&[ForceTimeout(3)])?;
    script.run_until("node 3's timeout", |script| script.role(3) != Some(Follower))?;
    let second_timeout_beat = script.beat_now();
    script.await_delivery(3, 2)?;
    claim(script.role(2) == Some(Prospective), "node 2 is prospective when it is asked")?;
    script.run_until("a leader", |script| !script.leaders().is_empty())?;
    claim(
        script.leaders() == [3] && script.term(3) == 2 && script.role(2) == Some(Unattached),
        "node 2 has elected node 3",
    )?;
    let pre_vote_beat = script.decision_after(second_timeout_beat.position, 2, GrantVote, RuleName::UpToDate)?;
    let candidacy_beat =
        script.decision_after(second_timeout_beat.position, 3, WinPreVote, RuleName::MajorityPreVotes)?;
    let vote_beat = script.decision_after(candidacy_beat.position, 2, GrantVote, RuleName::UpToDate)?;
    let win_beat = script.decision_after(vote_beat.position, 3, Win, RuleName::MajorityVotes)?;
    chapters.push(
        Chapter::text()
            .on_screen("states")
            .opening_beats(&[
                second_timeout_beat.marking_nodes(&[3]).showing(every(Message::VoteRequest).from(3)),
                pre_vote_beat.showing(one(Message::GrantedVote).from(2).to(3)),
                candidacy_beat.with_playback_pause(),
                vote_beat.with_playback_pause().showing(one(Message::GrantedVote).from(2).to(3)),
                win_beat.showing(one(Message::GrantedVote).from(2).to(3)),
            ])
            .use_as_thumbnail(),
    );

    script.await_delivery(3, 2)?;
    claim(script.role(2) == Some(Follower), "the announcement makes node 2 a follower")?;
    let announcement_beat = script.beat_now();
    chapters.push(
        // Choices: node 2 follows "on receiving it" or "after catching up".
        Chapter::choices(&[Follower, Unattached].map(|role| Condition::Role { node: 2, role }))
            .on_screen("states <BeginQuorumEpoch")
            .opening_beats(&[
                win_beat.marking_nodes(&[2]).noting(&[2], Fact::Leader),
                win_beat.marking_nodes(&[3]).showing(one(Message::BeginQuorumEpoch).from(3).to(2)),
            ])
            .answer_beats(&[announcement_beat.marking_nodes(&[2]).showing(one(Message::Fetch).from(2).to(3))]),
    );

    script.run_until("the first commit", |script| script.commit_index(3) == 2)?;
    claim(script.log(2) == [1, 2], "node 2 has fetched the leader's first record")?;
    let commit_beat = script.decision_after(announcement_beat.position, 3, Commit, RuleName::OwnEpoch)?;
    chapters.push(Chapter::text().on_screen("log").opening_beats(&[
        announcement_beat.marking_nodes_at_index(&[3], 2),
        commit_beat.showing(one(Message::Fetch).from(2).to(3).with(Field::FetchOffset)),
    ]));
    PlayedLesson::expect_safe(&[&script], chapters)
}
