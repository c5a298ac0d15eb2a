//! Sorting by numbers.

/// The items, rising by key; those of one key in the order in which they came.
#[must_use]
pub fn in_order<T>(mut items: Vec<T>, key: impl Fn(&T) -> [u64; 3]) -> Vec<T> {
    items.sort_by_key(key);
    items
}

#[cfg(test)]
mod tests {
    use super::in_order;

    #[test]
    fn items_rise_by_key_and_keep_their_order_within_one() {
        let sorted = in_order(vec![(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd')], |&(key, _)| [key, 0, 0]);
        assert_eq!(sorted, [(1, 'b'), (2, 'd'), (3, 'a'), (3, 'c')]);
    }
}
