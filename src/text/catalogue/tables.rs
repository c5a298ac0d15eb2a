//! Caches the lists of labels that the language traits return as `'static` references, such as the legend and the
//! options of each setting. They are built on first use, once per language.

use super::locale::{Locale, Localized};
use super::{glossary, legend, settings};
use crate::text::{LegendSection, Marks, PageLabels, fluent};
use std::sync::OnceLock;

pub struct LabelTables {
    pub page: PageLabels,
    /// The path of each setting that has options, with their labels.
    pub setting_options: Vec<(&'static str, Vec<&'static str>)>,
    legend: Vec<LegendSection>,
    /// Each keyboard shortcut with its effect.
    shortcuts: Vec<(&'static str, &'static str)>,
}

pub fn label_tables(locale: Locale) -> &'static LabelTables {
    static TABLES: [OnceLock<LabelTables>; fluent::BUNDLE_COUNT] = [const { OnceLock::new() }; fluent::BUNDLE_COUNT];
    TABLES[fluent::bundle_index(locale.code)].get_or_init(|| LabelTables {
        page: PageLabels::translated(&|id| locale.label(id)),
        setting_options: settings::option_labels(locale),
        legend: legend::legend_sections(locale),
        shortcuts: legend::shortcuts(locale),
    })
}

impl<L: Localized> Marks for L {
    /// The symbols of the legend, grouped under headings.
    fn signs(&self) -> &'static [LegendSection] {
        &label_tables(self.locale()).legend
    }

    /// A heading, and the keyboard shortcuts.
    fn keys(&self) -> (&'static str, &'static [(&'static str, &'static str)]) {
        (self.label("key-heading"), &label_tables(self.locale()).shortcuts)
    }

    fn further_terms(&self) -> Vec<(&'static str, &'static str)> {
        glossary::further_terms(self.locale())
    }
}
