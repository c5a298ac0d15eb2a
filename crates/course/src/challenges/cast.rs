//! Rewrites a challenge into an equivalent one that looks different, for one of its [cases](super::cases).
//!
//! The nodes are renumbered, and committed entries may be added to the start of each log. Every node number, offset and
//! value in the steps and checks changes to match. A *role* is the number of a node in the original challenge.

use super::design::Design;
use crate::nodes::id;
use crate::script::initial_state;
use crate::steps::Step;
use raftwerk::lesson::challenge::Check;
use raftwerk::raft::ProtocolSettings;
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Condition;

pub struct Cast {
    /// The node that takes the role of node 1, of node 2, and so on.
    pub roles: &'static [u8],
    /// The number of entries from term 1 to put before each voter's log. Offsets and values shift by as much.
    pub prefix: u8,
}

impl Cast {
    pub fn apply(&self, design: Design) -> Design {
        // The added entries are from term 1. If the cluster would have started empty, all later terms shift by one.
        let terms = u32::from(self.prefix > 0 && design.clusters[0].starts.is_empty());
        let steps = |all: &[Step]| &*Vec::leak(all.iter().map(|&step| self.step(step)).collect());
        let checks = |all: &[Check]| all.iter().map(|check| self.check(check, terms)).collect();
        Design {
            clusters: design.clusters.iter().map(|run| self.cluster(run.clone())).collect(),
            setup: steps(design.setup),
            given: checks(&design.given),
            events: steps(design.events),
            goal: checks(&design.goal),
            failures: checks(&design.failures),
            solution: steps(design.solution),
            ..design
        }
    }

    /// Clients, and the 0 that means any node, stay as they are.
    fn node(&self, role: u8) -> u8 {
        self.roles.get(usize::from(role.wrapping_sub(1))).copied().unwrap_or(role)
    }

    fn nodes(&self, roles: &[u8]) -> &'static [u8] {
        Vec::leak(roles.iter().map(|&role| self.node(role)).collect())
    }

    fn cluster(&self, mut run: Run) -> Run {
        let ProtocolSettings::Classic(raft) = &mut run.protocol else { panic!("expected a Raft cluster") };
        raft.newcomers = raft.newcomers.iter().map(|it| id(self.node(it.0 + 1))).collect();
        if self.prefix > 0 || !run.starts.is_empty() {
            let mut starts = vec![Start::default(); self.roles.len()];
            for (index, &node) in self.roles.iter().enumerate().filter(|&(_, &it)| !raft.newcomers.contains(id(it))) {
                let own = run.starts.get(index).cloned().unwrap_or_default();
                let log = [vec![1; self.prefix.into()], own.log].concat();
                let committed = own.high_watermark.unwrap_or(0) + u64::from(self.prefix);
                starts[usize::from(node - 1)] = initial_state(&log, own.epoch.max(1), committed);
            }
            run.starts = starts;
        }
        run
    }

    fn step(&self, mut step: Step) -> Step {
        match &mut step {
            Step::Wait(_) | Step::AddClient(..) | Step::ClientWrite(_) => {}
            Step::ForceTimeout(node) | Step::Crash(node) | Step::Restart(node) | Step::TakeSnapshot(node) => {
                *node = self.node(*node);
            }
            Step::Write(node, value) => (*node, *value) = (self.node(*node), *value + u64::from(self.prefix)),
            Step::DropMessage(from, to) | Step::Duplicate(from, to) => {
                (*from, *to) = (self.node(*from), self.node(*to));
            }
            Step::Partition(sides) => *sides = Vec::leak(sides.iter().map(|side| self.nodes(side)).collect()),
            Step::ChangeMembers(node, _, who) => (*node, *who) = (self.node(*node), self.nodes(who)),
            other => panic!("add a rule for {other:?}"),
        }
        step
    }

    fn check(&self, check: &Check, terms: u32) -> Check {
        match *check {
            Check::Is(condition) => Check::Is(self.condition(condition, terms)),
            Check::Not(ref check) => Check::Not(Box::new(self.check(check, terms))),
            Check::HasSnapshot(node) => Check::HasSnapshot(self.node(node)),
            Check::Sent(count) => Check::Sent(count),
            _ => panic!("add a rule for {check:?}"),
        }
    }

    fn condition(&self, mut condition: Condition, terms: u32) -> Condition {
        let shift = u64::from(self.prefix);
        match &mut condition {
            Condition::Leaders(_) | Condition::Spare(_) | Condition::Broken => {}
            Condition::Role { node, .. } => *node = self.node(*node),
            Condition::Copies { offset, .. } => *offset += shift,
            Condition::Committed { node, offset: number } | Condition::Value { node, x: number } => {
                (*node, *number) = (self.node(*node), *number + shift);
            }
            Condition::EntryTerm { node, offset, term } => {
                (*node, *offset, *term) = (self.node(*node), *offset + shift, *term + terms);
            }
            other => panic!("add a rule for {other:?}"),
        }
        condition
    }
}
