//! The files as which *Share* downloads a run.

use crate::app::stage::saved_runs::model::store;
use crate::label;
use crate::session::Session;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunFile {
    /// The format of a saved run.
    AllBranches,
    /// The current branch, which is all that a script can read.
    Scenario,
}

impl RunFile {
    /// The files to offer. The first holds all of the user's work.
    pub fn offered(session: &Session) -> Vec<Self> {
        if store::fits_scenario(session) { vec![Self::Scenario] } else { vec![Self::AllBranches, Self::Scenario] }
    }

    pub fn label(self) -> String {
        match self {
            Self::AllBranches => label!("share-all-branches"),
            Self::Scenario => label!("share-scenario"),
        }
    }

    /// The content. There are several files only if a branch is too long for a saved run.
    pub fn texts(self, session: &Session) -> Vec<String> {
        match self {
            Self::AllBranches => store::backup(session),
            Self::Scenario => vec![session.branch_with_note().to_json() + "\n"],
        }
    }
}
