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
    let record = session.run();
    let done = record.commands.iter().take_while(|placed| placed.step < record.position).enumerate();
    done.map(|(place, placed)| {
        let other = Session::from_run(without_action(&record, place)).expect("a run without one of its acts");
        RequiredAction {
            at_us: placed.at_us,
            act: wording::action(session, &placed.command),
            without: wording::plain(&other, &narration(&other, false).headline),
        }
    })
    .collect()
}
