//! An uncommitted entry that "can still be committed" is committed in some run, and one that "can never be" in none.

use super::facts::{holders, id, is_same, log, named_nodes, newest_leader, status, term};
use super::report::{Exemption, Report};
use crate::properties::random::{Random, try_apply};
use raftwerk::internal::report::wording;
use raftwerk::raft::Entry;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Sim};
use std::collections::BTreeSet;

const VERDICTS: [&str; 4] =
    ["can still be committed", "no node can be elected with", "there may be one", "conflicts with"];

const OPEN_SEARCH: Exemption =
    Exemption { reason: "no attempt to commit a hopeless entry decides its fate", percent_max: 76 };

fn is_committed(sim: &Sim, offset: u64, entry: Entry) -> bool {
    is_same(sim.ever_committed(offset), Some(entry))
        || holders(sim, offset, entry).iter().any(|&node| status(sim, node).and_then(|it| it.committed) > Some(offset))
}

/// Shields the holders from the other leaders, interrupts those, and lets the holders campaign. `None` if the search
/// ends before the entry is committed or lost.
fn can_be_committed(sim: &Sim, offset: u64, entry: Entry, random: &mut Random) -> Option<bool> {
    let (mut sim, ids): (Sim, Vec<_>) = (sim.clone(), sim.ids().collect());
    let repairs =
        ids.iter().flat_map(|&replica| [Command::Resume { replica }, Command::Restart { replica, is_wiped: false }]);
    repairs.chain([Command::Heal]).for_each(|command| _ = try_apply(&mut sim, command));
    for _ in 0..300 {
        let holding: Vec<_> = holders(&sim, offset, entry).into_iter().map(id).collect();
        if holding.is_empty() || sim.ever_committed(offset).is_some() {
            return Some(is_committed(&sim, offset, entry));
        }
        let (leader, next) = (newest_leader(&sim).map(id), sim.next_event().map(|it| it.name));
        let commands = match (leader, next, random.below(10)) {
            (Some(replica), _, 0) if holding.contains(&replica) => {
                vec![Command::Append { replica, key: 0, value: 0, count: 1 }]
            }
            (Some(replica), _, 0) => {
                vec![Command::Crash { replica, keep_unflushed: false }, Command::Restart { replica, is_wiped: false }]
            }
            (None, _, 0) => vec![Command::SetTimeout { replica: random.pick(&holding), after_us: 0 }],
            (Some(leader), Some(EventName::Delivery { from, to, number, is_copy }), _)
                if from == leader && holding.contains(&to) && !holding.contains(&leader) =>
            {
                vec![Command::Drop { from, to, number, is_copy }]
            }
            _ => Vec::new(),
        };
        if commands.into_iter().filter(|&it| try_apply(&mut sim, it)).count() == 0 {
            sim.step();
        }
    }
    is_committed(&sim, offset, entry).then_some(true)
}

/// Whether another entry is committed at the offset, or one of a later term before it.
fn conflicts(sim: &Sim, offset: u64, entry: Entry) -> bool {
    let copies = (1..=sim.replicas()).filter_map(|node| log(sim, node).get(offset));
    copies.chain(sim.ever_committed(offset)).any(|it| !is_same(Some(it), Some(entry)) && is_committed(sim, offset, it))
        || (0..offset).filter_map(|it| sim.ever_committed(it)).any(|it| it.epoch > entry.epoch)
}

/// Checks the last two entries of each log.
pub fn audit(session: &Session, random: &mut Random, report: &mut Report) {
    let (sim, mut seen) = (session.sim(), BTreeSet::new());
    let last_two = |node| (0..log(sim, node).end_offset()).rev().take(2).map(move |offset| (node, offset));
    for (node, offset) in (1..=sim.replicas()).flat_map(last_two) {
        let entry =
            log(sim, node).get(offset).filter(|&it| !is_committed(sim, offset, it) && seen.insert((offset, it.epoch)));
        let Some(entry) = entry else { continue };
        let text = wording::entry(session, id(node), offset).expect("the node has it").plain(&[]);
        super::wording::audit_text(session, "an entry", &text, report);
        super::pauses::audit_text(session, &text, report);
        let verdict = VERDICTS.into_iter().position(|it| text.contains(it));
        let is_true = match verdict {
            Some(0) => {
                let leader = text.rsplit_once("for example").and_then(|(_, it)| named_nodes(it).pop_first());
                leader
                    .and_then(|it| session.commit_log_of(id(it)))
                    .is_some_and(|it| is_committed(it.sim(), offset, entry))
            }
            Some(1) => {
                let attempts: Vec<_> = (0..10).filter_map(|_| can_be_committed(sim, offset, entry, random)).collect();
                report.skips(OPEN_SEARCH, attempts.is_empty()) || !attempts.contains(&true)
            }
            // This verdict claims nothing.
            Some(2) => true,
            Some(_) => conflicts(sim, offset, entry),
            None => !sim.violations().is_empty(),
        };
        let name = verdict.map_or("no verdict", |it| VERDICTS[it]);
        report.reach(name, || text.clone());
        let is_old = newest_leader(sim).is_some_and(|it| term(sim, it) > entry.epoch);
        if !is_true || is_old && text.contains("must be stored on") && !super::facts::counts_older_entries(sim) {
            report.fault(session, format!("false: {name}"), || text);
        }
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    VERDICTS.into_iter().map(str::to_owned)
}

/// Nodes 1, 2 and 4 reject node 3. But node 2 votes for it once node 1 has replaced its last entry with one of term 2.
#[test]
fn an_entry_that_an_interrupted_repair_can_save_is_not_ruled_out() {
    use crate::properties::tables::{start, table};
    let mut run = start(&table("1 2 5; 1 4; 1 3; 1 4; 1")).run();
    let raftwerk::raft::ProtocolSettings::Classic(raft) = &mut run.protocol else { unreachable!() };
    raft.batch = 1;
    let (session, mut random) = (Session::from_run(run).unwrap(), Random::new(0));
    let entry = log(session.sim(), 3).get(1).unwrap();
    assert!((0..2_000).any(|_| can_be_committed(session.sim(), 1, entry, &mut random) == Some(true)));
    assert!(!wording::entry(&session, id(3), 1).unwrap().plain(&[]).contains("never"));
}
