//! Builds the [card](crate::app::stage::chapter::model::content::Card) with the text and the buttons of the
//! [story](crate::app::stage::story), *Invent Raft*. It never quotes the usual narration, which uses concepts that the
//! student has yet to meet.
//!
//! A chapter opens one sentence, or [beat](crate::lesson::beat::Beat), at a time. Its [`Activity`] follows: for
//! example, the student attacks the protocol so far with faults, or chooses a repair and watches the run that tests it
//! (its trial). The result comes last.

use super::rules::invented_rules;
use crate::app::common::model::next_step::NextStep;
use crate::app::stage::chapter::model::beats::reading_buttons;
use crate::app::stage::chapter::model::content::{BeatText, Button, ButtonStyle, Card, Choice, Verdict};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::app::stage::run::model::passage::Passage;
use crate::label;
use crate::lesson::challenge::{Attempt, Outcome, Tool};
use crate::lesson::story::{Activity, Vocabulary};
use crate::lesson::{Course, Stage, StoryPlace, StudentResponse};

fn button(style: ButtonStyle, label_id: &str, effect: Effect) -> Button {
    Button { style, text: label!(label_id), effect }
}

fn continue_button() -> Button {
    button(ButtonStyle::Forward, "page-continue", Effect::Lesson(LessonMsg::Next))
}

fn retry_button(style: ButtonStyle) -> Button {
    button(style, "challenge-retry", Effect::Challenge(ChallengeMsg::Retry))
}

fn solution_button() -> Button {
    button(ButtonStyle::Secondary, "story-show-solution", Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)))
}

/// A sentence without the asterisks around its highlighted phrase.
fn without_highlight(sentence: &str) -> String {
    sentence.replace('*', "")
}

/// Splits a sentence around the phrase between asterisks, which is highlighted. `earlier` is shown above it.
fn beat_text(sentence: &str, earlier: Option<&String>) -> BeatText {
    let mut pieces = sentence.splitn(3, '*').map(str::to_owned);
    let [before, marked, after] = [(); 3].map(|()| pieces.next().unwrap_or_default());
    let earlier = earlier.into_iter().map(|sentence| without_highlight(sentence)).collect();
    BeatText {
        earlier_sentences: earlier,
        text_before: before.into(),
        highlighted_phrase: marked,
        text_after: after.into(),
    }
}

/// The card for the current phase of the chapter; `None` outside the story.
pub fn story_card(run: RunContext<'_>) -> Option<Card> {
    let (course, story_place) = run.lesson_player.course().zip(run.story())?;
    let (chapter, passage) = (StoryChapter { run, course, story_place }, run.lesson_player.unfinished_passage());
    // A passage is a series of beats: the opening or the answer. In the stage `Shown`, the answer has been revealed.
    let mut card = match (passage, course.stage(), run.challenge_attempt()) {
        (Some(passage), ..) => chapter.beat_card(passage),
        (None, Stage::Shown(response), _) => chapter.result_card(response),
        (None, _, Some(attempt)) => chapter.task_card(attempt),
        (None, ..) => chapter.question_card(),
    };
    let chapter_index = course.chapter_index();
    let is_first_sentence = chapter_index == 0 && run.lesson_player.passage().is_some_and(|passage| passage.index == 0);
    if !is_first_sentence {
        card.buttons.push(button(ButtonStyle::Back, "control-back", Effect::Lesson(LessonMsg::Back)));
    }
    // A walkthrough can end with any chapter of the story. Going on then leaves it, which the bottom bar never does.
    let (step_index, step_count) = course.place();
    let is_last_step = step_index + 1 == step_count;
    if is_last_step && passage.is_none() && !course.waits_for_class() && run.result_position().is_none() {
        for button in &mut card.buttons {
            if matches!(button.style, ButtonStyle::Forward | ButtonStyle::Pass) {
                (button.style, button.text) = (ButtonStyle::Secondary, label!("lessons-explore"));
            }
        }
    }
    let (story, is_walkthrough) = (story_place.story, course.walkthrough().is_some());
    // The card links to the parts of the story, unless the story is included in a walkthrough, which has its own steps.
    let part_link = |(index, name)| (format!("{}. {name}", index + 1), Effect::GoToChapter(story.start_of(index)));
    let part_links = story.text.parts.iter().enumerate().filter(|_| !is_walkthrough).map(part_link).collect();
    let progress = Some(if is_walkthrough { course.place() } else { course.section() });
    Some(Card { title: story.text.title.clone(), progress, progress_segments: part_links, is_walkthrough, ..card })
}

/// The current chapter. In its text, `says` is the opening, `asks` the question, and `shows` the answer. A *retest* is
/// the optional task of attacking the repaired protocol, and a *rematch* runs the earlier attacks against Raft.
struct StoryChapter<'a> {
    run: RunContext<'a>,
    course: &'a Course,
    story_place: StoryPlace<'a>,
}

impl StoryChapter<'_> {
    /// The chosen option, or else the chapter's title. A scripted attack is headed as an example, so that the student
    /// never takes it for their own.
    fn heading(&self) -> String {
        let StoryPlace { story, chapter, text, trial_index: trial, .. } = self.story_place;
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
        let text = self.story_place.text;
        self.story_place.trial_index.map_or(&text.shows, |index| &text.trials[index].shows)
    }

    /// The last sentence of the opening, which stays above the question, except when the student retests a repair.
    fn last_opening_sentence(&self) -> Option<BeatText> {
        let StoryPlace { text, is_retest, .. } = self.story_place;
        if is_retest {
            None
        } else {
            Some(beat_text(text.says.last()?, /* earlier */ None))
        }
    }

    fn play_pause_button(&self) -> Button {
        let label_id = if self.run.playback.is_active() { "welcome-pause" } else { "welcome-play" };
        button(ButtonStyle::Playback, label_id, Effect::Playback(PlaybackMsg::PlayPause))
    }

    /// The card while the opening or the answer is being told.
    fn beat_card(&self, passage: Passage<'_>) -> Card {
        let sentences = if passage.is_answer { self.answer_sentences() } else { &self.story_place.text.says };
        // The previous sentence usually stays above the current one. It is left out if a new rule needs that space, and
        // in the tour, which shows one thing at a time.
        let has_new_rule = invented_rules(self.run, self.story_place).iter().any(|rule| rule.is_new);
        let shows_previous = !has_new_rule && !self.story_place.story.is_tour();
        let previous_sentence = if shows_previous { sentences.iter().take(passage.index).next_back() } else { None };
        let is_shown = self.run.session.is_some_and(|session| passage.shows_beat_at(session.position()));
        let beat = match sentences.get(passage.index) {
            Some(sentence) if is_shown => beat_text(sentence, previous_sentence),
            _ => BeatText::gap_after(Vec::from_iter(previous_sentence.map(|sentence| without_highlight(sentence)))),
        };
        Card { headline: self.heading(), beat: Some(beat), buttons: reading_buttons(self.run), ..Card::default() }
    }

    /// The end of the opening, with its question if it has one.
    fn question_card(&self) -> Card {
        let (StoryPlace { story, chapter, text, .. }, course) = (self.story_place, self.course);
        let next_lesson = NextStep::after(course).filter(|_| course.is_over());
        let chapter_index = course.chapter_index();
        let forward_button = match chapter.activity {
            _ if course.waits_for_class() => {
                Some(Button { text: label!("lessons-show-the-answer"), ..continue_button() })
            }
            Activity::Rematch(_) => {
                Some(Button { effect: Effect::GoToChapter(chapter_index + 1), ..continue_button() })
            }
            _ if story.is_tour() && next_lesson.is_some() => Some(Button {
                style: ButtonStyle::Secondary,
                text: label!("page-open-in-sandbox"),
                ..continue_button()
            }),
            _ => (!course.is_open() && next_lesson.is_none()).then(continue_button),
        };
        let choice = |(response, text): (StudentResponse, &String)| Choice {
            text: text.clone(),
            is_selected: course.stage() == Stage::Guessed(response),
            is_correct: false,
            effect: Effect::Lesson(LessonMsg::Guess(response)),
        };
        let is_repair = matches!(chapter.activity, Activity::Repair { .. });
        Card {
            headline: if text.asks.is_empty() || is_repair { self.heading() } else { String::new() },
            beat: self.last_opening_sentence(),
            question: Some(text.asks.clone()).filter(|question| !question.is_empty()),
            instruction: is_repair.then(|| label!("story-prepared-attack")),
            choices: (0..).map(StudentResponse::Choice).zip(&course.words().choices).map(choice).collect(),
            offers_election: story.is_tour() && next_lesson.is_some(),
            next_lesson,
            buttons: if self.run.is_reading() { reading_buttons(self.run) } else { Vec::from_iter(forward_button) },
            ..Card::default()
        }
    }

    /// The card while the student acts on the cluster, or after that attempt has failed.
    fn task_card(&self, attempt: &Attempt) -> Card {
        let (StoryPlace { text, clip, is_retest, .. }, is_open_ended) = (self.story_place, self.course.is_open_ended());
        let card =
            Card { question: Some(self.course.words().asks.clone()), button_group_key: "task", ..Card::default() };
        let forward_button =
            if is_open_ended { Button { style: ButtonStyle::Pass, ..continue_button() } } else { solution_button() };
        if let Some(outcome) = attempt.failure() {
            let failure_reasons = if is_retest { &text.retest.failures } else { &text.failures };
            let reason = if let Outcome::Failed(index) = outcome {
                failure_reasons.get(index).or(failure_reasons.last())
            } else {
                None
            };
            let text = reason.cloned().unwrap_or_else(|| label!("challenge-out-of-time")).into();
            let buttons = vec![retry_button(ButtonStyle::Primary), forward_button];
            return Card {
                verdict: Some(Verdict::Incorrect),
                text,
                needs_text: true,
                buttons,
                button_group_key: "",
                ..card
            };
        }
        // `attempt.hint` counts the hints shown so far. After the last one, the button offers the solution.
        let help_button = match attempt.hint_number {
            shown_hint_count if is_open_ended || shown_hint_count == text.hints.len() => forward_button,
            0 => button(ButtonStyle::Secondary, "challenge-hint", Effect::Challenge(ChallengeMsg::Hint)),
            _ => button(ButtonStyle::Secondary, "challenge-next-hint", Effect::Challenge(ChallengeMsg::Hint)),
        };
        let has_begun = self.run.session.is_some_and(|session| attempt.challenge.has_begun(session));
        if has_begun && !is_open_ended && self.run.awaits_result() {
            let buttons = vec![continue_button(), self.play_pause_button()];
            let instruction = Some(label!("lessons-watch"));
            return Card {
                beat: self.last_opening_sentence(),
                instruction,
                buttons,
                button_group_key: "result",
                ..card
            };
        }
        let hint = attempt.hint_number.checked_sub(1).and_then(|index| text.hints.get(index)).cloned();
        let instruction = if clip.vocabulary < Vocabulary::Roles {
            label!("story-select-server")
        } else if attempt.challenge.tools.contains(&Tool::Write) {
            label!("story-select-node-or-bidder")
        } else {
            label!("story-select-node")
        };
        let mut buttons = vec![help_button];
        if has_begun {
            buttons.extend([retry_button(ButtonStyle::Secondary), self.play_pause_button()]);
        }
        let beat = if hint.is_some() { None } else { self.last_opening_sentence() };
        Card { beat, instruction: Some(hint.unwrap_or(instruction)), buttons, ..card }
    }

    /// The card with the verdict on the student's attack or choice.
    fn result_card(&self, response: StudentResponse) -> Card {
        let StoryPlace { chapter, text, trial_index: trial, is_retest, is_complete, .. } = self.story_place;
        let (_, is_correct) = self.course.outcome();
        let choose_again_button = |label_id| button(ButtonStyle::Primary, label_id, Effect::Lesson(LessonMsg::Back));
        let continue_or_retry = || vec![continue_button(), retry_button(ButtonStyle::Secondary)];
        let (verdict, headline, buttons) = match chapter.activity {
            _ if is_retest => (Verdict::Neutral, label!("story-stopped"), continue_or_retry()),
            // The student's own attack has succeeded. In the next arm, they have asked for the solution instead.
            Activity::Attack { .. } if response == StudentResponse::Did => {
                (Verdict::Correct, label!("story-broken"), continue_or_retry())
            }
            Activity::Attack { .. } => {
                let try_yourself_button =
                    Button { text: label!("story-try-yourself"), ..retry_button(ButtonStyle::Secondary) };
                (Verdict::Neutral, self.heading(), vec![continue_button(), try_yourself_button])
            }
            Activity::Repair { .. } if is_complete => {
                let retest_button = button(ButtonStyle::Secondary, "story-retest", Effect::StartFollowUp);
                (Verdict::Correct, label!("story-holds"), vec![continue_button(), retest_button])
            }
            Activity::Repair { .. } => {
                (Verdict::Incorrect, label!("story-fails"), vec![choose_again_button("story-another-repair")])
            }
            Activity::Rematch(_) => {
                let buttons = vec![
                    choose_again_button("story-another-attack"),
                    Button { style: ButtonStyle::Pass, ..continue_button() },
                ];
                (Verdict::Correct, label!("story-raft-holds"), buttons)
            }
            Activity::Compare(_) if is_correct => {
                (Verdict::Correct, label!("lessons-correct"), vec![continue_button()])
            }
            Activity::Compare(_) => (Verdict::Neutral, text.asks.clone(), vec![continue_button()]),
            Activity::Watch | Activity::Explore(_) | Activity::Summary => {
                (Verdict::Neutral, self.heading(), vec![continue_button()])
            }
        };
        let sentence = if is_retest { Some(&text.retest.then) } else { self.answer_sentences().last() };
        Card {
            verdict: Some(verdict),
            answered_question: trial.map(|index| text.trials[index].choice.clone()),
            headline,
            text: sentence.map(|sentence| without_highlight(sentence)).unwrap_or_default().into(),
            buttons,
            ..Card::default()
        }
    }
}
