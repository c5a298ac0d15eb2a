//! The basics of elections and replication.

use crate::plan::{Plan, Played, choices, committed, leads, node, other, task, tells, variant};
use crate::script::{Claim, Patience, Script, claim, id, start};
use raftwerk::lesson::Chapter;
use raftwerk::raft::RoleKind;
use raftwerk::session::Condition;
use raftwerk::sim::{ClientOptions, Command, LinkConditions, Outcome, client_id};

pub static ALL: &[Plan] = &[
    Plan { name: "who-leads", path: 0, minutes: 3, chapters: who_leads_chapters, still: 1, seed: 7, play: who_leads },
    Plan { name: "two-ask-at-once", path: 1, minutes: 3, chapters: two_ask_chapters, still: 0, seed: 1, play: two_ask },
    Plan {
        name: "write-done",
        path: 0,
        minutes: 4,
        chapters: write_done_chapters,
        still: 1,
        seed: 1,
        play: write_done,
    },
    Plan {
        name: "leader-dies",
        path: 1,
        minutes: 4,
        chapters: leader_dies_chapters,
        still: 0,
        seed: 1,
        play: leader_dies,
    },
    Plan {
        name: "two-leaders",
        path: 0,
        minutes: 4,
        chapters: two_leaders_chapters,
        still: 1,
        seed: 1,
        play: two_leaders,
    },
    Plan {
        name: "longest-log",
        path: 0,
        minutes: 5,
        chapters: longest_log_chapters,
        still: 0,
        seed: 1,
        play: longest_log,
    },
    Plan {
        name: "how-many-may-fail",
        path: 1,
        minutes: 4,
        chapters: may_fail_chapters,
        still: 1,
        seed: 1,
        play: may_fail,
    },
    Plan { name: "lose-a-write", path: 1, minutes: 10, chapters: lose_chapters, still: 1, seed: 1, play: lose },
    super::consensus::PLAN,
];

// Who leads when nobody does?

fn who_leads_chapters() -> Vec<Chapter> {
    vec![
        node(Condition::Role { node: 0, role: RoleKind::Candidate }, &[]),
        tells(&[]),
        tells(&[]),
        node(leads(0), &[]),
        task(&[Condition::NoMajority]),
    ]
}

fn who_leads(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Live);
    let asks = |run: &Script| run.nodes().find(|&node| run.role(node) == Some(RoleKind::Candidate));
    run.until("somebody asks", |run| asks(run).is_some())?;
    let (first, asked) = (asks(&run).expect("just seen"), run.here());
    claim(run.granted(first) == [first], "it begins with its own vote")?;
    run.until("a leader", |run| !run.leaders().is_empty())?;
    let (leader, led) = (run.leaders()[0], run.here());
    claim(leader == first && run.term(leader) == 1, "the first to ask leads term 1")?;
    claim(run.granted(leader).len() >= 3 || run.term(leader) == 1, "it has three votes")?;
    run.hear_first_beat();
    let beaten = run.here();
    run.await_beat();
    run.here();
    claim(run.leaders() == [leader], "it still leads")?;
    run.crash(leader);
    run.land();
    let alone = run.here();
    claim(run.leaders().is_empty(), "nobody leads after the crash")?;
    run.until("the next leader", |run| !run.leaders().is_empty())?;
    let next = run.here();
    claim(run.term(run.leaders()[0]) == 2, "the next one leads term 2")?;
    run.on(500);
    run.crash(run.leaders()[0]);
    let third = run.nodes().find(|&node| run.role(node).is_some()).expect("three are left");
    run.crash(third);
    run.on(3_000);
    let two = run.here();
    let places = [(0, Some(asked)), (led, None), (beaten, None), (alone, Some(next)), (next, Some(two))];
    variant(seed, &[&run], &places, true)
}

// What if two ask at once?

fn two_ask_chapters() -> Vec<Chapter> {
    let leaders = [Condition::Leaders(0), Condition::Leaders(1), Condition::Leaders(2)];
    vec![choices(&leaders, &[1, 2]), node(leads(0), &[]), tells(&[])]
}

fn two_ask(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(4, seed, Patience::Live);
    run.t(1);
    run.t(2);
    let both = run.here();
    run.deliver(1, 3)?;
    run.deliver(2, 4)?;
    run.land();
    let tie = run.here();
    claim((run.granted(1), run.granted(2)) == (vec![1, 3], vec![2, 4]), "two against two")?;
    claim(run.leaders().is_empty(), "term 1 has no leader")?;
    run.until("a leader", |run| !run.leaders().is_empty())?;
    claim(run.term(run.leaders()[0]) == 2, "the first to wake leads term 2")?;
    let led = run.here();
    run.on(500);
    variant(seed, &[&run], &[(both, Some(tie)), (tie, Some(led)), (led, None)], true)
}

// When is a write done?

fn write_done_chapters() -> Vec<Chapter> {
    let copies = [1, 2, 3, 5].map(|count| Condition::Copies { offset: 0, count });
    vec![tells(&[4, 5]), choices(&copies, &[1]), node(committed(0, 0), &[]), tells(&[2, 3])]
}

fn write_done(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Slow);
    run.t(1);
    run.land();
    claim(run.leaders() == [1], "node 1 leads")?;
    for far in [4, 5] {
        let slow = LinkConditions { latency_min_us: 3_000_000, latency_max_us: 3_000_000, ..LinkConditions::default() };
        run.act(Command::SetLink { link: Some((id(1), id(far))), conditions: slow });
    }
    run.act(Command::AddClient { options: ClientOptions::default() });
    let calm = run.here();
    run.act(Command::ClientRequest { client: 0, key: 0, value: 7 });
    run.until("node 1 has the write", |run| run.log(1).len() == 1)?;
    let written = run.here();
    let answered = |run: &Script| {
        let last = run.session.sim().clients()[0].requests().next_back();
        last.is_some_and(|request| matches!(request.outcome, Outcome::Acknowledged { .. }))
    };
    run.until("the client hears", answered)?;
    let heard = run.here();
    claim(run.nodes().filter(|&node| !run.log(node).is_empty()).eq([1, 2, 3]), "three of five have it")?;
    claim(run.nodes().filter(|&node| run.done(node) == 1).eq([1]), "node 1 alone knows")?;
    run.beat();
    let told = run.here();
    claim(run.nodes().all(|node| run.done(node) == 1), "all know")?;
    run.on(500);
    variant(seed, &[&run], &[(calm, None), (written, Some(heard)), (heard, Some(heard)), (told, None)], true)
}

// The leader dies. What is lost?

fn leader_dies_chapters() -> Vec<Chapter> {
    let wins = [leads(4)];
    let fate = [Condition::EntryTerm { node: 2, offset: 2, term: 1 }];
    vec![
        tells(&[1]),
        choices(&wins, &[4]),
        choices(&fate, &[1]),
        other(choices(&[Condition::Value { node: 2, x: 1 }], &[2])),
    ]
}

fn leader_dies(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Slow);
    run.t(1);
    run.land();
    run.write(1, 1);
    run.land();
    run.split(&[&[1, 2, 3], &[4], &[5]]);
    run.write(1, 2);
    run.land();
    run.split(&[&[1], &[2], &[3], &[4], &[5]]);
    run.write(1, 3);
    run.land();
    run.heal();
    let before = run.here();
    let holders = |run: &Script, count: usize| run.nodes().filter(|&node| run.log(node).len() >= count).count();
    claim([1, 2, 3].map(|count| holders(&run, count)) == [5, 3, 1], "one everywhere, one on three, one alone")?;
    claim(run.done(1) == 2, "two are done")?;
    run.crash(1);
    run.wakes(4)?;
    let asks = run.here();
    run.land();
    let refused = run.here();
    claim(run.leaders().is_empty() && run.granted(4) == [4, 5], "nodes 2 and 3 refuse")?;
    run.wakes(2)?;
    run.land();
    claim(run.leaders() == [2], "node 2 wins")?;
    run.write(2, 4);
    run.land();
    run.start(1, false);
    let back = run.here();
    claim(run.log(1).len() == 3 && run.log(2).len() == 3, "both have a third write")?;
    run.beat();
    run.beat();
    let cut = run.here();
    claim(run.nodes().all(|node| run.log(node) == run.log(2)), "all logs are the same")?;
    let (unannounced, places) = crash_after_commit(seed)?;
    variant(seed, &[&run, &unannounced], &[(before, None), (asks, Some(refused)), (back, Some(cut)), places], true)
}

/// The leader commits x = 1 and crashes before any follower learns of the commit.
fn crash_after_commit(seed: u64) -> Result<(Script, (u64, Option<u64>)), String> {
    let mut run = Script::with(5, seed, Patience::Slow, true, Vec::new());
    run.t(1);
    run.land();
    run.write(1, 1);
    run.land();
    claim(run.x(1) == Some(1) && (2..=5).all(|node| run.x(node).is_none()), "only the leader has applied x = 1")?;
    run.crash(1);
    let crashed = run.here();
    run.t(2);
    run.until("node 2 applies x = 1", |run| run.x(2) == Some(1))?;
    claim(run.leaders() == [2] && run.log(2) == [1, 1, 2] && run.done(2) == 3, "its own entry commits x = 1")?;
    let applied = run.here();
    Ok((run, (crashed, Some(applied))))
}

// Can there be two leaders?

fn two_leaders_chapters() -> Vec<Chapter> {
    let count = [Condition::Leaders(0), Condition::Leaders(1), Condition::Leaders(2)];
    let done = [committed(1, 0), committed(3, 0)];
    vec![choices(&count, &[3]), choices(&done, &[1, 3]), tells(&[1]), task(&[Condition::NoMajority])]
}

fn two_leaders(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Slow);
    run.t(1);
    run.land();
    run.split(&[&[3, 4, 5], &[1, 2]]);
    run.t(3);
    let asks = run.here();
    run.land();
    let both = run.here();
    claim(run.leaders() == [1, 3] && (run.term(1), run.term(3)) == (1, 2), "two lead, in two terms")?;
    run.write(1, 1);
    run.write(3, 2);
    let written = run.here();
    run.land();
    let landed = run.here();
    claim((run.done(1), run.done(3)) == (0, 1), "only node 3 finishes its write")?;
    run.heal();
    run.beat();
    let mended = run.here();
    claim(run.role(1) == Some(RoleKind::Follower) && run.nodes().all(|node| run.log(node) == [2]), "one log is left")?;
    run.split(&[&[1, 2], &[3, 4], &[5]]);
    let parted = run.here();
    run.on(500);
    let places = [(asks, Some(both)), (written, Some(landed)), (mended, None), (mended, Some(parted))];
    variant(seed, &[&run], &places, true)
}

// Does the longest log win?

fn longest_log_chapters() -> Vec<Chapter> {
    let wins = [leads(1)];
    vec![choices(&wins, &[1]), node(Condition::CanWin { node: 0 }, &[]), tells(&[1]), other(choices(&wins, &[1, 4]))]
}

fn longest_log(seed: u64) -> Result<Played, String> {
    let old = [1, 1, 1, 1, 1];
    let logs = |fourth: &[u32], known: u64| {
        vec![
            start(&old, 2, 2),
            start(&[1, 1, 2], 2, known),
            start(&[1, 1, 2], 2, 2),
            start(fourth, 2, 2),
            start(&[1, 1], 2, 2),
        ]
    };
    let mut run = Script::with(5, seed, Patience::Slow, true, logs(&[1, 1, 2], 3));
    run.act(Command::NumberEntries);
    run.t(1);
    let asks = run.here();
    run.land();
    let answered = run.here();
    claim(run.leaders().is_empty() && run.granted(1) == [1, 5], "only node 5 says yes")?;
    run.wakes(2)?;
    run.land();
    claim(run.leaders() == [2], "node 2 wins")?;
    run.beat();
    let equal = run.here();
    claim(run.nodes().all(|node| run.log(node) == [1, 1, 2, 4]), "all logs are node 2's")?;
    let mut again_run = Script::with(5, seed, Patience::Slow, true, logs(&[1, 1], 2));
    again_run.act(Command::NumberEntries);
    again_run.t(1);
    let again = again_run.here();
    again_run.land();
    let won = again_run.here();
    claim(again_run.leaders() == [1], "now node 1 wins")?;
    again_run.beat();
    let places = [(asks, Some(answered)), (answered, Some(answered)), (equal, None), (again, Some(won))];
    variant(seed, &[&run, &again_run], &places, true)
}

// How many may fail?

fn may_fail_chapters() -> Vec<Chapter> {
    let done = |entry: u64| [committed(0, entry - 1)];
    vec![choices(&done(2), &[4]), choices(&done(3), &[3]), task(&done(3)), tells(&[])]
}

fn may_fail(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Slow);
    run.t(1);
    run.land();
    let write = |run: &mut Script, value: u64| -> Claim {
        run.write(1, value);
        run.on(6_000);
        claim(run.leaders() == [1], "node 1 leads throughout")
    };
    run.crash(5);
    write(&mut run, 1)?;
    run.crash(4);
    let two_down = run.here();
    write(&mut run, 2)?;
    let (second, is_done) = (run.here(), run.done(1) == 2);
    run.crash(3);
    let three_down = run.here();
    write(&mut run, 3)?;
    let third = run.here();
    claim(is_done && run.done(1) == 2, "the second write is done, the third is not")?;
    run.start(3, false);
    run.beat();
    let back = run.here();
    claim(run.done(1) == 3, "then it is done")?;
    let places = [(two_down, Some(second)), (three_down, Some(third)), (third, Some(back)), (back, None)];
    variant(seed, &[&run], &places, true)
}

// Can you lose a write that was done?

fn lose_chapters() -> Vec<Chapter> {
    vec![task(&[leads(3)]), task(&[Condition::Vanished]), task(&[Condition::Broken]), tells(&[])]
}

fn lose(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Patience::Live);
    run.act(Command::AddClient { options: ClientOptions::default() });
    run.act(Command::SetRate { client: 0, every_us: 1_000_000 });
    run.until("a leader", |run| !run.leaders().is_empty())?;
    run.on(1_500);
    let start = run.here();
    claim(run.leaders() != [3], "another node leads")?;
    run.t(3);
    run.land();
    claim(run.leaders() == [3], "node 3 leads")?;
    let led = run.here();
    run.on(3_000);
    // The client stays with node 3, alone with it.
    run.split(&[&[1, 2, 4, 5], &[3, client_id(0).0 + 1]]);
    run.on(2_000);
    run.until("another leader", |run| run.leaders().iter().any(|&node| node != 3))?;
    run.heal();
    run.until("a write is on no log any more", |run| run.session.holds(Condition::Vanished, 0))?;
    let gone = run.here();
    variant(seed, &[&run], &[(start, Some(led)), (led, Some(gone)), (gone, None), (gone, None)], true)
}
