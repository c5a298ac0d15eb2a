//! Frozen names that the package and the command share.

use super::fluent::{PACKAGE, format};
use crate::trace::Import;

/// The title of a log section, as programs compare it. A section without a title is numbered.
#[must_use]
pub fn stable_section_title(import: &Import, section: usize) -> String {
    let title = match import.sections[section].title.as_str() {
        "" => format(PACKAGE, "trace-section", &[("number", (section + 1).into())]).plain(&[]),
        title => title.to_owned(),
    };
    match import.sections[section].restart {
        Some(restart) => {
            format!("{title}, {}", format(PACKAGE, &format!("trace-restart-{}", restart.code()), &[]).plain(&[]))
        }
        None => title,
    }
}
