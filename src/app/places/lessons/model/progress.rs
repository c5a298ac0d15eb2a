//! The stored progress in one variant of a lesson: the current chapter, and the answer to each question.

use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::{Course, Stage, StudentResponse};
use crate::raft::ReplicaId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The stored form of a [`StudentResponse`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum StoredResponse {
    Node(u8),
    Choice(usize),
    Skipped,
    Solved,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LessonProgress {
    pub(crate) chapter: usize,
    /// Whether that chapter's question is shown as answered. Going back to a chapter asks its question again, although
    /// the earlier answer stays in `answers`.
    pub(crate) is_answered: bool,
    pub(crate) is_finished: bool,
    /// The storage key of the attempt at that chapter's task. Up to version 1.3, it was the id of a saved run.
    pub(crate) attempt: Option<String>,
    /// The answer to each chapter's main question, by the index of the chapter.
    answers: BTreeMap<usize, StoredResponse>,
    /// Whether the reader is at that chapter's follow-up question, to which `is_answered` then refers.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_at_follow_up: bool,
    /// The answer to each follow-up question, by the index of its chapter.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    follow_ups: BTreeMap<usize, StoredResponse>,
}

fn storage_key(lesson: &str, variant: usize) -> String {
    format!("lesson.1.{lesson}.{}", variant + 1)
}

impl LessonProgress {
    pub(crate) fn of(course: &Course, attempt_key: Option<String>) -> Self {
        let to_stored = |response| match response {
            StudentResponse::Node(id) => StoredResponse::Node(id.0),
            StudentResponse::Choice(index) => StoredResponse::Choice(index),
            StudentResponse::ShowMe => StoredResponse::Skipped,
            StudentResponse::Did => StoredResponse::Solved,
        };
        let chapter = course.chapter_index();
        Self {
            chapter,
            // `Told` is the stage in which the question is still open.
            is_answered: course.stage() != Stage::Told,
            is_finished: course.is_over(),
            attempt: attempt_key,
            answers: course
                .questions()
                .filter_map(|(chapter, _, response)| Some((chapter, to_stored(response?))))
                .collect(),
            is_at_follow_up: course.is_at_follow_up(),
            follow_ups: course
                .follow_ups()
                .filter_map(|(chapter, _, response)| Some((chapter, to_stored(response?))))
                .collect(),
        }
    }

    pub(crate) fn restore_answers(&self, course: &mut Course) {
        let to_response = |&response: &StoredResponse| match response {
            StoredResponse::Node(id) => StudentResponse::Node(ReplicaId(id)),
            StoredResponse::Choice(index) => StudentResponse::Choice(index),
            StoredResponse::Skipped => StudentResponse::ShowMe,
            StoredResponse::Solved => StudentResponse::Did,
        };
        course.restore_answers(|chapter| self.answers.get(&chapter).map(to_response));
        course.restore_follow_ups(|chapter| self.follow_ups.get(&chapter).map(to_response));
    }

    /// The stored progress, or the default if there is none. `None` if the stored text cannot be read.
    pub(crate) fn load(lesson: &str, variant: usize, environment: &dyn PageEnvironment) -> Option<Self> {
        environment
            .item(&storage_key(lesson, variant))
            .map_or(Some(Self::default()), |text| serde_json::from_str(&text).ok())
    }

    /// Saves the position and the answers given since `previous_progress`, so that answers from other tabs survive.
    /// Returns false if the stored progress is unreadable, or the storage refuses.
    pub(crate) fn save(
        &self,
        previous_progress: &Self,
        course: &Course,
        environment: &mut dyn PageEnvironment,
    ) -> bool {
        let Some(Self { mut answers, mut follow_ups, .. }) = Self::load(course.name(), course.variant(), environment)
        else {
            return false;
        };
        answers.extend(
            self.answers.iter().filter(|&(chapter, response)| previous_progress.answers.get(chapter) != Some(response)),
        );
        follow_ups.extend(
            self.follow_ups
                .iter()
                .filter(|&(chapter, response)| previous_progress.follow_ups.get(chapter) != Some(response)),
        );
        serde_json::to_string(&Self { answers, follow_ups, ..self.clone() })
            .is_ok_and(|text| environment.set_item(&storage_key(course.name(), course.variant()), Some(&text)))
    }
}
