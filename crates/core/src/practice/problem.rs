//! Generates the [practice problem](super) for a seed. The seed selects a [`Case`], the situation to ask about, and
//! random runs are played until it occurs.

use super::case::{Case, Kind};
use super::delivery::Delivery;
use super::election::Election;
use super::play::{Decision, play};
use super::random::RandomStream;
use super::response::Response;
use super::run::PracticeRun;
use crate::raft::classic::RuleOptions;
use crate::raft::{ReplicaId, Rule};
use crate::scenario;
use std::ops::Range;

/// Far more runs than the rarest case needs.
const RUNS_MAX: u32 = 5_000;
/// The number of events in a `bug` problem.
const BUG_EVENT_COUNT: usize = 5;
/// The number of steps between attempts to pose an election question. Logs change too slowly to try at every step.
const ELECTION_INTERVAL: u64 = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// What does the receiver do?
    Delivery(Box<Delivery>),
    /// Which nodes can win an election?
    Election(Election),
    /// Which of these events violates a rule? Only the one at `violation_index` does.
    Bug { events: Vec<Delivery>, violation_index: usize },
    /// What does a candidate or a leader do with this response? It is only asked as part of [`Question::Run`].
    Response(Box<Response>),
    /// The student acts as this node throughout a run. Each decision is a problem of its own, whose kind is the one
    /// that practises the same rule.
    Run { node: ReplicaId, decisions: Vec<Problem> },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub kind: Kind,
    pub seed: u64,
    pub case: Case,
    pub question: Question,
    /// The run from which the question is taken.
    pub run: scenario::Run,
}

impl Problem {
    /// `None` if the search gives up, which no tested seed causes.
    #[must_use]
    pub fn generate(kind: Kind, seed: u64) -> Option<Self> {
        let (case, mut random) = kind.draw_case(seed);
        // For a bug problem, the cluster runs without the rule that decides the case.
        let is_disabled = |rule: &Rule| kind == Kind::Bug && case.rule().switch == Some(*rule);
        let disabled_rules = RuleOptions::ORIGINAL.without(Rule::OF_RAFT.into_iter().filter(is_disabled));
        // The index of the faulty event in a bug problem. It is drawn before the search, so that every index is equally
        // likely.
        let violation_index = random.index(BUG_EVENT_COUNT);
        (0..RUNS_MAX).find_map(|_| {
            let mut run = PracticeRun::new(random.below(u32::MAX).into(), disabled_rules);
            let question = match kind {
                Kind::Node => {
                    let (node, decisions) = play(&mut run, &mut random, case)?;
                    let to_problem = |(index, decision)| Self::of_decision(decision, &run, seed, index);
                    Question::Run { node, decisions: (0..).zip(decisions).map(to_problem).collect() }
                }
                Kind::Vote | Kind::Append | Kind::Commit => Question::Delivery(
                    play_until_found(&mut run, &mut random, |run, _| {
                        Delivery::peek(run, |next_case| next_case == case)
                    })?
                    .into(),
                ),
                Kind::Election => Question::Election(play_until_found(&mut run, &mut random, |run, random| {
                    run.sim.steps().is_multiple_of(ELECTION_INTERVAL).then(|| Election::generate(run, case, random))?
                })?),
                Kind::Bug => {
                    Question::Bug { events: bug_events(&mut run, &mut random, case, violation_index)?, violation_index }
                }
            };
            Some(Self { kind, seed, case, question, run: run.to_run() })
        })
    }

    /// Wraps the decision with this index in a [`Kind::Node`] problem as a problem of its own.
    fn of_decision(decision: Decision, run: &PracticeRun, seed: u64, index: u64) -> Self {
        let (kind, case) = (decision.kind(), decision.case());
        let (position, question) = match decision {
            Decision::Delivery(delivery) => (delivery.position, Question::Delivery(delivery)),
            Decision::Response(response) => (response.position, Question::Response(response)),
        };
        // The stored progress recognises a repeated answer by its seed, so each decision gets a distinct one. A problem
        // has fewer than 16 decisions, and inverting the bits keeps the result away from the small seeds of ordinary
        // problems.
        let seed = !seed.wrapping_mul(16).wrapping_add(index);
        Self { kind, seed, case, question, run: scenario::Run { position, ..run.to_run() } }
    }

    /// The individual questions: the decisions of a [`Question::Run`], or else just this problem.
    #[must_use]
    pub fn decisions(&self) -> &[Self] {
        if let Question::Run { decisions, .. } = &self.question { decisions } else { std::slice::from_ref(self) }
    }

    /// The delivery that the deciding rule applies to, if the problem is about one.
    #[must_use]
    pub fn delivery(&self) -> Option<&Delivery> {
        match &self.question {
            Question::Delivery(delivery) => Some(delivery),
            Question::Bug { events, violation_index } => events.get(*violation_index),
            Question::Election(_) | Question::Response(_) | Question::Run { .. } => None,
        }
    }

    /// The runs that demonstrate the answer, each with the positions from which a step is to be played: one run for
    /// each candidate or listed event.
    #[must_use]
    pub fn demonstrations(&self) -> Vec<(&scenario::Run, Range<u64>)> {
        let demonstration_of = |delivery: &Delivery| (&self.run, delivery.position..delivery.position + 1);
        match &self.question {
            Question::Delivery(delivery) => vec![demonstration_of(delivery)],
            Question::Response(response) => vec![(&self.run, response.position..response.position + 1)],
            Question::Run { decisions, .. } => vec![(&self.run, decisions[0].run.position..self.run.position)],
            Question::Bug { events, .. } => events.iter().map(demonstration_of).collect(),
            Question::Election(election) => election
                .candidacies
                .iter()
                .map(|candidacy| (&candidacy.run, candidacy.position..candidacy.run.position))
                .collect(),
        }
    }

    /// The index of the demonstration that shows the deciding rule.
    #[must_use]
    pub const fn deciding_demonstration(&self) -> usize {
        match &self.question {
            Question::Delivery(_) | Question::Response(_) | Question::Run { .. } => 0,
            Question::Bug { violation_index, .. } => *violation_index,
            Question::Election(election) => election.example_index,
        }
    }
}

/// Plays a run until `inspect`, which is called before each event, finds something.
fn play_until_found<T>(
    run: &mut PracticeRun,
    random: &mut RandomStream,
    mut inspect: impl FnMut(&PracticeRun, &mut RandomStream) -> Option<T>,
) -> Option<T> {
    while !run.is_over() {
        run.disturb(random);
        if let Some(finding) = inspect(run, random) {
            return Some(finding);
        }
        run.sim.step();
    }
    None
}

/// Picks the events of a bug problem from a run, in order. The one at `violation_index` breaks a rule. The others are
/// correct, and each shows a different case.
fn bug_events(
    run: &mut PracticeRun,
    random: &mut RandomStream,
    case: Case,
    violation_index: usize,
) -> Option<Vec<Delivery>> {
    let (mut events, mut has_violation) = (Vec::<Delivery>::new(), false);
    play_until_found(run, random, |run, random| {
        // The violation is wanted once, after enough correct events. Any other case is wanted if it is not listed yet.
        let event = Delivery::peek(run, |next_case| {
            if next_case == case {
                !has_violation && events.len() >= violation_index
            } else {
                events.iter().all(|delivery| delivery.case != next_case)
            }
        });
        // The event of `case` must be handled wrongly, and all others correctly.
        let event = event.filter(|delivery| delivery.is_violation() == (delivery.case == case))?;
        if event.is_violation() {
            has_violation = true;
            // Surplus events are removed, so that the violation lands at its index.
            while events.len() > violation_index {
                events.remove(random.index(events.len()));
            }
        }
        events.push(event);
        (has_violation && events.len() == BUG_EVENT_COUNT).then_some(())
    })?;
    Some(events)
}
