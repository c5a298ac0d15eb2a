//! Holds the state of every [assignment](crate::app::places::assignments) page that this tab has opened, and passes
//! messages to the one on screen.

use super::collect::{CollectMsg, CollectPage};
use super::create::{CreateForm, CreateMsg};
use super::pages::{AssignmentPage, remember_assignment};
use super::solve::{SolveMsg, SolvePage};
use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::Lesson;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub enum AssignmentMsg {
    Create(CreateMsg),
    Solve(SolveMsg),
    Collect(CollectMsg),
    /// Another tab has written to the storage.
    StorageChanged,
}

/// The key of both maps is the [string of digits](super::assignment::Assignment::code_digits) that encodes an
/// assignment.
#[derive(Default)]
pub struct Assignments {
    pub create_form: CreateForm,
    pub solve_pages: BTreeMap<String, SolvePage>,
    pub collect_pages: BTreeMap<String, CollectPage>,
}

impl Assignments {
    /// Creates or refreshes the state of a page. `url` is its address, to which a solved challenge leads back.
    pub fn open(&mut self, page: &AssignmentPage, url: String, environment: &mut dyn PageEnvironment) {
        match page {
            AssignmentPage::Create => {}
            AssignmentPage::Solve(assignment, _) => {
                self.solve_pages.entry(assignment.code_digits()).or_default().open(*assignment, url, environment);
            }
            AssignmentPage::Collect(assignment, title) => {
                remember_assignment(assignment, title, environment);
                let collect_page = self
                    .collect_pages
                    .entry(assignment.code_digits())
                    .or_insert_with(|| CollectPage::new(*assignment, environment));
                collect_page.reopen(environment);
            }
        }
    }

    /// Handles a message for the page on screen, and returns the page to go to.
    pub fn update(
        &mut self,
        msg: AssignmentMsg,
        page: &AssignmentPage,
        lessons: &[Lesson],
        environment: &mut dyn PageEnvironment,
    ) -> Option<AssignmentPage> {
        match (msg, page) {
            (AssignmentMsg::Create(msg), _) => return self.create_form.update(msg, environment),
            (AssignmentMsg::Solve(msg), AssignmentPage::Solve(assignment, _)) => {
                self.solve_pages.get_mut(&assignment.code_digits())?.update(msg, *assignment, environment);
            }
            (AssignmentMsg::Collect(msg), AssignmentPage::Collect(assignment, _)) => {
                self.collect_pages.get_mut(&assignment.code_digits())?.update(msg, lessons, environment);
            }
            (AssignmentMsg::StorageChanged, AssignmentPage::Solve(assignment, _)) => {
                self.solve_pages.get_mut(&assignment.code_digits())?.work.as_mut()?.synchronise(environment);
            }
            (AssignmentMsg::StorageChanged, AssignmentPage::Collect(assignment, _)) => {
                self.collect_pages.get_mut(&assignment.code_digits())?.collection.refresh(environment);
            }
            _ => {}
        }
        None
    }

    /// Whether the page has ungraded results, and any lessons that define its challenges have loaded.
    pub fn can_grade(&self, page: &AssignmentPage, lessons: &[Lesson]) -> bool {
        let AssignmentPage::Collect(assignment, _) = page else { return false };
        let (graded_count, result_count) = self
            .collect_pages
            .get(&assignment.code_digits())
            .map_or((0, 0), |collect_page| collect_page.collection.progress());
        graded_count < result_count && (page.challenge_keys().is_empty() || !lessons.is_empty())
    }

    /// Whether closing the tab would lose answers or results, because the storage rejected them.
    pub fn has_unsaved_work(&self) -> bool {
        self.solve_pages.values().filter_map(|page| page.work.as_ref()).any(|work| !work.is_saved)
            || self.collect_pages.values().any(|page| !page.collection.is_saved && !page.collection.entries.is_empty())
    }
}
