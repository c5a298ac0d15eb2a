//! Taking, sending and installing snapshots (§7; dissertation §5.1).
//!
//! Each node takes its snapshots independently. If a follower needs entries that the leader has compacted, the leader
//! sends its snapshot instead, one chunk at a time.

use super::arguments::{AppendEntriesResponse, AppendOutcome, InstallSnapshot, InstallSnapshotResponse};
use super::entry_id::EntryId;
use super::members::Members;
use super::message::ClassicMessage;
use super::note::Note;
use super::replica::{ClassicReplica, Cx};
use super::rulebook;
use super::snapshot::{IncomingSnapshot, Snapshot, SnapshotTransfer};
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::{EpochEnd, Log};
use crate::raft::request::RequestError;
use crate::raft::rule::Rule;
use std::sync::Arc;

impl ClassicReplica {
    /// lastIncludedIndex of the latest snapshot; 0 without one.
    pub(super) fn snapshot_index(&self) -> u64 {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.last_included.index)
    }

    /// Takes a snapshot of the state machine, and discards the entries that it covers, except the last `snapshot_keep`.
    /// Returns the offset of the snapshot's last entry.
    pub(super) fn take_snapshot(&mut self, cx: &mut Cx<'_>) -> Result<Option<u64>, RequestError> {
        let index = self.listener.next_offset();
        let previous_index = self.snapshot_index();
        let is_new = check!(
            rulebook::SNAPSHOT_PROGRESS,
            index > previous_index,
            ["lastApplied" = index, "lastIncludedIndex" = previous_index]
        );
        let Some(term) = self.term_at(index).filter(|_| is_new) else {
            return Err(RequestError::NothingNew);
        };
        let sessions = if self.options.enforces(Rule::SessionsInSnapshot) { self.listener.sessions() } else { &[] };
        self.snapshot = Some(Arc::new(Snapshot {
            last_included: EntryId { term, index },
            members: self.members.as_of(index),
            map: self.listener.map().to_vec(),
            sessions: sessions.to_vec(),
        }));
        let last_discarded = index.saturating_sub(cx.settings.snapshot_keep.into());
        if last_discarded > self.log.start().end_offset {
            // Despite its name, `cx.forget` saves a copy of the log. The simulator's safety checks still need the
            // entries that the next line discards.
            cx.forget(&self.log);
            self.log.drop_before(last_discarded);
            self.members.drop_before(last_discarded);
        }
        cx.persist();
        applied!(rulebook::TAKE_SNAPSHOT, ["lastIncludedIndex" = index], ["lastIncludedTerm" = term]);
        cx.note(Note::SnapshotTaken { last: index, base: self.log.start().end_offset });
        Ok(Some(index - 1))
    }

    /// Sends a follower the current chunk of its snapshot transfer, or starts a transfer of the latest snapshot.
    pub(super) fn send_chunk(&mut self, follower: ReplicaId, cx: &mut Cx<'_>) {
        let (term, round, chunks) = (self.current_term, self.extensions.round, cx.settings.snapshot_chunks);
        let (Some(progress), Some(latest)) = (self.role.progress_mut(follower), &self.snapshot) else { return };
        let SnapshotTransfer { snapshot, chunk } = progress.ensure_transfer(latest);
        applied!(
            rulebook::SEND_SNAPSHOT,
            [Follower = follower],
            ["nextIndex" = progress.next_index, "lastIncludedIndex" = snapshot.last_included.index]
        );
        cx.note(Note::ChunkSent { to: follower, last: snapshot.last_included.index, chunk, chunks });
        cx.send(follower, ClassicMessage::InstallSnapshot(InstallSnapshot { term, snapshot, chunk, chunks, round }));
    }

    /// Sends the next chunk that the follower lacks.
    pub(super) fn on_install_snapshot_response(
        &mut self,
        follower_id: ReplicaId,
        response: InstallSnapshotResponse,
        cx: &mut Cx<'_>,
    ) {
        let InstallSnapshotResponse { term, last_included, chunk, stored, round } = response;
        if !self.accept_response(follower_id, term, round, cx) {
            return;
        }
        let progress = self.role.progress_mut(follower_id);
        if progress.is_some_and(|progress| progress.advance_transfer(last_included, chunk, stored)) {
            self.on_joiner_progress(follower_id, cx);
            self.send_chunk(follower_id, cx);
        } else {
            // A response to any chunk but the one sent most recently proves only that the follower is reachable.
            cx.note(Note::NothingNew { by: follower_id });
        }
    }

    /// The receiver of InstallSnapshot (Figure 13).
    pub(super) fn on_install_snapshot(&mut self, leader_id: ReplicaId, request: &InstallSnapshot, cx: &mut Cx<'_>) {
        let InstallSnapshot { term, ref snapshot, chunk, chunks, round } = *request;
        // While chunks are missing, the node sends an InstallSnapshot response. In every other case it sends an
        // AppendEntries response, so that a success updates the leader's matchIndex.
        let response = |term, outcome| {
            let response = AppendEntriesResponse { term, outcome, entry_count: 0, round, is_prev_acknowledged: false };
            ClassicMessage::AppendEntriesResponse(response)
        };
        // 1. term must be at least currentTerm.
        if !self.check_leader_term(term, leader_id, cx) {
            return cx.send(leader_id, response(self.current_term, AppendOutcome::Stale));
        }
        self.follow_leader(term, leader_id, cx);
        self.reset_timer_on_acceptance(term, cx);
        let last = snapshot.last_included;
        if self.check_new_snapshot(last) {
            // 2 to 4. Store the chunk, and wait for more unless the snapshot is complete.
            let stored = self.store_chunk(leader_id, request);
            if stored < chunks {
                applied!(rulebook::STORE_CHUNK, ["stored" = stored, "chunks" = chunks]);
                cx.note(Note::ChunkStored { last: last.index, stored, chunks });
                let response =
                    InstallSnapshotResponse { term: self.current_term, last_included: last, chunk, stored, round };
                return cx.send(leader_id, ClassicMessage::InstallSnapshotResponse(response));
            }
            // 5, 7 and 8. Save the snapshot, discard the whole log, and reset the state machine.
            self.install(snapshot, cx);
        } else {
            // 6. The node already has the entries that the snapshot covers, so it keeps its log. Unlike in the paper,
            // it does not wait for the remaining chunks or save the snapshot. It only marks the covered entries as
            // committed.
            self.incoming_snapshot = None;
            applied!(rulebook::KNOWN_SNAPSHOT, ["lastIncludedIndex" = last.index]);
            cx.note(Note::SnapshotKnown { last: last.index });
            self.learn_commit(last.index, cx);
        }
        let index = last.index.max(self.commit_index);
        cx.send(leader_id, response(self.current_term, AppendOutcome::Matches { index }));
    }

    /// Whether the snapshot must be installed, because its last entry is neither committed on this node nor in its log.
    fn check_new_snapshot(&self, last: EntryId) -> bool {
        check!(
            rulebook::NEW_SNAPSHOT,
            last.index > self.commit_index && self.term_at(last.index) != Some(last.term),
            ["lastIncludedIndex" = last.index, CommitIndex = self.commit_index],
            ["lastIncludedTerm" = last.term, Own = self.term_at(last.index)]
        ) || !self.options.enforces(Rule::KeepKnown)
    }

    /// Stores a chunk if it is the next one. Chunk 0 of a different snapshot, or from a different leader, starts a new
    /// transfer. Returns the number of stored chunks of the request's snapshot, which is also the next chunk to send.
    fn store_chunk(&mut self, from: ReplicaId, request: &InstallSnapshot) -> u8 {
        let last = request.snapshot.last_included;
        let is_same = |incoming: &IncomingSnapshot| (incoming.from, incoming.last) == (from, last);
        if request.chunk == 0 && !self.incoming_snapshot.as_ref().is_some_and(is_same) {
            self.incoming_snapshot = Some(IncomingSnapshot { from, last, stored: 0 });
        }
        self.incoming_snapshot.as_mut().filter(|incoming| is_same(incoming)).map_or(0, |incoming| {
            incoming.stored += u8::from(incoming.stored == request.chunk);
            incoming.stored
        })
    }

    /// Replaces the log, the state machine and the configurations with those of the snapshot.
    fn install(&mut self, snapshot: &Arc<Snapshot>, cx: &mut Cx<'_>) {
        let EntryId { term: epoch, index: end_offset } = snapshot.last_included;
        applied!(rulebook::INSTALL_SNAPSHOT, ["lastIncludedIndex" = end_offset], ["lastIncludedTerm" = epoch]);
        self.incoming_snapshot = None;
        self.log = Log::after(EpochEnd { epoch, end_offset });
        self.commit_index = end_offset;
        self.listener.load(end_offset, &snapshot.map, &snapshot.sessions);
        self.members = Members::since(snapshot.members);
        self.snapshot = Some(Arc::clone(snapshot));
        self.apply_configuration(cx);
        cx.persist();
        cx.notify();
        cx.note(Note::SnapshotInstalled { last: end_offset });
    }
}
