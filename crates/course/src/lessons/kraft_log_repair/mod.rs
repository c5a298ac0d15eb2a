//! The [script](crate::lessons) of the lesson “Where does KRaft truncate a diverged log?”
//!
//! The leader answers a Fetch with the epoch at which the logs diverge (KIP-595). The first run reuses the logs from
//! the lesson on Raft's log repair, and repairs them in one round trip. The logs of the second run need two.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use super::log_repair::{FOLLOWER_LOG, LEADER_LOG};
use crate::prelude::*;
use raftwerk::raft::ProtocolSettings;
use raftwerk::raft::kraft::KRaftSettings;
use raftwerk::scenario::{Run, Start};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(6);

/// Node 1 has just been elected in epoch 7, because it starts as a candidate. Node 2 follows it, and its
/// first Fetch as a follower is in flight.
fn script_after_election(seed: u64, logs: [&[u32]; 3]) -> Result<Script, String> {
    let mut run = Run::new(ProtocolSettings::KRaft(KRaftSettings::default()), 3, seed);
    run.starts = logs.map(|log| Start { log: log.to_vec(), epoch: 7, ..Start::default() }).into();
    run.starts[0].voted = Some(id(1));
    let mut script = Script::from_run(run);
    script.assign_entry_values();
    script.run_until("node 1's election", |script| script.leaders() == [1])?;
    // An unattached node fetches too, but abandons that request when it learns of the leader. Those requests are
    // dropped, so that the lesson shows only the Fetch that matters.
    while script.role(2) != Some(RoleKind::Follower) {
        for node in [2, 3] {
            if script.role(node) != Some(RoleKind::Follower) {
                script.drop_messages(node, &[1]);
            }
        }
        claim(script.session.step(), "BeginQuorumEpoch arrives")?;
    }
    Ok(script)
}

/// Runs through one Fetch that reveals a diverging log. Returns the leader's rejection, and node 2's truncation to
/// `truncated_length` entries.
fn round_trip(script: &mut Script, truncated_length: usize) -> Result<[Beat; 2], String> {
    let (start_position, old_length) = (script.session.position(), script.log(2).len());
    script.run_until("the truncation", |script| script.log(2).len() != old_length)?;
    claim(script.log(2).len() == truncated_length, "the log is truncated where the epoch ends")?;
    let divergence_beat = script.decision_after(start_position, 1, RejectRequest, RuleName::Consistency)?;
    claim(
        divergence_beat == script.last_decision_after(start_position, 1, RejectRequest, RuleName::Consistency)?,
        "one response causes it",
    )?;
    Ok([divergence_beat, script.decision_after(start_position, 2, Truncate, RuleName::Truncate)?])
}

/// Runs until node 2, whose log has been truncated to one record, appends the rest of the leader's log.
fn catch_up(script: &mut Script) -> Result<Beat, String> {
    let start_position = script.session.position();
    script.run_until("the next response", |script| script.log(2).len() != 1)?;
    claim(script.log(2) == script.log(1), "one more Fetch brings all records")?;
    script.decision_after(start_position, 2, Append, RuleName::Append)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut one_trip_script = script_after_election(seed, [LEADER_LOG, FOLLOWER_LOG, LEADER_LOG])?;
    let win_beat = one_trip_script.beat_now();
    let [divergence_beat, truncation_beat] = round_trip(&mut one_trip_script, 1)?;
    let opening_beats = [
        win_beat.marking_nodes(&[1, 2]),
        win_beat.marking_nodes(&[]),
        win_beat
            .marking_nodes_at_index(&[2], 3)
            .showing(one(Message::Fetch).from(2).to(1).with(Field::FetchOffset).with(Field::LastFetchedEpoch)),
    ];
    let mut chapters = vec![
        // Will node 2 keep one record, or two?
        // Choices: "one" or "two" entries.
        Chapter::choices(&[Condition::Entries { node: 2, count: 1 }, Condition::Entries { node: 2, count: 2 }])
            .on_screen("entry-1 entry-2")
            .opening_beats(&opening_beats)
            .answer_beats(&[
                Beat { offset: Some(0), ..divergence_beat }
                    .with_playback_pause()
                    .showing(one(Message::Rejection).from(1).to(2)),
                truncation_beat.showing(one(Message::Rejection).from(1).to(2)),
            ]),
        Chapter::text().on_screen("entry-1").opening_beats(&[
            truncation_beat
                .marking_nodes_at_index(&[1, 2], 1)
                .showing(one(Message::Fetch).from(2).to(1).with(Field::FetchOffset).with(Field::LastFetchedEpoch)),
            catch_up(&mut one_trip_script)?.showing(one(Message::Entries).from(1).to(2)),
        ]),
    ];

    // Each log is given as the epochs of its records.
    let mut two_trip_script = script_after_election(seed, [&[1, 2, 4, 4], &[1, 3, 3, 5], &[1, 2, 4, 4]])?;
    let win_beat = two_trip_script.beat_now();
    let [divergence_beat, truncation_beat] = round_trip(&mut two_trip_script, 3)?;
    chapters.push(
        Chapter::yes_if(Condition::Entries { node: 2, count: 1 })
            .in_run(1)
            .on_screen("entry-1 entry-3")
            .opening_beats(&[win_beat.marking_nodes(&[1, 2])])
            .answer_beats(&[
                divergence_beat.with_playback_pause().showing(one(Message::Rejection).from(1).to(2)),
                truncation_beat.showing(one(Message::Rejection).from(1).to(2)),
            ]),
    );
    let [divergence_beat, truncation_beat] = round_trip(&mut two_trip_script, 1)?;
    chapters.push(Chapter::text().in_run(1).on_screen("entry-1").opening_beats(&[
        Beat { offset: Some(1), ..divergence_beat }.showing(one(Message::Rejection).from(1).to(2)),
        truncation_beat.showing(one(Message::Rejection).from(1).to(2)),
    ]));
    PlayedLesson::expect_safe(&[&one_trip_script, &two_trip_script], chapters)
}
