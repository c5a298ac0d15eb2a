//! Applies a [`StateEdit`]: a direct change of a node's role or of a leader's nextIndex and matchIndex.
//!
//! A simulation uses edits to start from a state that the user describes. They are not part of Raft.

use super::arguments::Phase;
use super::note::Cause;
use super::progress::Progress;
use super::replica::{ClassicReplica, Cx};
use super::state::{Role, Tally};
use crate::raft::edit::StateEdit;
use crate::raft::projection::RoleKind;

impl ClassicReplica {
    /// Whether the edit is possible in the node's current state.
    pub(crate) fn accepts(&self, edit: StateEdit) -> bool {
        match (edit, &self.role) {
            (StateEdit::Candidate | StateEdit::Leader, Role::Follower { leader: None }) => {
                self.voted_for == Some(self.id) && self.voters.contains(self.id)
            }
            (StateEdit::Progress { follower, next_index, match_index }, Role::Leader { .. }) => {
                self.receivers.contains(follower)
                    && match_index < next_index
                    && u64::from(match_index) <= self.last_index()
            }
            _ => false,
        }
    }

    /// Applies an edit that the replica [accepts](Self::accepts).
    pub(crate) fn edit(&mut self, edit: StateEdit, cx: &mut Cx<'_>) {
        match edit {
            StateEdit::Candidate => {
                self.role = Role::Candidate(Tally::own_vote(self.id));
                self.note_role(Some(RoleKind::Follower), Cause::Edited, cx);
                self.request_votes(Phase::Vote, self.current_term, Cause::Edited, cx);
            }
            StateEdit::Leader => {
                // The prepared log may already have entries of this term, so the term starts where the earlier terms
                // end.
                let first_index = self.log.end_offset_for_epoch(self.current_term.saturating_sub(1)).end_offset + 1;
                self.enter_leader_role(first_index, Cause::Edited, cx);
            }
            StateEdit::Progress { follower, next_index, match_index } => {
                if let Some(progress) = self.role.progress_mut(follower) {
                    // The leader knows where the logs match if nextIndex directly follows matchIndex.
                    let is_streaming = next_index == match_index + 1;
                    *progress = Progress {
                        match_index: match_index.into(),
                        is_streaming,
                        ..Progress::unknown(next_index.into())
                    };
                }
                self.advance_commit(cx);
            }
        }
    }
}
