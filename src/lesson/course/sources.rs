//! Converts a lesson, the goal of a link or a walkthrough into steps.

use super::step::{Prompt, Step};
use super::{Course, Source, Stage};
use crate::lesson::challenge::Attempt;
use crate::lesson::unit::{ChallengeWords, Notes, Unit};
use crate::lesson::walkthrough::{self, LINE_MAX, NOTE_MAX, Walkthrough};
use crate::lesson::{ChapterWords, Lesson, LessonStart, Question, Words};
use crate::scenario::plain;
use crate::session::{Condition, Session};

impl Course {
    /// Starts a lesson. `None` if its files do not match, or it has no such chapter or variant.
    #[must_use]
    pub fn new(lesson: Lesson, words: Words, start: LessonStart) -> Option<Self> {
        Self::of_unit((lesson, words).into(), start)
    }

    fn of_steps(source: Source, title: String, steps: Vec<Step>, start: LessonStart) -> Option<Self> {
        let LessonStart { variant, chapter: index, has_class } = start;
        let (stage, outcome, notes) = (Stage::Told, (None, false), Notes::default());
        (index < steps.len()).then_some(Self { source, title, notes, steps, variant, index, stage, outcome, has_class })
    }

    /// Like [`new`](Self::new), with the challenge as the last step.
    pub(crate) fn of_unit(unit: Unit, start: LessonStart) -> Option<Self> {
        let Unit { lesson: Lesson { name, next, chapters, variants, .. }, words, challenge, notes, corrections } = unit;
        let is_consistent = chapters.len() == words.chapters.len()
            && variants.iter().all(|it| it.places.len() == chapters.len() && !it.runs.is_empty());
        let variant = variants.get(start.variant).filter(|_| is_consistent)?;
        let mut corrections = corrections.into_iter();
        let chapters = chapters.into_iter().zip(words.chapters).zip(&variant.places);
        let steps = chapters.map(|((chapter, words), &(position, answer_position))| Step {
            run: variant.runs.get(chapter.run).cloned().unwrap_or_default(),
            position,
            answer_position,
            nodes: chapter.looks_at,
            words,
            corrections: corrections.next().unwrap_or_default(),
            prompt: match chapter.asks {
                None => Prompt::Read,
                Some(Question::Node(condition)) => Prompt::Node(condition),
                Some(Question::Choices(all)) => Prompt::Choices(all),
                Some(Question::Task(all)) => Prompt::Task(all),
            },
            given: None,
        });
        let challenge = challenge.map(|challenge| Step {
            words: challenge_words(&notes.challenge),
            prompt: Prompt::Challenge(Box::new(Attempt::new(challenge, start.variant))),
            ..Step::default()
        });
        let steps = steps.chain(challenge).collect();
        Some(Self { notes, ..Self::of_steps(Source::Lesson { name, next }, words.title, steps, start)? })
    }

    /// A single task that starts at the current moment of a run.
    pub(crate) fn of_goal(session: &Session, goal: Condition, title: String, asks: String) -> Option<Self> {
        let (run, position) = (session.run().to_link(), session.position());
        let words = ChapterWords { asks, ..ChapterWords::default() };
        let step = Step { run, position, words, prompt: Prompt::Task(vec![goal]), ..Step::default() };
        Self::of_steps(Source::Goal, title, vec![step], LessonStart::default())
    }

    /// Plays a walkthrough from a step, counted from 0. `None` if it is invalid or has no such step.
    pub(crate) fn of_walkthrough(walkthrough: Walkthrough, chapter: usize) -> Option<Self> {
        let steps = walkthrough.steps.iter().map(authored_step).collect::<Option<_>>()?;
        let (title, start) = (plain(&walkthrough.title, LINE_MAX), LessonStart { chapter, ..LessonStart::default() });
        Self::of_steps(Source::Walkthrough(walkthrough), title, steps, start)
    }

    /// Replaces the text, unless the translation has a different number of chapters.
    pub fn translate(&mut self, words: &Words) {
        if words.chapters.len() == self.steps.len() {
            self.title.clone_from(&words.title);
            self.steps.iter_mut().zip(&words.chapters).for_each(|(step, words)| step.words.clone_from(words));
        }
    }

    /// Like [`translate`](Self::translate), with the corrections and the text of the challenge.
    pub(crate) fn translate_unit(&mut self, unit: &Unit) {
        let Some(translated) = Self::of_unit(unit.clone(), LessonStart::default()) else { return };
        // A lesson that `new` has started lacks the challenge.
        if unit.words.chapters.len() == self.steps.iter().filter(|step| !step.is_challenge()).count() {
            (self.title, self.notes) = (translated.title, translated.notes);
            for (step, translated) in self.steps.iter_mut().zip(translated.steps) {
                (step.words, step.corrections) = (translated.words, translated.corrections);
            }
        }
    }
}

fn challenge_words(ChallengeWords { says, asks, then, .. }: &ChallengeWords) -> ChapterWords {
    ChapterWords { says: says.clone(), asks: asks.clone(), then: then.clone(), ..ChapterWords::default() }
}

fn authored_step(step: &walkthrough::Step) -> Option<Step> {
    let text = |text: &str| text.trim().lines().map(|line| plain(line, NOTE_MAX)).collect::<Vec<_>>().join("\n");
    let choices = step.options().map(|(_, choice)| plain(choice, LINE_MAX)).collect();
    let mut words = ChapterWords { choices, then: text(&step.explanation), ..ChapterWords::default() };
    let prompt = if words.choices.is_empty() && step.explanation.trim().is_empty() {
        words.says = text(&step.note);
        Prompt::Read
    } else {
        words.asks = text(&step.note);
        Prompt::Authored { correct: step.options().position(|(index, _)| Some(index) == step.right) }
    };
    Some(Step { run: step.link.clone(), position: step.run().ok()?.position, words, prompt, ..Step::default() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::{Guess, unit};

    #[test]
    fn a_translation_replaces_all_text_and_keeps_the_answers_and_the_attempt() {
        let files = [
            include_str!("../../../locales/en/first-lesson.json"),
            include_str!("../../../locales/zh/first-lesson.json"),
        ];
        let [english, chinese] = files.map(|text| unit::first(text).unwrap());
        let play = |unit: &Unit| {
            let mut course = Course::of_unit(unit.clone(), LessonStart::default()).unwrap();
            course.guess(Guess::ShowMe);
            while course.go_on() {}
            course.attempt_mut().unwrap().retry();
            course
        };
        assert_ne!(english.corrections, chinese.corrections);
        let mut course = play(&english);
        course.translate_unit(&chinese);
        assert_eq!(course, play(&chinese));
    }
}
