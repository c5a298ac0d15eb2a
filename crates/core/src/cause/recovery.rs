//! Finds the faults that have held up an election or a commit, and the user's repairs that have ended them.

use super::builder::{Builder, ESSENTIAL};
use super::chain::Event;
use super::factor::{Clue, FactorKind, node_of};
use super::journal::{Change, Fact};
use crate::explain::{is_running, reach};
use crate::raft::{ReplicaId, ReplicaSet, Voters};
use crate::sim::{Command, Placed, Sim};

/// Only this many of the latest repairs are examined, because each takes two replays.
const REPAIRS_MAX: usize = 25;

/// The faults that a command can end. Empty if it is no repair.
const fn ended_faults(command: Command) -> &'static [FactorKind] {
    match command {
        Command::Restart { .. } | Command::RestartFromBackup { .. } | Command::RestartTruncated { .. } => {
            &[FactorKind::Crash, FactorKind::Shutdown]
        }
        Command::Resume { .. } => &[FactorKind::Pause],
        Command::Heal | Command::Partition { .. } | Command::SetCut { is_cut: false, .. } => {
            &[FactorKind::Partition, FactorKind::BlockedLinks]
        }
        Command::SetLink { .. } => &[FactorKind::MessageLoss],
        _ => &[],
    }
}

/// The running voters with which `node` can exchange messages. It may itself be down or paused.
fn available_voters(sim: &Sim, node: ReplicaId, voters: Voters) -> ReplicaSet {
    reach(sim, node, voters).iter().filter(|&id| is_running(sim, id)).collect()
}

impl Builder<'_> {
    /// Adds the repairs after `start_step` without which the node of `fact` would not have had a quorum by then, and
    /// the faults that they have ended.
    pub fn add_needed_repairs(&mut self, fact: &Fact, start_step: u64) {
        let sim = self.sim_after(fact.step);
        let Some(mut voters) = sim.votes(fact.node).map(|votes| votes.voters) else { return };
        if matches!(fact.change, Change::Committed { .. }) {
            voters = sim.settings().protocol.committers(voters);
        }
        let final_voters = reach(&sim, fact.node, voters);
        let is_repair = |placed: &&Placed| {
            (start_step..fact.step).contains(&placed.step) && !ended_faults(placed.command).is_empty()
        };
        // Only the last return of each voter counts.
        let mut returned_voters = ReplicaSet::default();
        for placed in self.session.commands().iter().rev().filter(is_repair).take(REPAIRS_MAX) {
            let [before, after] =
                [placed.step, placed.step + 1].map(|step| available_voters(&self.sim_after(step), fact.node, voters));
            let regained_voters = after.without(before).intersection(final_voters).without(returned_voters);
            returned_voters = returned_voters.union(regained_voters);
            if regained_voters.is_empty() || voters.is_majority(final_voters.without(regained_voters)) {
                continue;
            }
            let node = node_of(placed.command);
            self.add_link(placed.step + 1, node, Event::Other, ESSENTIAL);
            let kinds = ended_faults(placed.command);
            let is_of_network = !kinds.iter().any(|kind| matches!(kind, FactorKind::Crash | FactorKind::Pause));
            self.circumstances.extend(regained_voters.iter().map(|voter| {
                let nodes = if is_of_network { [fact.node, voter] } else { [voter; 2] };
                Clue { kinds, nodes: Some(nodes), steps: placed.step..placed.step }
            }));
        }
    }
}
