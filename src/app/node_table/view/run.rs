//! The node table of a simulation.

use super::entries::RunLogs;
use super::table::{Mark, NodeTable, Outline};
use super::variables::Reader;
use crate::app::common::view::rpc::{carried, checked};
use crate::app::common::view::wording::{self, language};
use crate::explain::stored_log;
use crate::label;
use crate::raft::{Replica, ReplicaId, Voters};
use crate::session::Session;
use crate::sim::{Command, FlightName, Sim, What};

/// How many entries at the end of a log are compared to find what the last event changed.
const CHANGES_MAX: u64 = 64;
/// A table with less room shortens its headings and shows fewer keys.
const NARROW_REM: f64 = 32.0;

/// What the table should show besides the logs and the state machines.
#[derive(Clone, Copy, Debug, Default)]
pub struct Request<'a> {
    pub width_rem: f64,
    /// The state before the last event, to mark what it changed.
    pub before: Option<&'a Sim>,
    pub has_all_variables: bool,
    /// The keys of the variables to show in any case.
    pub variables: &'a [&'a str],
    /// The offsets that must not be folded.
    pub offsets: &'a [u64],
    /// The offset to which the user has scrolled.
    pub browsed: Option<u64>,
    /// The selected message.
    pub message: Option<FlightName>,
}

/// The entries that the last event appended, replaced or removed.
pub fn changed_entries(session: &Session, before: &Sim) -> Vec<(ReplicaId, u64)> {
    // Numbering the initial entries is not a change to the logs.
    if session.last_step().iter().any(|event| matches!(event.what, What::Command(Command::NumberEntries))) {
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

/// The position that a message checks in the receiver's log, then the entries that it carries from the sender's.
fn message_marks(sim: &Sim, name @ (from, to, ..): FlightName) -> Vec<(ReplicaId, u64, Mark)> {
    let Some((_, flight)) = sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name) else {
        return Vec::new();
    };
    let check = checked(&flight.message, from).map(|offset| (to, offset, Mark::Checked));
    let entries =
        carried(&flight.message, from).map(|records| records.base()..records.base() + records.entries().len() as u64);
    check.into_iter().chain(entries.into_iter().flatten().map(|offset| (from, offset, Mark::Carried))).collect()
}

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

/// The majority that each half of a joint configuration needs.
fn quorums(sim: &Sim) -> Vec<String> {
    let sets = sim.voters().both().into_iter().flat_map(|[old, new]| [(false, old), (true, new)]);
    sets.map(|(is_new, set)| language().must_agree(is_new, Voters::new(set).majority(), set.len())).collect()
}

pub fn node_table(session: &Session, request: &Request<'_>) -> NodeTable {
    let (sim, reader) = (session.sim(), Reader { session, before: request.before });
    let wanted = |key: &str| request.has_all_variables || request.variables.contains(&key);
    let (machine, keys) =
        if request.width_rem < NARROW_REM { (label!("table-applied"), 2) } else { (label!("table-machine"), 4) };

    let mut outline = Outline { nodes: reader.nodes(), roles: Some(reader.roles()), ..Outline::default() };
    outline.leading.extend(reader.membership().map(|it| ("membership", it)));
    outline.leading.extend(reader.snapshots(keys - 1).map(|it| ("snapshot", it)));
    outline.trailing = reader.protocol(&wanted);
    // On a phone, the variables that a lesson is about take the place of the state machine.
    if wanted("machine") || outline.trailing.len() < 2 || request.width_rem >= NARROW_REM {
        outline.trailing.insert(0, ("machine", reader.machine(machine, keys)));
    }
    // The marker on the log says the same as the column.
    if !request.has_all_variables && request.width_rem < NARROW_REM && outline.trailing.len() > 2 {
        outline.trailing.retain(|&(key, _)| key != "nextIndex");
    }
    outline.may_scroll = request.has_all_variables;
    let initial = sim.settings().protocol.voters(sim.replicas());
    let is_reconfigured = || sim.ids().filter_map(|id| sim.votes(id)).any(|it| it.voters != initial);
    if request.variables.contains(&"voters") || request.has_all_variables && is_reconfigured() {
        outline.trailing.push(("voters", reader.voters()));
    }
    if wanted("directoryId") && sim.settings().protocol.knows_disks() {
        outline.trailing.push(("directoryId", reader.directories()));
    }

    let message = request.message.map(|name| message_marks(sim, name)).unwrap_or_default();
    let changed = request.before.map(|before| changed_entries(session, before)).unwrap_or_default();
    let changed: Vec<_> = changed.into_iter().map(|(id, offset)| (id, offset, Mark::Changed)).collect();
    let first = message.iter().take(2).chain(changed.first()).map(|&(_, offset, _)| offset);
    outline.focus = request.browsed.into_iter().chain(request.offsets.iter().copied()).chain(first).collect();
    outline.is_browsing = request.browsed.is_some();
    outline.marks = [message, changed, progress_marks(sim, &wanted)].concat();

    NodeTable {
        active: session.last_step().first().map(|event| event.replica).filter(|id| id.0 < sim.replicas()),
        notes: quorums(sim),
        ..NodeTable::new(wording::words(session), outline, &RunLogs::new(session), request.width_rem)
    }
}
