//! The [script](crate::lessons) of the lesson “Why does a follower never catch up?”
//!
//! The leader compacts its log faster than it can send a snapshot (§7). When node 3 has installed one, the entries
//! after it are gone, so it needs another.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // The nodes take a snapshot every four entries, and keep only one of those entries in the log.
    let mut script = Script::after_setup(challenge::compacting_cluster(4, 1), seed, challenge::LAGGING_FOLLOWER)?;
    let restart_beat = script.beat_now();
    let is_sending_snapshot =
        |script: &Script| matches!(script.last_message_in_flight(1, 3), Some(ClassicMessage::InstallSnapshot { .. }));
    script.run_until("InstallSnapshot", is_sending_snapshot)?;
    let send_beat = script.beat_now().marking_nodes(&[3]);
    script.run_until("an installed snapshot", |script| script.last_applied(3) > 1)?;
    let install_beat = script.decision_after(send_beat.position, 3, InstallSnapshot, RuleName::InstallSnapshot)?;
    let needed_index = script.last_applied(3) + 1;
    script.run_until("another InstallSnapshot", is_sending_snapshot)?;
    let resend_beat = script.beat_now();
    claim(script.leaders() == [1] && script.last_applied(3) + 4 < script.commit_index(1), "node 3 is still behind")?;
    // Two wrong explanations. Neither condition holds, which makes the text's third choice the correct one.
    let (lost_messages, new_leader) = (Condition::NoMajority, term_at_least(ANY_NODE, 2));
    let chapters = vec![
        Chapter::text()
            .on_screen("snapshot log")
            .opening_beats(&[restart_beat.clone(), restart_beat.marking_nodes(&[3])]),
        // Will node 3 be up to date, with offset 24 committed? That lies beyond its snapshot, so the answer is no.
        Chapter::yes_if(committed_offset(3, 24))
            .on_screen("snapshot log")
            .opening_beats(&[send_beat])
            .answer_beats(&[install_beat.with_playback_pause(), resend_beat.marking_nodes(&[1])]),
        // Choices: "lost messages", "a new leader", and otherwise "compaction".
        Chapter::choices(&[lost_messages, new_leader])
            .on_screen("snapshot log")
            .opening_beats(&[install_beat.marking_nodes(&[3])])
            .answer_beats(&[resend_beat.marking_nodes_at_index(&[1, 3], needed_index)])
            .use_as_thumbnail(),
        Chapter::text().on_screen("snapshot log").opening_beats(&[resend_beat.marking_nodes(&[1])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
