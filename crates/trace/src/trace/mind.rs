//! What is known of a node, from what was printed so far.

use super::detail::Instead;
use super::line::{Kind, Known, Message};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The number of entries at the end of a log whose terms are kept.
pub(super) const ENTRIES: u64 = 200;

/// What a node has heard of its leader's log since its own log was printed last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Heard {
    /// Something came that may make it cut its log.
    pub may_cut: bool,
    /// Something came that gives no reason to.
    pub changes_nothing: bool,
}

/// A node, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mind {
    pub is_down: bool,
    pub role: Option<RoleKind>,
    pub term: Option<u32>,
    /// Whom it voted for last, and in which term.
    pub voted: Option<(u32, ReplicaId)>,
    /// The leader that it knows, and of which term.
    pub leader: Option<(u32, ReplicaId)>,
    pub commit: Option<u64>,
    /// The index of its last entry.
    pub last: Option<u64>,
    /// The terms of entries, by their indices.
    pub log: BTreeMap<u64, u32>,
    pub applied: Option<u64>,
    /// Who votes, as far as it says so.
    pub voters: Option<ReplicaSet>,
    /// Who granted it a vote in its term, as far as that was printed.
    pub granted: ReplicaSet,
    /// Whether its lines say where its log ends, and all that is in it. Otherwise `last` and `log` are what can be worked out, which is
    /// good enough to be shown, and no proof.
    pub(super) prints_last: bool,
    pub(super) prints_log: bool,
    /// The term of its last entry, if its last line said so.
    pub(super) said_term: Option<u32>,
    /// Whether its start was printed, so that others would be, too.
    pub(super) prints_starts: bool,
    /// Whether it has started again and has said nothing since.
    pub(super) is_fresh: bool,
    /// The candidate whose request has brought it to this term, so that it has voted for nobody else in it.
    pub(super) is_free_for: Option<(u32, ReplicaId)>,
    /// Whether answers to its requests for votes were printed since it stood.
    pub(super) prints_votes: bool,
    /// The last request for a vote from each candidate, and the term and the index of the last entry when it came.
    pub(super) asked: BTreeMap<u8, (Message, Option<(u32, u64)>)>,
    /// The last request from each leader, what the log had in place of its previous entry, and `agrees` before it.
    pub(super) appended: BTreeMap<u8, (Message, Option<Instead>, Option<u64>)>,
    /// The last indexes of the snapshots that it has received, unless it has applied a later entry.
    pub(super) snapshots: BTreeSet<Option<u64>>,
    /// Whether `last` is only a lower bound.
    #[doc(hidden)]
    pub may_have_more: bool,
    pub(super) heard: Heard,
    /// Up to where its log agrees with that of this term's leader; `None` if nobody can tell.
    pub(super) agrees: Option<u64>,
    /// Whether that leader was heard at all.
    pub(super) has_heard: bool,
    /// The highest index for which it told a leader that it has it.
    pub(super) promised: u64,
    /// For each node, how many requests to it may still be answered: those that were sent in this term, and those before.
    pub(super) open: BTreeMap<u8, (u32, u32)>,
    /// The highest term in a message that it must not ignore.
    pub(super) told: u32,
    /// As a leader: its last entry when it was elected, and what each follower has said to have.
    pub(super) elected: Option<u64>,
    pub(super) matched: BTreeMap<u8, u64>,
    /// Whether its commit index was printed since it leads.
    pub(super) leads_from: Option<u64>,
    /// Whether the log covers its current term from the start, so that no vote for it can be missing.
    pub(super) is_term_complete: bool,
    /// Whether it has stated no term since a gap in the log.
    pub(super) is_after_gap: bool,
    /// The number of votes that it says it has.
    pub(super) tally: u32,
    /// Whether its voters may have changed in a gap of the log.
    pub(super) has_stale_voters: bool,
    /// The highest term that it has provably persisted, and the same for a vote.
    pub(super) durable_term: u32,
    pub(super) durable_vote_term: u32,
    /// Whether it is restarting and may have logged a term or vote that it had not yet persisted.
    pub(super) is_initializing: bool,
    /// Whether it has reported a lost log. A crash loop repeats that report.
    pub(super) has_lost_log: bool,
    /// Whether a peer has failed to reach it since its last line.
    pub(super) is_unreachable: bool,
}

impl Mind {
    /// The term and the index of its last entry, if it says so.
    pub(super) fn end(&self) -> Option<(u32, u64)> {
        let last = self.last.filter(|_| self.prints_last)?;
        let term = if last == 0 { Some(0) } else { self.said_term };
        Some((term?, last))
    }

    /// It starts: what was on its disk is still there, or ought to be.
    pub(super) fn start(&mut self, stored_term: Option<u32>) {
        if self.is_initializing && stored_term >= Some(self.durable_term) {
            self.term = self.term.min(stored_term);
            self.voted = self.voted.filter(|&(term, _)| term <= self.durable_vote_term);
        }
        let Self { last, promised, prints_last, prints_log, .. } = *self;
        let (is_fresh, agrees, log) = (self.term.is_some(), Some(0), std::mem::take(&mut self.log));
        *self = Self {
            is_fresh,
            agrees,
            prints_starts: true,
            last,
            log,
            promised,
            prints_last,
            prints_log,
            ..self.lasting()
        };
    }

    pub(super) fn persisted(&mut self, term: u32) {
        self.durable_term = self.durable_term.max(term);
    }

    /// What survives both a restart and a gap in the log.
    fn lasting(&self) -> Self {
        let Self { term, voted, voters, has_stale_voters, durable_term, durable_vote_term, has_lost_log, .. } = *self;
        Self { term, voted, voters, has_stale_voters, durable_term, durable_vote_term, has_lost_log, ..Self::default() }
    }

    /// Forgets everything that missing lines could have changed unnoticed.
    pub(super) fn skip_gap(&mut self) {
        *self =
            Self { role: self.role, leader: self.leader, has_stale_voters: true, is_after_gap: true, ..self.lasting() };
    }

    /// It goes to another term.
    pub(super) fn enter(&mut self, term: u32) {
        // What it heard in this term before the trace began is not known.
        self.is_term_complete = self.term.is_some() && !self.is_after_gap;
        let agrees = self.is_term_complete.then_some(0);
        self.tally = 0;
        self.term = Some(term);
        self.role = self.role.map(|_| RoleKind::Follower);
        self.granted = ReplicaSet::default();
        (self.elected, self.leads_from, self.agrees, self.prints_votes) = (None, None, agrees, false);
        self.matched.clear();
        self.has_heard = false;
        self.open.values_mut().for_each(|(now, before)| *before += std::mem::take(now));
    }

    /// An answer comes from a node. Gives whether it certainly belongs to a request of this term: a late one may be dropped,
    /// whatever it says.
    pub(super) fn is_timely(&mut self, from: ReplicaId) -> bool {
        let (now, before) = self.open.entry(from.0).or_default();
        let is_timely = *before == 0 && *now > 0;
        let count = if is_timely { now } else { before };
        *count = count.saturating_sub(1);
        is_timely
    }

    /// Its log ends there now.
    pub(super) fn set_last(&mut self, last: u64) {
        if self.last.replace(last) != Some(last) {
            self.heard = Heard::default();
        }
        self.log = self.log.split_off(&last.saturating_sub(ENTRIES));
        self.log.split_off(&last.saturating_add(1));
    }

    /// Whether the entry before new ones is there: `None` if nobody can tell.
    pub(super) fn has(&self, index: u64, term: Option<u32>) -> Option<bool> {
        if index == 0 {
            return Some(true);
        }
        if self.last.filter(|_| self.prints_last)? < index {
            return Some(false);
        }
        Some(*self.log.get(&index).filter(|_| self.prints_log)? == term?)
    }

    /// What its printed log has in place of a request's previous entry, if it certainly lacks that entry.
    fn lacks_previous(&self, request: &Message) -> Option<Instead> {
        let index = request.index.filter(|&index| self.has(index, request.log_term) == Some(false))?;
        let ends = self.last.filter(|&last| last < index).map(Instead::Ends);
        ends.or_else(|| self.log.get(&index).copied().map(Instead::Term))
    }

    /// The line of a request also states the log, which may have changed since the node's previous line.
    pub(super) fn compare_again(&mut self, request: &Message) {
        let (lacked, end) = (self.lacks_previous(request), self.end());
        let from = request.from.0;
        match (request.kind, self.appended.get_mut(&from), self.asked.get_mut(&from)) {
            _ if request.is_answer => {}
            (Kind::Append, Some(appended), _) if request.entries.is_some() => appended.1 = lacked,
            (Kind::Vote, _, Some(asked)) => asked.1 = end,
            _ => {}
        }
    }

    /// Whether a snapshot explains that it applies this index next. Some programs print the snapshot's own index.
    pub(super) fn may_skip_to(&self, index: u64) -> bool {
        let explains = |last: &Option<u64>| last.is_none_or(|last| (last..=last + 1).contains(&index));
        self.snapshots.iter().any(|last| explains(last) && (self.applied < Some(index) || *last == Some(index)))
    }

    /// It has received a leader's entries, heartbeat or snapshot.
    pub(super) fn hear_append(&mut self, message: &Message) {
        if message.kind == Kind::Snapshot {
            self.snapshots.insert(message.index);
            if self.snapshots.len() as u64 > ENTRIES {
                self.snapshots = BTreeSet::from([None]);
            }
        }
        let fits = message.index.and_then(|index| self.has(index, message.log_term));
        let (Kind::Append, Some(prev), Some(count)) = (message.kind, message.index, message.entries) else {
            // Nobody can tell what this does to its log.
            (self.heard.may_cut, self.agrees) = (true, None);
            self.appended.insert(message.from.0, (message.clone(), None, None));
            return;
        };
        let end = prev + u64::from(count);
        let is_known = |(index, term): (u64, &u32)| self.log.get(&index) == Some(term);
        let has_all =
            self.prints_log && message.terms.len() == count as usize && (prev + 1..).zip(&message.terms).all(is_known);
        let is_old = message.term.zip(self.term).is_some_and(|(theirs, own)| theirs < own);
        let changes_nothing = is_old || fits == Some(true) && has_all || self.last.is_some_and(|last| prev > last);
        self.heard.may_cut |= !changes_nothing;
        self.heard.changes_nothing |= changes_nothing;
        let before = self.agrees;
        if !is_old {
            // Until it refuses them.
            self.agrees = self.agrees.map(|agrees| agrees.max(end));
            self.has_heard = true;
        }
        self.appended.insert(message.from.0, (message.clone(), self.lacks_previous(message), before));
    }

    /// It has taken the entries of a message.
    pub(super) fn take(&mut self, message: &Message) {
        let (Some(prev), Some(count)) = (message.index, message.entries) else { return };
        let end = prev + u64::from(count);
        self.promised = self.promised.max(end);
        if let Some(term) = message.log_term.filter(|_| prev > 0) {
            self.log.insert(prev, term);
        }
        let differs = |(index, term): (u64, &u32)| self.log.get(&index).is_some_and(|own| own != term);
        let cuts = (prev + 1..).zip(&message.terms).any(differs);
        let knows_all = message.terms.len() == count as usize;
        match self.last {
            Some(last) if last > end && !cuts && knows_all => {}
            Some(last) if last > end && !cuts => self.last = None,
            _ if count > 0 => self.set_last(end),
            _ => {}
        }
        self.log.extend((prev + 1..).zip(message.terms.iter().copied()));
    }

    /// What a line says of its log.
    pub(super) fn set_log(&mut self, now: &Known) {
        if now.last.is_some() || now.log.is_some() {
            (self.prints_last, self.prints_log) = (true, now.log.is_some());
            self.said_term = now.last_term.or_else(|| now.log.as_ref()?.last().copied());
        }
        if let Some(terms) = &now.log {
            let last = terms.len() as u64;
            self.log = (1..).zip(terms.iter().copied()).collect();
            self.set_last(last);
        }
        if let (Some(last), Some(term)) = (self.last, now.last_term) {
            self.log.insert(last, term);
        }
    }
}
