//! Lists the [milestones](crate::milestone) of a run.
//!
//! Milestones are computed on demand, so they do not slow down the simulation itself. The steps are examined
//! in blocks, which are cached. During playback, the last block grows by one step at a time, without a replay.

use super::Session;
use super::milestone_cache::{BLOCK_STEPS, BLOCKS_MAX, Block, Blocks};
use crate::milestone::{Milestone, Observation, Reached};
use std::ops::RangeInclusive;
use std::rc::Rc;

impl Session {
    /// Examines the steps from the block that starts after `start` up to the position `end`.
    fn examine(&self, blocks: &mut Blocks, mut start: u64, end: u64) {
        let full_predecessor =
            || blocks.get(&start.checked_sub(BLOCK_STEPS)?).filter(|block| block.end_position == start);
        let mut block = match full_predecessor() {
            Some(predecessor) if !blocks.contains_key(&start) => Some(predecessor.successor()),
            _ => blocks.remove(&start).map(Rc::unwrap_or_clone),
        };
        let sim = self.sim();
        // A copy of a cluster has no trace until it takes a step.
        let is_last_step = end == self.position() && !self.is_open() && !sim.last_step().is_empty();
        match &mut block {
            Some(block) if is_last_step && block.end_position + 1 == end => block.examine(sim, sim.last_step()),
            _ => {
                let first = block.as_ref().map_or(start, |block| block.end_position + 1);
                // The steps that have been played after `end` are usually wanted next.
                let last = end.max(self.length().min(end.next_multiple_of(BLOCK_STEPS)));
                self.history.visit(first, last, |sim, _| {
                    let Some(block) = &mut block else { return block = Some(Block::starting_at(sim)) };
                    if block.end_position == start + BLOCK_STEPS {
                        let successor = block.successor();
                        blocks.insert(start, Rc::new(std::mem::replace(block, successor)));
                        start += BLOCK_STEPS;
                    }
                    block.examine(sim, sim.last_step());
                });
            }
        }
        blocks.extend(block.map(|block| (start, Rc::new(block))));
    }

    /// The milestones of the completed steps that end at the positions from `first` to `last`, in order.
    fn completed_milestones(&self, first: u64, last: u64) -> Vec<Reached> {
        if first > last {
            return Vec::new();
        }
        let blocks = &mut *self.milestone_cache.blocks();
        let first_start = (first - 1) / BLOCK_STEPS * BLOCK_STEPS;
        let starts = std::iter::successors(Some(first_start), |start| Some(start + BLOCK_STEPS));
        let is_incomplete =
            |start: &u64| blocks.get(start).is_none_or(|block| block.end_position < last.min(start + BLOCK_STEPS));
        if let Some(start) = starts.take_while(|&start| start < last).find(is_incomplete) {
            self.examine(blocks, start, last);
        }
        let in_blocks = blocks.range(first_start..last).flat_map(|(_, block)| &block.milestones);
        let found = in_blocks.filter(|reached| (first..=last).contains(&reached.position)).cloned().collect();
        while blocks.len() > BLOCKS_MAX
            && let Some(farthest) = blocks.keys().copied().max_by_key(|start| start.abs_diff(last))
        {
            blocks.remove(&farthest);
        }
        found
    }

    /// The milestones of the steps that end at these positions, in order. An [open](Self::is_open) step has those of the
    /// tasks that have run. The cost grows with the number of steps.
    #[must_use]
    pub fn milestones(&self, positions: RangeInclusive<u64>) -> Vec<Reached> {
        let (first, last) = ((*positions.start()).max(1), *positions.end());
        let position = self.begun();
        if !self.is_open() || !positions.contains(&position) {
            return self.completed_milestones(first, last.min(self.length().max(self.position())));
        }
        let mut found = self.completed_milestones(first, position - 1);
        if let Some(before) = self.after_step(position - 1) {
            let milestones = Observation::of(&before).advance(self.sim(), self.last_step()).into_iter();
            found.extend(milestones.map(|milestone| Reached { position, at_us: self.sim().now_us(), milestone }));
        }
        found.extend(self.completed_milestones(position + 1, last.min(self.length())));
        found
    }

    /// The milestones of the step that ends at a position.
    #[must_use]
    pub fn milestones_at(&self, position: u64) -> Vec<Milestone> {
        self.milestones(position..=position).into_iter().map(|reached| reached.milestone).collect()
    }
}
