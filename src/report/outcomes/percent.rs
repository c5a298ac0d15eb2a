//! Whole percentages that add up to 100.

use crate::order::Order;
use std::cmp::Reverse;

/// Each count as a percentage of their sum. All are rounded down, and the missing points go to the largest remainders.
/// "0%" and "100%" appear only if they are exact.
pub fn percentages(counts: &[u32]) -> Vec<String> {
    let total = counts.iter().sum::<u32>().max(1);
    let mut percents: Vec<u32> = counts.iter().map(|count| count * 100 / total).collect();
    let mut indexes_by_remainder: Vec<usize> = (0..counts.len()).filter(|&index| counts[index] > 0).collect();
    indexes_by_remainder.order_by_key(|&index| Reverse(counts[index] * 100 % total));
    let missing_points = 100_u32.saturating_sub(percents.iter().sum());
    for index in indexes_by_remainder.into_iter().take(missing_points as usize) {
        percents[index] += 1;
    }
    let format_percent = |(percent, &count)| match percent {
        0 if count > 0 => "<1%".to_owned(),
        100 if count < total => ">99%".to_owned(),
        percent => format!("{percent}%"),
    };
    percents.into_iter().zip(counts).map(format_percent).collect()
}

#[test]
fn percentages_add_up_and_keep_rare_outcomes_visible() {
    assert_eq!(percentages(&[333, 333, 334, 0]), ["33%", "33%", "34%", "0%"]);
    assert_eq!(percentages(&[999, 1]), [">99%", "<1%"]);
}
