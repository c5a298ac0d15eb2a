//! The seeded random number generators of a simulation, which are its only source of randomness.
//!
//! There are many independent generators, or *streams*: one for each direction of each network link, and one for each
//! replica and [`Purpose`]. Every message takes exactly [`DRAWS_PER_MESSAGE`] numbers from its link's stream, whatever
//! the settings. The n-th message on a link thus always gets the same numbers, and a user's intervention in one place
//! does not change the random choices elsewhere.
//!
//! A stream is a PCG-32 generator with a *key* that encodes its link, or its replica and purpose. The generator's
//! initial state is the XXH64 hash of the key, with the run's seed as the hash seed. The key also selects the
//! generator's increment, which PCG calls its stream parameter. Saved runs depend on the exact values, so `rand_pcg` is
//! pinned and a test checks its output.
//!
//! A number below `bound` is computed as `(draw * bound) >> 32`. This always takes exactly one draw, at the cost of a
//! bias below `bound / 2^32`.

use crate::raft::{Encoder, Purpose, Random, ReplicaId};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

/// The number of draws that each message takes from its link's stream.
pub const DRAWS_PER_MESSAGE: usize = 6;

/// Parts per million: the unit of probabilities.
pub const PPM: u32 = 1_000_000;

/// An independent stream of random numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stream {
    pcg: Pcg32,
    drawn: u64,
}

impl Stream {
    #[inline]
    fn new(seed: u64, key: u64) -> Self {
        let mut bytes = Encoder::default();
        bytes.u64(key);
        Self { pcg: Pcg32::new(bytes.digest(seed), key), drawn: 0 }
    }

    /// The stream of a directed link.
    #[must_use]
    #[inline]
    pub fn of_link(seed: u64, from: ReplicaId, to: ReplicaId) -> Self {
        // The upper half of a key is 1 for a link and 2 for a replica, so that the two kinds never collide.
        Self::new(seed, (1 << 32) | (u64::from(from.0) << 8) | u64::from(to.0))
    }

    /// The stream from which a replica draws for one [`Purpose`], such as its election timeouts.
    #[must_use]
    #[inline]
    pub fn of_replica(seed: u64, replica: ReplicaId, purpose: Purpose) -> Self {
        let purpose = match purpose {
            Purpose::Election => 0,
            Purpose::Bootstrap => 1,
        };
        Self::new(seed, (2 << 32) | (u64::from(replica.0) << 8) | purpose)
    }

    #[inline]
    pub fn draw(&mut self) -> u32 {
        self.drawn += 1;
        self.pcg.next_u32()
    }

    /// The number of draws so far. With the seed and the key, it determines the stream's state.
    #[must_use]
    #[inline]
    pub const fn drawn(&self) -> u64 {
        self.drawn
    }
}

/// Maps `draw`, a uniformly random `u32`, to `0..bound`. Returns 0 if `bound` is 0.
#[must_use]
pub fn scale(draw: u32, bound: u32) -> u32 {
    let scaled = (u64::from(draw) * u64::from(bound)) >> 32;
    u32::try_from(scaled).unwrap_or(0)
}

/// The random streams of one replica, which continue across restarts.
#[derive(Clone, Debug)]
pub struct ReplicaRandom {
    election: Stream,
    bootstrap: Stream,
}

impl ReplicaRandom {
    #[must_use]
    #[inline]
    pub fn new(seed: u64, replica: ReplicaId) -> Self {
        Self {
            election: Stream::of_replica(seed, replica, Purpose::Election),
            bootstrap: Stream::of_replica(seed, replica, Purpose::Bootstrap),
        }
    }

    /// Encodes how many numbers each stream has produced, for the cluster's [state digest](super::Digests::state).
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        out.u64(self.election.drawn());
        out.u64(self.bootstrap.drawn());
    }
}

impl Random for ReplicaRandom {
    #[inline]
    fn below(&mut self, purpose: Purpose, bound: u32) -> u32 {
        let stream = match purpose {
            Purpose::Election => &mut self.election,
            Purpose::Bootstrap => &mut self.bootstrap,
        };
        scale(stream.draw(), bound)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pcg32_gives_its_reference_values() {
        // The first six values of the generator's reference program, `pcg32_srandom(42, 54)`.
        let mut pcg = Pcg32::new(42, 54);
        let got: Vec<u32> = (0..6).map(|_| pcg.next_u32()).collect();
        assert_eq!(got, [0xa15c_02b7, 0x7b47_f409, 0xba1d_3330, 0x83d2_f293, 0xbfa4_784b, 0xcbed_606e]);
    }

    #[test]
    fn streams_of_different_keys_and_seeds_differ() {
        let first = |mut s: Stream| (s.draw(), s.draw());
        let a = first(Stream::of_link(7, ReplicaId(0), ReplicaId(1)));
        assert_ne!(a, first(Stream::of_link(7, ReplicaId(1), ReplicaId(0))));
        assert_ne!(a, first(Stream::of_link(8, ReplicaId(0), ReplicaId(1))));
        assert_ne!(a, first(Stream::of_replica(7, ReplicaId(0), Purpose::Bootstrap)));
        assert_eq!(a, first(Stream::of_link(7, ReplicaId(0), ReplicaId(1))));
    }

    #[test]
    fn a_bounded_draw_stays_below_its_bound_and_reaches_both_ends() {
        assert_eq!(scale(0, 10), 0);
        assert_eq!(scale(u32::MAX, 10), 9);
        assert_eq!(scale(u32::MAX, 0), 0);
        assert_eq!(scale(u32::MAX, u32::MAX), u32::MAX - 1);
    }
}
