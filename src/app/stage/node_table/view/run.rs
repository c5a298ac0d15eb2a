//! Builds the [node table](crate::app::stage::node_table) of a simulated run. It chooses the variables that fit beside
//! the logs, and marks the entries that matter at the moment, such as those that the last event changed.

use super::columns::Tightening;
use super::entries::RunLogs;
use super::table::{CellMark, NodeTable, TableSpec};
use super::variables::VariableReader;
use crate::app::common::view::consistency_check::{ConsistencyCheck, current_check};
use crate::app::common::view::table_parts::Withheld;
use crate::app::stage::cluster::view::arrows::DETAILED_NODES_MAX;
use crate::explain::{Change, entry_on, is_same_entry, stored_log};
use crate::label;
use crate::raft::{Replica, ReplicaId, ReplicaSet, Voters};
use crate::report::changes::last_notable_change;
use crate::report::rpc::carried_entries;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, FlightName, Sim, TraceEventKind};
use std::collections::BTreeSet;
use unicode_width::UnicodeWidthStr;

/// How many entries at the end of a log are compared to find what the last event changed.
const CHANGES_MAX: u64 = 64;
/// A narrower table, as on a phone, shows fewer variables and fewer keys of the state machine.
pub const NARROW_REM: f64 = 26.0;
/// How much wider a laptop's table is than a presentation's, each measured in its own rem.
const LAPTOP_WIDTH_SCALE: f64 = 1.56;

/// The options of the table, and its content besides the logs and the state machines.
#[derive(Clone, Copy, Debug, Default)]
pub struct TableOptions<'a> {
    pub width_rem: f64,
    /// Whether the rows are high enough for entries of two lines.
    pub is_large: bool,
    pub tightening: Tightening,
    /// The state before the last event, to mark what it changed.
    pub sim_before: Option<&'a Sim>,
    pub has_all_variables: bool,
    /// Whether each node's term and vote are shown before its log.
    pub has_votes: bool,
    /// Whether the state machine may be omitted to make space for the logs.
    pub prefers_logs: bool,
    /// Whether KRaft's opening control records are folded, so that more of the user's writes fit.
    pub folds_opening: bool,
    /// The keys of the variables to show in any case.
    pub required_variables: &'a [&'a str],
    /// The offsets that must not be folded.
    pub unfolded_offsets: &'a [u64],
    /// The offset to which the user has scrolled.
    pub scrolled_offset: Option<u64>,
    /// The selected message.
    pub selected_message: Option<FlightName>,
    /// The entries that a [speech bubble](crate::app::stage::callout) or a lesson's sentence is about, as nodes and
    /// offsets. If set, a consistency check is marked only for a selected message.
    pub framed_entries: Option<&'a [(ReplicaId, u64)]>,
    /// What to hide so as not to give away the answer to an open question.
    pub withheld: Withheld,
}

pub fn longest_log_length(session: &Session) -> u64 {
    let sim = session.sim();
    sim.ids().filter_map(|id| Some(stored_log(sim, id)?.end_offset())).max().unwrap_or(0)
}

/// Whether a log has an entry, or a client has asked for one.
fn expects_entries(session: &Session) -> bool {
    longest_log_length(session) > 0 || !session.sim().clients().is_empty()
}

/// The entries that the last event appended, replaced or removed.
pub fn changed_entries(session: &Session, sim_before: &Sim) -> Vec<(ReplicaId, u64)> {
    // `NumberEntries` only sets up the initial logs of a run, so it does not count as a change.
    if session.last_step().iter().any(|event| matches!(event.kind, TraceEventKind::Command(Command::NumberEntries))) {
        return Vec::new();
    }
    let sim = session.sim();
    let logs = sim.ids().filter_map(|id| Some((id, stored_log(sim_before, id)?, stored_log(sim, id)?)));
    logs.flat_map(|(id, old_log, new_log)| {
        let end_offset = old_log.end_offset().max(new_log.end_offset());
        let offsets = end_offset.saturating_sub(CHANGES_MAX).max(new_log.start().end_offset)..end_offset;
        offsets.filter(|&offset| old_log.get(offset) != new_log.get(offset)).map(move |offset| (id, offset))
    })
    .collect()
}

/// The node whose log the narration describes.
fn node_of_last_log_change(session: &Session) -> Option<ReplicaId> {
    match last_notable_change(session)? {
        (_, Change::Log(node) | Change::Truncated(node), _) => Some(node),
        _ => None,
    }
}

/// A column may have room for only this many letters of a name, or for half as many Chinese characters.
const SHOWN_NAME_WIDTH: usize = 14;

/// Puts each node's number before its name, if two names would look alike once their ends are cut off.
fn distinguishable(nodes: Vec<(ReplicaId, String)>) -> Vec<(ReplicaId, String)> {
    let start_of = |name: &str| -> String {
        let ends = name.char_indices().map(|(index, character)| index + character.len_utf8());
        name[..ends.take_while(|&end| name[..end].width() <= SHOWN_NAME_WIDTH).last().unwrap_or(0)].to_owned()
    };
    let starts: BTreeSet<String> = nodes.iter().map(|(_, name)| start_of(name)).collect();
    if starts.len() == nodes.len() {
        return nodes;
    }
    let numbered = |(id, name): (ReplicaId, String)| {
        let own_name = name.trim_end_matches(&format!(" ({id})"));
        (id, if own_name == id.to_string() { name } else { format!("{id} {own_name}") })
    };
    nodes.into_iter().map(numbered).collect()
}

/// The entries that a message carries from the sender's log.
fn message_marks(sim: &Sim, name @ (from, ..): FlightName) -> Vec<(ReplicaId, u64, CellMark)> {
    let Some((_, flight)) = sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name) else {
        return Vec::new();
    };
    let offsets = carried_entries(&flight.message, from)
        .map(|records| records.base()..records.base() + records.entries().len() as u64);
    offsets.into_iter().flatten().map(|offset| (from, offset, CellMark::Carried)).collect()
}

/// Marks the leader's nextIndex and matchIndex in each follower's log, if those variables are wanted.
fn progress_marks(sim: &Sim, is_wanted: &dyn Fn(&str) -> bool) -> Vec<(ReplicaId, u64, CellMark)> {
    let Some((leader, _)) = sim.leader() else { return Vec::new() };
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap_or_default();
    let (has_next, has_matched) = (is_wanted("nextIndex"), is_wanted("matchIndex") || is_wanted("fetchOffset"));
    let marks = peers.into_iter().filter(|peer| peer.id != leader).flat_map(|peer| {
        let next_mark = peer.next.filter(|_| has_next).map(|offset| (peer.id, offset, CellMark::Next));
        let last_offset = peer.matched.filter(|_| has_matched).and_then(|end_offset| end_offset.checked_sub(1));
        next_mark.into_iter().chain(last_offset.map(|offset| (peer.id, offset, CellMark::Matched)))
    });
    marks.collect()
}

/// The first entry that each node has not synced, and the latest ones after it.
fn unsynced_marks(session: &Session) -> Vec<(ReplicaId, u64, CellMark)> {
    let sim = session.sim();
    let unsynced_range = |id| Some((id, sim.first_unsynced(id, session.playhead_us())?, sim.log(id)?.end_offset()));
    let marks = sim.ids().filter_map(unsynced_range).flat_map(|(id, first_unsynced, end_offset)| {
        let latest_offsets = end_offset.saturating_sub(CHANGES_MAX).max(first_unsynced + 1)..end_offset;
        [first_unsynced].into_iter().chain(latest_offsets).map(move |offset| (id, offset, CellMark::Unsynced))
    });
    marks.collect()
}

/// During joint consensus, how many old and new voters store the entry that the leader needs to commit next.
fn joint_consensus_notes(session: &Session) -> Vec<String> {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let Some([old_voters, new_voters]) = sim.voters().both() else { return Vec::new() };
    let voter_sets = [(false, old_voters), (true, new_voters)];
    let next_to_commit = sim.leader().and_then(|(leader, _)| {
        let last_offset = sim.log(leader)?.end_offset().checked_sub(1)?;
        let offset = sim.status(leader)?.committed?.min(last_offset);
        Some((offset, entry_on(sim, leader, offset)?))
    });
    let Some((offset, entry)) = next_to_commit else {
        return voter_sets
            .map(|(is_new, set)| language().joint_majority(is_new, Voters::new(set).majority(), set.len()))
            .into();
    };
    let holders: ReplicaSet = sim
        .ids()
        .filter(|&id| entry_on(sim, id, offset).is_some_and(|stored_entry| is_same_entry(stored_entry, entry)))
        .collect();
    let [old_tally, new_tally] = voter_sets.map(|(is_new, set)| {
        let mark = if Voters::new(set).is_majority(holders) { "✓" } else { "✗" };
        let label_id = if is_new { "table-tally-new" } else { "table-tally-old" };
        label!(label_id, mark = mark, has = holders.intersection(set).len(), all = set.len())
    });
    vec![label!("table-tally", index = terminology.number(offset), old = old_tally, new = new_tally)]
}

/// Describes a consistency check for the legend, with a result such as "term 2 ≠ term 3 ✗".
fn check_sentence(session: &Session, check: &ConsistencyCheck) -> String {
    let terminology = wording::words(session);
    let (index_word, number) = (terminology.place, terminology.number(check.offset));
    let (expected_term, found_term) = check.entry_terms;
    let (expected_text, node_name) =
        (format!("{} {expected_term}", terminology.epoch), wording::short_node_name(session, check.checker));
    let result = match found_term.map(|term| format!("{} {term}", terminology.epoch)) {
        _ if !check.is_answered => label!("table-check-pending", node = node_name, term = expected_text),
        None => label!("table-check-missing", node = node_name),
        Some(found_text) if check.passes() => format!("{expected_text} = {found_text} ✓"),
        Some(found_text) => format!("{expected_text} ≠ {found_text} ✗"),
    };
    label!("table-check", place = index_word, number = number, result = result)
}

/// Builds the table. A tightened one also omits its commands, if it would otherwise fold more entries than a laptop's.
pub fn node_table(session: &Session, options: &TableOptions<'_>) -> NodeTable {
    let table = build_table(session, options, /* has_commands */ true);
    if options.tightening == Tightening::Nothing || table.columns.iter().all(|column| !column.is_fold) {
        return table;
    }
    let width_rem = options.width_rem * LAPTOP_WIDTH_SCALE;
    let laptop_options = TableOptions { width_rem, tightening: Tightening::Nothing, ..*options };
    if table.shown_entry_count() >= build_table(session, &laptop_options, /* has_commands */ true).shown_entry_count() {
        return table;
    }
    build_table(session, options, /* has_commands */ false)
}

/// Builds the table in three stages: it chooses the variables before (`leading`) and after (`trailing`) the logs, marks
/// entries, and fits the result to the width.
fn build_table(session: &Session, options: &TableOptions<'_>, has_commands: bool) -> NodeTable {
    let (sim, reader) = (session.sim(), VariableReader { session, sim_before: options.sim_before });
    let is_wanted = |key: &str| options.has_all_variables || options.required_variables.contains(&key);
    let is_narrow = options.width_rem < NARROW_REM;
    let machine_keys_max = if is_narrow { 2 } else { 3 };

    let mut spec =
        TableSpec { nodes: distinguishable(reader.nodes()), roles: Some(reader.roles()), ..TableSpec::default() };
    spec.leading.extend(reader.membership().map(|variable| ("membership", variable)));
    // A column for the membership replaces the one for the role.
    spec.roles.take_if(|_| !spec.leading.is_empty());
    // A snapshot is a block in its log, unless the node has kept some of the entries that it covers.
    let keeps_covered_entries = |id| {
        let snapshot_and_log = sim.latest_snapshot(id).zip(stored_log(sim, id));
        snapshot_and_log.is_some_and(|((end, _), log)| end.end_offset > log.start().end_offset)
    };
    if is_wanted("snapshot") || sim.ids().any(keeps_covered_entries) {
        spec.leading.extend(reader.snapshots(machine_keys_max - 1).map(|variable| ("snapshot", variable)));
    }
    spec.trailing = reader.protocol_variables(&is_wanted);
    // Put the term and the vote first, unless a narrow table already has a membership or a snapshot there.
    if options.has_votes && !options.has_all_variables && (spec.leading.is_empty() || !is_narrow) {
        spec.leading.splice(..0, reader.term_and_vote());
        spec.trailing.retain(|(key, _)| spec.leading.iter().all(|(leading_key, _)| key != leading_key));
    }
    // The state machine is omitted while only votes matter, and in a narrow table that other variables fill.
    let is_about_votes = options.required_variables.contains(&"votedFor") && !options.has_all_variables;
    let has_logs = !is_about_votes || expects_entries(session);
    let is_crowded = is_narrow && (spec.trailing.len() >= 2 || is_wanted("voters"));
    if is_wanted("machine") || has_logs && !is_crowded {
        spec.trailing.insert(0, ("machine", reader.state_machine(label!("table-machine"), machine_keys_max)));
    }
    // If space is short, nextIndex loses its column, because a mark in the log shows it too.
    if !options.has_all_variables && is_narrow && spec.trailing.len() > 2 {
        spec.trailing.retain(|&(key, _)| key != "nextIndex");
    }
    spec.may_scroll = options.has_all_variables;
    spec.discussed_keys = options.required_variables.iter().map(|&key| key.to_owned()).collect();
    spec.may_omit_machine = options.prefers_logs && !is_wanted("machine");
    let initial_voters = sim.settings().protocol.voters(sim.replicas());
    let is_reconfigured = || sim.ids().filter_map(|id| sim.votes(id)).any(|votes| votes.voters != initial_voters);
    if options.required_variables.contains(&"voters") || options.has_all_variables && is_reconfigured() {
        spec.trailing.push(("voters", reader.voters()));
    }
    // Only KRaft's dynamic quorum identifies voters by their disks.
    if is_wanted("directoryId") && sim.settings().protocol.knows_disks() {
        spec.trailing.push(("directoryId", reader.directories()));
    }

    options.withheld.hide_variables(&mut spec);

    // In a large cluster some repair is nearly always under way, so only the selected message counts.
    let shows_check = options.selected_message.is_some()
        || options.framed_entries.is_none() && usize::from(sim.replicas()) <= DETAILED_NODES_MAX;
    let check =
        shows_check.then(|| current_check(sim, options.selected_message, node_of_last_log_change(session))).flatten();
    let checked_marks =
        check.iter().flat_map(|check| [check.checker, check.asker].map(|id| (id, check.offset, CellMark::Checked)));
    let framed_marks = options.framed_entries.into_iter().flatten().map(|&(id, offset)| (id, offset, CellMark::Framed));
    let highlights: Vec<_> = checked_marks
        .chain(framed_marks)
        .chain(options.selected_message.into_iter().flat_map(|name| message_marks(sim, name)))
        .collect();
    let changed_cells = options.sim_before.map(|sim_before| changed_entries(session, sim_before)).unwrap_or_default();
    let changed_cells: Vec<_> = changed_cells.into_iter().map(|(id, offset)| (id, offset, CellMark::Changed)).collect();
    // Keep the first few marks out of the folds. Three cover both sides of a consistency check and one more entry.
    let marked_offsets = highlights.iter().take(3).chain(changed_cells.first()).map(|&(_, offset, _)| offset);
    spec.focus_offsets = options
        .scrolled_offset
        .into_iter()
        .chain(options.unfolded_offsets.iter().copied())
        .chain(marked_offsets)
        .collect();
    spec.is_large = options.is_large;
    spec.tightening = options.tightening;
    spec.is_browsing = options.scrolled_offset.is_some();
    spec.marks = [highlights, changed_cells, progress_marks(sim, &is_wanted), unsynced_marks(session)].concat();

    let mut logs = RunLogs::new(session).withholding(options.withheld).with_commands(has_commands);
    if options.folds_opening {
        logs = logs.folding_opening(options.unfolded_offsets.iter().copied().chain(options.scrolled_offset));
    }
    let table = NodeTable::new(wording::words(session), spec, &logs, options.width_rem);
    let check_note = check.map(|check| check_sentence(session, &check));
    // The two tallies would tell the student what a commit needs.
    let tallies = joint_consensus_notes(session).into_iter().filter(|_| options.withheld == Withheld::Nothing);
    NodeTable {
        // The last event may have happened at a client, which has no row.
        active_node: session.last_step().first().map(|event| event.replica).filter(|id| id.0 < sim.replicas()),
        notes: tallies.chain(check_note).collect(),
        ..table
    }
}
