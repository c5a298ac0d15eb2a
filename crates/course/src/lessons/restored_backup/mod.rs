//! The [script](crate::lessons) of the lesson “Is it safe to restore one node from a backup?”
//!
//! Node 2 restarts from a backup, and so forgets an entry that it has acknowledged. A leader without that committed
//! entry is then elected.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|raft| raft.rules.pre_vote = true), seed, challenge::OLD_BACKUP)?;
    let stored = run.moment();
    run.linger();
    claim(run.commit_index(1) == 2 && run.log(2).len() == 2 && run.log(3).len() == 1, "nodes 1 and 2 commit x = 7")?;
    let (partition, restore) = challenge::RESTORE.split_at(1);
    run.take(partition)?;
    let isolated = run.moment();
    run.take(restore)?;
    let restored = run.moment();
    run.until("an election", |run| run.leaders().len() == 2)?;
    let vote = run.last_decided(restored.position, ANY_NODE, GrantVote, RuleName::UpToDate)?;
    let won = run.moment();
    let (two_leaders, no_quorum, crash) = (Condition::Leaders(2), Condition::NoMajority, tolerates_failures(0));
    let chapters = vec![
        Chapter::text().refers_to("entry-2 partition").opening(&[
            stored.clone(),
            stored.clone(),
            stored.framing(&[1, 2], 2),
        ]),
        Chapter::choices(&[SAFETY_VIOLATED])
            .refers_to("log")
            .opening(&[isolated.marking(&[1]), restored.marking(&[2])])
            .answer(&[vote.stopping(), won.framing(&run.leaders(), 2)]),
        // The right choice is that node 2 forgot the entry. No condition says so; the second leader stands for it.
        Chapter::choices(&[two_leaders, no_quorum, crash])
            .refers_to("log")
            .opening(&[stored.marking(&[1, 2]), stored.marking(&[2])])
            .answer(&[stored.framing(&[2], 2), restored.framing(&[2], 2).stopping(), won.marking(&run.leaders()[1..])])
            .thumbnail(),
        Chapter::text().refers_to("log").opening(&[won.marking(&[2])]),
    ];
    Played::with_violation(&[&run], chapters)
}
