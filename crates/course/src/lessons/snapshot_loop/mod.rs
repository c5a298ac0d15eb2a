//! The [script](crate::lessons) of the lesson “Why does a follower never catch up?”
//!
//! The leader compacts its log faster than it can send a snapshot (§7). When node 3 has installed one, the entries
//! after it are gone, so it needs another.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::classic::ClassicMessage;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(challenge::compacting(4, 1), seed, challenge::LAGGING)?;
    let restarted = run.moment();
    let is_sending = |run: &Script| matches!(run.message(1, 3), Some(ClassicMessage::InstallSnapshot { .. }));
    run.until("InstallSnapshot", is_sending)?;
    let sent = run.moment().marking(&[3]);
    run.until("an installed snapshot", |run| run.last_applied(3) > 1)?;
    let installed = run.decided(sent.position, 3, InstallSnapshot, RuleName::InstallSnapshot)?;
    let needed = run.last_applied(3) + 1;
    run.until("another InstallSnapshot", is_sending)?;
    let resent = run.moment();
    claim(run.leaders() == [1] && run.last_applied(3) + 4 < run.commit_index(1), "node 3 is still behind")?;
    // Two wrong explanations. Neither condition holds, which makes the text's third choice the correct one.
    let (lost_messages, new_leader) = (Condition::NoMajority, Condition::Term { node: ANY_NODE, from: 2 });
    let chapters = vec![
        Chapter::text().refers_to("snapshot log").opening(&[restarted.clone(), restarted.marking(&[3])]),
        Chapter::choices(&[committed(3, 24)])
            .refers_to("snapshot log")
            .opening(&[sent])
            .answer(&[installed.stopping(), resent.marking(&[1])]),
        Chapter::choices(&[lost_messages, new_leader])
            .refers_to("snapshot log")
            .opening(&[installed.marking(&[3])])
            .answer(&[resent.framing(&[1, 3], needed)])
            .thumbnail(),
        Chapter::text().refers_to("snapshot log").opening(&[resent.marking(&[1])]),
    ];
    Played::safe(&[&run], chapters)
}
