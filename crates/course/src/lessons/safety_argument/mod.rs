//! The [script](crate::lessons) of the lesson “Why can no attack work?”
//!
//! It presents the argument for Leader Completeness (§5.4.3) as a series of attacks: attempts to elect a leader that
//! lacks a committed entry. A chapter prepares an attack, and the student tries it in an exercise.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use crate::steps::Step::{DropMessage, WaitMs, Write};
use challenge::Attack;
use raftwerk::internal::lesson::majorities::{self, Group};
use raftwerk::sim::FlightName;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Rules, play, challenge::spec).minutes(12);

/// The run at the start of an attack's exercise.
fn prepare_attack(attack: &Attack, seed: u64) -> Result<Script, String> {
    let mut script = attack.script(seed);
    script.perform_steps(attack.setup())?;
    Ok(script)
}

/// The leader's first heartbeat to node 3 is still in flight when x = 7 is committed.
fn with_delayed_heartbeat(seed: u64) -> Result<(Script, FlightName), String> {
    let mut script = challenge::SAME_TERM.script(seed).configure(|raft| raft.options.set_pipelining(false));
    script.assign_entry_values();
    script.force_timeout(1);
    script.run_until("node 1's election", |script| script.leaders() == [1])?;
    let heartbeat = script.hold(1, 3)?;
    script.await_all_messages();
    // Node 1 appends x = 7, and its requests to nodes 4 and 5 are lost.
    script.perform_steps(&[
        Write(1, majorities::ENTRY_VALUE),
        WaitMs(1),
        DropMessage(1, 4),
        DropMessage(1, 5),
        WaitMs(1_000),
    ])?;
    Ok((script, heartbeat))
}

/// The run and the beats of the conclusion: x = 8 outlives its leader's term, and commits with an entry of the next.
fn commit_indirectly(seed: u64) -> Result<(Script, [Beat; 6]), String> {
    const SURVIVORS: &[u8] = &[1, 2, 4, 5];

    // Unlike the attacks, this run needs heartbeats, which tell the followers what is committed.
    let mut script = challenge::SAME_TERM.script(seed).configure(|raft| raft.heartbeat_ms = 2_000);
    script.assign_entry_values();
    script.perform_steps(challenge::SAME_TERM.setup())?;
    script.await_heartbeat_round();
    script.force_timeout(3);
    script.await_all_messages();
    claim(script.leaders() == [3] && script.value_of_x(3) == Some(7), "a later leader has x = 7")?;
    let elected_beat = script.beat_now().marking_nodes_at_index(&[3], 2);

    script.write(3, 8);
    script.drop_messages(3, &[1, 4, 5]);
    script.await_all_messages();
    script.crash(3);
    let crash_beat = script.beat_now().marking_nodes(&[3]).showing(Movement::Events);

    script.force_timeout(2);
    script.await_all_messages();
    claim(
        script.nodes().all(|node| script.log(node) == [1, 2, 3]) && script.commit_index(2) == 2,
        "every node has x = 8, but it is not committed",
    )?;
    let copied_beat = script.beat_now().marking_nodes(&[2]).showing(every(Message::Entries).from(2));

    script.write(2, 9);
    script.drop_messages(2, &[1]);
    script.await_all_messages();
    let commit_beat = script.decision_after(copied_beat.position, 2, Commit, RuleName::OwnTerm)?;
    script.await_heartbeat_round();
    claim(SURVIVORS.iter().all(|&node| script.value_of_x(node) == Some(9)), "the state machines agree")?;
    let safe_beat = script.beat_now().marking_nodes_at_index(SURVIVORS, 3);
    let applied_beat = script.beat_now().marking_nodes(SURVIVORS);
    Ok((script, [elected_beat, crash_beat, copied_beat, commit_beat.with_playback_pause(), safe_beat, applied_beat]))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // The student first selects the majority that stores x = 7, and then the one that votes. The page replaces this run
    // with one built from those choices.
    let majorities_script = Script { session: majorities::cluster(seed).ok_or("the cluster is invalid")? };
    let start_position = majorities_script.session.position();
    let mut chapters = vec![
        Chapter::pick_majority(Group::Holders).on_screen("log").at(start_position),
        Chapter::pick_majority(Group::Voters).on_screen("log").at(start_position),
    ];

    // Node 3 votes for node 5 before the entry reaches it.
    let early_vote_script = prepare_attack(&challenge::EARLY_VOTE, seed)?;
    let append_beat = early_vote_script.decision_after(RUN_START, 2, Append, RuleName::Consistency)?;
    let vote_beat = early_vote_script.decision_after(append_beat.position, 3, GrantVote, RuleName::UpToDate)?;
    let setup_beat = early_vote_script.beat_now();
    claim(
        early_vote_script.leaders() == [1, 5] && early_vote_script.log(3) == [1],
        "node 5 has won without the entry",
    )?;
    chapters.push(
        Chapter::text()
            .in_run(1)
            .on_screen("entry-2 held without-refuse_old_term")
            .opening_beats(&[
                append_beat.marking_nodes(&[3]),
                vote_beat.with_playback_pause().showing(one(Message::GrantedVote).from(3).to(5)),
                setup_beat.marking_nodes_at_index(&[1, 2], 2),
            ])
            .exercise(challenge::early_vote),
    );

    // Node 3 stores the entry, and the student tries to make it forget that in a crash.
    let crash_script = prepare_attack(&challenge::CRASH, seed)?;
    let commit_beat = crash_script.decision_after(RUN_START, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::text()
            .in_run(2)
            .on_screen("entry-2 without-entries_on_disk")
            .opening_beats(&[
                commit_beat.clone(),
                commit_beat.marking_nodes_at_index(&[3], 2),
                crash_script.beat_now().marking_nodes_at_index(&[1, 2, 3], 2),
            ])
            .exercise(challenge::crash),
    );

    // An old heartbeat reaches node 3. Node 3 accepts it and keeps the entry.
    let (mut heartbeat_script, heartbeat) = with_delayed_heartbeat(seed)?;
    let held_beat = heartbeat_script.beat_now();
    claim(
        heartbeat_script.commit_index(1) == 2 && heartbeat_script.log(3) == [1, 2],
        "x = 7 is committed with node 3",
    )?;
    heartbeat_script.release(heartbeat);
    heartbeat_script.await_delivery(1, 3)?;
    claim(
        heartbeat_script.session.sim().flights().any(|(key, _)| key.from == id(3)),
        "node 3 responds to the old request",
    )?;
    let opening_beats = [
        held_beat.marking_nodes_at_index(&[3], 2),
        held_beat.marking_nodes(&[1, 3]).showing(one(Message::Heartbeat).from(1).to(3).with(Field::PreviousEntry)),
    ];
    chapters.push(
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 1, term: 2 }])
            .in_run(3)
            .on_screen("entry-2 <held without-cut_at_conflict")
            .opening_beats(&opening_beats)
            .answer_beats(&[heartbeat_script
                .beat_now()
                .marking_nodes_at_index(&[3], 2)
                .showing(one(Message::Acknowledgement).from(3).to(1))]),
    );

    let longer_log_script = prepare_attack(&challenge::LONGER_LOG, seed)?;
    let setup_beat = longer_log_script.beat_now();
    claim(
        longer_log_script.log(5) == [1, 1, 1, 1] && longer_log_script.commit_index(1) == 2,
        "node 5 has a longer log of an earlier term",
    )?;
    chapters.push(
        Chapter::text()
            .in_run(4)
            .on_screen("entry-2 entry-4 without-compare_logs")
            .opening_beats(&[
                setup_beat.marking_nodes_at_index(&[3], 2),
                setup_beat.marking_nodes(&[5]),
                setup_beat.marking_nodes_at_index(&[5], 4),
            ])
            .exercise(challenge::longer_log)
            .use_as_thumbnail(),
    );

    let same_term_script = prepare_attack(&challenge::SAME_TERM, seed)?;
    let setup_beat = same_term_script.beat_now();
    claim(
        same_term_script.log(5) == [1] && same_term_script.next_and_match_index(1, 5) == Some((3, 1)),
        "the leader would skip index 2",
    )?;
    chapters.push(
        Chapter::text()
            .in_run(5)
            .on_screen("entry-2 without-check_prev")
            .opening_beats(&[
                setup_beat.marking_nodes_at_index(&[3], 2),
                setup_beat.marking_nodes(&[1]),
                setup_beat.marking_nodes_at_index(&[5], 2),
            ])
            .exercise(challenge::same_term),
    );

    let later_term_script = prepare_attack(&challenge::LATER_TERM, seed)?;
    let setup_beat = later_term_script.beat_now();
    chapters.push(
        Chapter::text()
            .in_run(6)
            .on_screen("entry-2 without-check_prev")
            .opening_beats(&[
                setup_beat.marking_nodes(&[5]),
                setup_beat.marking_nodes(&[]),
                setup_beat.marking_nodes(&[1]),
            ])
            .exercise(challenge::later_term),
    );

    let (conclusion_script, beats) = commit_indirectly(seed)?;
    chapters.push(
        Chapter::text().in_run(7).on_screen("entry-2 entry-3 machine without-count_own_term").opening_beats(&beats),
    );

    // `in_run` above refers to these scripts by their index.
    PlayedLesson::expect_safe(
        &[
            &majorities_script,
            &early_vote_script,
            &crash_script,
            &heartbeat_script,
            &longer_log_script,
            &same_term_script,
            &later_term_script,
            &conclusion_script,
        ],
        chapters,
    )
}
