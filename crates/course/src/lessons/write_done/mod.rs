//! The [script](crate::lessons) of the lesson “When is a write committed?”
//!
//! The leader commits a write once three of five nodes store it, without waiting for the two distant ones. The
//! followers learn of the commit from the next heartbeat (§5.3).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(4);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::new(5, seed, Timeouts::Forced);
    script.force_timeout(1);
    script.await_all_messages();
    claim(script.leaders() == [1], "node 1 leads")?;
    // Chapter 1 introduces the client, the leader and the two distant nodes, whose requests take 3 s to arrive.
    for distant_node in [4, 5] {
        script.set_latency(1, distant_node, 3_000);
    }
    // Node 3 gets the entry after node 2 has responded, so that the table shows as many copies as the leader counts.
    script.set_latency(1, 3, 500);
    script.add_client(Writes::Set);
    let initial_beat = script.beat_now();
    let mut chapters = vec![Chapter::text().on_screen("client receipts delay").opening_beats(&[
        initial_beat.marking_client(1),
        initial_beat.clone(),
        initial_beat.marking_nodes(&[1]),
        initial_beat.marking_nodes(&[4, 5]),
    ])];

    // Chapter 2: client 1 writes x = 7 at index 1 (offset 0). How many nodes store it when the client gets its answer?
    script.client_write(1, 7);
    script.run_until("node 1 has the write", |script| script.log(1).len() == 1)?;
    let write_beat = script.beat_now();
    script.run_until("the response", |script| script.is_answered(1))?;
    let response_beat = script.beat_now();
    claim(script.nodes().filter(|&node| !script.log(node).is_empty()).eq([1, 2, 3]), "three of five have it")?;
    claim(script.nodes().filter(|&node| script.commit_index(node) == 1).eq([1]), "node 1 alone knows")?;
    let answer_beats = [
        script
            .decision_after(write_beat.position, 1, AwaitReplicas, RuleName::MajorityMatch)?
            .showing(one(Message::Acknowledgement).from(2).to(1)),
        script
            .decision_after(write_beat.position, 1, Commit, RuleName::OwnTerm)?
            .with_playback_pause()
            .showing(one(Message::Acknowledgement).from(3).to(1)),
        response_beat.marking_client(1).showing(one(Message::ClientResponse).from(1)),
    ];
    chapters.push(
        // Choices: "one", "two", "three" or "five" copies.
        Chapter::choices(&[1, 2, 3, 5].map(|count| Condition::Copies { offset: 0, count }))
            .on_screen("entry-1 client receipts <AppendEntries")
            .opening_beats(&[
                write_beat.marking_nodes_at_index(&[1], 1).showing(one(Message::ClientRequest).to(1)),
                write_beat.marking_nodes(&[2, 3, 4, 5]).showing(every(Message::Entries).from(1)),
            ])
            .answer_beats(&answer_beats)
            .use_as_thumbnail(),
    );
    // Chapter 3: which node knows at that moment that the write is committed?
    let opening_beats = [
        response_beat.marking_nodes_at_index(&[1, 2, 3], 1),
        response_beat.marking_nodes_at_index(&[1, 2, 3], 1),
        response_beat.clone(),
    ];
    chapters.push(
        Chapter::pick_node(committed_offset(ANY_NODE, 0))
            .on_screen("entry-1 receipts commitIndex machine")
            .opening_beats(&opening_beats)
            .answer_beats(&[response_beat.marking_nodes_at_index(&[1], 1)]),
    );

    // Chapter 4: the next heartbeat tells the followers.
    script.await_heartbeat_round();
    claim(script.nodes().all(|node| script.commit_index(node) == 1), "all know")?;
    let commit_learned =
        script.decision_after(response_beat.position, ANY_NODE, LearnCommit, RuleName::FollowerCommit)?;
    chapters.push(Chapter::text().on_screen("entry-1 receipts commitIndex machine").opening_beats(&[
        commit_learned.showing(one(Message::Heartbeat).from(1).with(Field::LeaderCommit)),
        script.beat_now().marking_nodes(&[2, 3, 4, 5]),
    ]));
    PlayedLesson::expect_safe(&[&script], chapters)
}
