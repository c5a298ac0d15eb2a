//! Chooses the width of the node table in the simple view. The cluster view gets the remaining space, so the width
//! should rarely change.
//!
//! A lesson's run is known to its end, so its table has its final width from the start of a chapter. In the sandbox,
//! the table widens with the first write, and once more when the logs outgrow that.

use crate::app::panels::protocol_view::model::contents::shows_votes;
use crate::app::stage::node_table::view::run::{TableOptions, expects_entries};
use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::run::model::context::RunContext;
use crate::session::Session;

/// The width that the sandbox takes for its first entries.
const FIRST_ENTRIES_WIDTH: TableWidth = TableWidth::Rem(27);
/// The run is measured at the ends of this many equal parts. Its end alone would not do, because logs can shrink.
const SAMPLES: u64 = 8;

#[derive(Clone, Copy, Debug, Default)]
pub struct TablePlan {
    pub width: TableWidth,
    /// The run's generation and the chapter for which the width was measured in advance.
    measured_for: Option<(u64, usize)>,
}

/// The largest width that the table needs at the sampled positions of a run.
fn largest_width(session: &Session, options: TableOptions<'_>) -> TableWidth {
    let (mut replay, run_length) = (session.clone(), session.length());
    let width_at = |sample| {
        replay.seek(run_length * sample / SAMPLES);
        TableWidth::of(&replay, options)
    };
    (0..=SAMPLES).map(width_at).max().unwrap_or_default()
}

impl TablePlan {
    /// The plan for the current moment. `generation` identifies the open run.
    pub fn updated(self, generation: u64, session: &Session, context: RunContext<'_>) -> Self {
        // A chapter adds a column for each variable that its text refers to.
        let references = context.references().unwrap_or_default();
        let options = TableOptions {
            has_votes: shows_votes(context),
            omits_empty_logs: context.is_sandbox(),
            required_variables: &references.variables,
            ..TableOptions::default()
        };
        let Some(course) = context.lesson_player.course() else {
            let width = TableWidth::of(session, options);
            return Self {
                width: if expects_entries(session) { width.max(FIRST_ENTRIES_WIDTH) } else { width },
                measured_for: None,
            };
        };
        // What a student does in a task is not known in advance.
        if course.attempt().is_some() || !course.task().is_empty() {
            return Self::default();
        }
        let chapter_index = course.chapter_index();
        let measured_for = Some((generation, chapter_index));
        let planned_width =
            if measured_for == self.measured_for { self.width } else { largest_width(session, options) };
        Self { width: planned_width.max(TableWidth::of(session, options)), measured_for }
    }
}
