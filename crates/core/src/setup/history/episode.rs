//! Summarises a [history](super), the run that was found to lead to the user's state table, so that the page can
//! caption it.
//!
//! The run is replayed and divided into *episodes*: each election, the rest of each term, and the final faults. An
//! [`Episode`] lists what changed in it.

use super::plan::common_prefix;
use super::strategy::{History, TermSummary, commit_index, log_terms};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEventKind};
use std::collections::BTreeMap;

/// The first and the last index that a node has gained, and whether they replaced other entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct GainedEntries {
    pub first: usize,
    pub last: usize,
    pub has_overwritten: bool,
}

/// The changes between the previous episode and `position`.
#[derive(Clone, Debug, Default)]
pub struct Episode {
    /// The number of steps that the run has taken when the episode ends.
    pub position: u64,
    /// The term to which the episode belongs. `None` for the final faults.
    pub term_summary: Option<TermSummary>,
    pub is_election: bool,
    pub restarted: ReplicaSet,
    pub crashed: ReplicaSet,
    /// How many elections the leader has lost on its way to this term: one for each term that it passed through.
    pub failed_elections: u32,
    /// The entries that the leader has added to its own log.
    pub appended: Option<GainedEntries>,
    /// The followers that have gained entries, grouped by those entries.
    pub received: BTreeMap<GainedEntries, ReplicaSet>,
    /// The nodes whose commit index has risen, by its new value.
    pub committed: BTreeMap<usize, ReplicaSet>,
    /// The receivers of lost messages, by sender.
    pub lost_messages: BTreeMap<ReplicaId, ReplicaSet>,
}

impl Episode {
    fn record_faults(&mut self, sim: &Sim) {
        for event in sim.last_step() {
            match event.kind {
                TraceEventKind::Command(Command::Crash { replica, .. }) => self.crashed.insert(replica),
                TraceEventKind::Command(Command::Restart { replica, .. }) => {
                    self.crashed.remove(replica);
                    self.restarted.insert(replica);
                }
                TraceEventKind::Command(Command::Drop { from, to, .. }) => {
                    self.lost_messages.entry(from).or_default().insert(to);
                }
                _ => {}
            }
        }
    }

    fn record_changes(&mut self, sim_before: &Sim, sim_after: &Sim) {
        let term_of = |sim: &Sim, id| sim.status(id).map_or(0, |status| status.epoch);
        let leader = self.term_summary.and_then(|term_summary| term_summary.leader);
        self.failed_elections =
            leader.map_or(0, |id| term_of(sim_after, id).saturating_sub(term_of(sim_before, id) + 1));
        for id in sim_after.ids() {
            let (old_log, new_log) = (log_terms(sim_before, id), log_terms(sim_after, id));
            let kept_count = common_prefix(&old_log, &new_log);
            let entries = GainedEntries {
                first: kept_count + 1,
                last: new_log.len(),
                has_overwritten: kept_count < old_log.len(),
            };
            if kept_count < new_log.len() && leader == Some(id) {
                self.appended = Some(entries);
            } else if kept_count < new_log.len() {
                self.received.entry(entries).or_default().insert(id);
            }
            if commit_index(sim_after, id) > commit_index(sim_before, id) {
                self.committed.entry(commit_index(sim_after, id)).or_default().insert(id);
            }
        }
    }

    /// Advances the session to `end_position`, or until `is_over` holds, and records the changes.
    fn play(mut self, session: &mut Session, end_position: u64, is_over: impl Fn(&Sim) -> bool) -> Self {
        let sim_before = session.sim().clone();
        while session.position() < end_position && !is_over(session.sim()) && session.step() {
            self.record_faults(session.sim());
        }
        self.record_changes(&sim_before, session.sim());
        Self { position: session.position(), ..self }
    }
}

fn is_elected(term_summary: &TermSummary, sim: &Sim) -> bool {
    let has_voted = |id| {
        sim.status(id).is_some_and(|status| (status.epoch, status.voted) == (term_summary.term, term_summary.leader))
    };
    term_summary.leader.and_then(|id| sim.status(id)).is_some_and(|status| status.role == RoleKind::Leader)
        && term_summary.voters.iter().all(has_voted)
}

impl History {
    /// The position before the restarts, timeouts and faults that only set up the table's state.
    fn end_of_terms(&self) -> u64 {
        use Command::{Crash, Partition, Restart, SetCut, SetLink, SetTimeout};
        let commands = self.run.commands.iter().rev().map(|placed| placed.command);
        let is_setup = |command: &Command| {
            matches!(command, Crash { .. } | Restart { .. } | SetTimeout { .. })
                || matches!(command, SetLink { .. } | SetCut { .. } | Partition { .. })
        };
        // Each command is one step.
        self.run.position - commands.take_while(is_setup).count() as u64
    }

    /// Two episodes for each term, and one for the final faults.
    pub fn episodes(&self) -> Vec<Episode> {
        let Ok(mut session) = Session::from_run(self.run.clone().rewound()) else { return Vec::new() };
        // A term ends at the position where the next one starts, which is its `event`.
        let term_ends =
            self.term_summaries.iter().skip(1).map(|term_summary| term_summary.event).chain([self.end_of_terms()]);
        let mut episodes = Vec::new();
        for (term_summary, end_position) in self.term_summaries.iter().zip(term_ends) {
            let replication = Episode { term_summary: Some(*term_summary), ..Episode::default() };
            let election = Episode { is_election: true, ..replication.clone() };
            episodes.push(election.play(&mut session, end_position, |sim| is_elected(term_summary, sim)));
            episodes.push(replication.play(&mut session, end_position, |_| false));
        }
        episodes.push(Episode::default().play(&mut session, self.run.position, |_| false));
        episodes
    }
}
