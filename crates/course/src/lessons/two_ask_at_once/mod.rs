//! The [script](crate::lessons) of the lesson “What if two nodes start elections at once?”
//!
//! Two candidates get two of four votes each. The random timeouts then let one node start first, and win the next term
//! (§5.2).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(3);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::new(4, seed, Timeouts::Natural);
    script.force_timeout(1);
    script.force_timeout(2);
    let two_candidates_beat = script.beat_now();
    script.idle_briefly();
    // Node 1's request reaches node 3 first, and node 2's reaches node 4 first.
    script.deliver(1, 3)?;
    script.deliver(2, 4)?;
    script.await_all_messages();
    let split_vote_beat = script.beat_now();
    claim((script.votes(1), script.votes(2)) == (vec![1, 3], vec![2, 4]), "each candidate has two votes")?;
    let rejection_beat = script.decision_after(two_candidates_beat.position, 3, RejectVote, RuleName::OneVote)?;
    // How many leaders will term 1 have: none, one or two?
    // Choices: "none", "one" or "two" leaders.
    let chapter_1 = Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
        .on_screen("votes <RequestVote")
        .opening_beats(&[
            two_candidates_beat.marking_nodes(&[1, 2]),
            two_candidates_beat.marking_nodes(&[3, 4]).showing(every(Message::VoteRequest)),
        ])
        .answer_beats(&[
            rejection_beat.with_playback_pause().showing(one(Message::RefusedVote).from(3).to(2)),
            split_vote_beat.marking_nodes(&[1, 2]).showing(one(Message::GrantedVote).from(4).to(2)),
        ]);

    let (candidate, timeout_beat) = script.await_candidate()?;
    let victory_beat = script.await_win(candidate)?;
    claim(script.term(candidate) == 2, "the second election succeeds")?;
    // Which node will win?
    let chapter_2 = Chapter::pick_node(leads(ANY_NODE))
        .on_screen("<timers")
        .opening_beats(&[split_vote_beat.marking_nodes(&[1, 2, 3, 4]), split_vote_beat.showing(Movement::Countdown)])
        .answer_beats(&[
            timeout_beat.showing(every(Message::VoteRequest).with(Field::Term)),
            victory_beat.showing(one(Message::GrantedVote)),
        ]);
    let chapter_3 =
        Chapter::text().opening_beats(&[victory_beat.marking_nodes(&[candidate]), victory_beat.marking_nodes(&[])]);
    PlayedLesson::expect_safe(&[&script], vec![chapter_1, chapter_2, chapter_3])
}
