//! The values of the URL parameter `compare`. A compared branch, or the original of a run with other options, travels
//! in this parameter. It is encoded like the first run of the link, and has a checksum of its own.

use crate::document::input::decode_fragment;
use crate::scenario::Run;
use crate::scenario::link::FRAGMENT_MAX;
use crate::session::{SavedBranch, Session};

/// The most events that are replayed to open a compared branch, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

fn is_short(run: &Run) -> bool {
    run.position <= EVENTS_MAX && run.commands.last().is_none_or(|action| action.step <= EVENTS_MAX)
}

/// `None` if the run is too long. The title, the names and the note are those of the first run.
pub fn run_value(mut run: Run) -> Option<String> {
    run.title.clear();
    run.names.clear();
    run.chapters.clear();
    is_short(&run).then(|| run.to_link()).filter(|value| value.len() <= FRAGMENT_MAX)
}

/// The run that a value holds, unless it is damaged or too long.
pub fn linked_run(value: &str) -> Option<Run> {
    decode_fragment(value).ok()?.filter(is_short)
}

/// The id of the branch that a value names. If the session has no such branch, it is added. `None` if the value is
/// damaged, or its actions do not fit the session's cluster.
pub fn open_branch(session: &mut Session, value: &str) -> Option<u32> {
    let linked = linked_run(value)?;
    let branches = session.save_branches();
    let is_linked = |branch: &&SavedBranch| branch.run.commands == linked.commands && branch.run.plans == linked.plans;
    if let Some(branch) = branches.iter().skip(1).find(is_linked) {
        return Some(branch.id);
    }
    let mut run = session.base().clone().rewound();
    (run.commands, run.plans) = (linked.commands, linked.plans);
    let id = branches.iter().map(|branch| branch.id).max()? + 1;
    let replayed = Session::from_run(run.clone()).ok().filter(|replayed| replayed.difference().is_none())?;
    session.add_branch(replayed.into_branch(&SavedBranch { id, ..run.into() }));
    Some(id)
}
