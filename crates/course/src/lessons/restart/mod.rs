//! Does a restart have to cause an outage?

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(4);

fn play(seed: u64) -> Result<Played, String> {
    let next = |run: &Script| run.leaders().iter().any(|&node| node != 1);
    let mut run = Script::controllers(seed, 0);
    claim(run.leaders() == [1], "node 1 leads")?;
    let before = run.linger();
    run.crash(1);
    run.until("another leads", next)?;
    let gap = run.linger();
    let mut again = Script::controllers(seed, 0);
    let told = again.linger();
    again.shut_down(1);
    again.until("another leads", next)?;
    let short = again.linger();
    claim(again.role(1) != Some(RoleKind::Leader), "node 1 has resigned")?;
    again.wait(300);
    let mut each = Script::controllers(seed, 0);
    let all_up = each.linger();
    for node in [2, 3, 1] {
        each.shut_down(node);
        each.until("it has stopped", |run| run.role(node).is_none())?;
        each.restart(node);
        each.wait(4_000);
    }
    let restarted = each.linger();
    let mut paper = Script::new(3, seed, Timeouts::Forced);
    paper.force_timeout(1);
    paper.await_all_messages();
    paper.write(1, 1);
    paper.await_all_messages();
    paper.transfer(1, 2);
    paper.until("node 2 leads", |run| run.leaders().contains(&2))?;
    let handed = paper.linger();
    claim(paper.session.playhead_us() < 2_000_000, "nobody's patience was over")?;
    paper.wait(500);

    let chapters = vec![
        Chapter::choices(&[Condition::Gap { from_ms: 1_201 }]).highlighting(&[1]).at(before).answered_at(gap),
        Chapter::choices(&[Condition::Gap { from_ms: 1_201 }]).in_run(1).highlighting(&[1]).at(told).answered_at(short),
        Chapter::task(&[Condition::Restarted, Condition::Leaders(1), Condition::Elected(1)])
            .in_run(2)
            .at(all_up)
            .answered_at(restarted),
        Chapter::text().in_run(3).highlighting(&[2]).at(handed),
    ];
    Played::safe(&[&run, &again, &each, &paper], chapters)
}
