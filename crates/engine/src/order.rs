//! One stable sort for all code that is not on a hot path.
//!
//! A standard sort is compiled again for every element type and closure, and the page downloads each copy. These
//! methods give the same order, but share one copy that sorts indexes.

use std::cmp::Ordering;

/// The counterparts of `sort`, `sort_by` and `sort_by_key`.
pub trait Order<T> {
    /// Sorts with a comparison.
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key.
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Sorts in the elements' own order.
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let partners = swap_partners(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        for (place, partner) in partners.into_iter().enumerate() {
            self.swap(place, partner);
        }
    }
}

/// For each place of a list, from the first: the place to swap it with, so that the list ends up sorted.
#[inline(never)]
fn swap_partners(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<_> = (0..length).collect();
    sources.sort_by(|&one, &other| compare(one, other));
    for place in 0..length {
        // An element that began before this place has since been swapped away, perhaps several times.
        while sources[place] < place {
            sources[place] = sources[sources[place]];
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    use super::Order;

    #[test]
    fn every_short_list_is_ordered_as_by_the_standard_sort() {
        for length in 0..=6 {
            for code in 0..length.max(1_u32).pow(length) {
                let key_at = |place| code / length.pow(place) % length;
                let mut ordered: Vec<_> = (0..length).map(|place| (key_at(place), place)).collect();
                let mut expected = ordered.clone();
                ordered.order_by_key(|&(key, _)| key);
                expected.sort_by_key(|&(key, _)| key);
                assert_eq!(ordered, expected);
            }
        }
    }
}
