//! The range of events that an export covers, and the playback from which a video is recorded.

use super::Page;
use super::fields::read;
use super::outside::Outside;
use super::time::TimeMsg;
use crate::scenario::InputError;
use crate::session::Session;
use crate::text::Notice;
use crate::view::say::labels;

/// The most events that are written out.
const EVENTS_MAX: u64 = 20_000;

/// Which events happen between two times that were typed in seconds: the first one and the last one.
///
/// # Errors
/// [`InputError`] naming the field that is not a number.
pub fn range(session: &Session, from: &str, to: &str) -> Result<(u64, u64), InputError> {
    let [first, last] = labels().panels.span;
    let events_until = |ms: u32| {
        let (mut then, at_us) = (session.clone(), u64::from(ms) * 1_000);
        then.seek_time(at_us);
        // What has not been played yet can be filmed as well.
        for _ in 0..EVENTS_MAX {
            if then.next_due_us() > at_us || !then.step() {
                break;
            }
        }
        then.position()
    };
    let from_ms = read(first, from, 1_000)?;
    let from = from_ms.checked_sub(1).map_or(0, events_until) + 1;
    let to = events_until(read(last, to, 1_000)?);
    Ok((from, to.min(from.saturating_add(EVENTS_MAX - 1))))
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Recording {
    is_active: bool,
    /// The position to return to afterwards.
    origin: u64,
}

impl Page {
    pub(super) fn start_recording(&mut self, first: u64, last: u64, outside: &mut dyn Outside) {
        self.recording = Recording { is_active: true, origin: self.session().map_or(0, Session::position) };
        self.move_time(TimeMsg::GoToStep(first.saturating_sub(1)), outside);
        self.move_time(TimeMsg::PlayTo(last), outside);
        self.notice = Some(Notice::Filming);
    }

    /// Call when all motion has ended. Returns true, once, if the recorder has to be stopped.
    pub fn stop_recording(&mut self) -> bool {
        std::mem::take(&mut self.recording.is_active)
    }

    /// Returns to the earlier position, unless the user has moved on in the meantime.
    pub(super) fn return_from_recording(&mut self, outside: &mut dyn Outside) {
        if self.notice == Some(Notice::Filming) {
            self.move_time(TimeMsg::GoToStep(self.recording.origin), outside);
        }
    }
}
