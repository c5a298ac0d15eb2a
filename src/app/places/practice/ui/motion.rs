//! Whether the user prefers reduced motion.

use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::browser::{self, Browser};

pub fn prefers_reduced_motion() -> bool {
    Choices::kept(&Browser).is_still.or(browser::matches_media("(prefers-reduced-motion: reduce)"))
}
