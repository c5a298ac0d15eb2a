//! The tour *Raft in three minutes*: an election, a write, a crash, a partition and its repair, in one run.
//!
//! Every election starts by itself, so the script searches for a seed that fits the text. It then cuts the run into
//! chapters, with a [`Cue`] for each sentence. The writes are the auction bids of two clients, Alice and Bob.
//!
//! `Write(3, 2)` sends bid 2 to node 3. The cue `Stored(3, 2)` is the moment at which that node appends it, and
//! `Saved(3)` is the moment at which bid 3 is committed.

use super::cues::Event::{Crashed, Decides, Leads, Partitioned, Restarted, Saved, Sends, Stored, TimesOut};
use super::cues::{Cue, at, same_moment};
use super::design::{ProtocolDesign, SHORT_WAIT, watch_chapter};
use super::logs::with_logs;
use crate::script::{Script, claim};
use crate::steps::Step::{Crash, Heal, Partition, Restart, WaitMs, Write};
use raftwerk::decision::Outcome::{Commit, GrantVote, StepDown, Truncate};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::Rule;

/// Long enough for all nodes to learn of a commit.
const HEARTBEAT_ROUND_MS: u64 = 1_200;

fn await_election(script: &mut Script, node: u8) -> Result<(), String> {
    script.await_timeout(node)?;
    script.await_win(node)?;
    script.perform_steps(&[WaitMs(200)])
}

/// Fails unless nodes 1, 3 and 2 win the three elections, which puts each bidder beside a leader during the partition.
fn play(design: &ProtocolDesign, seed: u64) -> Result<Script, String> {
    let mut script = design.script(seed);
    await_election(&mut script, 1)?;
    script.perform_steps(&[WaitMs(HEARTBEAT_ROUND_MS), Write(1, 1), WaitMs(HEARTBEAT_ROUND_MS), Crash(1)])?;
    await_election(&mut script, 3)?;
    script.perform_steps(&[
        Restart(1),
        WaitMs(HEARTBEAT_ROUND_MS),
        Partition(&[&[3], &[1, 2]]),
        SHORT_WAIT,
        Write(3, 2),
    ])?;
    await_election(&mut script, 2)?;
    script.perform_steps(&[Write(2, 3), WaitMs(300), Heal, WaitMs(3 * HEARTBEAT_ROUND_MS)])?;
    claim(script.leaders() == [2] && script.term(2) == 3, "there were three elections")?;
    Ok(script)
}

/// The chapters, grouped into the parts of the tour.
pub fn parts() -> Vec<Vec<Chapter>> {
    let design = with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm]).with_random_timeouts();
    let Script { mut session } = (1..).find_map(|seed| play(&design, seed).ok()).expect("some seed fits");
    session.seek(0);
    let mut next_chapter = |id, vocabulary, cues: &[Cue]| {
        let clip = design.with_vocabulary(vocabulary).clip_from(&session, cues);
        session.seek(clip.end);
        watch_chapter(id, clip)
    };
    let vote_cue = |node| at(Decides(node, GrantVote, RuleName::UpToDate));
    let all_nodes = &[1, 2, 3];
    vec![
        vec![next_chapter(
            "problem",
            Vocabulary::Server,
            &[same_moment().marking_bidder(Alice), same_moment().marking(all_nodes), same_moment()],
        )],
        vec![
            next_chapter("roles", Vocabulary::Roles, &[same_moment(), same_moment().marking(all_nodes)]),
            next_chapter(
                "election",
                Vocabulary::Terms,
                &[
                    at(TimesOut(1)).marking(&[1]),
                    vote_cue(2),
                    at(Leads(1)).with_callout().use_as_figure(),
                    at(Sends(1)).marking(&[2, 3]),
                ],
            ),
        ],
        vec![next_chapter(
            "write",
            Vocabulary::Logs,
            &[
                at(Stored(1, 1)).marking_entry(&[1], 1).marking_bidder(Bob),
                at(Stored(2, 1)).marking_entry(&[1, 2], 1),
                at(Decides(1, Commit, RuleName::OwnTerm)).marking_bidder(Bob),
            ],
        )],
        vec![next_chapter(
            "crash",
            Vocabulary::Logs,
            &[
                at(Crashed(1)).marking(&[1]),
                at(TimesOut(3)).marking(&[3]),
                vote_cue(2).use_as_figure(),
                at(Restarted(1)).marking_entry(&[3], 1),
            ],
        )],
        vec![next_chapter(
            "partition",
            Vocabulary::Logs,
            &[
                at(Partitioned),
                at(Stored(3, 2)).marking_bidder(Alice),
                same_moment().with_callout(),
                at(Leads(2)).marking(&[2]),
                at(Saved(3)).marking_bidder(Bob).with_callout(),
            ],
        )],
        vec![next_chapter(
            "repair",
            Vocabulary::Logs,
            &[
                at(Decides(3, StepDown, RuleName::HigherTerm)),
                same_moment().marking_entry(&[2, 3], 2),
                at(Decides(3, Truncate, RuleName::Conflict)).marking_bidder(Alice).use_as_figure(),
                at(Sends(2)).marking_entry(all_nodes, 2),
            ],
        )],
    ]
}
