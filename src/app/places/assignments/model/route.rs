//! The pages of an assignment, their URL parameters, and the list of a lecturer's assignments.

use super::assignment::Assignment;
use crate::app::common::model::environment::Outside;
use crate::label;
use crate::scenario::plain;

pub const PARAMETERS: [&str; 3] = ["title", "assignment", "collect"];
pub const TITLE_MAX: usize = 80;
const KEY: &str = "assignment.1.";

/// The title is only displayed: it changes no problem and no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    Create,
    Solve(Assignment, String),
    Collect(Assignment, String),
}

impl Route {
    /// `None` if the URL is not about an assignment. The error is a message for the user.
    pub fn parse(query: impl Fn(&str) -> Option<String>) -> Option<Result<Self, String>> {
        let code = query("assignment")?;
        if code.is_empty() {
            return Some(Ok(Self::Create));
        }
        let title = query("title").unwrap_or_default().replace(char::is_control, " ").chars().take(TITLE_MAX).collect();
        let page = if query("collect").is_some() { Self::Collect } else { Self::Solve };
        Some(Assignment::from_code(&code).map(|assignment| page(assignment, title)))
    }

    /// The code follows the title, so that a truncated link fails the checksum.
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let values = match self {
            Self::Create => [None, Some(String::new()), None],
            Self::Solve(assignment, title) | Self::Collect(assignment, title) => [
                Some(title.clone()).filter(|title| !title.is_empty()),
                Some(assignment.code()),
                matches!(self, Self::Collect(..)).then(String::new),
            ],
        };
        PARAMETERS.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?))).collect()
    }

    pub fn heading(&self) -> String {
        match self {
            Self::Create => label!("assignment-create"),
            Self::Solve(assignment, title) | Self::Collect(assignment, title) => heading(assignment, title),
        }
    }
}

pub fn heading(assignment: &Assignment, title: &str) -> String {
    Some(plain(title, TITLE_MAX)).filter(|title| !title.is_empty()).unwrap_or_else(|| untitled(assignment))
}

/// Names an assignment by its serial number.
pub fn untitled(assignment: &Assignment) -> String {
    label!("assignment-untitled", serial = assignment.serial())
}

/// Adds an assignment to the lecturer's list.
pub fn remember(assignment: &Assignment, title: &str, outside: &mut dyn Outside) {
    let key = format!("{KEY}{}", assignment.digits());
    if !title.is_empty() || outside.item(&key).is_none() {
        outside.set_item(&key, Some(title));
    }
}

/// The assignments that were created or collected in this browser, with their titles.
pub fn remembered(outside: &dyn Outside) -> Vec<(Assignment, String)> {
    let read = |(key, title): (String, String)| Some((Assignment::from_digits(key.strip_prefix(KEY)?)?, title));
    outside.items().into_iter().filter_map(read).collect()
}
