//! The card beside the cluster during a lesson, as plain data that is ready to be drawn.

use crate::app::common::model::next_step::NextStep;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::paging::Paging;
use crate::lesson::Successor;
use crate::text::Sentence;

/// Everything that is shown of the current chapter. Fields that are empty or `None` are not drawn.
#[derive(Debug, Default)]
pub struct Card {
    pub title: String,
    /// The lesson's number in the recommended order of lessons.
    pub lesson_number: Option<usize>,
    /// The current chapter, from 0, and the number of chapters.
    pub progress: Option<(usize, usize)>,
    /// The name of each part of the progress bar, and how to open it. Empty if the bar cannot be selected.
    pub progress_segments: Vec<(String, Effect)>,
    pub is_walkthrough: bool,
    /// Text that always stays visible, such as the instructions that the sender of a link has added to its task.
    pub note: Option<String>,
    /// The opening text of a task, once a hint or a result has taken its place.
    pub premise: Option<String>,
    pub headline: String,
    pub text: Sentence,
    /// Replaces `text` in a chapter that is told one sentence, or [beat](crate::lesson::beat::Beat), at a time.
    pub beat: Option<BeatText>,
    /// Set if the headline and the text respond to an answer.
    pub verdict: Option<Verdict>,
    /// The question, once it has been answered or skipped.
    pub answered_question: Option<String>,
    /// Why the given answer is wrong.
    pub correction: Option<String>,
    /// A headline that states the correct answer. It is used when presentation mode hides `text`.
    pub short_answer: Option<String>,
    /// Whether the text is a hint or the result of an attempt, and so cannot be hidden.
    pub needs_text: bool,
    /// Whether the prose is hidden; `None` outside presentation mode.
    pub is_prose_hidden: Option<bool>,
    /// The rule of the protocol that the chapter concludes with: the text after "Rule:", which gets its own box.
    pub rule: Option<Sentence>,
    /// What the lesson simplifies. It is drawn only under a rule.
    pub footnote: Option<String>,
    /// The question, while it can be answered.
    pub question: Option<String>,
    /// What has happened before a shared question.
    pub recap: Vec<String>,
    /// Tells the student what to select in the picture, if a selection answers the question.
    pub instruction: Option<String>,
    pub choices: Vec<Choice>,
    /// The choices in their correct order, once a question that asks for it is closed.
    pub correct_order: Vec<String>,
    /// Whether the choices are sentences, which need a row each.
    pub has_long_choices: bool,
    /// The settings among which a [challenge](crate::lesson::challenge::Challenge) lets the student choose: the label,
    /// whether it is selected, and how to select it.
    pub setting_choices: Vec<(String, bool, Effect)>,
    /// The time and the actions that remain in an open challenge.
    pub limits_text: Option<String>,
    /// The name and the URL of the real bug report or incident that the lesson retells.
    pub source_link: Option<(String, String)>,
    /// The lesson that has replaced this one in the list.
    pub successor: Option<Successor>,
    /// The link to a run in which the rule is disabled.
    pub counterexample_link: Option<&'static str>,
    /// The next step after a finished lesson.
    pub next_lesson: Option<NextStep>,
    /// Whether the card also links to the election by hand.
    pub offers_election: bool,
    /// The id of the lesson, whose challenge may belong to an assignment.
    pub lesson_id: Option<String>,
    /// Whether the lesson's graded challenge is over, so that the primary button can return to the assignment.
    pub has_ended_challenge: bool,
    /// Says that the chapters before this one were skipped.
    pub skipped_note: Option<String>,
    /// Includes those that the bottom bar shows, until [`Card::take_bar_buttons`] has removed them.
    pub buttons: Vec<Button>,
    /// The focus never passes between buttons with different keys, so a repeated Enter cannot reveal an answer.
    pub button_group_key: &'static str,
}

/// The current sentence, split around the phrase that is highlighted together with a part of the picture.
#[derive(Debug, Default)]
pub struct BeatText {
    /// The sentences of the earlier beats.
    pub earlier_sentences: Vec<String>,
    pub text_before: Sentence,
    pub highlighted_phrase: String,
    pub text_after: Sentence,
}

impl BeatText {
    /// The gap before a sentence, while the run hurries to what it describes.
    pub fn gap_after(earlier_sentences: Vec<String>) -> Self {
        Self { earlier_sentences, ..Self::default() }
    }
}

impl Card {
    /// The card in presentation mode. Without its prose, it keeps the question, the answer and the buttons.
    #[must_use]
    pub fn for_presentation(mut self, hides_prose: bool) -> Self {
        self.is_prose_hidden = Some(hides_prose);
        if hides_prose {
            (self.rule, self.correction, self.premise, self.beat) = (None, None, None, None);
            self.headline = self.short_answer.take().unwrap_or(self.headline);
            if !self.needs_text {
                self.text = Sentence::default();
            }
        }
        self
    }

    /// Removes the buttons that belong in the bottom bar; `None` for a card that is not one of a series. The buttons
    /// that play and skip the sentences go there too, unless the bar `has_transport`, the run's own playback buttons.
    pub fn take_bar_buttons(&mut self, has_transport: bool) -> Option<BarButtons> {
        self.progress?;
        let mut bar = BarButtons::default();
        for button in std::mem::take(&mut self.buttons) {
            match button.style {
                ButtonStyle::Back => bar.paging.back = Some(button.effect),
                ButtonStyle::Forward | ButtonStyle::Pass => {
                    bar.paging.is_forward_primary = button.style == ButtonStyle::Forward;
                    (bar.paging.forward, bar.paging.forward_text) = (Some(button.effect), button.text);
                }
                ButtonStyle::Playback | ButtonStyle::Skip if !has_transport => bar.playback.push(button),
                _ => self.buttons.push(button),
            }
        }
        Some(bar)
    }
}

/// A chapter's part of the bottom bar.
#[derive(Debug, Default)]
pub struct BarButtons {
    pub paging: Paging,
    pub playback: Vec<Button>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Correct,
    Incorrect,
    /// The question was skipped or has no correct answer, or the task is still open.
    Neutral,
}

/// One answer of a multiple-choice question.
#[derive(Debug)]
pub struct Choice {
    pub text: String,
    pub is_selected: bool,
    /// False until the answer is revealed.
    pub is_correct: bool,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonStyle {
    Primary,
    Secondary,
    /// *Back* in the bottom bar.
    Back,
    /// The forward button of the bottom bar. See [`Paging`] for what it must not do.
    Forward,
    /// The same button where it passes over something, such as an optional task, and so is not the main action.
    Pass,
    /// Plays or pauses.
    Playback,
    /// Skips the remaining sentences. Only a screen reader and the tooltip have its whole text.
    Skip,
}

#[derive(Debug)]
pub struct Button {
    pub style: ButtonStyle,
    pub text: String,
    pub effect: Effect,
}

impl Button {
    pub const fn new(style: ButtonStyle, text: String, effect: Effect) -> Self {
        Self { style, text, effect }
    }
}
