//! The model's interface to storage, the URL and workers. The browser implements it, and tests use an in-memory
//! version.

use super::log_import::{Imported, LogRequest};
use crate::lesson::{Lesson, LessonStart};
use std::rc::Rc;

/// A value that is stored between visits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// The user's own run, as the fragment of a link.
    Run,
    /// Earlier runs, one per line. By default it also holds the [items](PageEnvironment::items).
    Earlier,
    /// The display preferences.
    Choices,
    /// The names of the finished lessons, separated by spaces.
    Lessons,
}

/// All lessons in one language. Empty until they have loaded.
pub type LoadedLessons = Rc<[Lesson]>;

/// The environment of the page.
pub trait PageEnvironment {
    /// The stored text, if there is any.
    fn read(&self, slot: Slot) -> Option<String>;

    /// Stores a text for the next visit. Returns false if it cannot be stored.
    fn write(&mut self, slot: Slot, text: &str) -> bool;

    /// Removes the link from the address bar, because another run is now shown.
    fn clear_address(&mut self);

    /// Sends the web worker a long task, such as a search, as JSON. An empty text cancels the current task.
    fn hunt(&mut self, task: &str);

    /// Imports logs. By default this happens at once; a browser returns `None` and sends the result as a message.
    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported> {
        let LogRequest::Read { text, patterns } = request else { return None };
        Some(Imported::from_text(text, patterns))
    }

    /// Passes the run's link fragment to the crash screen, so that a panic does not lose the run.
    fn hand_over(&mut self, fragment: &str);

    /// All stored items, as key and value. Neither contains a tab or a line break.
    ///
    /// By default items are lines of [`Slot::Earlier`]. Storage that several processes share should override this and
    /// [`set_item`](Self::set_item), and write each item separately.
    fn items(&self) -> Vec<(String, String)> {
        let text = self.read(Slot::Earlier).unwrap_or_default();
        text.lines().filter_map(|line| line.split_once('\t')).map(|(key, value)| (key.into(), value.into())).collect()
    }

    /// One stored item.
    fn item(&self, key: &str) -> Option<String> {
        self.items().into_iter().find_map(|(stored_key, value)| (stored_key == key).then_some(value))
    }

    /// Stores or removes an item. If this returns false, nothing has changed.
    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        let (text, prefix) = (self.read(Slot::Earlier).unwrap_or_default(), format!("{key}\t"));
        let item_line = value.map(|value| format!("{prefix}{value}"));
        let lines: Vec<_> =
            text.lines().filter(|line| !line.starts_with(&prefix)).chain(item_line.as_deref()).collect();
        self.write(Slot::Earlier, &lines.join("\n"))
    }

    /// An item that survives a reload but is private to this tab.
    fn tab_item(&self, _key: &str) -> Option<String> {
        None
    }

    /// Stores an item for this tab, if possible.
    fn set_tab_item(&mut self, _key: &str, _value: &str) {}

    /// The current time in milliseconds since 1970, if there is a clock.
    fn date_ms(&self) -> Option<f64> {
        None
    }

    /// A seed for a new cluster, problem or assignment.
    #[doc(hidden)]
    fn random_seed(&mut self) -> u64 {
        0
    }

    /// Whether the URL has a query parameter.
    fn has_parameter(&self, _name: &str) -> bool {
        false
    }

    /// The fragment of the URL; empty if it has none.
    fn fragment(&self) -> String {
        String::new()
    }

    /// Puts the link of a run into the URL.
    fn set_fragment(&mut self, _fragment: &str) {}

    /// Asks the user a question before work is discarded. Without a user, the answer is no.
    fn confirm(&mut self, _question: &str) -> bool {
        false
    }

    /// Sends an answer, as JSON, to the page that embeds this one.
    #[doc(hidden)]
    fn answer_host(&mut self, _answer: &str) {}

    /// Puts a lesson and its chapter into the URL, or removes them.
    fn set_lesson_address(&mut self, _lesson: Option<(&str, LessonStart)>) {}
}
