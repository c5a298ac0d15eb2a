//! The [script](crate::lessons) of the lesson “Why is a stable cluster so slow?”
//!
//! The leader's slow disk delays every write. It syncs in the background, so its heartbeats stay on time, and no
//! election replaces it.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::challenges::prelude::{Background, SetSyncTime};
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
    claim(script.log(2).len() == 1, "a heartbeat arrives before the entry")?;
    let heartbeat_beat = script.beat_now().marking_nodes(&[2, 3]);
    script.run_until("the commit", |script| script.commit_index(1) == 2)?;
    // The write was sent just after the setup, which takes 1.5 s.
    claim(script.session.playhead_us() > 3_500_000, "the write takes over two seconds")?;
    let commit_beat = script.decision_after(arrival_beat.position, 1, Commit, RuleName::OwnTerm)?;
    script.wait_ms(300);
    script.perform_steps(&[SetSyncTime(3, 5_000, Background)])?;
    script.client_write(1, 2);
    script.wait_ms(1_400);
    let sync_beat = script.beat_now();
    claim(script.log(1).len() == 3 && script.log(2).len() == 2, "the entry waits at the leader")?;
    script.wait_ms(1_200);
    let slow_follower_beat = script.beat_now();
    script.idle_briefly();
    script.perform_steps(&[SetSyncTime(1, 0, Background)])?;
    script.client_write(1, 3);
    let write_time = Fact::TimeSince(script.session.position());
    script.wait_ms(490);
    claim(script.commit_index(1) == 4 && script.term(1) == 1, "the third write is fast, and there was no election")?;
    claim(matches!(script.next_and_match_index(1, 3), Some((_, 2))), "node 3 is still syncing the second write")?;
    let fast_write_beat = script.beat_now();
    let chapters = vec![
        Chapter::text().on_screen("receipts log").opening_beats(&[
            idle_beat.clone(),
            idle_beat.clone(),
            idle_beat.marking_nodes(&[1]),
        ]),
        Chapter::choices_from_text()
            .on_screen("receipts log")
            .opening_beats(&[
                arrival_beat.marking_client(1).showing(one(Message::ClientRequest).to(1)),
                arrival_beat.marking_nodes_at_index(&[1], 2),
            ])
            .answer_beats(&[
                heartbeat_beat.with_playback_pause().showing(every(Message::Heartbeat).from(1)),
                commit_beat.marking_nodes_at_index(&[1], 2).noting(&[1], Fact::TimeSince(arrival_beat.position)),
            ]),
        Chapter::pick_node(leads(ANY_NODE))
            .on_screen("receipts entry-3")
            .opening_beats(&[
                sync_beat.marking_client(1).showing(one(Message::ClientRequest).to(1)),
                slow_follower_beat.marking_nodes_at_index(&[3], 3),
            ])
            .answer_beats(&[fast_write_beat.marking_nodes_at_index(&[1], 4).noting(&[1], write_time)])
            .use_as_thumbnail(),
        Chapter::text().on_screen("receipts log").opening_beats(&[sync_beat]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
