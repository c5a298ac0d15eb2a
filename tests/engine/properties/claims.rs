//! Checks the explanations of random states against the engine's subsequent behaviour.

use crate::properties::random::{Random, try_apply};
use crate::seeds::{is_quick, seeds};
use raftwerk::hunt::RandomRun;
use raftwerk::internal::explain::{
    ClusterState, Question, QuestionAnswer, ask, cluster_state, commit_status, holders, is_superseded, prospect, reach,
    reason,
};
use raftwerk::internal::page::{Logs, RunLogs, SlotState};
use raftwerk::internal::report::wording;
use raftwerk::internal::text::LANGUAGES;
use raftwerk::raft::{Entry, Log, Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict, Voters};
use raftwerk::session::{Condition, Session};
use raftwerk::sim::{Command, EventName, LinkConditions, Sim, TraceEventKind};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// How often each kind of claim and state was checked.
#[derive(Debug, Default)]
struct Coverage(BTreeMap<String, u32>);

impl Coverage {
    fn count(&mut self, name: &str, is_seen: bool) {
        *self.0.entry(name.to_owned()).or_default() += u32::from(is_seen);
    }

    fn require(&self, names: &str) {
        assert!(
            is_quick() || names.split_whitespace().all(|name| self.0.get(name).is_some_and(|&count| count > 0)),
            "{self:?}"
        );
    }
}

fn variant(value: &Value) -> &str {
    value.as_str().or_else(|| value.as_object()?.keys().next().map(String::as_str)).unwrap_or_default()
}

fn log(sim: &Sim, id: ReplicaId) -> &Log {
    sim.log(id).or_else(|| sim.disk_log(id)).expect("a log")
}

/// Visits states of a random run with faults, and returns the run.
fn visit_states(seed: u64, mut visit: impl FnMut(&Sim, &str)) -> RandomRun {
    visit_moments(seed, |run, context| visit(run.sim(), context))
}

fn visit_moments(seed: u64, mut visit: impl FnMut(&RandomRun, &str)) -> RandomRun {
    let mut random = Random::new(seed);
    let mut run = RandomRun::starting_from(random.cluster(seed));
    for _ in 0..25 {
        run.advance(random.below(120).into());
        // Timers that expire at this very instant would compete with a forced election.
        while run.sim().next_due_us() == run.sim().now_us() && run.step() {}
        visit(&run, &format!("seed {seed}, event {}", run.events()));
    }
    run
}

/// An election held on a fork of the run, with the commands that a user has.
struct Election {
    sim: Sim,
    candidate: ReplicaId,
    /// Taken from the trace, because a node that is shutting down resigns in the event that elects it.
    elected_in: Option<u32>,
    /// The responses of each node, by their codes in the package.
    responses: BTreeSet<(ReplicaId, String)>,
}

impl Election {
    fn hold(sim: &Sim, candidate: ReplicaId) -> Self {
        let mut it = Self { sim: sim.clone(), candidate, elected_in: None, responses: BTreeSet::new() };
        // New messages take equally long, and longer than those in flight, so they are delivered in the order of sending.
        let conditions =
            LinkConditions { latency_min_us: 60_000_000, latency_max_us: 60_000_000, ..LinkConditions::default() };
        try_apply(&mut it.sim, Command::SetLink { link: None, conditions });
        for _ in 0..12 {
            for _ in 0..4 {
                it.deliver(true);
                it.deliver(false);
            }
            let Some(event) = it.sim.campaign(candidate) else { break };
            try_apply(&mut it.sim, Command::RunNow { event });
        }
        it
    }

    fn deliver(&mut self, requests: bool) {
        let flights = self.sim.flights().filter(|(key, flight)| {
            let summary = flight.message.summary();
            summary.traffic() == Traffic::Votes
                && match summary.verdict {
                    Verdict::Request => requests && key.from == self.candidate,
                    Verdict::Granted | Verdict::Refused => !requests && key.to == self.candidate,
                    Verdict::Acknowledged => false,
                }
        });
        let mut keys: Vec<_> = flights.map(|(key, _)| key).collect();
        keys.sort_by_key(|key| (key.at_us, key.to, key.from, key.number));
        for key in keys {
            if self.won_term().is_some() {
                return;
            }
            try_apply(
                &mut self.sim,
                Command::RunNow { event: EventName::from((key.from, key.to, key.number, key.is_copy)) },
            );
            for event in self.sim.last_step() {
                if let TraceEventKind::Note(note) = event.kind {
                    if let Some(change) = note.role_change().filter(|it| it.to == RoleKind::Leader && !requests) {
                        self.elected_in = Some(change.epoch);
                    }
                    let note = json!(note);
                    let code = variant(note.get("refused").map_or(&note, |refusal| &refusal["why"]));
                    self.responses.insert((event.replica, code.to_owned()));
                }
            }
        }
    }

    fn won_term(&self) -> Option<u32> {
        let status = self.sim.replica(self.candidate).map(Replica::status);
        self.elected_in.or(status.filter(|it| it.role == RoleKind::Leader).map(|it| it.epoch))
    }

    fn all_said(&self, nodes: ReplicaSet, codes: &[&str]) -> bool {
        nodes.iter().all(|id| codes.iter().any(|&code| self.responses.contains(&(id, code.to_owned()))))
    }
}

fn is_confirmed(sim: &Sim, id: ReplicaId, answer: QuestionAnswer, votes: ReplicaSet) -> bool {
    let (election, term) = (Election::hold(sim, id), sim.status(id).expect("a node").epoch);
    let is_lost = election.won_term().is_none();
    let vote_of = |voter| sim.status(voter).filter(|it| it.epoch == term).and_then(|it| it.voted);
    // No time passes on the fork, so it cannot outlast protection to a leader that is gone. The audit plays those claims.
    let awaits_timeout = |voter| {
        let followed = sim.status(voter).and_then(|it| it.leader).or_else(|| Some(sim.leader()?.0));
        let is_heard = |leader| {
            sim.replica(leader).is_some_and(|it| it.status().role == RoleKind::Leader)
                && !sim.is_paused(leader)
                && reach(sim, leader, Voters::new(ReplicaSet::only(voter))).contains(voter)
        };
        election.all_said(ReplicaSet::only(voter), &["leader_lives", "ignored", "fetched"])
            && !followed.is_some_and(is_heard)
    };
    if sim.ids().any(awaits_timeout) {
        return true;
    }
    match answer {
        QuestionAnswer::Nothing => {
            let tally = sim.votes(id).expect("it is running");
            let replying =
                sim.flights().filter(|(key, it)| key.to == id && it.message.summary().verdict == Verdict::Granted);
            let earlier = tally.granted.union(replying.map(|(key, _)| key.from).chain([id]).collect());
            // The order of delivery decides in which term it wins, so a listed voter may be taken in the fork's term.
            let confirmed = votes
                .iter()
                .filter(|&it| earlier.contains(it) || election.all_said(ReplicaSet::only(it), &["granted"]));
            !is_lost
                && tally.voters.is_majority(confirmed.collect())
                && election.all_said(votes.without(earlier), &["granted", "own_candidate", "voted_for", "ignored"])
        }
        QuestionAnswer::VotesAreGone { gone, .. } => {
            election.won_term() > Some(term)
                && !gone.is_empty()
                && gone.iter().all(|it| vote_of(it).is_some_and(|other| other != id))
        }
        QuestionAnswer::LogBehind { ahead, rest, need } => {
            is_lost && rest.len() < need.into() && election.all_said(ahead, &["log_behind"])
        }
        QuestionAnswer::OthersFollow { refusing, .. } | QuestionAnswer::LeaseActive { refusing } => {
            is_lost && election.all_said(refusing, &["leader_lives", "ignored", "fetched", "leads"])
        }
        QuestionAnswer::DisksReplaced { wiped, .. } => is_lost && election.all_said(wiped, &["not_meant"]),
        QuestionAnswer::TooFewInReach { reach, need } => is_lost && reach.len() < need.into(),
        QuestionAnswer::Leads => election.won_term() == Some(term),
        QuestionAnswer::IsPaused => sim.is_paused(id),
        _ => is_lost,
    }
}

#[test]
fn who_can_win_agrees_with_an_election_on_a_fork() {
    let (mut coverage, mut wrong) = (Coverage::default(), Vec::new());
    for seed in seeds(80) {
        visit_states(seed, |sim, context| {
            coverage.count("joint", sim.voters().both().is_some());
            for id in sim.ids() {
                let claim = prospect(sim, sim.now_us(), id);
                coverage.count(variant(&json!(claim.because)), true);
                if !is_confirmed(sim, id, claim.because, claim.votes) {
                    let election = Election::hold(sim, id);
                    wrong.push(format!(
                        "{context}, {id:?} {:?}: {claim:?}, but {:?} {:?}",
                        sim.status(id),
                        election.won_term(),
                        election.responses
                    ));
                }
            }
        });
    }
    println!("{coverage:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    coverage
        .require("joint nothing votes_are_gone log_behind others_follow disks_replaced too_few_in_reach is_observer");
}

fn check_entry(sim: &Sim, offset: u64, entry: Entry, context: &str) -> QuestionAnswer {
    let is_committed = sim.ever_committed(offset).is_some_and(|it| it.epoch == entry.epoch);
    let has = |id: &ReplicaId| match log(sim, *id).get(offset) {
        Some(own) => own.epoch == entry.epoch,
        None => is_committed && offset < log(sim, *id).start().end_offset,
    };
    let on: ReplicaSet = sim.ids().filter(has).collect();
    assert_eq!(holders(sim, offset, entry), on, "{context}");
    let claim = commit_status(sim, offset, entry);
    let is_true = match claim {
        QuestionAnswer::IsCommitted { holders } => is_committed && holders == on,
        QuestionAnswer::WasCommitted { leader, .. } => is_committed && has(&leader),
        _ if is_committed => false,
        QuestionAnswer::NoLeader { holders } => sim.leader().is_none() && holders == on,
        QuestionAnswer::NotInTheLeadersLog { leader } => !has(&leader),
        QuestionAnswer::OfAnOlderEpoch { .. } => sim.leader().is_some_and(|(_, term)| entry.epoch < term),
        QuestionAnswer::TooFewHaveIt { told, need } => {
            told.len() < need.into() && told.without(sim.voters().all()).is_empty()
        }
        _ => false,
    };
    assert!(is_true, "{context}, offset {offset}: {claim:?}");
    claim
}

#[test]
fn log_marks_and_entry_answers_agree_with_the_current_and_later_logs() {
    let mut coverage = Coverage::default();
    for seed in seeds(60) {
        let mut doomed = Vec::new();
        let run = visit_moments(seed, |run, context| {
            let session = Session::from_run(run.run()).expect("a valid run");
            let (sim, logs) = (session.sim(), RunLogs::new(&session));
            coverage.count("snapshot", sim.ids().any(|id| log(sim, id).start().end_offset > 0));
            let first_offset = sim.committed_log().end_offset().saturating_sub(3).min(logs.end().saturating_sub(6));
            for id in sim.ids() {
                for offset in first_offset..first_offset + 6 {
                    let Some(entry) = log(sim, id).get(offset) else { continue };
                    let claim = check_entry(sim, offset, entry, context);
                    coverage.count(variant(&json!(claim)), true);
                    let state = logs.slot(id.index(), offset).state;
                    coverage.count(&format!("{state:?}"), true);
                    if state == SlotState::Committed {
                        // A KRaft leader that resigns forgets its high watermark. The table keeps what it has applied, and
                        // the answer says that the entry *was* committed.
                        assert!(
                            matches!(claim, QuestionAnswer::IsCommitted { .. } | QuestionAnswer::WasCommitted { .. }),
                            "{context}: {claim:?}"
                        );
                    } else if state == SlotState::Superseded || is_superseded(sim, offset, entry) {
                        coverage.count("doomed", true);
                        doomed.push((offset, entry.epoch));
                    }
                }
            }
        });
        for (offset, term) in doomed {
            assert_ne!(run.sim().ever_committed(offset).map(|it| it.epoch), Some(term), "seed {seed}, offset {offset}");
        }
    }
    coverage.require("snapshot doomed Conflicting is_committed no_leader not_in_the_leaders_log too_few_have_it");
}

#[test]
fn headlines_and_conditions_agree_with_elections() {
    let mut coverage = Coverage::default();
    for seed in seeds(150) {
        // Votes that were cast before a fault can still elect a candidate in its current term.
        let wins_later = |sim: &Sim, id| {
            !sim.is_paused(id) && Election::hold(sim, id).won_term() > sim.status(id).map(|it| it.epoch)
        };
        let run = visit_states(seed, |sim, context| {
            match cluster_state(sim, None) {
                ClusterState::SplitVote { candidates, epoch } => {
                    coverage.count("split", true);
                    assert!(candidates.iter().all(|id| Election::hold(sim, id).won_term() != Some(epoch)), "{context}");
                }
                ClusterState::TooFew => {
                    coverage.count("too_few", true);
                    assert!(!sim.ids().any(|id| wins_later(sim, id)), "{context}");
                }
                _ => {}
            }
            for language in LANGUAGES.iter().map(|it| it.phrases()) {
                assert!(!language.reason(reason(sim, ReplicaId(0))).is_empty());
            }
        });
        let session = Session::from_run(run.run()).expect("it opens");
        let sim = session.sim();
        if session.holds(Condition::NoMajority, 0) {
            coverage.count("no_majority", true);
            assert!(!sim.ids().any(|id| wins_later(sim, id)), "seed {seed}");
        }
        for node in wording::who_can_win(&session) {
            // The condition holds for every leader, whereas the forecast excludes one that will be deposed.
            let leads = ask(sim, session.playhead_us(), [], Question::WhyNotElected { replica: node.id })
                == QuestionAnswer::Leads;
            assert_eq!(
                session.holds(Condition::CanWin { node: node.id.0 + 1 }, 0),
                node.can_win || leads,
                "seed {seed}"
            );
        }
    }
    coverage.require("split too_few no_majority");
}
