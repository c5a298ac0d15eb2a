//! Rewrites a challenge into an equivalent one that looks different, for one of its [cases](super::cases).
//!
//! The nodes are renumbered, and committed entries may be added to the start of each log. Every node number, offset and
//! value in the steps and checks changes to match.

use super::spec::ChallengeSpec;
use crate::nodes::id;
use crate::script::initial_state;
use crate::steps::Step;
use raftwerk::lesson::challenge::Check;
use raftwerk::raft::ProtocolSettings;
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Condition;

pub struct Renumbering {
    /// The new number of node 1, of node 2, and so on.
    pub roles: &'static [u8],
    /// The number of entries from term 1 to put before each voter's log. Offsets and values shift by as much.
    pub prefix_length: u8,
}

impl Renumbering {
    pub fn apply(&self, spec: ChallengeSpec) -> ChallengeSpec {
        // The added entries are from term 1. If the cluster would have started empty, all later terms shift by one.
        let term_shift = u32::from(self.prefix_length > 0 && spec.clusters[0].starts.is_empty());
        let map_steps = |all: &[Step]| &*Vec::leak(all.iter().map(|&step| self.map_step(step)).collect());
        let map_checks = |all: &[Check]| all.iter().map(|check| self.map_check(check, term_shift)).collect();
        ChallengeSpec {
            clusters: spec.clusters.iter().map(|run| self.map_cluster(run.clone())).collect(),
            setup: map_steps(spec.setup),
            true_at_start: map_checks(&spec.true_at_start),
            scheduled_steps: map_steps(spec.scheduled_steps),
            goal: map_checks(&spec.goal),
            failures: map_checks(&spec.failures),
            solution: map_steps(spec.solution),
            ..spec
        }
    }

    /// Clients, and the 0 that means any node, stay as they are.
    fn map_node(&self, role: u8) -> u8 {
        self.roles.get(usize::from(role.wrapping_sub(1))).copied().unwrap_or(role)
    }

    fn map_nodes(&self, roles: &[u8]) -> &'static [u8] {
        Vec::leak(roles.iter().map(|&role| self.map_node(role)).collect())
    }

    fn map_cluster(&self, mut run: Run) -> Run {
        let ProtocolSettings::Classic(raft) = &mut run.protocol else { panic!("expected a Raft cluster") };
        // Newcomers are not voters yet, so their logs stay empty. Their ids count from 0, and node numbers from 1.
        raft.newcomers = raft.newcomers.iter().map(|node| id(self.map_node(node.0 + 1))).collect();
        if self.prefix_length > 0 || !run.starts.is_empty() {
            let mut starts = vec![Start::default(); self.roles.len()];
            let voters = self.roles.iter().enumerate().filter(|&(_, &node)| !raft.newcomers.contains(id(node)));
            for (index, &node) in voters {
                let original = run.starts.get(index).cloned().unwrap_or_default();
                let log = [vec![1; self.prefix_length.into()], original.log].concat();
                let committed = original.high_watermark.unwrap_or(0) + u64::from(self.prefix_length);
                starts[usize::from(node - 1)] = initial_state(&log, original.epoch.max(1), committed);
            }
            run.starts = starts;
        }
        run
    }

    fn map_step(&self, mut step: Step) -> Step {
        match &mut step {
            Step::WaitMs(_) | Step::AddClient(..) | Step::ClientWrite(_) => {}
            Step::ForceTimeout(node) | Step::Crash(node) | Step::Restart(node) | Step::TakeSnapshot(node) => {
                *node = self.map_node(*node);
            }
            Step::Write(node, value) => {
                (*node, *value) = (self.map_node(*node), *value + u64::from(self.prefix_length))
            }
            Step::DropMessage(from, to) | Step::Duplicate(from, to) => {
                (*from, *to) = (self.map_node(*from), self.map_node(*to));
            }
            Step::Partition(sides) => *sides = Vec::leak(sides.iter().map(|side| self.map_nodes(side)).collect()),
            Step::ChangeMembers(node, _, members) => {
                (*node, *members) = (self.map_node(*node), self.map_nodes(members))
            }
            other => panic!("add a rule for {other:?}"),
        }
        step
    }

    fn map_check(&self, check: &Check, term_shift: u32) -> Check {
        match *check {
            Check::Is(condition) => Check::Is(self.map_condition(condition, term_shift)),
            Check::Not(ref check) => Check::Not(Box::new(self.map_check(check, term_shift))),
            Check::HasSnapshot(node) => Check::HasSnapshot(self.map_node(node)),
            Check::Sent(count) => Check::Sent(count),
            _ => panic!("add a rule for {check:?}"),
        }
    }

    fn map_condition(&self, mut condition: Condition, term_shift: u32) -> Condition {
        let shift = u64::from(self.prefix_length);
        match &mut condition {
            Condition::Leaders(_) | Condition::Spare(_) | Condition::Broken => {}
            Condition::Role { node, .. } => *node = self.map_node(*node),
            Condition::Copies { offset, .. } => *offset += shift,
            Condition::Committed { node, offset: number } | Condition::Value { node, x: number } => {
                (*node, *number) = (self.map_node(*node), *number + shift);
            }
            Condition::EntryTerm { node, offset, term } => {
                (*node, *offset, *term) = (self.map_node(*node), *offset + shift, *term + term_shift);
            }
            other => panic!("add a rule for {other:?}"),
        }
        condition
    }
}
