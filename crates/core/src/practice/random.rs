//! The random numbers from which [practice problems](super) are generated. A seed must give the same problem in every
//! release.

use crate::raft::{Purpose, Random, ReplicaId};
use crate::sim::{Stream, scale};

/// A reproducible sequence of random numbers. It reuses the engine's generator for a network link, whose values never
/// change, with a sender that no cluster has.
#[derive(Clone, Debug)]
pub struct RandomStream(Stream);

impl RandomStream {
    /// Each `purpose` gives a different sequence for the same seed.
    pub fn new(seed: u64, purpose: u8) -> Self {
        Self(Stream::of_link(seed, ReplicaId(u8::MAX), ReplicaId(purpose)))
    }

    pub fn below(&mut self, bound: u32) -> u32 {
        scale(self.0.draw(), bound)
    }

    pub fn index(&mut self, length: usize) -> usize {
        self.below(u32::try_from(length).unwrap_or(u32::MAX)) as usize
    }

    pub fn pick<T: Copy>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let items: Vec<T> = items.into_iter().collect();
        items.get(self.index(items.len())).copied()
    }
}

/// A source that always returns 0. It serves a temporary copy of a replica, whose random timeouts do not matter.
pub(super) struct NoJitter;

impl Random for NoJitter {
    fn below(&mut self, _: Purpose, _: u32) -> u32 {
        0
    }
}
