//! The environment of the page in tests. Clones share their content, as the tabs of a browser do.

use super::environment::PageEnvironment;
use super::log_import::{Imported, LogRequest};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The `localStorage` that the tabs of one browser share.
pub type Origin = Rc<RefCell<BTreeMap<String, String>>>;

#[derive(Clone, Default)]
pub struct Storage {
    /// Stand-ins for the browser's `localStorage` and `sessionStorage`.
    pub local: Origin,
    pub session: Rc<RefCell<BTreeMap<String, String>>>,
    /// The last task that was sent to the web worker.
    pub worker_task: Rc<RefCell<String>>,
    /// The answers that were sent to the embedding page.
    pub host_answers: Vec<String>,
    /// Makes writes to `local` fail, as when the quota is used up.
    pub is_full: bool,
    /// One bit for each coming write to `local`, repeating. A set bit makes it fail.
    pub failures: u8,
    /// The values that `local` has refused to this tab, unless it has since written their keys again.
    pub refused: Rc<RefCell<BTreeMap<String, String>>>,
    /// The longest value that `session` accepts.
    pub tab_item_max: Option<usize>,
    pub date_ms: Option<f64>,
    /// The user's answer to a confirmation, and how many there have been.
    pub consents: bool,
    pub confirmations: usize,
}

/// The key of an item that uses up the quota.
const FILLER_KEY: &str = "filler";

impl Storage {
    /// The storage that another tab of this browser has.
    pub fn for_new_tab(&self) -> Self {
        Self { local: self.local.clone(), ..Self::default() }
    }

    /// A copy that shares nothing with this storage.
    pub fn copy(&self) -> Self {
        let [local, session] = [&self.local, &self.session].map(|items| Rc::new(items.as_ref().clone()));
        Self { local, session, ..Self::default() }
    }

    pub fn is_filled(&self) -> bool {
        self.local.borrow().contains_key(FILLER_KEY)
    }

    /// Uses up the quota for all tabs, or frees it.
    pub fn set_filled(&self, is_filled: bool) {
        self.local.borrow_mut().remove(FILLER_KEY);
        self.local.borrow_mut().extend(is_filled.then(|| (FILLER_KEY.into(), String::new())));
    }

    /// The keys whose refused values the storage still lacks.
    pub fn refused_keys(&self) -> Vec<String> {
        let refused = self.refused.borrow();
        refused
            .iter()
            .filter(|(key, value)| self.item(key).as_ref() != Some(value))
            .map(|(key, _)| key.clone())
            .collect()
    }
}

impl PageEnvironment for Storage {
    fn items(&self) -> Vec<(String, String)> {
        self.local.borrow().clone().into_iter().collect()
    }

    fn item(&self, key: &str) -> Option<String> {
        self.local.borrow().get(key).cloned()
    }

    fn try_item(&mut self, key: &str, value: Option<&str>) -> bool {
        self.failures = self.failures.rotate_left(1);
        self.refused.borrow_mut().remove(key);
        if self.failures & 1 == 1 || (self.is_full || self.is_filled()) && value.is_some() {
            self.refused.borrow_mut().extend(value.map(|value| (key.into(), value.into())));
            return false;
        }
        self.local.borrow_mut().remove(key);
        self.local.borrow_mut().extend(value.map(|value| (key.into(), value.into())));
        true
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        self.session.borrow().get(key).cloned()
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        if self.tab_item_max.is_none_or(|max| value.len() <= max) {
            self.session.borrow_mut().insert(key.into(), value.into());
        }
    }

    fn date_ms(&self) -> Option<f64> {
        self.date_ms
    }

    fn confirm(&mut self, _: &str) -> bool {
        self.confirmations += 1;
        self.consents
    }

    /// Records the task instead of sending it to the web worker.
    fn send_worker_task(&mut self, worker_task: &str) {
        self.worker_task.replace(worker_task.into());
    }

    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported> {
        let LogRequest::Read { text, patterns } = request else { return None };
        Some(Imported::from_text(text, patterns))
    }

    fn random_seed(&mut self) -> u64 {
        0
    }

    fn answer_host(&mut self, answer: &str) {
        self.host_answers.push(answer.into());
    }

    /// Tests have no crash screen to hand the run to.
    fn set_run_for_crash_screen(&mut self, _: &str) {}
}
