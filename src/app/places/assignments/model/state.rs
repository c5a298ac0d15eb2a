//! Holds the state of every [assignment](crate::app::places::assignments) page that this tab has opened, and passes
//! messages to the one on screen.

use super::collect::{Collect, CollectMsg};
use super::create::{Create, CreateMsg};
use super::pages::{AssignmentPage, remember};
use super::solve::{Solve, SolveMsg};
use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::unit::Unit;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub enum AssignmentMsg {
    Create(CreateMsg),
    Solve(SolveMsg),
    Collect(CollectMsg),
    /// Another tab has written to the storage.
    StorageChanged,
}

/// The keys of both maps are [the assignments' digits](super::assignment::Assignment::digits).
#[derive(Default)]
pub struct Assignments {
    pub create: Create,
    pub solving: BTreeMap<String, Solve>,
    pub collecting: BTreeMap<String, Collect>,
}

impl Assignments {
    /// Creates or refreshes the state of a page. `url` is its address, to which a solved challenge leads back.
    pub fn open(&mut self, page: &AssignmentPage, url: String, outside: &mut dyn PageEnvironment) {
        match page {
            AssignmentPage::Create => {}
            AssignmentPage::Solve(assignment, _) => {
                self.solving.entry(assignment.digits()).or_default().open(*assignment, url, outside);
            }
            AssignmentPage::Collect(assignment, title) => {
                remember(assignment, title, outside);
                let state =
                    self.collecting.entry(assignment.digits()).or_insert_with(|| Collect::new(*assignment, outside));
                state.is_reading = false;
                state.collection.refresh(outside);
            }
        }
    }

    /// Handles a message for the page on screen, and returns the page to go to.
    pub fn update(
        &mut self,
        msg: AssignmentMsg,
        page: &AssignmentPage,
        units: &[Unit],
        outside: &mut dyn PageEnvironment,
    ) -> Option<AssignmentPage> {
        match (msg, page) {
            (AssignmentMsg::Create(msg), _) => return self.create.update(msg, outside),
            (AssignmentMsg::Solve(msg), AssignmentPage::Solve(it, _)) => {
                self.solving.get_mut(&it.digits())?.update(msg, *it, outside);
            }
            (AssignmentMsg::Collect(msg), AssignmentPage::Collect(it, _)) => {
                self.collecting.get_mut(&it.digits())?.update(msg, units, outside);
            }
            (AssignmentMsg::StorageChanged, AssignmentPage::Solve(it, _)) => {
                self.solving.get_mut(&it.digits())?.work.as_mut()?.synchronise(outside);
            }
            (AssignmentMsg::StorageChanged, AssignmentPage::Collect(it, _)) => {
                self.collecting.get_mut(&it.digits())?.collection.refresh(outside);
            }
            _ => {}
        }
        None
    }

    /// Whether the page has ungraded results, and any lessons that define its challenges have loaded.
    pub fn can_grade(&self, page: &AssignmentPage, units: &[Unit]) -> bool {
        let AssignmentPage::Collect(assignment, _) = page else { return false };
        let (graded, total) = self.collecting.get(&assignment.digits()).map_or((0, 0), |it| it.collection.progress());
        graded < total && (page.challenges().is_empty() || !units.is_empty())
    }

    /// Whether closing the tab would lose answers or results, because the storage rejected them.
    pub fn has_unsaved_work(&self) -> bool {
        self.solving.values().filter_map(|it| it.work.as_ref()).any(|work| !work.is_saved)
            || self.collecting.values().any(|it| !it.collection.is_saved && !it.collection.entries.is_empty())
    }
}
