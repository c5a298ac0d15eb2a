//! Supplies the logs of a simulation to the [node table](crate::app::stage::node_table). Each entry gets a short text,
//! and a state such as committed or conflicting, from a comparison with the leader's log and with the committed
//! entries.

use super::columns::{Logs, Slot, SlotState};
use super::variables::format_contents;
use crate::app::common::view::table_parts::Withheld;
use crate::explain::{committed_entry, entry_on, is_same_entry, stored_log};
use crate::label;
use crate::milestone::is_retry;
use crate::raft::{Entry, Log, Payload, Replica, ReplicaId, ReplicaSet};
use crate::report::wording::{self, language};
use crate::session::Session;

/// How far back a related entry is looked for, to name a configuration or a repeated command.
const LOOKBACK_ENTRIES_MAX: u64 = 1_000;

const SNAPSHOT_KEYS_MAX: usize = 2;

struct NodeLog<'a> {
    log: &'a Log,
    /// The offset below which the node knows that entries are committed.
    committed_end: u64,
    /// The state of its entries from `RunLogs::reference_end` on, where there is nothing to compare them with. They
    /// conflict if the entry just before them does.
    tail_state: SlotState,
}

pub struct RunLogs<'a> {
    session: &'a Session,
    node_logs: Vec<Option<NodeLog<'a>>>,
    leader: Option<ReplicaId>,
    /// The end of the leader's log, or without a leader, of the committed entries.
    reference_end: u64,
    withheld: Withheld,
    folded_end: u64,
    has_commands: bool,
}

impl<'a> RunLogs<'a> {
    pub fn new(session: &'a Session) -> Self {
        let sim = session.sim();
        // A KRaft leader that resigns forgets its high watermark, but what it has applied was committed.
        let committed_end_of = |id: ReplicaId| {
            sim.replica(id)
                .map_or(0, |replica| replica.status().committed.unwrap_or_else(|| replica.listener().next_offset()))
        };
        let leader = sim.leader().map(|(id, _)| id);
        let committed_end = sim.ids().map(committed_end_of).fold(sim.committed_log().end_offset(), u64::max);
        let reference_end = leader.and_then(|id| sim.log(id)).map_or(committed_end, Log::end_offset);
        let mut logs = Self {
            session,
            node_logs: Vec::new(),
            leader,
            reference_end,
            withheld: Withheld::Nothing,
            folded_end: 0,
            has_commands: true,
        };
        let node_log = |id: ReplicaId| {
            let log = stored_log(sim, id)?;
            let last_compared =
                reference_end.checked_sub(1).and_then(|last_offset| Some((last_offset, log.get(last_offset)?)));
            let conflict = last_compared.and_then(|(last_offset, entry)| logs.conflict_state(last_offset, entry));
            let tail_state =
                conflict.unwrap_or(if leader.is_some() { SlotState::Extra } else { SlotState::Uncommitted });
            Some(NodeLog { log, committed_end: committed_end_of(id), tail_state })
        };
        logs.node_logs = sim.ids().map(node_log).collect();
        logs
    }

    /// Hides the states that would give away the answer to an open question.
    pub fn withholding(self, withheld: Withheld) -> Self {
        Self { withheld, ..self }
    }

    /// Whether an entry may show its command, such as `x=3`.
    pub fn with_commands(self, has_commands: bool) -> Self {
        Self { has_commands, ..self }
    }

    /// Folds the control records with which the first leader of a dynamic KRaft quorum opens the log. They stay in view
    /// if two logs begin differently, or if one of the `wanted_offsets` is among them.
    pub fn folding_opening(self, mut wanted_offsets: impl Iterator<Item = u64>) -> Self {
        let logs = || self.node_logs.iter().flatten().map(|node_log| node_log.log);
        let opening_of = |log: &Log| [0, 1, 2].map(|offset| log.get(offset));
        let is_opening = |entries: &[Option<Entry>; 3]| {
            matches!(
                entries.map(|entry| entry.map(|entry| entry.payload)),
                [Some(Payload::LeaderChange { .. }), Some(Payload::Upgraded), Some(Payload::Voters { .. })]
            )
        };
        let Some(opening) = logs().map(opening_of).find(is_opening) else { return self };
        let agrees = |log| opening_of(log).iter().zip(&opening).all(|(own, usual)| own.is_none() || own == usual);
        let folded_end = opening.len() as u64;
        // In a quorum that began as a static one, these records are the user's own upgrade.
        let is_folded = self.session.base().protocol.knows_disks()
            && logs().all(agrees)
            && wanted_offsets.all(|offset| offset >= folded_end);
        if is_folded { Self { folded_end, ..self } } else { self }
    }

    /// The state of an entry that differs from the leader's or from the committed one; otherwise `None`.
    fn conflict_state(&self, offset: u64, entry: Entry) -> Option<SlotState> {
        let sim = self.session.sim();
        let differs = |other: Option<Entry>| other.is_some_and(|other| !is_same_entry(other, entry));
        if differs(self.leader.and_then(|leader| entry_on(sim, leader, offset))) {
            Some(SlotState::Conflicting)
        } else {
            differs(committed_entry(sim, offset)).then_some(SlotState::Superseded)
        }
    }

    fn state(&self, node_log: &NodeLog<'_>, offset: u64, entry: Entry) -> SlotState {
        if offset < node_log.committed_end {
            SlotState::Committed
        } else if committed_entry(self.session.sim(), offset).is_some_and(|committed| is_same_entry(committed, entry)) {
            SlotState::Unannounced
        } else {
            let fallback_state = if offset < self.reference_end { SlotState::Uncommitted } else { node_log.tail_state };
            self.conflict_state(offset, entry).unwrap_or(fallback_state)
        }
    }

    /// Whether a node has skipped a client's command as a duplicate, because the same request is earlier in its log.
    fn is_skipped(&self, row: usize, offset: u64, command: Payload) -> bool {
        let Some(replica) = self.session.sim().ids().nth(row).and_then(|id| self.session.sim().replica(id)) else {
            return false;
        };
        // The node must have applied the entry, and its state machine (`listener`) must never have executed a
        // duplicate.
        let mut earlier_entries = (offset.saturating_sub(LOOKBACK_ENTRIES_MAX)..offset)
            .filter_map(|earlier_offset| replica.log().get(earlier_offset));
        offset < replica.listener().next_offset()
            && !replica.listener().has_run_twice()
            && earlier_entries.any(|entry| entry.payload == command)
    }

    /// The configuration before the one at an offset: its voters and learners, and whether it is joint. `None` before
    /// the first voter set of a KRaft log.
    fn previous_configuration(&self, log: &Log, offset: u64) -> Option<(ReplicaSet, ReplicaSet, bool)> {
        let sim = self.session.sim();
        let earlier_offsets = (offset.saturating_sub(LOOKBACK_ENTRIES_MAX)..offset).rev();
        let mut earlier_entries =
            earlier_offsets.map_while(|earlier| log.get(earlier).or_else(|| sim.ever_committed(earlier)));
        let initial_voters = sim.settings().protocol.voters(self.session.base().replicas).all();
        earlier_entries
            .find_map(|entry| match entry.payload {
                Payload::Members { voters, old, learners } => Some((voters, learners, !old.is_empty())),
                Payload::Voters { members, .. } => Some((members, ReplicaSet::default(), false)),
                _ => None,
            })
            .or_else(|| (!wording::words(self.session).pulls).then_some((initial_voters, ReplicaSet::default(), false)))
    }

    /// The text of a configuration entry: what it changes, if that is one node. The entry's card lists its members.
    fn configuration_text(&self, log: &Log, offset: u64, voters: ReplicaSet, learners: ReplicaSet) -> String {
        let Some((old_voters, old_learners, was_joint)) = self.previous_configuration(log, offset) else {
            return label!("table-voters");
        };
        let changes = [
            ("table-add", voters.without(old_voters)),
            ("table-add-learner", learners.without(old_learners)),
            ("table-remove", old_voters.union(old_learners).without(voters.union(learners))),
        ];
        let changed_nodes =
            changes.into_iter().flat_map(|(label_id, nodes)| nodes.iter().map(move |id| (label_id, id)));
        match changed_nodes.collect::<Vec<_>>()[..] {
            _ if was_joint => "C_new".to_owned(),
            [(label_id, id)] => label!(label_id, node = wording::short_node_name(self.session, id)),
            _ => label!("table-voters"),
        }
    }
}

impl Logs for RunLogs<'_> {
    fn row_count(&self) -> usize {
        self.node_logs.len()
    }

    fn end(&self) -> u64 {
        self.node_logs.iter().flatten().map(|node_log| node_log.log.end_offset()).max().unwrap_or(0)
    }

    fn folded_end(&self) -> u64 {
        self.folded_end
    }

    fn slot(&self, row: usize, offset: u64) -> Slot {
        let node_log = self.node_logs[row].as_ref();
        let entry = node_log.and_then(|node_log| node_log.log.get(offset));
        let state = match node_log.zip(entry) {
            Some((node_log, entry)) => self.state(node_log, offset, entry),
            None if node_log.is_some_and(|node_log| offset < node_log.log.start().end_offset) => SlotState::Compacted,
            None if offset < self.reference_end => SlotState::Missing,
            None => SlotState::Empty,
        };
        Slot { state: self.withheld.displayed_state(state), term: entry.map(|entry| entry.epoch) }
    }

    fn command(&self, row: usize, offset: u64, is_full: bool) -> String {
        let Some(log) = self.node_logs[row].as_ref().map(|node_log| node_log.log) else { return String::new() };
        if log.get(offset).is_some_and(|entry| self.session.has_invented_value(offset, entry.epoch)) {
            return String::new();
        }
        let is_full = is_full && self.has_commands;
        let is_retry = log.get(offset).is_some_and(|entry| is_retry(self.session.sim(), offset, entry.epoch));
        match log.get(offset).map(|entry| entry.payload) {
            Some(payload) if is_full && is_retry => label!("table-retry", write = language().short_payload(payload)),
            Some(Payload::Members { old, .. }) if !old.is_empty() => "C_old,new".to_owned(),
            Some(Payload::Members { voters, learners, .. }) => self.configuration_text(log, offset, voters, learners),
            Some(Payload::Voters { members, .. }) => {
                self.configuration_text(log, offset, members, ReplicaSet::default())
            }
            Some(Payload::LeaderChange { leader, .. }) if is_full => {
                label!("table-leader-change", node = wording::short_node_name(self.session, leader))
            }
            Some(Payload::Register) if is_full => label!("table-open-session", session = offset + 1),
            // An increment within a client session: `S3#2` is request 2 of session 3. Session 0 means none.
            Some(payload @ Payload::Add { session: session @ 1.., number, .. }) => {
                let request_label = format!("S{session}#{number}");
                match (self.is_skipped(row, offset, payload), is_full) {
                    (true, true) => format!("{request_label} {}", label!("table-skipped")),
                    (true, false) => label!("table-skipped"),
                    (false, true) => format!("{request_label} {}", language().short_payload(payload)),
                    (false, false) => request_label,
                }
            }
            Some(Payload::NoOp) if is_full => "no-op".to_owned(),
            Some(Payload::Upgraded) if is_full => label!("table-version"),
            Some(payload) if is_full => language().short_payload(payload),
            _ => String::new(),
        }
    }

    fn snapshot(&self, row: usize) -> Option<(String, u32)> {
        let (sim, log) = (self.session.sim(), self.node_logs[row].as_ref()?.log);
        let (end, key_values) = sim.latest_snapshot(sim.ids().nth(row)?)?;
        // A node that has kept some of the covered entries shows its snapshot in a column instead.
        (end.end_offset == log.start().end_offset).then(|| (format_contents(key_values, SNAPSHOT_KEYS_MAX), end.epoch))
    }
}
