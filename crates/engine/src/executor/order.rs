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
    fn earlier_parts_of_a_key_take_precedence() {
        let keys = vec![[1, 0, 0], [0, 1, 2], [0, 2, 0], [0, 1, 1]];
        assert_eq!(in_order(keys, |&key| key), [[0, 1, 1], [0, 1, 2], [0, 2, 0], [1, 0, 0]]);
    }

    #[test]
    fn items_with_equal_keys_keep_their_order() {
        // An unstable sort also keeps the order in a short list.
        let even_then_odd: Vec<u64> = (0..200).step_by(2).chain((1..200).step_by(2)).collect();
        assert_eq!(in_order((0..200).collect(), |number| [number % 2, 0, 0]), even_then_odd);
    }
}
