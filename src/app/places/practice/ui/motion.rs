//! Whether the user prefers reduced motion.

use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::browser::{self, Browser};

/// The user's stored preference (`is_still`) decides. If they have set none, the system's setting does.
pub fn prefers_reduced_motion() -> bool {
    Choices::kept(&Browser).is_still.or(browser::matches_media("(prefers-reduced-motion: reduce)"))
}
