//! The headline of a violation describes what happened in that event.

use super::facts::{
    Template, headline, id, is_same, leaders, log, named_nodes, numbers, status, suffices, term, those, voter_sets,
};
use super::report::{Exemption, Report};
use raftwerk::internal::report::wording;
use raftwerk::raft::{Encoder, Entry, Replica, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::{Sim, TraceEventKind};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

const UNSEEN_EVIDENCE: Exemption =
    Exemption { reason: "the evidence of a violation was compacted or never seen", percent_max: 3 };

/// What the audit has seen before the current event.
#[derive(Default)]
pub struct Past {
    committed: BTreeMap<u64, Entry>,
    highest_commit: u64,
    /// Each leader with its term.
    leaders: BTreeSet<(u32, u8)>,
    highest_terms: BTreeMap<u8, u32>,
    /// The digest of the first state machine that applied each number of entries.
    machines: BTreeMap<u64, u64>,
    /// The nodes that have restarted in a lower term. The checker notices that only in their next event.
    lost_terms: BTreeSet<u8>,
}

struct Event<'a> {
    past: &'a Past,
    before: &'a Sim,
    after: &'a Sim,
    /// The node that the violation names.
    node: u8,
    parts: Vec<String>,
    /// Whether a claim passes if its evidence is out of sight.
    trusts_unseen: bool,
}

fn commit(sim: &Sim, node: u8) -> u64 {
    status(sim, node).and_then(|it| it.committed).unwrap_or(0)
}

fn machine(sim: &Sim, node: u8) -> Option<(u64, u64)> {
    let (listener, mut state) = (sim.replica(id(node))?.listener(), Encoder::default());
    listener.encode_state(&mut state);
    Some((listener.next_offset(), state.digest(0)))
}

impl Event<'_> {
    fn new_leader_lacks_entry(&self) -> bool {
        let own = log(self.after, self.node);
        let lacks = |(&offset, &entry): (&u64, &Entry)| {
            offset >= own.start().end_offset && !is_same(own.get(offset), Some(entry))
        };
        let is_short = log(self.before, self.node).end_offset() < self.past.highest_commit;
        !leaders(self.before).contains(&self.node) && (is_short || self.past.committed.iter().any(lacks))
    }

    fn commits_another_entry(&self) -> bool {
        let own = log(self.after, self.node);
        let entry_at = |offset| own.get(offset).or_else(|| log(self.before, self.node).get(offset));
        let differs =
            |(&offset, &entry): (&u64, &Entry)| entry_at(offset).is_some_and(|it| !is_same(Some(it), Some(entry)));
        // A node can append, commit and compact an entry in one event, so that the audit never sees it.
        let is_unseen = |offset| {
            offset < self.past.highest_commit
                && (!self.past.committed.contains_key(&offset) || entry_at(offset).is_none())
        };
        let (start, end) = (commit(self.before, self.node), commit(self.after, self.node));
        self.past.committed.range(..end).any(differs) || self.trusts_unseen && (start..end).any(is_unseen)
    }

    fn breaks_log_matching(&self) -> bool {
        let own = log(self.after, self.node);
        let breaks = |other| {
            let theirs = log(self.after, other);
            let start = own.start().end_offset.max(theirs.start().end_offset);
            let has_same_term =
                |offset: &u64| own.get(*offset).zip(theirs.get(*offset)).is_some_and(|(a, b)| a.epoch == b.epoch);
            let last = (start..own.end_offset()).rfind(has_same_term);
            last.is_some_and(|last| {
                self.trusts_unseen && start > 0
                    || (start..=last).any(|offset| !is_same(own.get(offset), theirs.get(offset)))
            })
        };
        !those(self.after, |other| other != self.node && breaks(other)).is_empty()
    }

    fn commits_on_minority(&self) -> bool {
        // A KRaft leader forgets its high watermark when it resigns, which it does on committing its own removal.
        let announced = self.after.last_step().iter().filter_map(|event| match event.kind {
            TraceEventKind::Note(note) => note.commit(),
            _ => None,
        });
        let (sim, end) = (self.after, announced.fold(commit(self.after, self.node), u64::max));
        let long_enough = those(sim, |node| sim.status(id(node)).is_some_and(|it| it.end_offset >= end));
        let lacks_quorum = |sim: &Sim| !suffices(sim, &long_enough, &voter_sets(sim, self.node), true);
        end > commit(self.before, self.node)
            && leaders(self.before).contains(&self.node)
            && (lacks_quorum(self.before) || lacks_quorum(sim))
    }

    fn discards_committed_entry(&self) -> bool {
        let number = numbers(&self.parts[1])[0] as u64;
        let offset = number - wording::language().for_run(self.after).terminology().number(0);
        named_nodes(&self.parts[0]) == [self.node].into()
            && offset < self.past.highest_commit
            && (log(self.after, self.node).end_offset()..log(self.before, self.node).end_offset()).contains(&offset)
    }

    fn answers_from_old_state(&self) -> bool {
        let offset = |kind| {
            if let TraceEventKind::Note(note) = kind {
                json!(note)["answered"]["answer"]["done"]["offset"].as_u64()
            } else {
                None
            }
        };
        self.after
            .last_step()
            .iter()
            .filter_map(|event| offset(event.kind))
            .any(|offset| offset < self.past.highest_commit)
    }
}

type Check = fn(&Event<'_>) -> bool;

const VIOLATIONS: [(&str, Check); 15] = [
    ("Term {n} has two leaders.", |it| {
        let term: u32 = it.parts[0].parse().expect("a term");
        it.past.leaders.iter().any(|&(led, node)| led == term && node != it.node)
            && self::term(it.after, it.node) == term
    }),
    ("{*} was committed, but the new leader lacks it.", |it| it.new_leader_lacks_entry()),
    ("A new leader lacks a committed entry.", |it| it.new_leader_lacks_entry()),
    ("Two logs share an index and term, but differ up to that point.", |it| it.breaks_log_matching()),
    ("Different entries were committed at the same {*}.", |it| it.commits_another_entry()),
    ("Two state machines differ after applying the same number of entries.", |it| {
        let (applied, state) = machine(it.after, it.node).expect("the node is up");
        it.past.machines.get(&applied).map_or(it.trusts_unseen, |known| *known != state)
    }),
    ("A node went back to an earlier term.", |it| {
        term(it.after, it.node) < it.past.highest_terms[&it.node] || it.past.lost_terms.contains(&it.node)
    }),
    ("A node’s {*} went backwards.", |it| commit(it.after, it.node) < commit(it.before, it.node)),
    ("A leader committed data that was not stored on a majority of the voters.", |it| it.commits_on_minority()),
    ("{nodes} discarded the committed {*}, leaving it on too few voters.", |it| it.discards_committed_entry()),
    ("A leader’s {*} is below an earlier leader’s.", |it| commit(it.after, it.node) < it.past.highest_commit),
    ("A client read a stale value.", |it| it.answers_from_old_state()),
    ("{nodes} returned the stale value {*}. {*} was already committed.", |it| {
        let committed = (0..it.after.committed_log().end_offset()).filter_map(|offset| it.after.ever_committed(offset));
        let writes: Vec<_> = committed.filter_map(super::results::write_name).collect();
        let key = it.parts[2].split(' ').next().expect("a key");
        it.answers_from_old_state()
            && it.parts[0] == it.node.to_string()
            && writes.iter().rfind(|write| write.starts_with(key)) == Some(&it.parts[2])
            && it.parts[1] != it.parts[2]
    }),
    ("A retried command was applied twice.", |it| {
        it.after.replica(id(it.node)).is_some_and(|node| node.listener().has_run_twice())
    }),
    ("A leader deleted or overwrote part of its log.", |it| {
        log(it.after, it.node).end_offset() < log(it.before, it.node).end_offset()
    }),
];

impl Past {
    pub fn observe(&mut self, sim: &Sim) {
        for (node, status) in (1..=sim.replicas()).filter_map(|node| Some((node, status(sim, node)?))) {
            let end = status.committed.unwrap_or(0);
            let known = self.committed.last_key_value().map_or(0, |(offset, _)| offset + 1);
            self.committed.extend((known..end).filter_map(|offset| Some((offset, log(sim, node).get(offset)?))));
            self.highest_commit = self.highest_commit.max(end);
            if matches!(status.role, RoleKind::Leader | RoleKind::Resigned) {
                self.leaders.insert((status.epoch, node));
            }
            if let Some((applied, state)) = machine(sim, node) {
                self.machines.entry(applied).or_insert(state);
            }
            let highest = self.highest_terms.entry(node).or_default();
            self.lost_terms.extend((status.epoch < *highest).then_some(node));
            *highest = status.epoch.max(*highest);
        }
    }

    pub fn audit(&self, session: &Session, before: &Sim, report: &mut Report) {
        let (after, violation) = (session.sim(), session.sim().violations()[0]);
        let node = violation.replica.0 + 1;
        super::disks::audit_violation(session, &wording::violation(session, &violation).plain(&[]), report);
        let text = headline(session);
        let (property_name, _) = wording::phrases(session).property(violation.property);
        let text = text.strip_suffix(&format!(" That violates {property_name}.")).unwrap_or(&text);
        let text = text.replace("Epoch", "Term").replace("epoch", "term").replace("record", "entry");
        let text = text.replace("entrys", "entries").replace("a entry", "an entry");
        let found =
            VIOLATIONS.into_iter().find_map(|(name, check)| Some((Template::new(name).read(&text)?, name, check)));
        match found {
            Some((parts, name, check)) => {
                report.reach(name, || text.clone());
                let holds = |trusts_unseen| {
                    check(&Event { past: self, before, after, node, parts: parts.clone(), trusts_unseen })
                };
                report.skips(UNSEEN_EVIDENCE, !holds(false));
                if !holds(true) {
                    report.fault(session, format!("false: {name}"), || text);
                }
            }
            None => report.fault(session, format!("an unknown violation: {text}"), String::new),
        }

        let terminology = wording::words(session);
        let details = wording::phrases(session).violation(&violation).plain(&[]);
        let named = Template::new("{*}, (?:entry|record) {n}{*}")
            .read(&details)
            .map(|parts| numbers(&parts[1])[0] as u64 - terminology.number(0));
        let exists = |offset| offset < self.highest_commit || offset < log(after, node).end_offset();
        let is_about_commit = format!("{:?}", violation.property).contains("Majority");
        if named.is_some_and(|offset| {
            !exists(offset)
                || is_about_commit
                    && offset >= self.highest_commit.max(commit(after, node))
                    && status(after, node).is_some_and(|it| it.committed.is_some())
        }) {
            report.fault(session, format!("{:?} names the wrong entry", violation.property), || details);
        }
    }
}

/// No setting makes a running node lower its commit index, or a leader change its own log, as the first violation.
pub fn expected() -> impl Iterator<Item = String> {
    VIOLATIONS
        .into_iter()
        .map(|(name, _)| name.to_owned())
        .filter(|name| name != "A node’s {*} went backwards." && !name.starts_with("A leader deleted"))
}
