//! What each next event would do if it ran now, from running it on a copy of the cluster.

use super::rows::NextEvent;
use crate::app::common::view::wording::{self, language};
use crate::raft::{AnyNote, Ballot, Replica, ReplicaId, ReplicaSet, RoleKind, Status, Theme, Verdict};
use crate::session::Session;
use crate::sim::{Command, EventName, ExtendedNote, Placed, Sim, What};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Later rows have no preview.
const ROWS_MAX: usize = 40;

/// The response to a request for a vote or a pre-vote.
fn ballot(say: Phrases<'_>, after: &Sim, id: ReplicaId, note: AnyNote, from: ReplicaId) -> Option<Sentence> {
    let (node, status) = (language().mark(id), after.status(id)?);
    let (candidate, term) = (note.vote().map_or(from, |(other, _)| other), status.epoch);
    Some(match (note.ballot()?, status.voted) {
        (Ballot::Granted, _) if note.is_pre_vote() => tr!("preview-pre-vote", node = node),
        (Ballot::Granted, _) => {
            let is_waiting = |it: Status| (it.role, it.epoch) == (RoleKind::Candidate, term);
            let tally = after.votes(candidate).filter(|_| after.status(candidate).is_some_and(is_waiting));
            let Some(voters) = tally.map(|it| it.voters) else { return Some(tr!("preview-late-vote", node = node)) };
            let has_voted =
                |&it: &ReplicaId| after.status(it).is_some_and(|it| (it.epoch, it.voted) == (term, Some(candidate)));
            let votes: ReplicaSet = voters.all().iter().filter(has_voted).collect();
            let (candidate, need) = (language().who(candidate), voters.needed_with(votes));
            tr!("preview-vote", node = node, candidate = candidate, votes = votes.len(), need = need)
        }
        (Ballot::LogBehind, _) => tr!("preview-log-behind", node = node),
        (Ballot::HasLeader, _) => tr!("preview-has-leader", node = node),
        (Ballot::TermTaken, Some(voted)) if !note.is_pre_vote() && after.status(candidate)?.epoch == term => {
            if voted == id {
                tr!("preview-own-vote", node = node)
            } else {
                tr!("preview-other-vote", node = node, other = language().who(voted))
            }
        }
        (Ballot::TermTaken, _) => tr!("preview-term-taken", node = node, term = say.term(term)),
        _ => tr!("preview-rejects", node = node),
    })
}

/// The most important effect of an event on its node.
pub fn effect(say: Phrases<'_>, before: &Sim, after: &Sim, event: EventName) -> Option<Sentence> {
    let (id, trace) = (event.place(), after.last_trace());
    let (node, old) = (language().mark(id), before.replica(id)?);
    let Some(new) = after.replica(id) else { return Some(tr!("preview-stops", node = node)) };
    if trace.notes().any(|(_, it)| matches!(it, ExtendedNote::TaskQueued { .. } | ExtendedNote::NodeBusy { .. })) {
        return Some(tr!("preview-busy", node = node));
    }
    let (was, is, tally) = (old.status(), new.status(), new.votes());
    let notes = || trace.events.iter().filter_map(|it| if let What::Note(note) = it.what { Some(note) } else { None });
    let sent = || {
        trace.events.iter().filter_map(|it| if let What::Sent { summary, .. } = it.what { Some(summary) } else { None })
    };
    let has = |theme| notes().any(|note| note.summary().theme == theme);
    let from = if let EventName::Delivery { from, .. } = event { from } else { id };
    let progress = |peers: Option<Vec<crate::raft::PeerView>>| {
        peers.map(|all| all.iter().map(|it| (it.matched, it.next)).collect::<Vec<_>>())
    };
    Some(match notes().filter_map(|note| note.role_change()).next_back().map(|it| it.to) {
        Some(RoleKind::Leader) => tr!("preview-leader", node = node),
        Some(RoleKind::Candidate) => tr!("preview-candidate", node = node, term = say.term(is.epoch)),
        _ if let Some(response) = notes().find_map(|note| ballot(say, after, id, note, from)) => response,
        Some(RoleKind::Prospective) => tr!("preview-prospective", node = node),
        None if has(Theme::Count) => {
            let granted = tally.granted.intersection(tally.voters.all());
            tr!("preview-count", node = node, votes = granted.len(), need = tally.voters.needed_with(granted))
        }
        _ if was.role == RoleKind::Leader && is.role != RoleKind::Leader => tr!("preview-steps-down", node = node),
        _ if has(Theme::Cut) => tr!("preview-truncates", node = node, entries_word = say.1.entries),
        _ if is.end_offset > was.end_offset => {
            tr!("preview-appends", node = node, entry = say.entry(is.end_offset - 1))
        }
        _ if let Some(end @ 1..) = is.committed.filter(|_| is.committed > was.committed) => {
            tr!("preview-commits", node = node, entry = say.entry(end - 1))
        }
        _ if sent().any(|it| it.verdict == Verdict::Refused) => tr!("preview-rejects", node = node),
        _ if let Some(leader) = is.leader.filter(|&it| it != id && was.leader != Some(it)) => {
            tr!("preview-follows", node = node, leader = language().who(leader))
        }
        _ if is.epoch > was.epoch => tr!("preview-term", node = node, term = say.term(is.epoch)),
        _ if progress(old.peers()) != progress(new.peers()) => tr!("preview-progress", node = node),
        _ if is.role == was.role && before.campaign(id) != after.campaign(id) => tr!("preview-resets", node = node),
        _ if sent().next().is_some() => tr!("preview-sends", node = node, count = sent().count()),
        _ => tr!("preview-nothing"),
    })
}

/// One line for each of the first events. It is empty for an event of a client or of a node that is not running.
#[must_use]
pub fn previews(session: &Session, events: &[NextEvent]) -> Vec<String> {
    let (sim, say) = (session.sim(), wording::phrases(session));
    let preview = |next: &NextEvent| {
        let mut after = sim.clone();
        after.apply(Placed::by_hand(sim.steps(), session.playhead_us(), Command::RunNow { event: next.name })).ok()?;
        Some(wording::plain(session, &effect(say, sim, &after, next.name)?))
    };
    events.iter().take(ROWS_MAX).map(|next| preview(next).unwrap_or_default()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::panels::events::view::rows::next_events;
    use crate::raft::Family;
    use crate::scenario::Run;
    use crate::sim::{Stream, scale};
    use std::collections::BTreeSet;

    /// The kind of a preview, and whether the event had that effect. It reads only the text and the two states.
    fn check(text: &str, before: &Sim, after: &Sim) -> (&'static str, bool) {
        let numbers: Vec<u64> = text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect();
        let id = |index: usize| ReplicaId(u8::try_from(numbers[index] - 1).unwrap());
        if text == "no log or vote changes" {
            let state = |sim: &Sim, id| sim.status(id).map(|it| (it.epoch, it.voted, it.end_offset, it.committed));
            return ("nothing", before.ids().all(|id| state(before, id) == state(after, id)));
        }
        let [was, is] = [before, after].map(|sim| sim.status(id(0)).unwrap());
        let has_voted_for = |candidate| {
            let all = after.ids().filter_map(|id| after.status(id));
            all.filter(|it| (it.epoch, it.voted) == (is.epoch, Some(candidate))).count() as u64
        };
        let majority = u64::from(after.replicas() / 2 + 1);
        let claims: [(&str, &dyn Fn() -> bool); 13] = [
            ("grants:", &|| is.voted == Some(id(1)) && numbers[2..] == [has_voted_for(id(1)), majority]),
            ("voted for itself", &|| is.voted == Some(id(0))),
            ("it voted for", &|| is.voted == Some(id(1))),
            ("already in", &|| u64::from(is.epoch) == numbers[1] && is.voted == was.voted),
            ("becomes the leader", &|| was.role != is.role && is.role == RoleKind::Leader),
            ("starts an election", &|| is.epoch > was.epoch && u64::from(is.epoch) == numbers[1]),
            ("has counted", &|| numbers[2] == majority && is.role != RoleKind::Leader),
            ("steps down", &|| was.role == RoleKind::Leader && is.role != was.role),
            ("log grows", &|| is.end_offset > was.end_offset),
            ("as committed", &|| is.committed > was.committed),
            ("follows", &|| is.leader == Some(id(1))),
            ("adopts", &|| is.epoch > was.epoch && u64::from(is.epoch) == numbers[1]),
            ("resets its timer", &|| before.campaign(id(0)) != after.campaign(id(0))),
        ];
        let claim = claims.iter().find(|(words, _)| text.contains(words));
        claim.map_or(("other", true), |(words, holds)| (*words, holds()))
    }

    #[test]
    fn a_preview_says_what_its_event_then_does() {
        let mut kinds = BTreeSet::new();
        for (family, seed) in Family::ALL.into_iter().flat_map(|family| (0..12_u8).map(move |seed| (family, seed))) {
            let run = Run { replicas: 3 + seed % 3, seed: seed.into(), ..Run::of(family).into_new_run() };
            let mut session = Session::from_run(run).unwrap();
            let mut random = Stream::of_link(seed.into(), ReplicaId(0), ReplicaId(1));
            for value in 0..150 {
                if let Some((replica, _)) = session.leader().filter(|_| scale(random.draw(), 8) == 0) {
                    session.act(Command::Append { replica, key: 0, value, count: 1 }).unwrap();
                }
                let events = next_events(&session, 1 + usize::from(seed)).0;
                let event = &events[scale(random.draw(), u32::try_from(events.len()).unwrap()) as usize];
                let (text, before) = (previews(&session, std::slice::from_ref(event)).remove(0), session.sim().clone());
                session.act(Command::RunNow { event: event.name }).unwrap();
                let (kind, holds) = check(&text, &before, session.sim());
                assert!(holds, "{text}\n#{}", session.run().to_link());
                kinds.insert(kind);
            }
        }
        assert_eq!(kinds.len(), 15, "{kinds:?}");
    }
}
