//! The state of a question that a lecturer asks on the projector, with a QR code for the class.

use super::ending::RunIdentity;
use crate::app::common::model::route::Route;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::scenario::Chapter;

/// A question that the lecturer's own screen shows as its recipients see it. It is kept outside the run, so that asking
/// it changes nothing that is saved.
#[derive(Clone, Debug)]
pub struct LiveQuestion {
    pub chapter: Chapter,
    pub moment: ExactMoment,
    /// Where the run was before, since a question can also be about its start.
    pub previous_moment: ExactMoment,
    /// The link in the QR code.
    pub route: Route,
    pub run: RunIdentity,
    /// Whether the code covers the screen, so that the class can scan it.
    pub shows_code: bool,
}
