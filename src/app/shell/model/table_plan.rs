//! Chooses the width of the node table in the simple view. The cluster view gets the remaining space, so the width is
//! chosen once, when a run or a lesson opens. Logs that outgrow it are folded. The reader of a link gets no table if its
//! run never has an entry.

use crate::app::stage::node_table::view::run::longest_log_length;
use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::references::lesson_references;
use crate::lesson::Course;
use crate::session::Session;
use std::collections::BTreeSet;

/// The number of intervals at which a run is sampled. Logs can shrink, so its end is not enough.
const SAMPLES: u64 = 4;
/// A longer run is not searched for an entry, and gets its table.
const SEARCHED_EVENTS_MAX: u64 = 5_000;

#[derive(Clone, Debug, PartialEq, Eq)]
enum Subject {
    Run { generation: u64 },
    Lesson { name: String },
}

#[derive(Clone, Debug, Default)]
pub struct TablePlan {
    pub width: TableWidth,
    /// Whether the run of a link has an entry at any moment.
    pub has_entries: bool,
    chosen_for: Option<Subject>,
    /// The position up to which the run was searched for an entry.
    searched_end: Option<u64>,
}

fn has_entry_until(session: &Session, end: u64) -> bool {
    if end > SEARCHED_EVENTS_MAX {
        return true;
    }
    let mut session = session.clone();
    session.seek(0);
    while longest_log_length(&session) == 0 && session.position() < end && session.step() {}
    longest_log_length(&session) > 0
}

/// The largest width that the table needs in any run of a lesson.
fn lesson_width(course: &Course) -> TableWidth {
    // A walkthrough can have too many runs to replay them all when it opens, and the story declares no references.
    if !course.is_lesson() || lesson_references(course.name()).next().is_none() {
        return TableWidth::Full;
    }
    // A diagram or an outline shares the table's column.
    let has_diagram =
        lesson_references(course.name()).filter_map(|chapter| chapter.pane).any(|pane| pane != Pane::State);
    if has_diagram || !course.notes().outline.is_empty() {
        return TableWidth::Full;
    }
    let variables: Vec<_> = lesson_references(course.name()).flat_map(|chapter| chapter.variables).collect();
    let (_, step_count) = course.place();
    let (mut course, mut measured_runs, mut width) = (course.clone(), BTreeSet::new(), TableWidth::Narrow);
    for step_index in 0..step_count {
        course.go_to(step_index);
        if width < TableWidth::Full
            && measured_runs.insert(course.run().to_owned())
            && let Some(mut session) = course.open()
        {
            for sample in 0..=SAMPLES {
                session.seek(session.length() * sample / SAMPLES);
                width = width.max(TableWidth::to_fit(&session, &variables));
            }
        }
    }
    width
}

impl TablePlan {
    /// Chooses a width if another run or lesson has opened. `generation` identifies the open run.
    pub fn update(&mut self, generation: u64, session: &Session, course: Option<&Course>) {
        let subject =
            course.map_or(Subject::Run { generation }, |course| Subject::Lesson { name: course.name().to_owned() });
        if self.chosen_for.as_ref() != Some(&subject) {
            let width = course.map_or_else(|| TableWidth::for_sandbox(session), lesson_width);
            *self = Self { width, chosen_for: Some(subject), ..Self::default() };
        }
    }

    /// Looks for an entry in the recorded run and up to its `ending`, once. A reader who plays on may reach one later.
    pub fn look_for_entries(&mut self, session: &Session, ending: Option<u64>) {
        self.has_entries |= longest_log_length(session) > 0;
        if !self.has_entries && (self.searched_end.is_none() || self.searched_end < ending) {
            let end = session.length().max(ending.unwrap_or(0));
            (self.has_entries, self.searched_end) = (has_entry_until(session, end), Some(end));
        }
    }
}
