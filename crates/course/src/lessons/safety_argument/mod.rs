//! The [script](crate::lessons) of the lesson “Why can no attack work?”
//!
//! It presents the argument for Leader Completeness (§5.4.3) as a series of attacks: attempts to elect a leader that
//! lacks a committed entry. A chapter prepares an attack, and the student tries it in an exercise.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. [`Chapter::on_screen()`] lists what the page must
//! show: `entry-2` is log index 2; `<held` is the held message before the answer; `machine` is the state machines;
//! `without-refuse_old_term` is a link to what breaks without that rule.

mod challenge;

use crate::prelude::*;
use crate::steps::Step::{DropMessage, WaitMs, Write};
use challenge::Attack;
use raftwerk::lesson::majorities::{self, Group};
use raftwerk::sim::FlightName;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Rules, play, challenge::spec).minutes(12);

/// The run at the start of an attack's exercise.
fn prepared(attack: &Attack, seed: u64) -> Result<Script, String> {
    let mut script = attack.script(seed);
    script.perform_steps(attack.setup())?;
    Ok(script)
}

/// The leader's first heartbeat to node 3 is still in flight when x = 7 is committed.
fn with_delayed_heartbeat(seed: u64) -> Result<(Script, FlightName), String> {
    let mut script = challenge::SAME_TERM.script(seed).configure(|raft| raft.off.set_pipelining(false));
    script.assign_entry_values();
    script.force_timeout(1);
    script.run_until("node 1's election", |script| script.leaders() == [1])?;
    let heartbeat = script.hold(1, 3)?;
    script.await_all_messages();
    // Node 1 appends x = 7, and its requests to nodes 4 and 5 are lost.
    script.perform_steps(&[
        Write(1, majorities::VALUE),
        WaitMs(1),
        DropMessage(1, 4),
        DropMessage(1, 5),
        WaitMs(1_000),
    ])?;
    Ok((script, heartbeat))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // The student first selects the majority that stores x = 7, and then the one that votes. The page replaces this run
    // with one built from those choices.
    let choosing = Script { session: majorities::cluster(seed).ok_or("the cluster is invalid")? };
    let start = choosing.session.position();
    let mut chapters = vec![
        Chapter::pick_majority(Group::Holders).on_screen("log").at(start),
        Chapter::pick_majority(Group::Voters).on_screen("log").at(start),
    ];

    // Node 3 votes for node 5 before the entry reaches it.
    let early = prepared(&challenge::EARLY_VOTE, seed)?;
    let written = early.decision_after(RUN_START, 2, Append, RuleName::Consistency)?;
    let vote = early.decision_after(written.position, 3, GrantVote, RuleName::UpToDate)?;
    let ready = early.beat_now();
    claim(early.leaders() == [1, 5] && early.log(3) == [1], "node 5 has won without the entry")?;
    chapters.push(
        Chapter::text()
            .in_run(1)
            .on_screen("entry-2 held without-refuse_old_term")
            .opening_beats(&[written.marking(&[3]), vote.pausing(), ready.marking_entry(&[1, 2], 2)])
            .exercise(challenge::early_vote),
    );

    // Node 3 stores the entry, and the student tries to make it forget that in a crash.
    let crashed = prepared(&challenge::CRASH, seed)?;
    let commit = crashed.decision_after(RUN_START, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::text()
            .in_run(2)
            .on_screen("entry-2 without-entries_on_disk")
            .opening_beats(&[commit.clone(), commit.marking_entry(&[3], 2), crashed.beat_now().marking(&[3])])
            .exercise(challenge::crash),
    );

    // An old heartbeat reaches node 3. The question is whether node 3 keeps the entry.
    let (mut delayed, heartbeat) = with_delayed_heartbeat(seed)?;
    let waiting = delayed.beat_now();
    claim(delayed.commit_index(1) == 2 && delayed.log(3) == [1, 2], "x = 7 is committed with node 3")?;
    delayed.release(heartbeat);
    delayed.await_delivery(1, 3)?;
    claim(delayed.session.sim().flights().any(|(key, _)| key.from == id(3)), "node 3 responds to the old request")?;
    let opening = [waiting.marking_entry(&[3], 2), waiting.marking(&[1, 3])];
    chapters.push(
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 1, term: 2 }])
            .in_run(3)
            .on_screen("entry-2 <held without-cut_at_conflict")
            .opening_beats(&opening)
            .answer_beats(&[delayed.beat_now().marking_entry(&[3], 2)]),
    );

    let longer = prepared(&challenge::LONGER_LOG, seed)?;
    let ready = longer.beat_now();
    claim(longer.log(5) == [1, 1, 1, 1] && longer.commit_index(1) == 2, "node 5 has a longer log of an earlier term")?;
    chapters.push(
        Chapter::text()
            .in_run(4)
            .on_screen("entry-2 entry-4 without-compare_logs")
            .opening_beats(&[ready.marking_entry(&[3], 2), ready.marking(&[5]), ready.marking_entry(&[5], 4)])
            .exercise(challenge::longer_log)
            .use_as_thumbnail(),
    );

    let same_term = prepared(&challenge::SAME_TERM, seed)?;
    let ready = same_term.beat_now();
    claim(
        same_term.log(5) == [1] && same_term.next_and_match_index(1, 5) == Some((3, 1)),
        "the leader would skip index 2",
    )?;
    chapters.push(
        Chapter::text()
            .in_run(5)
            .on_screen("entry-2 without-check_prev")
            .opening_beats(&[ready.marking_entry(&[3], 2), ready.marking(&[1]), ready.marking_entry(&[5], 2)])
            .exercise(challenge::same_term),
    );

    let mut later = prepared(&challenge::LATER_TERM, seed)?;
    let ready = later.beat_now();
    chapters.push(
        Chapter::text()
            .in_run(6)
            .on_screen("entry-2 without-check_prev")
            .opening_beats(&[ready.marking(&[5]), ready.marking(&[]), ready.marking(&[1])])
            .exercise(challenge::later_term),
    );
    // For the conclusion, node 3 is elected and writes x = 8.
    later.force_timeout(3);
    later.await_all_messages();
    later.write(3, 8);
    later.await_all_messages();
    later.await_heartbeat_round();
    let end = later.beat_now();
    claim((2..=5).all(|node| later.value_of_x(node) == Some(8)), "the state machines agree")?;
    claim((2..=5).all(|node| later.log(node) == [1, 2, 3]), "every running node has x = 7")?;
    chapters.push(Chapter::text().in_run(6).on_screen("entry-1 entry-2 machine without-count_own_term").opening_beats(
        &[
            end.marking_entry(&[2, 3, 4, 5], 2),
            end.marking(&[]).pausing(),
            end.marking_entry(&[2, 3, 4, 5], 1),
            end.marking(&[]),
            end.marking(&[2, 3, 4, 5]),
        ],
    ));

    // `in_run` above refers to these scripts by their index.
    PlayedLesson::expect_safe(&[&choosing, &early, &crashed, &delayed, &longer, &same_term, &later], chapters)
}
