//! Builds the [node table](crate::app::stage::node_table) of a simulated run. It chooses the variables that fit beside
//! the logs, and marks the entries that matter at the moment, such as those that the last event changed.

use super::entries::RunLogs;
use super::table::{CellMark, NodeTable, TableSpec};
use super::variables::VariableReader;
use crate::app::common::view::changes::last_notable_change;
use crate::app::common::view::consistency_check::{ConsistencyCheck, current_check};
use crate::app::common::view::rpc::carried_entries;
use crate::app::common::view::table_parts::Withheld;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::explain::{Change, entry_on, is_same, stored_log};
use crate::label;
use crate::raft::{Replica, ReplicaId, ReplicaSet, Voters};
use crate::session::Session;
use crate::sim::{Command, FlightName, Sim, TraceEventKind};

/// How many entries at the end of a log are compared to find what the last event changed.
const CHANGES_MAX: u64 = 64;
/// A narrower table, as on a phone, shows fewer variables and fewer keys of the state machine.
const NARROW_REM: f64 = 26.0;

/// The options of the table, and its content besides the logs and the state machines.
#[derive(Clone, Copy, Debug, Default)]
pub struct TableOptions<'a> {
    pub width_rem: f64,
    /// Whether the rows are high enough for entries of two lines.
    pub is_large: bool,
    /// The state before the last event, to mark what it changed.
    pub before: Option<&'a Sim>,
    pub has_all_variables: bool,
    /// Whether each node's term and vote are shown before its log.
    pub has_votes: bool,
    /// Whether the state machine may be omitted to make space for the logs.
    pub prefers_logs: bool,
    /// Whether empty logs get a statement instead of empty cells.
    pub omits_empty_logs: bool,
    /// The keys of the variables to show in any case.
    pub variables: &'a [&'a str],
    /// The offsets that must not be folded.
    pub offsets: &'a [u64],
    /// The offset to which the user has scrolled.
    pub scrolled_offset: Option<u64>,
    /// The selected message.
    pub message: Option<FlightName>,
    /// The entries that a [speech bubble](crate::app::stage::callout) or a lesson's sentence is about, as nodes and
    /// offsets. If set, a consistency check is marked only for a selected message.
    pub framed: Option<&'a [(ReplicaId, u64)]>,
    /// What to hide so as not to give away the answer to an open question.
    pub withheld: Withheld,
}

pub fn longest_log(session: &Session) -> u64 {
    let sim = session.sim();
    sim.ids().filter_map(|id| Some(stored_log(sim, id)?.end_offset())).max().unwrap_or(0)
}

/// Whether a log has an entry, or a client has asked for one.
pub fn expects_entries(session: &Session) -> bool {
    longest_log(session) > 0 || !session.sim().clients().is_empty()
}

/// The entries that the last event appended, replaced or removed.
pub fn changed_entries(session: &Session, before: &Sim) -> Vec<(ReplicaId, u64)> {
    // `NumberEntries` only sets up the initial logs of a run, so it does not count as a change.
    if session.last_step().iter().any(|event| matches!(event.what, TraceEventKind::Command(Command::NumberEntries))) {
        return Vec::new();
    }
    let now = session.sim();
    let logs = now.ids().filter_map(|id| Some((id, stored_log(before, id)?, stored_log(now, id)?)));
    logs.flat_map(|(id, old, new)| {
        let end = old.end_offset().max(new.end_offset());
        let offsets = end.saturating_sub(CHANGES_MAX).max(new.start().end_offset)..end;
        offsets.filter(|&offset| old.get(offset) != new.get(offset)).map(move |offset| (id, offset))
    })
    .collect()
}

/// The node whose log the narration describes.
fn last_log_change(session: &Session) -> Option<ReplicaId> {
    match last_notable_change(session)? {
        (_, Change::Log(node) | Change::Cut(node), _) => Some(node),
        _ => None,
    }
}

/// The entries that a message carries from the sender's log.
fn message_marks(sim: &Sim, name @ (from, ..): FlightName) -> Vec<(ReplicaId, u64, CellMark)> {
    let Some((_, flight)) = sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name) else {
        return Vec::new();
    };
    let entries = carried_entries(&flight.message, from)
        .map(|records| records.base()..records.base() + records.entries().len() as u64);
    entries.into_iter().flatten().map(|offset| (from, offset, CellMark::Carried)).collect()
}

/// Marks the leader's nextIndex and matchIndex in each follower's log, if those variables are wanted.
fn progress_marks(sim: &Sim, is_wanted: &dyn Fn(&str) -> bool) -> Vec<(ReplicaId, u64, CellMark)> {
    let Some((leader, _)) = sim.leader() else { return Vec::new() };
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap_or_default();
    let (has_next, has_matched) = (is_wanted("nextIndex"), is_wanted("matchIndex") || is_wanted("fetchOffset"));
    let marks = peers.into_iter().filter(|peer| peer.id != leader).flat_map(|peer| {
        let next = peer.next.filter(|_| has_next).map(|offset| (peer.id, offset, CellMark::Next));
        let last = peer.matched.filter(|_| has_matched).and_then(|end| end.checked_sub(1));
        next.into_iter().chain(last.map(|offset| (peer.id, offset, CellMark::Matched)))
    });
    marks.collect()
}

/// The first entry that each node has not synced, and the latest ones after it.
fn unsynced_marks(session: &Session) -> Vec<(ReplicaId, u64, CellMark)> {
    let sim = session.sim();
    let tail = |id| Some((id, sim.first_unsynced(id, session.playhead_us())?, sim.log(id)?.end_offset()));
    let marks = sim.ids().filter_map(tail).flat_map(|(id, first, end)| {
        let latest = end.saturating_sub(CHANGES_MAX).max(first + 1)..end;
        [first].into_iter().chain(latest).map(move |offset| (id, offset, CellMark::Unsynced))
    });
    marks.collect()
}

/// During joint consensus, how many old and new voters store the entry that the leader needs to commit next.
fn joint_consensus_notes(session: &Session) -> Vec<String> {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let Some([old, new]) = sim.voters().both() else { return Vec::new() };
    let sets = [(false, old), (true, new)];
    let next_to_commit = sim.leader().and_then(|(leader, _)| {
        let last = sim.log(leader)?.end_offset().checked_sub(1)?;
        let offset = sim.status(leader)?.committed?.min(last);
        Some((offset, entry_on(sim, leader, offset)?))
    });
    let Some((offset, entry)) = next_to_commit else {
        return sets.map(|(is_new, set)| language().must_agree(is_new, Voters::new(set).majority(), set.len())).into();
    };
    let holders: ReplicaSet =
        sim.ids().filter(|&id| entry_on(sim, id, offset).is_some_and(|stored| is_same(stored, entry))).collect();
    let [old, new] = sets.map(|(is_new, set)| {
        let mark = if Voters::new(set).is_majority(holders) { "✓" } else { "✗" };
        let id = if is_new { "table-tally-new" } else { "table-tally-old" };
        label!(id, mark = mark, has = holders.intersection(set).len(), all = set.len())
    });
    vec![label!("table-tally", index = terminology.number(offset), old = old, new = new)]
}

/// Describes a consistency check for the legend, with a result such as "term 2 ≠ term 3 ✗".
fn check_sentence(session: &Session, check: &ConsistencyCheck) -> String {
    let terminology = wording::words(session);
    let (place, number) = (terminology.place, terminology.number(check.offset));
    let (expected_term, found_term) = check.terms;
    let (expected, node) =
        (format!("{} {expected_term}", terminology.epoch), wording::short_node_name(session, check.checker));
    let result = match found_term.map(|term| format!("{} {term}", terminology.epoch)) {
        _ if !check.is_answered => label!("table-check-pending", node = node, term = expected),
        None => label!("table-check-missing", node = node),
        Some(other) if check.passes() => format!("{expected} = {other} ✓"),
        Some(other) => format!("{expected} ≠ {other} ✗"),
    };
    label!("table-check", place = place, number = number, result = result)
}

/// Builds the table in three stages: it chooses the variables before (`leading`) and after (`trailing`) the logs, marks
/// entries, and fits the result to the width.
pub fn node_table(session: &Session, options: &TableOptions<'_>) -> NodeTable {
    let (sim, reader) = (session.sim(), VariableReader { session, before: options.before });
    let is_wanted = |key: &str| options.has_all_variables || options.variables.contains(&key);
    let is_narrow = options.width_rem < NARROW_REM;
    let machine_keys_max = if is_narrow { 2 } else { 3 };

    let mut spec = TableSpec { nodes: reader.nodes(), roles: Some(reader.roles()), ..TableSpec::default() };
    spec.leading.extend(reader.membership().map(|variable| ("membership", variable)));
    // A column for the membership replaces the one for the role.
    spec.roles.take_if(|_| !spec.leading.is_empty());
    spec.leading.extend(reader.snapshots(machine_keys_max - 1).map(|variable| ("snapshot", variable)));
    spec.trailing = reader.protocol_variables(&is_wanted);
    // Put the term and the vote first, unless a narrow table already has a membership or a snapshot there.
    if options.has_votes && !options.has_all_variables && (spec.leading.is_empty() || !is_narrow) {
        spec.leading.splice(..0, reader.term_and_vote());
        spec.trailing.retain(|(key, _)| spec.leading.iter().all(|(other, _)| key != other));
    }
    // The state machine is omitted along with empty logs, and in a narrow table that has two other variables to show.
    let is_about_votes = options.variables.contains(&"votedFor") && !options.has_all_variables;
    let has_logs = !(options.omits_empty_logs || is_about_votes) || expects_entries(session);
    if is_wanted("machine") || has_logs && (spec.trailing.len() < 2 || !is_narrow) {
        spec.trailing.insert(0, ("machine", reader.state_machine(label!("table-machine"), machine_keys_max)));
    }
    // If space is short, nextIndex loses its column, because a mark in the log shows it too.
    if !options.has_all_variables && is_narrow && spec.trailing.len() > 2 {
        spec.trailing.retain(|&(key, _)| key != "nextIndex");
    }
    spec.may_scroll = options.has_all_variables;
    spec.may_omit_machine = options.prefers_logs && !is_wanted("machine");
    let initial_voters = sim.settings().protocol.voters(sim.replicas());
    let is_reconfigured = || sim.ids().filter_map(|id| sim.votes(id)).any(|votes| votes.voters != initial_voters);
    if options.variables.contains(&"voters") || options.has_all_variables && is_reconfigured() {
        spec.trailing.push(("voters", reader.voters()));
    }
    // Only KRaft's dynamic quorum identifies voters by their disks.
    if is_wanted("directoryId") && sim.settings().protocol.knows_disks() {
        spec.trailing.push(("directoryId", reader.directories()));
    }

    options.withheld.hide_variables(&mut spec);

    // In a large cluster some repair is nearly always under way, so only the selected message counts.
    let shows_check =
        options.message.is_some() || options.framed.is_none() && usize::from(sim.replicas()) <= DETAILED_NODES_MAX;
    let check = shows_check.then(|| current_check(sim, options.message, last_log_change(session))).flatten();
    let checked =
        check.iter().flat_map(|check| [check.checker, check.asker].map(|id| (id, check.offset, CellMark::Checked)));
    let framed = options.framed.into_iter().flatten().map(|&(id, offset)| (id, offset, CellMark::Framed));
    let highlights: Vec<_> =
        checked.chain(framed).chain(options.message.into_iter().flat_map(|name| message_marks(sim, name))).collect();
    let changed = options.before.map(|before| changed_entries(session, before)).unwrap_or_default();
    let changed: Vec<_> = changed.into_iter().map(|(id, offset)| (id, offset, CellMark::Changed)).collect();
    // Keep the first few marks out of the folds. Three cover both sides of a consistency check and one more entry.
    let marked_offsets = highlights.iter().take(3).chain(changed.first()).map(|&(_, offset, _)| offset);
    spec.focus =
        options.scrolled_offset.into_iter().chain(options.offsets.iter().copied()).chain(marked_offsets).collect();
    spec.is_large = options.is_large;
    spec.is_browsing = options.scrolled_offset.is_some();
    spec.marks = [highlights, changed, progress_marks(sim, &is_wanted), unsynced_marks(session)].concat();

    let logs = RunLogs::new(session).withholding(options.withheld);
    let table = NodeTable::new(wording::words(session), spec, &logs, options.width_rem);
    let check = check.map(|check| check_sentence(session, &check));
    let empty_note = (!has_logs).then(|| label!("table-no-entries"));
    NodeTable {
        // The last event may have happened at a client, which has no row.
        active: session.last_step().first().map(|event| event.replica).filter(|id| id.0 < sim.replicas()),
        notes: joint_consensus_notes(session).into_iter().chain(check).chain(empty_note).collect(),
        spare_columns: if has_logs { table.spare_columns } else { 0 },
        ..table
    }
}
