//! Plays the [story](crate::lesson::story), in which the student invents Raft by breaking and repairing simpler
//! protocols, as a [`Course`] with one step for each chapter.
//!
//! Unlike in other lessons, each choice can lead to a run of its own, its *trial*, which shows whether a repair works.
//! After the correct repair comes an optional *retest*, in which the student tries to break the protocol again.

use super::step::{Origin, Prompt, Step};
use super::{Course, Stage, StudentResponse};
use crate::lesson::ChapterWording;
use crate::lesson::beat::{Beat, BeatWording, Beats};
use crate::lesson::challenge::{Attempt, Challenge};
use crate::lesson::story::{Activity, Chapter, ChapterText, Clip, Story, plain_narration};
use std::sync::Arc;

/// The student's position in the story.
#[derive(Clone, Copy, Debug)]
pub struct StoryPlace<'a> {
    pub story: &'a Story,
    pub chapter_index: usize,
    pub chapter: &'a Chapter,
    pub text: &'a ChapterText,
    /// The index of the trial that the student has chosen.
    pub trial_index: Option<usize>,
    /// The excerpt of a run that determines which protocol is on display: the chosen trial, the correct one during a
    /// retest, or else the chapter's opening.
    pub clip: &'a Clip,
    /// Whether the student is trying to break the repaired protocol.
    pub is_retest: bool,
    /// Whether the chapter has ended, and not with a wrong repair.
    pub is_complete: bool,
}

/// The prompt for the first attempt at a challenge.
fn challenge_prompt(challenge: &Challenge) -> Prompt {
    Prompt::Challenge(Box::new(Attempt::new(challenge.clone(), 0)))
}

/// Converts a chapter to a step. A [`Beat`] ties one sentence of its narration to a moment of the run. In the chapter's
/// text, `asks` is the question, `shows` narrates the answer, and `then` is the conclusion.
fn chapter_step(story: &Arc<Story>, chapter_index: usize, chapter: &Chapter) -> Step {
    let (text, opening) = (story.text_of(chapter), &chapter.clip);
    let (prompt, answer_beats) = match &chapter.activity {
        Activity::Watch | Activity::Summary => (Prompt::Read, Vec::new()),
        Activity::Attack { challenge, solution } => (challenge_prompt(challenge), solution.beats.clone()),
        Activity::Explore(challenge) => (challenge_prompt(challenge), Vec::new()),
        Activity::Compare(_) => {
            // The answer is narrated while the run stands still. It is always the last choice: the two runs cannot be
            // told apart.
            let paused_beat = Beat { position: opening.end, ..Beat::default() };
            (Prompt::Authored { correct_choice: text.choices.len().checked_sub(1) }, vec![paused_beat])
        }
        Activity::Repair { .. } => (Prompt::Authored { correct_choice: chapter.correct_trial() }, Vec::new()),
        Activity::Rematch(_) => (Prompt::Authored { correct_choice: None }, Vec::new()),
    };
    let with_opening_beats =
        |answer_beats| Beats { opening: opening.beats.clone(), answer: answer_beats, follow_up: None };
    let to_beat_wording = |sentences: &[String]| BeatWording {
        shows: plain_narration(sentences),
        marked: Vec::new(),
        ends_with_result: true,
    };
    let trials = chapter.trials().iter().zip(&text.trials);
    let mut step = Step {
        origin: Origin::Chapter(story.name.to_owned(), chapter_index),
        story: Some(story.clone()),
        run_link: opening.run.clone(),
        next_run_link: if let Activity::Compare(other_clip) = &chapter.activity {
            other_clip.run.clone()
        } else {
            String::new()
        },
        position: opening.end,
        wording: text.to_wording(chapter.correct_trial()),
        beats: with_opening_beats(answer_beats),
        beat_wording: to_beat_wording(&text.shows),
        choice_narrations: trials
            .map(|(clip, text)| (with_opening_beats(clip.beats.clone()), to_beat_wording(&text.shows)))
            .collect(),
        prompt,
        ..Step::default()
    };
    step.notes.challenge.hints.clone_from(&text.hints);
    if let Activity::Repair { retest, .. } = &chapter.activity {
        let wording =
            ChapterWording { asks: text.retest.asks.clone(), then: text.retest.then.clone(), ..Default::default() };
        let (origin, story) = (step.origin.clone(), step.story.clone());
        step.follow_up =
            Some(Box::new(Step { origin, story, wording, prompt: challenge_prompt(retest), ..Step::default() }));
    }
    step
}

pub(super) fn steps(story: &Arc<Story>) -> Vec<Step> {
    story.chapters.iter().enumerate().map(|(index, chapter)| chapter_step(story, index, chapter)).collect()
}

impl Course {
    /// Whether the next chapter follows without a click, as it does in the [tour](crate::lesson::story::TOUR).
    #[must_use]
    pub fn auto_advances(&self) -> bool {
        let is_tour = |step: &Step| step.story.as_ref().is_some_and(|story| story.is_tour());
        is_tour(self.current_step()) && self.steps.get(self.step_index + 1).is_some_and(is_tour)
    }

    /// Whether the step invites experiments, and has no solution to show.
    #[must_use]
    pub fn is_open_ended(&self) -> bool {
        self.story().is_some_and(|story_place| {
            story_place.is_retest || matches!(story_place.chapter.activity, Activity::Explore(_))
        })
    }

    /// Whether the step shows the result of a wrong choice, which leads back to that choice.
    #[must_use]
    pub fn needs_another_choice(&self) -> bool {
        self.story().is_some_and(|story_place| !story_place.is_complete)
    }

    /// The current section and the number of sections: parts if the lesson has them, and otherwise chapters.
    #[must_use]
    pub fn section(&self) -> (usize, usize) {
        self.story().map_or_else(
            || self.place_without_notes(),
            |story_place| (story_place.chapter.part, story_place.story.text.parts.len()),
        )
    }

    /// Where the student is in the story. `None` if the current step belongs to another lesson.
    pub fn story(&self) -> Option<StoryPlace<'_>> {
        let (story, (_, index)) = self.current_step().story.as_deref().zip(self.chapter())?;
        let (chapter, is_retest) = (&story.chapters[index], self.is_at_follow_up);
        let trial_index = match self.stage {
            _ if is_retest => None,
            // The student has not chosen yet.
            Stage::Told => None,
            Stage::Guessed(StudentResponse::Choice(index)) | Stage::Shown(StudentResponse::Choice(index)) => {
                Some(index).filter(|&choice| choice < chapter.trials().len())
            }
            // The student has asked to be shown the answer.
            Stage::Guessed(_) | Stage::Shown(_) => chapter.correct_trial(),
        };
        let shown_trial_index = if is_retest { chapter.correct_trial() } else { trial_index };
        let clip = shown_trial_index.map_or(&chapter.clip, |index| &chapter.trials()[index]);
        let is_complete = is_retest || self.is_step_finished() && (trial_index.is_none() || clip.flaw.is_none());
        Some(StoryPlace {
            story,
            chapter_index: index,
            chapter,
            text: story.text_of(chapter),
            trial_index,
            clip,
            is_retest,
            is_complete,
        })
    }

    /// The beats of the chosen trial, and their text.
    pub(super) fn trial_beats(&self) -> Option<&(Beats, BeatWording)> {
        self.current_step().choice_narrations.get(self.story()?.trial_index?)
    }

    /// The run of the repair or the attack that the student has chosen.
    pub fn trial(&self) -> Option<&Clip> {
        self.story().filter(|story_place| story_place.trial_index.is_some()).map(|story_place| story_place.clip)
    }
}
