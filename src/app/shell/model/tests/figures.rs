//! The stored figures of the articles still say what the page says. `tests/e2e/reading.test.mjs` checks their runs.

use super::tab::BrowserTab;
use crate::app::shell::model::shortcuts::{Shortcut, shortcut};
use serde::Deserialize;
use std::collections::BTreeMap;

/// As in `tests/e2e/figures.mjs`.
const PRESSES_MAX: usize = 10;

#[derive(Deserialize)]
struct Figure {
    /// Ends with the callout, if the figure has one.
    description: String,
    play: String,
}

impl Figure {
    /// A figure is named after its lesson and its chapter, as in `log-repair-2-result`.
    fn url(&self, name: &str) -> String {
        let stem = ["result", &self.play].iter().find_map(|suffix| name.strip_suffix(&format!("-{suffix}")));
        let (lesson, chapter) = stem.unwrap_or(name).rsplit_once('-').unwrap();
        format!("?lesson={lesson}&chapter={chapter}&play={}", self.play)
    }

    fn has_current_callout(&self, name: &str) -> bool {
        let mut tab = BrowserTab::with_reduced_motion(&self.url(name));
        for _ in 0..=PRESSES_MAX {
            let quotation = tab.page().callout.as_ref().map(|callout| callout.quotation().replace('\u{a0}', " "));
            if quotation.is_some_and(|quotation| self.description.ends_with(&quotation)) {
                return true;
            }
            let Some(page_down) = shortcut(tab.page(), Shortcut::Page(true)) else { break };
            tab.send(page_down);
        }
        false
    }
}

#[test]
fn the_callout_in_each_figure_has_its_current_wording() {
    let mut figures: BTreeMap<String, Figure> =
        serde_json::from_str(&std::fs::read_to_string("www/figures/en.json").unwrap()).unwrap();
    figures.retain(|_, figure| figure.description.ends_with('”'));
    assert!(figures.len() > 50);
    figures.retain(|name, figure| !figure.has_current_callout(name));
    assert!(figures.is_empty(), "run `cargo xtask fix figures --lesson ID` for the lessons of {:?}", figures.keys());
}
