//! The three pages of an [assignment](crate::app::places::assignments) and their URLs, and the stored list of a
//! lecturer's assignments.

use super::assignment::Assignment;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Subject;
use crate::label;
use crate::scenario::plain;

pub const TITLE_MAX: usize = 80;
const KEY_PREFIX: &str = "assignment.1.";

/// A lecturer creates an assignment, a student solves it, and the lecturer collects the results. Each `String` is the
/// title, which is only displayed: it changes no problem and no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AssignmentPage {
    Create,
    Solve(Assignment, String),
    Collect(Assignment, String),
}

impl AssignmentPage {
    /// The page that a URL's [`Subject`] names; `None` if it is not an assignment. The error is a message for the user.
    pub fn from_subject(subject: &Subject) -> Option<Result<Self, String>> {
        let Subject::Assignment { code, title, collects_results: collects } = subject else { return None };
        if code.is_empty() {
            return Some(Ok(Self::Create));
        }
        let title = title.replace(char::is_control, " ").chars().take(TITLE_MAX).collect();
        let make_page = if *collects { Self::Collect } else { Self::Solve };
        Some(Assignment::from_code(code).map(|assignment| make_page(assignment, title)))
    }

    /// The keys of the assignment's challenges.
    pub fn challenge_keys(&self) -> &[u32] {
        match self {
            Self::Create => &[],
            Self::Solve(assignment, _) | Self::Collect(assignment, _) => assignment.challenge_keys(),
        }
    }

    pub fn heading(&self) -> String {
        match self {
            Self::Create => label!("assignment-create"),
            Self::Solve(assignment, title) | Self::Collect(assignment, title) => heading(assignment, title),
        }
    }
}

impl From<AssignmentPage> for Subject {
    fn from(page: AssignmentPage) -> Self {
        match page {
            AssignmentPage::Create => Self::NEW_ASSIGNMENT,
            AssignmentPage::Solve(assignment, title) => {
                Self::Assignment { code: assignment.code(), title, collects_results: false }
            }
            AssignmentPage::Collect(assignment, title) => {
                Self::Assignment { code: assignment.code(), title, collects_results: true }
            }
        }
    }
}

pub fn heading(assignment: &Assignment, title: &str) -> String {
    Some(plain(title, TITLE_MAX)).filter(|title| !title.is_empty()).unwrap_or_else(|| default_title(assignment))
}

/// Names an assignment by its serial number.
pub fn default_title(assignment: &Assignment) -> String {
    label!("assignment-untitled", serial = assignment.serial())
}

/// Adds an assignment to the lecturer's list. A link without a title does not erase the stored one.
pub fn remember_assignment(assignment: &Assignment, title: &str, environment: &mut dyn PageEnvironment) {
    let key = format!("{KEY_PREFIX}{}", assignment.code_digits());
    if !title.is_empty() || environment.item(&key).is_none() {
        environment.try_item(&key, Some(title));
    }
}

/// The assignments that were created or collected in this browser, with their titles.
pub fn remembered_assignments(environment: &dyn PageEnvironment) -> Vec<(Assignment, String)> {
    let parse_item =
        |(key, title): (String, String)| Some((Assignment::from_digits(key.strip_prefix(KEY_PREFIX)?)?, title));
    environment.items().into_iter().filter_map(parse_item).collect()
}
