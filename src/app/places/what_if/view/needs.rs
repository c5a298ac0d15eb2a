//! Explains why each action of a counterexample is needed, by replaying the run without it.

use crate::app::common::view::counterexample::Need;
use crate::app::common::view::wording;
use crate::app::stage::narration::view::summary::narration;
use crate::hunt::without_action;
use crate::session::Session;

/// All acts of a run before the present moment, in order.
///
/// # Panics
/// If the run cannot be played again.
#[must_use]
pub fn needs(session: &Session) -> Vec<Need> {
    let record = session.run();
    let done = record.commands.iter().take_while(|placed| placed.step < record.position).enumerate();
    done.map(|(place, placed)| {
        let other = Session::from_run(without_action(&record, place)).expect("a run without one of its acts");
        Need {
            at_us: placed.at_us,
            act: wording::action(session, &placed.command),
            without: wording::plain(&other, &narration(&other, false).headline),
        }
    })
    .collect()
}
