//! How snapshots are taken, sent and installed (§7; dissertation §5.1).
//!
//! Each server takes its own and tells nobody. A leader whose log no longer has what a follower lacks sends its snapshot, one
//! chunk after the other.

use super::members::Members;
use super::message::{AppendOutcome, ClassicMessage};
use super::note::Note;
use super::replica::{ClassicReplica, Cx};
use super::rule::Rule;
use super::rulebook;
use super::snapshot::{Partial, Place, Sending, Snapshot};
use super::state::Role;
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::log::{EpochEnd, Log};
use crate::raft::request::RequestError;
use std::sync::Arc;

impl ClassicReplica {
    /// The index of the last entry that its latest snapshot stands for; 0 without one.
    pub(super) fn snapshot_index(&self) -> u64 {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.last.1)
    }

    /// Takes a snapshot of what the state machine has applied, and forgets the entries that led there but for the last few.
    pub(super) fn take_snapshot(&mut self, cx: &mut Cx<'_>) -> Result<Option<u64>, RequestError> {
        let index = self.listener.next_offset();
        let last = self.snapshot_index();
        let is_new =
            check!(rulebook::SNAPSHOT_PROGRESS, index > last, ["lastApplied" = index, "lastIncludedIndex" = last]);
        let Some(term) = self.term_at(index).filter(|_| is_new) else {
            return Err(RequestError::NothingNew);
        };
        let sessions = if self.options.enforces(Rule::SessionsInSnapshot) { self.listener.sessions() } else { &[] };
        self.snapshot = Some(Arc::new(Snapshot {
            last: (term, index),
            members: self.members.as_of(index),
            map: self.listener.map().to_vec(),
            sessions: sessions.to_vec(),
        }));
        let base = index.saturating_sub(cx.settings.snapshot_keep.into());
        if base > self.log.start().end_offset {
            cx.forget(&self.log);
            self.log.drop_before(base);
            self.members.drop_before(base);
        }
        cx.persist();
        applied!(rulebook::TAKE_SNAPSHOT, ["lastIncludedIndex" = index], ["lastIncludedTerm" = term]);
        cx.note(Note::SnapshotTaken { last: index, base: self.log.start().end_offset });
        Ok(Some(index - 1))
    }

    /// Sends a follower the chunk that it lacks: of the snapshot that is on its way there, or of the latest one.
    pub(super) fn send_chunk(&mut self, peer: ReplicaId, cx: &mut Cx<'_>) {
        let (term, round, chunks) = (self.current_term, self.duties.round, cx.settings.snapshot_chunks);
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let (Some(it), Some(latest)) = (progress.get_mut(peer), &self.snapshot) else { return };
        let Sending { snapshot, chunk } =
            it.sending.get_or_insert_with(|| Sending { snapshot: Arc::clone(latest), chunk: 0 }).clone();
        (it.is_streaming, it.is_waiting) = (false, true);
        applied!(
            rulebook::SEND_SNAPSHOT,
            ["follower" = peer],
            ["nextIndex" = it.next, "lastIncludedIndex" = snapshot.last.1]
        );
        cx.note(Note::ChunkSent { to: peer, last: snapshot.last.1, chunk, chunks });
        cx.send(peer, ClassicMessage::InstallSnapshot { term, round, snapshot, chunk, chunks });
    }

    /// A follower says how many chunks it has stored: that is the next one to send.
    pub(super) fn on_stored(&mut self, from: ReplicaId, last: Place, asked: u8, stored: u8, cx: &mut Cx<'_>) {
        let Role::Leader { progress, .. } = &mut self.role else { return };
        let sending = progress.get_mut(from).and_then(|it| it.sending.as_mut());
        match sending.filter(|it| it.snapshot.last == last && it.chunk == asked) {
            Some(it) => {
                it.chunk = stored;
                self.on_joiner_progress(from, cx);
                self.send_chunk(from, cx);
            }
            // The answer to another chunk than the last one proves only that the follower lives.
            None => cx.note(Note::NothingNew { by: from }),
        }
    }

    /// Takes a chunk of a snapshot; with the last one the log begins anew after it.
    pub(super) fn on_chunk(
        &mut self,
        from: ReplicaId,
        (term, round): (u32, u32),
        snapshot: &Arc<Snapshot>,
        (chunk, chunks): (u8, u8),
        cx: &mut Cx<'_>,
    ) {
        if !self.hear_leader(from, term, 0, round, cx) {
            return;
        }
        let last = snapshot.last;
        let brings_nothing = last.1 <= self.commit_index || self.term_at(last.1) == Some(last.0);
        let is_new = check!(
            rulebook::NEW_SNAPSHOT,
            !brings_nothing,
            ["lastIncludedIndex" = last.1, "commitIndex" = self.commit_index],
            ["lastIncludedTerm" = last.0, "own" = self.term_at(last.1)]
        );
        if !is_new && self.options.enforces(Rule::KeepKnown) {
            self.partial = None;
            applied!(rulebook::KNOWN_SNAPSHOT, ["lastIncludedIndex" = last.1]);
            cx.note(Note::SnapshotKnown { last: last.1 });
            self.learn_commit(last.1, cx);
        } else {
            let is_same = |it: &Partial| (it.from, it.last) == (from, last);
            if chunk == 0 && !self.partial.as_ref().is_some_and(is_same) {
                self.partial = Some(Partial { from, last, stored: 0 });
            }
            let stored = match self.partial.as_mut().filter(|it| is_same(it)) {
                Some(it) => {
                    it.stored += u8::from(it.stored == chunk);
                    it.stored
                }
                None => 0,
            };
            if stored < chunks {
                applied!(rulebook::STORE_CHUNK, ["stored" = stored, "chunks" = chunks]);
                cx.note(Note::ChunkStored { last: last.1, stored, chunks });
                cx.send(from, ClassicMessage::Stored { term: self.current_term, round, last, chunk, stored });
                return;
            }
            self.install(snapshot, cx);
        }
        let outcome = AppendOutcome::Matches { index: last.1.max(self.commit_index) };
        cx.send(from, ClassicMessage::Appended { term: self.current_term, count: 0, outcome, round });
    }

    fn install(&mut self, snapshot: &Arc<Snapshot>, cx: &mut Cx<'_>) {
        let (epoch, end_offset) = snapshot.last;
        applied!(rulebook::INSTALL_SNAPSHOT, ["lastIncludedIndex" = end_offset], ["lastIncludedTerm" = epoch]);
        self.partial = None;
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
