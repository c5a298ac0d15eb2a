//! The [script](crate::lessons) of the lesson “Can the leader serve a read on its own?”
//!
//! A client reads at a leader that has been replaced, and gets a stale value. In a second run, ReadIndex keeps that
//! leader from responding (dissertation §6.4).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::Rule;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Clients, play, challenge::spec).minutes(5);

/// Node 2 replaces node 1 and commits x = 2, and then a client reads at node 1. Returns the beats at the start, at a
/// read before the partition, at the commit and at the second read.
fn read_at_old_leader(script: &mut Script) -> Result<[Beat; 4], String> {
    script.force_timeout(1);
    script.await_all_messages();
    script.write(1, 1);
    script.await_all_messages();
    script.await_heartbeat_round();
    script.add_client(Writes::Set);
    let initial_beat = script.beat_now();
    claim(script.nodes().all(|node| script.value_of_x(node) == Some(1)), "x is 1 everywhere")?;
    script.client_read();
    script.await_delivery(CLIENT, 1)?;
    let first_read_beat = script.beat_now();
    script.await_all_messages();
    script.partition(&[&[2, 3], &[1, CLIENT]]);
    script.force_timeout(2);
    script.await_all_messages();
    script.write(2, 2);
    script.await_all_messages();
    let commit_beat = script.decision_after(initial_beat.position, 2, Commit, RuleName::OwnTerm)?;
    script.client_read();
    Ok([initial_beat, first_read_beat, commit_beat, script.beat_now()])
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut stale_read_script = Script::new(3, seed, Timeouts::Forced).without_rule(Rule::RoundForReads);
    let [initial_beat, first_read_beat, commit_beat, read_sent_beat] = read_at_old_leader(&mut stale_read_script)?;
    stale_read_script.run_until("the response", |script| script.is_answered(1))?;
    let response_beat = stale_read_script.beat_now();
    claim(
        stale_read_script.leaders() == [1, 2] && stale_read_script.violates(Property::LinearizableReads),
        "node 1 returns a stale value",
    )?;
    claim(
        [1, 2, 3].map(|node| stale_read_script.value_of_x(node)) == [1, 2, 1].map(Some),
        "only node 2 has applied x = 2",
    )?;
    let mut chapters = vec![
        Chapter::text().on_screen("receipts machine").opening_beats(&[
            initial_beat.marking_nodes(&[1]),
            first_read_beat.marking_nodes(&[1]).showing(one(Message::ClientResponse).from(1)),
        ]),
        // Choices: "x = 1", "x = 2" or "an error".
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 1, x }))
            .on_screen("receipts machine partition")
            .opening_beats(&[
                commit_beat.showing(Movement::Events),
                read_sent_beat.marking_client(1).showing(one(Message::ClientRequest).to(1)),
            ])
            .answer_beats(&[response_beat.marking_client(1).showing(one(Message::ClientResponse).from(1))])
            .use_as_thumbnail(),
        Chapter::pick_node(Condition::Value { node: ANY_NODE, x: 2 })
            .on_screen("receipts machine log")
            .opening_beats(&[response_beat.marking_nodes_at_index(&[3], 2)])
            .answer_beats(&[response_beat.marking_nodes_at_index(&[2], 2)]),
    ];

    let mut read_index_script = Script::new(3, seed, Timeouts::Forced);
    let [.., read_sent_beat] = read_at_old_leader(&mut read_index_script)?;
    read_index_script.await_delivery(CLIENT, 1)?;
    let confirmation_beat = read_index_script.beat_now();
    read_index_script.wait_ms(1_000);
    claim(read_index_script.is_safe() && !read_index_script.is_answered(1), "node 1 does not respond")?;
    claim(confirmation_beat.position > read_sent_beat.position, "the request arrives")?;
    chapters.push(
        Chapter::text()
            .in_run(1)
            .on_screen("receipts machine commitIndex without-round_for_reads")
            .opening_beats(&[
                confirmation_beat.marking_nodes(&[1]).showing(every(Message::Heartbeat).from(1)),
                read_index_script.beat_now().marking_client(1).showing(every(Message::Heartbeat).from(1)),
            ])
            .exercise(challenge::blocked_read),
    );
    PlayedLesson::expect_violation(&[&stale_read_script, &read_index_script], chapters)
}
