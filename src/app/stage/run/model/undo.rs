//! What the *Undo* button would take back, and what it is called.

use super::comparison::branch_name;
use super::context::RunContext;
use crate::label;
use crate::raft::TimerKind;
use crate::report::wording::language;
use crate::session::{Edit, Undoing};
use crate::sim::{Command, EventName};

impl<'a> RunContext<'a> {
    /// The edit that *Undo* would take back. If the user has rewound the run, that is the last move before this moment.
    #[must_use]
    pub fn to_undo(self) -> Option<&'a Edit> {
        self.session?.next_undoing().map(Undoing::edit)
    }

    /// That edit, while nothing has happened since it. Only then does the narration offer *Undo*. An action during
    /// playback stays fresh until that stops, because the button would otherwise vanish at once.
    pub(crate) fn fresh_edit(self) -> Option<&'a Edit> {
        let (session, edit) = self.session.zip(self.to_undo())?;
        let is_fresh = match edit {
            Edit::Act(_) | Edit::AddNode => {
                session.past_commands().last().is_some_and(|action| action.step + 1 == session.begun())
            }
            _ => session.undo_position() == Some(session.position()) || self.playback.is_after_skip(session.position()),
        };
        (is_fresh || self.playback.follows_action).then_some(edit)
    }

    /// The text of the button, if there is anything to undo.
    pub(crate) fn undo_label(self) -> Option<String> {
        Some(match self.to_undo()? {
            // *Write* ends with the timer of a KRaft leader's batch.
            Edit::Act(Command::RunNow { event: EventName::Timer { timer, .. } }) if timer.kind == TimerKind::Linger => {
                label!("view-undo-the-write")
            }
            Edit::Act(command) | Edit::Plan(command) => language().undo_label(command).to_owned(),
            Edit::AddNode => label!("view-undo-adding-the-node"),
            Edit::Name(id) => label!("view-undo-renaming", branch = branch_name(self.session?, *id)),
            Edit::Remove(id, name) => {
                label!(
                    "view-undo-removing",
                    branch = if name.is_empty() { language().branch_name(*id) } else { name.clone() }
                )
            }
            Edit::Bookmark | Edit::Graft => label!("page-undo"),
        })
    }
}
