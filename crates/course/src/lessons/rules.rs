//! Why each rule is there: take it away, and see what breaks.

use crate::plan::{Plan, choices, committed, leads, other, tells, third, variant};
use crate::script::{Patience, Script, claim, id, start};
use raftwerk::lesson::{Chapter, Variant};
use raftwerk::raft::classic::{ClassicSettings, Rules};
use raftwerk::raft::{MemberChange, ProtocolSettings, ReplicaSet, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Condition;
use raftwerk::sim::Command;

pub static ALL: &[Plan] = &[
    Plan { name: "pre-vote", path: 2, minutes: 5, chapters: pre_vote_chapters, still: 0, seed: 1, play: pre_vote },
    Plan { name: "vote-on-disk", path: 0, minutes: 5, chapters: on_disk_chapters, still: 0, seed: 1, play: on_disk },
    Plan { name: "old-entry", path: 0, minutes: 6, chapters: old_entry_chapters, still: 1, seed: 1, play: old_entry },
    Plan { name: "heartbeat", path: 2, minutes: 4, chapters: heartbeat_chapters, still: 0, seed: 1, play: heartbeat },
    Plan {
        name: "three-to-five",
        path: 0,
        minutes: 4,
        chapters: three_to_five_chapters,
        still: 0,
        seed: 1,
        play: three_to_five,
    },
    super::joint_consensus::PLAN,
];

// Why does a returning node topple a healthy leader?

fn pre_vote_chapters() -> Vec<Chapter> {
    let leads = [leads(1)];
    vec![choices(&leads, &[1, 3]), other(choices(&leads, &[3]))]
}

/// Node 3 is alone for twenty seconds.
fn alone(seed: u64, pre_vote: bool) -> Result<Script, String> {
    let rules = Rules { no_op: true, pre_vote, ..Rules::default() };
    let settings = ClassicSettings {
        election_min_ms: 1_500,
        election_max_ms: 3_000,
        heartbeat_ms: 1_000,
        rules,
        ..ClassicSettings::default()
    };
    let protocol = ProtocolSettings::Classic(settings);
    let mut run = Script::of(Run::new(protocol, 3, seed));
    run.until("node 1 leads", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [1], "node 1 leads")?;
    run.land();
    run.split(&[&[1, 2], &[3]]);
    run.write(1, 1);
    run.on(20_000);
    claim(run.leaders() == [1] && run.term(1) == 1, "node 1 still leads term 1")?;
    Ok(run)
}

fn pre_vote(seed: u64) -> Result<Variant, String> {
    let mut run = alone(seed, false)?;
    claim(run.term(3) >= 7, "node 3's term has risen")?;
    let before = run.here();
    run.heal();
    run.until("node 1 steps down", |run| run.role(1) != Some(RoleKind::Leader))?;
    let fell = run.here();
    run.until("somebody leads", |run| !run.leaders().is_empty())?;
    claim(run.leaders() != [3], "node 3 lacks the write")?;
    run.on(500);
    let mut again = alone(seed, true)?;
    claim(again.term(3) == 1, "node 3 is still in term 1")?;
    let calm = again.here();
    again.heal();
    again.on(6_000);
    let mended = again.here();
    claim(again.leaders() == [1] && again.term(3) == 1 && again.log(3).len() == 2, "nothing happens")?;
    let places = [(before, Some(fell)), (calm, Some(mended))];
    variant(seed, &[&run, &again], &places, true)
}

// Why must a vote be on disk?

fn on_disk_chapters() -> Vec<Chapter> {
    let leaders = [Condition::Leaders(1), Condition::Leaders(2)];
    vec![choices(&leaders, &[2]), other(choices(&leaders, &[2]))]
}

/// Node 2 has voted for node 1, restarts, and is asked again in the same term.
fn restarted(seed: u64, is_wiped: bool) -> Script {
    let mut run = Script::new(3, seed, Patience::Slow);
    for (from, to) in [(1, 3), (3, 1)] {
        run.act(Command::SetCut { from: id(from), to: id(to), is_cut: true });
    }
    run.t(1);
    run.land();
    run.crash(2);
    run.start(2, is_wiped);
    run.t(3);
    run
}

fn on_disk(seed: u64) -> Result<Variant, String> {
    let mut run = restarted(seed, true);
    claim(run.leaders() == [1] && run.term(3) == 1, "both are in term 1")?;
    let asks = run.here();
    run.until("node 3 leads too", |run| run.leaders() == [1, 3])?;
    let both = run.here();
    claim(run.term(1) == run.term(3), "in one term")?;
    run.land();
    run.on(500);
    let mut again = restarted(seed, false);
    let kept = again.here();
    again.land();
    let refused = again.here();
    claim(again.leaders() == [1] && again.granted(3) == [3] && again.is_kept(), "node 2 refuses")?;
    variant(seed, &[&run, &again], &[(asks, Some(both)), (kept, Some(refused))], false)
}

// It is on a majority. Is it done?

fn old_entry_chapters() -> Vec<Chapter> {
    let wins = [leads(5)];
    let done = [committed(0, 1)];
    let survives = [Condition::EntryTerm { node: 2, offset: 1, term: 2 }];
    vec![
        tells(&[1, 2, 5]),
        choices(&done, &[1, 3]),
        choices(&wins, &[5]),
        other(choices(&wins, &[5])),
        third(choices(&survives, &[2])),
    ]
}

/// Somebody asks until he is elected: others have higher terms at first.
fn elect(run: &mut Script, node: u8) -> Result<(), String> {
    for _ in 0..3 {
        run.t(node);
        run.until("the answers", |run| {
            run.role(node) == Some(RoleKind::Leader) || run.session.sim().flights().next().is_none()
        })?;
        if run.role(node) == Some(RoleKind::Leader) {
            return Ok(());
        }
    }
    Err(format!("node {node} is not elected"))
}

/// Up to node 1 in term 4, with its old entry on three nodes. Gives where nodes 1 and 5 have both written and crashed.
fn old_on_three(mut run: Script) -> Result<(Script, u64), String> {
    run.t(1);
    run.land();
    run.split(&[&[1, 2], &[3], &[4], &[5]]);
    run.write(1, 2);
    run.until("node 2 has it", |run| run.log(2).len() == 2)?;
    run.crash(1);
    run.land();
    run.split(&[&[3, 4, 5], &[1], &[2]]);
    elect(&mut run, 5)?;
    run.land();
    run.split(&[&[1], &[2], &[3], &[4], &[5]]);
    run.write(5, 3);
    run.crash(5);
    run.land();
    let first = run.here();
    claim(run.log(2).len() == 2 && run.log(3).len() == 1 && run.log(5).len() == 2, "two entries, one on two nodes")?;
    run.start(1, false);
    run.heal();
    elect(&mut run, 1)?;
    run.split(&[&[1, 2, 3], &[4], &[5]]);
    run.until("node 3 has it", |run| run.log(3).len() == 2)?;
    run.land();
    Ok((run, first))
}

fn old_entry(seed: u64) -> Result<Variant, String> {
    let fresh = || Script::with(5, seed, Patience::Slow, false, (0..5).map(|_| start(&[1], 1, 1)).collect());
    let (mut run, first) = old_on_three(fresh())?;
    claim(run.done(1) < 2, "it is not done")?;
    let three = run.here();
    run.on(3_000);
    run.crash(1);
    run.start(5, false);
    run.heal();
    let back = run.here();
    elect(&mut run, 5)?;
    run.beat();
    run.beat();
    let gone = run.here();
    claim([2, 3, 4].into_iter().all(|node| run.log(node) == run.log(5)), "node 5 overwrites it")?;
    let (mut again, _) = old_on_three(fresh())?;
    again.write(1, 4);
    again.until("both are done", |run| run.done(1) == 3)?;
    again.land();
    again.crash(1);
    again.start(5, false);
    again.heal();
    let then = again.here();
    again.t(5);
    again.land();
    let lost = again.here();
    claim(again.role(5) != Some(RoleKind::Leader), "now node 5 cannot win")?;
    let (mut rash, _) = old_on_three(fresh().without("count_own_term"))?;
    claim(rash.done(1) == 2, "node 1 calls it done")?;
    rash.on(3_000);
    rash.crash(1);
    rash.start(5, false);
    rash.heal();
    let told = rash.here();
    elect(&mut rash, 5)?;
    rash.beat();
    rash.beat();
    let replaced = rash.here();
    claim(rash.log(2) == [1, 3], "and it is gone")?;
    let places = [(first, None), (three, Some(three)), (back, Some(gone)), (then, Some(lost)), (told, Some(replaced))];
    variant(seed, &[&run, &again, &rash], &places, false)
}

// Is a heartbeat just a ping?

fn heartbeat_chapters() -> Vec<Chapter> {
    let copies = |count| Condition::Copies { offset: 2, count };
    vec![
        choices(&[Condition::Copies { offset: 1, count: 3 }], &[1]),
        other(choices(&[copies(1), copies(3)], &[1])),
        other(tells(&[2])),
    ]
}

/// Node 1 has an entry that the others lack, and is elected.
fn ahead(mut run: Script) -> Result<Script, String> {
    run.t(1);
    run.until("node 1 leads", |run| run.role(1) == Some(RoleKind::Leader))?;
    Ok(run)
}

fn heartbeat(seed: u64) -> Result<Variant, String> {
    let starts = || [&[1, 1][..], &[1], &[1]].map(|log| start(log, 1, 1)).to_vec();
    let fresh = || Script::with(3, seed, Patience::Slow, false, starts());
    let mut run = ahead(fresh())?;
    let flies = run.here();
    run.land();
    let landed = run.here();
    claim(run.nodes().all(|node| run.log(node) == [1, 1]), "all have it")?;
    run.on(500);
    let mut again = ahead(fresh().without("check_prev"))?;
    again.land();
    claim(again.log(2) == [1], "nobody asks for it")?;
    let silent = again.here();
    again.write(1, 3);
    again.land();
    let done = again.here();
    claim(again.done(1) == 3 && again.log(2).len() == 2 && again.log(3).len() == 2, "node 1 calls three done")?;
    again.crash(1);
    again.t(2);
    again.until("node 2 leads", |run| run.role(2) == Some(RoleKind::Leader))?;
    let lost = again.here();
    again.on(500);
    variant(seed, &[&run, &again], &[(flies, Some(landed)), (silent, Some(done)), (lost, None)], false)
}

// Why not go from three nodes to five in one step?

fn three_to_five_chapters() -> Vec<Chapter> {
    vec![choices(&[Condition::Broken], &[3, 1]), other(choices(&[Condition::Broken], &[3, 1]))]
}

/// Node 3 leads three nodes, and writes a new list of voters on its side of a cut.
fn grown(seed: u64, rule: Option<&str>, who: &[u8], how: MemberChange) -> Result<Script, String> {
    let settings = ClassicSettings {
        election_min_ms: 20_000,
        election_max_ms: 40_000,
        heartbeat_ms: 5_000,
        rules: Rules { no_op: true, ..Rules::default() },
        newcomers: [4, 5].into_iter().map(id).collect(),
        ..ClassicSettings::default()
    };
    let protocol = ProtocolSettings::Classic(settings);
    let mut run = Script::of(Run::new(protocol, 5, seed));
    if let Some(rule) = rule {
        run = run.without(rule);
    }
    run.t(3);
    run.land();
    run.beat();
    run.split(&[&[3, 4, 5], &[1, 2]]);
    let who: ReplicaSet = who.iter().copied().map(id).collect();
    run.act(Command::ChangeMembers { replica: id(3), how, who });
    let has_list = |run: &Script| run.session.sim().votes(id(3)).is_some_and(|votes| votes.voters.all().len() > 3);
    run.until("the new list is there", has_list)?;
    run.land();
    Ok(run)
}

/// Both sides try to finish a write.
fn both_write(run: &mut Script) -> Result<u64, String> {
    run.write(3, 1);
    run.land();
    run.t(1);
    run.until("node 1 leads too", |run| run.role(1) == Some(RoleKind::Leader))?;
    run.write(1, 2);
    run.land();
    Ok(run.here())
}

fn three_to_five(seed: u64) -> Result<Variant, String> {
    let mut run = grown(seed, Some("joint"), &[1, 2, 3, 4, 5], MemberChange::Replace)?;
    let list = run.here();
    let both = both_write(&mut run)?;
    run.on(500);
    let mut again = grown(seed, None, &[4], MemberChange::Add)?;
    let four = again.here();
    let one = both_write(&mut again)?;
    claim(again.is_kept() && again.done(3) < again.done(1), "only nodes 1 and 2 can finish a write")?;
    again.on(500);
    variant(seed, &[&run, &again], &[(list, Some(both)), (four, Some(one))], false)
}
