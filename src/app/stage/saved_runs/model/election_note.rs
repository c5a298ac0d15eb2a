//! Keeps the note or the question of an [election by hand](crate::app::stage::election) in the tab's storage. The URL
//! restores the run after a reload, but does not hold them.

use super::opening::Replay;
use crate::app::common::model::environment::PageEnvironment;
use crate::document::encoded_run::EncodedRun;
use crate::session::Session;

const STORAGE_KEY: &str = "election.1";

/// Stores all branches, because the note may belong to any of them.
pub(super) fn keep_note(run_with_note: &EncodedRun, environment: &mut dyn PageEnvironment) {
    environment.set_tab_item(STORAGE_KEY, &run_with_note.to_file());
}

/// The stored election if it is at the same moment as this one, and otherwise this one.
pub fn with_kept_note(session: Session, environment: &dyn PageEnvironment) -> Session {
    let restore = || {
        let stored_run = EncodedRun::from_file(&environment.tab_item(STORAGE_KEY)?)?.ok()?;
        if stored_run.link() != EncodedRun::of(&session).link() {
            return None;
        }
        let mut replay = Replay::new(stored_run.branches().ok()?).ok().filter(Replay::may_continue)?;
        while !replay.advance(0.0).ok()? {}
        replay.finish().ok()
    };
    restore().unwrap_or(session)
}
