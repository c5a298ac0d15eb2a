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

    /// Stores or removes an item of the user's work. If this returns false, nothing has changed, and the
    /// [gate](super::storage_gate) makes leaving the page ask until the item is written.
    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        self.try_item(key, value)
    }

    /// Like [`set_item`](Self::set_item), but the gate forgets a failure. Use it for what nobody would miss, such as a
    /// preference. Runs and drafts use it too: a second try may have another key, so they count their unsaved work
    /// themselves.
    fn try_item(&mut self, key: &str, value: Option<&str>) -> bool;

    /// An item that survives a reload but is private to this tab.
    fn tab_item(&self, key: &str) -> Option<String>;

    /// Stores an item for this tab, if possible.
    fn set_tab_item(&mut self, key: &str, value: &str);

    /// Stores an item for this tab. If it does not fit, the outdated value is removed and the result is false.
    fn try_tab_item(&mut self, key: &str, value: &str) -> bool {
        self.set_tab_item(key, value);
        let is_stored = self.tab_item(key).is_some_and(|stored| stored == value);
        if !is_stored {
            self.set_tab_item(key, "");
        }
        is_stored
    }

    /// Like [`try_tab_item`](Self::try_tab_item), for the user's work. The gate remembers a failure.
    fn save_tab_item(&mut self, key: &str, value: &str) -> bool {
        self.try_tab_item(key, value)
    }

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
