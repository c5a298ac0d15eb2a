//! Checks the table against the raw state of seeded random runs, without the product's comparisons.

use super::columns::SlotState;
use super::run::{TableOptions, node_table};
use super::table::{CellMark, NodeTable};
use crate::raft::{Entry, Family, Log, Payload, Replica, ReplicaId, RoleKind};
use crate::scenario::Run;
use crate::seeds::{is_quick, sample};
use crate::session::Session;
use crate::sim::{Command, Groups, Sim, Stream, scale};
use std::collections::{BTreeMap, BTreeSet};

fn log(sim: &Sim, id: ReplicaId) -> &Log {
    sim.log(id).or(sim.disk_log(id)).unwrap()
}

fn known_commit(sim: &Sim, id: ReplicaId) -> u64 {
    sim.replica(id).map_or(0, |replica| replica.status().committed.unwrap_or_else(|| replica.listener().next_offset()))
}

/// Calls `check` along runs with writes, crashes, partitions and snapshots. It also gets the entries that any node has
/// ever reported as committed.
fn random_runs(mut check: impl FnMut(&Session, &BTreeMap<u64, Entry>, &str)) {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| sample(0..10_u8).map(move |seed| (family, seed))) {
        let mut session = Session::from_run(Run::of(family).resized(3 + seed % 3).at_start(seed.into())).unwrap();
        let mut stream = Stream::of_link(seed.into(), ReplicaId(0), ReplicaId(1));
        let mut below = |bound: u8| u8::try_from(scale(stream.draw(), bound.into())).unwrap();
        let mut committed = BTreeMap::new();
        for turn in 0..1_500 {
            let (sim, replica) = (session.sim(), ReplicaId(below(session.sim().replicas())));
            let is_leader = sim.replica(replica).is_some_and(|it| it.status().role == RoleKind::Leader);
            let command = match below(120) {
                0..6 if sim.replica(replica).is_none() => Some(Command::Restart { replica, is_wiped: false }),
                0 => Some(Command::Crash { replica, keep_unflushed: true }),
                1 => Some(Command::Heal),
                2 | 3 if is_leader => {
                    let mut groups = Groups::default();
                    groups.put(replica, 1);
                    Some(Command::Partition { groups })
                }
                4 if seed % 2 == 0 => Some(Command::TakeSnapshot { replica }),
                6..26 if is_leader => Some(Command::Append { replica, key: below(2).into(), value: turn, count: 1 }),
                _ => None,
            };
            if command.is_none_or(|command| session.act(command).is_err()) {
                session.step();
            }
            let sim = session.sim();
            for id in sim.ids() {
                let offsets = log(sim, id).start().end_offset..known_commit(sim, id);
                committed.extend(offsets.filter_map(|offset| Some((offset, log(sim, id).get(offset)?))));
            }
            if turn % 7 == 0 {
                check(&session, &committed, &format!("{family:?}, seed {seed}, turn {turn}"));
            }
        }
    }
}

/// Whether a state is a true description of a position in a node's log.
fn is_true(state: SlotState, sim: &Sim, committed: &BTreeMap<u64, Entry>, id: ReplicaId, offset: u64) -> bool {
    let term = |offset: u64| log(sim, id).get(offset).map(|entry| entry.epoch);
    let leader = sim.leader().map(|(leader, _)| log(sim, leader));
    let committed_term = |offset: u64| committed.get(&offset).map(|entry| entry.epoch);
    let leaders_term = |offset: u64| match leader? {
        leader if offset < leader.start().end_offset => committed_term(offset),
        leader => leader.get(offset).map(|entry| entry.epoch),
    };
    let diverges = |other: &dyn Fn(u64) -> Option<u32>| {
        (0..=offset).any(|it| term(it).zip(other(it)).is_some_and(|(a, b)| a != b))
    };
    let is_committed = term(offset).is_some() && term(offset) == committed_term(offset);
    let is_absent = offset >= log(sim, id).end_offset();
    let is_expected = leader.map_or(committed.contains_key(&offset), |leader| offset < leader.end_offset());
    match state {
        SlotState::Unconfirmed | SlotState::Unknown | SlotState::Omitted => panic!("the whole cluster is known"),
        SlotState::Committed => is_committed && offset < known_commit(sim, id),
        SlotState::Unannounced => is_committed && offset >= known_commit(sim, id),
        SlotState::Uncommitted => term(offset).is_some() && !is_committed && !diverges(&leaders_term),
        SlotState::Conflicting => term(offset).is_some() && !is_committed && diverges(&leaders_term),
        SlotState::Superseded => term(offset).is_some() && diverges(&committed_term),
        SlotState::Extra => {
            term(offset).is_some() && !is_committed && leader.is_some() && !is_expected && !diverges(&leaders_term)
        }
        SlotState::Missing => is_absent && is_expected,
        SlotState::Empty => is_absent && !is_expected,
        SlotState::Compacted => offset < log(sim, id).start().end_offset,
        SlotState::Mixed => true,
        SlotState::Stored | SlotState::Withheld => false,
    }
}

fn table(session: &Session, width_rem: f64) -> NodeTable {
    node_table(session, &TableOptions { width_rem, ..TableOptions::default() })
}

#[test]
fn every_cell_and_state_machine_is_true_of_the_run() {
    let (mut seen, mut folds) = (BTreeSet::new(), 0);
    random_runs(|session, committed, context| {
        let sim = session.sim();
        for table in [table(session, 23.0), table(session, 64.0)] {
            let covered: Vec<u64> =
                table.columns.iter().flat_map(|column| column.first_offset..=column.last_offset).collect();
            assert!(
                covered.into_iter().eq(0..sim.ids().map(|id| log(sim, id).end_offset()).max().unwrap()),
                "{context}"
            );
            for row in &table.rows {
                for cell in &row.cells {
                    let is_right = |offset| is_true(cell.slot.state, sim, committed, row.id, offset);
                    assert!(
                        (cell.column.first_offset..=cell.column.last_offset).all(is_right),
                        "{context}: {:?} {cell:?}",
                        row.id
                    );
                    let entry = log(sim, row.id)
                        .get(cell.column.first_offset)
                        .filter(|_| cell.column.first_offset == cell.column.last_offset);
                    assert_eq!(cell.slot.term, entry.map(|entry| entry.epoch), "{context}");
                    seen.insert(cell.slot.state);
                    folds += usize::from(cell.column.is_fold);
                }
                let mut values = BTreeMap::new();
                let applied = sim.replica(row.id).map(|replica| replica.listener().next_offset());
                for (_, entry) in committed.range(..applied.unwrap_or(0)) {
                    if let Payload::Set { key, value } = entry.payload {
                        values.insert(["x", "y"][usize::from(key)], value);
                    }
                }
                let pairs = values.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ");
                let expected = if applied.is_none() {
                    "–"
                } else if pairs.is_empty() {
                    "empty"
                } else {
                    &pairs
                };
                assert_eq!(row.trailing_values[0].value, expected, "{context}");
            }
        }
    });
    let expected = [
        SlotState::Committed,
        SlotState::Unannounced,
        SlotState::Uncommitted,
        SlotState::Conflicting,
        SlotState::Missing,
        SlotState::Compacted,
    ];
    assert!(is_quick() || (folds > 0 && expected.iter().all(|state| seen.contains(state))), "{seen:?}");
}

/// A deposed leader has the longest log, which conflicts with the new leader's from index 5.
fn repair() -> Session {
    let fragment = "#1.AAEBAQAABRMCBQUoGkcBGgXQoX3O-Byvta0BAMjdIgUMAgEHBBcCAgECAwMEBQwCARQQDAQAAQgYAAAABe3kDQ7CCKoBAL_08QIB85e1ngQiNkQbg";
    Session::from_run(Run::from_link(fragment).unwrap().unwrap()).unwrap()
}

#[test]
fn the_leader_is_not_behind_a_longer_log_and_the_first_conflict_is_in_view() {
    let session = repair();
    let (leader, _) = session.leader().unwrap();
    for width_rem in [19.0, 23.0, 40.0, 64.0] {
        let table = table(&session, width_rem);
        assert!(table.rows[leader.index()].cells.iter().all(|cell| cell.slot.state != SlotState::Missing));
        let first = table.cells().find(|cell| cell.slot.state == SlotState::Conflicting).unwrap();
        assert_eq!((first.column.first_offset, first.column.is_fold), (4, false), "{width_rem} rem");
    }
}

#[test]
fn a_selected_message_marks_its_entries_and_the_position_that_it_checks() {
    let session = repair();
    let sim = session.sim();
    let (key, _) = sim.flights().find(|(_, flight)| flight.message.summary().entries > 0).unwrap();
    let message = Some((key.from, key.to, key.number, key.is_copy));
    let table =
        node_table(&session, &TableOptions { width_rem: 64.0, selected_message: message, ..TableOptions::default() });
    let marked = |id: ReplicaId, mark: CellMark| -> Vec<u64> {
        let cells = table.rows[id.index()].cells.iter().filter(|cell| cell.marks.contains(&mark));
        cells.flat_map(|cell| cell.column.first_offset..=cell.column.last_offset).collect()
    };
    assert_eq!((marked(key.to, CellMark::Checked), marked(key.from, CellMark::Checked)), (vec![3], vec![3]));
    assert_eq!(marked(key.from, CellMark::Carried), (4..12).collect::<Vec<_>>());
}

#[test]
fn any_entry_of_a_long_log_can_be_reached() {
    let mut session = Session::newcomer();
    while session.leader().is_none() {
        session.step();
    }
    let (replica, _) = session.leader().unwrap();
    for _ in 0..50 {
        session.act(Command::Append { replica, key: 0, value: 1, count: 10 }).unwrap();
        session.step();
    }
    for offset in [0, 17, 250] {
        let table = node_table(
            &session,
            &TableOptions { width_rem: 23.0, scrolled_offset: Some(offset), ..TableOptions::default() },
        );
        let shown: Vec<u64> =
            table.columns.iter().filter(|column| !column.is_fold).map(|column| column.first_offset).collect();
        assert!(shown.contains(&offset) && shown.contains(&(offset + 1)) && shown.len() < 10, "{shown:?}");
    }
}

#[test]
fn a_consistency_check_marks_two_entries_and_states_their_terms() {
    let mut seen = BTreeSet::new();
    random_runs(|session, committed, context| {
        let table = table(session, 64.0);
        let is_checked = |cell: &&super::table::Cell| cell.marks.contains(&CellMark::Checked);
        let marked: Vec<_> = table
            .rows
            .iter()
            .filter_map(|row| Some((row.id, row.cells.iter().find(is_checked)?.column.first_offset)))
            .collect();
        let Some(note) = table.notes.first() else { return assert!(marked.is_empty(), "{context}") };
        let [(one, offset), (other, same)] = marked[..] else { panic!("{context}: {marked:?}") };
        let terminology = crate::report::wording::words(session);
        assert!(offset == same && note.contains(&format!(" {}:", offset + terminology.first)), "{context}: {note}");
        let terms = [one, other].map(|id| {
            let log = log(session.sim(), id);
            (if offset < log.start().end_offset { committed.get(&offset).copied() } else { log.get(offset) })
                .map(|entry| entry.epoch)
        });
        let names =
            |term: Option<u32>| term.is_some_and(|term| note.contains(&format!("{} {term}", terminology.epoch)));
        let result = note.chars().last().unwrap();
        let is_true = match result {
            '✓' => terms[0] == terms[1] && names(terms[0]),
            '✗' if note.contains("no entry") => {
                let lacking = if terms[0].is_none() { one } else { other };
                terms.contains(&None) && note.contains(&format!("node {lacking} has"))
            }
            '✗' => terms[0] != terms[1] && terms.into_iter().all(names),
            _ => terms.into_iter().any(names),
        };
        assert!(is_true, "{context}: {note}, {terms:?}");
        seen.insert(result);
    });
    assert!(is_quick() || seen == BTreeSet::from(['?', '✓', '✗']), "{seen:?}");
}

#[test]
fn the_tallies_of_joint_consensus_count_the_voters_that_store_the_entry() {
    let read = |path: &str| std::fs::read_to_string(path).unwrap();
    let lessons = crate::lesson::Lesson::read_all(&read("lessons/all.json"), &read("lessons/en.json")).unwrap();
    let lesson = lessons.iter().find(|lesson| lesson.name == "joint-consensus").unwrap();
    let mut marks = BTreeSet::new();
    let chapters = lesson
        .chapters
        .iter()
        .flat_map(|chapter| lesson.variants.iter().zip(&chapter.timings).map(move |it| (chapter, it)));
    for (chapter, (variant, timing)) in chapters {
        let mut session = variant.at(chapter, timing.position).unwrap();
        for _ in 0..60 {
            session.step();
            let sim = session.sim();
            let (Some(sets), Some((leader, _))) = (sim.voters().both(), sim.leader()) else { continue };
            let note = table(&session, 32.0).notes.remove(0);
            let offset = note.split([' ', ':']).nth(1).unwrap().parse::<u64>().unwrap() - 1;
            assert_eq!(offset, known_commit(sim, leader).min(log(sim, leader).end_offset() - 1), "{note}");
            for (set, name) in sets.into_iter().zip(["old", "new"]) {
                let has = set.iter().filter(|&id| log(sim, id).get(offset) == log(sim, leader).get(offset)).count();
                let mark = if 2 * has > set.len() as usize { '✓' } else { '✗' };
                assert!(note.contains(&format!("{mark} {has} of {} {name} voters", set.len())), "{note}");
                marks.insert((name, mark));
            }
        }
    }
    assert_eq!(marks.len(), 4, "{marks:?}");
}

#[test]
fn names_that_begin_alike_get_the_numbers_of_their_nodes() {
    let row_names = |names: [&str; 3]| {
        let mut run = Run::newcomer();
        run.replicas = 3;
        run.names = names.map(str::to_owned).into();
        let table = node_table(&Session::from_run(run).unwrap(), &TableOptions::default());
        table.rows.iter().map(|row| row.name.clone()).collect::<Vec<_>>()
    };
    assert_eq!(row_names(["Frankfurt", "Virginia", "São Paulo"]), ["Frankfurt", "Virginia", "São Paulo"]);
    assert_eq!(row_names(["kafka-server-1a", "kafka-server-1b", ""]), ["1 kafka-server-1a", "2 kafka-server-1b", "3"]);
    assert_eq!(
        row_names(["法兰克福控制器甲", "法兰克福控制器乙", "东京"]),
        ["1 法兰克福控制器甲", "2 法兰克福控制器乙", "3 东京"]
    );
    let long_names = row_names(["kafka-controller-0", "kafka-controller-1", "kafka-controller-2"]);
    assert_eq!(long_names[2], "3 kafka-controlle…");
}
