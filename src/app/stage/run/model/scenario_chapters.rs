//! Navigates the chapters of a scenario file. Unlike a lesson's chapters, they are only captions: each is shown from
//! its position in the run until the next one begins.

use super::context::RunContext;
use crate::app::stage::playback::model::player::PlaybackMsg;

impl RunContext<'_> {
    /// The current chapter, from 0, if the run has several. A single chapter is a question that came with a link.
    #[must_use]
    pub fn scenario_chapter_index(&self) -> Option<usize> {
        let session = self.session?;
        let chapters = &session.base().chapters;
        let begun_count = chapters.iter().take_while(|chapter| chapter.position <= session.position()).count();
        (chapters.len() > 1 && self.view_state.live_question.is_none()).then(|| begun_count.saturating_sub(1))
    }

    /// The message that leads to the next or the previous chapter.
    #[must_use]
    pub fn adjacent_chapter_msg(&self, is_next: bool) -> Option<PlaybackMsg> {
        let current_index = self.scenario_chapter_index()?;
        let target_index = if is_next { current_index + 1 } else { current_index.checked_sub(1)? };
        let position = self.session?.base().chapters.get(target_index)?.position;
        Some(if is_next { PlaybackMsg::PlayTo(position) } else { PlaybackMsg::GoToStep(position) })
    }

    /// Whether the page's primary button is another one than *Play*. A lesson, a chapter, a question, and the start and
    /// the ending of a run each have their own.
    #[must_use]
    pub fn has_primary_action(&self) -> bool {
        self.lesson_player.course().is_some()
            || self.adjacent_chapter_msg(/* is_next */ true).is_some()
            || self.is_at_start()
            || self.is_at_question_ending()
            || self.shown_question().is_some()
            || self.can_watch() && !self.view_state.is_protocol_view
    }

    /// Whether a run without chapters is paused at its start, in the simple view.
    #[must_use]
    pub fn is_at_start(&self) -> bool {
        let is_simple_view = !self.view_state.is_protocol_view;
        let is_before_first_event = self.session.is_some_and(|session| session.begun() == 0);
        is_simple_view && is_before_first_event && self.scenario_chapter_index().is_none() && !self.playback.is_active()
    }
}
