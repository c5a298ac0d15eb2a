//! Adapts a chapter's [card](crate::app::stage::chapter::model::content::Card) while its text appears one sentence at a
//! time. Each sentence belongs to a [beat](crate::lesson::beat::Beat), and is shown below the earlier ones once the run
//! has reached what it describes. A chapter has two such [`Passage`]s: its opening, and the answer to its
//! question.

use super::content::{BeatText, Button, ButtonStyle, Card};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::passage::Passage;
use crate::label;
use crate::lesson::Course;
use crate::report::wording::language;
use crate::session::Session;
use crate::text::Sentence;

/// The sentences that the run has reached. In the latest one, a phrase is highlighted and new glossary terms are
/// linked.
fn beat_text(passage: Passage<'_>, course: &Course, session: &Session) -> Option<BeatText> {
    let mut earlier_sentences = passage.texts();
    let current_sentence = earlier_sentences.pop()?;
    if !passage.shows_beat_at(session.position()) {
        return Some(BeatText::gap_after(earlier_sentences.into_iter().map(str::to_owned).collect()));
    }
    // The phrases to highlight are in one list, in which those of the answer follow those of the opening.
    let beat_index = passage.index + if passage.is_answer { course.beats().opening.len() } else { 0 };
    let marked_phrase =
        course.beat_wording().marked.get(beat_index).filter(|&phrase| current_sentence.contains(phrase));
    let marked_phrase = marked_phrase.cloned().unwrap_or_default();
    let (before_phrase, after_phrase) = current_sentence.split_once(&marked_phrase)?;
    // `with_arts` links each glossary term that the earlier text has not used yet.
    let earlier_text = [course.said_before(), earlier_sentences.clone()].concat();
    let [before_phrase, after_phrase] =
        [before_phrase, after_phrase].map(|text| language().link_glossary_terms(&earlier_text, text));
    Some(BeatText {
        earlier_sentences: earlier_sentences.into_iter().map(str::to_owned).collect(),
        text_before: before_phrase,
        highlighted_phrase: marked_phrase,
        text_after: after_phrase,
    })
}

/// *Continue*, and *Play* or *Pause*.
pub fn reading_buttons(run: RunContext<'_>) -> Vec<Button> {
    let playback_button = if run.is_playing_beats() {
        Button::new(ButtonStyle::Playback, label!("welcome-pause"), Effect::Playback(PlaybackMsg::PlayPause))
    } else {
        // The protocol view also has the run's own *Play*.
        let text = label!(if run.view_state.is_protocol_view { "lessons-play-explanation" } else { "welcome-play" });
        Button::new(ButtonStyle::Playback, text, Effect::PlayBeats)
    };
    vec![Button::new(ButtonStyle::Forward, label!("page-continue"), Effect::Lesson(LessonMsg::Next)), playback_button]
}

/// Replaces the text of `card` with the sentences of the beats so far. Until the passage has finished, the card also
/// hides the choices and the result, and offers to continue or to skip ahead.
pub fn with_beats(mut card: Card, passage: Passage<'_>, run: RunContext<'_>) -> Card {
    let Some((course, session)) = run.lesson_player.course().zip(run.session) else { return card };
    if passage.is_finished && passage.is_answer {
        return card;
    }
    if !passage.is_finished {
        let skip_label =
            if course.is_open() { label!("lessons-skip-to-question") } else { label!("lessons-skip-to-result") };
        let mut buttons = reading_buttons(run);
        buttons.push(Button::new(ButtonStyle::Skip, skip_label, Effect::SkipBeats));
        card = Card {
            title: card.title,
            lesson_number: card.lesson_number,
            progress: card.progress,
            is_walkthrough: card.is_walkthrough,
            successor: card.successor,
            lesson_id: card.lesson_id,
            skipped_note: card.skipped_note,
            answered_question: passage.is_answer.then(|| course.words().asks.clone()),
            buttons,
            ..Card::default()
        };
    }
    let has_previous = passage.is_answer || passage.index > 0 || course.chapter_index() > 0;
    if has_previous && card.buttons.iter().all(|button| button.style != ButtonStyle::Back) {
        let text = label!("control-back");
        card.buttons.push(Button { style: ButtonStyle::Back, text, effect: Effect::Lesson(LessonMsg::Back) });
    }
    Card { text: Sentence::default(), beat: beat_text(passage, course, session), ..card }
}
