//! The tour *Raft in three minutes*: an election, a write, a crash, a partition and its repair, in one run.
//!
//! Every election starts by itself, so the script searches for a seed that fits the text. It then cuts the run into
//! chapters, with a [`Cue`] for each sentence. The writes are the auction bids of two clients, Alice and Bob.

use super::cues::Event::{Crashed, Decides, Leads, Partitioned, Restarted, Saved, Sends, Stored, TimesOut};
use super::cues::{Cue, at, still};
use super::design::{PAUSE, Protocol, watch};
use super::logs::with_logs;
use crate::script::{Script, claim};
use crate::steps::Step::{Crash, Heal, Partition, Restart, Wait, Write};
use raftwerk::decision::Outcome::{Commit, GrantVote, StepDown, Truncate};
use raftwerk::lesson::story::Bidder::{Alice, Bob};
use raftwerk::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::checks::RuleName;
use raftwerk::raft::classic::Rule;

/// Long enough for all nodes to learn of a commit.
const HEARTBEAT_ROUND_MS: u64 = 1_200;

fn elect(run: &mut Script, node: u8) -> Result<(), String> {
    run.await_timeout(node)?;
    run.await_win(node)?;
    run.take(&[Wait(200)])
}

/// Fails unless nodes 1, 3 and 2 win the three elections, which puts each bidder beside a leader during the partition.
fn play(raft: &Protocol, seed: u64) -> Result<Script, String> {
    let mut run = raft.script(seed);
    elect(&mut run, 1)?;
    run.take(&[Wait(HEARTBEAT_ROUND_MS), Write(1, 1), Wait(HEARTBEAT_ROUND_MS), Crash(1)])?;
    elect(&mut run, 3)?;
    run.take(&[Restart(1), Wait(HEARTBEAT_ROUND_MS), Partition(&[&[3], &[1, 2]]), PAUSE, Write(3, 2)])?;
    elect(&mut run, 2)?;
    run.take(&[Write(2, 3), Wait(300), Heal, Wait(3 * HEARTBEAT_ROUND_MS)])?;
    claim(run.leaders() == [2] && run.term(2) == 3, "there were three elections")?;
    Ok(run)
}

/// The chapters, grouped into the parts of the tour.
pub fn parts() -> Vec<Vec<Chapter>> {
    let raft = with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm]).random_timeouts();
    let Script { mut session } = (1..).find_map(|seed| play(&raft, seed).ok()).expect("some seed fits");
    session.seek(0);
    let mut chapter = |id, vocabulary, cues: &[Cue]| {
        let clip = raft.told_with(vocabulary).told(&session, cues);
        session.seek(clip.end);
        watch(id, clip)
    };
    let grant = |node| at(Decides(node, GrantVote, RuleName::UpToDate));
    let all = &[1, 2, 3];
    vec![
        vec![chapter("problem", Vocabulary::Server, &[still().about(Alice), still().marking(all), still()])],
        vec![
            chapter("roles", Vocabulary::Roles, &[still(), still().marking(all)]),
            chapter(
                "election",
                Vocabulary::Terms,
                &[
                    at(TimesOut(1)).marking(&[1]),
                    grant(2),
                    at(Leads(1)).with_callout().illustrated(),
                    at(Sends(1)).marking(&[2, 3]),
                ],
            ),
        ],
        vec![chapter(
            "write",
            Vocabulary::Logs,
            &[
                at(Stored(1, 1)).framing(&[1], 1).about(Bob),
                at(Stored(2, 1)).framing(&[1, 2], 1),
                at(Decides(1, Commit, RuleName::OwnTerm)).about(Bob),
            ],
        )],
        vec![chapter(
            "crash",
            Vocabulary::Logs,
            &[
                at(Crashed(1)).marking(&[1]),
                at(TimesOut(3)).marking(&[3]),
                grant(2).illustrated(),
                at(Restarted(1)).framing(&[3], 1),
            ],
        )],
        vec![chapter(
            "partition",
            Vocabulary::Logs,
            &[
                at(Partitioned),
                at(Stored(3, 2)).about(Alice),
                still().with_callout(),
                at(Leads(2)).marking(&[2]),
                at(Saved(3)).about(Bob).with_callout(),
            ],
        )],
        vec![chapter(
            "repair",
            Vocabulary::Logs,
            &[
                at(Decides(3, StepDown, RuleName::HigherTerm)),
                still().framing(&[2, 3], 2),
                at(Decides(3, Truncate, RuleName::Conflict)).about(Alice).illustrated(),
                at(Sends(2)).framing(all, 2),
            ],
        )],
    ]
}
