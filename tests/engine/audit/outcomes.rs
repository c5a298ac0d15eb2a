//! Each outcome's run agrees with its code and its text, the counts are those of the random runs, and no continuation
//! elects a node that cannot win.

use super::facts::{
    Nodes, delivers, has_role, id, is_running, log, named_nodes, numbers, status, suffices, term, those, voter_sets,
};
use super::report::{Exemption, Report};
use super::{pauses, wording};
use crate::properties::random::{Random, try_apply};
use raftwerk::internal::outcome::{outcomes, shares};
use raftwerk::internal::report;
use raftwerk::raft::{RoleKind, Rule, RuleChange};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Placed, Sim, TraceEventKind};
use serde_json::Value;
use std::collections::BTreeMap;

const RUNS: u32 = 4;

const OPAQUE_VOTES: Exemption = Exemption { reason: "the states do not show the votes of an outcome", percent_max: 18 };
const NEXT_VOTERS: Exemption =
    Exemption { reason: "the voters of a future election differ from those in its run", percent_max: 1 };
const NEXT_ELECTION: Exemption =
    Exemption { reason: "an obstacle without an election is left to the audit of forecasts", percent_max: 45 };
const LONG_TERM: Exemption =
    Exemption { reason: "no attempt to elect an excluded node reaches the end of the term", percent_max: 28 };

/// The node that the last event has elected, and its term.
fn elected(sim: &Sim) -> Option<(u8, u32)> {
    sim.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) => {
            note.role_change().filter(|it| it.to == RoleKind::Leader).map(|it| (event.replica.0 + 1, it.epoch))
        }
        _ => None,
    })
}

fn read<T: serde::de::DeserializeOwned>(value: &Value) -> T {
    serde_json::from_value(value.clone()).expect("the documented type")
}

/// What the states of a run show about one term.
#[derive(Default)]
struct Term {
    winners: Nodes,
    /// The first state in which each node is a candidate.
    candidates: BTreeMap<u8, Sim>,
    /// Each voter's candidate.
    votes: BTreeMap<u8, u8>,
    /// The end of each node's log as it enters the term.
    logs: BTreeMap<u8, (u32, u64)>,
}

impl Term {
    fn votes_for(&self, candidate: u8) -> Nodes {
        self.votes.iter().filter(|it| *it.1 == candidate).map(|it| *it.0).collect()
    }

    /// Whether a candidate could win with its votes and those of the connected nodes that pass a test.
    fn could_win(&self, candidate: u8, test: impl Fn(u8) -> bool) -> bool {
        let sim = &self.candidates[&candidate];
        let is_connected =
            |it| [(it, candidate), (candidate, it)].iter().all(|&(a, b)| is_running(sim, a) && delivers(sim, a, b));
        let some = &those(sim, |it| it != candidate && is_connected(it) && test(it)) | &self.votes_for(candidate);
        suffices(sim, &some, &voter_sets(sim, candidate), false)
    }

    fn is_ahead(&self, voter: u8, candidate: u8) -> bool {
        self.logs.get(&voter) > self.logs.get(&candidate)
    }

    fn is_split(&self) -> bool {
        self.votes.values().copied().collect::<Nodes>().len() > 1
            && self.candidates.keys().any(|&it| self.could_win(it, |_| true))
            && !self.candidates.keys().any(|&it| self.could_win(it, |_| false))
    }

    /// Whether the term ended for a reason. `named` are the candidates in the text.
    fn shows(&self, reason: &str, named: &Nodes) -> bool {
        let mut all = self.candidates.keys().copied();
        let are_candidates = named.iter().all(|it| !self.votes_for(*it).is_empty());
        let is_rejected = |it| self.could_win(it, |_| true) && !self.could_win(it, |voter| !self.is_ahead(voter, it));
        are_candidates
            && match reason {
                "split_vote" => self.is_split() && named.len() != 1,
                "unreachable" => all.all(|it| !self.could_win(it, |_| true)),
                "log_rejected" => all.any(is_rejected) && named.iter().copied().all(is_rejected),
                "leader_active" => self.candidates.values().any(|sim| sim.settings().protocol.has_check_quorum()),
                // The votes that a node cast before it left the term are not in the state.
                _ => self.candidates.iter().any(|(&it, sim)| {
                    self.could_win(it, |voter| !self.votes.contains_key(&voter))
                        || !those(sim, |voter| term(sim, voter) > term(sim, it)).is_empty()
                }),
            }
    }
}

/// Replays an outcome's link from the moment of the question. `None` if it crashes a node or changes the topology.
fn replay(session: &Session, fragment: &str) -> Option<BTreeMap<u32, Term>> {
    let mut run = Session::from_run(Run::from_link(fragment).ok()??).ok()?;
    let is_fault = |it: &Placed| {
        let command = (it.step >= session.position()).then_some(it.command);
        matches!(
            command,
            Some(Command::Crash { .. } | Command::Restart { .. } | Command::Heal | Command::SetCut { .. })
        )
    };
    let (end, mut terms) = (run.position(), BTreeMap::<u32, Term>::new());
    run.seek(session.position());
    loop {
        let sim = run.sim();
        for node in 1..=sim.replicas() {
            let known = terms.entry(term(sim, node)).or_default();
            known.logs.entry(node).or_insert_with(|| log(sim, node).last());
            known.votes.extend(sim.status(id(node))?.voted.map(|it| (node, it.0 + 1)));
            if has_role(sim, node, RoleKind::Candidate) {
                known.candidates.entry(node).or_insert_with(|| sim.clone());
            }
        }
        if let Some((node, won)) = elected(sim).filter(|_| run.position() > session.position()) {
            terms.entry(won).or_default().winners.insert(node);
        }
        if run.position() >= end || !run.step() {
            return (!run.commands().iter().any(is_fault)).then_some(terms);
        }
    }
}

fn is_shown(session: &Session, asked: Option<u32>, row: &Value, kind: &str, report: &mut Report) -> Option<bool> {
    let (sim, terms) = (session.sim(), replay(session, row["fragment"].as_str()?)?);
    let mut terms = terms.iter().filter(|(term, _)| asked.is_none_or(|it| it == **term)).map(|it| it.1);
    // Under these changes, the states do not show who voted for whom, or whose log is rejected.
    let protocol = &sim.settings().protocol;
    let is_opaque = sim.has_lost_a_disk()
        || protocol.changes().into_iter().map(RuleChange::name).any(|name| name.contains("vote") && !name.contains("reset") || name == "volatile_term")
        // A candidate that accepts entries from an old leader no longer has the log that it advertised.
        || (protocol.changes_log_comparison() || protocol.has(Rule::RefuseOldTerm)) && kind == "log_rejected";
    report.skips(OPAQUE_VOTES, is_opaque);
    if let Some(node) = read::<Option<u8>>(&row["node"]) {
        let (won, voters) = (terms.find(|it| it.winners.contains(&node))?, read::<Nodes>(&row["nodes"]));
        let are_own = voters.iter().all(|it| won.votes.get(it).is_none_or(|&it| it == node));
        let suffice = won.candidates.get(&node).is_none_or(|sim| suffices(sim, &voters, &voter_sets(sim, node), false));
        let agree = suffice && (is_opaque || are_own);
        return Some(report.skips(NEXT_VOTERS, asked.is_none() && !agree) || agree);
    }
    let named = named_nodes(pauses::split_condition(row["text"].as_str()?.split('.').next()?).0);
    Some(terms.any(|it| it.winners.is_empty() && !it.candidates.is_empty() && (is_opaque || it.shows(kind, &named))))
}

/// Delivers, drops and fires in a random order that favours a node. Returns whether that node wins the term, or
/// `None` if the search ends first.
fn can_be_elected(sim: &Sim, node: u8, goal: u32, random: &mut Random) -> Option<bool> {
    let (mut sim, bias) = (sim.clone(), random.pick(&[1, 4, 30]));
    for _ in 0..80 {
        let all: Vec<EventName> = sim.pending().into_iter().map(|next| next.name).collect();
        let helps = |event: &EventName| match *event {
            EventName::Delivery { from, to, .. } => from == id(node) || to == id(node),
            EventName::Timer { replica, .. } => replica == id(node) && term(&sim, node) < goal,
            _ => true,
        };
        let helpful: Vec<EventName> = all.iter().copied().filter(helps).collect();
        if all.is_empty() || term(&sim, node) > goal {
            return Some(false);
        }
        let events = if helpful.is_empty() || random.below(bias) == 0 { all } else { helpful };
        let has_moved = match random.pick(&events) {
            EventName::Delivery { from, to, number, is_copy } if random.below(8) == 0 => {
                try_apply(&mut sim, Command::Drop { from, to, number, is_copy })
            }
            EventName::Timer { .. } if random.below(4) == 0 => sim.step(),
            event => try_apply(&mut sim, Command::RunNow { event }),
        };
        if has_moved && elected(&sim) == Some((node, goal)) {
            return Some(true);
        }
    }
    None
}

/// Whether the counts agree with the first election of each random run.
fn counts_agree(session: &Session, answer: &Value, rows: &[Value]) -> bool {
    let (asked, wait_us) = (read::<Option<u32>>(&answer["term"]), 2 * session.base().protocol.longest_timeout_us());
    let first_election = |seed| {
        let mut sim = session.sim().clone();
        sim.perform(Placed::manual(sim.steps(), session.playhead_us(), Command::Reseed { seed })).ok()?;
        while sim.next_due_us() <= session.playhead_us() + 3 * wait_us && sim.step() {
            if let Some((node, term)) = elected(&sim) {
                return Some((node, term, sim.now_us() <= session.playhead_us() + wait_us));
            }
        }
        None
    };
    let firsts: Vec<_> = (0..read(&answer["runs"])).filter_map(first_election).collect();
    let next: Vec<Value> = rows.iter().flat_map(|it| read::<Vec<Value>>(&it["next_leaders"])).collect();
    // A node can win the term after another has won an earlier one.
    let earlier = firsts.iter().filter(|it| Some(it.1) < asked).count();
    let agrees = |node: u8| {
        let count =
            |rows: &[Value]| rows.iter().filter(|it| it["node"] == node).map(|it| read::<usize>(&it["count"])).sum();
        let (wins, follows, own): (usize, usize, _) =
            (count(rows), count(&next), firsts.iter().filter(|it| it.0 == node));
        let soon = own.clone().filter(|it| it.2);
        wins >= soon.clone().filter(|it| Some(it.1) == asked).count()
            && (soon.count().saturating_sub(earlier)..=own.count() + earlier).contains(&(wins + follows))
    };
    let total: u32 = rows.iter().map(|it| &it["count"]).chain([&answer["no_election"]]).map(read::<u32>).sum();
    answer["runs"] == total && (1..=session.sim().replicas()).all(agrees)
}

pub fn audit(session: &Session, random: &mut Random, report: &mut Report) {
    let (sim, answer) = (session.sim(), report::outcomes(session, RUNS));
    let (asked, rows, excluded): (Option<u32>, Vec<Value>, Vec<Value>) =
        (read(&answer["term"]), read(&answer["outcomes"]), read(&answer["excluded"]));
    for row in &rows {
        let kind = row["reason"].as_str().or_else(|| row["code"].as_str()).expect("a code");
        report.reach(kind, || row["text"].to_string());
        if is_shown(session, asked, row, kind, report) != Some(true) {
            report.fault(session, format!("the run does not show {kind}"), || format!("{asked:?} {row}"));
        }
    }
    for row in &excluded {
        let (node, code): (u8, String) = (read(&row["node"]), read(&row["code"]));
        if (code == "down") != status(sim, node).is_none() || (code == "paused") != sim.is_paused(id(node)) {
            report.fault(session, format!("{code} is not the node's state"), || row.to_string());
        }
        if code == "not_found" || code == "down" {
            continue;
        }
        report.skips(NEXT_ELECTION, asked.is_none());
        let Some(goal) = asked else { continue };
        report.reach(&code, || row["text"].to_string());
        let mut attempts: Vec<_> = (0..8).filter_map(|_| can_be_elected(sim, node, goal, random)).collect();
        if code != "paused" {
            report.skips(LONG_TERM, attempts.is_empty());
            let (_, paused) = pauses::split_condition(row["text"].as_str().expect("a text"));
            let resumed = pauses::resume_others(sim, &paused);
            attempts.extend((0..8).filter_map(|_| can_be_elected(resumed.as_ref()?, node, goal, random)));
        }
        if attempts.contains(&true) {
            report.fault(session, format!("{code} is refuted"), || row.to_string());
        }
    }
    let listed = rows.iter().chain(&excluded).filter(|it| !it["node"].is_null()).count();
    let is_open = rows
        .iter()
        .chain(&excluded)
        .any(|it| it["code"] == "not_found" || it["text"] == "This happened in a random run.");
    if listed != usize::from(sim.replicas()) || is_open && answer["is_exhaustive"] == true {
        report.fault(session, "the list is incomplete".into(), || answer.to_string());
    }
    if !counts_agree(session, &answer, &rows) {
        report.fault(session, "the counts are wrong".into(), || answer.to_string());
    }
    let cards = raftwerk::internal::page::outcome_cards(session, &outcomes(session), Some(&shares(session, 3))).cards;
    if cards.iter().flat_map(|it| numbers(&it.percent)).sum::<usize>() != 100 {
        report.fault(session, "the shares do not add up".into(), || format!("{cards:?}"));
    }
    for row in rows.iter().chain(&excluded) {
        pauses::audit_text(session, &read::<String>(&row["text"]), report);
        wording::audit_text(session, "outcomes", &read::<String>(&row["text"]), report);
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    let outcomes = ["wins", "split_vote", "unreachable", "log_rejected", "leader_active", "votes_missing"];
    outcomes.into_iter().chain(["voted", "past_term", "too_few_votes", "log_behind"]).map(str::to_owned)
}
