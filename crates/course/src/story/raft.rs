//! Part 10, the end of the [story](super) *Invent Raft*, in which the design has become Raft.
//!
//! The faults that broke the earlier designs are replayed, and the auction bids of Alice and Bob survive. The student
//! then tries freely to erase a bid, and finally stops all bidding by crashing a majority. Each
//! [clip](super::design::ProtocolDesign::clip) is an animation, given as its setup, its steps, and a cue for each
//! sentence. Bids are values: `Write(1, 2)` sends the bid 2 to node 1, `Stored(1, 2)` is the moment at which node 1
//! appends it, and `Saved(2)` that of its commit. An *attack* is a chapter in which the student tries to cause a flaw.

use super::copies::ISOLATE_FIRST;
use super::cues::Event::{Crashed, Decides, HasFlaw, Leads, Restarted, Saved, Stored, TimesOut};
use super::cues::{Cue, at, same_moment};
use super::design::{FIRST_BID, SHORT_WAIT, chapter};
use super::elections::TWO_CANDIDATES;
use super::logs::{
    MISSED_ENTRY, STALE_CANDIDATE, node_2_newly_elected, node_3_campaigns_twice, node_3_one_entry_behind,
    old_entry_on_majority, with_logs,
};
use crate::challenges::spec::ChallengeSpec;
use crate::movements::{Message, every, one};
use crate::steps::Step::{Crash, Heal, WaitMs, Write};
use raftwerk::internal::decision::Outcome::{RejectRequest, RejectVote};
use raftwerk::internal::lesson::challenge::{Check, Tool};
use raftwerk::internal::lesson::story::Bidder::{Alice, Bob};
use raftwerk::internal::lesson::story::{Activity, Chapter, Flaw, Vocabulary};
use raftwerk::raft::Rule;
use raftwerk::raft::checks::RuleName;

pub fn raft() -> Vec<Chapter> {
    let manually_elected_raft =
        with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm]).with_vocabulary(Vocabulary::Rpcs);
    let raft = manually_elected_raft.with_random_timeouts();
    let uncommitted_bid_cue = || at(Stored(1, 2)).marking_bidder(Alice).with_callout().showing(one(Message::Bid));
    let rematch_clips = vec![
        // Parts 1 to 4: the leader crashes; it crashes before its copy arrives; a follower crashes; the network splits.
        // A new leader is elected within 1.9 s.
        raft.clip(FIRST_BID, &[Crash(1), WaitMs(1_900), Write(2, 2)], &[at(Crashed(1)), at(Saved(2)).with_callout()]),
        raft.clip(
            FIRST_BID,
            &[ISOLATE_FIRST, SHORT_WAIT, Write(1, 2), SHORT_WAIT, Crash(1)],
            &[uncommitted_bid_cue(), at(Leads(2)).marking_bidder(Alice)],
        ),
        raft.clip(FIRST_BID, &[Crash(2), SHORT_WAIT, Write(1, 2)], &[at(Crashed(2)), at(Saved(2)).with_callout()]),
        raft.clip(
            FIRST_BID,
            &[ISOLATE_FIRST, WaitMs(1_900), Write(1, 2), SHORT_WAIT, Write(2, 3), SHORT_WAIT, Heal],
            &[uncommitted_bid_cue(), at(Saved(3)).marking_bidder(Bob).with_callout(), at(Stored(1, 3)).with_callout()],
        ),
        // Part 5: two candidates. Then parts 7 to 9: a stale candidate, a missed entry, and Figure 8.
        raft.clip(
            &[],
            TWO_CANDIDATES,
            &[
                at(TimesOut(2)),
                at(Decides(3, RejectVote, RuleName::OneVote)).showing(one(Message::RefusedVote).from(3).to(2)),
            ],
        ),
        manually_elected_raft.clip(
            node_3_one_entry_behind(),
            STALE_CANDIDATE,
            &[
                at(TimesOut(3)).showing(every(Message::VoteRequest).from(3)),
                at(Decides(2, RejectVote, RuleName::UpToDate)).showing(one(Message::RefusedVote).from(2).to(3)),
            ],
        ),
        manually_elected_raft.clip(
            node_2_newly_elected(),
            MISSED_ENTRY,
            &[
                at(Restarted(3)),
                at(Decides(3, RejectRequest, RuleName::Consistency)).showing(one(Message::Rejection).from(3).to(2)),
                at(Stored(3, 2)).marking_entry(&[3], 2).showing(one(Message::Entries).from(2).to(3)),
            ],
        ),
        manually_elected_raft.clip(
            old_entry_on_majority(),
            node_3_campaigns_twice(),
            &[at(Restarted(3)).marking_entry(&[1, 2], 2), at(Leads(3)).marking_bidder(Alice)],
        ),
    ];
    let majority_attack = raft.attack_chapter(
        "limits",
        Flaw::Stuck,
        ChallengeSpec {
            allowed_tools: &[Tool::Write, Tool::Crash, Tool::Restart, Tool::Partition, Tool::Timeout],
            // Enough for the longest election timeout, 3 s, and the election.
            play_after_action_ms: 3_200,
            time_limit_ms: 300_000,
            solution: &[Crash(2), Crash(3), Write(1, 2)],
            ..raft.challenge_defaults()
        },
        &[same_moment(), same_moment().defining_term(), same_moment()],
        &[at(Crashed(3)), at(HasFlaw(Flaw::Stuck)).with_callout(), same_moment()],
    );
    // The free attack has the same cluster and tools, an unreachable goal, and only one opening sentence.
    let Activity::Attack { challenge: mut free_attack, .. } = majority_attack.activity.clone() else {
        unreachable!("it is an attack")
    };
    free_attack.goal = vec![Check::Flaw(Flaw::Erased)];
    let healthy_cluster_clip = |cues: &[Cue]| raft.clip(FIRST_BID, &[], cues);
    let mut free_attack_opening = majority_attack.clip.clone();
    free_attack_opening.beats.truncate(1);
    free_attack_opening.deciding = 0; // The index of the beat that the article shows as its figure.
    vec![
        chapter(
            "rematch",
            healthy_cluster_clip(&[
                same_moment().defining_term(),
                same_moment().showing(every(Message::Heartbeat).from(1)),
            ]),
            Activity::Rematch(rematch_clips),
        ),
        chapter("free-attack", free_attack_opening, Activity::Explore(free_attack)),
        majority_attack,
        chapter("figure-2", healthy_cluster_clip(&[same_moment()]), Activity::Summary),
    ]
}
