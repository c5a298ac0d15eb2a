//! Mermaid refuses to render long diagrams. This finds how much of a run fits into an exported one.

/// Mermaid's default `maxTextSize`. It draws an error in place of a longer diagram.
pub const MERMAID_MAX: usize = 50_000;

/// The length of a text as Mermaid counts it, in UTF-16 code units.
#[must_use]
pub fn mermaid_length(text: &str) -> usize {
    text.encode_utf16().count()
}

/// The last end in `earliest_end..=latest_end` for which `diagram_until(end)`, the diagram of the run up to there, is
/// short enough. `None` if even the first is too long. The search doubles its step and then bisects, so its cost does
/// not depend on `latest_end`.
pub fn last_fitting_end(
    earliest_end: u64,
    latest_end: u64,
    mut diagram_until: impl FnMut(u64) -> String,
) -> Option<u64> {
    let mut fits = |end| end <= latest_end && mermaid_length(&diagram_until(end)) <= MERMAID_MAX;
    let (mut end, mut step) = (fits(earliest_end).then_some(earliest_end)?, 1);
    while fits(end + step) {
        (end, step) = (end + step, step * 2);
    }
    while step > 1 {
        step /= 2;
        if fits(end + step) {
            end += step;
        }
    }
    Some(end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_finds_the_last_end_that_fits() {
        for (character, utf16_units) in [("x", 1), ("节", 1), ("😀", 2)] {
            for characters_per_step in [7, 100, 4_999, 25_000] {
                let diagram_until = |end| character.repeat(characters_per_step * usize::try_from(end).unwrap());
                let expected = (MERMAID_MAX / (characters_per_step * utf16_units)) as u64;
                assert_eq!(last_fitting_end(1, u32::MAX.into(), diagram_until), Some(expected));
                assert_eq!(last_fitting_end(0, 3, diagram_until), Some(expected.min(3)));
                assert_eq!(last_fitting_end(expected + 1, u32::MAX.into(), diagram_until), None);
            }
        }
    }
}
