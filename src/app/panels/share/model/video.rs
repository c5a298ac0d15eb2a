//! Controls playback while the user exports a video. The browser records the page as it plays the chosen events, and
//! the run then returns to where it was.

use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::session::Session;
use crate::text::Notice;

#[derive(Clone, Copy, Debug, Default)]
pub struct Recording {
    pub is_active: bool,
    /// The position to return to afterwards.
    return_position: u64,
}

impl Recording {
    pub fn start(&mut self, first_event: u64, last_event: u64, session: &mut Session) -> [Effect; 3] {
        *self = Self { is_active: true, return_position: session.position() };
        // The start may be later than anything played so far.
        let start_position = first_event.saturating_sub(1);
        session.seek(start_position);
        [
            Effect::Playback(PlaybackMsg::GoToStep(start_position)),
            Effect::Playback(PlaybackMsg::PlayTo(last_event)),
            Effect::Notify(Notice::Filming),
        ]
    }

    /// Returns to the earlier position. If `notice` no longer says that a video is being recorded, the user has moved
    /// on, and the run stays where it is.
    pub fn finish(self, notice: Option<&Notice>) -> Option<Effect> {
        (notice == Some(&Notice::Filming)).then_some(Effect::Playback(PlaybackMsg::GoToStep(self.return_position)))
    }
}
