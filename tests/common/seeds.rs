//! The seeds of every randomised native test.
//!
//! | `RAFTWERK_SEEDS` | Seeds |
//! |---|---|
//! | Not set | The first tenth of each test's seeds, and a [`sample`] of its listed cases |
//! | `tenth` | The same seeds, but every listed case, as in `.ci/run` |
//! | `full` | All of them, as in `cargo xtask test full` |
//! | `10x` | Ten times as many as `full` |
//! | `5000` or `1000..5000` | `0..5000` or that range, in every test |

#![allow(dead_code, reason = "each test crate uses some of these functions")]

use std::ops::Range;

const VARIABLE: &str = "RAFTWERK_SEEDS";

/// The seeds of a test whose full sweep is `0..full`.
pub fn seeds(full: u64) -> Range<u64> {
    select(std::env::var(VARIABLE).ok().as_deref(), full)
}

/// The number of [`seeds`], for tests that draw their own cases.
pub fn cases(full: u64) -> u32 {
    seeds(full).count().try_into().expect("fewer than 2^32 cases")
}

/// Every fifth of some slow cases in the quick tier, and otherwise all of them.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if has_all_cases() { 1 } else { 5 })
}

/// Whether [`sample`] leaves nothing out.
pub fn has_all_cases() -> bool {
    std::env::var_os(VARIABLE).is_some()
}

/// Whether only a tenth of the seeds run. An assertion about what a whole sweep reaches does not apply then.
pub fn is_quick() -> bool {
    std::env::var_os(VARIABLE).is_none_or(|setting| setting == "tenth")
}

fn select(setting: Option<&str>, full: u64) -> Range<u64> {
    let number = |text: &str| -> u64 {
        text.parse().unwrap_or_else(|_| {
            panic!("{VARIABLE} must be `tenth`, `full`, a factor such as 10x, a count or a range such as 0..1000")
        })
    };
    match setting {
        None | Some("tenth") => 0..full.div_ceil(10),
        Some("full") => 0..full,
        Some(text) if let Some(factor) = text.strip_suffix('x') => 0..number(factor) * full,
        Some(text) => {
            let (first, end) = text.split_once("..").unwrap_or(("0", text));
            number(first)..number(end)
        }
    }
}

#[test]
fn the_setting_is_a_tier_a_factor_a_count_or_a_range() {
    let selected =
        [None, Some("tenth"), Some("full"), Some("10x"), Some("7"), Some("3..9")].map(|setting| select(setting, 41));
    assert_eq!(selected, [0..5, 0..5, 0..41, 0..410, 0..7, 3..9]);
}
