//! Access to the table of the page's labels, [kept for compatibility](super). The page looks up each label with
//! `label!` instead.

use crate::app::common::view::wording::language;
use crate::text::PageLabels;

/// The labels of the page's buttons and sections.
#[must_use]
pub fn labels() -> &'static PageLabels {
    language().page()
}
