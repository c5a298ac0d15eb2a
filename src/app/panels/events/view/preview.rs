//! The short previews in the *Next events* list, which say what each event would do if it ran now: for example, that
//! its node grants a vote or steps down. Each comes from running the event on a copy of the cluster.

use super::rows::NextEvent;
use crate::decision::Replay;
use crate::raft::{AnyNote, Ballot, NoteCategory, Replica, ReplicaId, RoleKind, Status, Verdict};
use crate::report::inputs::is_notable;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{DiskNote, EventName, InputSource, Sim, TraceEventKind, disk_notes_of, notes_of};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Later rows have no preview.
const ROWS_MAX: usize = 40;

/// What an event did to a node that is running before and after it. Its methods build clauses without a subject,
/// such as "steps down".
struct NodeChange<'a> {
    phrases: Phrases,
    before: &'a Sim,
    after: &'a Sim,
    id: ReplicaId,
    old_status: Status,
    new_status: Status,
}

impl NodeChange<'_> {
    /// The node's own reports of what it did and decided in the event.
    fn notes(&self) -> impl DoubleEndedIterator<Item = AnyNote> {
        notes_of(self.after.last_step())
    }

    /// For each message that the node sent, whether it is a request, an acceptance or a rejection.
    fn sent_verdicts(&self) -> impl Iterator<Item = Verdict> {
        let events = self.after.last_step().iter();
        events.filter_map(|event| {
            if let TraceEventKind::Sent { summary, .. } = event.kind { Some(summary.verdict) } else { None }
        })
    }

    /// The votes that the node has received, and those that it needs.
    fn tally(&self) -> Option<(u32, u32)> {
        let tally = self.after.votes(self.id)?;
        let granted_votes = tally.granted.intersection(tally.voters.all());
        Some((granted_votes.len(), tally.voters.needed_with(granted_votes)))
    }

    /// Describes a leader or a candidate that has stepped down.
    fn lost_role(&self) -> Option<Sentence> {
        let has_withdrawn = matches!(self.new_status.role, RoleKind::Follower | RoleKind::Unattached);
        Some(match self.old_status.role {
            RoleKind::Leader if self.new_status.role != RoleKind::Leader => tr!("preview-steps-down"),
            RoleKind::Candidate if has_withdrawn => tr!("preview-abandons-election"),
            RoleKind::Prospective if has_withdrawn => tr!("preview-abandons-pre-vote"),
            _ => return None,
        })
    }

    /// Describes how the node answers a request for a vote or a pre-vote.
    fn vote_response(&self, note: AnyNote) -> Option<Sentence> {
        let (ballot, term) = (note.ballot()?, self.new_status.epoch);
        let candidate = note.vote().map(|(id, _)| id);
        let candidate_status = candidate.and_then(|id| self.after.status(id)).filter(|status| status.epoch == term);
        Some(match (ballot, self.new_status.voted) {
            (Ballot::Granted, _) if note.is_pre_vote() => tr!("preview-pre-vote"),
            (Ballot::Granted, _) if candidate_status.is_some_and(|status| status.role == RoleKind::Candidate) => {
                tr!("preview-vote", candidate = language().who(candidate?))
            }
            (Ballot::Granted, _) => tr!(for self.phrases, "preview-late-vote"),
            (Ballot::LogBehind, _) => tr!("preview-log-behind"),
            (Ballot::HasLeader, _) => tr!("preview-has-leader"),
            // If the voter has already voted for another node in this term, say for whom.
            (Ballot::TermTaken, Some(voted_for))
                if !note.is_pre_vote() && candidate_status.is_some() && Some(voted_for) != candidate =>
            {
                if voted_for == self.id {
                    tr!("preview-own-vote")
                } else {
                    tr!("preview-other-vote", other = language().who(voted_for))
                }
            }
            (Ballot::TermTaken, _) => tr!("preview-term-taken", term = self.phrases.term(term)),
            _ => tr!("preview-rejects"),
        })
    }

    /// Describes how a candidate counts a response, if that does not change its role.
    fn vote_receipt(&self) -> Option<Sentence> {
        let note =
            self.notes().rfind(|note| note.summary().category == NoteCategory::Count && note.vote().is_some())?;
        let (vote_count, votes_needed) = self.tally().filter(|_| self.new_status.role == self.old_status.role)?;
        Some(match note.vote()? {
            (_voter, is_granted) if !is_granted => tr!("preview-count-rejection"),
            _ if note.is_pre_vote() => {
                tr!("preview-count-pre-vote", votes = vote_count, need = votes_needed)
            }
            _ => tr!("preview-count", votes = vote_count, need = votes_needed),
        })
    }

    /// The most important decision or change of state, apart from a lost role.
    fn decision(&self) -> Option<Sentence> {
        let Self { phrases, old_status, new_status, .. } = *self;
        let has_appended = new_status.end_offset > old_status.end_offset;
        let new_role = self.notes().filter_map(|note| note.role_change()).next_back().map(|change| change.to);
        Some(match new_role {
            Some(RoleKind::Leader) => tr!("preview-leader"),
            Some(RoleKind::Candidate) => {
                tr!("preview-candidate", term = phrases.term(new_status.epoch))
            }
            _ if self.notes().any(|note| note.summary().category == NoteCategory::Truncation) => {
                tr!(for phrases, "preview-truncates", entries_word = phrases.terminology().entries)
            }
            // Only a changed rule lets a node delete entries that do not conflict.
            _ if new_status.end_offset < old_status.end_offset => {
                tr!("preview-deletes", entry = phrases.entry(new_status.end_offset))
            }
            // A leader's commit is news to the cluster. A follower's is mentioned only if it appended nothing.
            _ if let Some(commit_end @ 1..) = new_status.committed
                && new_status.committed > old_status.committed
                && (new_status.role == RoleKind::Leader || !has_appended) =>
            {
                tr!("preview-commits", entry = phrases.entry(commit_end - 1))
            }
            _ if let Some(response_clause) = self.notes().rev().find_map(|note| self.vote_response(note)) => {
                response_clause
            }
            Some(RoleKind::Prospective) => tr!("preview-prospective"),
            _ if let Some(vote_count_clause) = self.vote_receipt() => vote_count_clause,
            _ if has_appended => {
                tr!("preview-appends", entry = phrases.entry(new_status.end_offset - 1))
            }
            _ if self.sent_verdicts().any(|verdict| verdict == Verdict::Refused) => {
                tr!("preview-rejects")
            }
            _ if let Some(leader) = new_status.leader.filter(|&id| id != self.id && old_status.leader != Some(id)) => {
                tr!("preview-follows", leader = language().who(leader))
            }
            _ if new_status.epoch > old_status.epoch => {
                tr!("preview-term", term = phrases.term(new_status.epoch))
            }
            _ => return None,
        })
    }

    /// Describes an event without a decision, such as a heartbeat that only resets a timer.
    fn routine(&self) -> Sentence {
        let Self { before, after, id, .. } = *self;
        let follower_progress = |sim: &Sim| {
            Some(sim.replica(id)?.peers()?.iter().map(|peer| (peer.matched, peer.next)).collect::<Vec<_>>())
        };
        let is_waiting_note = |(_, note)| matches!(note, DiskNote::TaskQueued { .. } | DiskNote::NodeBusy { .. });
        match self.sent_verdicts().count() {
            _ if disk_notes_of(after.last_step()).any(is_waiting_note) => tr!("preview-busy"),
            _ if follower_progress(before) != follower_progress(after) => tr!("preview-progress"),
            // `campaign` is the pending election timeout, which changes when the timer is reset.
            _ if self.new_status.role == self.old_status.role && before.campaign(id) != after.campaign(id) => {
                tr!("preview-resets")
            }
            0 => tr!("preview-nothing"),
            sent_count => tr!("preview-sends", count = sent_count),
        }
    }
}

/// The effects of one input of an event on its node, the most important first.
pub fn preview_sentence(phrases: Phrases, before: &Sim, after: &Sim, event: EventName) -> Option<Sentence> {
    let id = event.place();
    let (old_status, causes_violation) =
        (before.replica(id)?.status(), after.violations().len() > before.violations().len());
    let with_subject = |effect: Sentence| tr!("preview-one", node = language().who(id), effect = effect);
    let text = match after.replica(id).map(|replica| NodeChange {
        phrases,
        before,
        after,
        id,
        old_status,
        new_status: replica.status(),
    }) {
        None => with_subject(tr!("preview-stops")),
        Some(change) => match (change.lost_role(), change.decision()) {
            (Some(first), Some(second)) => {
                tr!("preview-both", node = language().who(id), first = first, second = second)
            }
            (lost_role, decision) => with_subject(lost_role.or(decision).unwrap_or_else(|| change.routine())),
        },
    };
    Some(if causes_violation { tr!("preview-violation", effect = text) } else { text })
}

/// One line for each of the first events. It is empty for an event of a client or of a node that is not running.
#[must_use]
pub fn previews(session: &Session, events: &[NextEvent]) -> Vec<String> {
    let phrases = wording::phrases(session);
    let preview = |next_event: &NextEvent| {
        let (replay, id) = (Replay::of_pending_event(session, next_event.name)?, next_event.name.place());
        let told_inputs = replay.inputs.iter().filter(|input| input.is_trigger || is_notable(input.after.last_step()));
        let clauses = told_inputs.filter_map(|input| {
            if input.source == InputSource::Message(id) && !is_notable(input.after.last_step()) {
                Some(tr!("preview-one", node = language().who(id), effect = tr!("preview-own-fetch")))
            } else {
                preview_sentence(phrases, &input.before, &input.after, next_event.name)
            }
        });
        Some(wording::plain(
            session,
            &clauses.reduce(|first, second| tr!("preview-then", first = first, second = second))?.capital(),
        ))
    };
    events.iter().take(ROWS_MAX).map(|next_event| preview(next_event).unwrap_or_default()).collect()
}
