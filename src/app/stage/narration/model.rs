//! Chooses the text for the current moment.

use crate::app::stage::narration::view::last_event::last_event;
use crate::app::stage::narration::view::stall::Safeguard;
use crate::app::stage::narration::view::summary::{Narration, narration, safeguard};
use crate::app::stage::run::model::context::RunContext;
use crate::session::Session;
use crate::sim::{Command, What};

/// The option with which the sandbox offers to replay a stalled run.
pub fn offered_safeguard(run: RunContext<'_>) -> Option<Safeguard> {
    run.session.filter(|_| run.is_sandbox() && !run.time.is_going()).and_then(safeguard)
}

/// Whether the last event was a drop or a client's request. The change before it would seem to be its result.
fn has_changed_no_node(session: &Session) -> bool {
    session.last_step().iter().any(|event| {
        matches!(
            event.what,
            What::Command(Command::Drop { .. } | Command::ClientRequest { .. } | Command::ClientRead { .. })
        )
    })
}

pub fn narrate(run: RunContext<'_>) -> Option<Narration> {
    let (session, is_paused) = (run.session?, !run.time.is_going());
    let mut narration = if run.look.is_close && is_paused && session.begun() > 0 {
        Narration { full: last_event(session), ..narration(session, true) }
    } else {
        narration(session, is_paused && (run.time.is_single() || run.is_sandbox() && has_changed_no_node(session)))
    };
    let addition = run.addition().filter(|_| narration.broken.is_none());
    if let Some(headline) = addition.and_then(|it| it.headline(session.position())) {
        (narration.headline, narration.lesson) = (headline, None);
    }
    Some(narration)
}
