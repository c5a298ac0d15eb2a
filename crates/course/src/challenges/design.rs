//! Describes a challenge, and builds it. In a challenge, the student gets a prepared cluster, and must reach a goal
//! with a few kinds of action or by choosing a setting.
//!
//! Building schedules all steps at fixed times, and then looks for *fair* seeds: those with which the author's solution
//! succeeds, and merely waiting does not.

use crate::conditions::leads;
use crate::plain::plain;
use crate::script::{RUN_START, Script, claim};
use crate::steps::Step;
use raftwerk::lesson::challenge::{Challenge, Check, Outcome, Tool};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Plan;

const SEEDS: usize = 6;
/// If fewer than one seed in ten passes, the solution depends on luck.
const SEEDS_TRIED: u64 = 60;

/// A challenge as its author writes it. An exercise is an ungraded challenge between two chapters.
pub struct Design {
    /// The cluster under each setting that the student can choose, starting with the initial one.
    pub clusters: Vec<Run>,
    /// The steps before the start.
    pub setup: &'static [Step],
    /// What the text says about the cluster at the start.
    pub given: Vec<Check>,
    /// Faults and requests that follow the start, which the student cannot cancel.
    pub events: &'static [Step],
    /// The kinds of action that the student may use.
    pub tools: &'static [Tool],
    /// The greatest number of actions; 0 allows any.
    pub actions: usize,
    /// The simulated time that an attempt may take.
    pub limit_ms: u64,
    /// How long the run plays after each action. If waiting would reach the goal, it plays on to the goal.
    pub turn_ms: u64,
    /// Checks that must all hold at once.
    pub goal: Vec<Check>,
    /// Checks that each end the attempt as a failure, unless the goal is reached.
    pub failures: Vec<Check>,
    /// Whether a safety violation is intended. Otherwise it ends the attempt.
    pub is_unsafe: bool,
    /// Whether the attempt is judged only after the messages in flight have arrived.
    pub settles: bool,
    /// The index of the cluster that the solution uses.
    pub setting: usize,
    /// The author's solution. `play_after_action_ms` passes after each step.
    pub solution: &'static [Step],
    /// What the text needs on screen, as for a chapter. An exercise shows the same as its chapter by default.
    pub refers_to: &'static str,
    /// Adapts the challenge for the [case](super::cases) with this index.
    pub vary: Option<fn(&mut Self, usize)>,
    /// Whether a case may add up to two committed entries to the start of each log, so that a goal at index 1 moves to
    /// index 2 or 3.
    pub has_prefixes: bool,
}

/// The defaults of a challenge on one cluster.
pub fn on(cluster: Run) -> Design {
    among(vec![cluster])
}

/// The defaults of a challenge in which the student chooses among clusters with different settings.
pub fn among(clusters: Vec<Run>) -> Design {
    Design {
        clusters,
        setup: &[],
        given: Vec::new(),
        events: &[],
        tools: &[],
        actions: 0,
        limit_ms: 50_000,
        turn_ms: 2_500,
        goal: Vec::new(),
        failures: Vec::new(),
        is_unsafe: false,
        settles: false,
        setting: 0,
        solution: &[],
        refers_to: "",
        vary: None,
        has_prefixes: true,
    }
}

pub const fn leader(node: u8) -> Check {
    Check::Is(leads(node))
}

pub fn not(check: Check) -> Check {
    Check::Not(Box::new(check))
}

/// Gives each step its time, from `at_ms` onward and `gap_ms` apart. Also returns the time after the last step.
fn timed(steps: &[Step], mut at_ms: u64, gap_ms: u64) -> (Vec<(u64, Step)>, u64) {
    let mut all = Vec::new();
    for &step in steps {
        all.push((at_ms, step));
        at_ms += if let Step::Wait(ms) = step { ms } else { gap_ms };
    }
    (all, at_ms)
}

impl Design {
    pub fn build(self) -> Result<Challenge, String> {
        self.build_with_seeds(1, SEEDS)
    }

    /// Keeps the first `count` fair seeds from `first` onward.
    pub fn build_with_seeds(self, first: u64, count: usize) -> Result<Challenge, String> {
        let (setup, end_ms) = timed(self.setup, 0, 0);
        let start_ms = end_ms + 10;
        let (scheduled_steps, _) = timed(self.events, start_ms, 0);
        let (solution_steps, _) = timed(self.solution, start_ms, self.turn_ms);
        // The run contains all steps. The flag tells which of them belong to the solution.
        let mut steps: Vec<_> = setup.into_iter().chain(scheduled_steps).map(|step| (step, false)).collect();
        steps.extend(solution_steps.into_iter().map(|step| (step, true)));
        steps.sort_by_key(|&((at_ms, _), _)| at_ms);

        let (mut plans, mut solution) = (Vec::new(), Vec::new());
        for ((at_ms, step), is_solution) in steps {
            // Some steps name a message, so they need the run up to their time.
            let run = scheduled(&self.clusters[self.setting], &plans);
            let mut script = Script { session: Session::from_run(run).map_err(|error| error.to_string())? };
            script.wait(at_ms);
            for command in step.actions(script.session.sim()) {
                solution.extend(is_solution.then_some(plans.len()));
                plans.push(Plan { at_us: at_ms * 1_000, command });
            }
        }
        let mut challenge = Challenge {
            runs: self.clusters.iter().map(|cluster| plain(&scheduled(cluster, &plans).to_link())).collect(),
            seeds: Vec::new(),
            start_ms,
            limit_ms: self.limit_ms,
            turn_ms: self.turn_ms,
            tools: self.tools.to_vec(),
            actions: self.actions,
            goal: self.goal,
            failures: self.failures,
            is_unsafe: self.is_unsafe,
            settles: self.settles,
            setting: self.setting,
            solution,
            ..Challenge::default()
        };
        let verdict = |seed| check(&challenge, &self.given, seed);
        let seeds: Vec<u64> = (first..first + SEEDS_TRIED).filter(|&seed| verdict(seed).is_ok()).take(count).collect();
        if seeds.len() < count {
            let errors: Vec<_> = (first..first + SEEDS_TRIED).filter_map(|seed| verdict(seed).err()).take(2).collect();
            return Err(format!("{} seeds pass; {}", seeds.len(), errors.join("; ")));
        }
        challenge.seeds = seeds;
        Ok(challenge)
    }
}

fn scheduled(cluster: &Run, plans: &[Plan<raftwerk::sim::Action>]) -> Run {
    let mut run = cluster.clone();
    run.plans = plans.to_vec();
    run
}

fn describe(what: &str, outcome: Outcome, session: &Session) -> String {
    let nodes: Vec<_> = session.sim().ids().map(|id| session.sim().status(id)).collect();
    let nodes: Vec<_> = nodes.iter().map(|it| it.map(|it| (it.role, it.epoch, it.end_offset, it.committed))).collect();
    format!("{what} ends with {outcome:?} at {} ms: {nodes:?}", session.playhead_us() / 1_000)
}

/// Checks that a seed is fair. Waiting may succeed only under the right setting, if choosing it is the whole solution.
fn check(challenge: &Challenge, given: &[Check], seed: u64) -> Result<(), String> {
    for setting in 0..challenge.runs.len() {
        let mut session = challenge.start(setting, seed).ok_or("the run is invalid")?;
        claim(session.skipped().next().is_none(), "every step of the setup is possible")?;
        claim(given.iter().all(|check| check.holds(&session, RUN_START)), "the start is as described")?;
        claim(challenge.evaluate(&session).is_none(), "the challenge is open at its start")?;
        let outcome = challenge.wait(&mut session);
        if outcome == Outcome::Solved && (setting != challenge.setting || !challenge.solution.is_empty()) {
            return Err(describe(&format!("waiting under setting {setting}"), outcome, &session));
        }
    }
    let (session, outcome) = challenge.solve(seed).ok_or("a step of the solution is impossible")?;
    claim(outcome == Outcome::Solved, &describe("the solution", outcome, &session))
}
