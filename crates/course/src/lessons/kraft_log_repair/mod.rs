//! The [script](crate::lessons) of the lesson “Where does KRaft truncate a diverged log?”
//!
//! The leader answers a Fetch with the epoch at which the logs diverge (KIP-595). The logs of the lesson on Raft's
//! repair need one round trip, and those of a second run need two.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use super::log_repair::{FOLLOWER, LEADER};
use crate::prelude::*;
use raftwerk::raft::ProtocolSettings;
use raftwerk::raft::kraft::KRaftSettings;
use raftwerk::scenario::{Run, Start};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(6);

/// Node 1 has just been elected in epoch 7, because it starts as a candidate. Node 2 follows it, and its
/// first Fetch as a follower is in flight.
fn elected(seed: u64, logs: [&[u32]; 3]) -> Result<Script, String> {
    let mut record = Run::new(ProtocolSettings::KRaft(KRaftSettings::default()), 3, seed);
    record.starts = logs.map(|log| Start { log: log.to_vec(), epoch: 7, ..Start::default() }).into();
    record.starts[0].voted = Some(id(1));
    let mut run = Script::of(record);
    run.number_entries();
    run.until("node 1's election", |run| run.leaders() == [1])?;
    // An unattached node fetches too, but abandons that request when it learns of the leader.
    while run.role(2) != Some(RoleKind::Follower) {
        for node in [2, 3] {
            if run.role(node) != Some(RoleKind::Follower) {
                run.drop_messages(node, &[1]);
            }
        }
        claim(run.session.step(), "BeginQuorumEpoch arrives")?;
    }
    Ok(run)
}

/// Runs through one Fetch that reveals a diverging log. Returns the leader's rejection, and node 2's truncation to
/// `length` entries.
fn round_trip(run: &mut Script, length: usize) -> Result<[Beat; 2], String> {
    let (start, before) = (run.session.position(), run.log(2).len());
    run.until("the truncation", |run| run.log(2).len() != before)?;
    claim(run.log(2).len() == length, "the log is truncated where the epoch ends")?;
    let diverges = run.decided(start, 1, RejectRequest, RuleName::Consistency)?;
    claim(diverges == run.last_decided(start, 1, RejectRequest, RuleName::Consistency)?, "one response causes it")?;
    Ok([diverges, run.decided(start, 2, Truncate, RuleName::Truncate)?])
}

fn catch_up(run: &mut Script) -> Result<Beat, String> {
    let start = run.session.position();
    run.until("the next response", |run| run.log(2).len() != 1)?;
    claim(run.log(2) == run.log(1), "one more Fetch brings all records")?;
    run.decided(start, 2, Append, RuleName::Append)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut once = elected(seed, [LEADER, FOLLOWER, LEADER])?;
    let won = once.moment();
    let [diverges, truncated] = round_trip(&mut once, 1)?;
    let opening = [won.marking(&[1, 2]), won.marking(&[]), won.framing(&[2], 3)];
    let mut chapters = vec![
        Chapter::choices(&[Condition::Entries { node: 2, count: 1 }, Condition::Entries { node: 2, count: 2 }])
            .refers_to("entry-1 entry-2")
            .opening(&opening)
            .answer(&[diverges.stopping(), truncated.clone()]),
        Chapter::text().refers_to("entry-1").opening(&[truncated.framing(&[1, 2], 1), catch_up(&mut once)?]),
    ];

    let mut twice = elected(seed, [&[1, 2, 4, 4], &[1, 3, 3, 5], &[1, 2, 4, 4]])?;
    let won = twice.moment();
    let [diverges, truncated] = round_trip(&mut twice, 3)?;
    chapters.push(
        Chapter::choices(&[Condition::Entries { node: 2, count: 1 }])
            .in_run(1)
            .refers_to("entry-1 entry-3")
            .opening(&[won.marking(&[1, 2])])
            .answer(&[diverges.stopping(), truncated]),
    );
    let [diverges, truncated] = round_trip(&mut twice, 1)?;
    chapters.push(Chapter::text().in_run(1).refers_to("entry-1").opening(&[diverges, truncated]));
    Played::safe(&[&once, &twice], chapters)
}
