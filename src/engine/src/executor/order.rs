//! Stable sorting through one non-generic function.
//!
//! The standard library compiles its sort once for each element type and comparison, at several kilobytes each. Here
//! only indices are sorted, so the page downloads it once.

use std::cmp::Ordering;

/// The swaps that sort `len` items: for each position in turn, the position to swap it with.
#[inline(never)]
fn swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..len).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut sources: Vec<usize> = (0..len).collect();
    sources.sort_by(|&one, &other| compare(one, other));
    // The current position of each original item, and the original item at each position.
    let mut positions: Vec<usize> = (0..len).collect();
    let mut items = positions.clone();
    for (target, source) in sources.iter_mut().enumerate() {
        let (position, displaced) = (positions[*source], items[target]);
        (items[position], positions[displaced]) = (displaced, position);
        *source = position;
    }
    sources
}

/// A replacement for collecting into a `BTreeMap` or a `BTreeSet`, which sorts the items first.
#[doc(hidden)]
pub trait Gather: Iterator + Sized {
    fn gather<C: Default + Extend<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}

impl<I: Iterator> Gather for I {}

/// Replacements for the stable sorts of slices.
#[doc(hidden)]
pub trait Order<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = swaps(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        for (target, position) in swaps.into_iter().enumerate() {
            self.swap(target, position);
        }
    }
}

/// The items in ascending order of their keys. Items with equal keys keep their order.
#[must_use]
pub fn in_order<T>(mut items: Vec<T>, key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    items.order_by_key(key);
    items
}

#[cfg(test)]
mod tests {
    use super::in_order;

    #[test]
    fn every_short_list_is_sorted_as_by_the_standard_library() {
        for len in 0..=6_u32 {
            for digits in 0..4_u64.pow(len) {
                let items: Vec<_> = (0..len).map(|index| (digits >> (2 * index) & 3, index)).collect();
                let mut expected = items.clone();
                expected.sort_by_key(|&(key, _)| key);
                assert_eq!(in_order(items, |&(key, _)| [key, 0, 0]), expected);
            }
        }
    }
}
