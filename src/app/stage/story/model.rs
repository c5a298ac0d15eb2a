//! Decides what the card shows in the story. It never quotes the narration, which speaks of all of Raft.

use crate::app::stage::chapter::model::content::{Button, Card, Choice, Style, Verdict};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::course::{ChallengeMsg, SchoolMsg};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::lesson::challenge::{Attempt, Outcome};
use crate::lesson::story::Activity;
use crate::lesson::{Course, Guess, Stage, StoryPlace};

fn button(style: Style, text: String, msg: SchoolMsg) -> Button {
    Button { style, text, msg: Effect::Lesson(msg) }
}

fn next() -> Button {
    button(Style::Primary, label!("navigation-next-chapter"), SchoolMsg::Next)
}

fn show_me() -> Button {
    button(Style::Secondary, label!("lessons-just-show-me"), SchoolMsg::Guess(Guess::ShowMe))
}

fn retry(style: Style) -> Button {
    Button { style, text: label!("challenge-retry"), msg: Effect::Challenge(ChallengeMsg::Retry) }
}

pub fn story_card(run: RunContext<'_>) -> Option<Card> {
    let (course, place) = run.school.course().zip(run.story())?;
    let chapter = StoryChapter { course, place };
    let mut card = match (course.attempt(), course.stage()) {
        (Some(attempt), Stage::Told) => chapter.attack(attempt, run.to_undo().is_some()),
        (None, Stage::Told) => chapter.opening(),
        (_, Stage::Shown(guess)) if !run.time.is_going() => chapter.result(guess),
        (_, Stage::Guessed(_) | Stage::Shown(_)) => chapter.playback(run.time.is_going()),
    };
    if course.place().0 > 0 {
        card.buttons.push(button(Style::Back, label!("navigation-previous"), SchoolMsg::Back));
    }
    let (text, is_walkthrough) = (&place.story.text, course.walkthrough().is_some());
    let progress = if is_walkthrough { course.place() } else { (place.chapter.part, text.parts.len()) };
    Some(Card { title: text.title.clone(), progress: Some(progress), is_walkthrough, ..card })
}

struct StoryChapter<'a> {
    course: &'a Course,
    place: StoryPlace<'a>,
}

impl StoryChapter<'_> {
    fn heading(&self) -> String {
        self.place.text.title.as_ref().unwrap_or(&self.place.story.text.parts[self.place.chapter.part]).clone()
    }

    fn opening(&self) -> Card {
        let StoryPlace { story, index, chapter, text, .. } = self.place;
        let skip = |style, text, count| Button { style, text, msg: Effect::SkipChapters(count) };
        let next_lesson = Some(self.course.next().to_owned()).filter(|it| !it.is_empty() && self.course.is_over());
        let mut buttons = match chapter.activity {
            Activity::Watch => vec![button(Style::Primary, text.button.clone(), SchoolMsg::Guess(Guess::ShowMe))],
            Activity::Rematch(_) | Activity::Explore(_) => {
                vec![skip(Style::Primary, label!("navigation-next-chapter"), 1)]
            }
            Activity::Summary => next_lesson.is_none().then(next).into_iter().collect(),
            _ => vec![show_me()],
        };
        if chapter.is_optional && self.course.is_lesson() {
            buttons.push(skip(Style::Secondary, label!("story-skip-part"), story.start_of(chapter.part + 1) - index));
        }
        let choice = |(index, text): (usize, &String)| Choice {
            text: text.clone(),
            is_selected: false,
            is_correct: false,
            msg: Effect::Lesson(SchoolMsg::Guess(Guess::Choice(index))),
        };
        Card {
            headline: if text.asks.is_empty() { self.heading() } else { String::new() },
            text: text.says.clone().into(),
            question: Some(text.asks.clone()).filter(|it| !it.is_empty()),
            choices: self.course.words().choices.iter().enumerate().map(choice).collect(),
            next_lesson,
            buttons,
            ..Card::default()
        }
    }

    fn attack(&self, attempt: &Attempt, has_acted: bool) -> Card {
        let (mut card, text) = (self.opening(), self.place.text);
        if let Some(outcome) = attempt.failure() {
            let own = if let Outcome::Failed(index) = outcome {
                text.failures.get(index).or(text.failures.last())
            } else {
                None
            };
            card.buttons.insert(0, retry(Style::Primary));
            let text = own.cloned().unwrap_or_else(|| label!("challenge-out-of-time")).into();
            return Card { verdict: Some(Verdict::Incorrect), text, needs_text: true, ..card };
        }
        card.instruction = attempt.hint.checked_sub(1).and_then(|index| text.hints.get(index)).cloned();
        let id = match attempt.hint {
            0 => "challenge-hint",
            shown if shown < text.hints.len() => "challenge-next-hint",
            _ => "challenge-hide-hint",
        };
        if !text.hints.is_empty() {
            card.buttons.insert(
                0,
                Button { style: Style::Secondary, text: label!(id), msg: Effect::Challenge(ChallengeMsg::Hint) },
            );
        }
        card.buttons.extend(has_acted.then(|| retry(Style::Secondary)));
        card
    }

    /// Before and while a run plays. The text stays, because it says what to watch for.
    fn playback(&self, is_playing: bool) -> Card {
        let StoryPlace { text, trial, .. } = self.place;
        let (headline, says) = match trial.map(|index| &text.trials[index]) {
            Some(trial) => (trial.choice.clone(), &trial.says),
            None if text.asks.is_empty() => (self.heading(), &text.says),
            None => (text.asks.clone(), &text.says),
        };
        let forward = match (is_playing, trial) {
            (true, _) => button(Style::Secondary, label!("lessons-skip-to-result"), SchoolMsg::Next),
            (false, Some(_)) => button(Style::Primary, label!("story-run-attack"), SchoolMsg::Next),
            (false, None) => button(Style::Primary, label!("lessons-see-what-happens"), SchoolMsg::Next),
        };
        Card { headline, text: says.clone().into(), buttons: vec![forward], ..Card::default() }
    }

    fn result(&self, guess: Guess) -> Card {
        let StoryPlace { chapter, text, trial, is_complete, .. } = self.place;
        let again = |id| button(Style::Primary, label!(id), SchoolMsg::Back);
        let (verdict, headline, buttons) = match chapter.activity {
            Activity::Attack(_) if guess == Guess::Did => {
                (Verdict::Correct, label!("lessons-you-did-it"), vec![next(), retry(Style::Secondary)])
            }
            Activity::Attack(_) => {
                (Verdict::Neutral, label!("lessons-one-solution"), vec![next(), retry(Style::Secondary)])
            }
            Activity::Repair(_) if is_complete => (Verdict::Correct, label!("story-holds"), vec![next()]),
            Activity::Repair(_) => (Verdict::Incorrect, label!("story-fails"), vec![again("story-another-repair")]),
            Activity::Rematch(_) => (
                Verdict::Correct,
                label!("story-raft-holds"),
                vec![again("story-another-attack"), Button { style: Style::Secondary, ..next() }],
            ),
            Activity::Compare(_) if self.course.outcome().1 => {
                (Verdict::Correct, label!("lessons-correct"), vec![next()])
            }
            Activity::Compare(_) => (Verdict::Neutral, text.asks.clone(), vec![next()]),
            Activity::Watch | Activity::Explore(_) | Activity::Summary => {
                (Verdict::Neutral, self.heading(), vec![next()])
            }
        };
        let trial = trial.map(|index| &text.trials[index]);
        Card {
            verdict: Some(verdict).filter(|_| chapter.activity != Activity::Watch),
            asked: trial.map(|it| it.choice.clone()),
            headline,
            text: trial.map_or(&text.then, |it| &it.then).clone().into(),
            rule: text.rule.as_ref().filter(|_| is_complete).map(|rule| format!(" {rule}").into()),
            buttons,
            ..Card::default()
        }
    }
}
