//! How many nodes can fail?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Forced);
    run.force_timeout(1);
    run.await_all_messages();
    let write = |run: &mut Script, value: u64| -> Claim {
        run.write(1, value);
        run.wait(6_000);
        claim(run.leaders() == [1], "node 1 leads throughout")
    };
    run.crash(5);
    write(&mut run, 1)?;
    run.crash(4);
    let two_down = run.linger();
    write(&mut run, 2)?;
    let (second, is_done) = (run.linger(), run.commit_index(1) == 2);
    run.crash(3);
    let three_down = run.linger();
    write(&mut run, 3)?;
    let third = run.linger();
    claim(is_done && run.commit_index(1) == 2, "the second write is done, the third is not")?;
    run.restart(3);
    run.await_heartbeat_round();
    let back = run.linger();
    claim(run.commit_index(1) == 3, "then it is done")?;

    let chapters = vec![
        Chapter::choices(&[committed(0, 1)]).highlighting(&[4]).refers_to("log").at(two_down).answered_at(second),
        Chapter::choices(&[committed(0, 2)])
            .highlighting(&[3])
            .refers_to("log")
            .at(three_down)
            .answered_at(third)
            .thumbnail(),
        Chapter::task(&[committed(0, 2)]).refers_to("log").at(third).answered_at(back),
        Chapter::text().refers_to("log").at(back),
    ];
    Played::safe(&[&run], chapters)
}
