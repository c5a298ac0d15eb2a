//! Builds the [node table](crate::app::stage::node_table) of a simulated run. It chooses the variables that fit beside
//! the logs, and marks the entries that matter at the moment, such as those that the last event changed.

use super::entries::RunLogs;
use super::table::{Mark, NodeTable, Outline};
use super::variables::Reader;
use crate::app::common::view::changes::last_notable_change;
use crate::app::common::view::checks::{Check, current_check};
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
/// A table with less room shows fewer keys and variables.
const NARROW_REM: f64 = 26.0;

/// The options of the table, and its content besides the logs and the state machines.
#[derive(Clone, Copy, Debug, Default)]
pub struct Request<'a> {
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
    pub browsed: Option<u64>,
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
    // Numbering the initial entries is not a change to the logs.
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
fn message_marks(sim: &Sim, name @ (from, ..): FlightName) -> Vec<(ReplicaId, u64, Mark)> {
    let Some((_, flight)) = sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name) else {
        return Vec::new();
    };
    let entries = carried_entries(&flight.message, from)
        .map(|records| records.base()..records.base() + records.entries().len() as u64);
    entries.into_iter().flatten().map(|offset| (from, offset, Mark::Carried)).collect()
}

/// Marks the leader's nextIndex and matchIndex in each follower's log, if those variables are wanted.
fn progress_marks(sim: &Sim, wanted: &dyn Fn(&str) -> bool) -> Vec<(ReplicaId, u64, Mark)> {
    let Some((leader, _)) = sim.leader() else { return Vec::new() };
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap_or_default();
    let (has_next, has_matched) = (wanted("nextIndex"), wanted("matchIndex") || wanted("fetchOffset"));
    let marks = peers.into_iter().filter(|peer| peer.id != leader).flat_map(|peer| {
        let next = peer.next.filter(|_| has_next).map(|offset| (peer.id, offset, Mark::Next));
        let last = peer.matched.filter(|_| has_matched).and_then(|end| end.checked_sub(1));
        next.into_iter().chain(last.map(|offset| (peer.id, offset, Mark::Matched)))
    });
    marks.collect()
}

/// The first entry that each node has not synced, and the latest ones after it.
fn unsynced_marks(session: &Session) -> Vec<(ReplicaId, u64, Mark)> {
    let sim = session.sim();
    let tail = |id| Some((id, sim.first_unsynced(id, session.playhead_us())?, sim.log(id)?.end_offset()));
    let marks = sim.ids().filter_map(tail).flat_map(|(id, first, end)| {
        let latest = end.saturating_sub(CHANGES_MAX).max(first + 1)..end;
        [first].into_iter().chain(latest).map(move |offset| (id, offset, Mark::Unsynced))
    });
    marks.collect()
}

/// During joint consensus, how many old and new voters store the entry that the leader needs to commit next.
fn tallies(session: &Session) -> Vec<String> {
    let (sim, words) = (session.sim(), wording::words(session));
    let Some([old, new]) = sim.voters().both() else { return Vec::new() };
    let sets = [(false, old), (true, new)];
    let next = sim.leader().and_then(|(leader, _)| {
        let last = sim.log(leader)?.end_offset().checked_sub(1)?;
        let offset = sim.status(leader)?.committed?.min(last);
        Some((offset, entry_on(sim, leader, offset)?))
    });
    let Some((offset, entry)) = next else {
        return sets.map(|(is_new, set)| language().must_agree(is_new, Voters::new(set).majority(), set.len())).into();
    };
    let holders: ReplicaSet =
        sim.ids().filter(|&id| entry_on(sim, id, offset).is_some_and(|it| is_same(it, entry))).collect();
    let [old, new] = sets.map(|(is_new, set)| {
        let mark = if Voters::new(set).is_majority(holders) { "✓" } else { "✗" };
        let id = if is_new { "table-tally-new" } else { "table-tally-old" };
        label!(id, mark = mark, has = holders.intersection(set).len(), all = set.len())
    });
    vec![label!("table-tally", index = words.number(offset), old = old, new = new)]
}

/// Describes a consistency check for the legend, with a result such as "term 2 ≠ term 3 ✗".
fn check_sentence(session: &Session, check: &Check) -> String {
    let words = wording::words(session);
    let (place, number) = (words.place, words.number(check.offset));
    let (expected_term, found_term) = check.terms;
    let (own, node) = (format!("{} {expected_term}", words.epoch), wording::short_node_name(session, check.checker));
    let result = match found_term.map(|term| format!("{} {term}", words.epoch)) {
        _ if !check.is_answered => label!("table-check-pending", node = node, term = own),
        None => label!("table-check-missing", node = node),
        Some(other) if check.passes() => format!("{own} = {other} ✓"),
        Some(other) => format!("{own} ≠ {other} ✗"),
    };
    label!("table-check", place = place, number = number, result = result)
}

pub fn node_table(session: &Session, request: &Request<'_>) -> NodeTable {
    let (sim, reader) = (session.sim(), Reader { session, before: request.before });
    let wanted = |key: &str| request.has_all_variables || request.variables.contains(&key);
    let keys = if request.width_rem < NARROW_REM { 2 } else { 3 };

    let mut outline = Outline { nodes: reader.nodes(), roles: Some(reader.roles()), ..Outline::default() };
    outline.leading.extend(reader.membership().map(|it| ("membership", it)));
    outline.roles.take_if(|_| !outline.leading.is_empty());
    outline.leading.extend(reader.snapshots(keys - 1).map(|it| ("snapshot", it)));
    outline.trailing = reader.protocol(&wanted);
    // Snapshots and memberships need that room on a phone.
    if request.has_votes
        && !request.has_all_variables
        && (outline.leading.is_empty() || request.width_rem >= NARROW_REM)
    {
        outline.leading.splice(..0, reader.election());
        outline.trailing.retain(|(key, _)| outline.leading.iter().all(|(other, _)| key != other));
    }
    // On a phone, the variables that a lesson is about take the place of the state machine.
    let is_about_votes = request.variables.contains(&"votedFor") && !request.has_all_variables;
    let has_logs = !(request.omits_empty_logs || is_about_votes) || expects_entries(session);
    if wanted("machine") || has_logs && (outline.trailing.len() < 2 || request.width_rem >= NARROW_REM) {
        outline.trailing.insert(0, ("machine", reader.machine(label!("table-machine"), keys)));
    }
    // The marker on the log says the same as the column.
    if !request.has_all_variables && request.width_rem < NARROW_REM && outline.trailing.len() > 2 {
        outline.trailing.retain(|&(key, _)| key != "nextIndex");
    }
    outline.may_scroll = request.has_all_variables;
    outline.may_omit = request.prefers_logs && !wanted("machine");
    let initial = sim.settings().protocol.voters(sim.replicas());
    let is_reconfigured = || sim.ids().filter_map(|id| sim.votes(id)).any(|it| it.voters != initial);
    if request.variables.contains(&"voters") || request.has_all_variables && is_reconfigured() {
        outline.trailing.push(("voters", reader.voters()));
    }
    if wanted("directoryId") && sim.settings().protocol.knows_disks() {
        outline.trailing.push(("directoryId", reader.directories()));
    }

    request.withheld.hide_variables(&mut outline);

    // In a large cluster some repair is nearly always under way, so only the selected message counts.
    let is_pointed_out =
        request.message.is_some() || request.framed.is_none() && usize::from(sim.replicas()) <= DETAILED_NODES_MAX;
    let check = is_pointed_out.then(|| current_check(sim, request.message, last_log_change(session))).flatten();
    let checked = check.iter().flat_map(|it| [it.checker, it.asker].map(|id| (id, it.offset, Mark::Checked)));
    let framed = request.framed.into_iter().flatten().map(|&(id, offset)| (id, offset, Mark::Framed));
    let message: Vec<_> =
        checked.chain(framed).chain(request.message.into_iter().flat_map(|name| message_marks(sim, name))).collect();
    let changed = request.before.map(|before| changed_entries(session, before)).unwrap_or_default();
    let changed: Vec<_> = changed.into_iter().map(|(id, offset)| (id, offset, Mark::Changed)).collect();
    let first = message.iter().take(3).chain(changed.first()).map(|&(_, offset, _)| offset);
    outline.focus = request.browsed.into_iter().chain(request.offsets.iter().copied()).chain(first).collect();
    outline.is_large = request.is_large;
    outline.is_browsing = request.browsed.is_some();
    outline.marks = [message, changed, progress_marks(sim, &wanted), unsynced_marks(session)].concat();

    let logs = RunLogs::new(session).withholding(request.withheld);
    let table = NodeTable::new(wording::words(session), outline, &logs, request.width_rem);
    let check = check.map(|check| check_sentence(session, &check));
    NodeTable {
        active: session.last_step().first().map(|event| event.replica).filter(|id| id.0 < sim.replicas()),
        notes: tallies(session)
            .into_iter()
            .chain(check)
            .chain((!has_logs).then(|| label!("table-no-entries")))
            .collect(),
        spare: if has_logs { table.spare } else { 0 },
        ..table
    }
}
