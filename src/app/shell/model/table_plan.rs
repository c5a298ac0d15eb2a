//! Chooses the width of the node table in the simple view. The cluster view gets the remaining space, so the width is
//! chosen once, when a run or a lesson opens. Logs that outgrow it are folded.

use crate::app::stage::node_table::view::width::TableWidth;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::references::lesson_references;
use crate::lesson::Course;
use crate::session::Session;
use std::collections::BTreeSet;

/// The number of intervals at which a run is sampled. Logs can shrink, so its end is not enough.
const SAMPLES: u64 = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
enum Subject {
    Run { generation: u64 },
    Lesson { name: String },
}

#[derive(Clone, Debug, Default)]
pub struct TablePlan {
    pub width: TableWidth,
    chosen_for: Option<Subject>,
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
            self.width = course.map_or_else(|| TableWidth::for_sandbox(session), lesson_width);
            self.chosen_for = Some(subject);
        }
    }
}
