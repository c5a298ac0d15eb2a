//! The [script](crate::lessons) of the lesson “Is it safe to restore one node from a backup?”
//!
//! Node 2 restarts from a backup, and so forgets an entry that it has acknowledged. A leader without that committed
//! entry is then elected.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::production_raft;
use crate::prelude::*;
use raftwerk::sim::Command;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script =
        Script::after_setup(production_raft(|raft| raft.rules.pre_vote = true), seed, challenge::OLD_BACKUP_SETUP)?;
    let commit_beat = script.beat_now();
    // The introduction shows the healthy cluster, so that the isolated node 3 is not taken for the restored one.
    let partition = script.session.commands().iter().find(|action| matches!(action.command, Command::Partition { .. }));
    let healthy_beat = Beat { position: partition.ok_or("the setup isolates node 3")?.step, ..Beat::default() };
    script.idle_briefly();
    claim(
        script.commit_index(1) == 2 && script.log(2).len() == 2 && script.log(3).len() == 1,
        "nodes 1 and 2 commit x = 7",
    )?;
    let (partition_steps, restore_steps) = challenge::RESTORE_STEPS.split_at(1);
    script.perform_steps(partition_steps)?;
    let partition_beat = script.beat_now();
    script.perform_steps(restore_steps)?;
    let restore_beat = script.beat_now();
    script.run_until("an election", |script| script.leaders().len() == 2)?;
    let vote_beat = script.last_decision_after(restore_beat.position, ANY_NODE, GrantVote, RuleName::UpToDate)?;
    let win_beat = script.beat_now();
    let chapters = vec![
        Chapter::text().on_screen("entry-2 partition").opening_beats(&[
            healthy_beat.clone(),
            healthy_beat,
            commit_beat.marking_nodes_at_index(&[1, 2], 2),
        ]),
        Chapter::choices_from_text()
            .on_screen("log")
            .opening_beats(&[
                partition_beat.marking_nodes(&[1]),
                restore_beat.marking_nodes(&[2]).showing(Movement::Events),
            ])
            .answer_beats(&[
                vote_beat.with_playback_pause().showing(one(Message::GrantedVote)),
                win_beat.marking_nodes_at_index(&script.leaders(), 2),
            ]),
        Chapter::choices_from_text()
            .on_screen("log")
            .opening_beats(&[
                commit_beat.marking_nodes_at_index(&[1, 2], 2),
                restore_beat.marking_nodes_at_index(&[2], 2).showing(Movement::Events),
            ])
            .answer_beats(&[win_beat.marking_nodes(&[2]), win_beat.marking_nodes(&[2])])
            .use_as_thumbnail(),
        Chapter::text().on_screen("log").opening_beats(&[win_beat]),
    ];
    PlayedLesson::expect_violation(&[&script], chapters)
}
