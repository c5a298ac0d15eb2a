//! Says where a branch has left its parent, and by which move.

use crate::app::stage::run::model::comparison::branch_name;
use crate::app::stage::steps::view::move_names::series_name;
use crate::label;
use crate::moves::Series;
use crate::report::wording::language;
use crate::session::{BranchView, Session};

/// `None` for the first branch. One that leaves a move out, as a replay of *Why?* does, says so in its name.
pub fn origin(session: &Session, branch: &BranchView) -> Option<String> {
    let fork = session.fork_of(branch.id)?;
    let (parent, time) = (branch_name(session, fork.from), language().time(fork.at_us));
    let series = Series::first_of(session.commands_since_fork(branch.id));
    let place = match series.filter(|series| series.commands[0].command == fork.command) {
        Some(series) => {
            let name = series_name(session, series);
            label!("branch-origin-with-move", parent = parent, event = fork.step, time = time, name = name)
        }
        None => label!("branch-origin", parent = parent, event = fork.step, time = time),
    };
    Some(label!("branch-length", origin = place, count = branch.length))
}
