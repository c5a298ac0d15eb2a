//! Whole percentages that add up to 100.

use std::cmp::Reverse;

/// Rounds by largest remainder. Only a count of none or of all reads 0% or 100%.
pub(super) fn percentages(counts: &[u32]) -> Vec<String> {
    let total = counts.iter().sum::<u32>().max(1);
    let mut whole: Vec<u32> = counts.iter().map(|count| count * 100 / total).collect();
    let mut order: Vec<usize> = (0..counts.len()).filter(|&index| counts[index] > 0).collect();
    order.sort_by_key(|&index| Reverse(counts[index] * 100 % total));
    for (index, _) in order.into_iter().zip(whole.iter().sum::<u32>()..100) {
        whole[index] += 1;
    }
    let text = |(percent, &count)| match percent {
        0 if count > 0 => "<1%".to_owned(),
        100 if count < total => ">99%".to_owned(),
        percent => format!("{percent}%"),
    };
    whole.into_iter().zip(counts).map(text).collect()
}

#[test]
fn percentages_add_up_and_keep_rare_outcomes_visible() {
    assert_eq!(percentages(&[333, 333, 334, 0]), ["33%", "33%", "34%", "0%"]);
    assert_eq!(percentages(&[999, 1]), [">99%", "<1%"]);
}
