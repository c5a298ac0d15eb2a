//! The [script](crate::lessons) of the lesson “Why is a stable cluster so slow?”
//!
//! The leader's slow disk delays every write. It syncs in the background, so its heartbeats stay on time, and no
//! election replaces it.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::after_setup(production_raft(|_| ()), seed, challenge::SLOW_LEADER)?;
    let idle_beat = script.beat_now();
    script.idle_briefly();
    // Client 1 writes x = 1.
    script.client_write(1, 1);
    script.await_delivery(CLIENT, 1)?;
    let arrival_beat = script.beat_now();
    script.wait_ms(1_000);
    script.await_heartbeat();
    script.await_leader_messages();
    claim(script.commit_index(1) == 1, "a heartbeat arrives during the sync")?;
    let heartbeat_beat = script.beat_now().marking_nodes(&[2, 3]);
    script.run_until("the commit", |script| script.commit_index(1) == 2)?;
    // The write was sent just after the setup, which takes 1.5 s.
    claim(script.session.playhead_us() > 3_500_000, "the write takes over two seconds")?;
    let commit_beat = script.decision_after(arrival_beat.position, 1, Commit, RuleName::OwnTerm)?;
    script.wait_ms(300);
    script.client_write(1, 2);
    script.wait_ms(1_400);
    let sync_beat = script.beat_now();
    claim(
        script.leaders() == [1] && script.log(1).len() == 3 && script.log(2).len() == 2,
        "the entry waits at the leader",
    )?;
    let chapters = vec![
        Chapter::text().on_screen("receipts log").opening_beats(&[
            idle_beat.clone(),
            idle_beat.clone(),
            idle_beat.marking_nodes(&[1, 2, 3]),
        ]),
        // Will there be an election, which would raise the term to at least 2?
        Chapter::yes_if(term_at_least(ANY_NODE, 2))
            .on_screen("receipts log")
            .opening_beats(&[arrival_beat.marking_nodes(&[1, 2, 3]), arrival_beat.marking_client(1)])
            .answer_beats(&[heartbeat_beat.with_playback_pause(), commit_beat]),
        // The node to pick is the only one whose log has three entries: the leader.
        Chapter::pick_node(Condition::Entries { node: ANY_NODE, count: 3 })
            .on_screen("receipts entry-3")
            .opening_beats(&[sync_beat.marking_client(1), sync_beat.clone()])
            .answer_beats(&[sync_beat.marking_nodes_at_index(&[1], 3)])
            .use_as_thumbnail(),
        Chapter::text().on_screen("receipts log").opening_beats(&[sync_beat.marking_nodes(&[1])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
