//! Finds the results of a run from the nodes' raw state, without the product's milestones. `step_results` checks that the
//! steps name exactly these, and `news` that the headlines report nothing else.

use super::facts::{Nodes, has_role, holders, id, is_same, log, nodes, status, suffices, term, those, voters_among};
use raftwerk::raft::{ClientResponse, Entry, Payload, Replica, RoleKind, Rpc, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEventKind, notes_of};

/// Nodes count from 1, and a write is a name such as "x = 3".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    Won {
        node: u8,
        term: u32,
    },
    /// `later_term` is its term afterwards, if that has changed.
    SteppedDown {
        node: u8,
        later_term: Option<u32>,
    },
    /// A running node has stopped asking for votes in a term, and has not won.
    GaveUp {
        node: u8,
        term: u32,
        is_pre_vote: bool,
    },
    PassedPreVote {
        node: u8,
    },
    Appended {
        node: u8,
        writes: Vec<String>,
    },
    Deleted {
        node: u8,
        writes: Vec<String>,
    },
    OnMajority {
        writes: Vec<String>,
    },
    Committed {
        writes: Vec<String>,
    },
    CommittedAgain {
        write: String,
    },
    Learned {
        node: u8,
        writes: Vec<String>,
    },
    /// The last copy of an uncommitted write is gone.
    Vanished {
        write: String,
    },
    Responded {
        node: u8,
        response: ClientResponse,
    },
    Retried,
    /// The voter sets of a leader have changed.
    Reconfigured {
        voter_sets: Vec<Nodes>,
    },
    ConfigurationCommitted {
        voter_sets: Vec<Nodes>,
    },
    /// `is_own` says that the node had all the entries that the snapshot covers.
    Snapshot {
        node: u8,
        end_offset: u64,
        is_own: bool,
    },
    SentSnapshot {
        node: u8,
        to: u8,
    },
    /// A node has got the committed entries that it lacked. `is_late` says that it knew at once that a write among them
    /// is committed, so it was not just the last to get a new one.
    Completed {
        node: u8,
        is_late: bool,
    },
    Violated,
}

pub fn write_name(entry: Entry) -> Option<String> {
    let key_name =
        |key: u16| ('x'..='z').chain('a'..'x').nth(key.into()).map_or_else(|| format!("k{key}"), String::from);
    match entry.payload {
        Payload::Set { key, value } => Some(format!("{} = {value}", key_name(key))),
        Payload::Add { key, by, .. } => Some(format!("{} + {by}", key_name(key))),
        _ => None,
    }
}

/// Whether a sentence may call an entry by this name. One from the initial logs goes by its index and its term.
pub fn has_name(sim: &Sim, offset: u64, entry: Entry, name: &str) -> bool {
    let is_initial =
        sim.settings().disks.iter().any(|disk| disk.log().get(offset).is_some_and(|first| first.epoch == entry.epoch));
    if !is_initial {
        return write_name(entry).is_some_and(|own_name| own_name == name);
    }
    let name = name.to_lowercase().replace("epoch", "term");
    [format!("entry {}", offset + 1), format!("record {offset}")]
        .iter()
        .any(|place| name == format!("{place} of term {}", entry.epoch))
}

/// A snapshot stands for the committed entries that it covers.
fn entry_on(sim: &Sim, node: u8, offset: u64) -> Option<Entry> {
    let log = log(sim, node);
    if offset < log.start().end_offset { sim.ever_committed(offset) } else { log.get(offset) }
}

/// The entries in a node's log in one state that it does not have in the other.
fn entries_only_in(sim: &Sim, other: &Sim, node: u8) -> Vec<(u64, Entry)> {
    let entries = (0..log(sim, node).end_offset()).filter_map(|offset| Some((offset, log(sim, node).get(offset)?)));
    entries.filter(|&(offset, entry)| !is_same(Some(entry), entry_on(other, node, offset))).collect()
}

fn names(entries: &[(u64, Entry)]) -> Vec<String> {
    entries.iter().filter_map(|&(_, entry)| write_name(entry)).collect()
}

/// The offset before which some node has known all entries to be committed.
fn commit_end(sim: &Sim) -> u64 {
    let ends = (1..=sim.replicas()).filter_map(|node| sim.status(id(node))?.committed);
    ends.fold(sim.committed_log().end_offset(), u64::max)
}

fn committed(sim: &Sim, offsets: std::ops::Range<u64>) -> Vec<(u64, Entry)> {
    offsets.filter_map(|offset| Some((offset, sim.ever_committed(offset)?))).collect()
}

/// The offset before which a running node knows all entries to be committed.
fn known_end(sim: &Sim, node: u8) -> Option<u64> {
    let replica = sim.replica(id(node))?;
    Some(replica.status().committed.unwrap_or(0).max(replica.listener().next_offset()))
}

fn own_voter_sets(sim: &Sim, node: u8) -> Option<Vec<Nodes>> {
    status(sim, node).map(|_| super::facts::voter_sets(sim, node))
}

fn voter_sets_in(entry: Entry) -> Option<Vec<Nodes>> {
    match entry.payload {
        Payload::Members { voters, old, .. } if old.is_empty() => Some(vec![nodes(voters)]),
        Payload::Members { voters, old, .. } => Some(vec![nodes(old), nodes(voters)]),
        Payload::Voters { members, .. } => Some(vec![nodes(members)]),
        _ => None,
    }
}

fn leadership_facts(before: &Sim, after: &Sim, node: u8) -> Vec<Fact> {
    let (old_term, new_term) = (term(before, node), term(after, node));
    let (had, has) = (|role| has_role(before, node, role), |role| has_role(after, node, role));
    let is_running = status(after, node).is_some();
    let keeps = |role| had(role) && has(role) && old_term == new_term;
    let has_won =
        !keeps(RoleKind::Leader) && has(RoleKind::Leader) || had(RoleKind::Candidate) && has(RoleKind::Resigned);
    let mut facts = Vec::new();
    if had(RoleKind::Leader) && !keeps(RoleKind::Leader) && is_running {
        facts.push(Fact::SteppedDown { node, later_term: (new_term > old_term).then_some(new_term) });
    }
    if has_won {
        facts.push(Fact::Won { node, term: new_term });
    } else if had(RoleKind::Prospective) && has(RoleKind::Candidate) {
        facts.push(Fact::PassedPreVote { node });
    } else if let Some(role) = [RoleKind::Candidate, RoleKind::Prospective].into_iter().find(|&role| had(role))
        && !keeps(role)
        && is_running
    {
        facts.push(Fact::GaveUp { node, term: old_term, is_pre_vote: role == RoleKind::Prospective });
    }
    if had(RoleKind::Leader)
        && old_term == new_term
        && let Some(voter_sets) = own_voter_sets(after, node)
        && own_voter_sets(before, node).as_ref() != Some(&voter_sets)
    {
        facts.push(Fact::Reconfigured { voter_sets });
    }
    facts
}

/// Whether the leader could commit an entry that these nodes have. Without a single leader, this is not known.
fn is_on_majority(after: &Sim, holders: &Nodes) -> Option<bool> {
    let leader = super::facts::newest_leader(after)?;
    Some(suffices(after, &voters_among(after, leader, holders), &own_voter_sets(after, leader)?, true))
}

fn log_facts(before: &Sim, after: &Sim, node: u8) -> Vec<Fact> {
    let (appended, deleted) = (entries_only_in(after, before, node), entries_only_in(before, after, node));
    let mut facts = vec![Fact::Deleted { node, writes: names(&deleted) }];
    for (offset, entry) in deleted {
        if holders(after, offset, entry).is_empty() && !is_same(after.ever_committed(offset), Some(entry)) {
            facts.extend(write_name(entry).map(|write| Fact::Vanished { write }));
        }
    }
    let Some((old_known, new_known)) = known_end(before, node).zip(known_end(after, node)) else { return facts };
    facts.push(Fact::Appended { node, writes: names(&appended) });
    let completes_majority = |&&(offset, entry): &&(u64, Entry)| {
        offset >= commit_end(after)
            && entry.epoch >= after.committed_log().last_epoch()
            && is_on_majority(after, &holders(after, offset, entry)) == Some(true)
            && is_on_majority(after, &holders(before, offset, entry)) == Some(false)
    };
    facts
        .push(Fact::OnMajority { writes: names(&Vec::from_iter(appended.iter().filter(completes_majority).copied())) });

    let snapshot_end = |sim: &Sim| sim.latest_snapshot(id(node)).map_or(0, |(end, _)| end.end_offset);
    let mut learned_from = old_known;
    if snapshot_end(after) > snapshot_end(before) {
        let (end_offset, trace) = (snapshot_end(after), format!("{:?}", after.last_step()));
        let is_own = !trace.contains("SnapshotInstalled") && !trace.contains("SnapshotLoaded");
        facts.push(Fact::Snapshot { node, end_offset, is_own });
        learned_from = if is_own { old_known } else { end_offset };
    }
    facts.push(Fact::Learned {
        node,
        writes: names(&committed(after, learned_from..new_known.min(commit_end(before)))),
    });

    if log(before, node).last() != log(after, node).last() {
        let lacked_by = |sim| {
            let mut entries = committed(before, 0..before.committed_log().end_offset());
            entries.retain(|&(offset, entry)| !is_same(entry_on(sim, node, offset), Some(entry)));
            entries
        };
        let lacked = lacked_by(before);
        if !lacked.is_empty() && lacked_by(after).is_empty() {
            let is_late = lacked.iter().any(|&(offset, entry)| offset < new_known && write_name(entry).is_some());
            facts.push(Fact::Completed { node, is_late });
        }
    }
    facts
}

fn commit_facts(before: &Sim, after: &Sim) -> Vec<Fact> {
    let entries = committed(after, commit_end(before)..commit_end(after));
    let mut facts = vec![Fact::Committed { writes: names(&entries) }];
    for (offset, entry) in entries {
        let earlier = committed(after, 0..offset);
        if earlier.iter().any(|(_, other)| other.payload == entry.payload) {
            facts.extend(write_name(entry).map(|write| Fact::CommittedAgain { write }));
        }
        let initial = || vec![nodes(after.settings().protocol.voters(after.replicas()).all())];
        let previous = || earlier.iter().rev().find_map(|&(_, other)| voter_sets_in(other)).unwrap_or_else(initial);
        if let Some(voter_sets) = voter_sets_in(entry).filter(|sets| *sets != previous()) {
            facts.push(Fact::ConfigurationCommitted { voter_sets });
        }
    }
    facts
}

fn message_facts(before: &Sim, after: &Sim) -> Vec<Fact> {
    let mut facts = Vec::new();
    for event in after.last_step() {
        match event.kind {
            TraceEventKind::Note(note) if let Some(response) = note.answer() => {
                facts.push(Fact::Responded { node: event.replica.0 + 1, response });
            }
            TraceEventKind::Sent { to, summary, .. }
                if summary.kind.rpc() == Some(Rpc::InstallSnapshot) && summary.verdict == Verdict::Request
                    || summary.kind.rpc() == Some(Rpc::FetchSnapshot) && summary.verdict == Verdict::Acknowledged =>
            {
                facts.push(Fact::SentSnapshot { node: event.replica.0 + 1, to: to.0 + 1 });
            }
            _ => {}
        }
    }
    for (old, new) in before.clients().iter().zip(after.clients()) {
        let attempts_before = |number| old.requests().find(|request| request.number == number).map(|it| it.attempts);
        if new
            .requests()
            .any(|request| request.attempts > 1 && attempts_before(request.number) < Some(request.attempts))
        {
            facts.push(Fact::Retried);
        }
    }
    facts
}

fn facts_between(before: &Sim, after: &Sim) -> Vec<Fact> {
    let mut facts = Vec::from_iter((after.violations().len() > before.violations().len()).then_some(Fact::Violated));
    let mut kinds = after.last_step().iter().map(|event| event.kind);
    if kinds.any(|kind| matches!(kind, TraceEventKind::Command(Command::Edit { .. } | Command::NumberEntries))) {
        return facts;
    }
    // Nothing else can differ after a step without a note or an action.
    let is_routine = notes_of(after.last_step()).next().is_none()
        && those(before, |node| status(before, node) != status(after, node)).is_empty();
    for node in (1..=before.replicas()).filter(|_| !is_routine) {
        facts.extend(leadership_facts(before, after, node));
        facts.extend(log_facts(before, after, node));
    }
    facts.extend(commit_facts(before, after));
    facts.extend(message_facts(before, after));
    facts.retain(|fact| match fact {
        Fact::Appended { writes, .. }
        | Fact::Deleted { writes, .. }
        | Fact::OnMajority { writes }
        | Fact::Committed { writes }
        | Fact::Learned { writes, .. } => !writes.is_empty(),
        _ => true,
    });
    facts
}

/// The results of a run so far, each with the position after its step.
#[derive(Clone)]
pub struct Results {
    pub facts: Vec<(u64, Fact)>,
    /// The cluster before and after the last completed step.
    pub before: Sim,
    after: Sim,
}

impl Results {
    pub fn new(session: &Session) -> Self {
        Self { facts: Vec::new(), before: session.sim().clone(), after: session.sim().clone() }
    }

    /// The results of a run up to its present.
    pub fn replayed(session: &Session) -> Self {
        let mut replay = session.clone();
        replay.seek(0);
        let mut results = Self::new(&replay);
        while replay.position() < session.position() && replay.step() {
            results.observe(&replay);
        }
        results
    }

    /// Call this after each step. The facts of an unfinished step are replaced when it ends.
    pub fn observe(&mut self, session: &Session) {
        let position = session.begun();
        self.facts.retain(|&(step, _)| step < position);
        self.facts.extend(facts_between(&self.after, session.sim()).into_iter().map(|fact| (position, fact)));
        if !session.is_open() {
            self.before = std::mem::replace(&mut self.after, session.sim().clone());
        }
    }

    pub fn since(&self, position: u64) -> impl DoubleEndedIterator<Item = &Fact> {
        self.facts[self.facts.partition_point(|&(step, _)| step < position)..].iter().map(|(_, fact)| fact)
    }
}
