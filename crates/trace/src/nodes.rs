//! Gives each node of an imported log a [`ReplicaId`] and a display name, and converts parsed lines to events that use
//! these ids.

use crate::error::ReadError;
use crate::format::Format;
use crate::line::{Event, ReportedState};
use crate::parsed_line::ParsedLine;
use crate::servers::Servers;
use raftwerk_engine::raft::{REPLICAS_MAX, ReplicaId, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The nodes of a [section](crate::Section).
pub(crate) struct Nodes {
    /// By the identifier that the log uses, such as etcd's member ID or a server's address.
    ids_by_log_name: BTreeMap<String, ReplicaId>,
    /// The display names, indexed by [`ReplicaId`].
    pub names: Vec<String>,
    pub omitted_observers: usize,
}

impl Nodes {
    /// Collects every node that the lines mention, sorted by number or else by name. Kafka's observers, which do not
    /// vote, are left out where they would exceed [`REPLICAS_MAX`].
    pub(crate) fn new(
        format: Format,
        parsed_lines: impl Iterator<Item = ParsedLine>,
        servers: &Servers,
    ) -> Result<Self, ReadError> {
        let (mut members, mut observers, mut aliases) =
            (BTreeSet::new(), BTreeSet::new(), servers.node_names().collect::<BTreeMap<_, _>>());
        for parsed_line in parsed_lines {
            if let Some(alias) = parsed_line.alias {
                aliases.insert(parsed_line.node, alias.name);
                continue;
            }
            // Many programs print 0 for "no leader" or "no vote", so that alone adds no node 0. In Kafka, 0 is a valid
            // id.
            let leader_and_vote = parsed_line.leader.iter().chain(parsed_line.vote.iter().flatten());
            let peers =
                leader_and_vote.filter(|name| *name != "0" || format == Format::Kafka).chain(parsed_line.peers());
            members.extend(peers.map(|peer| servers.server_name(peer, parsed_line.time).to_owned()));
            let may_be_observer = matches!(parsed_line.role, None | Some(RoleKind::Follower | RoleKind::Unattached));
            let group = if format == Format::Kafka && may_be_observer { &mut observers } else { &mut members };
            group.insert(parsed_line.node);
            if members.len() > usize::from(REPLICAS_MAX) {
                return Err(ReadError::TooManyNodes);
            }
        }
        observers.retain(|id| !members.contains(id));
        let free_slots = usize::from(REPLICAS_MAX) - members.len();
        let omitted_observers = observers.len().saturating_sub(free_slots);
        members.extend(observers.into_iter().take(free_slots));
        // A node is shown under its alias, such as `infra1`, unless that is another node's identifier.
        let name = |id: &String| match aliases.get(id) {
            // A replacement often has its predecessor's name.
            Some(alias) if aliases.values().filter(|other_alias| *other_alias == alias).count() > 1 => {
                format!("{alias} ({id})")
            }
            Some(alias) if !members.contains(alias) => alias.clone(),
            _ => id.clone(),
        };
        let sorted_members: BTreeSet<_> =
            members.iter().map(|id| (name(id).parse().unwrap_or(u64::MAX), name(id), id)).collect();
        Ok(Self {
            ids_by_log_name: sorted_members
                .iter()
                .zip(0..)
                .map(|(&(_, _, id), number)| (id.clone(), ReplicaId(number)))
                .collect(),
            names: sorted_members.into_iter().map(|(_, name, _)| name).collect(),
            omitted_observers,
        })
    }

    /// The name that the report gives a node.
    pub(crate) fn name(&self, id: &str) -> Option<&String> {
        self.ids_by_log_name.get(id).map(|id| &self.names[id.index()])
    }

    /// The event of a parsed line; `None` if it is no event, or that of an omitted observer.
    pub(crate) fn event(&self, line_number: u32, parsed_line: ParsedLine, servers: &Servers) -> Option<Event> {
        let id_of = |name: &str| self.ids_by_log_name.get(servers.server_name(name, parsed_line.time)).copied();
        let node = *self.ids_by_log_name.get(&parsed_line.node).filter(|_| parsed_line.is_event())?;
        let state = ReportedState {
            role: parsed_line.role,
            term: parsed_line.term,
            vote: parsed_line.vote.map(|vote| vote.as_deref().and_then(id_of)),
            leader: parsed_line.leader.as_deref().and_then(id_of),
            commit: parsed_line.commit,
            last: parsed_line.last,
            last_term: parsed_line.last_term,
            log: parsed_line.log,
            voters: parsed_line.voters.map(|voters| voters.iter().filter_map(|name| id_of(name)).collect()),
        };
        // A line that does not name its own node leaves that name empty in its message, so an unknown name means
        // `node`. The time is set later, when the clocks of the files are aligned.
        let event_kind = parsed_line.event_kind.with_node_ids(|name| id_of(name).unwrap_or(node));
        Some(Event { line: line_number, at_us: 0, node, what: event_kind, now: state })
    }
}
