//! The [script](crate::lessons) of the lesson “Can a controller safely restart with an empty disk?”
//!
//! A record is committed on two of three KRaft controllers, and both crash. If one returns with an empty disk, it
//! elects the controller without the record. In a second run it keeps its disk, and wins.
//!
//! Each [`Chapter`] places a part of `en.toml` at a position in the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5).replaced_by("restored-backup");

/// A record is committed on controllers 1 and 2; then both crash, and `restart` brings back controller 2.
fn only_two(seed: u64, restart: fn(&mut Script, u8)) -> Result<Script, String> {
    let mut run = Script::controllers(seed, 0);
    claim(run.leaders() == [1], "node 1 leads")?;
    run.partition(&[&[1, 2], &[3]]);
    run.write(1, 7);
    run.until("node 2 knows that it is committed", |run| run.commit_index(2) == 2)?;
    run.crash(2);
    run.crash(1);
    run.heal();
    restart(&mut run, 2);
    Ok(run)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = only_two(seed, Script::restart_wiped)?;
    let empty = run.bookmark_position();
    run.until("a leader", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [3], "node 3 leads")?;
    let elected = run.bookmark_position();
    run.wait(2_000);
    run.restart(1);
    let back = run.bookmark_position();
    run.wait(6_000);
    let cut = run.bookmark_position();
    claim(run.log(1) == run.log(3) && run.log(1).get(1) != Some(&1), "the record is cut")?;
    let mut again = only_two(seed, Script::restart)?;
    let kept = again.bookmark_position();
    again.until("a leader", |run| !run.leaders().is_empty())?;
    claim(again.leaders() == [2] && again.is_safe(), "with its disk node 2 wins")?;
    let won = again.bookmark_position();
    again.wait(500);

    let chapters = vec![
        Chapter::choices(&[leads(2), leads(3)]).highlighting(&[2, 3]).refers_to("log").at(empty).answered_at(elected),
        Chapter::choices(&[Condition::EntryTerm { node: 1, offset: 1, term: 1 }])
            .highlighting(&[1])
            .refers_to("log")
            .at(back)
            .answered_at(cut),
        Chapter::choices(&[leads(2), leads(3)]).in_run(1).highlighting(&[2]).refers_to("log").at(kept).answered_at(won),
    ];
    Played::with_violation(&[&run, &again], chapters)
}
