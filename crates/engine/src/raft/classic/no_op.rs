//! The no-op entry, with which a leader gets an entry from its own term without waiting for a client's write (§8).
//!
//! Until such an entry is committed, a leader cannot commit the entries of earlier terms, serve a read or change the
//! membership. With `rules.no_op`, every leader appends one when it is elected. With `rules.no_op_on_demand`, it does so
//! only when a request needs one, so the logs of an election and of Figure 8 look as they do in the paper.

use super::extensions::Change;
use super::note::Note;
use super::replica::{ClassicReplica, Cx};
use super::rulebook;
use crate::raft::checks::applied;
use crate::raft::log::Payload;

impl ClassicReplica {
    pub(super) fn append_no_op(&mut self, note: Note, cx: &mut Cx<'_>) {
        self.log.append_batch(self.current_term, &[Payload::NoOp]);
        cx.persist();
        applied!(rulebook::NO_OP, [Index = self.last_index()]);
        cx.note(note);
    }

    /// Appends a no-op entry if a read or a membership change is waiting for an entry from this leader's term, and the
    /// log has none. Returns whether it did.
    pub(super) fn append_no_op_if_needed(&mut self, cx: &mut Cx<'_>) -> bool {
        let lacks_own_entry = self.leader_state().is_some_and(|leader| self.last_index() < leader.first_index);
        // A leader appends nothing during a leadership transfer. `abort_transfer` calls this function again.
        if !cx.settings.rules.no_op_on_demand || !lacks_own_entry || self.extensions.transfer.is_some() {
            return false;
        }
        let is_for_read = self.extensions.reads.iter().any(|read| read.index_and_round.is_none());
        let (configuration_index, configuration) = self.members.latest();
        let has_inherited_change = configuration_index > self.commit_index || configuration.is_joint();
        let is_for_change = has_inherited_change || matches!(self.extensions.change, Some(Change::Deferred { .. }));
        if !is_for_read && !is_for_change {
            return false;
        }
        self.append_no_op(Note::NoOpOnDemand { index: self.last_index() + 1, is_for_read }, cx);
        // A sole voter commits without any response.
        self.advance_commit(cx);
        true
    }
}
