//! Gives each node of an imported log a [`ReplicaId`] and a display name, and converts parsed lines to events that use
//! these ids.

use super::draft::Draft;
use super::error::ReadError;
use super::import::Format;
use super::line::{Event, ReportedState};
use super::servers::Servers;
use crate::raft::{REPLICAS_MAX, ReplicaId, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The nodes of a [section](crate::trace::Section).
pub(super) struct Nodes {
    ids: BTreeMap<String, ReplicaId>,
    pub names: Vec<String>,
    pub omitted_observers: usize,
}

impl Nodes {
    /// Collects every node that the lines mention, sorted by number or else by name. Kafka's observers, which do not
    /// vote, are left out where they would exceed [`REPLICAS_MAX`].
    pub(super) fn new(
        format: Format,
        drafts: impl Iterator<Item = Draft>,
        servers: &Servers,
    ) -> Result<Self, ReadError> {
        let (mut members, mut observers, mut aliases) =
            (BTreeSet::new(), BTreeSet::new(), servers.node_names().collect::<BTreeMap<_, _>>());
        for draft in drafts {
            if let Some(alias) = draft.alias {
                aliases.insert(draft.node, alias.name);
                continue;
            }
            // In these two fields, 0 means "none" unless a node 0 appears elsewhere.
            let chosen = draft.leader.iter().chain(draft.vote.iter().flatten());
            let peers = chosen.filter(|name| *name != "0" || format == Format::Kafka).chain(draft.peers());
            members.extend(peers.map(|peer| servers.name(peer, draft.time).to_owned()));
            let may_observe = matches!(draft.role, None | Some(RoleKind::Follower | RoleKind::Unattached));
            if format == Format::Kafka && may_observe { &mut observers } else { &mut members }.insert(draft.node);
            if members.len() > usize::from(REPLICAS_MAX) {
                return Err(ReadError::TooManyNodes);
            }
        }
        observers.retain(|id| !members.contains(id));
        let room = usize::from(REPLICAS_MAX) - members.len();
        let omitted_observers = observers.len().saturating_sub(room);
        members.extend(observers.into_iter().take(room));
        let name = |id: &String| match aliases.get(id) {
            // A replacement often has its predecessor's name.
            Some(alias) if aliases.values().filter(|other| *other == alias).count() > 1 => format!("{alias} ({id})"),
            Some(alias) if !members.contains(alias) => alias.clone(),
            _ => id.clone(),
        };
        let sorted: BTreeSet<_> =
            members.iter().map(|id| (name(id).parse().unwrap_or(u64::MAX), name(id), id)).collect();
        Ok(Self {
            ids: sorted.iter().zip(0..).map(|(&(_, _, id), number)| (id.clone(), ReplicaId(number))).collect(),
            names: sorted.into_iter().map(|(_, name, _)| name).collect(),
            omitted_observers,
        })
    }

    /// The name that the report gives a node.
    pub(super) fn name(&self, id: &str) -> Option<&String> {
        self.ids.get(id).map(|id| &self.names[id.index()])
    }

    /// The event of a parsed line; `None` if it is no event, or that of an omitted observer.
    pub(super) fn event(&self, line: u32, draft: Draft, servers: &Servers) -> Option<Event> {
        let id = |name: &str| self.ids.get(servers.name(name, draft.time)).copied();
        let node = *self.ids.get(&draft.node).filter(|_| draft.is_event())?;
        let now = ReportedState {
            role: draft.role,
            term: draft.term,
            vote: draft.vote.map(|vote| vote.as_deref().and_then(id)),
            leader: draft.leader.as_deref().and_then(id),
            commit: draft.commit,
            last: draft.last,
            last_term: draft.last_term,
            log: draft.log,
            voters: draft.voters.map(|voters| voters.iter().filter_map(|name| id(name)).collect()),
        };
        // A message's own end is empty if the line did not name its node.
        Some(Event { line, at_us: 0, node, what: draft.what.numbered(|name| id(name).unwrap_or(node)), now })
    }
}
