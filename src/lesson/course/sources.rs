//! Builds a course from a lesson with its challenge, from the goal of a link, or from a walkthrough.

use super::Course;
use crate::lesson::challenge::Attempt;
use crate::lesson::unit::{ChallengeWords, Unit};
use crate::lesson::walkthrough::{LINE_MAX, NOTE_MAX, Walkthrough};
use crate::lesson::{Chapter, ChapterWords, Lesson, LessonStart, Question, Variant, Words};
use crate::scenario::plain;
use crate::session::{Condition, Session};

impl From<&ChallengeWords> for ChapterWords {
    fn from(ChallengeWords { says, asks, then, .. }: &ChallengeWords) -> Self {
        Self { says: says.clone(), asks: asks.clone(), then: then.clone(), ..Self::default() }
    }
}

impl Course {
    /// Like [`new`](Self::new), with the challenge and the notes.
    pub(crate) fn of_unit(Unit { mut lesson, mut words, challenge, notes }: Unit, start: LessonStart) -> Option<Self> {
        if challenge.is_some() {
            lesson.chapters.push(Chapter { asks: Some(Question::Task(Vec::new())), ..Chapter::default() });
            lesson.variants.iter_mut().for_each(|variant| variant.places.push((0, None)));
            words.chapters.push((&notes.challenge).into());
        }
        let attempt = challenge.map(|challenge| Attempt::new(challenge, start.variant));
        Some(Self { notes, attempt, ..Self::new(lesson, words, start)? })
    }

    /// A single task that starts at the current moment of a run.
    pub(crate) fn of_goal(session: &Session, goal: Condition, title: String, asks: String) -> Option<Self> {
        let chapters = vec![Chapter { asks: Some(Question::Task(vec![goal])), ..Chapter::default() }];
        let variant =
            Variant { seed: 0, runs: vec![session.run().to_link()], places: vec![(session.position(), None)] };
        let [name, still, next, found_by] = Default::default();
        let lesson = Lesson { name, path: 0, minutes: 0, still, next, chapters, variants: vec![variant] };
        let words = Words { title, found_by, chapters: vec![ChapterWords { asks, ..ChapterWords::default() }] };
        Self::new(lesson, words, LessonStart::default())
    }

    /// Plays a walkthrough from a step, counted from 0. `None` if it is invalid or has no such step.
    pub(crate) fn of_walkthrough(walkthrough: Walkthrough, chapter: usize) -> Option<Self> {
        let text = |text: &str| text.trim().lines().map(|line| plain(line, NOTE_MAX)).collect::<Vec<_>>().join("\n");
        let mut variant = Variant { seed: 0, runs: Vec::new(), places: Vec::new() };
        let mut words =
            Words { title: plain(&walkthrough.title, LINE_MAX), found_by: String::new(), chapters: Vec::new() };
        let mut chapters = Vec::new();
        for (run, step) in walkthrough.steps.iter().enumerate() {
            let choices: Vec<String> = step.options().map(|(_, choice)| plain(choice, LINE_MAX)).collect();
            let is_question = !choices.is_empty() || !step.explanation.trim().is_empty();
            let (says, asks) =
                if is_question { (String::new(), text(&step.note)) } else { (text(&step.note), String::new()) };
            words.chapters.push(ChapterWords {
                says,
                asks,
                choices,
                then: text(&step.explanation),
                button: String::new(),
            });
            chapters.push(Chapter {
                run,
                asks: is_question.then(|| Question::Choices(Vec::new())),
                ..Chapter::default()
            });
            variant.runs.push(step.link.clone());
            variant.places.push((step.run().ok()?.position, None));
        }
        let [name, still, next] = Default::default();
        let lesson = Lesson { name, path: 0, minutes: 0, still, next, chapters, variants: vec![variant] };
        Some(Self {
            walkthrough: Some(walkthrough),
            ..Self::new(lesson, words, LessonStart { chapter, ..LessonStart::default() })?
        })
    }
}
