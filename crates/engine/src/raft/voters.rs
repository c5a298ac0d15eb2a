//! Who decides, and what a majority is.

use super::digest::Encoder;
use super::ids::{REPLICAS_MAX, ReplicaId, ReplicaSet};

/// The replicas that vote and whose logs count for commits.
///
/// Usually they are one set. While a cluster goes from one set to another (joint consensus, §6 of the paper) there are
/// two, and whatever is decided needs a majority of each. Replicas outside of both learn what was decided.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Voters {
    now: ReplicaSet,
    next: Option<ReplicaSet>,
    /// The number of voters that decides in place of a majority, or 0. Only a single set can have one.
    quorum: u8,
}

impl Voters {
    /// One set.
    #[must_use]
    pub const fn new(now: ReplicaSet) -> Self {
        Self { now, next: None, quorum: 0 }
    }

    /// Two sets, of which each must agree.
    #[must_use]
    pub const fn joint(now: ReplicaSet, next: ReplicaSet) -> Self {
        Self { now, next: Some(next), quorum: 0 }
    }

    /// The same voters, of which this many decide. The other methods then treat that number as the majority.
    pub(crate) const fn with_quorum(self, quorum: u8) -> Self {
        Self { quorum, ..self }
    }

    pub(crate) const fn has_quorum_size(self) -> bool {
        self.quorum != 0
    }

    #[inline]
    const fn needed_in(self, set: ReplicaSet) -> u32 {
        if self.has_quorum_size() { self.quorum as u32 } else { set.len() / 2 + 1 }
    }

    /// The old and the new set, while two must agree.
    #[must_use]
    pub fn both(self) -> Option<[ReplicaSet; 2]> {
        self.next.map(|next| [self.now, next])
    }

    fn sets(self) -> impl Iterator<Item = ReplicaSet> {
        std::iter::once(self.now).chain(self.next)
    }

    /// Everybody who votes.
    #[must_use]
    pub const fn all(self) -> ReplicaSet {
        match self.next {
            None => self.now,
            Some(next) => self.now.union(next),
        }
    }

    /// Whether `id` votes.
    #[must_use]
    #[inline]
    pub const fn contains(self, id: ReplicaId) -> bool {
        self.all().contains(id)
    }

    /// Everybody who votes but `id`.
    #[must_use]
    #[inline]
    pub const fn others(self, id: ReplicaId) -> ReplicaSet {
        self.all().without(ReplicaSet::only(id))
    }

    /// Whether `some` are enough to decide.
    #[must_use]
    #[inline]
    pub fn is_majority(self, some: ReplicaSet) -> bool {
        self.sets().all(|set| set.intersection(some).len() >= self.needed_in(set))
    }

    /// How many voters it takes to decide; of two sets, the larger number.
    #[must_use]
    #[inline]
    pub fn majority(self) -> u32 {
        self.sets().map(|set| self.needed_in(set)).max().unwrap_or(0)
    }

    /// The first set in which `some` are not a majority, if there is one.
    #[must_use]
    pub fn lacking(self, some: ReplicaSet) -> Option<Self> {
        self.sets().map(|set| Self::new(set).with_quorum(self.quorum)).find(|set| !set.is_majority(some))
    }

    /// How many voters it takes to decide if `some` are among them. With one set this is its majority.
    #[must_use]
    pub fn needed_with(self, some: ReplicaSet) -> u32 {
        let Some([old, new]) = self.both().filter(|_| !self.is_majority(some)) else { return self.majority() };
        let [for_old, for_new] =
            [old, new].map(|set| Self::new(set).majority().saturating_sub(set.intersection(some).len()));
        // A voter of both sets counts towards both majorities.
        let shared = old.intersection(new).without(some).len().min(for_old).min(for_new);
        self.all().intersection(some).len() + for_old + for_new - shared
    }

    /// The largest number that a majority has reached, when each voter has reached `reached(id)`.
    #[must_use]
    #[inline]
    pub fn agreed(self, reached: impl Fn(ReplicaId) -> u64) -> u64 {
        let agreed_in = |set: ReplicaSet| {
            let mut ends = [0; REPLICAS_MAX as usize];
            let ends = &mut ends[..set.len() as usize];
            ends.iter_mut().zip(set.iter()).for_each(|(end, id)| *end = reached(id));
            reached_by(self.needed_in(set), ends)
        };
        self.sets().map(agreed_in).min().unwrap_or(0)
    }

    /// Writes them for a digest; a second set only where there is one.
    pub fn encode(self, out: &mut Encoder) {
        for set in self.sets() {
            out.u32(set.0);
        }
    }
}

/// The largest number that at least `enough` of `ends` have reached.
pub fn reached_by(enough: u32, ends: &mut [u64]) -> u64 {
    ends.sort_unstable();
    ends.len().checked_sub(enough as usize).and_then(|first| ends.get(first)).copied().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &[u8]) -> ReplicaSet {
        ids.iter().copied().map(ReplicaId).collect()
    }

    #[test]
    fn a_majority_is_more_than_half_of_the_voters_and_of_nobody_else() {
        let three = Voters::new(set(&[0, 1, 2]));
        assert!(three.is_majority(set(&[0, 2])));
        assert!(!three.is_majority(set(&[0, 3, 4])), "3 and 4 only learn");
        assert!(!Voters::new(set(&[0, 1, 2, 3])).is_majority(set(&[0, 1])), "half is not more than half");
        assert_eq!((three.majority(), Voters::new(set(&[0, 1, 2, 3])).majority()), (2, 3));
    }

    #[test]
    fn two_sets_decide_only_together() {
        let joint = Voters::joint(set(&[0, 1, 2]), set(&[2, 3, 4]));
        assert!(!joint.is_majority(set(&[0, 1, 2])), "only one of the new set");
        assert!(!joint.is_majority(set(&[2, 3, 4])), "only one of the old set");
        assert!(joint.is_majority(set(&[1, 2, 3])));
        assert_eq!(joint.others(ReplicaId(2)), set(&[0, 1, 3, 4]));
    }

    #[test]
    fn what_is_agreed_is_what_a_majority_has_reached() {
        let reached = |id: ReplicaId| [9, 7, 5, 2, 1][id.index()];
        assert_eq!(Voters::new(set(&[0, 1, 2, 3, 4])).agreed(reached), 5);
        assert_eq!(Voters::new(set(&[0, 1, 2, 3])).agreed(reached), 5);
        assert_eq!(Voters::joint(set(&[0, 1, 2]), set(&[2, 3, 4])).agreed(reached), 2);
        assert_eq!(Voters::new(set(&[3])).agreed(reached), 2);
    }
}
