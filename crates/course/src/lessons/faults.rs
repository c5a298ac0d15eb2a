//! Under faults: for students who know the first hour.

use crate::plan::{Plan, Played, choices, committed, leads, other, tells, variant};
use crate::script::{Patience, Script, claim, id};
use raftwerk::lesson::Chapter;
use raftwerk::raft::RoleKind;
use raftwerk::session::Condition;
use raftwerk::sim::Command;

pub static ALL: &[Plan] = &[
    Plan {
        name: "voted-out-leader",
        path: 1,
        minutes: 5,
        chapters: voted_out_chapters,
        still: 0,
        seed: 1,
        play: voted_out,
    },
    Plan { name: "late-message", path: 1, minutes: 4, chapters: late_chapters, still: 0, seed: 1, play: late },
    Plan { name: "nobody-can-lead", path: 1, minutes: 5, chapters: nobody_chapters, still: 0, seed: 1, play: nobody },
    super::log_repair::PLAN,
    super::safety::PLAN,
    super::timing::PLAN,
    super::figure_16::PLAN,
    super::snapshots::PLAN,
    super::knowledge::PLAN,
];

// Can a leader that was voted out still finish a write?

fn voted_out_chapters() -> Vec<Chapter> {
    let done = [committed(1, 0)];
    vec![
        tells(&[2]),
        choices(&done, &[1, 3]),
        choices(&[Condition::Broken], &[]),
        tells(&[2]),
        other(choices(&done, &[3])),
    ]
}

/// The write is on nodes 1 and 2, and the message to node 3 is stuck.
fn stuck(seed: u64) -> Result<(Script, raftwerk::sim::FlightName), String> {
    let mut run = Script::new(5, seed, Patience::Slow);
    run.t(1);
    run.land();
    run.split(&[&[1, 2, 3], &[4], &[5]]);
    run.write(1, 1);
    let name = run.hold(1, 3)?;
    run.land();
    claim(run.done(1) == 0 && run.log(2).len() == 1, "it is on two nodes")?;
    Ok((run, name))
}

fn voted_out(seed: u64) -> Result<Played, String> {
    let (mut run, name) = stuck(seed)?;
    run.split(&[&[2, 4, 5], &[1, 3]]);
    run.t(2);
    run.until("node 2 leads", |run| run.role(2) == Some(RoleKind::Leader))?;
    let elected = run.here();
    run.set_held(name, false);
    let freed = run.here();
    run.until("node 1 finishes its write", |run| run.done(1) == 1)?;
    claim(run.leaders() == [1, 2] && run.term(1) == 1, "while node 2 leads term 2")?;
    let done = run.here();
    run.land();
    run.heal();
    run.write(2, 2);
    run.beat();
    claim(run.nodes().all(|node| run.log(node) == [1, 2]), "all have both")?;
    let end = run.here();
    let (mut again, name) = stuck(seed)?;
    again.split(&[&[3, 4, 5], &[1, 2]]);
    again.t(4);
    again.until("node 4 leads", |run| run.role(4) == Some(RoleKind::Leader))?;
    again.set_held(name, false);
    let shut = again.here();
    again.land();
    let refused = again.here();
    claim(again.done(1) == 0 && again.log(3).is_empty(), "node 3 does not take it")?;
    let places = [(elected, None), (freed, Some(done)), (done, Some(done)), (end, None), (shut, Some(refused))];
    variant(seed, &[&run, &again], &places, true)
}

// What harm can a late message do?

fn late_chapters() -> Vec<Chapter> {
    let takes = [Condition::Entries { node: 2, count: 2 }, Condition::Entries { node: 2, count: 1 }];
    let keeps = [3, 2, 1].map(|count| Condition::Entries { node: 2, count });
    vec![choices(&takes, &[2]), choices(&keeps, &[2]), other(choices(&keeps[..2], &[2]))]
}

/// All three writes are done, and an old message is still on its way. Gives what happened before.
fn overtaken(run: Script) -> Result<(Script, [u64; 2], raftwerk::sim::FlightName), String> {
    let mut run = run.configure(|raft| raft.off.set_pipelining(true));
    run.t(1);
    run.land();
    run.write(1, 1);
    run.land();
    run.write(1, 2);
    let name = run.hold(1, 2)?;
    run.write(1, 3);
    let both = run.here();
    claim(run.flights(1, 2).len() == 1, "the third write flies")?;
    run.until("it arrives", |run| run.flights(1, 2).is_empty())?;
    let refused = run.here();
    claim(run.log(2).len() == 1, "node 2 refuses it")?;
    run.land();
    claim(run.nodes().all(|node| run.log(node).len() == 3) && run.done(1) == 3, "all three are done")?;
    Ok((run, [both, refused], name))
}

fn late(seed: u64) -> Result<Played, String> {
    let (mut run, [both, refused], name) = overtaken(Script::new(3, seed, Patience::Slow))?;
    let calm = run.here();
    run.set_held(name, false);
    run.land();
    let late = run.here();
    claim(run.log(2).len() == 3, "nothing changes")?;
    run.on(500);
    let careless = Script::new(3, seed, Patience::Slow).without("cut_at_conflict");
    let (mut again, _, name) = overtaken(careless)?;
    let whole = again.here();
    again.set_held(name, false);
    again.land();
    let cut = again.here();
    claim(again.log(2).len() == 2, "the third write is cut")?;
    variant(seed, &[&run, &again], &[(both, Some(refused)), (calm, Some(late)), (whole, Some(cut))], true)
}

// Everyone is up. Why can nobody lead?

fn nobody_chapters() -> Vec<Chapter> {
    let now = [leads(1), leads(2)];
    let then = [Condition::Leaders(1)];
    vec![
        choices(&now, &[1, 2]),
        choices(&[Condition::Leaders(2)], &[2, 4]),
        other(choices(&then, &[1, 3])),
        other(tells(&[])),
    ]
}

fn set_cut(run: &mut Script, (one, two): (u8, u8), is_cut: bool) {
    for (from, to) in [(one, two), (two, one)] {
        run.act(Command::SetCut { from: id(from), to: id(to), is_cut });
    }
}

/// Node 3 led and finished a write on all but node 1; then only node 1's cables to 2, 4 and 5 are left.
fn nobody(seed: u64) -> Result<Played, String> {
    let parted = |mended: (u8, u8)| {
        let mut run = Script::new(5, seed, Patience::Live);
        run.t(3);
        run.until("node 3 leads", |run| run.role(3) == Some(RoleKind::Leader))?;
        run.on(200);
        set_cut(&mut run, (1, 3), true);
        run.write(3, 1);
        run.until("the write is done", |run| run.done(3) == 1)?;
        run.until("all but node 1 have it", |run| [2, 4, 5].iter().all(|&node| run.log(node).len() == 1))?;
        for cable in [(2, 3), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)] {
            set_cut(&mut run, cable, true);
        }
        let cut = run.here();
        run.on(20_000);
        claim(run.leaders() == [3] && run.term(1) > 3, "nobody new leads")?;
        let later = run.here();
        set_cut(&mut run, mended, false);
        let at = run.here();
        run.on(20_000);
        Ok::<_, String>((run, cut, later, at))
    };
    let (mut run, cut, later, at) = parted((2, 4))?;
    claim(run.leaders().len() == 2, "somebody new leads")?;
    let led = run.here();
    let (mut again, _, _, joined) = parted((1, 3))?;
    claim(again.leaders().is_empty(), "nobody leads")?;
    let end = again.here();
    variant(seed, &[&run, &again], &[(cut, Some(later)), (at, Some(led)), (joined, Some(end)), (end, None)], true)
}
