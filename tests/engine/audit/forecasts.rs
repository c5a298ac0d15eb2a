//! Each "can" of *Who can win* and *Safe entries* can be played, and no continuation refutes a "cannot", "safe" or
//! "never".

use super::facts::{
    delivers, has_role, holders, id, is_running, is_same, leaders, log, named_nodes, numbers, status, suffices, term,
    those, voter_sets,
};
use super::report::{Exemption, Report};
use crate::properties::random::{Random, try_apply};
use crate::properties::script::Script;
use crate::properties::tables::disturb;
use raftwerk::internal::report::{Forecast, election_forecasts, entry_forecasts, wording};
use raftwerk::raft::{Entry, RoleKind, Variant};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Property, Sim, TraceEventKind};

const MISCOUNTING_LEADER: Exemption = Exemption { reason: "a deposed leader may count copies wrongly", percent_max: 1 };
const LAST_ATTEMPT: Exemption = Exemption { reason: "a node that shuts down is still campaigning", percent_max: 1 };
const ACTIVE_LEADER: Exemption =
    Exemption { reason: "a verdict that lasts only as long as a leader is not played", percent_max: 40 };
const OPEN_CONTINUATION: Exemption =
    Exemption { reason: "a log changes or the events run out before any election", percent_max: 34 };
const UNKNOWN_ENTRY: Exemption = Exemption { reason: "a row does not identify its entry", percent_max: 2 };

/// A phrase of each verdict.
const ELECTION_VERDICTS: [&str; 19] = [
    "under the changed rules",
    "found no election",
    "can win with",
    "can win after",
    "already the leader",
    "is stale",
    "is deposed",
    "does not time out while",
    "any other voter",
    "would not support",
    "is down",
    "is paused",
    "exchange messages",
    "cannot win: its",
    "recently heard",
    "that it is a voter",
    "new directory ID",
    "round trip",
    "already voted",
];
const ENTRY_VERDICTS: [&str; 7] = [
    "Every leader of a later term",
    "might be lost",
    "No copy remains",
    ": safe",
    "can be overwritten",
    "can never be committed",
    "undetermined",
];

/// The first election in a continuation without commands. An error if a log or a running node changes before it, or
/// the events run out.
fn next_winner(sim: &Sim, first: Option<u8>) -> Result<Option<(u8, u32)>, ()> {
    let logs = |sim: &Sim| {
        (1..=sim.replicas()).map(|node| (log(sim, node).last(), status(sim, node).is_some())).collect::<Vec<_>>()
    };
    let (mut run, start) = (sim.clone(), logs(sim));
    if let Some(event) = first.and_then(|node| run.campaign(id(node))) {
        try_apply(&mut run, Command::RunNow { event });
    }
    let end_us = run.now_us() + 4 * run.settings().protocol.longest_timeout_us();
    loop {
        let elected = run.last_step().iter().find_map(|event| match event.kind {
            TraceEventKind::Note(note) => {
                note.role_change().filter(|it| it.to == RoleKind::Leader).map(|it| (event.replica.0 + 1, it.epoch))
            }
            _ => None,
        });
        if elected.is_some() && run.steps() > sim.steps() {
            return Ok(elected);
        }
        if logs(&run) != start || run.steps() > sim.steps() + 600 {
            return Err(());
        }
        if run.now_us() > end_us || !run.step() {
            return Ok(None);
        }
    }
}

/// Whether every round trip from a node takes longer than any timeout, with no election of its own under way.
fn is_hopelessly_slow(sim: &Sim, node: u8) -> bool {
    let timeout_us = sim.settings().protocol.longest_timeout_us();
    let is_slow = |other| {
        u64::from(sim.link(id(node), id(other)).latency_min_us + sim.link(id(other), id(node)).latency_min_us)
            > timeout_us
    };
    sim.replicas() > 1 && those(sim, |other| other != node && !is_slow(other)).is_empty()
}

/// Whether the voters that are not past a leader's term are too few to commit.
fn is_deposed(sim: &Sim, leader: u8) -> bool {
    !suffices(sim, &those(sim, |node| term(sim, node) <= term(sim, leader)), &voter_sets(sim, leader), true)
}

/// Whether a leader commits a new write in its term once all faults are repaired.
fn commits_again(session: &Session, leader: u8) -> bool {
    let (mut run, was) = (session.clone(), session.status(leader));
    for replica in session.sim().ids() {
        let _ = run.act(Command::Resume { replica });
    }
    let _ = run.act(Command::Heal);
    let _ = run.act(Command::Append { replica: id(leader), key: 0, value: 0, count: 1 });
    (0..200).any(|_| {
        let is = run.status(leader);
        run.step() && is.epoch == was.epoch && is.committed > Some(was.end_offset)
    })
}

fn election_fault(session: &Session, node: u8, row: &Forecast, report: &mut Report) -> Option<&'static str> {
    let (sim, reason) = (session.sim(), &row.reason);
    if row.subject.starts_with('✓') {
        if has_role(sim, node, RoleKind::Leader) {
            let has_successor = leaders(sim).iter().any(|&other| term(sim, other) > term(sim, node));
            return (has_successor || is_deposed(sim, node)).then_some("✓ for a deposed leader");
        }
        if let Some((_, leader)) = reason.split_once("while it hears from") {
            let leader = *named_nodes(leader).first().expect("a leader");
            let peers = those(sim, |peer| {
                is_running(sim, peer) && delivers(sim, peer, leader) && delivers(sim, leader, peer) || peer == leader
            });
            if !delivers(sim, leader, node) || suffices(sim, &peers, &voter_sets(sim, leader), true) {
                return Some("no leader without a quorum suppresses the timer");
            }
        }
        if is_hopelessly_slow(sim, node) && next_winner(sim, None).unwrap_or_default().is_none() {
            return Some("✓ although no vote can arrive in time");
        }
        let played = row.demonstration.and_then(|it| session.demonstrate(it));
        let is_won = |run: &Session| {
            run.marks().iter().any(|mark| {
                mark.step > session.position()
                    && mark.replica == id(node)
                    && format!("{:?}", mark.kind).contains("Leader")
            })
        };
        return (!played.is_some_and(|session| is_won(&session))).then_some("✓ cannot be played");
    }
    if row.subject.starts_with('?') {
        let has_work = reason.contains("Work in progress") && sim.ids().any(|id| sim.has_unfinished_work(id));
        return (sim.violations().is_empty() && !has_work).then_some("undetermined without a violation");
    }
    // A node that counts copies wrongly can commit anything.
    let counts_correctly = sim.settings().protocol.protects_log(sim.replicas());
    report.skips(MISCOUNTING_LEADER, reason.contains("is deposed") && !counts_correctly);
    report.skips(
        ACTIVE_LEADER,
        ["is the leader and", "recently heard", "may still be active"].iter().any(|it| reason.contains(it)),
    );
    if reason.contains("is deposed") {
        return (!is_deposed(sim, node) || counts_correctly && commits_again(session, node))
            .then_some("a leader is not deposed");
    }
    if let Some((_, reached)) = reason.split_once("messages only with") {
        if named_nodes(reached.split('.').next()?).iter().all(|&other| other == node) {
            return Some("a node reaches only itself");
        }
    } else if let Some((leader, _)) = reason.split_once("is the leader and") {
        return (!has_role(sim, *named_nodes(leader).first().expect("a leader"), RoleKind::Leader))
            .then_some("blames a leader that is gone");
    } else if let Some((voters, leader)) = reason.split_once("recently heard") {
        let leader = *named_nodes(leader.split('.').next()?).first().expect("a leader");
        let is_in_touch = |&voter: &u8| delivers(sim, leader, voter);
        if named_nodes(voters).contains(&leader) {
            return Some("a leader hears from itself");
        }
        let is_active = is_running(sim, leader)
            && has_role(sim, leader, RoleKind::Leader)
            && named_nodes(voters).iter().any(is_in_touch);
        return (!is_active).then_some("blames a leader that is gone");
    }
    if reason.contains("The cause is unknown") {
        return (!sim.has_lost_a_disk()).then_some("no cause");
    }
    if reason.contains("task was cancelled") {
        let cancelled = |command| matches!(command, Command::Cancel { replica, .. } if replica == id(node));
        let mut commands = session.commands().iter().map(|placed| placed.command);
        return (!commands.any(cancelled)).then_some("no task was cancelled");
    }
    if reason.contains("is stale") || reason.contains("may still be active") {
        return leaders(sim).is_empty().then_some("blames a leader that is gone");
    }
    let is_campaigning = has_role(sim, node, RoleKind::Prospective) || has_role(sim, node, RoleKind::Candidate);
    if report.skips(LAST_ATTEMPT, reason.contains("not start another election") && is_campaigning) {
        return None;
    }
    let is_about_term = reason.contains("already voted");
    let winners = [None, Some(node)].map(|first| next_winner(sim, first));
    report.skips(OPEN_CONTINUATION, winners.iter().all(Result::is_err));
    let refutes = |(winner, won)| winner == node && (!is_about_term || won == term(sim, node));
    winners.into_iter().flatten().flatten().any(refutes).then_some("✗ but the node wins")
}

/// Checks the claims of a node's menu that depend on the rules.
fn reason_fault(sim: &Sim, node: u8, reason: &str) -> Option<&'static str> {
    let skips_resets = [Variant::NoResetOnAppend, Variant::NoResetOnRejectedAppend]
        .into_iter()
        .any(|variant| sim.settings().protocol.has(variant));
    if reason.contains("whenever it hears") && skips_resets {
        return Some("the timer is not always reset");
    }
    (reason.contains("can contact") && is_deposed(sim, node)).then_some("a deposed leader has a quorum")
}

/// The last entry of a row of *Safe entries*, with its offset.
fn last_entry(session: &Session, row: &Forecast) -> Option<(u64, Entry)> {
    let (sim, (range, _)) = (session.sim(), row.subject.split_once(':')?);
    let (range, term) = range.split_once('(').map_or((range, None), |(range, term)| (range, numbers(term).pop()));
    let offset = numbers(range).pop()? as u64 - wording::words(session).number(0);
    let mut copies = (1..=sim.replicas()).filter_map(|node| log(sim, node).get(offset));
    let entry = term.map_or(sim.ever_committed(offset), |term| copies.find(|entry| entry.epoch as usize == term))?;
    Some((offset, entry))
}

fn has_entry(sim: &Sim, node: u8, (offset, entry): (u64, Entry)) -> bool {
    offset < log(sim, node).start().end_offset || is_same(log(sim, node).get(offset), Some(entry))
}

/// States that follow from a moment without the loss of a disk: each node's attempt to lead, and a random continuation.
fn continuations(session: &Session, random: &mut Random) -> Vec<Sim> {
    let mut healed = session.clone();
    let restarts = session
        .sim()
        .ids()
        .flat_map(|replica| [Command::Resume { replica }, Command::Restart { replica, is_wiped: false }]);
    restarts.chain([Command::Heal]).for_each(|command| _ = healed.act(command));
    let mut states = Vec::new();
    for replica in session.sim().ids() {
        let mut session = healed.clone();
        for leader in leaders(session.sim()) {
            session.crash(leader);
        }
        if session.elect(replica) || session.elect(replica) {
            let _ = session.act(Command::Append { replica, key: 0, value: 0, count: 1 });
            (0..80).for_each(|_| _ = session.step());
            states.push(session.sim().clone());
        }
    }
    for _ in 0..12 {
        disturb(&mut healed, random);
        states.push(healed.sim().clone());
    }
    states
}

fn entry_fault(
    session: &Session,
    row: &Forecast,
    text: &str,
    later: &[Sim],
    report: &mut Report,
) -> Option<&'static str> {
    let sim = session.sim();
    // A row names its entry by position and term, which identify it only while Log Matching holds.
    let named =
        last_entry(session, row).filter(|_| sim.violations().iter().all(|it| it.property != Property::LogMatching));
    report.skips(UNKNOWN_ENTRY, named.is_none());
    let (offset, entry) = named?;
    if text.contains("can be overwritten") {
        let is_gone = |session: Session| {
            holders(session.sim(), offset, entry).iter().all(|&node| !session.sim().voters().contains(id(node)))
        };
        return (!row.demonstration.and_then(|it| session.demonstrate(it)).is_some_and(is_gone))
            .then_some("an overwrite cannot be played");
    }
    let has_copy = !those(sim, |node| has_entry(sim, node, (offset, entry))).is_empty();
    if text.contains("No copy remains") {
        return has_copy.then_some("a copy remains");
    }
    if text.contains("can never be committed") {
        let commits = |sim: &Sim| {
            holders(sim, offset, entry).iter().any(|&node| status(sim, node).and_then(|it| it.committed) > Some(offset))
        };
        return later.iter().any(commits).then_some("\"never\" is refuted");
    }
    if text.contains(": safe") || text.contains("Every leader of a later term") {
        let newest_term = (1..=sim.replicas()).map(|node| term(sim, node)).max()?;
        let refutes = |sim: &Sim| {
            leaders(sim).iter().any(|&node| term(sim, node) > newest_term && !has_entry(sim, node, (offset, entry)))
        };
        return (!has_copy || later.iter().any(refutes)).then_some("\"safe\" is refuted");
    }
    None
}

pub fn audit(session: &Session, random: &mut Random, report: &mut Report) {
    let note = |row: &Forecast, verdicts: &[&str], fault: Option<&str>, report: &mut Report| {
        let text = format!("{} · {}", row.subject, row.reason);
        verdicts.iter().filter(|it| text.contains(**it)).for_each(|it| report.reach(it, || text.clone()));
        super::pauses::audit_text(session, &row.reason, report);
        let has_quorum_sizes = session.base().protocol.quorum().is_some();
        let majority =
            (has_quorum_sizes && text.contains("majority")).then_some("a majority under separate quorum sizes");
        if let Some(fault) = fault.or(majority) {
            report.fault(session, format!("{:?}: {fault}", session.base().protocol.family()), || text);
        }
    };
    for (node, row) in (1..).zip(election_forecasts(session)) {
        note(&row, &ELECTION_VERDICTS, election_fault(session, node, &row, report), report);
    }
    for node in 1..=session.sim().replicas() {
        let reason = wording::node_reason(session, id(node)).plain(&[]);
        let row = Forecast { subject: format!("Node {node}"), reason, demonstration: None };
        note(&row, &[], reason_fault(session.sim(), node, &row.reason), report);
    }
    let rows = entry_forecasts(session);
    let later = if rows.is_empty() { Vec::new() } else { continuations(session, random) };
    for row in rows {
        let fault = entry_fault(session, &row, &format!("{} · {}", row.subject, row.reason), &later, report);
        note(&row, &ENTRY_VERDICTS, fault, report);
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    ELECTION_VERDICTS.into_iter().chain(ENTRY_VERDICTS).map(str::to_owned)
}
