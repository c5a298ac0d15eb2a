//! Chooses the question that the *Why?* panel answers first. It follows the narration's headline: if that announces a
//! commit, for example, the panel explains why the entry was committed.

use crate::cause::Inquiry;
use crate::report::narration::headline::headline;
use crate::report::narration::stable_focus::stable_focus;
use crate::session::Session;

/// Prepares the present moment of a run for questions about its causes.
#[must_use]
pub fn inquire(session: &Session) -> Inquiry {
    Inquiry::new(session, headline(session).focus)
}

/// Like [`inquire`], for the package, whose answers must not change with the page's choice of a headline.
pub(super) fn inquire_stably(session: &Session) -> Inquiry {
    Inquiry::new(session, stable_focus(session))
}
