//! The node table as one node sees it. A leader also knows how much of its log each follower has confirmed.

use crate::app::stage::node_table::view::columns::{LogSpace, Logs, Slot, SlotState};
use crate::app::stage::node_table::view::entries::RunLogs;
use crate::app::stage::node_table::view::table::{NodeTable, TableSpec};
use crate::app::stage::node_table::view::variables::{Variable, VariableReader};
use crate::explain::stored_log;
use crate::label;
use crate::raft::{Log, PeerView, Replica, ReplicaId};
use crate::report::wording;
use crate::session::Session;

/// The logs as far as `node` knows them. `log`, `commit_end` and `peers` are its own state.
struct KnownLogs<'a> {
    run_logs: RunLogs<'a>,
    node: ReplicaId,
    log: Option<&'a Log>,
    commit_end: u64,
    peers: Vec<PeerView>,
}

impl KnownLogs<'_> {
    fn own_log_end(&self) -> u64 {
        self.log.map_or(0, Log::end_offset)
    }

    /// Whether the node knows a row's entry: it is in its own log, or that follower has confirmed it.
    fn knows_entry(&self, row: usize, offset: u64) -> bool {
        row == self.node.index() || self.peers.iter().any(|peer| peer.id.index() == row && peer.matched > Some(offset))
    }
}

impl Logs for KnownLogs<'_> {
    fn row_count(&self) -> usize {
        self.run_logs.row_count()
    }

    /// One more column shows that the other logs may be longer.
    fn end(&self) -> u64 {
        self.own_log_end() + 1
    }

    fn slot(&self, row: usize, offset: u64) -> Slot {
        let term =
            self.log.filter(|_| self.knows_entry(row, offset)).and_then(|log| log.get(offset)).map(|entry| entry.epoch);
        let state = match term {
            Some(_) if offset < self.commit_end => SlotState::Committed,
            Some(_) => SlotState::Unconfirmed,
            None if row != self.node.index() => SlotState::Unknown,
            None if offset < self.own_log_end() => SlotState::Compacted,
            None => SlotState::Empty,
        };
        Slot { state, term }
    }

    fn command(&self, row: usize, offset: u64, is_full: bool) -> String {
        if self.knows_entry(row, offset) {
            self.run_logs.command(self.node.index(), offset, is_full)
        } else {
            String::new()
        }
    }
}

/// The table with a question mark for everything that `node` cannot know. `shows_votes` adds the columns for the term
/// and the vote.
pub fn known_table(session: &Session, node: ReplicaId, space: LogSpace, shows_votes: bool) -> NodeTable {
    let (reader, replica) = (VariableReader { session, sim_before: None }, session.sim().replica(node));
    let hide_others = |mut variable: Variable| {
        let other_cells = variable.cells.iter_mut().enumerate().filter(|&(row, _)| row != node.index());
        other_cells.for_each(|(_, cell)| "?".clone_into(&mut cell.value));
        variable
    };
    let spec = TableSpec {
        nodes: reader.nodes(),
        roles: Some(hide_others(reader.roles())),
        leading: reader
            .term_and_vote()
            .into_iter()
            .filter(|_| shows_votes)
            .map(|(key, variable)| (key, hide_others(variable)))
            .collect(),
        trailing: vec![("machine", hide_others(reader.state_machine(label!("table-machine"), /* keys_max */ 2)))],
        is_large: space.is_large,
        ..TableSpec::default()
    };
    // A node without a commit index still knows that the entries that it has applied are committed.
    let applied_end = replica.map_or(0, |replica| replica.listener().next_offset());
    let logs = KnownLogs {
        run_logs: RunLogs::new(session),
        node,
        log: stored_log(session.sim(), node),
        commit_end: replica.and_then(|replica| replica.status().committed).unwrap_or(applied_end),
        peers: replica.and_then(Replica::peers).unwrap_or_default(),
    };
    let table = NodeTable::new(wording::words(session), spec, &logs, space.width_rem);
    // Blank columns after the last one would suggest that the other logs end there.
    NodeTable { active_node: Some(node), spare_columns: 0, ..table }
}
