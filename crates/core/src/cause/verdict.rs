//! Decides which [factors](super::Factor), such as crashes, caused an [effect](super::Effect), such as a lost write.
//!
//! The evidence comes from replays that omit some factors. To rule out luck, each is repeated with several sequences of
//! random numbers, called *continuations*. Continuation 0 has the run's own numbers.
//!
//! The decision is a pure function of the results so far. Any method that lacks a result returns that [`Trial`] as its
//! `Err`. The caller runs it and asks again, and so can spread the replays over time.

use super::chain::Claim;
use std::collections::BTreeMap;

/// A set of factors, with one bit for each.
pub(super) type FactorSet = u64;

/// The omitted factors of a replay, and the number of its continuation.
pub(super) type Trial = (FactorSet, u32);

/// A claim must hold in this many continuations.
pub(super) const CONTINUATIONS: u32 = 12;
/// The search estimates how often an effect occurs from this many continuations, or from half as many that agree.
const SAMPLE_SIZE: u32 = 8;
/// An effect that occurs at least this often in a sample does not depend on chance.
const RELIABLE_FREQUENCY: u32 = 7;
/// "Any k of these suffice" is tested only for sets up to this size.
const SUBSET_TEST_SIZE_MAX: u32 = 9;

/// Each factor of a set, as a set of one.
pub(super) fn members(set: FactorSet) -> impl DoubleEndedIterator<Item = FactorSet> {
    (0..FactorSet::BITS).map(|index| 1 << index).filter(move |bit| set & bit != 0)
}

/// Like [`Iterator::all`], for a test that may need another replay.
fn try_all(
    sets: impl Iterator<Item = FactorSet>,
    test: &dyn Fn(FactorSet) -> Result<bool, Trial>,
) -> Result<bool, Trial> {
    sets.map(test).find(|result| *result != Ok(true)).unwrap_or(Ok(true))
}

/// The factors of a run by category, and the results of the replays so far.
#[derive(Clone, Debug)]
pub(super) struct Evidence {
    pub all_factors: FactorSet,
    /// The factors that may be reported as causes.
    pub suspects: FactorSet,
    /// The factors that came after the result. The search omits them, because they could stand in for its real cause.
    pub later_factors: FactorSet,
    /// The suspects that left a visible trace in the events being explained, such as a partition that dropped
    /// heartbeats.
    pub observed_factors: FactorSet,
    /// The factors that a reader would accept as causes without such a trace, such as an earlier crash.
    pub evident_factors: FactorSet,
    /// The factors that take effect at random. They never suffice, and while one remains, samples are larger.
    pub random_factors: FactorSet,
    /// Whether the search needs only the run's own random numbers.
    pub is_exact: bool,
    /// The number of continuations in which a claim must hold.
    pub continuation_count: u32,
    /// Whether each replay had the effect. `None` if that may be due to a move that it could not make.
    pub results: BTreeMap<Trial, Option<bool>>,
}

impl Evidence {
    fn effect_occurs(&self, omitted_factors: FactorSet, continuation: u32) -> Result<Option<bool>, Trial> {
        self.results.get(&(omitted_factors, continuation)).copied().ok_or((omitted_factors, continuation))
    }

    /// An inconclusive replay counts too, because it has not shown that the omitted factors make a difference.
    fn occurrences(&self, omitted_factors: FactorSet, continuation_count: u32) -> Result<u32, Trial> {
        (0..continuation_count)
            .map(|continuation| Ok(u32::from(self.effect_occurs(omitted_factors, continuation)? != Some(false))))
            .sum()
    }

    /// In how many of [`SAMPLE_SIZE`] continuations the effect occurs if all suspects but `kept_factors` are omitted.
    fn frequency(&self, kept_factors: FactorSet) -> Result<u32, Trial> {
        let omitted_factors = self.suspects & !kept_factors | self.later_factors;
        // To save replays, a smaller sample that is unanimous stands for the full one.
        let initial_sample_size = if self.is_exact {
            1
        } else if self.random_factors & !omitted_factors == 0 {
            SAMPLE_SIZE / 2
        } else {
            SAMPLE_SIZE
        };
        match self.occurrences(omitted_factors, initial_sample_size)? {
            0 => Ok(0),
            count if count == initial_sample_size => Ok(SAMPLE_SIZE),
            _ => self.occurrences(omitted_factors, SAMPLE_SIZE),
        }
    }

    /// Whether the effect occurs in every continuation (`expects_effect` is true) or in none (false).
    fn is_same_in_every_continuation(&self, omitted_factors: FactorSet, expects_effect: bool) -> Result<bool, Trial> {
        // Twice as many are needed while a random factor remains in the replay.
        let continuation_count =
            self.continuation_count * if self.random_factors & !omitted_factors == 0 { 1 } else { 2 };
        for continuation in 0..continuation_count {
            if self.effect_occurs(omitted_factors, continuation)? != Some(expects_effect) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn prevents(&self, omitted_factors: FactorSet) -> Result<bool, Trial> {
        self.is_same_in_every_continuation(omitted_factors, false)
    }

    /// Whether these factors always produce the effect when all others are omitted.
    fn suffices(&self, kept_factors: FactorSet) -> Result<bool, Trial> {
        Ok(kept_factors & self.random_factors == 0
            && self.is_same_in_every_continuation(self.all_factors & !kept_factors, true)?)
    }

    /// A subset of `kept_factors` that still has the effect, and in which each member makes a large difference. Empty
    /// if the effect occurs in less than half of a sample.
    fn minimal_subset(&self, mut kept_factors: FactorSet) -> Result<FactorSet, Trial> {
        if self.frequency(kept_factors & self.observed_factors)? >= RELIABLE_FREQUENCY {
            kept_factors &= self.observed_factors;
        }
        loop {
            let kept_before = kept_factors;
            // Try to drop each factor: the unobserved ones first, and later ones before earlier ones. A factor stays if
            // the effect vanishes without it, or its frequency falls by at least `tolerance`, which is higher for an
            // unobserved factor.
            for factor in members(kept_factors & !self.observed_factors)
                .rev()
                .chain(members(kept_factors & self.observed_factors).rev())
            {
                let tolerance =
                    if factor & self.observed_factors == 0 { RELIABLE_FREQUENCY - 1 } else { SAMPLE_SIZE / 2 };
                let frequency_without = self.frequency(kept_factors & !factor)?;
                if frequency_without + tolerance > self.frequency(kept_factors)? && frequency_without > 0 {
                    kept_factors &= !factor;
                }
            }
            if kept_factors == kept_before {
                return Ok(if self.frequency(kept_factors)? >= SAMPLE_SIZE / 2 { kept_factors } else { 0 });
            }
        }
    }

    /// Extends a minimal set to all causes: the factors that could replace one of its members, and other minimal sets.
    /// For example, if any two of three crashes stop the cluster, all three are causes.
    fn causes(&self, first_minimal_set: FactorSet) -> Result<FactorSet, Trial> {
        let (mut causes, mut minimal_set) = (0, first_minimal_set);
        while minimal_set != 0 {
            causes |= minimal_set;
            for substitute in members(self.suspects & !causes) {
                // `substitute` replaces a member if the effect vanishes without that member, and always returns with
                // `substitute`.
                let is_irreplaceable = |member: FactorSet| {
                    Ok(self.frequency(minimal_set & !member)? > 0
                        || self.frequency(minimal_set & !member | substitute)? < SAMPLE_SIZE)
                };
                if !try_all(members(minimal_set), &is_irreplaceable)? {
                    causes |= substitute;
                }
            }
            let remaining_suspects = self.suspects & !causes;
            minimal_set = if self.frequency(remaining_suspects)? == SAMPLE_SIZE {
                self.minimal_subset(remaining_suspects)?
            } else {
                0
            };
        }
        Ok(causes)
    }

    /// The strongest claim that holds about the causes.
    fn claim(&self, causes: FactorSet, minimal_size: u32) -> Result<Option<Claim>, Trial> {
        if try_all(members(causes), &|subset| self.prevents(subset))? {
            return Ok(Some(Claim::EachNeeded));
        }
        if !self.prevents(causes)? {
            return Ok((self.suffices(causes)? && self.prevents(self.all_factors)?).then_some(Claim::Sufficient));
        }
        // Subtracting 1 and masking enumerates all subsets of a bit set.
        let subsets = std::iter::successors(Some(causes), |subset| Some(subset.checked_sub(1)? & causes));
        let any_subset_suffices = (minimal_size + 1..=SUBSET_TEST_SIZE_MAX).contains(&causes.count_ones())
            && try_all(subsets.filter(|subset| subset.count_ones() == minimal_size), &|subset| self.suffices(subset))?;
        Ok(Some(if any_subset_suffices { Claim::AnySufficient(minimal_size) } else { Claim::Together }))
    }

    /// A claim that omits the causes that left no visible trace, such as the partition of a crashed node.
    /// They are left out if the others suffice, unless they are evident and can have the effect by themselves.
    fn narrow_claim(&self, causes: FactorSet, minimal_size: u32) -> Result<Option<(FactorSet, Claim)>, Trial> {
        let observed_causes = causes & self.observed_factors;
        if observed_causes == 0 || observed_causes == causes || !self.suffices(observed_causes)? {
            return Ok(None);
        }
        let kept_factors = if self.prevents(observed_causes)? {
            observed_causes
        } else {
            causes & (observed_causes | self.evident_factors)
        };
        Ok(self.claim(kept_factors, minimal_size)?.map(|claim| (kept_factors, claim)))
    }

    /// If the replay without one of the causes is inconclusive: those of the others that are known to be needed.
    fn testable_causes(&self, causes: FactorSet) -> Result<Option<FactorSet>, Trial> {
        if try_all(members(causes), &|cause| Ok(self.effect_occurs(cause, 0)?.is_some()))? {
            return Ok(None);
        }
        let mut needed_causes = 0;
        for cause in members(causes) {
            if self.prevents(cause)? {
                needed_causes |= cause;
            }
        }
        Ok((needed_causes != 0).then_some(needed_causes))
    }

    /// The causes, if any are established.
    pub fn verdict(&self) -> Result<Option<(FactorSet, Claim)>, Trial> {
        // First check that the effect recurs with nothing omitted. A replay can differ from the run if a command
        // interrupted an event.
        if self.effect_occurs(0, 0)? != Some(true) {
            return Ok(None);
        }
        if self.is_exact || self.occurrences(0, SAMPLE_SIZE)? >= RELIABLE_FREQUENCY {
            let minimal_set = self.minimal_subset(self.suspects)?;
            let causes = self.causes(minimal_set)?;
            if let Some(needed_causes) = self.testable_causes(causes)? {
                return Ok(Some((needed_causes, Claim::EachNeeded)));
            }
            if let Some(verdict) = self.narrow_claim(causes, minimal_set.count_ones())? {
                return Ok(Some(verdict));
            }
            if minimal_set != 0
                && let Some(claim) = self.claim(causes, minimal_set.count_ones())?
            {
                return Ok(Some((causes, claim)));
            }
        }
        // Any shift of the timing prevents an effect that depends on chance, so only observed factors can be named.
        let claim = if self.observed_factors.count_ones() == 1 { Claim::EachNeeded } else { Claim::Together };
        Ok((self.observed_factors != 0 && self.prevents(self.observed_factors)?)
            .then_some((self.observed_factors, claim)))
    }
}
