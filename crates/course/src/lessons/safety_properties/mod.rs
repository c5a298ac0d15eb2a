//! The [script](crate::lessons) of the lesson “What does Raft guarantee?”
//!
//! One run shows the properties of Figure 3, one per chapter: Election Safety, Leader Append-Only, Log Matching, Leader
//! Completeness and State Machine Safety.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Election Safety: two candidates compete in one term.
    let mut script = Script::new(3, seed, Timeouts::Forced).configure(|raft| raft.options.set_pipelining(true));
    let start_beat = script.beat_now();
    script.force_timeout(1);
    script.force_timeout(2);
    let rivals_beat = script.beat_now();
    script.await_all_messages();
    claim(script.leaders() == [1] && script.term(1) == 1, "node 3's vote elects node 1")?;
    let rejection_beat = script.decision_after(RUN_START, 3, RejectVote, RuleName::OneVote)?;
    script.decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let answer_beats = [
        script
            .decision_after(RUN_START, 3, GrantVote, RuleName::UpToDate)?
            .showing(one(Message::GrantedVote).from(3).to(1)),
        rejection_beat.with_playback_pause().showing(one(Message::RefusedVote).from(3).to(2)),
        script.beat_now().marking_nodes(&[1]),
    ];
    let mut chapters = vec![
        // Will there be one leader, or two?
        // Choices: "one" or "two" leaders.
        Chapter::choices(&[1, 2].map(Condition::Leaders))
            .on_screen("votes")
            .opening_beats(&[
                start_beat,
                rivals_beat.marking_nodes(&[1, 2]).showing(every(Message::VoteRequest).with(Field::Term)),
            ])
            .answer_beats(&answer_beats),
    ];

    // Leader Append-Only: a second write to x adds an entry, and leaves the first in place.
    script.write(1, 1);
    script.await_all_messages();
    let committed_beat = script.beat_now();
    script.partition(&[&[1, 2], &[3]]);
    let isolation_beat = script.beat_now();
    claim(script.commit_index(1) == 1, "x = 1 is committed")?;
    script.write(1, 2);
    script.await_all_messages();
    claim(
        script.log(1) == [1, 1] && script.commit_index(1) == 2 && script.log(3) == [1],
        "x = 2 is committed without node 3",
    )?;
    let commit_beat = script.decision_after(isolation_beat.position, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        // Will node 1 have one entry, or two?
        // Choices: "one" or "two" entries.
        Chapter::choices(&[1, 2].map(|count| Condition::Entries { node: 1, count }))
            .on_screen("log")
            .opening_beats(&[committed_beat.marking_nodes_at_index(&[1], 1), isolation_beat.marking_nodes(&[3])])
            .answer_beats(&[commit_beat]),
    );

    // Log Matching: node 3 cannot accept index 3 without index 2.
    script.partition(&[&[1, 3], &[2]]);
    let repartition_beat = script.beat_now();
    script.write(1, 3);
    let send_beat = script.beat_now();
    script.await_delivery(1, 3)?;
    claim(script.log(3) == [1], "node 3 lacks index 2")?;
    let rejection_beat = script.decision_after(send_beat.position, 3, RejectRequest, RuleName::Consistency)?;
    chapters.push(
        // Will node 3 store the entry at index 3 (offset 2)?
        Chapter::yes_if(Condition::EntryTerm { node: 3, offset: 2, term: 1 })
            .on_screen("entry-2 entry-3")
            .opening_beats(&[
                repartition_beat.marking_nodes(&[2]),
                repartition_beat.marking_nodes_at_index(&[3], 2),
                send_beat.marking_nodes_at_index(&[1], 3).showing(one(Message::Entries).from(1).to(3)),
            ])
            .answer_beats(&[rejection_beat.showing(one(Message::Entries).from(1).to(3).with(Field::PreviousEntry))]),
    );

    // Leader Completeness: node 3 lacks a committed entry, so it cannot win.
    script.crash(1);
    script.await_all_messages();
    script.heal();
    let heal_beat = script.beat_now();
    script.force_timeout(3);
    let campaign_beat = script.beat_now();
    script.await_all_messages();
    claim(script.votes(3) == [3], "node 3 has only its own vote")?;
    let rejection_beat = script.decision_after(campaign_beat.position, 2, RejectVote, RuleName::UpToDate)?;
    chapters.push(
        // Will node 3 become the leader?
        Chapter::yes_if(leads(3))
            .on_screen("entry-2 <votes")
            .opening_beats(&[
                heal_beat.marking_nodes(&[1]),
                campaign_beat.marking_nodes_at_index(&[3], 2).showing(one(Message::VoteRequest).from(3).to(2)),
            ])
            .answer_beats(&[rejection_beat.showing(one(Message::RefusedVote).from(2).to(3))])
            .use_as_thumbnail(),
    );

    // State Machine Safety: node 1 never applies its own uncommitted entry at index 3.
    script.force_timeout(2);
    script.await_all_messages();
    script.write(2, 4);
    script.await_all_messages();
    let committed_beat = script.beat_now();
    script.restart(1);
    let restart_beat = script.beat_now();
    claim(
        script.last_applied(2) == 3 && script.value_of_x(2) == Some(4) && script.log(1) == [1, 1, 1],
        "index 3 differs",
    )?;
    script.run_until("node 1's applying index 3", |script| script.last_applied(1) == 3)?;
    claim(script.value_of_x(1) == Some(4) && script.log(1) == script.log(2), "node 1 applies x = 4")?;
    let answer_beats = [
        script.decision_after(restart_beat.position, 1, Truncate, RuleName::Conflict)?,
        script.beat_now().marking_nodes_at_index(&[1, 2], 3),
    ];
    chapters.push(
        // Will node 1 apply x = 3, or x = 4?
        // Choices: x is "3" or "4".
        Chapter::choices(&[3, 4].map(|x| Condition::Value { node: 1, x }))
            .on_screen("entry-3 machine")
            .opening_beats(&[
                committed_beat.marking_nodes_at_index(&[2], 3),
                restart_beat.marking_nodes_at_index(&[1], 3),
            ])
            .answer_beats(&answer_beats),
    );
    PlayedLesson::expect_safe(&[&script], chapters)
}
