//! The gate through which the model's writes reach the browser's storage. It remembers what the storage has refused, so
//! that leaving the page asks first, whichever feature the work belongs to.

use super::environment::PageEnvironment;
use super::log_import::{Imported, LogRequest};
use std::collections::BTreeMap;

pub struct StorageGate {
    browser: Box<dyn PageEnvironment>,
    /// The values of the latest writes that have failed, by key.
    refused_items: BTreeMap<String, String>,
    refused_tab_items: BTreeMap<String, String>,
}

/// Notes the outcome of a write. After a removal, nothing is left to lose.
fn record(refused_items: &mut BTreeMap<String, String>, key: &str, value: Option<&str>, is_saved: bool) {
    match value.filter(|_| !is_saved) {
        Some(value) => refused_items.insert(key.to_owned(), value.to_owned()),
        None => refused_items.remove(key),
    };
}

impl StorageGate {
    pub fn new(browser: Box<dyn PageEnvironment>) -> Self {
        Self { browser, refused_items: BTreeMap::new(), refused_tab_items: BTreeMap::new() }
    }

    /// Whether the storage lacks something that it has refused. Another tab may have stored the same since.
    pub fn has_unsaved_work(&self) -> bool {
        !self.refused_tab_items.is_empty()
            || self.refused_items.iter().any(|(key, value)| self.browser.item(key).as_ref() != Some(value))
    }
}

impl PageEnvironment for StorageGate {
    fn try_item(&mut self, key: &str, value: Option<&str>) -> bool {
        self.browser.try_item(key, value)
    }

    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        let is_saved = self.browser.set_item(key, value);
        record(&mut self.refused_items, key, value, is_saved);
        is_saved
    }

    fn save_tab_item(&mut self, key: &str, value: &str) -> bool {
        let is_saved = self.browser.save_tab_item(key, value);
        record(&mut self.refused_tab_items, key, (!value.is_empty()).then_some(value), is_saved);
        is_saved
    }

    fn items(&self) -> Vec<(String, String)> {
        self.browser.items()
    }

    fn item(&self, key: &str) -> Option<String> {
        self.browser.item(key)
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        self.browser.tab_item(key)
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        self.browser.set_tab_item(key, value);
    }

    fn send_worker_task(&mut self, task: &str) {
        self.browser.send_worker_task(task);
    }

    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported> {
        self.browser.import_logs(request)
    }

    fn set_run_for_crash_screen(&mut self, fragment: &str) {
        self.browser.set_run_for_crash_screen(fragment);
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
