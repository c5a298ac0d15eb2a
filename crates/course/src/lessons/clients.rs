//! What somebody sees who only calls the cluster.

use crate::plan::{Plan, Played, choices, committed, node, other, tells, variant};
use crate::script::{Patience, Script, claim, id};
use raftwerk::lesson::Chapter;
use raftwerk::raft::Ask;
use raftwerk::session::Condition;
use raftwerk::sim::{ClientOptions, Command, Outcome, Want, Writes, client_id};

pub static ALL: &[Plan] = &[
    Plan { name: "no-answer", path: 0, minutes: 5, chapters: no_answer_chapters, still: 0, seed: 1, play: no_answer },
    Plan {
        name: "leader-reads",
        path: 4,
        minutes: 4,
        chapters: leader_reads_chapters,
        still: 1,
        seed: 1,
        play: leader_reads,
    },
    super::leases::PLAN,
];

// No answer came. Did my write happen?

fn no_answer_chapters() -> Vec<Chapter> {
    let done = [committed(0, 0)];
    let x = [Condition::Value { node: 1, x: 1 }, Condition::Value { node: 1, x: 2 }];
    let sum = [Condition::Value { node: 1, x: 3 }, Condition::Value { node: 1, x: 4 }];
    vec![choices(&done, &[1]), choices(&x, &[1]), other(choices(&sum, &[1]))]
}

/// Whether a client has been told that its last request is done.
fn is_told(run: &Script, client: usize) -> bool {
    let last = run.session.sim().clients()[client].requests().next_back();
    last.is_some_and(|request| matches!(request.outcome, Outcome::Acknowledged { .. }))
}

/// Cuts what node 1 sends to client 1, or mends it.
fn cut_answers(run: &mut Script, is_cut: bool) {
    run.act(Command::SetCut { from: id(1), to: client_id(0), is_cut });
}

fn no_answer(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Patience::Slow);
    run.t(1);
    run.land();
    for _ in 0..2 {
        run.act(Command::AddClient { options: ClientOptions::default() });
    }
    cut_answers(&mut run, true);
    run.act(Command::ClientRequest { client: 0, key: 0, value: 1 });
    run.on(600);
    run.act(Command::ClientRequest { client: 1, key: 0, value: 2 });
    run.on(500);
    cut_answers(&mut run, false);
    run.on(200);
    let silent = run.here();
    claim(
        run.done(1) == 2 && run.x(1) == Some(2) && !is_told(&run, 0) && is_told(&run, 1),
        "both are done, one is told",
    )?;
    run.until("client 1 is answered", |run| is_told(run, 0))?;
    let answered = run.here();
    claim(run.x(1) == Some(1) && run.log(1).len() == 3, "the old wish was carried out again")?;
    run.on(500);
    let (mut again, adds) = in_sessions(seed)?;
    again.until("client 1 is answered", |run| is_told(run, 0))?;
    let sum = again.here();
    claim(again.x(1) == Some(3) && again.log(1).len() == 5, "the repeat is in the log and changes nothing")?;
    again.on(500);
    let places = [(silent, Some(silent)), (silent, Some(answered)), (adds, Some(sum))];
    variant(seed, &[&run, &again], &places, true)
}

/// The same with clients that add, each in a session: up to the moment at which client 1 has heard nothing.
fn in_sessions(seed: u64) -> Result<(Script, u64), String> {
    let mut run = Script::new(3, seed, Patience::Slow);
    run.t(1);
    run.land();
    for _ in 0..2 {
        run.act(Command::AddClient { options: ClientOptions { writes: Writes::AddOnce, ..ClientOptions::default() } });
    }
    run.act(Command::ClientRequest { client: 0, key: 0, value: 1 });
    let has_session = |run: &Script| {
        run.session.sim().clients()[0]
            .requests()
            .any(|it| it.want == Want::Register && matches!(it.outcome, Outcome::Acknowledged { .. }))
    };
    run.until("client 1 has a session", has_session)?;
    cut_answers(&mut run, true);
    run.act(Command::ClientRequest { client: 1, key: 0, value: 2 });
    run.on(1_100);
    cut_answers(&mut run, false);
    run.on(200);
    let silent = run.here();
    claim(run.x(1) == Some(3) && !is_told(&run, 0) && is_told(&run, 1), "both have added, one is told")?;
    Ok((run, silent))
}

// May the leader answer a read by itself?

fn leader_reads_chapters() -> Vec<Chapter> {
    let x = [Condition::Value { node: 1, x: 1 }, Condition::Value { node: 1, x: 2 }];
    vec![tells(&[1]), choices(&x, &[1]), node(Condition::Value { node: 0, x: 2 }, &[]), tells(&[1])]
}

fn leader_reads(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Patience::Slow);
    run.t(1);
    run.land();
    run.write(1, 1);
    run.land();
    run.beat();
    let whole = run.here();
    claim(run.nodes().all(|node| run.x(node) == Some(1)), "x is 1 everywhere")?;
    run.split(&[&[2, 3], &[1]]);
    run.t(2);
    run.land();
    run.write(2, 2);
    run.land();
    let parted = run.here();
    claim(run.leaders() == [1, 2], "node 1 believes that it leads")?;
    claim([1, 2, 3].map(|node| run.x(node)) == [Some(1), Some(2), Some(1)], "node 2 alone says 2")?;
    run.act(Command::Ask { replica: id(1), ask: Ask::Read { key: 0 } });
    run.on(300);
    let asked = run.here();
    run.on(500);
    variant(seed, &[&run], &[(whole, None), (parted, Some(parted)), (parted, Some(parted)), (asked, None)], true)
}
