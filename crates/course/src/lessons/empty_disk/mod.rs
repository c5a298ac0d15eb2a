//! Can a controller safely restart with an empty disk?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5).replaced_by("restored-backup");

/// A record is committed on controllers 1 and 2; then 1 has no power, and 2 starts again.
fn only_two(seed: u64, is_wiped: bool) -> Result<Script, String> {
    let mut run = Script::controllers(seed, 0);
    claim(run.leaders() == [1], "node 1 leads")?;
    run.partition(&[&[1, 2], &[3]]);
    run.write(1, 7);
    run.until("node 2 knows that it is committed", |run| run.commit_index(2) == 2)?;
    run.crash(2);
    run.crash(1);
    run.heal();
    if is_wiped {
        run.restart_wiped(2);
    } else {
        run.restart(2);
    }
    Ok(run)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = only_two(seed, true)?;
    let empty = run.linger();
    run.until("a leader", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [3], "node 3 leads")?;
    let elected = run.linger();
    run.wait(2_000);
    run.restart(1);
    let back = run.linger();
    run.wait(6_000);
    let cut = run.linger();
    claim(run.log(1) == run.log(3) && run.log(1).get(1) != Some(&1), "the record is cut")?;
    let mut again = only_two(seed, false)?;
    let kept = again.linger();
    again.until("a leader", |run| !run.leaders().is_empty())?;
    claim(again.leaders() == [2] && again.is_safe(), "with its disk node 2 wins")?;
    let won = again.linger();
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
