//! Plays the range of events from which a video is recorded.

use super::export::Recording;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::session::Session;
use crate::text::Notice;

impl Page {
    pub(crate) fn start_recording(&mut self, first: u64, last: u64, outside: &mut dyn Outside) {
        self.share = Recording { is_active: true, origin: self.session().map_or(0, Session::position) };
        // The start may be later than anything played so far.
        if let Some(session) = self.runs.session_mut() {
            session.seek(first.saturating_sub(1));
        }
        self.move_time(TimeMsg::GoToStep(first.saturating_sub(1)), outside);
        self.move_time(TimeMsg::PlayTo(last), outside);
        self.notice = Some(Notice::Filming);
    }

    pub(crate) const fn is_recording(&self) -> bool {
        self.share.is_active
    }

    /// Call when all motion has ended. Returns true, once, if the recorder has to be stopped.
    pub fn stop_recording(&mut self) -> bool {
        std::mem::take(&mut self.share.is_active)
    }

    /// Returns to the earlier position, unless the user has moved on in the meantime.
    pub(crate) fn return_from_recording(&mut self, outside: &mut dyn Outside) {
        if self.notice == Some(Notice::Filming) {
            self.move_time(TimeMsg::GoToStep(self.share.origin), outside);
        }
    }
}
