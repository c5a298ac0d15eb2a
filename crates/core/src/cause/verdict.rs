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
pub(super) type Set = u64;

/// The omitted factors of a replay, and the number of its continuation.
pub(super) type Trial = (Set, u32);

/// A claim must hold in this many continuations.
pub(super) const CONTINUATIONS: u32 = 12;
/// The search estimates how often an effect occurs from this many continuations, or from half as many that agree.
const SAMPLE: u32 = 8;
/// An effect that occurs at least this often in a sample does not depend on chance.
const RELIABLE: u32 = 7;
/// "Any k of these suffice" is tested only for sets up to this size.
const COMBINED_MAX: u32 = 9;

/// Each factor of a set, as a set of one.
pub(super) fn members(set: Set) -> impl DoubleEndedIterator<Item = Set> {
    (0..Set::BITS).map(|index| 1 << index).filter(move |bit| set & bit != 0)
}

/// Like [`Iterator::all`], for a test that may need another replay.
fn every(sets: impl Iterator<Item = Set>, test: &dyn Fn(Set) -> Result<bool, Trial>) -> Result<bool, Trial> {
    sets.map(test).find(|result| *result != Ok(true)).unwrap_or(Ok(true))
}

#[derive(Clone, Debug)]
pub(super) struct Evidence {
    pub all: Set,
    /// The factors that may be named.
    pub suspects: Set,
    /// The suspects whose effects the chain has observed.
    pub observed: Set,
    /// The factors that may be named beside the observed ones, even if their own effects were not observed.
    pub evident: Set,
    /// The factors that take effect at random. They never suffice, and while one remains, samples are larger.
    pub random: Set,
    /// Whether the search needs only the run's own random numbers.
    pub is_exact: bool,
    pub continuations: u32,
    /// Whether each replay had the effect.
    pub results: BTreeMap<Trial, bool>,
}

impl Evidence {
    fn occurs(&self, omitted: Set, continuation: u32) -> Result<bool, Trial> {
        self.results.get(&(omitted, continuation)).copied().ok_or((omitted, continuation))
    }

    fn count(&self, omitted: Set, continuations: u32) -> Result<u32, Trial> {
        (0..continuations).map(|it| self.occurs(omitted, it).map(u32::from)).sum()
    }

    /// In how many of [`SAMPLE_SIZE`] continuations the effect occurs if all suspects but `kept` are omitted.
    fn frequency(&self, kept: Set) -> Result<u32, Trial> {
        let omitted = self.suspects & !kept;
        let first = if self.is_exact {
            1
        } else if self.random & !omitted == 0 {
            SAMPLE / 2
        } else {
            SAMPLE
        };
        match self.count(omitted, first)? {
            0 => Ok(0),
            count if count == first => Ok(SAMPLE),
            _ => self.count(omitted, SAMPLE),
        }
    }

    /// Whether the effect occurs in every continuation (`expected` is true) or in none (false).
    fn is_always(&self, omitted: Set, expected: bool) -> Result<bool, Trial> {
        let continuations = self.continuations * if self.random & !omitted == 0 { 1 } else { 2 };
        let mut results = (0..continuations).map(|it| self.occurs(omitted, it));
        results.find(|it| *it != Ok(expected)).map_or(Ok(true), |it| it.map(|_| false))
    }

    fn prevents(&self, omitted: Set) -> Result<bool, Trial> {
        self.is_always(omitted, false)
    }

    /// Whether these factors always produce the effect when all others are omitted.
    fn suffices(&self, kept: Set) -> Result<bool, Trial> {
        Ok(kept & self.random == 0 && self.is_always(self.all & !kept, true)?)
    }

    /// A subset of `kept` that still has the effect, and in which each member makes a large difference. Empty if the
    /// effect occurs in less than half of a sample.
    fn minimal(&self, mut kept: Set) -> Result<Set, Trial> {
        if self.frequency(kept & self.observed)? >= RELIABLE {
            kept &= self.observed;
        }
        loop {
            let before = kept;
            for factor in members(kept & !self.observed).rev().chain(members(kept & self.observed).rev()) {
                let tolerance = if factor & self.observed == 0 { RELIABLE - 1 } else { SAMPLE / 2 };
                let left = self.frequency(kept & !factor)?;
                if left + tolerance > self.frequency(kept)? && left > 0 {
                    kept &= !factor;
                }
            }
            if kept == before {
                return Ok(if self.frequency(kept)? >= SAMPLE / 2 { kept } else { 0 });
            }
        }
    }

    /// Extends a minimal set to all causes: the factors that could replace one of its members, and other minimal sets.
    /// For example, if any two of three crashes stop the cluster, all three are causes.
    fn causes(&self, first: Set) -> Result<Set, Trial> {
        let (mut causes, mut core) = (0, first);
        while core != 0 {
            causes |= core;
            for other in members(self.suspects & !causes) {
                let is_irreplaceable =
                    |it: Set| Ok(self.frequency(core & !it)? > 0 || self.frequency(core & !it | other)? < SAMPLE);
                if !every(members(core), &is_irreplaceable)? {
                    causes |= other;
                }
            }
            let rest = self.suspects & !causes;
            core = if self.frequency(rest)? == SAMPLE { self.minimal(rest)? } else { 0 };
        }
        Ok(causes)
    }

    /// The strongest claim that holds. `size` is that of a minimal set.
    fn claim(&self, causes: Set, size: u32) -> Result<Option<Claim>, Trial> {
        if every(members(causes), &|it| self.prevents(it))? {
            return Ok(Some(Claim::EachNeeded));
        }
        if !self.prevents(causes)? {
            return Ok((self.suffices(causes)? && self.prevents(self.all)?).then_some(Claim::Sufficient));
        }
        let subsets = std::iter::successors(Some(causes), |it| Some(it.checked_sub(1)? & causes));
        let is_any = (size + 1..=COMBINED_MAX).contains(&causes.count_ones())
            && every(subsets.filter(|it| it.count_ones() == size), &|it| self.suffices(it))?;
        Ok(Some(if is_any { Claim::AnySufficient(size) } else { Claim::Together }))
    }

    /// A claim without the causes whose effects the chain has not observed, such as the partition of a crashed node.
    /// They are left out if the others suffice, unless they are evident and can have the effect by themselves.
    fn narrow_claim(&self, causes: Set, size: u32) -> Result<Option<(Set, Claim)>, Trial> {
        let seen = causes & self.observed;
        if seen == 0 || seen == causes || !self.suffices(seen)? {
            return Ok(None);
        }
        let kept = if self.prevents(seen)? { seen } else { causes & (seen | self.evident) };
        Ok(self.claim(kept, size)?.map(|claim| (kept, claim)))
    }

    /// The causes, if any are established.
    pub fn verdict(&self) -> Result<Option<(Set, Claim)>, Trial> {
        // A replay by time can differ from the run, for example after an action within an event.
        if !self.occurs(0, 0)? {
            return Ok(None);
        }
        if self.is_exact || self.count(0, SAMPLE)? >= RELIABLE {
            let core = self.minimal(self.suspects)?;
            let causes = self.causes(core)?;
            if let Some(verdict) = self.narrow_claim(causes, core.count_ones())? {
                return Ok(Some(verdict));
            }
            if core != 0
                && let Some(claim) = self.claim(causes, core.count_ones())?
            {
                return Ok(Some((causes, claim)));
            }
        }
        // Any shift of the timing prevents an effect that depends on chance, so only observed factors can be named.
        let claim = if self.observed.is_power_of_two() { Claim::EachNeeded } else { Claim::Together };
        Ok((self.observed != 0 && self.prevents(self.observed)?).then_some((self.observed, claim)))
    }
}
