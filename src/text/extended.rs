//! Sentences about actions and extended notes. The released traits of a language take only commands.

use super::answers::Phrases;
use super::sentence::Sentence;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::session::Fork;
use crate::sim::{Action, CommandError, ExtendedNote, Plan};
use crate::{label, tr};

#[deny(clippy::wildcard_enum_match_arm)]
impl Phrases<'_> {
    pub fn action(self, action: &Action) -> Sentence {
        let node = self.0.who(action.place());
        match *action {
            Action::Command(command) => self.0.command(&command),
            Action::SetSyncInterval { interval_us: 0, .. } => {
                tr!(in self.0, "action-sync-always", node = node).capital()
            }
            Action::SetSyncInterval { interval_us, .. } => {
                let interval =
                    if interval_us < 1_000_000 { self.0.span(interval_us) } else { self.0.time(interval_us.into()) };
                tr!(in self.0, "action-sync-periodically", node = node, interval = interval).capital()
            }
            _ => unreachable!("{action:?} has no sentence"),
        }
    }

    pub fn extended_note(self, id: ReplicaId, note: ExtendedNote) -> Sentence {
        let node = self.0.who(id);
        match note {
            ExtendedNote::LostUnsynced { synced_us, entries } => {
                let message = match (entries, self.1.pulls) {
                    (0, _) => "note-lost-unsynced",
                    (_, false) => "note-lost-unsynced-entries",
                    (_, true) => "note-lost-unsynced-records",
                };
                tr!(in self.0, message, node = node, time = self.0.time(synced_us), count = entries).capital()
            }
            _ => unreachable!("{note:?} has no sentence"),
        }
    }

    /// A scheduled action, and why it was skipped.
    pub fn scheduled(self, plan: &Plan<Action>, error: Option<&CommandError>) -> Sentence {
        let action =
            tr!(in self.0, "view-scheduled", time = self.0.time(plan.at_us), command = self.action(&plan.command));
        let failure = error.map(|error| tr!(in self.0, "notice-action-failed", reason = self.0.cannot(error)));
        self.join([action].into_iter().chain(failure))
    }

    /// Where a branch of `count` events left its parent.
    pub fn branch_origin(self, parent: &str, fork: &Fork<Action>, count: u64) -> Sentence {
        let (time, action) = (self.0.time(fork.at_us), self.action(&fork.command));
        tr!(in self.0, "view-branch-origin", parent = parent, time = time, command = action, count = count)
    }

    /// The protocol, the position and the number of actions.
    pub fn run(self, run: &Run) -> String {
        let message = if run.commands.is_empty() { "view-run" } else { "view-run-with-actions" };
        label!(in self.0, message, protocol = self.1.protocol, event = run.position, count = run.commands.len())
    }
}
