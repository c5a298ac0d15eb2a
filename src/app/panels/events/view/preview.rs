//! The short previews in the *Next events* list, which say what each event would do if it ran now: for example, that
//! its node grants a vote or steps down. Each comes from running the event on a copy of the cluster.

use super::rows::NextEvent;
use crate::app::common::view::wording::{self, language};
use crate::raft::{AnyNote, Ballot, NoteCategory, Replica, ReplicaId, RoleKind, Status, Verdict};
use crate::session::Session;
use crate::sim::{Command, EventName, ExtendedNote, Placed, Sim, TraceEventKind};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Later rows have no preview.
const ROWS_MAX: usize = 40;

/// What an event did to a node that is running before and after it. The methods that build a clause take its
/// grammatical `subject`: the node's name, or "it".
struct NodeChange<'a> {
    phrases: Phrases<'a>,
    before: &'a Sim,
    after: &'a Sim,
    id: ReplicaId,
    old: Status,
    new: Status,
}

impl NodeChange<'_> {
    /// The node's own reports of what it did and decided in the event.
    fn notes(&self) -> impl DoubleEndedIterator<Item = AnyNote> {
        self.after
            .last_step()
            .iter()
            .filter_map(|event| if let TraceEventKind::Note(note) = event.what { Some(note) } else { None })
    }

    /// For each message that the node sent, whether it is a request, an acceptance or a rejection.
    fn sent_verdicts(&self) -> impl Iterator<Item = Verdict> {
        let events = self.after.last_step().iter();
        events.filter_map(|event| {
            if let TraceEventKind::Sent { summary, .. } = event.what { Some(summary.verdict) } else { None }
        })
    }

    /// The votes that a node has received, and those that it needs.
    fn tally(&self, id: ReplicaId) -> Option<(u32, u32)> {
        let tally = self.after.votes(id)?;
        let granted = tally.granted.intersection(tally.voters.all());
        Some((granted.len(), tally.voters.needed_with(granted)))
    }

    /// Describes a leader or a candidate that has stepped down.
    fn lost_role(&self, node: Sentence) -> Option<Sentence> {
        let has_withdrawn = matches!(self.new.role, RoleKind::Follower | RoleKind::Unattached);
        Some(match self.old.role {
            RoleKind::Leader if self.new.role != RoleKind::Leader => tr!("preview-steps-down", node = node),
            RoleKind::Candidate if has_withdrawn => tr!("preview-abandons-election", node = node),
            RoleKind::Prospective if has_withdrawn => tr!("preview-abandons-pre-vote", node = node),
            _ => return None,
        })
    }

    /// Describes how the node answers a request for a vote or a pre-vote. The candidate's tally in the text does not
    /// include this vote, which is still in flight.
    fn vote_response(&self, node: Sentence, note: AnyNote) -> Option<Sentence> {
        let (ballot, term) = (note.ballot()?, self.new.epoch);
        let candidate = note.vote().map(|(id, _)| id);
        let candidate_status = candidate.and_then(|id| self.after.status(id)).filter(|status| status.epoch == term);
        Some(match (ballot, self.new.voted) {
            (Ballot::Granted, _) if note.is_pre_vote() => tr!("preview-pre-vote", node = node),
            (Ballot::Granted, _) => match self.tally(candidate?) {
                Some((votes, need)) if candidate_status.is_some_and(|status| status.role == RoleKind::Candidate) => {
                    tr!("preview-vote", node = node, candidate = language().who(candidate?), votes = votes, need = need)
                }
                _ => tr!(for self.phrases, "preview-late-vote", node = node),
            },
            (Ballot::LogBehind, _) => tr!("preview-log-behind", node = node),
            (Ballot::HasLeader, _) => tr!("preview-has-leader", node = node),
            // If the voter has already voted for another node in this term, say for whom.
            (Ballot::TermTaken, Some(voted))
                if !note.is_pre_vote() && candidate_status.is_some() && Some(voted) != candidate =>
            {
                if voted == self.id {
                    tr!("preview-own-vote", node = node)
                } else {
                    tr!("preview-other-vote", node = node, other = language().who(voted))
                }
            }
            (Ballot::TermTaken, _) => tr!("preview-term-taken", node = node, term = self.phrases.term(term)),
            _ => tr!("preview-rejects", node = node),
        })
    }

    /// Describes how a candidate counts a response, if that does not change its role.
    fn vote_receipt(&self, node: Sentence) -> Option<Sentence> {
        let note = self.notes().rfind(|note| note.summary().theme == NoteCategory::Count && note.vote().is_some())?;
        let (votes, need) = self.tally(self.id).filter(|_| self.new.role == self.old.role)?;
        Some(match note.vote()? {
            (_voter, is_granted) if !is_granted => tr!("preview-count-rejection", node = node),
            _ if note.is_pre_vote() => tr!("preview-count-pre-vote", node = node, votes = votes, need = need),
            _ => tr!("preview-count", node = node, votes = votes, need = need),
        })
    }

    /// The most important decision or change of state, apart from a lost role.
    fn decision(&self, node: Sentence) -> Option<Sentence> {
        let Self { phrases, old, new, .. } = *self;
        let has_appended = new.end_offset > old.end_offset;
        let new_role = self.notes().filter_map(|note| note.role_change()).next_back().map(|change| change.to);
        Some(match new_role {
            Some(RoleKind::Leader) => tr!("preview-leader", node = node),
            Some(RoleKind::Candidate) => tr!("preview-candidate", node = node, term = phrases.term(new.epoch)),
            _ if self.notes().any(|note| note.summary().theme == NoteCategory::TRUNCATION) => {
                tr!(for phrases, "preview-truncates", node = node, entries_word = phrases.terminology.entries)
            }
            // A leader's commit is news to the cluster. A follower's is mentioned only if it appended nothing.
            _ if let Some(end @ 1..) = new.committed
                && new.committed > old.committed
                && (new.role == RoleKind::Leader || !has_appended) =>
            {
                tr!("preview-commits", node = node, entry = phrases.entry(end - 1))
            }
            _ if let Some(response) = self.notes().rev().find_map(|note| self.vote_response(node.clone(), note)) => {
                response
            }
            Some(RoleKind::Prospective) => tr!("preview-prospective", node = node),
            _ if let Some(count) = self.vote_receipt(node.clone()) => count,
            _ if has_appended => tr!("preview-appends", node = node, entry = phrases.entry(new.end_offset - 1)),
            _ if self.sent_verdicts().any(|verdict| verdict == Verdict::Refused) => tr!("preview-rejects", node = node),
            _ if let Some(leader) = new.leader.filter(|&id| id != self.id && old.leader != Some(id)) => {
                tr!("preview-follows", node = node, leader = language().who(leader))
            }
            _ if new.epoch > old.epoch => tr!("preview-term", node = node, term = phrases.term(new.epoch)),
            _ => return None,
        })
    }

    /// Describes an event without a decision, such as a heartbeat that only resets a timer.
    fn routine(&self, node: Sentence) -> Sentence {
        let Self { before, after, id, .. } = *self;
        let progress = |sim: &Sim| {
            Some(sim.replica(id)?.peers()?.iter().map(|peer| (peer.matched, peer.next)).collect::<Vec<_>>())
        };
        let is_waiting_note =
            |(_, note)| matches!(note, ExtendedNote::TaskQueued { .. } | ExtendedNote::NodeBusy { .. });
        match self.sent_verdicts().count() {
            _ if after.last_trace().notes().any(is_waiting_note) => tr!("preview-busy", node = node),
            _ if progress(before) != progress(after) => tr!("preview-progress", node = node),
            // `campaign` is the pending election timeout, which changes when the timer is reset.
            _ if self.new.role == self.old.role && before.campaign(id) != after.campaign(id) => {
                tr!("preview-resets", node = node)
            }
            0 => tr!("preview-nothing"),
            count => tr!("preview-sends", node = node, count = count),
        }
    }
}

/// The effects of an event on its node, the most important first.
pub fn preview_sentence(phrases: Phrases<'_>, before: &Sim, after: &Sim, event: EventName) -> Option<Sentence> {
    let id = event.place();
    let (old, causes_violation) = (before.replica(id)?.status(), after.violations().len() > before.violations().len());
    // A preview starts with the node's bare number. After the warning about a violation, it needs the full `node 3`.
    let node = || if causes_violation { language().who(id) } else { language().mark(id) };
    let text =
        match after.replica(id).map(|replica| NodeChange { phrases, before, after, id, old, new: replica.status() }) {
            None => tr!("preview-stops", node = node()),
            Some(change) if let Some(first) = change.lost_role(node()) => match change.decision(tr!("preview-it")) {
                Some(second) => tr!("preview-both", first = first, second = second),
                None => first,
            },
            Some(change) => change.decision(node()).unwrap_or_else(|| change.routine(node())),
        };
    Some(if causes_violation { tr!("preview-violation", effect = text) } else { text })
}

/// One line for each of the first events. It is empty for an event of a client or of a node that is not running.
#[must_use]
pub fn previews(session: &Session, events: &[NextEvent]) -> Vec<String> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let preview = |next: &NextEvent| {
        let mut after = sim.clone();
        after.apply(Placed::by_hand(sim.steps(), session.playhead_us(), Command::RunNow { event: next.name })).ok()?;
        Some(wording::plain(session, &preview_sentence(phrases, sim, &after, next.name)?))
    };
    events.iter().take(ROWS_MAX).map(|next| preview(next).unwrap_or_default()).collect()
}
