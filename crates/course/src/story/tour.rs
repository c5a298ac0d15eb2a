//! The tour *Raft in three minutes*. A single server loses a bid, and then three nodes keep theirs through a lost
//! message, a crash and a partition.
//!
//! Every election starts by itself, so the script searches for a seed that fits the text. It then cuts the run into
//! chapters, with a [`Cue`] for each beat. Links name the chapters by number, so they keep their order.
//!
//! The writes are the auction bids of Alice and Bob. `Write(3, 2)` sends bid 2 to node 3. The cue `Stored(3, 2)` is the
//! moment at which that node appends it, and `Saved(3)` is the moment at which bid 3 is committed.

use super::cues::Event::{
    Crashed, Decides, Dropped, Healed, Leads, Partitioned, Receives, Restarted, Saved, Sends, Settled, Stored, TimesOut,
};
use super::cues::{Cue, at, same_moment};
use super::design::{ProtocolDesign, watch_chapter};
use super::logs::with_logs;
use crate::movements::{Field, Message, Movement, every, one};
use crate::script::{Claim, Script, claim};
use crate::steps::Step::{self, Crash, DropMessage, ForceTimeout, Heal, Partition, Restart, WaitMs, Write};
use raftwerk::internal::decision::Outcome::RejectVote;
use raftwerk::internal::lesson::story::Bidder::{Alice, Bob};
use raftwerk::internal::lesson::story::{Chapter, Vocabulary};
use raftwerk::raft::Rule;
use raftwerk::raft::checks::RuleName;

/// Heartbeats are rare, so that they never share the picture with a bid.
const HEARTBEAT_MS: u32 = 1_000;
/// Long enough for one message to arrive, such as a bid or its answer.
const ONE_MESSAGE: Step = WaitMs(60);
/// Brings a message to the middle of its link.
const HALFWAY: Step = WaitMs(25);

fn single_server() -> Chapter {
    let cues = [
        same_moment().marking(&[1]),
        at(Saved(1)).marking_bidder(Bob).showing(one(Message::Bid)),
        at(Crashed(1)).marking(&[1]).key_moment(),
    ];
    let steps = [ONE_MESSAGE, Write(1, 1), ONE_MESSAGE, Crash(1)];
    let design = ProtocolDesign::naive(1, Vocabulary::Server);
    watch_chapter("problem", design.clip(&[ForceTimeout(1), WaitMs(1)], &steps, &cues))
}

/// Performs steps and lets their messages arrive, so that one thing moves at a time.
fn perform_and_settle(script: &mut Script, steps: &[Step]) -> Claim {
    script.perform_steps(steps)?;
    script.await_all_messages();
    script.perform_steps(&[ONE_MESSAGE])
}

fn await_election(script: &mut Script, node: u8) -> Claim {
    script.await_timeout(node)?;
    perform_and_settle(script, &[])
}

/// Fails unless nodes 1, 3 and 2 lead in turn, which puts each bidder beside a leader during the partition.
fn play(design: &ProtocolDesign, seed: u64) -> Result<Script, String> {
    let mut script = design.script(seed);
    await_election(&mut script, 1)?;
    claim(script.leaders() == [1] && script.term(1) == 1, "node 1 wins at once")?;
    script.await_heartbeat_round();
    perform_and_settle(&mut script, &[ONE_MESSAGE, Write(1, 1), HALFWAY, DropMessage(1, 2)])?;
    script.crash(1);
    await_election(&mut script, 2)?;
    claim(script.leaders().is_empty() && script.log(2).is_empty(), "node 2 lacks the bid and loses")?;
    await_election(&mut script, 3)?;
    claim(script.leaders() == [3], "node 3 wins")?;
    script.perform_steps(&[Restart(1)])?;
    script.await_heartbeat_round();
    script.perform_steps(&[Partition(&[&[3], &[1, 2]]), ONE_MESSAGE, Write(3, 2)])?;
    let partition_us = script.session.playhead_us();
    await_election(&mut script, 2)?;
    perform_and_settle(&mut script, &[Write(2, 3)])?;
    let elapsed_ms = (script.session.playhead_us() - partition_us) / 1_000;
    claim(elapsed_ms < u64::from(2 * HEARTBEAT_MS), "the viewer does not wait long for the new leader")?;
    script.perform_steps(&[Heal])?;
    script.run_until("a single leader", |script| script.leaders() == [2])?;
    claim(script.log(3) != script.log(2), "node 3 steps down before its log is repaired")?;
    script.await_heartbeat_round();
    claim(script.term(2) == 4, "there were four elections")?;
    Ok(script)
}

/// The chapters, grouped into the parts of the tour.
pub fn parts() -> Vec<Vec<Chapter>> {
    let design = with_logs(&[Rule::CompareLogs, Rule::CheckPrev, Rule::CountOwnTerm])
        .with_random_timeouts()
        .configure(|raft| raft.heartbeat_ms = HEARTBEAT_MS);
    let Script { mut session } = (1..100_000).find_map(|seed| play(&design, seed).ok()).expect("some seed fits");
    session.seek(0);
    let mut next_chapter = |id, vocabulary, cues: &[Cue]| {
        let clip = design.with_vocabulary(vocabulary).clip_from(&session, cues);
        session.seek(clip.end);
        watch_chapter(id, clip)
    };
    let all_nodes = &[1, 2, 3];
    let roles = [
        same_moment().marking(all_nodes).defining_term(),
        same_moment().marking(all_nodes).defining_term().showing(Movement::Countdown),
    ];
    let election = [
        at(TimesOut(1)).marking(&[1]).defining_term().showing(every(Message::VoteRequest).from(1)),
        same_moment().marking(&[1]).defining_term(),
        at(Receives(3)).marking(&[2, 3]).showing(every(Message::GrantedVote).to(1)),
        at(Leads(1)).marking(&[1]).defining_term().use_as_figure(),
        at(Sends(1)).marking(&[2, 3]).defining_term().showing(every(Message::Heartbeat).from(1)),
    ];
    let write = [
        at(Stored(1, 1)).marking_entry(&[1], 1).defining_term().showing(one(Message::Bid)),
        at(Dropped).marking(&[2]).showing(every(Message::Entries).from(1)),
        at(Stored(3, 1)).marking_entry(&[3], 1).showing(one(Message::Acknowledgement).from(3).to(1)),
        at(Saved(1)).marking_entry(&[1, 3], 1).marking_bidder(Bob).defining_term().showing(one(Message::BidResponse)),
    ];
    let crash = [
        at(Crashed(1)).marking_entry(&[3], 1),
        at(TimesOut(2)).marking(&[2]),
        at(Decides(3, RejectVote, RuleName::UpToDate)).key_moment().showing(one(Message::RefusedVote).from(3).to(2)),
        at(Receives(2)).marking_entry(&[1, 3], 1).defining_term(),
        at(TimesOut(3)).marking(&[3]),
        at(Leads(3)).marking(&[3]).showing(one(Message::GrantedVote).from(2).to(3)),
        at(Stored(2, 1)).marking_entry(&[2], 1).showing(one(Message::Entries).from(3).to(2)),
        at(Restarted(1)).marking(&[1]),
    ];
    let partition = [
        at(Partitioned).marking(&[3]).defining_term(),
        at(Stored(3, 2)).marking_bidder(Alice).showing(one(Message::Bid)),
        at(TimesOut(2)).marking(&[2]).showing(every(Message::VoteRequest).from(2)),
        at(Leads(2)).marking(&[2, 3]),
        at(Stored(2, 3)).marking_bidder(Bob).showing(one(Message::Bid)),
        at(Saved(3)).marking_entry(&[1, 2], 2).showing(one(Message::Entries).from(2).to(1)),
    ];
    let repair = [
        at(Healed),
        at(Receives(3)).marking(&[3]).showing(every(Message::Rejection).to(3).with(Field::Term)),
        at(Settled).marking_entry(&[2, 3], 2),
        at(Stored(3, 3)).marking_entry(&[3], 2).key_moment(),
        at(Settled).marking_entry(all_nodes, 2).marking_bidder(Bob),
    ];
    vec![
        vec![single_server()],
        vec![next_chapter("roles", Vocabulary::Roles, &roles), next_chapter("election", Vocabulary::Terms, &election)],
        vec![next_chapter("write", Vocabulary::Logs, &write)],
        vec![next_chapter("crash", Vocabulary::Logs, &crash)],
        vec![next_chapter("partition", Vocabulary::Logs, &partition)],
        vec![next_chapter("repair", Vocabulary::Logs, &repair)],
    ]
}
