//! The keys and values that the package returns are those of release 1.0, which wrote `tests/golden/fields.txt`.

use raftwerk::internal::report::fields;
use raftwerk::internal::text::STABLE;
use raftwerk::raft::ReplicaId;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{EventName, Property};
use std::collections::BTreeSet;

/// The number of golden links that release 1.0 had.
const LINKS: usize = 110;
const EVENTS: u64 = 400;

/// Replaces each number with `#` and removes repeated list items, so that only the wording remains.
fn wording(text: &str) -> String {
    let mut letters: Vec<char> = text.chars().map(|it| if it.is_ascii_digit() { '#' } else { it }).collect();
    letters.dedup_by(|next, previous| *next == '#' && *previous == '#');
    let text = String::from_iter(letters);
    let mut seen = BTreeSet::new();
    text.split_inclusive([',', ';']).filter(|item| seen.insert(*item)).collect()
}

/// `visited` has the messages whose fields are collected already.
fn collect(session: &Session, visited: &mut Vec<EventName>, lines: &mut BTreeSet<String>) {
    let sim = session.sim();
    let terminology = STABLE.for_run(sim).terminology();
    let mut add =
        |kind: &str, key: &str, value: &str| lines.insert(format!("{} {kind} | {key} | {value}", terminology.protocol));
    if session.position() == 0 {
        for property in Property::ALL {
            add("property", &format!("{property:?}"), STABLE.for_run(sim).property(property).0);
        }
    }
    let is_affected =
        |id: &ReplicaId| visited.is_empty() || session.last_step().iter().any(|event| event.replica == *id);
    for row in sim.ids().take(5).filter(is_affected).flat_map(|id| fields::replica_in(STABLE, session, sim, id)) {
        add("node", row.name, &row.value);
    }
    for (key, flight) in sim.flights().take(5) {
        let name = EventName::Delivery { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy };
        if visited.contains(&name) {
            continue;
        }
        visited.push(name);
        add("message", "text", &STABLE.message_name(&flight.message.summary()));
        for row in fields::in_flight_in(STABLE, session, sim, &name).unwrap().rows {
            add("message", row.name, &row.value);
        }
    }
}

fn observed() -> BTreeSet<String> {
    let mut lines = BTreeSet::new();
    for line in std::fs::read_to_string("tests/golden/links.txt").unwrap().lines().take(LINKS) {
        let run = Run::from_link(line.split(' ').nth(1).unwrap()).unwrap().unwrap();
        let mut session = Session::from_run(run).unwrap();
        let end = session.position();
        collect(&session, &mut Vec::new(), &mut lines);
        session.seek(0);
        let mut visited = Vec::new();
        for _ in 0..end.min(EVENTS) {
            collect(&session, &mut visited, &mut lines);
            session.step();
        }
    }
    lines.iter().map(|line| wording(line)).collect()
}

#[test]
fn field_keys_and_values_are_those_of_the_first_release() {
    let (observed, golden) = (observed(), std::fs::read_to_string("tests/golden/fields.txt").unwrap());
    let missing: Vec<_> = golden.lines().filter(|&line| !observed.contains(line)).collect();
    assert!(!golden.is_empty() && missing.is_empty(), "no longer returned: {missing:#?}");
}
