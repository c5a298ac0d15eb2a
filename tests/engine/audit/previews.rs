//! A preview describes the effects of its event, and begins with the most important one.

use super::facts::{Template, has_role, id, log, needed, nodes, status, term, voter_sets};
use super::report::Report;
use crate::properties::random::Random;
use raftwerk::internal::explain::change;
use raftwerk::internal::page::{next_events, previews};
use raftwerk::internal::report::wording;
use raftwerk::raft::{Replica, RoleKind, Rule, Status, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, HandledInput, InputSource, Sim, TraceEventKind};
use std::sync::LazyLock;

/// A clause without its subject.
struct Claim<'a> {
    before: &'a Sim,
    after: &'a Sim,
    source: InputSource,
    node: u8,
    was: Status,
    is: Status,
    /// The number of the protocol's first entry.
    first: u64,
    numbers: Vec<u64>,
}

impl Claim<'_> {
    fn other(&self) -> u8 {
        self.numbers[0].try_into().expect("a node")
    }

    fn sent(&self) -> impl Iterator<Item = Verdict> {
        let events = self.after.last_step().iter();
        events.filter_map(
            |it| if let TraceEventKind::Sent { summary, .. } = it.kind { Some(summary.verdict) } else { None },
        )
    }

    /// A response can wait for a sync.
    fn responds(&self, verdict: Verdict) -> bool {
        self.sent().any(|it| it == verdict) || self.after.node_work(id(self.node), self.after.now_us()).withheld > 0
    }

    /// Whether the last two numbers are the votes that have reached a node, and those that it needs.
    fn is_tally(&self, node: u8, role: RoleKind) -> bool {
        let (Some(tally), [.., have, need]) = (self.after.votes(id(node)), &self.numbers[..]) else { return false };
        let sets = voter_sets(self.after, node);
        has_role(self.after, node, role)
            && (&nodes(tally.granted) & &nodes(tally.voters.all())).len() as u64 == *have
            && (sets.len() > 1 || needed(self.after, &sets[0], false) as u64 == *need)
    }

    fn leaves(&self, role: RoleKind) -> bool {
        self.was.role == role && self.is.role != role
    }

    fn enters_term(&self) -> bool {
        self.is.epoch > self.was.epoch && u64::from(self.is.epoch) == self.numbers[0]
    }

    fn has_lost_entries(&self) -> bool {
        let [old, new] = [self.before, self.after].map(|sim| log(sim, self.node));
        (new.start().end_offset..old.end_offset())
            .any(|it| old.get(it).map(|it| it.epoch) != new.get(it).map(|it| it.epoch))
    }

    fn is_routine(&self) -> bool {
        let state = |it: Status| (it.epoch, it.end_offset, it.committed.unwrap_or(0));
        state(self.was) >= state(self.is)
            && self.is.end_offset >= self.was.end_offset
            && (self.is.voted.is_none() || self.is.voted == self.was.voted)
    }

    /// The words with which the preview must begin.
    fn lead(&self) -> &'static str {
        match self.is.role {
            _ if self.leaves(RoleKind::Leader) => "steps down",
            RoleKind::Leader if self.was.role != RoleKind::Leader => "becomes the leader",
            RoleKind::Leader if self.is.committed > self.was.committed.max(Some(0)) => "marks",
            RoleKind::Candidate if self.is.epoch > self.was.epoch => "starts an election",
            RoleKind::Follower | RoleKind::Unattached if self.leaves(RoleKind::Candidate) => "withdraws",
            _ => "",
        }
    }
}

type Check = fn(&Claim<'_>) -> bool;

const CLAUSES: &[(&str, Check)] = &[
    ("votes for node {n}", |it| {
        it.responds(Verdict::Granted)
            && has_role(it.after, it.other(), RoleKind::Candidate)
            && term(it.after, it.other()) == it.is.epoch
    }),
    ("votes yes(?:, but too late to matter)?", |it| it.responds(Verdict::Granted)),
    ("grants the pre-vote", |it| it.responds(Verdict::Granted)),
    ("votes no after comparing logs", |it| it.responds(Verdict::Refused)),
    ("rejects the request", |it| it.responds(Verdict::Refused)),
    ("refuses because it thinks there is still a leader", |it| it.is.voted == it.was.voted),
    ("refuses because it voted for itself", |it| it.responds(Verdict::Refused) && it.is.voted == Some(id(it.node))),
    ("refuses because it voted for node {n}", |it| {
        it.responds(Verdict::Refused) && it.is.voted == Some(id(it.other()))
    }),
    ("refuses because it is already in term {n}", |it| {
        it.responds(Verdict::Refused) && u64::from(it.is.epoch) == it.numbers[0]
    }),
    ("now has {n} votes?; {n} (?:is|are) needed", |it| it.is_tally(it.node, RoleKind::Candidate)),
    ("now has {n} pre-votes?; {n} (?:is|are) needed", |it| it.is_tally(it.node, RoleKind::Prospective)),
    ("receives a rejection", |it| it.after.votes(id(it.node)).is_some_and(|it| !it.refused.is_empty())),
    ("becomes the leader", |it| it.is.role == RoleKind::Leader && it.was.role != it.is.role),
    ("starts an election for term {n}", |it| it.enters_term() && it.is.role == RoleKind::Candidate),
    ("requests pre-votes", |it| it.is.role == RoleKind::Prospective),
    ("steps down", |it| it.leaves(RoleKind::Leader)),
    ("withdraws", |it| it.leaves(RoleKind::Candidate)),
    ("stops asking for pre-votes", |it| it.leaves(RoleKind::Prospective)),
    ("(?:deletes conflicting entries|deletes conflicting records|truncates its log)", |it| {
        // Without this rule, a follower can delete entries and append them again.
        it.has_lost_entries() || it.after.settings().protocol.has(Rule::CutAtConflict)
    }),
    ("deletes its log from (?:entry|record) {n} on", |it| {
        it.is.end_offset < it.was.end_offset && it.is.end_offset + it.first == it.numbers[0]
    }),
    ("appends up to (?:entry|record) {n}", |it| {
        it.is.end_offset > it.was.end_offset && it.is.end_offset + it.first == it.numbers[0] + 1
    }),
    ("marks (?:entry|record) {n} as committed", |it| {
        it.is.committed > it.was.committed && it.is.committed == Some(it.numbers[0] + 1 - it.first)
    }),
    ("follows node {n}", |it| it.is.leader == Some(id(it.other()))),
    ("moves to term {n}", |it| it.enters_term()),
    ("is busy, so this has to wait", |it| it.is_routine() && it.after.busy(id(it.node)).is_some()),
    ("updates a follower’s progress", |it| {
        let peers = |sim: &Sim| sim.replica(id(it.node)).and_then(Replica::peers);
        it.is_routine() && peers(it.before) != peers(it.after)
    }),
    ("resets its timer", |it| it.is_routine() && it.before.campaign(id(it.node)) != it.after.campaign(id(it.node))),
    ("sends {n} messages?", |it| it.is_routine() && it.sent().count() as u64 == it.numbers[0]),
    ("fetches from itself while looking for the leader", |it| {
        it.is_routine() && it.source == InputSource::Message(id(it.node))
    }),
    ("changes neither its log nor its vote", |it| it.is_routine() && !it.has_lost_entries()),
];

fn audit_preview(session: &Session, input: &HandledInput, node: u8, preview: &str, report: &mut Report) {
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| CLAUSES.iter().map(|it| Template::new(it.0)).collect());
    let (before, after, text) = (&input.before, &input.after, preview.to_lowercase().replace("epoch", "term"));
    let detail = || format!("{preview} {:?} {:?}", after.settings().protocol.changes(), after.last_step());
    let violating = text.strip_prefix("safety is violated: ");
    if violating.is_some() != (after.violations().len() > before.violations().len()) {
        report.fault(session, "a preview is wrong about safety".into(), detail);
    }
    let text = violating.unwrap_or(&text).trim_start_matches(&format!("node {node} "));
    let Some((was, is)) = status(before, node).zip(status(after, node)) else {
        if text != "stops" {
            report.fault(session, "a preview omits that the node stops".into(), detail);
        }
        return;
    };
    let mut claim = Claim {
        before,
        after,
        source: input.source,
        node,
        was,
        is,
        first: wording::words(session).first,
        numbers: Vec::new(),
    };
    if !text.starts_with(claim.lead()) {
        report.fault(session, format!("a preview does not begin with: {}", claim.lead()), detail);
    }
    for clause in text.split(" and ") {
        let found = TEMPLATES.iter().zip(CLAUSES).find_map(|(template, row)| Some((template.read(clause)?, row)));
        let (parts, (name, check)) = found.unwrap_or_else(|| panic!("an unknown preview: {preview}"));
        claim.numbers = parts.iter().map(|it| it.parse().expect("a number")).collect();
        report.reach(name, || preview.to_owned());
        if !check(&claim) {
            report.fault(session, format!("false: {name}"), detail);
        }
    }
}

/// Runs random pending events by hand.
pub fn audit(mut session: Session, random: &mut Random, report: &mut Report) {
    let rows = random.pick(&[2, 6, 16]);
    for _ in 0..40 {
        let events = next_events(&session, rows).0;
        let index = random.below(events.len().max(1).try_into().expect("few events")) as usize;
        let Some(event) = events.get(index) else { return };
        let text = previews(&session, std::slice::from_ref(event)).remove(0);
        session.forget_others();
        if session.act(Command::RunNow { event: event.name }).is_ok() && !text.is_empty() {
            let mut inputs = super::inputs::last(&session);
            inputs.retain(|input| {
                input.before.replica(event.name.place()).is_some()
                    && (input.is_trigger || change(input.after.last_step(), true).is_some())
            });
            assert_eq!(text.split("; then ").count(), inputs.len(), "{text}");
            for (input, clause) in inputs.iter().zip(text.split("; then ")) {
                audit_preview(&session, input, event.name.place().0 + 1, clause, report);
            }
            super::wording::audit_event(&session, report);
        }
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    CLAUSES.iter().map(|it| it.0.to_owned())
}
