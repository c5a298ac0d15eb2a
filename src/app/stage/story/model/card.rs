//! Builds the [card](crate::app::stage::chapter::model::content::Card) with the text and the buttons of the
//! [story](crate::app::stage::story), *Invent Raft*. It never quotes the usual narration, which uses concepts that the
//! student has yet to meet.
//!
//! A chapter opens one sentence, or [beat](crate::lesson::beat::Beat), at a time. Its [`Activity`] follows: for
//! example, the student attacks the protocol so far with faults, or chooses a repair and watches the run that tests it
//! (its trial). The result comes last.

use super::rules::invented_rules;
use crate::app::common::model::path::NextStep;
use crate::app::stage::chapter::model::content::{BeatText, Button, Card, Choice, Style, Verdict};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::course::{ChallengeMsg, LessonMsg};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::passage::Passage;
use crate::label;
use crate::lesson::challenge::{Attempt, Outcome, Tool};
use crate::lesson::story::{Activity, Vocabulary};
use crate::lesson::{Course, Stage, StoryPlace, StudentResponse};

fn button(style: Style, id: &str, msg: Effect) -> Button {
    Button { style, text: label!(id), msg }
}

fn next() -> Button {
    button(Style::Primary, "page-continue", Effect::Lesson(LessonMsg::Next))
}

fn retry(style: Style) -> Button {
    button(style, "challenge-retry", Effect::Challenge(ChallengeMsg::Retry))
}

fn show_solution() -> Button {
    button(Style::Secondary, "story-show-solution", Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)))
}

/// A sentence without the asterisks around its highlighted phrase.
fn unmarked(sentence: &str) -> String {
    sentence.replace('*', "")
}

/// Splits a sentence around the phrase between asterisks, which is highlighted. `earlier` is shown above it.
fn beat_text(sentence: &str, earlier: Option<&String>) -> BeatText {
    let mut pieces = sentence.splitn(3, '*').map(str::to_owned);
    let [before, marked, after] = [(); 3].map(|()| pieces.next().unwrap_or_default());
    let earlier = earlier.into_iter().map(|sentence| unmarked(sentence)).collect();
    BeatText { earlier, before: before.into(), marked, after: after.into() }
}

/// The card for the current phase of the chapter; `None` outside the story.
pub fn story_card(run: RunContext<'_>) -> Option<Card> {
    let (course, place) = run.school.course().zip(run.story())?;
    let (chapter, passage) = (StoryChapter { run, course, place }, run.school.unfinished_passage());
    let mut card = match (passage, course.stage(), run.attempt()) {
        (Some(passage), ..) => chapter.beat(passage),
        (None, Stage::Shown(guess), _) => chapter.result(guess),
        (None, _, Some(attempt)) => chapter.task(attempt),
        (None, ..) => chapter.prompt(),
    };
    let chapter_index = course.chapter_index();
    let is_first = chapter_index == 0 && run.school.passage().is_some_and(|passage| passage.index == 0);
    if !is_first && card.buttons.iter().all(|button| !matches!(button.msg, Effect::Lesson(LessonMsg::Back))) {
        card.buttons.push(button(Style::Back, "navigation-previous", Effect::Lesson(LessonMsg::Back)));
    }
    let (story, is_walkthrough) = (place.story, course.walkthrough().is_some());
    let part = |(index, name)| (format!("{}. {name}", index + 1), Effect::GoToChapter(story.start_of(index)));
    let parts = story.text.parts.iter().enumerate().filter(|_| !is_walkthrough).map(part).collect();
    let progress = Some(if is_walkthrough { course.place() } else { course.section() });
    Some(Card { title: story.text.title.clone(), progress, parts, is_walkthrough, ..card })
}

struct StoryChapter<'a> {
    run: RunContext<'a>,
    course: &'a Course,
    place: StoryPlace<'a>,
}

impl StoryChapter<'_> {
    /// The chosen option, or else the chapter's title. A scripted attack is headed as an example, so that the student
    /// never takes it for their own.
    fn heading(&self) -> String {
        let StoryPlace { story, chapter, text, trial, .. } = self.place;
        match (trial, &chapter.activity, self.course.stage()) {
            (Some(index), ..) => text.trials[index].choice.clone(),
            (None, Activity::Repair { .. }, _)
            | (None, Activity::Attack { .. }, Stage::Guessed(_) | Stage::Shown(_)) => {
                label!("story-example")
            }
            _ => text.title.as_ref().unwrap_or(&story.text.parts[chapter.part]).clone(),
        }
    }

    /// The sentences that narrate the chosen option's run, or else the chapter's answer.
    fn answer_sentences(&self) -> &[String] {
        let text = self.place.text;
        self.place.trial.map_or(&text.shows, |index| &text.trials[index].shows)
    }

    /// The last sentence of the opening, which stays above the question, except when the student retests a repair.
    fn last_of_opening(&self) -> Option<BeatText> {
        self.place.text.says.last().filter(|_| !self.place.is_retest).map(|sentence| beat_text(sentence, None))
    }

    fn play_pause(&self) -> Button {
        let id = if self.run.time.is_going() { "welcome-pause" } else { "welcome-play" };
        button(Style::Playback, id, Effect::Time(TimeMsg::PlayPause))
    }

    /// Whether this is the tour, a short story that plays by itself, and can be paused. With reduced motion, the tour
    /// waits at every beat, so there is nothing to pause.
    fn is_pausable_tour(&self) -> bool {
        self.place.story.is_tour() && !self.run.look.has_reduced_motion
    }

    /// The card while the opening or the answer is being told.
    fn beat(&self, passage: Passage<'_>) -> Card {
        let sentences = if passage.is_answer { self.answer_sentences() } else { &self.place.text.says };
        // A new rule takes the share of the screen that the previous sentence has otherwise.
        let has_new_rule = invented_rules(self.run, self.place).iter().any(|rule| rule.is_new);
        let text = |told: Passage<'_>| {
            let earlier = told.index.checked_sub(1).filter(|_| !has_new_rule).and_then(|index| sentences.get(index));
            let sentence = sentences.get(told.index)?;
            // On the way to the next beat, the picture no longer matches the sentence, so no phrase is highlighted.
            Some(beat_text(&if told.index == passage.index { sentence.clone() } else { unmarked(sentence) }, earlier))
        };
        let has_play_pause = self.run.time.is_going() || self.is_pausable_tour();
        let told = self.run.session.and_then(|session| passage.told_at(session.position()));
        Card {
            headline: self.heading(),
            beat: told.map_or_else(|| Some(BeatText::invitation()), text),
            buttons: [next()].into_iter().chain(has_play_pause.then(|| self.play_pause())).collect(),
            ..Card::default()
        }
    }

    /// The end of the opening, with its question if it has one.
    fn prompt(&self) -> Card {
        let (StoryPlace { story, chapter, text, .. }, course) = (self.place, self.course);
        let next_lesson = NextStep::after(course).filter(|_| course.is_over());
        let chapter_index = course.chapter_index();
        let forward = match chapter.activity {
            _ if course.waits_for_class() => Some(Button { text: label!("lessons-show-the-answer"), ..next() }),
            Activity::Rematch(_) => Some(Button { msg: Effect::GoToChapter(chapter_index + 1), ..next() }),
            _ if story.is_tour() && next_lesson.is_some() => {
                Some(Button { style: Style::Secondary, text: label!("tour-sandbox"), ..next() })
            }
            _ => (!course.is_open() && next_lesson.is_none()).then(next),
        };
        let play = (self.is_pausable_tour() && course.auto_advances()).then(|| self.play_pause());
        let choice = |(guess, text): (StudentResponse, &String)| Choice {
            text: text.clone(),
            is_selected: course.stage() == Stage::Guessed(guess),
            is_correct: false,
            msg: Effect::Lesson(LessonMsg::Guess(guess)),
        };
        let is_repair = matches!(chapter.activity, Activity::Repair { .. });
        Card {
            headline: if text.asks.is_empty() || is_repair { self.heading() } else { String::new() },
            beat: self.last_of_opening(),
            question: Some(text.asks.clone()).filter(|it| !it.is_empty()),
            instruction: is_repair.then(|| label!("story-prepared-attack")),
            choices: (0..).map(StudentResponse::Choice).zip(&course.words().choices).map(choice).collect(),
            next_lesson,
            buttons: forward.into_iter().chain(play).collect(),
            ..Card::default()
        }
    }

    /// The card while the student acts on the cluster, or after that attempt has failed.
    fn task(&self, attempt: &Attempt) -> Card {
        let (StoryPlace { text, clip, is_retest, .. }, is_open_ended) = (self.place, self.course.is_open_ended());
        let card = Card { question: Some(self.course.words().asks.clone()), button_set: "task", ..Card::default() };
        let forward = if is_open_ended { Button { style: Style::Secondary, ..next() } } else { show_solution() };
        if let Some(outcome) = attempt.failure() {
            let reasons = if is_retest { &text.retest.failures } else { &text.failures };
            let reason =
                if let Outcome::Failed(index) = outcome { reasons.get(index).or(reasons.last()) } else { None };
            let text = reason.cloned().unwrap_or_else(|| label!("challenge-out-of-time")).into();
            let buttons = vec![retry(Style::Primary), forward];
            return Card { verdict: Some(Verdict::Incorrect), text, needs_text: true, buttons, button_set: "", ..card };
        }
        let help = match attempt.hint {
            shown if is_open_ended || shown == text.hints.len() => forward,
            0 => button(Style::Secondary, "challenge-hint", Effect::Challenge(ChallengeMsg::Hint)),
            _ => button(Style::Secondary, "challenge-next-hint", Effect::Challenge(ChallengeMsg::Hint)),
        };
        let has_begun = self.run.session.is_some_and(|session| attempt.challenge.has_begun(session));
        let hint = attempt.hint.checked_sub(1).and_then(|index| text.hints.get(index)).cloned();
        let gesture = match (clip.vocabulary < Vocabulary::Roles, attempt.challenge.tools.contains(&Tool::Write)) {
            (true, _) => label!("story-select-server"),
            (false, true) => label!("story-select-node-or-bidder"),
            (false, false) => label!("story-select-node"),
        };
        Card {
            beat: self.last_of_opening().filter(|_| hint.is_none()),
            instruction: hint.or(Some(gesture)),
            buttons: [help]
                .into_iter()
                .chain([retry(Style::Secondary), self.play_pause()].into_iter().filter(|_| has_begun))
                .collect(),
            ..card
        }
    }

    /// The card with the verdict on the student's attack or choice.
    fn result(&self, guess: StudentResponse) -> Card {
        let StoryPlace { chapter, text, trial, is_retest, is_complete, .. } = self.place;
        let (_, is_correct) = self.course.outcome();
        let again = |id| button(Style::Primary, id, Effect::Lesson(LessonMsg::Back));
        let (verdict, headline, buttons) = match chapter.activity {
            _ if is_retest => (Verdict::Neutral, label!("story-stopped"), vec![next(), retry(Style::Secondary)]),
            Activity::Attack { .. } if guess == StudentResponse::Did => {
                (Verdict::Correct, label!("story-broken"), vec![next(), retry(Style::Secondary)])
            }
            Activity::Attack { .. } => {
                let attempt = Button { text: label!("story-try-yourself"), ..retry(Style::Secondary) };
                (Verdict::Neutral, self.heading(), vec![next(), attempt])
            }
            Activity::Repair { .. } if is_complete => {
                let retest = button(Style::Secondary, "story-retest", Effect::StartFollowUp);
                (Verdict::Correct, label!("story-holds"), vec![next(), retest])
            }
            Activity::Repair { .. } => (Verdict::Incorrect, label!("story-fails"), vec![again("story-another-repair")]),
            Activity::Rematch(_) => {
                let buttons = vec![again("story-another-attack"), Button { style: Style::Secondary, ..next() }];
                (Verdict::Correct, label!("story-raft-holds"), buttons)
            }
            Activity::Compare(_) if is_correct => (Verdict::Correct, label!("lessons-correct"), vec![next()]),
            Activity::Compare(_) => (Verdict::Neutral, text.asks.clone(), vec![next()]),
            Activity::Watch | Activity::Explore(_) | Activity::Summary => {
                (Verdict::Neutral, self.heading(), vec![next()])
            }
        };
        let sentence = if is_retest { Some(&text.retest.then) } else { self.answer_sentences().last() };
        Card {
            verdict: Some(verdict),
            asked: trial.map(|index| text.trials[index].choice.clone()),
            headline,
            text: sentence.map(|sentence| unmarked(sentence)).unwrap_or_default().into(),
            buttons,
            ..Card::default()
        }
    }
}
