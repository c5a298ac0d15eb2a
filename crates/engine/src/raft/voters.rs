//! Voter sets and the arithmetic of their quorums, for both protocols.
//!
//! A quorum is normally a majority. To explore other choices, a simulation can set an explicit quorum size instead.
//! Section numbers refer to the extended Raft paper.

use super::digest::Encoder;
use super::ids::{REPLICAS_MAX, ReplicaId, ReplicaSet};

/// The replicas that count towards election and commit quorums.
///
/// There is usually one voter set. During joint consensus (§6) there are two, and each decision needs a majority of
/// both. Replicas outside both sets only receive the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Voters {
    /// The only voter set, or C_old during joint consensus.
    current: ReplicaSet,
    /// C_new during joint consensus.
    next: Option<ReplicaSet>,
    /// The quorum size that replaces a majority, or 0 for none. Only a single set can have one.
    quorum: u8,
}

impl Voters {
    /// A single voter set.
    #[must_use]
    pub const fn new(current: ReplicaSet) -> Self {
        Self { current, next: None, quorum: 0 }
    }

    /// A joint configuration, which needs a majority of both the old set (`current`) and the new set (`next`).
    #[must_use]
    pub const fn joint(current: ReplicaSet, next: ReplicaSet) -> Self {
        Self { current, next: Some(next), quorum: 0 }
    }

    /// The same voters with an explicit quorum size. Wherever the other methods refer to a majority, they use this size
    /// instead.
    pub(crate) const fn with_quorum(self, quorum: u8) -> Self {
        Self { quorum, ..self }
    }

    pub(crate) const fn has_quorum_size(self) -> bool {
        self.quorum != 0
    }

    #[inline]
    const fn quorum_size(self, set: ReplicaSet) -> u32 {
        if self.has_quorum_size() { self.quorum as u32 } else { set.len() / 2 + 1 }
    }

    /// The old and the new set during joint consensus; otherwise `None`.
    #[must_use]
    pub fn both(self) -> Option<[ReplicaSet; 2]> {
        self.next.map(|next| [self.current, next])
    }

    fn sets(self) -> impl Iterator<Item = ReplicaSet> {
        std::iter::once(self.current).chain(self.next)
    }

    /// All voters, which during joint consensus are those of both sets.
    #[must_use]
    pub const fn all(self) -> ReplicaSet {
        match self.next {
            None => self.current,
            Some(next) => self.current.union(next),
        }
    }

    #[must_use]
    #[inline]
    pub const fn contains(self, id: ReplicaId) -> bool {
        self.all().contains(id)
    }

    /// All voters except `id`.
    #[must_use]
    #[inline]
    pub const fn others(self, id: ReplicaId) -> ReplicaSet {
        self.all().without(ReplicaSet::only(id))
    }

    /// Whether `nodes` contains a majority of each set.
    #[must_use]
    #[inline]
    pub fn is_majority(self, nodes: ReplicaSet) -> bool {
        self.sets().all(|set| set.intersection(nodes).len() >= self.quorum_size(set))
    }

    /// The size of a majority. During joint consensus, the larger of the two sizes.
    #[must_use]
    #[inline]
    pub fn majority(self) -> u32 {
        self.sets().map(|set| self.quorum_size(set)).max().unwrap_or(0)
    }

    /// The voter set in which `nodes` is not a majority; `None` if `nodes` is a quorum. If `nodes` falls short in both
    /// sets of a joint configuration, returns the old one.
    #[must_use]
    pub fn lacking(self, nodes: ReplicaSet) -> Option<Self> {
        self.sets().map(|set| Self::new(set).with_quorum(self.quorum)).find(|set| !set.is_majority(nodes))
    }

    /// The total number of voters that are needed for a quorum, counting the voters in `nodes`. During joint consensus,
    /// this is the size of the smallest quorum that includes the voters in `nodes`. With a single set, or if `nodes` is
    /// already a quorum, it is [`majority`](Self::majority).
    #[must_use]
    pub fn needed_with(self, nodes: ReplicaSet) -> u32 {
        let Some([old, new]) = self.both().filter(|_| !self.is_majority(nodes)) else { return self.majority() };
        let [missing_old, missing_new] =
            [old, new].map(|set| Self::new(set).majority().saturating_sub(set.intersection(nodes).len()));
        // A voter of both sets counts towards both majorities.
        let shared = old.intersection(new).without(nodes).len().min(missing_old).min(missing_new);
        self.all().intersection(nodes).len() + missing_old + missing_new - shared
    }

    /// The quorum value: the largest value that a majority of each set has reached, where `reached(id)` is a voter's
    /// value. For matchIndex, this is the highest index that a majority stores, which Figure 2 calls N.
    #[must_use]
    #[inline]
    pub fn agreed(self, reached: impl Fn(ReplicaId) -> u64) -> u64 {
        let quorum_value_in = |set: ReplicaSet| {
            let mut values = [0; REPLICAS_MAX as usize];
            let values = &mut values[..set.len() as usize];
            values.iter_mut().zip(set.iter()).for_each(|(value, id)| *value = reached(id));
            quorum_value(self.quorum_size(set), values)
        };
        self.sets().map(quorum_value_in).min().unwrap_or(0)
    }

    /// Encodes the voters for a [digest](Encoder). The second set is written only during
    /// joint consensus.
    pub fn encode(self, out: &mut Encoder) {
        for set in self.sets() {
            out.u32(set.0);
        }
    }
}

/// The largest value that at least `quorum` of `values` have reached; 0 if there are too few. Sorts `values`.
pub fn quorum_value(quorum: u32, values: &mut [u64]) -> u64 {
    values.sort_unstable();
    values.len().checked_sub(quorum as usize).and_then(|first| values.get(first)).copied().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &[u8]) -> ReplicaSet {
        ids.iter().copied().map(ReplicaId).collect()
    }

    #[test]
    fn a_majority_is_more_than_half_of_the_voters_and_ignores_non_voters() {
        let three = Voters::new(set(&[0, 1, 2]));
        assert!(three.is_majority(set(&[0, 2])));
        assert!(!three.is_majority(set(&[0, 3, 4])), "3 and 4 are not voters");
        assert!(!Voters::new(set(&[0, 1, 2, 3])).is_majority(set(&[0, 1])), "half is not more than half");
        assert_eq!((three.majority(), Voters::new(set(&[0, 1, 2, 3])).majority()), (2, 3));
    }

    #[test]
    fn joint_consensus_needs_a_majority_of_both_sets() {
        let joint = Voters::joint(set(&[0, 1, 2]), set(&[2, 3, 4]));
        assert!(!joint.is_majority(set(&[0, 1, 2])), "only one of the new set");
        assert!(!joint.is_majority(set(&[2, 3, 4])), "only one of the old set");
        assert!(joint.is_majority(set(&[1, 2, 3])));
        assert_eq!(joint.others(ReplicaId(2)), set(&[0, 1, 3, 4]));
    }

    #[test]
    fn agreed_is_the_largest_value_that_a_majority_has_reached() {
        let reached = |id: ReplicaId| [9, 7, 5, 2, 1][id.index()];
        assert_eq!(Voters::new(set(&[0, 1, 2, 3, 4])).agreed(reached), 5);
        assert_eq!(Voters::new(set(&[0, 1, 2, 3])).agreed(reached), 5);
        assert_eq!(Voters::joint(set(&[0, 1, 2]), set(&[2, 3, 4])).agreed(reached), 2);
        assert_eq!(Voters::new(set(&[3])).agreed(reached), 2);
    }
}
