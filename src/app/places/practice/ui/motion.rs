//! Whether the user prefers reduced motion.

use crate::app::common::model::preferences::Preferences;
use crate::app::common::ui::browser::{self, Browser};

/// The user's stored preference decides. If they have set none, the system's setting does.
pub fn prefers_reduced_motion() -> bool {
    Preferences::load(&Browser).reduces_motion.or(browser::prefers_reduced_motion())
}
