//! The steps of a course that are chapters of the story.
//!
//! The story is one lesson, in which a choice can lead to a run of its own.

use super::step::{Origin, Prompt, Step};
use super::{Course, Guess, Stage};
use crate::lesson::challenge::Attempt;
use crate::lesson::story::{self, Activity, Chapter, ChapterText, Clip, Story};
use std::sync::Arc;

/// The student's place in the story.
#[derive(Clone, Copy, Debug)]
pub struct StoryPlace<'a> {
    pub story: &'a Story,
    pub index: usize,
    pub chapter: &'a Chapter,
    pub text: &'a ChapterText,
    /// The index of the trial that the student has chosen.
    pub trial: Option<usize>,
    /// That trial, or else the chapter's own clip.
    pub clip: &'a Clip,
    /// Whether the chapter has ended, and not with a wrong repair.
    pub is_complete: bool,
}

pub(super) fn steps(story: &Arc<Story>) -> Vec<Step> {
    let step = |(index, chapter): (usize, &Chapter)| {
        let (text, Clip { run, start, end, .. }) = (story.text_of(chapter), chapter.clip.clone());
        let (position, prompt) = match &chapter.activity {
            Activity::Watch => (start, Prompt::Authored { correct: None }),
            Activity::Attack(challenge) | Activity::Explore(challenge) => {
                (start, Prompt::Challenge(Box::new(Attempt::new((**challenge).clone(), 0))))
            }
            Activity::Compare(_) => (end, Prompt::Authored { correct: text.choices.len().checked_sub(1) }),
            Activity::Repair(_) => (end, Prompt::Authored { correct: chapter.sound_trial() }),
            Activity::Rematch(_) => (end, Prompt::Authored { correct: None }),
            Activity::Summary => (end, Prompt::Read),
        };
        let mut step = Step {
            origin: Origin::Chapter(story::NAME.to_owned(), index),
            story: Some(story.clone()),
            run,
            next_run: if let Activity::Compare(other) = &chapter.activity { other.run.clone() } else { String::new() },
            position,
            answer_position: Some(end),
            words: text.words(chapter.sound_trial()),
            prompt,
            ..Step::default()
        };
        step.notes.challenge.hints.clone_from(&text.hints);
        step
    };
    story.chapters.iter().enumerate().map(step).collect()
}

impl Course {
    /// Whether the step invites experiments, and has no solution to show.
    #[doc(hidden)]
    #[must_use]
    pub fn is_open_ended(&self) -> bool {
        self.story().is_some_and(|place| matches!(place.chapter.activity, Activity::Explore(_)))
    }

    /// Whether the step shows the result of a wrong choice, which leads back to that choice.
    #[doc(hidden)]
    #[must_use]
    pub fn needs_another_choice(&self) -> bool {
        self.story().is_some_and(|place| !place.is_complete)
    }

    /// The current section and the number of sections: parts if the lesson has them, and otherwise chapters.
    #[doc(hidden)]
    #[must_use]
    pub fn section(&self) -> (usize, usize) {
        self.story().map_or(self.place(), |place| (place.chapter.part, place.story.text.parts.len()))
    }

    #[doc(hidden)]
    pub fn story(&self) -> Option<StoryPlace<'_>> {
        let (story, (_, index)) = self.current().story.as_deref().zip(self.chapter())?;
        let chapter = &story.chapters[index];
        let trial = match self.stage {
            Stage::Told => None,
            Stage::Guessed(Guess::Choice(index)) | Stage::Shown(Guess::Choice(index)) => {
                Some(index).filter(|&it| it < chapter.trials().len())
            }
            Stage::Guessed(_) | Stage::Shown(_) => chapter.sound_trial(),
        };
        let clip = trial.map_or(&chapter.clip, |index| &chapter.trials()[index]);
        let is_complete = self.is_step_finished() && (trial.is_none() || clip.flaw.is_none());
        Some(StoryPlace { story, index, chapter, text: story.text_of(chapter), trial, clip, is_complete })
    }

    /// The run of the repair or the attack that the student has chosen.
    #[doc(hidden)]
    pub fn trial(&self) -> Option<&Clip> {
        self.story().filter(|place| place.trial.is_some()).map(|place| place.clip)
    }
}
