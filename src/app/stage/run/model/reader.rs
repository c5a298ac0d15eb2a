//! A link with a note or a question opens for its *reader*: with the picture, the text and the playback buttons, but
//! without the tools with which its sender made it. *Open in sandbox* brings those, and so does any edit.

use super::context::RunContext;
use super::view_state::Tools;

impl RunContext<'_> {
    /// Whether the run has come with a note or a question, and has not been edited.
    fn is_as_sent(&self) -> bool {
        self.is_guest && self.is_sandbox() && self.view_state.live_question.is_none() && self.asked_question().is_some()
    }

    /// Whether the page is arranged for the reader of a link.
    pub(crate) fn is_for_reader(&self) -> bool {
        self.view_state.tools == Tools::Hidden && self.is_as_sent()
    }

    pub(crate) fn has_requested_tools(&self) -> bool {
        self.view_state.tools == Tools::Requested && self.is_as_sent()
    }
}
