//! Stores how much [`Help`] a student has had with each [challenge](crate::lesson::challenge::Challenge), such as
//! hints, so that a reload cannot hide it.
//!
//! If the challenge is part of an assignment, the help is stored under its `owner`, a string that identifies the
//! assignment and the student. Otherwise it is stored once for the browser.

use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::challenge::Help;

/// What a result records of one challenge: the numbers of hints read, of solutions shown and of failed attempts. An
/// earlier [format](super::assignment::ChallengeFormat) has only the first ones.
pub type HelpCounts = Vec<usize>;

fn storage_key(challenge_key: u32, owner: Option<&str>) -> String {
    format!("challenge-help.1.{challenge_key}{}", owner.map(|owner| format!(".{owner}")).unwrap_or_default())
}

pub fn load(challenge_key: u32, owner: Option<&str>, environment: &dyn PageEnvironment) -> Help {
    let (key, mut help) = (storage_key(challenge_key, owner), Help::default());
    for json in [environment.item(&key), environment.tab_item(&key)].into_iter().flatten() {
        help.merge(&serde_json::from_str(&json).unwrap_or_default());
    }
    help
}

/// Adds to the stored help, which may include that of other tabs.
pub fn add(challenge_key: u32, owner: Option<&str>, help: &Help, environment: &mut dyn PageEnvironment) {
    let (key, stored_help) = (storage_key(challenge_key, owner), load(challenge_key, owner, environment));
    let mut merged_help = stored_help.clone();
    merged_help.merge(help);
    if merged_help != stored_help
        && let Ok(json) = serde_json::to_string(&merged_help)
        && !environment.set_item(&key, Some(&json))
    {
        // The browser's storage may be full, but the tab's has a separate quota.
        environment.set_tab_item(&key, &json);
    }
}
