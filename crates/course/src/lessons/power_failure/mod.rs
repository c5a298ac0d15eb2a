//! The [script](crate::lessons) of the lesson “How can a power failure lose acknowledged writes?”
//!
//! The nodes acknowledge an entry before they sync it to disk. All of them then lose power together, and restart
//! without it.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

const ALL_NODES: &[u8] = &[1, 2, 3];

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::after_setup(production_raft(|_| ()), seed, challenge::RARE_SYNCS)?;
    let idle_beat = script.beat_now();
    script.idle_briefly();
    script.write(1, 7);
    script.wait_ms(1_200);
    let applied_beat = script.beat_now();
    claim(script.nodes().all(|node| script.value_of_x(node) == Some(7)), "every node has applied x = 7")?;
    script.nodes().for_each(|node| script.crash(node));
    let crash_beat = script.beat_now().marking_nodes(ALL_NODES);
    script.wait_ms(300);
    script.nodes().for_each(|node| script.restart(node));
    let restart_beat = script.beat_now();
    claim(script.nodes().all(|node| script.log(node).len() == 1), "every node has lost it")?;
    // Two wrong explanations. Neither condition holds, which makes the text's third choice the correct one.
    let (one_replica, two_leaders) = (Condition::Copies { offset: 1, count: 1 }, Condition::Leaders(2));
    let chapters = vec![
        Chapter::text().on_screen("log").opening_beats(&[idle_beat.clone(), idle_beat.marking_nodes(ALL_NODES)]),
        // The student predicts whether any node still has x = 7 after the restart.
        Chapter::yes_if(Condition::Value { node: ANY_NODE, x: 7 })
            .on_screen("log machine")
            .opening_beats(&[applied_beat.marking_nodes_at_index(ALL_NODES, 2), applied_beat.clone()])
            .answer_beats(&[crash_beat, restart_beat.marking_nodes_at_index(ALL_NODES, 2)]),
        // Choices: "too few replicas", "two leaders", and otherwise "no sync".
        Chapter::choices(&[one_replica, two_leaders])
            .on_screen("log")
            .opening_beats(&[applied_beat.marking_nodes(ALL_NODES)])
            .answer_beats(&[applied_beat.marking_nodes_at_index(ALL_NODES, 2)])
            .use_as_thumbnail(),
        Chapter::text().on_screen("log").opening_beats(&[restart_beat.marking_nodes(ALL_NODES)]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
