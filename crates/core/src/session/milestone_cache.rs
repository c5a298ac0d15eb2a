//! Caches the [milestones](crate::milestone) of the steps that have been examined, in blocks.

use crate::milestone::{Observation, Reached};
use crate::sim::{Sim, TraceEvent};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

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
pub(super) type Blocks = BTreeMap<u64, Arc<Block>>;

/// The blocks of the current branch. Unlike a `RefCell`, a `Mutex` lets the released `Session` stay unwind-safe.
#[derive(Debug, Default)]
pub(super) struct MilestoneCache(Mutex<Blocks>);

impl Clone for MilestoneCache {
    /// The copy is independent, because its session may continue differently.
    fn clone(&self) -> Self {
        Self(Mutex::new(self.blocks().clone()))
    }
}

impl MilestoneCache {
    pub fn blocks(&self) -> MutexGuard<'_, Blocks> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn truncate_after(&mut self, position: u64) {
        self.0.get_mut().unwrap_or_else(PoisonError::into_inner).retain(|_, block| block.end_position <= position);
    }
}
