//! Decides where the link at the end of a lesson leads. That is the next step of the learning [`path`], the recommended
//! order for beginners, or else the next lesson in the full list.

use super::route::{Route, Screen, Subject};
use crate::label;
use crate::lesson::{Course, path, story};
use crate::practice::Kind;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextStep {
    Lesson(String),
    /// The exercise in which the user takes the decisions of one node.
    PlayNode,
    /// The summary after the last step.
    PathEnd,
}

impl NextStep {
    /// A step of the path, or the end of the path for `None`.
    pub fn of_path(step: Option<&str>) -> Self {
        match step {
            Some(path::PLAY_A_NODE) => Self::PlayNode,
            Some(name) => Self::Lesson(name.to_owned()),
            None => Self::PathEnd,
        }
    }

    /// `None` if the step is not on the path.
    pub fn after_step(name: &str) -> Option<Self> {
        Some(Self::of_path(path::steps_after(name)?.first().copied()))
    }

    /// The step after the lesson that `course` is playing. A lecturer who presents to a class (`has_class`) follows the
    /// full list: the class has not read the introductory story, so it needs the lessons that the path omits.
    pub fn after(course: &Course) -> Option<Self> {
        let next_in_list = || (!course.next().is_empty()).then(|| Self::Lesson(course.next().to_owned()));
        if course.start().has_class { next_in_list() } else { Self::after_step(course.name()).or_else(next_in_list) }
    }

    /// The text of a link to it.
    pub fn link_text(&self) -> String {
        match self {
            Self::Lesson(name) if name == story::NAME => label!("welcome-story"),
            Self::Lesson(_) | Self::PlayNode => label!("lessons-next-lesson"),
            Self::PathEnd => label!("lessons-see-summary"),
        }
    }

    pub fn route(&self, current_route: &Route) -> Route {
        match self {
            Self::Lesson(name) => current_route.to_lesson(name),
            Self::PlayNode => {
                let parameters =
                    [("practice", Kind::Node.name().to_owned()), ("seed", path::PLAY_A_NODE_SEED.to_string())];
                current_route.to_subject(Subject::Practice(parameters.into_iter().collect()))
            }
            Self::PathEnd => Route { screen: Some(Screen::PathEnd), ..current_route.to_subject(Subject::Sandbox) },
        }
    }
}
