//! The captions of a run that shows how Raft can reach the state in the state
//! editor.
//!
//! That run is divided into [`Episode`]s: each election, the rest of each term, and the final faults. At the end of
//! each, a caption beside the cluster says who crashed, who was elected, and which entries were replicated.

use crate::raft::{Family, ReplicaSet};
use crate::report::wording::language;
use crate::setup::history::{Episode, GainedEntries};
use crate::text::Sentence;
use crate::tr;

fn entry_range(GainedEntries { first, last, .. }: GainedEntries) -> Sentence {
    if first == last { tr!("history-entry", index = first) } else { tr!("history-entries", first = first, last = last) }
}

/// The senders and receivers of lost messages. Senders with the same receivers are named together.
fn lost_message_groups(episode: &Episode) -> Vec<(ReplicaSet, ReplicaSet)> {
    let mut groups: Vec<(ReplicaSet, ReplicaSet)> = Vec::new();
    for (&sender, &receivers) in &episode.lost_messages {
        match groups.iter_mut().find(|(_, group_receivers)| *group_receivers == receivers) {
            Some((senders, _)) => senders.insert(sender),
            None => groups.push((ReplicaSet::only(sender), receivers)),
        }
    }
    groups
}

/// One sentence for each change in an episode; empty if it changes nothing. Only the final episode, which follows the
/// last term, has no `term_summary`.
pub(super) fn caption(episode: &Episode) -> Sentence {
    let phrases = language().for_family(Family::Classic);
    let names_if_any = |nodes: ReplicaSet| (!nodes.is_empty()).then(|| phrases.nodes(nodes));
    let leader = || Some(language().who(episode.term_summary?.leader?));
    let mut sentences = Vec::new();
    sentences.extend(names_if_any(episode.restarted).map(|nodes| tr!("history-restarted", nodes = nodes)));
    sentences.extend(names_if_any(episode.crashed).map(|nodes| tr!("history-crashed", nodes = nodes)));
    if let Some(term_summary) = episode.term_summary.filter(|_| episode.is_election) {
        let (term, nodes) = (phrases.term(term_summary.term), phrases.nodes(term_summary.voters));
        sentences.push(match (leader(), episode.failed_elections) {
            (None, _) => tr!("history-no-leader", term = term, nodes = nodes),
            (Some(leader_name), 0) => tr!("history-elected", node = leader_name, term = term, nodes = nodes),
            (Some(leader_name), failed_elections) => {
                tr!("history-elected-late", node = leader_name, term = term, nodes = nodes, count = failed_elections)
            }
        });
    }
    if let Some((entries, leader_name)) = episode.appended.zip(leader()) {
        sentences.push(tr!("history-appended", node = leader_name, entries = entry_range(entries)));
    }
    for (&entries, &nodes) in &episode.received {
        let message_id = if entries.has_overwritten { "history-replaced" } else { "history-received" };
        sentences.push(tr!(message_id, nodes = phrases.nodes(nodes), entries = entry_range(entries)));
    }
    for (&index, &nodes) in &episode.committed {
        sentences.push(tr!("history-committed", nodes = phrases.nodes(nodes), index = index));
    }
    let links_text = lost_message_groups(episode)
        .into_iter()
        .map(|(from, to)| tr!("history-link", from = phrases.nodes(from), to = phrases.nodes(to)));
    let links_text = links_text.reduce(|list, next| tr!("history-links", list = list, next = next));
    sentences.extend(links_text.map(|links_text| tr!("history-lost", links = links_text)));
    sentences.extend(episode.term_summary.is_none().then(|| tr!("history-end")));
    phrases.join(sentences.into_iter().map(Sentence::capital))
}
