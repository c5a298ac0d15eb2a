//! The [script](crate::lessons) of the lesson “How can a power failure lose acknowledged writes?”
//!
//! The nodes acknowledge an entry before they sync it to disk. All of them then lose power together, and restart
//! without it. In a second run, a majority syncs the entry in time.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::challenges::prelude::SetSyncInterval;
use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

const ALL_NODES: &[u8] = &[1, 2, 3];

/// A run in which x = 7 is acknowledged but not synced, and a beat before that write.
fn unsynced_write(seed: u64) -> Result<(Script, Beat), String> {
    let mut script = Script::after_setup(production_raft(|_| ()), seed, challenge::RARE_SYNCS)?;
    script.add_client(Writes::Set);
    let idle_beat = script.beat_now();
    script.idle_briefly();
    script.client_write(1, 7);
    script.wait_ms(1_200);
    claim(script.nodes().all(|node| script.value_of_x(node) == Some(7)), "every node has applied x = 7")?;
    claim(script.is_answered(1), "the client has its response")?;
    Ok((script, idle_beat))
}

/// Crashes and restarts all nodes. Returns a beat at which they are down.
fn fail_power(script: &mut Script) -> Beat {
    script.nodes().for_each(|node| script.crash(node));
    let crash_beat = script.beat_now();
    script.wait_ms(300);
    script.nodes().for_each(|node| script.restart(node));
    crash_beat
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (mut script, idle_beat) = unsynced_write(seed)?;
    let applied_beat = script.beat_now();
    let crash_beat = fail_power(&mut script);
    let restart_beat = script.beat_now();
    claim(script.nodes().all(|node| script.log(node).len() == 1), "every node has lost it")?;

    let (mut synced, _) = unsynced_write(seed)?;
    synced.perform_steps(&[SetSyncInterval(1, 0), SetSyncInterval(2, 0)])?;
    synced.wait_ms(100);
    let sync_beat = synced.beat_now();
    let second_crash_beat = fail_power(&mut synced);
    claim(synced.nodes().map(|node| synced.log(node).len()).eq([2, 2, 1]), "only node 3 has lost it")?;
    synced.run_until("a new leader", |script| matches!(script.leaders()[..], [1 | 2]))?;
    synced.await_all_messages();
    claim(synced.log(3).starts_with(&[1, 1]), "node 3 has the entry again")?;
    let chapters = vec![
        Chapter::text().on_screen("receipts log").opening_beats(&[
            idle_beat.clone(),
            idle_beat.marking_nodes(ALL_NODES).noting(ALL_NODES, Fact::SyncInterval),
        ]),
        Chapter::choices_from_text()
            .on_screen("receipts log machine")
            .opening_beats(&[applied_beat.marking_nodes_at_index(ALL_NODES, 2), applied_beat.clone()])
            .answer_beats(&[
                crash_beat.marking_nodes(ALL_NODES),
                restart_beat.marking_nodes_at_index(ALL_NODES, 2),
                restart_beat.marking_client(1),
            ]),
        Chapter::choices_from_text()
            .in_run(1)
            .on_screen("receipts log")
            .opening_beats(&[applied_beat.marking_nodes_at_index(ALL_NODES, 2)])
            .answer_beats(&[
                sync_beat.marking_nodes_at_index(&[1, 2], 2),
                second_crash_beat.marking_nodes_at_index(&[3], 2),
                synced.beat_now().marking_nodes_at_index(ALL_NODES, 2).showing(one(Message::Entries).to(3)),
            ])
            .use_as_thumbnail(),
        Chapter::text().on_screen("receipts log").opening_beats(&[restart_beat]),
    ];
    PlayedLesson::expect_safe(&[&script, &synced], chapters)
}
