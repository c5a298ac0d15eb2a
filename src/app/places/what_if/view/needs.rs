//! Explains why each action of a counterexample is needed, by replaying the run without it.

use crate::app::common::view::counterexample::RequiredAction;
use crate::app::common::view::wording;
use crate::app::stage::narration::view::summary::narration;
use crate::hunt::without_action;
use crate::session::Session;

/// Each action before the current position, in order, with the outcome of the run without it.
///
/// # Panics
/// If the run cannot be replayed without one of its actions.
#[must_use]
pub fn action_explanations(session: &Session) -> Vec<RequiredAction> {
    let run = session.run();
    // Each command is stored with the step of the run at which it happens.
    let performed = run.commands.iter().take_while(|placed| placed.step < run.position).enumerate();
    performed
        .map(|(index, placed)| {
            let session_without =
                Session::from_run(without_action(&run, index)).expect("a run without one of its acts");
            let is_single_step = false;
            RequiredAction {
                at_us: placed.at_us,
                act: wording::action(session, &placed.command),
                without: wording::plain(&session_without, &narration(&session_without, is_single_step).headline),
            }
        })
        .collect()
}
