//! A [`PageEnvironment`] that redirects reads and writes of the URL to a [`Route`] in memory, and passes everything
//! else on to the browser.
//!
//! The simulator edits the URL through that trait, which is public API and cannot change. With this wrapper,
//! [`App`](super::App) decides when those edits reach the address bar.

use crate::app::common::model::environment::{PageEnvironment, Slot};
use crate::app::common::model::log_import::{Imported, LogRequest};
use crate::app::common::model::route::{Route, Subject};
use crate::lesson::LessonStart;

pub struct RoutedEnvironment {
    /// The URL as the simulator sees it: its lesson and fragment, and the visitor's parameters, such as `lang`.
    pub route: Route,
    pub browser: Box<dyn PageEnvironment>,
}

#[warn(clippy::missing_trait_methods, reason = "a default would bypass the browser")]
impl PageEnvironment for RoutedEnvironment {
    fn clear_address(&mut self) {
        self.route = self.route.to_subject(Subject::Sandbox);
    }

    fn has_parameter(&self, name: &str) -> bool {
        self.route.query().get(name).is_some()
    }

    fn fragment(&self) -> String {
        if self.route.fragment.is_empty() { String::new() } else { format!("#{}", self.route.fragment) }
    }

    fn set_fragment(&mut self, fragment: &str) {
        fragment.trim_start_matches('#').clone_into(&mut self.route.fragment);
    }

    fn set_lesson_address(&mut self, lesson: Option<(&str, LessonStart)>) {
        match lesson {
            Some((name, start)) => self.route = self.route.to_subject(Subject::chapter(name, start)),
            None => self.route.subject = Subject::Sandbox,
        }
    }

    fn read(&self, slot: Slot) -> Option<String> {
        self.browser.read(slot)
    }

    fn write(&mut self, slot: Slot, text: &str) -> bool {
        self.browser.write(slot, text)
    }

    /// Sends a task to the web worker.
    fn hunt(&mut self, task: &str) {
        self.browser.hunt(task);
    }

    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported> {
        self.browser.import_logs(request)
    }

    /// Passes the run's link fragment to the crash screen, so that a panic does not lose the run.
    fn hand_over(&mut self, fragment: &str) {
        self.browser.hand_over(fragment);
    }

    fn items(&self) -> Vec<(String, String)> {
        self.browser.items()
    }

    fn item(&self, key: &str) -> Option<String> {
        self.browser.item(key)
    }

    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        self.browser.set_item(key, value)
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        self.browser.tab_item(key)
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        self.browser.set_tab_item(key, value);
    }

    fn date_ms(&self) -> Option<f64> {
        self.browser.date_ms()
    }

    fn random_seed(&mut self) -> u64 {
        self.browser.random_seed()
    }

    fn confirm(&mut self, question: &str) -> bool {
        self.browser.confirm(question)
    }

    fn answer_host(&mut self, answer: &str) {
        self.browser.answer_host(answer);
    }
}
