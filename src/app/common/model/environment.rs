//! The model's interface to storage and workers. The browser implements it, and tests use an in-memory version.

use super::log_import::{Imported, LogRequest};
use crate::lesson::Lesson;
use std::rc::Rc;

/// All lessons in one language. Empty until they have loaded.
pub type LoadedLessons = Rc<[Lesson]>;

/// What the model needs from the browser. The URL is not part of it, because the model owns the
/// [route](super::route::Route).
pub trait PageEnvironment {
    /// All items in the storage that the tabs share, as key and value.
    fn items(&self) -> Vec<(String, String)>;

    fn item(&self, key: &str) -> Option<String>;

    /// Stores or removes an item. If this returns false, nothing has changed.
    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool;

    /// An item that survives a reload but is private to this tab.
    fn tab_item(&self, key: &str) -> Option<String>;

    /// Stores an item for this tab, if possible.
    fn set_tab_item(&mut self, key: &str, value: &str);

    /// Sends the web worker a long task, such as a search, as JSON. An empty text cancels the current task.
    fn send_worker_task(&mut self, task: &str);

    /// Imports logs. A test gets the result at once. A browser returns `None`, and sends the result as a message.
    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported>;

    /// Passes the run's link fragment to the crash screen, so that a panic does not lose the run.
    fn set_run_for_crash_screen(&mut self, fragment: &str);

    /// The current time in milliseconds since 1970, if there is a clock.
    fn date_ms(&self) -> Option<f64>;

    /// A seed for a new cluster, problem or assignment.
    fn random_seed(&mut self) -> u64;

    /// Asks the user a question before work is discarded.
    fn confirm(&mut self, question: &str) -> bool;

    /// Sends an answer, as JSON, to the page that embeds this one.
    fn answer_host(&mut self, answer: &str);
}
