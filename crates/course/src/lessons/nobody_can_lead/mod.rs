//! The [script](crate::lessons) of the lesson “All nodes are up. Why do elections fail?”
//!
//! The only node that reaches a majority lacks a committed entry, so nobody can win. Two runs each restore a different
//! link, and only the first of them gets a new leader.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(5).replaced_by("partial-partition");

fn set_cut(run: &mut Script, (one, two): (u8, u8), is_blocked: bool) {
    for (from, to) in [(one, two), (two, one)] {
        run.set_blocked(from, to, is_blocked);
    }
}

fn play(seed: u64) -> Result<Played, String> {
    // Node 3 commits a write without node 1. Then only node 1's links to 2, 4 and 5 remain, until one more is restored.
    let parted = |mended: (u8, u8)| {
        let mut run = Script::new(5, seed, Timeouts::Natural);
        run.force_timeout(3);
        run.until("node 3 leads", |run| run.role(3) == Some(RoleKind::Leader))?;
        run.wait(200);
        set_cut(&mut run, (1, 3), true);
        run.write(3, 1);
        run.until("the write is done", |run| run.commit_index(3) == 1)?;
        run.until("all but node 1 have it", |run| [2, 4, 5].iter().all(|&node| run.log(node).len() == 1))?;
        for cable in [(2, 3), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)] {
            set_cut(&mut run, cable, true);
        }
        let cut = run.bookmark_position();
        run.wait(20_000);
        claim(run.leaders() == [3] && run.term(1) > 3, "nobody new leads")?;
        let later = run.bookmark_position();
        set_cut(&mut run, mended, false);
        let at = run.bookmark_position();
        run.wait(20_000);
        Ok::<_, String>((run, cut, later, at))
    };
    let (mut run, cut, later, at) = parted((2, 4))?;
    claim(run.leaders().len() == 2, "somebody new leads")?;
    let led = run.bookmark_position();
    let (mut again, _, _, joined) = parted((1, 3))?;
    claim(again.leaders().is_empty(), "nobody leads")?;
    let end = again.bookmark_position();
    let chapters = vec![
        Chapter::choices(&[leads(1), leads(2)]).highlighting(&[1, 2]).refers_to("log").at(cut).answered_at(later),
        Chapter::choices(&[Condition::Leaders(2)]).highlighting(&[2, 4]).refers_to("log").at(at).answered_at(led),
        Chapter::choices(&[Condition::Leaders(1)])
            .in_run(1)
            .highlighting(&[1, 3])
            .refers_to("log")
            .at(joined)
            .answered_at(end),
        Chapter::text().in_run(1).refers_to("log").at(end),
    ];
    Played::safe(&[&run, &again], chapters)
}
