//! Determines which node wrote each line, and numbers and names the nodes of a section.

use super::draft::Draft;
use super::error::ReadError;
use super::import::Format;
use super::line::{Event, Known, Note, What};
use super::split::{Part, Record};
use crate::raft::{REPLICAS_MAX, ReplicaId, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The lines of one file that have the same prefix.
#[derive(Default)]
struct Stream {
    /// The first and last line in which each node names itself.
    spans: BTreeMap<String, (u32, u32)>,
    /// Whether some line is about Raft beyond doubt, unlike a shutdown message.
    is_raft: bool,
}

impl Stream {
    /// The author of a line that names none, unless the lines of several nodes are interleaved around it.
    fn author(&self, line: u32, is_banner: bool) -> Option<&String> {
        let mut around = self.spans.iter().filter(|(_, (first, last))| (first..=last).contains(&&line));
        if let Some((node, _)) = around.next() {
            return around.next().is_none().then_some(node);
        }
        let previous = self.spans.iter().filter(|(_, span)| span.1 < line).max_by_key(|(_, span)| span.1);
        let next = self.spans.iter().filter(|(_, span)| span.0 > line).min_by_key(|(_, span)| span.0);
        let overlaps = |(node, own): (&String, &(u32, u32))| {
            self.spans.iter().any(|(other, span)| other != node && span.0 < own.1 && own.0 < span.1)
        };
        let nearest = if is_banner { next.or(previous) } else { previous.or(next) };
        nearest.filter(|&nearest| !overlaps(nearest)).map(|(node, _)| node)
    }
}

/// Attributes the lines of one part to nodes.
pub(super) struct Authors<'a> {
    part: &'a Part,
    streams: BTreeMap<&'a str, Stream>,
}

impl<'a> Authors<'a> {
    pub(super) fn new(part: &'a Part) -> Self {
        let mut streams = BTreeMap::<_, Stream>::new();
        for Record { line, origin, draft, may_lack_start, .. } in part.records() {
            let stream = streams.entry(origin).or_default();
            stream.is_raft |= draft.role.is_some();
            if !draft.node.is_empty() && !may_lack_start {
                stream.spans.entry(draft.node).or_insert((line, line)).1 = line;
            }
        }
        Self { part, streams }
    }

    /// The records whose author is known, with `node` filled in.
    pub(super) fn records(&self, all: &[Self]) -> impl Iterator<Item = Record<'a>> {
        let streams = || all.iter().flat_map(|authors| authors.streams.values());
        let is_excerpt = streams().all(|stream| stream.spans.is_empty());
        self.part.records().filter_map(move |mut record| {
            let (stream, draft) = (&self.streams[record.origin], &mut record.draft);
            if !draft.node.is_empty() {
                // etcd's IDs have about 16 digits; shorter names may really end in one another.
                let completes = |id: &String| id.len() > draft.node.len().max(12) && id.ends_with(&draft.node);
                let is_cut = record.may_lack_start && streams().flat_map(|it| it.spans.keys()).any(completes);
                return (!is_cut).then_some(record);
            }
            let is_banner = draft.alias.as_ref().is_some_and(|alias| alias.is_banner)
                || matches!(draft.what, What::Start | What::Note(Note::NewServer | Note::Timeout { .. }));
            let stands_alone = match draft.what {
                What::Note(Note::LogLost { .. }) => true,
                What::Note(Note::Timeout { .. } | Note::QuorumLost | Note::Tally(_)) | What::Send(_) => is_excerpt,
                _ => false,
            };
            draft.node = match stream.author(record.line, is_banner) {
                Some(node) => node.clone(),
                None if stands_alone || stream.is_raft && stream.spans.is_empty() => {
                    // Peers know this node by an address that cannot be related to the file.
                    draft.voters = None;
                    let name = source_name(record.origin, &self.part.file);
                    if !is_excerpt || streams().nth(1).is_some() {
                        draft.forget_peers(&name);
                    }
                    name
                }
                None => return None,
            };
            Some(record)
        })
    }
}

/// Names a node after its prefix, or after its file without the extension and rotation suffix.
fn source_name(origin: &str, file: &str) -> String {
    let stem = file.rsplit_once(".log").map_or(file, |(stem, _)| stem);
    [origin, stem].into_iter().find(|name| !name.is_empty()).unwrap_or("?").to_owned()
}

/// The nodes of a section.
pub(super) struct Nodes {
    ids: BTreeMap<String, ReplicaId>,
    pub names: Vec<String>,
    pub omitted_observers: usize,
}

impl Nodes {
    pub(super) fn new(format: Format, drafts: impl Iterator<Item = Draft>) -> Result<Self, ReadError> {
        let (mut members, mut observers, mut aliases) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
        for draft in drafts {
            if let Some(alias) = draft.alias {
                aliases.insert(draft.node, alias.name);
                continue;
            }
            // In these two fields, 0 means "none" unless a node 0 appears elsewhere.
            let chosen = draft.leader.iter().chain(draft.vote.iter().flatten());
            members.extend(chosen.filter(|name| *name != "0" || format == Format::Kafka).chain(draft.peers()).cloned());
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

    /// The event of a draft; `None` for an alias or an omitted observer.
    pub(super) fn event(&self, line: u32, draft: Draft) -> Option<Event> {
        let id = |name: &str| self.ids.get(name).copied();
        let node = id(&draft.node).filter(|_| draft.alias.is_none())?;
        let now = Known {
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
