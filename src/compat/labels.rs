//! The label tables. The page uses `label!` instead.

use crate::app::common::view::wording::language;
use crate::text::PageLabels;

/// The labels of the page's buttons and sections.
#[must_use]
pub fn labels() -> &'static PageLabels {
    language().page()
}
