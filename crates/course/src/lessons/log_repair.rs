//! Log repair with nextIndex, with and without fast backtracking (§5.3).

use crate::plan::{Plan, choices, other, tells, third, variant};
use crate::script::{Claim, Patience, Script, claim, start};
use raftwerk::lesson::{Chapter, Variant};
use raftwerk::raft::classic::{AppendOutcome, Backtracking, ClassicMessage, Note};
use raftwerk::session::Condition;
use raftwerk::sim::Command;

pub const PLAN: Plan = Plan { name: "log-repair", path: 0, minutes: 5, chapters, still: 0, seed: 1, play };

const LEADER: &[u32] = &[4, 6, 6, 6];
const FOLLOWER: &[u32] = &[4, 5, 5];

fn chapters() -> Vec<Chapter> {
    let repaired = [Condition::EntryTerm { node: 2, offset: 1, term: 6 }];
    let lengths = [4, 7].map(|count| Condition::Entries { node: 2, count });
    vec![
        choices(&repaired, &[1, 2]),
        choices(&repaired, &[1, 2]),
        tells(&[2]),
        other(choices(&repaired, &[1, 2])),
        third(choices(&lengths, &[2])),
        third(tells(&[1])),
    ]
}

/// Node 1 has just been elected. Node 3 has the same log, and node 2 has a conflicting one.
fn elected(seed: u64, leader: &[u32], follower: &[u32], backtracking: Backtracking) -> Result<Script, String> {
    let starts = [leader, follower, leader].map(|log| start(log, 6, 1)).to_vec();
    let mut run =
        Script::with(3, seed, Patience::Slow, false, starts).configure(|raft| raft.backtracking = backtracking);
    run.act(Command::NumberEntries);
    run.t(1);
    run.until("node 1's election", |run| run.leaders() == [1])?;
    claim(run.indexes(1, 2) == Some((5, 0)), "nextIndex starts at 5")?;
    Ok(run)
}

/// Node 2 rejects the request in flight, and the leader lowers nextIndex to `next`.
fn rejection(run: &mut Script, next: u64) -> Claim {
    let log = run.log(2);
    run.await_delivery(1, 2)?;
    let is_rejected =
        matches!(run.message(2, 1), Some(ClassicMessage::Appended { outcome: AppendOutcome::Refused { .. }, .. }));
    claim(is_rejected && run.log(2) == log, "node 2 rejects the request and keeps its log")?;
    run.await_delivery(2, 1)?;
    claim(run.indexes(1, 2) == Some((next, 0)), "nextIndex is lowered and matchIndex stays 0")
}

fn play(seed: u64) -> Result<Variant, String> {
    let mut slow = elected(seed, LEADER, FOLLOWER, Backtracking::OneByOne)?;
    let too_high = slow.here();
    rejection(&mut slow, 4)?;
    let first = slow.here();
    rejection(&mut slow, 3)?;
    let second = slow.here();
    rejection(&mut slow, 2)?;
    let third = slow.here();
    slow.await_delivery(1, 2)?;
    slow.await_delivery(2, 1)?;
    let repaired = slow.here();
    claim(slow.log(2) == LEADER && slow.indexes(1, 2) == Some((5, 4)), "the fourth request repairs the log")?;

    let mut fast = elected(seed, LEADER, FOLLOWER, Backtracking::TermHint)?;
    let again = fast.here();
    rejection(&mut fast, 4)?;
    rejection(&mut fast, 2)?;
    fast.await_delivery(1, 2)?;
    let skipped = fast.here();
    claim(fast.log(2) == LEADER, "the third request repairs the log")?;

    // Skipping all of term 5 overshoots here, because the logs share two entries of that term.
    let mut low = elected(seed, &[4, 5, 5, 6], &[4, 5, 5, 5], Backtracking::TermHint)?;
    rejection(&mut low, 2)?;
    let too_low = low.here();
    let resends = matches!(low.message(1, 2), Some(ClassicMessage::AppendEntries { records: Some(records), .. }) if records.entries().len() == 3);
    claim(resends, "the leader sends three entries")?;
    low.await_delivery(1, 2)?;
    claim(low.has_noted(Note::Overwrote { from: 4, cut: 1, count: 1 }), "only index 4 is replaced")?;
    let resent = low.here();
    low.await_delivery(2, 1)?;
    let end = low.here();
    claim(low.log(2) == low.log(1) && low.indexes(1, 2) == Some((5, 4)), "nextIndex corrects itself")?;

    let places = [
        (too_high, Some(first)),
        (second, Some(third)),
        (repaired, None),
        (again, Some(skipped)),
        (too_low, Some(resent)),
        (end, None),
    ];
    variant(seed, &[&slow, &fast, &low], &places, true)
}
