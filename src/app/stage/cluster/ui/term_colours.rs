//! Gives the terms on screen different colours.
//!
//! Terms take the colours in turn. If a term's colour belongs to another term on screen, it borrows a free one. A term
//! keeps its colour for as long as it is among the eight most important ones on screen. A component that shows more
//! terms takes the [`Palette`] as a property, so that Yew renders it again when that changes.

use crate::order::Order;
use std::cell::Cell;

/// The styles define this many colours, as the classes `t1` and up.
const COLOUR_COUNT: usize = 8;

/// The term that has each colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Palette([Option<u32>; COLOUR_COUNT]);

thread_local! {
    static PALETTE: Cell<Palette> = Cell::default();
}

const fn usual_colour(term: u32) -> usize {
    (term as usize - 1) % COLOUR_COUNT
}

impl Palette {
    pub fn current() -> Self {
        PALETTE.get()
    }

    fn colour(self, term: u32) -> usize {
        self.0.iter().position(|&owning_term| owning_term == Some(term)).unwrap_or_else(|| usual_colour(term))
    }

    /// Gives a colour to each term that has none, as long as some are free. Only terms that must borrow one do so.
    fn with_terms(mut self, terms: &[u32]) -> Self {
        // The first pass tries only each term's usual colour, and the second tries all.
        for colours_to_try in [1, COLOUR_COUNT] {
            for &term in terms.iter().filter(|&&term| term > 0) {
                let mut colours = (0..colours_to_try).map(|step| (usual_colour(term) + step) % COLOUR_COUNT);
                let needs_colour = !self.0.contains(&Some(term));
                if needs_colour && let Some(free_colour) = colours.find(|&colour| self.0[colour].is_none()) {
                    self.0[free_colour] = Some(term);
                }
            }
        }
        self
    }

    /// The palette for exactly these terms. If there are too many, the first ones get the colours.
    fn with_only_terms(self, terms: impl Iterator<Item = u32>) -> Self {
        let mut distinct_terms = Vec::new();
        for term in terms.filter(|&term| term > 0) {
            if distinct_terms.len() < COLOUR_COUNT && !distinct_terms.contains(&term) {
                distinct_terms.push(term);
            }
        }
        distinct_terms.order();
        Self(self.0.map(|owning_term| owning_term.filter(|term| distinct_terms.contains(term))))
            .with_terms(&distinct_terms)
    }
}

/// Declares the terms of a screen, the most important first. Call it before the screen is rendered.
pub fn set_visible_terms(terms: impl Iterator<Item = u32>) {
    PALETTE.set(PALETTE.get().with_only_terms(terms));
}

/// Declares further terms, such as those of a standalone table.
pub fn add_visible_terms(terms: impl Iterator<Item = u32>) {
    PALETTE.set(PALETTE.get().with_terms(&terms.collect::<Vec<_>>()));
}

/// The class that gives an element the colour of a term. Term 0, before any election, has its own class `t0`.
pub fn term_class(term: u32) -> String {
    format!("t{}", if term == 0 { 0 } else { PALETTE.get().colour(term) + 1 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn terms_on_screen_differ_in_colour_and_keep_it() {
        let (mut palette, mut previous_terms) = (Palette::default(), Vec::new());
        for screen in 0..500_u32 {
            // A window over a scattered sequence, so that consecutive screens share most of their terms.
            let terms: BTreeSet<u32> = (screen..=screen + screen % 8).map(|index| index * index % 41 + 1).collect();
            let next_palette = palette.with_only_terms(terms.iter().copied());
            assert_eq!(terms.iter().map(|&term| next_palette.colour(term)).collect::<BTreeSet<_>>().len(), terms.len());
            for &term in previous_terms.iter().filter(|term| terms.contains(term)) {
                assert_eq!(next_palette.colour(term), palette.colour(term), "term {term} on screen {screen}");
            }
            (palette, previous_terms) = (next_palette, terms.into_iter().collect());
        }
    }

    #[test]
    fn a_term_borrows_no_colour_that_another_term_on_screen_usually_has() {
        let palette = Palette::default().with_only_terms([1, 9, 10].into_iter());
        assert_eq!([1, 9, 10].map(|term| palette.colour(term)), [0, 2, 1]);
    }
}
