//! Explains why each action of a counterexample is needed, by replaying the run without it.

use super::counterexample::RequiredAction;
use super::narration::summary::narration;
use super::wording;
use crate::hunt::without_command;
use crate::session::Session;

/// Each action before the current position, in order, with the outcome of the run without it.
///
/// # Panics
/// If the run cannot be replayed without one of its actions.
#[must_use]
pub fn action_explanations(session: &Session) -> Vec<RequiredAction> {
    let run = session.run();
    // Each command is stored with the step of the run at which it happens.
    let performed_actions = run.commands.iter().take_while(|action| action.step < run.position).enumerate();
    performed_actions
        .map(|(index, action)| {
            let session_without_action =
                Session::from_run(without_command(&run, index)).expect("a run without one of its acts");
            let is_single_step = false;
            RequiredAction {
                at_us: action.at_us,
                description: wording::action(session, &action.command),
                result_without: wording::plain(
                    &session_without_action,
                    &narration(&session_without_action, is_single_step).headline,
                ),
            }
        })
        .collect()
}
