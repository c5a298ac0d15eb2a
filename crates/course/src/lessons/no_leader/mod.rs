//! The [script](crate::lessons) of the lesson “All controllers are up. Why is there no leader?”
//!
//! Three KRaft controllers are cut off from each other for 20 seconds. With pre-votes, their epochs hardly change. In a
//! second run without them, each failed election raises the epoch.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::kraft::KRaftSettings;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5).replaced_by("kraft-election");

fn play(seed: u64) -> Result<Played, String> {
    let parted = |pre_vote: bool| {
        let mut settings = KRaftSettings::default();
        settings.rules.pre_vote = pre_vote;
        let mut run = Script::kraft(seed, 0, settings);
        claim(run.leaders() == [1], "node 1 leads")?;
        run.partition(&[&[1], &[2], &[3]]);
        let cut = run.bookmark_position();
        run.wait(20_000);
        let later = run.bookmark_position();
        claim(run.leaders().is_empty(), "nobody leads")?;
        run.heal();
        run.until("a leader", |run| !run.leaders().is_empty())?;
        let mended = run.bookmark_position();
        run.wait(300);
        Ok::<_, String>((run, cut, later, mended))
    };
    let (run, cut, later, _) = parted(true)?;
    let (again, cut_again, later_again, mended) = parted(false)?;

    let chapters = vec![
        Chapter::choices(&[Condition::Term { node: 2, from: 9 }]).at(cut).answered_at(later),
        Chapter::choices(&[Condition::Term { node: 2, from: 9 }]).in_run(1).at(cut_again).answered_at(later_again),
        Chapter::text().in_run(1).at(mended),
    ];
    Played::safe(&[&run, &again], chapters)
}
