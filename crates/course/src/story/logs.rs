//! Parts 7 to 9 of the [story](super) *Invent Raft*: the rules that protect the log.
//!
//! The entries are the auction bids of Alice and Bob. In each part, the student breaks a design, chooses among three
//! repairs, and retests the right one. Each [clip](ProtocolDesign::clip) is an animation, given as its setup, its
//! steps, and a cue for each sentence.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Crashed, Decides, Fails, Healed, Leads, Receives, Restarted, Stored, TimesOut};
use super::cues::{Cue, at, still};
use super::design::{FIRST_BID, Failing, PAUSE, Protocol, aftermath, repair, watch};
use super::elections::with_terms;
use crate::challenges::design::{Design, leader, not};
use crate::steps::Step::{self, Crash, DropMessage, Duplicate, ForceTimeout, Heal, Restart, Wait, Write};
use raftwerk::decision::Outcome::{
    Append, Backtrack, Commit, GrantVote, LearnCommit, RefuseCommit, RejectRequest, RejectVote,
};
use raftwerk::lesson::challenge::{Check, Tool};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::Flaw::{Disagreement, Erased, Stuck};
use raftwerk::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::{Rule, Variant};
use raftwerk::session::Condition;

const TOOLS: &[Tool] = &[Tool::Crash, Tool::Restart, Tool::Timeout];
/// How long the run plays after a student's action: enough for a heartbeat, and the repair of a log that may follow.
const TURN_MS: u64 = 1_200;
pub const STALE_CANDIDATE: &[Step] = &[Crash(1), PAUSE, Restart(3), PAUSE, ForceTimeout(3), PAUSE];
pub const MISSED_ENTRY: &[Step] = &[Restart(3), PAUSE, Write(2, 3), Wait(250)];

/// Concatenates steps. The result is leaked, because a challenge holds static slices.
fn join(first: &[Step], second: &[Step]) -> &'static [Step] {
    [first, second].concat().leak()
}

/// Node 3 is down, and has missed the second bid.
pub fn one_behind() -> &'static [Step] {
    join(FIRST_BID, &[Crash(3), Write(1, 2), Wait(1_000)])
}

/// Node 2 has become the leader while node 3 is down and one entry behind.
pub fn new_leader() -> &'static [Step] {
    join(one_behind(), &[ForceTimeout(2), Wait(250)])
}

/// Figure 8 (b) on three nodes. Node 1 has restarted and learned of term 2.
fn leftovers() -> &'static [Step] {
    let first = join(FIRST_BID, &[ISOLATE_FIRST, Write(1, 2), PAUSE, Crash(1), ForceTimeout(3), Wait(250)]);
    join(
        first,
        &[
            Heal,
            Write(3, 3),
            Wait(1),
            DropMessage(3, 2),
            Wait(169),
            Crash(3),
            Restart(1),
            ForceTimeout(1),
            PAUSE,
            Crash(1),
            Restart(1),
            PAUSE,
        ],
    )
}

const REELECTION: &[Step] = &[ForceTimeout(1), Wait(350)];

/// Figure 8 (c).
pub fn old_entry() -> &'static [Step] {
    join(leftovers(), REELECTION)
}

/// Node 3 returns and times out twice, because node 2 has already voted in the first of those terms.
pub fn second_try() -> &'static [Step] {
    join(STALE_CANDIDATE, &[ForceTimeout(3)])
}

/// Three nodes with terms, one vote per term and these further rules.
pub fn with_logs(rules: &[Rule]) -> Protocol {
    rules.iter().fold(with_terms(3).told_with(Vocabulary::Logs), |design, &rule| design.with(rule))
}

/// Node 3 has received the second bid.
const CAUGHT_UP: Check = Check::Is(Condition::EntryTerm { node: 3, offset: 1, term: 1 });

/// The student tries to elect node 3 before it catches up.
fn electing_the_third(design: &Protocol, setup: &'static [Step], solution: &'static [Step]) -> Design {
    Design { setup, tools: TOOLS, turn_ms: TURN_MS, failures: vec![CAUGHT_UP], solution, ..design.target() }
}

/// Node 1 is isolated with the longest log, and the others have committed a later bid.
fn long_log() -> &'static [Step] {
    join(FIRST_BID, &[ISOLATE_FIRST, Write(1, 2), Write(1, 3), ForceTimeout(2), Wait(250), Write(2, 4), PAUSE])
}

const LONG_LOG_RETURNS: &[Step] = &[Crash(2), PAUSE, Heal, Wait(400), ForceTimeout(1)];

/// Part 7: a leader with a stale log erases a committed bid. Voters must compare last terms, and then lengths.
pub fn anyone_may_win() -> Vec<Chapter> {
    let (design, compared) = (with_logs(&[]), with_logs(&[Rule::CompareLogs]));
    let log = design.clip(
        FIRST_BID,
        &[Crash(3), PAUSE, Write(1, 2)],
        &[
            still().defining(),
            still().framing(&[1, 2, 3], 1).defining(),
            still().framing(&[1, 2, 3], 1),
            at(Stored(1, 2)).framing(&[1], 2),
            at(Decides(1, Commit, RuleName::OwnTerm)).deciding(),
            at(Decides(2, LearnCommit, RuleName::FollowerCommit)),
        ],
    );
    let solution = &[Crash(1), Restart(3), ForceTimeout(3)];
    let attack = design.attack(
        "anyone-wins",
        Erased,
        electing_the_third(&design, one_behind(), solution),
        &[still(), still().framing(&[3], 2)],
        &[at(Restarted(3)), at(Decides(2, GrantVote, RuleName::UpToDate)), at(Fails(Erased)).framing(&[3], 2)],
    );
    let by_length = compared.variant(Variant::LongestLogWins).clip(
        long_log(),
        LONG_LOG_RETURNS,
        &[
            still(),
            still().marking(&[1]),
            at(Decides(3, GrantVote, RuleName::UpToDate)),
            at(Fails(Erased)).framing(&[1, 3], 2),
        ],
    );
    let by_both = compared.clip(
        one_behind(),
        join(STALE_CANDIDATE, &[ForceTimeout(2)]),
        &[
            still().defining(),
            at(TimesOut(3)).marking(&[3]),
            at(Decides(2, RejectVote, RuleName::UpToDate)).deciding(),
            at(Leads(2)).framing(&[2], 2).about(Alice),
        ],
    );
    let by_term = compared.variant(Variant::LastTermOnly).clip(
        one_behind(),
        STALE_CANDIDATE,
        &[still(), at(Decides(2, GrantVote, RuleName::UpToDate)), at(Fails(Erased)).framing(&[3], 2)],
    );
    let goal = vec![Check::Refusal("up-to-date".into())];
    let retest = Design { goal, settles: false, ..electing_the_third(&compared, one_behind(), solution) };
    let cues = [
        at(Stored(3, 3)).framing(&[2, 3], 2).about(Bob),
        at(Stored(2, 3)).framing(&[2], 2).about(Alice),
        still().marking(&[2]),
        still(),
    ];
    // The leader crashes before node 2 learns of the commit. Otherwise node 2 would stop rather than lose the entry.
    let unannounced = [FIRST_BID, &[Crash(3), Write(1, 2), PAUSE], STALE_CANDIDATE].concat();
    let opening = design.clip(&unannounced, &[PAUSE, Write(3, 3)], &cues).failing(Erased);
    let repair = repair("compare", opening, [by_length.failing(Erased), by_both, by_term.failing(Erased)], retest);
    let term_first = compared.clip(
        long_log(),
        LONG_LOG_RETURNS,
        &[
            still().marking(&[1]),
            still().framing(&[2, 3], 2).about(Bob),
            at(Healed),
            at(Decides(3, RejectVote, RuleName::UpToDate)),
        ],
    );
    vec![watch("log", log), attack, repair, watch("long-log", term_first)]
}

fn misplaced_entry() -> Cue {
    at(Decides(3, Append, RuleName::Consistency))
}

/// Part 8: a follower that has missed an entry appends the next at the wrong index. It needs the consistency check.
pub fn blind_appends() -> Vec<Chapter> {
    let (design, checked) = (with_logs(&[Rule::CompareLogs]), with_logs(&[Rule::CompareLogs, Rule::CheckPrev]));
    let task = |design: &Protocol| Design {
        setup: new_leader(),
        tools: &[Tool::Write, Tool::Restart],
        solution: &[Restart(3), Write(2, 3)],
        ..design.target()
    };
    let disagreement = || at(Fails(Disagreement)).framing(&[2, 3], 2);
    let attack = design.attack(
        "blind-appends",
        Disagreement,
        task(&design),
        &[still().framing(&[3], 2), still()],
        &[at(Restarted(3)), at(Stored(2, 3)).framing(&[2], 3), disagreement().with_callout()],
    );
    let twice = design.clip(
        new_leader(),
        &[Restart(3), PAUSE, Write(2, 3), Wait(1), Duplicate(2, 3)],
        &[at(Stored(2, 3)).about(Bob), misplaced_entry(), at(Receives(3)).framing(&[2, 3], 2)],
    );
    let unanimous = design.quorums(2, 3).clip(
        new_leader(),
        MISSED_ENTRY,
        &[at(Stored(2, 3)).about(Bob), misplaced_entry(), disagreement()],
    );
    let consistent = checked.clip(
        new_leader(),
        MISSED_ENTRY,
        &[
            at(Stored(2, 3)).framing(&[2], 2),
            at(Decides(3, RejectRequest, RuleName::Consistency)).deciding(),
            at(Decides(2, Backtrack, RuleName::NextIndex)),
            at(Stored(3, 2)).framing(&[1, 2, 3], 2).about(Alice),
            still(),
        ],
    );
    let retest = Design { goal: vec![Check::Refusal("consistency".into())], settles: false, ..task(&checked) };
    let trials = [twice.failing(Disagreement), unanimous.failing(Disagreement), consistent];
    let repair = repair("check", aftermath(&attack, &[still().framing(&[2, 3], 2)]), trials, retest);
    vec![attack, repair]
}

/// Part 9 (Figure 8): an old entry on a majority is erased. A leader may count replicas only for its own term.
pub fn counting_copies() -> Vec<Chapter> {
    let design = with_logs(&[Rule::CompareLogs, Rule::CheckPrev]);
    let old_commit = design.clip(
        leftovers(),
        REELECTION,
        &[
            still(),
            still().framing(&[1], 2).about(Alice),
            still().framing(&[3], 2).about(Bob),
            at(Stored(2, 2)).framing(&[1, 2], 2),
            at(Decides(1, Commit, RuleName::OwnTerm)),
        ],
    );
    let solution = &[Crash(1), Restart(3), ForceTimeout(3), ForceTimeout(3)];
    let attack = design.attack(
        "counting",
        Erased,
        electing_the_third(&design, old_entry(), solution),
        &[still().framing(&[1, 2, 3], 2), still()],
        &[
            at(Restarted(3)),
            at(Decides(2, RejectVote, RuleName::OneVote)),
            at(Decides(2, GrantVote, RuleName::UpToDate)),
            at(Fails(Erased)).framing(&[2, 3], 2),
        ],
    );
    let (careful, bid) = (design.with(Rule::CountOwnTerm), &[PAUSE, Write(1, 5), PAUSE]);
    let own_term = careful.clip(
        leftovers(),
        &[REELECTION, bid, second_try()].concat(),
        &[
            still(),
            at(Decides(1, RefuseCommit, RuleName::OwnTerm)).about(Alice).deciding(),
            at(Decides(1, Commit, RuleName::OwnTerm)),
            at(Crashed(1)),
            at(Decides(2, RejectVote, RuleName::OneVote)),
            at(Decides(2, RejectVote, RuleName::UpToDate)),
        ],
    );
    let by_length = design.variant(Variant::LongestLogWins).clip(
        old_entry(),
        second_try(),
        &[still(), at(Decides(2, GrantVote, RuleName::UpToDate)), at(Fails(Erased)).framing(&[2, 3], 2)],
    );
    let unanimous = design.quorums(2, 3).clip(
        old_entry(),
        bid,
        &[still().about(Alice), at(Stored(2, 5)).about(Bob), at(Receives(1)).with_callout()],
    );
    let retest =
        Design { goal: vec![leader(3), not(CAUGHT_UP)], ..electing_the_third(&careful, old_entry(), solution) };
    let opening = aftermath(&attack, &[still().framing(&[1, 2], 2), still().marking(&[2])]);
    let repair = repair("own-term", opening, [own_term, by_length.failing(Erased), unanimous.failing(Stuck)], retest);
    vec![watch("leftovers", old_commit), attack, repair]
}
