//! Plays Figures 7 and 8 of the Raft paper, and captures them as walkthroughs: series of saved moments that the reader
//! steps through. The note for each step is a chapter in `<language>.toml`. A log is written as the terms of its
//! entries.

use crate::script::{Script, Timeouts, claim, initial_state};
use raftwerk::lesson::walkthrough::Step;
use raftwerk::view::say::who_can_win;

fn named(run: &Script, names: &[&str]) -> Script {
    let mut base = run.session.base().clone();
    base.names = names.iter().map(|&name| name.to_owned()).collect();
    Script::of(base)
}

/// Captures the current moment, to be shown in the view with this name.
fn step(run: &Script, view: &str) -> Step {
    Step { view: view.to_owned(), ..Step::at(&run.session) }
}

fn has_logs(run: &Script, logs: &[&[u32]]) -> bool {
    run.nodes().map(|node| run.log(node)).eq(logs.iter().copied())
}

/// A new leader, L, repairs the logs of six followers.
pub fn seven() -> Result<Vec<Step>, String> {
    let logs: [&[u32]; 7] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    let run = Script::new(7, 1, Timeouts::Forced).starting_from(logs.map(|log| initial_state(log, 7, 0)).into());
    let mut run = named(&run, &["L", "a", "b", "c", "d", "e", "f"]);
    run.number_entries();
    run.force_timeout(1);
    run.until("L is elected", |run| run.leaders() == [1])?;
    let mut steps = vec![step(&run, "simple")];

    let mut without_leader = Script { session: run.session.clone() };
    without_leader.drop_messages(1, &[2, 3, 4, 5, 6, 7]);
    without_leader.crash(1);
    without_leader.await_all_messages();
    let winners = who_can_win(&without_leader.session).into_iter().filter(|it| it.can_win).map(|it| it.id.0);
    claim(winners.eq([1, 3, 4]), "only a, c and d can win")?;
    steps.push(step(&without_leader, "election"));

    claim(run.term(1) == 8 && (2..=7).all(|node| run.indexes(1, node) == Some((11, 0))), "every nextIndex is 11")?;
    steps.push(step(&run, "state"));

    run.await_all_messages();
    claim(
        has_logs(&run, &[logs[0], logs[0], logs[0], logs[3], logs[4], logs[0], logs[0]]),
        "only c and d still differ",
    )?;
    steps.push(step(&run, "state"));

    run.write(1, 30);
    run.await_all_messages();
    claim(
        run.nodes().all(|node| run.log(node) == run.log(1)) && run.commit_index(1) == 11,
        "all logs match and are committed",
    )?;
    steps.push(step(&run, "state"));
    Ok(steps)
}

/// Restarts a node and holds two elections. The first one is for a term in which the others have already voted.
fn restart_and_run_for_leader(run: &mut Script, node: u8) {
    run.restart(node);
    run.force_timeout(node);
    run.await_all_messages();
    run.force_timeout(node);
}

/// An entry of an earlier term reaches a majority, and is then either overwritten (d) or committed (e).
pub fn eight() -> Result<Vec<Step>, String> {
    let mut run = named(
        &Script::new(5, 1, Timeouts::Forced).starting_from(vec![initial_state(&[1], 1, 1); 5]),
        &["S1", "S2", "S3", "S4", "S5"],
    );
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 2);
    run.drop_messages(1, &[3, 4, 5]);
    run.await_all_messages();
    claim(has_logs(&run, &[&[1, 2], &[1, 2], &[1], &[1], &[1]]), "(a)")?;
    let mut steps = vec![step(&run, "simple")];

    run.crash(1);
    run.force_timeout(5);
    run.await_all_messages();
    run.write(5, 3);
    run.drop_messages(5, &[1, 2, 3, 4]);
    claim(has_logs(&run, &[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]]), "(b)")?;
    steps.push(step(&run, "simple"));

    run.crash(5);
    restart_and_run_for_leader(&mut run, 1);
    run.until("S1 is elected", |run| run.leaders() == [1])?;
    run.drop_messages(1, &[4]);
    run.await_all_messages();
    run.write(1, 4);
    run.drop_messages(1, &[4]);
    claim(has_logs(&run, &[&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]]) && run.commit_index(1) < 2, "(c)")?;
    steps.push(step(&run, "simple"));

    let mut lost = Script { session: run.session.clone() };
    lost.drop_messages(1, &[2, 3, 4, 5]);
    lost.crash(1);
    restart_and_run_for_leader(&mut lost, 5);
    lost.until("S5 is elected", |run| run.leaders() == [5])?;
    lost.restart(1);
    lost.await_all_messages();
    claim(lost.term(5) == 5 && lost.nodes().all(|node| lost.log(node) == [1, 3]), "(d)")?;
    steps.push(step(&lost, "simple"));

    run.await_all_messages();
    claim(has_logs(&run, &[&[1, 2, 4], &[1, 2, 4], &[1, 2, 4], &[1], &[1, 3]]) && run.commit_index(1) == 3, "(e)")?;
    run.restart(5);
    claim(!who_can_win(&run.session)[4].can_win, "S5 cannot win")?;
    steps.push(step(&run, "simple"));
    Ok(steps)
}
