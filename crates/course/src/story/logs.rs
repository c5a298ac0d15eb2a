//! Parts 7 to 9 of the [story](super) *Invent Raft*: the rules that protect the log.
//!
//! The entries are the auction bids of Alice and Bob. In each part, the student breaks a design (the *attack*), chooses
//! among three repairs, and repeats the attack on the right one (the *retest*).
//!
//! A [clip](ProtocolDesign::clip) is an animation, given as its setup, its steps, and a cue for each sentence of its
//! text. The step `Write(1, 2)` sends bid 2 to node 1. The cue `at(Stored(1, 2))` shows its sentence once node 1 has
//! stored that bid, and `same_moment()` shows it without advancing the run. A cue can highlight a list of nodes, and
//! their entries at one log index.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Decides, HasFlaw, Leads, Receives, Restarted, Stored, TimesOut};
use super::cues::{Cue, at, same_moment};
use super::design::{
    EndingWith, FIRST_BID, ProtocolDesign, SHORT_WAIT, clip_after_attack, repair_chapter, watch_chapter,
};
use super::elections::design_with_terms;
use crate::challenges::cases::concat_steps;
use crate::challenges::spec::{ChallengeSpec, leader, not};
use crate::movements::{Field, Message, every, one};
use crate::steps::Step::{self, Crash, DropMessage, Duplicate, ForceTimeout, Heal, Restart, WaitMs, Write};
use raftwerk::internal::decision::Outcome::{
    Append, Backtrack, Commit, GrantVote, LearnCommit, RefuseCommit, RejectRequest, RejectVote,
};
use raftwerk::internal::lesson::beat::Fact;
use raftwerk::internal::lesson::challenge::{Check, Tool};
use raftwerk::internal::lesson::story::Bidder::{Alice, Bob};
use raftwerk::internal::lesson::story::Flaw::{Disagreement, Erased, Stuck};
use raftwerk::internal::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::Rule;
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::Variant;
use raftwerk::session::Condition;

const TOOLS: &[Tool] = &[Tool::Crash, Tool::Restart, Tool::Timeout];
/// How long the run plays after a student's action: enough for a heartbeat, and the repair of a log that may follow.
const TURN_MS: u64 = 1_200;
/// The leader crashes. Node 3 returns with its outdated log, and campaigns.
pub const STALE_CANDIDATE: &[Step] = &[Crash(1), SHORT_WAIT, Restart(3), SHORT_WAIT, ForceTimeout(3), SHORT_WAIT];
/// Node 3 returns without bid 2, and the leader, node 2, sends it bid 3.
pub const MISSED_ENTRY: &[Step] = &[Restart(3), SHORT_WAIT, Write(2, 3), WaitMs(250)];

/// Node 3 is down, and has missed the second bid.
pub fn node_3_one_entry_behind() -> &'static [Step] {
    concat_steps(&[FIRST_BID, &[Crash(3), Write(1, 2), WaitMs(1_000)]])
}

/// Node 2 has become the leader while node 3 is down and one entry behind.
pub fn node_2_newly_elected() -> &'static [Step] {
    concat_steps(&[node_3_one_entry_behind(), &[ForceTimeout(2), WaitMs(250)]])
}

/// Figure 8 (b) on three nodes. Node 1 has restarted and learned of term 2.
fn conflicting_entries() -> &'static [Step] {
    concat_steps(&[
        FIRST_BID,
        // Only node 1 stores bid 2, in term 1. Node 3 then wins term 2.
        &[ISOLATE_FIRST, Write(1, 2), SHORT_WAIT, Crash(1), ForceTimeout(3), WaitMs(250)],
        // Only node 3 stores bid 3, at the same index. The two waits add up to a `SHORT_WAIT`.
        &[Heal, Write(3, 3), WaitMs(1), DropMessage(3, 2), WaitMs(169), Crash(3)],
        // Node 1 campaigns for term 2 in vain, and another restart makes it a follower.
        &[Restart(1), ForceTimeout(1), SHORT_WAIT, Crash(1), Restart(1), SHORT_WAIT],
    ])
}

const REELECTION: &[Step] = &[ForceTimeout(1), WaitMs(350)];

/// Figure 8 (c): node 1 leads again, and has replicated its entry of term 1 to a majority.
pub fn old_entry_on_majority() -> &'static [Step] {
    concat_steps(&[conflicting_entries(), REELECTION])
}

/// Node 3 returns and times out twice, because node 2 has already voted in the first of those terms.
pub fn node_3_campaigns_twice() -> &'static [Step] {
    concat_steps(&[STALE_CANDIDATE, &[ForceTimeout(3)]])
}

/// Three nodes with terms, one vote per term and these further rules.
pub fn with_logs(rules: &[Rule]) -> ProtocolDesign {
    rules.iter().fold(design_with_terms(3).with_vocabulary(Vocabulary::Logs), |design, &rule| design.with_rule(rule))
}

/// Node 3 has received the second bid.
const CAUGHT_UP: Check = Check::Is(Condition::EntryTerm { node: 3, offset: 1, term: 1 });

/// The student tries to elect node 3 before it catches up.
fn electing_node_3(design: &ProtocolDesign, setup: &'static [Step], solution: &'static [Step]) -> ChallengeSpec {
    ChallengeSpec {
        setup,
        allowed_tools: TOOLS,
        play_after_action_ms: TURN_MS,
        failures: vec![CAUGHT_UP],
        solution,
        ..design.challenge_defaults()
    }
}

/// Node 1 is isolated with the longest log, and the others have committed a later bid.
fn isolated_long_log() -> &'static [Step] {
    let uncommitted_bids = &[ISOLATE_FIRST, Write(1, 2), Write(1, 3)];
    concat_steps(&[FIRST_BID, uncommitted_bids, &[ForceTimeout(2), WaitMs(250), Write(2, 4), SHORT_WAIT]])
}

const LONG_LOG_RETURNS: &[Step] = &[Crash(2), SHORT_WAIT, Heal, WaitMs(400), ForceTimeout(1)];

/// Part 7: a leader with a stale log erases a committed bid. Voters must compare last terms, and then lengths.
pub fn anyone_may_win() -> Vec<Chapter> {
    let (design, with_log_comparison) = (with_logs(&[]), with_logs(&[Rule::CompareLogs]));
    let log_clip = design.clip(
        FIRST_BID,
        &[Crash(3), SHORT_WAIT, Write(1, 2)],
        &[
            same_moment().defining_term(),
            same_moment().marking_entry(&[1, 2, 3], 1).defining_term(),
            same_moment().marking_entry(&[1, 2, 3], 1),
            at(Stored(1, 2)).marking_entry(&[1], 2).showing(one(Message::Bid)),
            at(Decides(1, Commit, RuleName::OwnTerm)).key_moment().showing(one(Message::BidResponse)),
            at(Decides(2, LearnCommit, RuleName::FollowerCommit))
                .noting(&[1, 2], Fact::HighestBid)
                .showing(one(Message::Heartbeat).from(1).to(2)),
        ],
    );
    let solution = &[Crash(1), Restart(3), ForceTimeout(3)];
    let attack = design.attack_chapter(
        "anyone-wins",
        Erased,
        electing_node_3(&design, node_3_one_entry_behind(), solution),
        &[same_moment(), same_moment().marking_entry(&[3], 2)],
        &[
            at(Restarted(3)),
            at(Decides(2, GrantVote, RuleName::UpToDate)).showing(one(Message::GrantedVote).from(2).to(3)),
            at(HasFlaw(Erased)).marking_entry(&[3], 2),
        ],
    );
    // The three repairs: compare the logs by length, by last term and then length, or by last term alone.
    let by_length = with_log_comparison.with_variant(Variant::LongestLogWins).clip(
        isolated_long_log(),
        LONG_LOG_RETURNS,
        &[
            same_moment(),
            same_moment().marking(&[1]),
            at(Decides(3, GrantVote, RuleName::UpToDate)).showing(one(Message::GrantedVote).from(3).to(1)),
            at(HasFlaw(Erased)).marking_entry(&[1, 3], 2),
        ],
    );
    let by_term_and_length = with_log_comparison.clip(
        node_3_one_entry_behind(),
        concat_steps(&[STALE_CANDIDATE, &[ForceTimeout(2)]]),
        &[
            same_moment().defining_term(),
            at(TimesOut(3)).marking(&[3]).showing(every(Message::VoteRequest).from(3)),
            at(Decides(2, RejectVote, RuleName::UpToDate))
                .key_moment()
                .showing(one(Message::RefusedVote).from(2).to(3)),
            at(Leads(2)).marking_entry(&[2], 2).marking_bidder(Alice),
        ],
    );
    let by_term = with_log_comparison.with_variant(Variant::LastTermOnly).clip(
        node_3_one_entry_behind(),
        STALE_CANDIDATE,
        &[
            same_moment(),
            at(Decides(2, GrantVote, RuleName::UpToDate)).showing(one(Message::GrantedVote).from(2).to(3)),
            at(HasFlaw(Erased)).marking_entry(&[3], 2),
        ],
    );
    let goal = vec![Check::Refusal("up-to-date".into())];
    let retest = ChallengeSpec {
        goal,
        awaits_messages: false,
        ..electing_node_3(&with_log_comparison, node_3_one_entry_behind(), solution)
    };
    let opening_cues = [
        at(Stored(3, 3)).marking_entry(&[2, 3], 2).marking_bidder(Bob).showing(one(Message::Bid)),
        same_moment().marking_entry(&[2], 2).noting(&[2], Fact::Vote),
        at(Stored(2, 3)).marking_entry(&[2], 2).marking_bidder(Alice).showing(one(Message::Entries).from(3).to(2)),
        same_moment(),
    ];
    // The leader crashes before node 2 learns of the commit. Otherwise node 2 would stop rather than lose the entry.
    let unannounced_commit = [FIRST_BID, &[Crash(3), Write(1, 2), SHORT_WAIT], STALE_CANDIDATE].concat();
    let opening_clip = design.clip(&unannounced_commit, &[SHORT_WAIT, Write(3, 3)], &opening_cues).ending_with(Erased);
    let repair = repair_chapter(
        "compare",
        opening_clip,
        [by_length.ending_with(Erased), by_term_and_length, by_term.ending_with(Erased)],
        retest,
    );
    let term_beats_length = with_log_comparison.clip(
        isolated_long_log(),
        LONG_LOG_RETURNS,
        &[
            same_moment().marking(&[1]),
            same_moment().marking_entry(&[2, 3], 2).marking_bidder(Bob),
            at(TimesOut(1)).showing(every(Message::VoteRequest).from(1)),
            at(Decides(3, RejectVote, RuleName::UpToDate)).showing(one(Message::RefusedVote).from(3).to(1)),
        ],
    );
    vec![watch_chapter("log", log_clip), attack, repair, watch_chapter("long-log", term_beats_length)]
}

fn misplaced_entry() -> Cue {
    at(Decides(3, Append, RuleName::Consistency))
}

/// Part 8: a follower that has missed an entry appends the next at the wrong index. It needs the consistency check.
pub fn blind_appends() -> Vec<Chapter> {
    let (design, with_consistency_check) =
        (with_logs(&[Rule::CompareLogs]), with_logs(&[Rule::CompareLogs, Rule::CheckPrev]));
    let challenge_for = |design: &ProtocolDesign| ChallengeSpec {
        setup: node_2_newly_elected(),
        allowed_tools: &[Tool::Write, Tool::Restart],
        solution: &[Restart(3), Write(2, 3)],
        ..design.challenge_defaults()
    };
    let disagreement = || at(HasFlaw(Disagreement)).marking_entry(&[2, 3], 2);
    let attack = design.attack_chapter(
        "blind-appends",
        Disagreement,
        challenge_for(&design),
        &[same_moment().marking_entry(&[3], 2), same_moment()],
        &[
            at(Restarted(3)),
            at(Stored(2, 3)).marking_entry(&[2], 3).showing(one(Message::Bid)),
            disagreement().with_callout(),
        ],
    );
    // The three repairs: send each entry twice, commit only on all three nodes, or check the previous entry.
    let sent_twice = design.clip(
        node_2_newly_elected(),
        &[Restart(3), SHORT_WAIT, Write(2, 3), WaitMs(1), Duplicate(2, 3)],
        &[
            at(Stored(2, 3)).marking_bidder(Bob).showing(one(Message::Entries).from(2).to(3)),
            misplaced_entry().showing(one(Message::Entries).from(2).to(3)),
            at(Receives(3)).marking_entry(&[3], 3),
        ],
    );
    let unanimous_commit = design.with_quorums(2, 3).clip(
        node_2_newly_elected(),
        MISSED_ENTRY,
        &[
            at(Stored(2, 3)).marking_bidder(Bob).showing(every(Message::Entries).from(2)),
            misplaced_entry().showing(one(Message::Acknowledgement).from(3).to(2)),
            disagreement(),
        ],
    );
    let checked_append = with_consistency_check.clip(
        node_2_newly_elected(),
        MISSED_ENTRY,
        &[
            at(Stored(2, 3))
                .marking_entry(&[2], 2)
                .showing(one(Message::Entries).from(2).to(3).with(Field::PreviousEntry)),
            at(Decides(3, RejectRequest, RuleName::Consistency))
                .key_moment()
                .showing(one(Message::Rejection).from(3).to(2)),
            at(Decides(2, Backtrack, RuleName::NextIndex))
                .showing(one(Message::Entries).from(2).to(3).with(Field::PreviousEntry)),
            at(Stored(3, 2)).marking_entry(&[3], 2).marking_bidder(Alice).showing(one(Message::Entries).from(2).to(3)),
            same_moment(),
        ],
    );
    let retest = ChallengeSpec {
        goal: vec![Check::Refusal("consistency".into())],
        awaits_messages: false,
        ..challenge_for(&with_consistency_check)
    };
    let repair_clips =
        [sent_twice.ending_with(Disagreement), unanimous_commit.ending_with(Disagreement), checked_append];
    let repair = repair_chapter(
        "check",
        clip_after_attack(&attack, &[same_moment().marking_entry(&[2, 3], 2)]),
        repair_clips,
        retest,
    );
    vec![attack, repair]
}

/// Part 9 (Figure 8): an old entry on a majority is erased. A leader may count replicas only for its own term.
pub fn counting_copies() -> Vec<Chapter> {
    let design = with_logs(&[Rule::CompareLogs, Rule::CheckPrev]);
    let old_commit_clip = design.clip(
        conflicting_entries(),
        REELECTION,
        &[
            same_moment().marking_entry(&[1, 3], 2),
            same_moment().marking_entry(&[1], 2).marking_bidder(Alice),
            same_moment().marking_entry(&[3], 2).marking_bidder(Bob),
            at(Stored(2, 2)).marking_entry(&[1, 2], 2).showing(one(Message::Entries).from(1).to(2)),
            at(Decides(1, Commit, RuleName::OwnTerm)),
        ],
    );
    let solution = &[Crash(1), Restart(3), ForceTimeout(3), ForceTimeout(3)];
    let attack = design.attack_chapter(
        "counting",
        Erased,
        electing_node_3(&design, old_entry_on_majority(), solution),
        &[same_moment().marking_entry(&[1, 2, 3], 2), same_moment().noting(&[1, 2], Fact::Vote)],
        &[
            at(Restarted(3)),
            at(Decides(2, RejectVote, RuleName::OneVote)).showing(one(Message::RefusedVote).from(2).to(3)),
            at(Decides(2, GrantVote, RuleName::UpToDate)).showing(one(Message::GrantedVote).from(2).to(3)),
            at(HasFlaw(Erased)).marking_entry(&[2, 3], 2),
        ],
    );
    // The three repairs: count only entries of the own term, elect the longest log, or commit only on all three nodes.
    let (with_own_term_rule, new_bid_steps) =
        (design.with_rule(Rule::CountOwnTerm), &[SHORT_WAIT, Write(1, 5), SHORT_WAIT]);
    let own_term_only = with_own_term_rule.clip(
        conflicting_entries(),
        &[REELECTION, new_bid_steps, node_3_campaigns_twice()].concat(),
        &[
            same_moment(),
            at(Decides(1, RefuseCommit, RuleName::OwnTerm))
                .marking_bidder(Alice)
                .key_moment()
                .showing(one(Message::Entries).from(1).to(2)),
            at(Decides(1, Commit, RuleName::OwnTerm)).showing(one(Message::Bid)),
            at(Restarted(3)),
            at(Decides(2, RejectVote, RuleName::OneVote)).showing(one(Message::RefusedVote).from(2).to(3)),
            at(Decides(2, RejectVote, RuleName::UpToDate)).showing(one(Message::RefusedVote).from(2).to(3)),
        ],
    );
    let by_length = design.with_variant(Variant::LongestLogWins).clip(
        old_entry_on_majority(),
        node_3_campaigns_twice(),
        &[
            same_moment().marking_entry(&[2, 3], 2),
            at(Decides(2, GrantVote, RuleName::UpToDate)).showing(one(Message::GrantedVote).from(2).to(3)),
            at(HasFlaw(Erased)).marking_entry(&[2, 3], 2),
        ],
    );
    let unanimous_commit = design.with_quorums(2, 3).clip(
        old_entry_on_majority(),
        new_bid_steps,
        &[
            same_moment().marking_bidder(Alice),
            at(Stored(2, 5)).marking_bidder(Bob).showing(one(Message::Bid)),
            at(Receives(1)).with_callout(),
        ],
    );
    let retest = ChallengeSpec {
        goal: vec![leader(3), not(CAUGHT_UP)],
        ..electing_node_3(&with_own_term_rule, old_entry_on_majority(), solution)
    };
    let opening_clip =
        clip_after_attack(&attack, &[same_moment().marking_entry(&[1, 2], 2), same_moment().marking(&[2])]);
    let repair = repair_chapter(
        "own-term",
        opening_clip,
        [own_term_only, by_length.ending_with(Erased), unanimous_commit.ending_with(Stuck)],
        retest,
    );
    vec![watch_chapter("leftovers", old_commit_clip), attack, repair]
}
