//! The [script](crate::lessons) of the lesson “How does a leader repair a follower’s log?”
//!
//! The leader lowers nextIndex until a follower's log matches (§5.3). The three runs backtrack one entry at a time, a
//! term at a time, and further than necessary.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::{Backtracking, ClassicMessage, Note};

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(7);

/// The logs of the leader and the follower, as the term of each entry.
pub const LEADER: &[u32] = &[4, 6, 6, 6];
pub const FOLLOWER: &[u32] = &[4, 5, 5];

/// Node 1 has just been elected. Node 3 has the same log, and node 2 has a conflicting one.
fn elected(seed: u64, leader: &[u32], follower: &[u32], backtracking: Backtracking) -> Result<Script, String> {
    let starts = [leader, follower, leader].map(|log| initial_state(log, 6, 1)).to_vec();
    let mut run =
        Script::new(3, seed, Timeouts::Forced).starting_from(starts).configure(|raft| raft.backtracking = backtracking);
    run.number_entries();
    run.force_timeout(1);
    run.until("node 1's election", |run| run.leaders() == [1])?;
    claim(run.indexes(1, 2) == Some((5, 0)), "nextIndex starts at 5")?;
    Ok(run)
}

/// Node 2 rejects the request in flight, and the leader lowers nextIndex to `next`. Returns both decisions.
fn rejection(run: &mut Script, next: u64) -> Result<[Beat; 2], String> {
    let start = run.bookmark_position();
    run.await_delivery(1, 2)?;
    run.await_delivery(2, 1)?;
    claim(run.indexes(1, 2) == Some((next, 0)), "nextIndex is lowered and matchIndex stays 0")?;
    Ok([
        run.decided(start, 2, RejectRequest, RuleName::Consistency)?,
        run.decided(start, 1, Backtrack, RuleName::NextIndex)?,
    ])
}

/// Node 2 accepts the request in flight, and replaces its conflicting entries.
fn repair(run: &mut Script) -> Result<Beat, String> {
    let start = run.bookmark_position();
    run.await_delivery(1, 2)?;
    claim(run.log(2) == run.log(1), "the request repairs the log")?;
    run.decided(start, 2, Truncate, RuleName::Conflict)
}

/// The leader learns that the logs match.
fn acknowledgement(run: &mut Script) -> Result<Beat, String> {
    run.await_delivery(2, 1)?;
    claim(run.indexes(1, 2) == Some((5, 4)), "matchIndex is 4 and nextIndex is 5")?;
    Ok(Beat { position: run.bookmark_position(), ..Beat::default() }.framing(&[1, 2], 4))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut slow = elected(seed, LEADER, FOLLOWER, Backtracking::OneByOne)?;
    let won = slow.decided(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let [missing, first_retry] = rejection(&mut slow, 4)?;
    let [conflict, second_retry] = rejection(&mut slow, 3)?;
    let [next_conflict, third_retry] = rejection(&mut slow, 2)?;
    let (repaired, confirmed) = (repair(&mut slow)?, acknowledgement(&mut slow)?);
    let mut chapters = vec![
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 1, term: 6 }])
            .refers_to("entry-4 nextIndex matchIndex")
            .opening(&[won.framing(&[1, 2, 3], 1), won.marking(&[]), won.marking(&[1, 2]), won.marking(&[2])])
            .answer(&[won.framing(&[1], 4), missing]),
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 1, term: 6 }])
            .refers_to("entry-2 entry-3 nextIndex matchIndex")
            .opening(&[first_retry, conflict, second_retry.framing(&[1, 2], 2)])
            .answer(&[next_conflict]),
        Chapter::text().refers_to("entry-1 nextIndex matchIndex").opening(&[
            third_retry.framing(&[1, 2], 1),
            repaired.stopping(),
            confirmed,
        ]),
    ];

    let mut fast = elected(seed, LEADER, FOLLOWER, Backtracking::TermHint)?;
    let won = fast.decided(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let [missing, _] = rejection(&mut fast, 4)?;
    let [conflict, skip] = rejection(&mut fast, 2)?;
    let answer = [missing, conflict, skip.stopping(), repair(&mut fast)?];
    chapters.push(
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 1, term: 6 }])
            .in_run(1)
            .refers_to("log nextIndex matchIndex")
            .opening(&[won.marking(&[1, 2]), won.marking(&[2])])
            .answer(&answer),
    );

    // Skipping all of term 5 overshoots here, because the logs share two entries of that term.
    let mut low = elected(seed, &[4, 5, 5, 6], &[4, 5, 5, 5], Backtracking::TermHint)?;
    let [conflict, skip] = rejection(&mut low, 2)?;
    let resends = matches!(low.message(1, 2),
        Some(ClassicMessage::AppendEntries { records: Some(records), .. }) if records.entries().len() == 3);
    claim(resends, "the leader sends three entries")?;
    let repaired = repair(&mut low)?;
    claim(low.has_noted(Note::Overwrote { from: 4, cut: 1, count: 1 }), "only index 4 is replaced")?;
    let confirmed = acknowledgement(&mut low)?;
    chapters.push(
        Chapter::choices(&[4, 7].map(|count| Condition::Entries { node: 2, count }))
            .in_run(2)
            .refers_to("entry-4 nextIndex matchIndex")
            .opening(&[conflict, skip.clone(), skip.marking(&[1, 2])])
            .answer(&[repaired])
            .exercise(challenge::conflicting_entries),
    );
    chapters.push(
        Chapter::text().in_run(2).refers_to("log nextIndex matchIndex").opening(&[confirmed.marking(&[2]), confirmed]),
    );

    Played::safe(&[&slow, &fast, &low], chapters)
}
