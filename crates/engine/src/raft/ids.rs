//! Replica ids, and sets and maps of them.
//!
//! Ids are consecutive from 0, and are displayed and serialised from 1. A set is a 32-bit mask.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::fmt;

/// The maximum number of replicas in a cluster.
pub const REPLICAS_MAX: u8 = 25;

/// The id of a node, counted from 0 and displayed from 1 (“node 1”). The simulated clients of the cluster have ids
/// above those of the replicas, so that messages can be addressed to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReplicaId(pub u8);

impl ReplicaId {
    /// The id as an index into per-replica tables.
    #[must_use]
    #[inline]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for ReplicaId {
    #[inline]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", u16::from(self.0) + 1)
    }
}

/// Serialises the displayed number, which starts at 1.
impl Serialize for ReplicaId {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_u16(u16::from(self.0) + 1)
    }
}

impl<'de> Deserialize<'de> for ReplicaId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let index = u16::deserialize(from)?.checked_sub(1).and_then(|index| u8::try_from(index).ok());
        index.map(Self).ok_or_else(|| de::Error::custom("expected a node number from 1 to 256"))
    }
}

/// A set of replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReplicaSet(pub u32);

impl Serialize for ReplicaSet {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(self.iter())
    }
}

impl<'de> Deserialize<'de> for ReplicaSet {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let member =
            |id: ReplicaId| if id.0 < REPLICAS_MAX { Ok(id) } else { Err(de::Error::custom("no such replica")) };
        Vec::deserialize(from)?.into_iter().map(member).collect()
    }
}

impl ReplicaSet {
    /// The set of the first `count` replicas.
    #[must_use]
    #[inline]
    pub const fn first(count: u8) -> Self {
        Self((1 << count) - 1)
    }

    /// The set that contains only `id`.
    #[must_use]
    #[inline]
    pub const fn only(id: ReplicaId) -> Self {
        Self(1 << id.0)
    }

    #[must_use]
    #[inline]
    pub const fn contains(self, id: ReplicaId) -> bool {
        // The id of a simulated client of the cluster can be too large for the mask.
        id.0 < 32 && self.0 & (1 << id.0) != 0
    }

    #[inline]
    pub const fn insert(&mut self, id: ReplicaId) {
        self.0 |= 1 << id.0;
    }

    #[inline]
    pub const fn remove(&mut self, id: ReplicaId) {
        self.0 &= !(1 << id.0);
    }

    #[must_use]
    #[inline]
    pub const fn len(self) -> u32 {
        self.0.count_ones()
    }

    #[must_use]
    #[inline]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The set difference: the members that are not in `other`.
    #[must_use]
    #[inline]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    #[must_use]
    #[inline]
    pub const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    #[must_use]
    #[inline]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The members in ascending order.
    #[inline]
    pub fn iter(self) -> impl Iterator<Item = ReplicaId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            if rest == 0 {
                return None;
            }
            // At most 31: a u32 has no higher bit.
            #[expect(clippy::cast_possible_truncation, reason = "a bit number of a u32 fits a u8")]
            let index = rest.trailing_zeros() as u8;
            rest &= rest - 1;
            Some(ReplicaId(index))
        })
    }
}

impl FromIterator<ReplicaId> for ReplicaSet {
    #[inline]
    fn from_iter<I: IntoIterator<Item = ReplicaId>>(ids: I) -> Self {
        let mut set = Self::default();
        ids.into_iter().for_each(|id| set.insert(id));
        set
    }
}

/// A map from replica ids to values, sorted by id. A cluster is small, so a list suffices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ById<T>(Vec<(ReplicaId, T)>);

impl<T> Default for ById<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> FromIterator<(ReplicaId, T)> for ById<T> {
    /// The ids must be in ascending order.
    fn from_iter<I: IntoIterator<Item = (ReplicaId, T)>>(entries: I) -> Self {
        Self(entries.into_iter().collect())
    }
}

impl<T: Clone> ById<T> {
    /// Maps each of `ids` to a clone of `value`.
    #[must_use]
    pub fn of_each(ids: ReplicaSet, value: &T) -> Self {
        Self(ids.iter().map(|id| (id, value.clone())).collect())
    }
}

impl<T> ById<T> {
    #[inline]
    fn position(&self, id: ReplicaId) -> Option<usize> {
        // If the map has all lower ids, the id equals its position in the list, and no search is needed.
        if self.0.get(id.index()).is_some_and(|(other, _)| *other == id) {
            return Some(id.index());
        }
        self.0.iter().position(|(other, _)| *other == id)
    }

    #[must_use]
    #[inline]
    pub fn get(&self, id: ReplicaId) -> Option<&T> {
        self.position(id).map(|position| &self.0[position].1)
    }

    #[inline]
    pub fn get_mut(&mut self, id: ReplicaId) -> Option<&mut T> {
        self.position(id).map(|position| &mut self.0[position].1)
    }

    /// The entries in ascending order of id.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = (ReplicaId, &T)> {
        self.0.iter().map(|(id, value)| (*id, value))
    }

    #[inline]
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (ReplicaId, &mut T)> {
        self.0.iter_mut().map(|(id, value)| (*id, value))
    }
}
