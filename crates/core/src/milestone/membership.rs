//! Finds the configurations that have taken effect on a leader, or have been committed.

use super::entries::{log_entry, uncommitted_entries};
use super::kinds::{LogEntry, Milestone, Reconfiguration};
use super::observation::{Event, NodeState};
use crate::explain::committed_entry;
use crate::explain::durability::committed_end;
use crate::raft::{Payload, ReplicaId, ReplicaSet, Voters};
use crate::sim::Sim;

#[derive(Clone, Copy, PartialEq, Eq)]
struct Configuration {
    voters: Voters,
    learners: ReplicaSet,
}

impl Configuration {
    const fn of_node(node: &NodeState) -> Self {
        Self { voters: node.voters, learners: node.learners }
    }

    fn in_entry(payload: Payload) -> Option<Self> {
        match payload {
            Payload::Members { voters, old, learners } if old.is_empty() => {
                Some(Self { voters: Voters::new(voters), learners })
            }
            Payload::Members { voters, old, learners } => Some(Self { voters: Voters::joint(old, voters), learners }),
            Payload::Voters { members, .. } => {
                Some(Self { voters: Voters::new(members), learners: ReplicaSet::default() })
            }
            _ => None,
        }
    }

    fn committed_at(sim: &Sim, offset: u64) -> Option<Self> {
        Self::in_entry(committed_entry(sim, offset)?.payload)
    }

    fn committed_before(sim: &Sim, end_offset: u64) -> Self {
        (0..end_offset).rev().find_map(|offset| Self::committed_at(sim, offset)).unwrap_or_else(|| Self {
            voters: sim.settings().protocol.voters(sim.replicas()),
            learners: ReplicaSet::default(),
        })
    }

    /// `None` if the members are the same, as when KRaft updates a voter's address. Both steps of joint consensus
    /// compare the old voters with the final ones.
    fn change_to(self, new: Self) -> Option<Reconfiguration> {
        let old_voters = self.voters.both().map_or(self.voters.all(), |[old, _]| old);
        let new_voters = new.voters.both().map_or(new.voters.all(), |[_, new]| new);
        (self != new).then(|| Reconfiguration {
            voters: new.voters,
            added_voters: new_voters.without(old_voters),
            removed_voters: old_voters.without(new_voters),
            added_learners: new.learners.without(self.learners),
            removed_learners: self.learners.without(new.learners).without(new_voters),
        })
    }
}

/// Whether a running node's log has a configuration that is not committed.
pub fn has_uncommitted_configuration(sim: &Sim, node: ReplicaId) -> bool {
    let Some(log) = sim.log(node) else { return false };
    let mut entries = (committed_end(sim)..log.end_offset()).filter_map(|offset| log.get(offset));
    entries.any(|entry| Configuration::in_entry(entry.payload).is_some())
}

/// A running node's latest configuration, if it changes the members and is not committed, with the voters before that
/// change.
pub(crate) fn uncommitted_change(sim: &Sim, node: ReplicaId) -> Option<(LogEntry, ReplicaSet)> {
    let (offset, entry, new) = uncommitted_entries(sim, node)
        .rev()
        .find_map(|(offset, entry)| Some((offset, entry, Configuration::in_entry(entry.payload)?)))?;
    let old = Configuration::committed_before(sim, offset.min(committed_end(sim)));
    let old_voters = old.voters.both().map_or(old.voters.all(), |[old, _]| old);
    (old != new).then(|| (log_entry(sim, offset, entry), old_voters))
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    let sim = event.sim;
    let mut found = Vec::new();
    for offset in event.before.committed_end..event.after.committed_end {
        if let Some(new) = Configuration::committed_at(sim, offset)
            && let Some(change) = Configuration::committed_before(sim, offset).change_to(new)
        {
            found.push(Milestone::ConfigurationCommitted { change });
        }
    }
    for (old, new) in event.nodes() {
        if old.led_term().is_some()
            && new.is_running
            && old.status.epoch == new.status.epoch
            && let Some(change) = Configuration::of_node(old).change_to(Configuration::of_node(new))
        {
            // A leader appends the final configuration in the event that commits the joint one. A sole voter commits a
            // configuration as soon as it has appended it.
            let index = if has_uncommitted_configuration(sim, new.id) { found.len() } else { 0 };
            found.insert(index, Milestone::ConfigurationInEffect { leader: new.id, change });
        }
    }
    milestones.append(&mut found);
}
