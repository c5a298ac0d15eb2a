//! The [script](crate::lessons) of the lesson “How does KRaft replicate its log?”
//!
//! KRaft's followers pull records with Fetch, which also acknowledges them (KIP-595). The brokers, nodes 4 and 5, fetch
//! too, but only controllers advance the high watermark.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(6);

/// Holds the next Fetch of each of the four other nodes to the leader, and releases them together, so that one picture
/// shows them all.
fn align_fetches(script: &mut Script) -> Claim {
    let fetching_node = |script: &Script| (2..=5).find(|&node| !script.in_flight(node, 1).is_empty());
    let mut held_fetches = Vec::new();
    while held_fetches.len() < 4 {
        script.run_until("a Fetch", |script| fetching_node(script).is_some())?;
        held_fetches.push(script.hold(fetching_node(script).ok_or("a Fetch is in flight")?, 1)?);
    }
    for fetch in held_fetches {
        script.release(fetch);
    }
    Ok(())
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapter 1 points out the leader, the nodes that fetch, the three controllers and the two brokers.
    let mut script = Script::kraft_with_brokers(seed, 2);
    claim(script.leaders() == [1], "node 1 leads")?;
    align_fetches(&mut script)?;
    let start_beat = script.beat_now();
    let opening_beats = [
        start_beat.marking_nodes(&[1]).showing(every(Message::Fetch).to(1)),
        start_beat.marking_nodes(&[2, 3, 4, 5]).showing(every(Message::Fetch).to(1).with(Field::FetchOffset)),
        start_beat.marking_nodes(&[1, 2, 3]),
        start_beat.marking_nodes(&[4, 5]).showing(one(Message::Fetch).from(4).to(1)),
    ];
    let mut chapters = vec![Chapter::text().on_screen("membership").opening_beats(&opening_beats)];

    // Chapter 2: only the brokers fetch a new record. Is it committed? It is the second in the log: offset 1, index 2.
    script.pause(2);
    script.pause(3);
    let pause_beat = script.beat_now();
    script.write(1, 1);
    script.run_until("the brokers have the record", |script| script.log(4).len() == 2 && script.log(5).len() == 2)?;
    let brokers_store_beat = script.beat_now();
    script.wait_ms(600);
    claim(script.commit_index(1) == 1, "it is not committed")?;
    chapters.push(
        // "Yes" is the correct choice if this condition holds at the answer, and "no" otherwise.
        Chapter::yes_if(committed_offset(ANY_NODE, 1))
            .on_screen("membership log")
            .opening_beats(&[
                pause_beat.marking_nodes(&[2, 3]),
                brokers_store_beat.marking_nodes_at_index(&[1, 4, 5], 2),
            ])
            .answer_beats(&[script.beat_now().marking_nodes_at_index(&[1], 2)]),
    );

    // Chapter 3: a controller fetches it too. Which node is the first to know that it is committed?
    // Node 3 stays paused, so that the picture shows that two voters are enough.
    script.resume(2);
    script.run_until("a controller stores it", |script| script.log(2).len() == 2)?;
    let controller_stores_beat = script.beat_now().marking_nodes_at_index(&[2], 2);
    script.run_until("the commit", |script| script.commit_index(1) == 2)?;
    claim(script.nodes().filter(|&node| script.commit_index(node) == 2).eq([1]), "node 1 knows first")?;
    let commit_beat = script.decision_after(controller_stores_beat.position, 1, Commit, RuleName::OwnEpoch)?;
    chapters.push(
        Chapter::pick_node(committed_offset(ANY_NODE, 1))
            .on_screen("log fetchOffset")
            .opening_beats(&[controller_stores_beat])
            .answer_beats(&[commit_beat.showing(one(Message::Fetch).from(2).to(1).with(Field::FetchOffset))]),
    );

    // Chapter 4: the others learn the high watermark from their Fetch responses.
    script.resume(3);
    script.wait_ms(900);
    claim(script.nodes().all(|node| script.commit_index(node) == 2), "then all know")?;
    let learn_commit_beat =
        script.decision_after(commit_beat.position, ANY_NODE, LearnCommit, RuleName::FollowerWatermark)?;
    chapters.push(Chapter::text().on_screen("log highWatermark").opening_beats(&[
        learn_commit_beat.showing(one(Message::FetchResponse).from(1).to(2).with(Field::HighWatermark)),
        script.beat_now().marking_nodes(&[1]),
    ]));
    PlayedLesson::expect_safe(&[&script], chapters)
}
