//! The [script](crate::lessons) of the lesson “How does a leader repair a follower’s log?”
//!
//! The leader lowers nextIndex until a follower's log matches (§5.3). The three runs backtrack one entry at a time, a
//! term at a time, and further than necessary.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{AppendEntries, Backtracking, ClassicMessage, Note};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(7);

/// The logs of the leader and the follower, as the term of each entry.
pub const LEADER_LOG: &[u32] = &[4, 6, 6, 6];
pub const FOLLOWER_LOG: &[u32] = &[4, 5, 5];

/// Node 1 has just been elected with `leader_log`, which node 3 shares. Node 2 has the conflicting `follower_log`.
/// All started in term 6, with index 1 committed.
fn elect_node_1(
    seed: u64,
    leader_log: &[u32],
    follower_log: &[u32],
    backtracking: Backtracking,
) -> Result<Script, String> {
    let initial_states = [leader_log, follower_log, leader_log].map(|log| initial_state(log, 6, 1)).to_vec();
    let mut script = Script::new(3, seed, Timeouts::Forced)
        .starting_from(initial_states)
        .configure(|raft| raft.backtracking = backtracking);
    script.assign_entry_values();
    script.force_timeout(1);
    script.run_until("node 1's election", |script| script.leaders() == [1])?;
    claim(script.next_and_match_index(1, 2) == Some((5, 0)), "nextIndex starts at 5")?;
    Ok(script)
}

/// Node 2 rejects the request in flight, and the leader lowers nextIndex to `next_index`. Returns both decisions.
fn await_rejection(script: &mut Script, next_index: u64) -> Result<[Beat; 2], String> {
    let start = script.bookmark_position();
    script.await_delivery(1, 2)?;
    script.await_delivery(2, 1)?;
    claim(script.next_and_match_index(1, 2) == Some((next_index, 0)), "nextIndex is lowered and matchIndex stays 0")?;
    Ok([
        script.decision_after(start, 2, RejectRequest, RuleName::Consistency)?,
        script.decision_after(start, 1, Backtrack, RuleName::NextIndex)?,
    ])
}

/// Node 2 accepts the request in flight, and replaces its conflicting entries.
fn await_repair(script: &mut Script) -> Result<Beat, String> {
    let start = script.bookmark_position();
    script.await_delivery(1, 2)?;
    claim(script.log(2) == script.log(1), "the request repairs the log")?;
    script.decision_after(start, 2, Truncate, RuleName::Conflict)
}

/// The leader learns that the logs match.
fn await_acknowledgement(script: &mut Script) -> Result<Beat, String> {
    script.await_delivery(2, 1)?;
    claim(script.next_and_match_index(1, 2) == Some((5, 4)), "matchIndex is 4 and nextIndex is 5")?;
    Ok(Beat { position: script.bookmark_position(), ..Beat::default() }.marking_nodes_at_index(&[1, 2], 4))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut by_entry_run = elect_node_1(seed, LEADER_LOG, FOLLOWER_LOG, Backtracking::OneByOne)?;
    let election_win = by_entry_run.decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let [missing_entry_rejection, first_retry] = await_rejection(&mut by_entry_run, 4)?;
    let [conflict_rejection, second_retry] = await_rejection(&mut by_entry_run, 3)?;
    let [second_conflict_rejection, third_retry] = await_rejection(&mut by_entry_run, 2)?;
    let (repair, acknowledgement) = (await_repair(&mut by_entry_run)?, await_acknowledgement(&mut by_entry_run)?);
    claim(by_entry_run.commit_index(1) == 1, "the copied entries stay uncommitted")?;
    let mut chapters = vec![
        Chapter::yes_if(Condition::EntryTerm { node: 2, offset: 1, term: 6 })
            .on_screen("entry-4 nextIndex matchIndex")
            .opening_beats(&[
                election_win.marking_nodes_at_index(&[1, 3], 4),
                election_win.marking_nodes_at_index(&[1, 2, 3], 1),
                election_win.marking_nodes(&[1, 2]),
                election_win.marking_nodes(&[2]),
            ])
            .answer_beats(&[
                election_win
                    .marking_nodes_at_index(&[1], 4)
                    .showing(one(Message::Heartbeat).from(1).to(2).with(Field::PreviousEntry)),
                missing_entry_rejection.showing(one(Message::Rejection).from(2).to(1)),
            ]),
        Chapter::yes_if(Condition::EntryTerm { node: 2, offset: 1, term: 6 })
            .on_screen("entry-2 entry-3 nextIndex matchIndex")
            .opening_beats(&[
                first_retry.showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
                conflict_rejection.showing(one(Message::Rejection).from(2).to(1)),
                second_retry
                    .marking_nodes_at_index(&[1, 2], 2)
                    .showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
            ])
            .answer_beats(&[second_conflict_rejection.showing(one(Message::Rejection).from(2).to(1))]),
        Chapter::text().on_screen("entry-1 nextIndex matchIndex").opening_beats(&[
            third_retry
                .marking_nodes_at_index(&[1, 2], 1)
                .showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
            repair.with_playback_pause().showing(one(Message::Entries).from(1).to(2)),
            acknowledgement.showing(one(Message::Acknowledgement).from(2).to(1).with(Field::MatchIndex)),
            acknowledgement.marking_nodes_at_index(&[1, 2, 3], 4),
        ]),
    ];

    let mut by_term_run = elect_node_1(seed, LEADER_LOG, FOLLOWER_LOG, Backtracking::TermHint)?;
    let election_win = by_term_run.decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let [missing_entry_rejection, _] = await_rejection(&mut by_term_run, 4)?;
    let [conflict_rejection, term_skip] = await_rejection(&mut by_term_run, 2)?;
    let answer_beats = [
        missing_entry_rejection.showing(one(Message::Rejection).from(2).to(1).with(Field::Hint)),
        conflict_rejection.showing(one(Message::Rejection).from(2).to(1).with(Field::Hint)),
        term_skip.with_playback_pause().showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
        await_repair(&mut by_term_run)?.showing(one(Message::Entries).from(1).to(2).with(Field::PreviousEntry)),
    ];
    chapters.push(
        Chapter::yes_if(Condition::EntryTerm { node: 2, offset: 1, term: 6 })
            .in_run(1)
            .on_screen("log nextIndex matchIndex")
            .opening_beats(&[election_win.marking_nodes(&[1, 2]), election_win.marking_nodes(&[2])])
            .answer_beats(&answer_beats),
    );

    // Skipping all of term 5 overshoots here, because the logs share two entries of that term.
    let mut overshooting_run = elect_node_1(seed, &[4, 5, 5, 6], &[4, 5, 5, 5], Backtracking::TermHint)?;
    let [conflict_rejection, term_skip] = await_rejection(&mut overshooting_run, 2)?;
    let sends_three_entries = matches!(overshooting_run.last_message_in_flight(1, 2),
        Some(ClassicMessage::AppendEntries(AppendEntries { entries: Some(records), .. })) if records.entries().len() == 3);
    claim(sends_three_entries, "the leader sends three entries")?;
    let repair = await_repair(&mut overshooting_run)?;
    claim(overshooting_run.has_noted(Note::Overwrote { from: 4, cut: 1, count: 1 }), "only index 4 is replaced")?;
    let acknowledgement = await_acknowledgement(&mut overshooting_run)?;
    chapters.push(
        // Does node 2 end with four entries, or with seven because it appends all three that were sent?
        // Choices: "four" or "seven" entries.
        Chapter::choices(&[4, 7].map(|count| Condition::Entries { node: 2, count }))
            .in_run(2)
            .on_screen("entry-4 nextIndex matchIndex")
            .opening_beats(&[
                conflict_rejection,
                term_skip.clone(),
                term_skip.marking_nodes_at_index(&[2], 3).showing(one(Message::Entries).from(1).to(2)),
            ])
            .answer_beats(&[repair.showing(one(Message::Entries).from(1).to(2))])
            .exercise(challenge::conflicting_entries),
    );
    chapters.push(
        Chapter::text()
            .in_run(2)
            .on_screen("log nextIndex matchIndex")
            .opening_beats(&[acknowledgement.marking_nodes(&[2]), acknowledgement]),
    );

    PlayedLesson::expect_safe(&[&by_entry_run, &by_term_run, &overshooting_run], chapters)
}
