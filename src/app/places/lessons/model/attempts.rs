//! Stores *attempts*: the runs in which a student works on a task. An attempt belongs to its task, and is never among
//! the user's saved runs.
//!
//! The task is either a lesson's chapter, or a [goal](crate::lesson::goal) that came with a shared link.

use crate::app::common::model::checksum::checksum;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::saved_runs::model::opening::replay_stored_run;
use crate::app::stage::saved_runs::model::store;
use crate::document::encoded_run::EncodedRun;
use crate::lesson::Course;
use crate::scenario::read_json;
use crate::session::Session;

const KEY_PREFIX: &str = "attempt.1.";

/// Identifies the task and the owner of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AttemptKey {
    /// A key in the browser's storage. For a challenge in an assignment, it also names the student.
    Chapter(String),
    /// A key in the tab's storage, so that the link starts from the sender's run again in a new tab.
    Goal(String),
}

impl AttemptKey {
    /// The key for the current chapter. The [owner](crate::app::places::assignments::model::challenges) identifies an
    /// assignment and a student.
    pub fn of_chapter(course: &Course, owner: Option<&str>) -> Self {
        // Only the graded challenge at the end of a lesson is stored separately for each owner.
        let owner_suffix = course.graded_attempt().and(owner).map(|owner| format!(".{owner}")).unwrap_or_default();
        let chapter_index = course.chapter_index();
        Self::Chapter(format!(
            "{KEY_PREFIX}{}.{}.{}{owner_suffix}",
            course.name(),
            course.variant() + 1,
            chapter_index + 1
        ))
    }

    /// The key for a goal. The checksum of the run tells apart links that set the same goal.
    pub fn of_goal(goal_name: &str, course: &Course) -> Self {
        Self::Goal(format!("{KEY_PREFIX}{goal_name}.{:08x}", checksum(course.run())))
    }

    pub fn name(&self) -> &str {
        let (Self::Chapter(storage_key) | Self::Goal(storage_key)) = self;
        storage_key
    }

    fn read(&self, environment: &dyn PageEnvironment) -> Option<String> {
        match self {
            Self::Chapter(storage_key) => environment.item(storage_key),
            Self::Goal(storage_key) => environment.tab_item(storage_key),
        }
    }

    pub fn load(&self, environment: &dyn PageEnvironment) -> Option<Session> {
        replay_stored_run(&read_json("attempt", &self.read(environment)?).ok()?)
    }

    /// Stores or removes the attempt. Returns false if the storage refuses.
    pub fn save(&self, encoded_run: Option<&EncodedRun>, environment: &mut dyn PageEnvironment) -> bool {
        let json = encoded_run.and_then(|encoded_run| serde_json::to_string(encoded_run).ok());
        match self {
            Self::Chapter(storage_key) => environment.set_item(storage_key, json.as_deref()),
            Self::Goal(storage_key) => environment.save_tab_item(storage_key, &json.unwrap_or_default()),
        }
    }
}

/// An attempt that version 1.3 or earlier stored as a saved run.
pub fn load_saved_run(id: &str, environment: &dyn PageEnvironment) -> Option<Session> {
    let (encoded_run, ..) = store::load(id, environment)?;
    replay_stored_run(&encoded_run)
}
