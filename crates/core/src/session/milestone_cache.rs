//! Caches the [milestones](crate::milestone) of the steps that have been examined, in blocks.

use crate::milestone::{Observation, Reached};
use crate::sim::{Sim, TraceEvent};
use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) const BLOCK_STEPS: u64 = 128;
pub(super) const BLOCKS_MAX: usize = 64;

/// The examined part of a block.
#[derive(Clone, Debug)]
pub(super) struct Block {
    pub milestones: Vec<Reached>,
    pub end_position: u64,
    /// The cluster at that position.
    observation: Observation,
}

impl Block {
    pub fn starting_at(sim: &Sim) -> Self {
        Self { milestones: Vec::new(), end_position: sim.steps(), observation: Observation::of(sim) }
    }

    pub fn successor(&self) -> Self {
        Self { milestones: Vec::new(), end_position: self.end_position, observation: self.observation.clone() }
    }

    pub fn examine(&mut self, sim: &Sim, trace: &[TraceEvent]) {
        self.end_position += 1;
        let (position, at_us) = (self.end_position, sim.now_us());
        let milestones = self.observation.advance(sim, trace).into_iter();
        self.milestones.extend(milestones.map(|milestone| Reached { position, at_us, milestone }));
    }
}

/// Blocks, by the position before their first step.
pub(super) type Blocks = BTreeMap<u64, Rc<Block>>;

/// The blocks of the current branch. A clone is independent, because its session may continue differently.
#[derive(Clone, Debug, Default)]
pub(super) struct MilestoneCache(RefCell<Blocks>);

impl MilestoneCache {
    pub fn blocks(&self) -> RefMut<'_, Blocks> {
        self.0.borrow_mut()
    }

    pub fn truncate_after(&mut self, position: u64) {
        self.0.get_mut().retain(|_, block| block.end_position <= position);
    }
}
