//! Taking snapshots in KRaft, and transferring them to followers that need records which the leader has deleted
//! (KIP-630).
//!
//! Instead of pushing InstallSnapshot, the leader responds to such a follower's Fetch with a snapshot id. The follower
//! then downloads the snapshot in chunks with FetchSnapshot.
//!
//! After an automatic snapshot, the replica keeps the previous snapshot and all records after it, so a follower that is
//! slightly behind can still fetch records. A snapshot that the user requests replaces all earlier ones.
//!
//! In Kafka, an initial voter of a dynamic quorum also starts with a *bootstrap checkpoint*, a snapshot at offset 0
//! that holds only the voter set. It is not stored in `snapshots`, and is never transferred. The [parent module](super)
//! defines Kafka's other terms.

use super::message::{Body, ErrorCode, ResponseHeader};
use super::note::Note;
use super::replica::{Cx, KRaftReplica};
use super::rulebook;
use super::settings::Behaviour;
use super::snapshot::{CHUNK_RECORDS, Download, Snapshot};
use super::state::Role;
use super::voter_set::VoterSetHistory;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::{EpochEnd, Log};
use crate::raft::request::{Fault, RequestError};
use std::sync::Arc;

impl KRaftReplica {
    /// Takes a snapshot of the state machine, and returns its end offset. With `keeps_previous`, the previous snapshot
    /// is retained, and only the records that it covers are deleted from the log. Otherwise all records that the new
    /// snapshot covers are deleted.
    pub(super) fn take_snapshot(&mut self, keeps_previous: bool, cx: &mut Cx<'_>) -> Result<u64, RequestError> {
        let end_offset = self.listener.next_offset();
        let previous_end = self.snapshots.last().map_or(0, |snapshot| snapshot.id.end_offset);
        // A snapshot must cover new records, and must end at a batch boundary. If there are no new records, the
        // boundary is not tested, so that the displayed check fails for one reason only.
        let ends_batch = end_offset <= previous_end || self.log.batch_start(end_offset) == end_offset;
        if !check!(
            rulebook::SNAPSHOT_PROGRESS,
            end_offset > previous_end && ends_batch,
            ["appliedOffset" = end_offset, "snapshotEndOffset" = previous_end],
            ["endsBatch" = ends_batch]
        ) {
            return Err(RequestError::NothingNew);
        }
        let Some(last) = self.log.get(end_offset - 1) else { return Err(RequestError::NothingNew) };
        let voters = self.membership.as_ref().and_then(|membership| membership.voters_before(end_offset));
        let id = EpochEnd { epoch: last.epoch, end_offset };
        self.snapshots.push(Arc::new(Snapshot { id, map: self.listener.map().to_vec(), voters }));
        let kept = if keeps_previous { 2 } else { 1 };
        let deleted = self.snapshots.len().saturating_sub(kept);
        self.snapshots.drain(..deleted);
        // The first automatic snapshot deletes no records, because there is no previous snapshot to start the log at.
        if self.snapshots.len() == kept {
            // Give the simulator's safety checks a copy of the log before its prefix is deleted.
            cx.forget(&self.log);
            // A snapshot ends at a batch boundary when it is taken. If the user has disabled a safety rule, the log may
            // have been rewritten since, so the offset is rounded down to the start of its batch.
            self.log.drop_before(self.log.batch_start(self.snapshots[0].id.end_offset));
        }
        applied!(rulebook::TAKE_SNAPSHOT, ["endOffset" = end_offset], ["logStartOffset" = self.log.start().end_offset]);
        cx.note(Note::SnapshotTaken { end_offset, log_start: self.log.start().end_offset });
        Ok(end_offset)
    }

    /// The id of the latest snapshot, if a follower needs it. `offset` is the follower's end offset, and `epoch` is the
    /// epoch of its last record.
    pub(super) fn needed_snapshot(&self, offset: u64, epoch: u32) -> Option<EpochEnd> {
        let (mut oldest, latest) = (self.snapshots.first()?.id, self.snapshots.last()?.id);
        let start = self.log.start().end_offset;
        // Until the log's prefix is deleted, the oldest snapshot is the bootstrap checkpoint, if there is one.
        if start == 0
            && self.behaviour >= Behaviour::V4
            && self.membership.as_ref().is_some_and(VoterSetHistory::has_bootstrap_checkpoint)
        {
            oldest = EpochEnd { epoch: 0, end_offset: 0 };
        }
        // The follower needs a snapshot if its log ends before the leader's log starts, or if its last epoch shows that
        // it lacks the last record of the oldest snapshot. As in Kafka, a follower with an empty log always gets the
        // snapshot.
        let is_behind_log = offset < start || (offset == start && epoch != oldest.epoch) || epoch < oldest.epoch;
        let is_in_log = check!(
            rulebook::IN_LOG,
            offset > 0 && !is_behind_log,
            [FetchOffset = offset, "logStartOffset" = start],
            [LastFetchedEpoch = epoch, "snapshotEpoch" = oldest.epoch]
        );
        (!is_in_log).then_some(latest)
    }

    fn find_snapshot(&self, id: EpochEnd) -> Option<&Arc<Snapshot>> {
        let found = self.snapshots.iter().find(|snapshot| snapshot.id == id);
        check!(rulebook::SNAPSHOT_EXISTS, found.is_some(), ["endOffset" = id.end_offset], ["exists" = found.is_some()]);
        found
    }

    /// Serves one chunk of a snapshot.
    ///
    /// Follows `KafkaRaftClient.handleFetchSnapshotRequest`.
    pub(super) fn on_snapshot_request(
        &mut self,
        from: ReplicaId,
        directory: u16,
        epoch: i32,
        id: EpochEnd,
        position: i32,
        cx: &mut Cx<'_>,
    ) -> Body {
        let found = match self.check_leader_request(from, epoch, cx) {
            Err(error) => Err(error),
            Ok(()) => match self.find_snapshot(id) {
                None => Err(ErrorCode::SnapshotNotFound),
                Some(snapshot) if u32::try_from(position).is_ok_and(|position| position < snapshot.size()) => {
                    Ok(Arc::clone(snapshot))
                }
                Some(_) => Err(ErrorCode::PositionOutOfRange),
            },
        };
        if found.is_ok() {
            applied!(rulebook::SERVE_SNAPSHOT, ["endOffset" = id.end_offset], ["position" = position]);
            cx.note(Note::SnapshotServed { to: from, end_offset: id.end_offset });
            // The request counts as contact for the leader's check-quorum timer, but acknowledges no records.
            self.record_contact(from, directory, cx);
        }
        let header = self.response_header(found.as_ref().err().copied().unwrap_or(ErrorCode::None));
        Body::FetchSnapshotResponse { header, position, snapshot: found.ok() }
    }

    pub(super) fn send_snapshot_fetch(&mut self, leader: ReplicaId, download: Download, cx: &mut Cx<'_>) {
        let Download { id, position } = download;
        let position = i32::try_from(position).unwrap_or(i32::MAX);
        applied!(rulebook::FETCH_SNAPSHOT, ["endOffset" = id.end_offset], ["position" = position]);
        self.send_request(leader, Body::FetchSnapshotRequest { epoch: self.signed_epoch(), id, position }, cx);
    }

    /// Starts fetching a snapshot, unless it is already being fetched. The bootstrap checkpoint at offset 0 is never
    /// transferred.
    pub(super) fn begin_download(&mut self, id: EpochEnd, cx: &mut Cx<'_>) {
        if id.end_offset == 0 {
            return;
        }
        if let Role::Follower { download, .. } = &mut self.role
            && download.is_none_or(|current| current.id != id)
        {
            *download = Some(Download { id, position: 0 });
            cx.note(Note::SnapshotNeeded { end_offset: id.end_offset });
        }
    }

    /// Accepts a chunk, and installs the snapshot after the last one. Always returns true, which tells the caller that
    /// no retry backoff is needed.
    ///
    /// Follows `KafkaRaftClient.handleFetchSnapshotResponse`.
    pub(super) fn on_snapshot_response(
        &mut self,
        from: ReplicaId,
        header: ResponseHeader,
        position: i32,
        snapshot: Option<Arc<Snapshot>>,
        cx: &mut Cx<'_>,
    ) -> bool {
        if matches!(self.role, Role::Follower { download: Some(_), .. }) {
            self.reset_fetch_timer(cx);
        }
        let Role::Follower { download, .. } = &mut self.role else {
            cx.note(Note::LateAnswer { from });
            return true;
        };
        let Some(current) = download else {
            cx.fail(Fault::SnapshotMismatch);
            return true;
        };
        if header.error == ErrorCode::SnapshotNotFound {
            // The leader has replaced the snapshot. The next Fetch response will name the new one.
            *download = None;
            cx.note(Note::SnapshotGone);
            return true;
        }
        // The response must continue the current transfer. It points to the whole snapshot, but counts as one chunk.
        let chunk = snapshot.filter(|sent| sent.id == current.id && u32::try_from(position) == Ok(current.position));
        let Some(snapshot) = chunk else {
            cx.fail(Fault::SnapshotMismatch);
            return true;
        };
        current.position = current.position.saturating_add(CHUNK_RECORDS).min(snapshot.size());
        let (received, size) = (current.position, snapshot.size());
        if received < size {
            cx.note(Note::SnapshotPiece { have: received, size });
            return true;
        }
        *download = None;
        self.load_snapshot(snapshot, cx);
        true
    }

    /// Replaces the log, the state machine and the voter set with a downloaded snapshot. It is a fatal error if the
    /// snapshot is not ahead of the log, because records would be lost.
    fn load_snapshot(&mut self, snapshot: Arc<Snapshot>, cx: &mut Cx<'_>) {
        let id = snapshot.id;
        if (id.epoch, id.end_offset) <= self.log_position() {
            cx.fail(Fault::SnapshotMismatch);
            return;
        }
        applied!(rulebook::INSTALL_SNAPSHOT, ["endOffset" = id.end_offset], [Epoch = id.epoch]);
        self.log = Log::after(id);
        self.flushed = id.end_offset;
        self.high_watermark = Some(id.end_offset);
        self.max_high_watermark = self.max_high_watermark.max(id.end_offset);
        self.listener.load(id.end_offset, &snapshot.map, &[]);
        if let Some(membership) = &mut self.membership {
            membership.load(snapshot.voters.as_ref());
            self.use_latest_voters(cx);
        }
        self.snapshots = vec![snapshot];
        cx.notify();
        cx.note(Note::SnapshotLoaded { end_offset: id.end_offset });
    }
}
