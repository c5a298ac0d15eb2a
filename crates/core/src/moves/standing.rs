//! The *standing* of a run is what its moves have achieved: who leads, who votes, what is committed and what was read.
//! It leaves out terms, indexes and times, which differ between any two sets of rules.

use super::derive::is_leader;
use crate::raft::{ClientResponse, Payload, ReplicaId, ReplicaSet};
use crate::sim::Sim;

/// How the standing of a rerun differs from that of its original. Each variant describes the rerun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    Leads {
        node: ReplicaId,
        instead_of: Option<ReplicaId>,
    },
    /// It leads beside the original's leaders.
    AlsoLeads(ReplicaId),
    DoesNotLead(ReplicaId),
    /// A write has been committed `count` times, which is more often or less often than in the original.
    Commits {
        write: Payload,
        count: usize,
        is_fewer: bool,
    },
    Voter {
        node: ReplicaId,
        is_voter: bool,
    },
    ReadReturns {
        key: u16,
        value: Option<u64>,
    },
    ReadUnanswered,
    Violation {
        is_present: bool,
    },
}

#[derive(Clone, Debug, Default)]
pub(super) struct Standing {
    leaders: ReplicaSet,
    voters: ReplicaSet,
    /// The writes that were committed since the previous standing.
    new_writes: Vec<Payload>,
    committed_end: u64,
    /// The key and the value of the latest read, if that has been answered.
    read_result: Option<(u16, Option<u64>)>,
    has_violation: bool,
}

/// The committed writes from an offset on. A session is named after an index, so increments lose theirs.
fn committed_writes(sim: &Sim, start: u64) -> impl Iterator<Item = Payload> {
    let log = sim.committed_log();
    (start..log.end_offset()).filter_map(|offset| match log.get(offset)?.payload {
        write @ Payload::Set { .. } => Some(write),
        Payload::Add { key, by, .. } => Some(Payload::Add { session: 0, number: 0, key, by }),
        _ => None,
    })
}

impl Standing {
    /// The standing that follows this one in the same run.
    pub fn next(&self, sim: &Sim) -> Self {
        let read_result = sim.reads().last().and_then(|read| match read.response? {
            ClientResponse::Done { value, .. } => Some((read.key, value)),
            _ => None,
        });
        Self {
            leaders: sim.ids().filter(|&id| is_leader(sim, id)).collect(),
            voters: sim.voters().all(),
            new_writes: committed_writes(sim, self.committed_end).collect(),
            committed_end: sim.committed_log().end_offset(),
            read_result,
            has_violation: !sim.violations().is_empty(),
        }
    }

    fn write_difference(&self, original: &Self, sim: &Sim) -> Option<Difference> {
        let common_count =
            self.new_writes.iter().zip(&original.new_writes).take_while(|(own, other)| own == other).count();
        let (own_writes, original_writes) = (&self.new_writes[common_count..], &original.new_writes[common_count..]);
        original_writes.iter().chain(own_writes).find_map(|&write| {
            let count_in = |writes: &[Payload]| writes.iter().filter(|&&other| other == write).count();
            let (own_count, original_count) = (count_in(own_writes), count_in(original_writes));
            (own_count != original_count).then(|| Difference::Commits {
                write,
                count: committed_writes(sim, 0).filter(|&other| other == write).count(),
                is_fewer: own_count < original_count,
            })
        })
    }

    /// The main difference from the original's standing, given that their previous ones were equal. `sim` is the
    /// cluster of this one.
    pub fn difference(&self, original: &Self, sim: &Sim) -> Option<Difference> {
        let first_of = |nodes: ReplicaSet| nodes.iter().next();
        let missing_leader = first_of(original.leaders.without(self.leaders));
        if let Some(node) = first_of(self.leaders.without(original.leaders)) {
            let is_additional = missing_leader.is_none() && self.leaders.len() > 1;
            let replaces = Difference::Leads { node, instead_of: missing_leader };
            return Some(if is_additional { Difference::AlsoLeads(node) } else { replaces });
        }
        if let Some(difference) = missing_leader.map(Difference::DoesNotLead).or(self.write_difference(original, sim)) {
            return Some(difference);
        }
        if let Some(node) =
            first_of(self.voters.union(original.voters).without(self.voters.intersection(original.voters)))
        {
            return Some(Difference::Voter { node, is_voter: self.voters.contains(node) });
        }
        if self.read_result != original.read_result {
            let returned = self.read_result.map(|(key, value)| Difference::ReadReturns { key, value });
            return Some(returned.unwrap_or(Difference::ReadUnanswered));
        }
        (self.has_violation != original.has_violation)
            .then_some(Difference::Violation { is_present: self.has_violation })
    }
}
