//! Plays Figures 7 and 8 of the Raft paper, and captures them as walkthroughs: series of saved moments that the reader
//! steps through. The note for each step is a chapter in `<language>.toml`. A log is written as the terms of its
//! entries.
//!
//! The script numbers nodes from 1. `write(1, 2)` writes x = 2 at node 1, and `drop_messages(1, &[4])` drops the
//! messages from node 1 to node 4.

use crate::script::{Script, Timeouts, claim, initial_state};
use raftwerk::internal::lesson::walkthrough::Step;
use raftwerk::internal::report::wording::who_can_win;

fn with_node_names(script: &Script, names: &[&str]) -> Script {
    let mut run = script.session.base().clone();
    run.names = names.iter().map(|&name| name.to_owned()).collect();
    Script::from_run(run)
}

/// Captures the current moment, to be shown in the view with this name.
fn capture_step(script: &Script, view_name: &str) -> Step {
    Step { view: view_name.to_owned(), ..Step::at(&script.session) }
}

fn has_logs(script: &Script, logs: &[&[u32]]) -> bool {
    script.nodes().map(|node| script.log(node)).eq(logs.iter().copied())
}

/// A new leader, L, repairs the logs of six followers.
pub fn figure_7() -> Result<Vec<Step>, String> {
    let logs: [&[u32]; 7] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    // Seven nodes with seed 1. Each starts in term 7, with commit index 0.
    let script = Script::new(7, 1, Timeouts::Forced).starting_from(logs.map(|log| initial_state(log, 7, 0)).into());
    let mut script = with_node_names(&script, &["L", "a", "b", "c", "d", "e", "f"]);
    script.assign_entry_values();
    script.force_timeout(1);
    script.run_until("L is elected", |script| script.leaders() == [1])?;
    let mut steps = vec![capture_step(&script, "simple")];

    // A side branch of the run shows who could be elected if L crashed now. Ids count from 0, so 1 is node a.
    let mut leaderless_script = Script { session: script.session.clone() };
    leaderless_script.drop_messages(1, &[2, 3, 4, 5, 6, 7]);
    leaderless_script.crash(1);
    leaderless_script.await_all_messages();
    let possible_winners = who_can_win(&leaderless_script.session)
        .into_iter()
        .filter(|candidacy| candidacy.can_win)
        .map(|candidacy| candidacy.id.0);
    claim(possible_winners.eq([1, 3, 4]), "only a, c and d can win")?;
    steps.push(capture_step(&leaderless_script, "election"));

    claim(
        script.term(1) == 8 && (2..=7).all(|node| script.next_and_match_index(1, node) == Some((11, 0))),
        "every nextIndex is 11",
    )?;
    steps.push(capture_step(&script, "state"));

    script.await_all_messages();
    claim(
        has_logs(&script, &[logs[0], logs[0], logs[0], logs[3], logs[4], logs[0], logs[0]]),
        "only c and d still differ",
    )?;
    steps.push(capture_step(&script, "state"));

    // The extra entries of c and d are removed only when a new entry conflicts with them.
    script.write(1, 30);
    script.await_all_messages();
    claim(
        script.nodes().all(|node| script.log(node) == script.log(1)) && script.commit_index(1) == 11,
        "all logs match and are committed",
    )?;
    steps.push(capture_step(&script, "state"));
    Ok(steps)
}

/// Restarts a node and holds two elections. The first one is for a term in which the others have already voted.
fn restart_and_run_for_leader(script: &mut Script, node: u8) {
    script.restart(node);
    script.force_timeout(node);
    script.await_all_messages();
    script.force_timeout(node);
}

/// An entry of an earlier term reaches a majority, and is then either overwritten (d) or committed (e).
pub fn figure_8() -> Result<Vec<Step>, String> {
    let mut script = with_node_names(
        // Five nodes with seed 1. Each starts in term 1, with one committed entry of that term.
        &Script::new(5, 1, Timeouts::Forced).starting_from(vec![initial_state(&[1], 1, 1); 5]),
        &["S1", "S2", "S3", "S4", "S5"],
    );
    script.force_timeout(1);
    script.await_all_messages();
    // (a) S1 leads term 2, and replicates index 2 only to S2.
    script.write(1, 2);
    script.drop_messages(1, &[3, 4, 5]);
    script.await_all_messages();
    claim(has_logs(&script, &[&[1, 2], &[1, 2], &[1], &[1], &[1]]), "(a)")?;
    let mut steps = vec![capture_step(&script, "simple")];

    script.crash(1);
    // (b) S5 wins term 3, and appends another entry at index 2, which reaches nobody.
    script.force_timeout(5);
    script.await_all_messages();
    script.write(5, 3);
    script.drop_messages(5, &[1, 2, 3, 4]);
    claim(has_logs(&script, &[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]]), "(b)")?;
    steps.push(capture_step(&script, "simple"));

    // (c) S1 wins term 4, and replicates its old entry to a majority.
    script.crash(5);
    restart_and_run_for_leader(&mut script, 1);
    script.run_until("S1 is elected", |script| script.leaders() == [1])?;
    script.drop_messages(1, &[4]);
    script.await_all_messages();
    script.write(1, 4);
    script.drop_messages(1, &[4]);
    claim(has_logs(&script, &[&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]]) && script.commit_index(1) < 2, "(c)")?;
    steps.push(capture_step(&script, "simple"));

    // (d) In a copy of the run, S1 crashes, and S5 overwrites that entry.
    let mut overwrite_script = Script { session: script.session.clone() };
    overwrite_script.drop_messages(1, &[2, 3, 4, 5]);
    overwrite_script.crash(1);
    restart_and_run_for_leader(&mut overwrite_script, 5);
    overwrite_script.run_until("S5 is elected", |script| script.leaders() == [5])?;
    overwrite_script.restart(1);
    overwrite_script.await_all_messages();
    claim(
        overwrite_script.term(5) == 5 && overwrite_script.nodes().all(|node| overwrite_script.log(node) == [1, 3]),
        "(d)",
    )?;
    steps.push(capture_step(&overwrite_script, "simple"));

    // (e) In the original run, the entry of term 4 reaches a majority, which commits the old entry too.
    script.await_all_messages();
    claim(
        has_logs(&script, &[&[1, 2, 4], &[1, 2, 4], &[1, 2, 4], &[1], &[1, 3]]) && script.commit_index(1) == 3,
        "(e)",
    )?;
    script.restart(5);
    claim(!who_can_win(&script.session)[4].can_win, "S5 cannot win")?;
    steps.push(capture_step(&script, "simple"));
    Ok(steps)
}
