//! The [script](crate::lessons) of the lesson “Can a deposed leader still commit an entry?”
//!
//! A delayed request completes the old leader's majority after its successor is elected, which is safe. In a second
//! run, the receiver has voted for the successor, and rejects the request (§5.1).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::sim::FlightName;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(5);

/// Elects node 1, which replicates a write to node 2 only. Its request to node 5 is held in flight, and is returned.
fn delay_request(script: &mut Script) -> Result<FlightName, String> {
    script.force_timeout(1);
    script.await_all_messages();
    script.partition(&[&[1, 2, 5], &[3, 4]]);
    script.write(1, 1);
    let held_request = script.hold(1, 5)?;
    script.await_all_messages();
    claim(script.commit_index(1) == 0 && script.log(2).len() == 1, "the entry is on two nodes")?;
    Ok(held_request)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapter 1: node 2 is elected without node 5. The page displays the entry at index 1 and the held request.
    let mut script = Script::new(5, seed, Timeouts::Forced);
    let held_request = delay_request(&mut script)?;
    let delay_beat = script.beat_now();
    // Nodes 1 and 5 are neighbors in the picture, so their messages cross no partition line.
    script.partition(&[&[2, 3, 4], &[1, 5]]);
    script.force_timeout(2);
    let election_beat = script.await_win(2)?;
    let mut chapters = vec![Chapter::text().on_screen("entry-1 held").opening_beats(&[
        delay_beat.marking_nodes_at_index(&[1, 2], 1).showing(one(Message::Entries).from(1).to(5)),
        delay_beat.marking_nodes(&[1]),
        election_beat.showing(Movement::Events),
    ])];

    // Chapters 2 and 3: the request arrives. Does node 1 commit index 1 (offset 0), and does that violate safety?
    script.idle_briefly();
    // Otherwise, node 2 would add copies that node 1 does not count.
    script.drop_messages(2, &[3, 4]);
    script.release(held_request);
    let release_beat = script.beat_now();
    script.run_until("node 1's commit", |script| script.commit_index(1) == 1)?;
    claim(script.leaders() == [1, 2] && script.term(1) == 1, "node 2 leads term 2 meanwhile")?;
    claim(script.log(3).is_empty() && script.log(4).is_empty(), "the entry has only three copies")?;
    let append_beat = script.decision_after(release_beat.position, 5, Append, RuleName::Consistency)?;
    let commit_beat = script.decision_after(release_beat.position, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::yes_if(committed_offset(1, 0))
            .on_screen("entry-1")
            .opening_beats(&[
                release_beat.marking_nodes(&[1, 5]),
                release_beat.marking_nodes(&[5]).showing(one(Message::Entries).from(1).to(5).with(Field::Term)),
            ])
            .answer_beats(&[
                append_beat
                    .marking_nodes_at_index(&[5], 1)
                    .showing(one(Message::Entries).from(1).to(5).with(Field::Term)),
                commit_beat.showing(one(Message::Acknowledgement).from(5).to(1)),
            ]),
    );
    chapters.push(
        Chapter::yes_if(SAFETY_VIOLATED)
            .on_screen("entry-1")
            .opening_beats(&[commit_beat.marking_nodes(&[1])])
            .answer_beats(&[commit_beat.marking_nodes_at_index(&[2], 1)]),
    );

    script.await_all_messages();
    // Chapter 4: the new leader keeps that entry of term 1, and appends one of term 2.
    script.heal();
    script.write(2, 2);
    script.await_heartbeat_round();
    claim(script.nodes().all(|node| script.log(node) == [1, 2]), "every node has both entries")?;
    chapters.push(Chapter::text().on_screen("log").opening_beats(&[
        commit_beat.marking_nodes_at_index(&[1, 2, 5], 1),
        commit_beat.marking_nodes(&[2, 3, 4]),
        commit_beat.marking_nodes_at_index(&[2], 1).with_playback_pause(),
        script.beat_now().marking_nodes_at_index(&[1, 2, 3, 4, 5], 1),
    ]));

    // Chapter 5, in a second run: node 5 votes in term 2 before the request arrives. Does node 1 still commit?
    let mut second_script = Script::new(5, seed, Timeouts::Forced);
    let held_request = delay_request(&mut second_script)?;
    second_script.partition(&[&[3, 4, 5], &[1, 2]]);
    second_script.force_timeout(4);
    let election_beat = second_script.await_win(4)?;
    second_script.await_all_messages();
    // Node 5 can respond to node 1 again, so only its term prevents the commit.
    second_script.partition(&[&[1, 2, 5], &[3, 4]]);
    second_script.release(held_request);
    let release_beat = second_script.beat_now();
    second_script.await_all_messages();
    claim(second_script.commit_index(1) == 0 && second_script.log(5).is_empty(), "node 5 does not store the entry")?;
    chapters.push(
        Chapter::yes_if(committed_offset(1, 0))
            .in_run(1)
            .on_screen("log")
            .opening_beats(&[
                election_beat,
                release_beat.marking_nodes(&[5]).showing(one(Message::Entries).from(1).to(5).with(Field::Term)),
            ])
            .answer_beats(&[second_script
                .decision_after(release_beat.position, 5, RejectRequest, RuleName::LeaderTerm)?
                .showing(one(Message::Rejection).from(5).to(1).with(Field::Term))]),
    );
    PlayedLesson::expect_safe(&[&script, &second_script], chapters)
}
