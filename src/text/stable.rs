//! Text that the npm package and the `raftwerk` command print for other programs, and that therefore never changes. It
//! is formatted with [`STABLE`], a pseudo-language with frozen English wording.

use super::STABLE;
use crate::label;
use crate::trace::Import;

/// The title of one section of an imported log, such as a test case. A section without a title is numbered. If it
/// begins because the cluster started anew, the title also says why.
#[must_use]
pub fn stable_section_title(import: &Import, section_index: usize) -> String {
    let title = match import.sections[section_index].title.as_str() {
        "" => label!(for STABLE, "trace-section", number = section_index + 1),
        title => title.to_owned(),
    };
    match import.sections[section_index].restart {
        Some(restart) => {
            format!("{title}, {}", label!(for STABLE, &format!("trace-restart-{}", restart.code())))
        }
        None => title,
    }
}
