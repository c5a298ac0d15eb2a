//! Why each rule is there: take it away, and see what breaks.

use crate::plan::{Plan, Played, choices, leads, other, tells, variant};
use crate::script::{Patience, Script, claim, id, start};
use raftwerk::lesson::Chapter;
use raftwerk::raft::classic::{ClassicSettings, Rules};
use raftwerk::raft::{MemberChange, ProtocolSettings, ReplicaSet, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::Condition;
use raftwerk::sim::Command;

pub static ALL: &[Plan] = &[
    Plan { name: "pre-vote", path: 2, minutes: 5, chapters: pre_vote_chapters, still: 0, seed: 1, play: pre_vote },
    Plan { name: "vote-on-disk", path: 0, minutes: 5, chapters: on_disk_chapters, still: 0, seed: 1, play: on_disk },
    super::old_entry::PLAN,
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

fn pre_vote(seed: u64) -> Result<Played, String> {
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

fn on_disk(seed: u64) -> Result<Played, String> {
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

fn heartbeat(seed: u64) -> Result<Played, String> {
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

fn three_to_five(seed: u64) -> Result<Played, String> {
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
