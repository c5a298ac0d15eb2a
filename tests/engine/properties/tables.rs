//! The state table: pasted logs, unreachable states, and states from real runs.

use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::report::{finding, narration};
use raftwerk::internal::setup::paste::{Answer, Meaning, Scope};
use raftwerk::internal::setup::{Cell, Column, Role, Table, evaluate, paste};
use raftwerk::raft::{Family, ProtocolSettings, Replica, ReplicaId, Verdict};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Groups, TraceEventKind};

pub fn table(logs: &str) -> Table {
    let mut table = Table::empty(&Run::newcomer());
    table.paste(logs).unwrap();
    table
}

pub fn start(table: &Table) -> Session {
    let outcome = evaluate(table);
    assert_eq!(outcome.findings, [], "{table:?}");
    Session::from_run(outcome.run.unwrap()).unwrap()
}

fn column(table: &Table, column: Column) -> Vec<String> {
    table.rows.iter().map(|row| row.get(column).to_owned()).collect()
}

/// Applies a fault or a write and runs a few events. Leaders change often, so logs diverge.
pub fn disturb(session: &mut Session, random: &mut Random) {
    let ids: Vec<_> = session.sim().ids().collect();
    let (replica, leader) = (random.pick(&ids), session.leader().map_or(ids[0], |(id, _)| id));
    let mut groups = Groups::default();
    ids.iter().for_each(|&id| groups.put(id, random.pick(&[0, 0, 1])));
    let append = Command::Append { replica: leader, key: 0, value: session.position(), count: 1 };
    let _ = session.act_all(&match random.below(8) {
        0 | 1 => vec![Command::Partition { groups }, append],
        2 => vec![
            append,
            Command::Crash { replica: leader, keep_unflushed: false },
            Command::Restart { replica: leader, is_wiped: false },
        ],
        3 => vec![Command::Heal],
        4 => vec![append],
        _ => vec![Command::SetTimeout { replica, after_us: 0 }],
    });
    session.forget_others();
    for _ in 0..random.below(16) {
        session.step();
    }
}

pub fn cluster(family: Family, seed: u64, random: &mut Random) -> Session {
    let mut run = Run::of(family).at_start(seed);
    run.replicas = random.pick(&[3, 4, 5, 5]);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.batch = random.pick(&[1, 16]);
    }
    Session::from_run(run).unwrap()
}

#[test]
fn logs_are_read_as_people_write_them() {
    for text in [
        "S1: 1 1 2\nS2: 1 3",
        "1 1 2\r\n1 3\r\n",
        "1,1,2; 1,3",
        "sep=,\nHomework,,,\nMachine,1,2,3\nS1,1,1,2\nS2,1,3",
        "\u{feff}S1 = [1, 1, 2]\nS2 = [1, 3]",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t",
        "S1:\t1\t1\t2\nS2:\t1\t3",
        "node,log\n1,\"1,1,2\"\n2,\"1,3\"",
        "node,1,2,3\na,1,1,2\nb,1,3,",
        "| Server | 1 | 2 | 3 |\n|:--|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| **S2** | 1 | 3 | |",
        "| | 1 | 2 | 3 |\n|---|---|---|---|\n| 1 | 1 | 1 | 2 |\n| 2 | 1 | 3 | - |",
        "```\nlog index 1 2 3\n(a) 1 1 2\n(b) 1 3\n```",
        "- Server 1 T1 T1 T2\n- Server 2 T1 T3",
        "节点 1：1，1，2\n节点 2：1、3",
    ] {
        assert_eq!(column(&table(text), Column::Log), ["1 1 2", "1 3"], "{text}");
    }
    assert_eq!(column(&table("1 2 3\n1 2"), Column::Log), ["1 2 3", "1 2"]);
    assert_eq!(column(&table("S1:\nS2: 1"), Column::Log), ["", "1"]);
    assert_eq!(column(&table("S1,n/a,2\nS2 -1 2"), Column::Log), ["n/a 2", "-1 2"]);
    let mut kept = table("1");
    assert!(kept.paste(&"1\n".repeat(26)).is_err());
    assert_eq!(kept, table("1"));
}

#[test]
fn an_unreachable_state_is_flagged_at_its_cell() {
    use Column::{Commit, Log, Match, Term, Vote};
    for (logs, cells, cell, property) in [
        ("1 1 3 2", vec![], Cell::Text(0, Log), "Terms never decrease"),
        ("1,,2", vec![], Cell::Text(0, Log), "Log Matching"),
        ("1 2; 1 1 2", vec![], Cell::Text(1, Log), "Election Safety"),
        ("1 1 3 3 3 5; 1 1 2 2 3", vec![], Cell::Text(1, Log), "Log Matching"),
        ("1 3", vec![(0, Term, "2")], Cell::Text(0, Term), "Monotonic Term"),
        ("leader a: 1; leader b: 1; 1", vec![], Cell::Role(1), "Election Safety"),
        ("leader: 1; 1 1; 1", vec![(0, Term, "1")], Cell::Role(0), "Leader Append-Only"),
        ("leader: 1 1 1; 1 2; 1 2", vec![], Cell::Role(0), "Election restriction"),
        ("1 2; 1; 1", vec![(1, Term, "1"), (2, Term, "1")], Cell::Text(0, Log), "Majority vote"),
        ("1; 1; 1", vec![(0, Term, "2"), (0, Vote, "2"), (1, Term, "1")], Cell::Text(0, Vote), "This vote"),
        ("1 2; 1; 1", vec![(0, Commit, "2")], Cell::Text(0, Commit), "Commit rule"),
        ("1 2; 1 2; 1 3", vec![(0, Commit, "2")], Cell::Text(0, Commit), "Leader Completeness"),
        ("1 2; 1 2; 1 3", vec![(0, Commit, "2"), (2, Commit, "2")], Cell::Text(0, Commit), "State Machine Safety"),
        ("leader: 1 1; 1; 1", vec![(1, Match, "2")], Cell::Text(1, Match), "matchIndex"),
    ] {
        let mut table = table(logs);
        cells.into_iter().for_each(|(row, column, text)| table.rows[row].set(column, text));
        let first = evaluate(&table).findings.into_iter().next().expect(logs);
        let text = finding(&first.problem, Family::Classic).plain(&[]);
        assert!(first.cell == cell && text.starts_with(property), "{logs}: {first:?}");
    }
}

#[test]
fn states_of_real_runs_are_accepted_and_rebuilt() {
    for seed in seeds(60) {
        let mut random = Random::new(seed);
        let mut session = cluster(Family::Classic, seed, &mut random);
        for _ in 0..30 {
            disturb(&mut session, &mut random);
            let captured = Table::at_moment(&session);
            let mut rebuilt = start(&captured);
            let again = Table::at_moment(&rebuilt);
            for it in [Column::Log, Column::Term, Column::Commit, Column::Next, Column::Match] {
                assert_eq!(column(&again, it), column(&captured, it), "seed {seed}: {it:?}");
            }
            assert!(again.rows.iter().zip(&captured.rows).all(|(one, other)| one.role == other.role));
            rebuilt.seek(200);
            assert_eq!(rebuilt.sim().violations(), [], "seed {seed}: {captured:?}");
            assert_eq!(Table::at_start(&rebuilt), again, "seed {seed}");
            let logs = column(&captured, Column::Log);
            let text: String = (1..).zip(&logs).map(|(id, log)| format!("S{id}: {log}\n")).collect();
            // A single "12" may have lost a space.
            let answers: Vec<_> =
                (1..=logs.len()).map(|line| Answer::Mark((line, 1), Scope::Single, Meaning::Entry)).collect();
            let mut pasted = Table::empty(&Run::newcomer());
            pasted.use_rows(paste::read(&text, &answers).rows.unwrap());
            assert_eq!(column(&pasted, Column::Log), logs, "seed {seed}");
            start(&pasted);
        }
    }
}

#[test]
fn arbitrary_tables_give_a_finding_or_a_run() {
    for seed in seeds(3_000) {
        let mut random = Random::new(seed);
        let (replicas, family) = (random.pick(&[1, 2, 3, 3]), random.pick(&Family::ALL));
        let mut table = Table::empty(&Run::of(family).resized(replicas));
        for row in &mut table.rows {
            row.role = random.pick(&[
                Role::Follower,
                Role::Follower,
                Role::Candidate,
                Role::Leader,
                Role::Crashed,
                Role::Spare,
            ]);
            row.set(Column::Log, random.pick(&["", "1", "1 1", "1 2", "1 1 2", "1 3"]));
            let columns = [
                Column::Term,
                Column::Vote,
                Column::Commit,
                Column::Next,
                Column::Match,
                Column::Timeout,
                Column::Side,
            ];
            row.set(random.pick(&columns), random.pick(&["", "0", "1", "2", "3", "9"]));
        }
        let outcome = evaluate(&table);
        assert!(outcome.run.is_some() || !outcome.findings.is_empty());
        assert!(outcome.findings.iter().all(|it| !finding(&it.problem, Family::Classic).is_empty()));
        if let Some(run) = outcome.run {
            let mut session = Session::from_run(run).unwrap();
            assert_eq!(session.difference(), None);
            assert!(raftwerk::internal::report::entry_forecasts(&session).iter().all(|it| !it.reason.is_empty()));
            session.seek(100);
        }
    }
}

#[test]
fn a_wrong_next_index_is_corrected() {
    for (next, rejections) in [("1", 0), ("5", 3), ("9", 7)] {
        let mut table = table("leader: 4 6 6 6; 4 5 5; 4 6 6 6");
        table.rows[1].set(Column::Next, next);
        let mut session = start(&table);
        let payload = |node| session.sim().log(ReplicaId(node)).unwrap().get(1).unwrap().payload;
        assert_ne!(payload(0), payload(1));
        while session.sim().replica(ReplicaId(1)).unwrap().log().last() != (6, 4) {
            assert!(session.step() && session.position() < 200);
        }
        let rejected = session.sent().filter(
            |it| matches!(it.kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused),
        );
        // A heartbeat repeats one request during the longest search.
        assert_eq!(rejected.count(), rejections + usize::from(next == "9"));
        assert_eq!(session.sim().violations(), []);
    }
}

#[test]
fn timeouts_and_link_delays_decide_an_election() {
    for (timeout, winner) in [("150", None), ("170", None), ("180", Some((ReplicaId(1), 1)))] {
        let mut table = Table::empty(&Run::newcomer());
        table.rows[0].role = Role::Crashed;
        table.rows[1].set(Column::Timeout, "150");
        table.rows[2].set(Column::Timeout, timeout);
        for (from, to, ms) in [(2, 3, 25), (2, 4, 10), (2, 5, 30), (3, 4, 15), (3, 5, 5), (4, 5, 20)] {
            table.rows[from - 1].delays.insert(to - 1, ms.to_string());
        }
        let mut session = start(&table);
        while session.next_due_us() < 300_000 && session.step() {}
        assert_eq!(session.leader(), winner);
        assert_eq!(narration(&session, false).headline.plain(&[]).starts_with("The vote is split"), winner.is_none());
    }
}
