//! A sorting function that Raftwerk no longer uses. It remains because earlier releases exported it, and public items
//! are never removed.

/// The items in ascending order of their keys. Items with equal keys keep their order.
#[must_use]
pub fn in_order<T>(mut items: Vec<T>, key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    items.sort_by_key(key);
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
