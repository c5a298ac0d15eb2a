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

fn revives_node(repair: Command) -> bool {
    ended_faults(repair).iter().any(|kind| matches!(kind, FactorKind::Crash | FactorKind::Pause))
}

/// The voters that a repair has made available to `node`, which may itself be down or paused.
fn regained_voters(command: Command, [before, after]: [&Sim; 2], node: ReplicaId, voters: Voters) -> ReplicaSet {
    let available_voters = |sim| {
        let candidates = if revives_node(command) { voters.all() } else { reach(sim, node, voters) };
        candidates.iter().filter(|&id| is_running(sim, id)).collect::<ReplicaSet>()
    };
    available_voters(after).without(available_voters(before))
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
        // Only the last restart or resumption of each voter counts, and only its last reconnection.
        let (mut revived_voters, mut reconnected_voters) = (ReplicaSet::default(), ReplicaSet::default());
        for placed in self.session.commands().iter().rev().filter(is_repair).take(REPAIRS_MAX) {
            let command = placed.command;
            let [before, after] = [placed.step, placed.step + 1].map(|step| self.sim_after(step));
            let returned_voters = if revives_node(command) { &mut revived_voters } else { &mut reconnected_voters };
            let regained = regained_voters(command, [&before, &after], fact.node, voters)
                .intersection(final_voters)
                .without(*returned_voters);
            *returned_voters = returned_voters.union(regained);
            if regained.is_empty() || voters.is_majority(final_voters.without(regained)) {
                continue;
            }
            // A partition that replaces another is shown with its groups, as the end of that fault.
            if !matches!(command, Command::Partition { .. }) {
                self.add_link(placed.step + 1, node_of(command), Event::Other, ESSENTIAL);
            }
            self.circumstances.extend(regained.iter().map(|voter| {
                let nodes = if revives_node(command) { [voter; 2] } else { [fact.node, voter] };
                Clue { kinds: ended_faults(command), nodes: Some(nodes), steps: placed.step..placed.step }
            }));
        }
    }
}
