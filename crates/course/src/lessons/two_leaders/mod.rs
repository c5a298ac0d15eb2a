//! The [script](crate::lessons) of the lesson “Can there be two leaders?”
//!
//! A partition leaves a leader on each side, in different terms. Only the one with a majority commits, and the other
//! steps down when the partition heals (§5.1, §5.2).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(4);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapter 1: node 3 times out on the majority's side. How many leaders will there be?
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    script.partition(&[&[3, 4, 5], &[1, 2]]);
    let partition_beat = script.beat_now();
    script.force_timeout(3);
    let campaign_beat = script.beat_now();
    script.idle_briefly();
    script.await_all_messages();
    let two_leaders_beat = script.beat_now();
    script.idle_briefly();
    claim(script.leaders() == [1, 3] && (script.term(1), script.term(3)) == (1, 2), "two lead, in two terms")?;
    let answer_beats = [
        script
            .decision_after(campaign_beat.position, 3, Win, RuleName::MajorityVotes)?
            .showing(every(Message::GrantedVote).to(3)),
        two_leaders_beat.marking_nodes(&[1]).showing(one(Message::Heartbeat).from(3).to(1)),
    ];
    let mut chapters = vec![
        // Choices: "none", "one" or "two" leaders.
        Chapter::choices(&[0, 1, 2].map(Condition::Leaders))
            .on_screen("partition <votes")
            .opening_beats(&[
                partition_beat.clone(),
                partition_beat.marking_nodes(&[1, 2]),
                campaign_beat.marking_nodes(&[3]).showing(every(Message::VoteRequest).from(3)),
            ])
            .answer_beats(&answer_beats),
    ];

    // Chapter 2: node 1 appends x = 1, and node 3 appends x = 2. Which of them commits index 1 (offset 0)? Each choice
    // is a condition on one node, and the one that comes true is correct.
    script.write(1, 1);
    script.write(3, 2);
    let writes_beat = script.beat_now();
    script.idle_briefly();
    script.await_all_messages();
    let replication_beat = script.beat_now();
    script.idle_briefly();
    claim((script.commit_index(1), script.commit_index(3)) == (0, 1), "only node 3 commits its write")?;
    // No sentence uses this beat. The call only checks that node 1 waits for a majority.
    script.decision_after(writes_beat.position, 1, AwaitReplicas, RuleName::MajorityMatch)?;
    let answer_beats = [
        script
            .decision_after(writes_beat.position, 3, Commit, RuleName::OwnTerm)?
            .showing(every(Message::Entries).from(3)),
        replication_beat.marking_nodes_at_index(&[1, 2], 1).showing(every(Message::Entries).from(1)),
    ];
    chapters.push(
        // Choices: "node 1’s" or "node 3’s" write is committed, and otherwise "neither". "both" is never correct.
        Chapter::choices(&[committed_offset(1, 0), committed_offset(3, 0)])
            .on_screen("partition log")
            .opening_beats(&[
                two_leaders_beat.marking_nodes(&[1, 3]),
                two_leaders_beat,
                writes_beat.marking_nodes_at_index(&[1, 3], 1).showing(every(Message::Entries)),
            ])
            .answer_beats(&answer_beats)
            .use_as_thumbnail(),
    );

    // Chapter 3: node 1 steps down, and every log ends up with the one entry of term 2.
    script.heal();
    let heal_beat = script.beat_now();
    script.await_heartbeat_round();
    let repair_beat = script.beat_now();
    script.idle_briefly();
    claim(script.leaders() == [3] && script.nodes().all(|node| script.log(node) == [2]), "one log is left")?;
    let step_down_beat = script.decision_after(heal_beat.position, 1, StepDown, RuleName::HigherTerm)?;
    chapters.push(Chapter::text().on_screen("log").opening_beats(&[
        heal_beat.clone(),
        heal_beat,
        step_down_beat.with_playback_pause().showing(one(Message::Rejection).to(1).with(Field::Term)),
        repair_beat.marking_nodes_at_index(&[1, 2], 1).showing(one(Message::Entries).from(3).to(1)),
    ]));

    // Chapter 4: the student must leave no side with a majority. This partition is the model answer.
    script.partition(&[&[1, 2], &[3, 4], &[5]]);
    chapters.push(
        Chapter::task(&[Condition::NoMajority])
            .on_screen("log")
            .at(repair_beat.position)
            .answered_at(script.bookmark_position()),
    );
    PlayedLesson::expect_safe(&[&script], chapters)
}
