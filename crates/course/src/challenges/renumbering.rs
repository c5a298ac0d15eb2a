//! Rewrites a challenge into an equivalent one that looks different, for one of its [cases](super::cases).
//!
//! The nodes are renumbered, and committed entries may be added to the start of each log. Every node number, offset and
//! value in the steps and checks changes to match.

use super::spec::ChallengeSpec;
use crate::nodes::id;
use crate::script::initial_state;
use crate::steps::Step;
use raftwerk::internal::lesson::challenge::Check;
use raftwerk::raft::ProtocolSettings;
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Condition;

pub struct Renumbering {
    /// The new number of node 1, of node 2, and so on.
    pub new_numbers: &'static [u8],
    /// The number of entries from term 1 to put before each voter's log. Offsets and values shift by as much.
    pub prefix_length: u8,
}

impl Renumbering {
    pub fn apply(&self, spec: ChallengeSpec) -> ChallengeSpec {
        // The added entries are from term 1. If the cluster would have started empty, all later terms shift by one.
        let term_shift = u32::from(self.prefix_length > 0 && spec.clusters[0].starts.is_empty());
        let map_steps = |originals: &[Step]| &*Vec::leak(originals.iter().map(|&step| self.map_step(step)).collect());
        let map_checks =
            |originals: &[Check]| originals.iter().map(|check| self.map_check(check, term_shift)).collect();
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
    fn map_node(&self, old_number: u8) -> u8 {
        self.new_numbers.get(usize::from(old_number.wrapping_sub(1))).copied().unwrap_or(old_number)
    }

    fn map_nodes(&self, old_numbers: &[u8]) -> &'static [u8] {
        Vec::leak(old_numbers.iter().map(|&old_number| self.map_node(old_number)).collect())
    }

    fn map_cluster(&self, mut run: Run) -> Run {
        let ProtocolSettings::Classic(raft_settings) = &mut run.protocol else { panic!("expected a Raft cluster") };
        // Newcomers are not voters yet, so their logs stay empty. Their ids count from 0, and node numbers from 1.
        raft_settings.newcomers = raft_settings.newcomers.iter().map(|node| id(self.map_node(node.0 + 1))).collect();
        if self.prefix_length > 0 || !run.starts.is_empty() {
            let mut initial_states = vec![Start::default(); self.new_numbers.len()];
            let voters =
                self.new_numbers.iter().enumerate().filter(|&(_, &node)| !raft_settings.newcomers.contains(id(node)));
            for (index, &node) in voters {
                let original_state = run.starts.get(index).cloned().unwrap_or_default();
                let log = [vec![1; self.prefix_length.into()], original_state.log].concat();
                let commit_index = original_state.high_watermark.unwrap_or(0) + u64::from(self.prefix_length);
                initial_states[usize::from(node - 1)] = initial_state(&log, original_state.epoch.max(1), commit_index);
            }
            run.starts = initial_states;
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
                (*node, *value) = (self.map_node(*node), *value + u64::from(self.prefix_length));
            }
            Step::DropMessage(from, to) | Step::Duplicate(from, to) => {
                (*from, *to) = (self.map_node(*from), self.map_node(*to));
            }
            Step::Partition(sides) => *sides = Vec::leak(sides.iter().map(|side| self.map_nodes(side)).collect()),
            Step::ChangeMembers(node, _, members) => {
                (*node, *members) = (self.map_node(*node), self.map_nodes(members));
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
            Condition::Committed { node, offset: offset_or_value } | Condition::Value { node, x: offset_or_value } => {
                (*node, *offset_or_value) = (self.map_node(*node), *offset_or_value + shift);
            }
            Condition::EntryTerm { node, offset, term } => {
                (*node, *offset, *term) = (self.map_node(*node), *offset + shift, *term + term_shift);
            }
            other => panic!("add a rule for {other:?}"),
        }
        condition
    }
}
