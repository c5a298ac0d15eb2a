//! The captions of a run that shows how Raft can reach the state in the [state
//! editor](crate::app::panels::state_editor).
//!
//! That run is divided into [`Episode`]s: each election, the rest of each term, and the final faults. At the end of
//! each, a caption beside the cluster says who crashed, who was elected, and which entries were replicated.

use crate::app::common::view::wording::language;
use crate::raft::{Family, ReplicaSet};
use crate::setup::history::{Entries, Episode};
use crate::text::{Phrases, Sentence};
use crate::tr;

fn entries(Entries { first, last, .. }: Entries) -> Sentence {
    if first == last { tr!("history-entry", index = first) } else { tr!("history-entries", first = first, last = last) }
}

/// The senders and receivers of lost messages. Senders with the same receivers are named together.
fn losses(episode: &Episode) -> Vec<(ReplicaSet, ReplicaSet)> {
    let mut groups: Vec<(ReplicaSet, ReplicaSet)> = Vec::new();
    for (&sender, &receivers) in &episode.lost {
        match groups.iter_mut().find(|(_, known)| *known == receivers) {
            Some((senders, _)) => senders.insert(sender),
            None => groups.push((ReplicaSet::only(sender), receivers)),
        }
    }
    groups
}

/// One sentence for each change in an episode; empty if it changes nothing. The episode's `stage` describes its term,
/// and is `None` after the last term.
pub(super) fn caption(episode: &Episode) -> Sentence {
    let say = Phrases::standard(language(), language().words(Family::PAPER));
    let any = |nodes: ReplicaSet| (!nodes.is_empty()).then(|| say.nodes(nodes));
    let leader = || Some(language().who(episode.stage?.leader?));
    let mut all = Vec::new();
    all.extend(any(episode.restarted).map(|nodes| tr!("history-restarted", nodes = nodes)));
    all.extend(any(episode.crashed).map(|nodes| tr!("history-crashed", nodes = nodes)));
    if let Some(stage) = episode.stage.filter(|_| episode.is_election) {
        let (term, nodes) = (say.term(stage.term), say.nodes(stage.voters));
        all.push(match (leader(), episode.failed_elections) {
            (None, _) => tr!("history-no-leader", term = term, nodes = nodes),
            (Some(node), 0) => tr!("history-elected", node = node, term = term, nodes = nodes),
            (Some(node), count) => tr!("history-elected-late", node = node, term = term, nodes = nodes, count = count),
        });
    }
    all.extend(
        episode.appended.zip(leader()).map(|(it, node)| tr!("history-appended", node = node, entries = entries(it))),
    );
    for (&it, &nodes) in &episode.received {
        let id = if it.replaces { "history-replaced" } else { "history-received" };
        all.push(tr!(id, nodes = say.nodes(nodes), entries = entries(it)));
    }
    for (&index, &nodes) in &episode.committed {
        all.push(tr!("history-committed", nodes = say.nodes(nodes), index = index));
    }
    let links =
        losses(episode).into_iter().map(|(from, to)| tr!("history-link", from = say.nodes(from), to = say.nodes(to)));
    let links = links.reduce(|list, next| tr!("history-links", list = list, next = next));
    all.extend(links.map(|links| tr!("history-lost", links = links)));
    all.extend(episode.stage.is_none().then(|| tr!("history-end")));
    say.join(all.into_iter().map(Sentence::capital))
}
