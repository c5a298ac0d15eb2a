//! Describes a challenge, and builds it. In a challenge, the student gets a prepared cluster, and must reach a goal
//! with a few kinds of action or by choosing a setting.
//!
//! Building schedules all steps at fixed times, and then looks for *fair* seeds: those with which the author's solution
//! succeeds, and merely waiting does not.

use crate::conditions::leads;
use crate::plain::uncompressed_link;
use crate::script::{RUN_START, Script, claim};
use crate::steps::Step;
use raftwerk::internal::lesson::challenge::{Challenge, Check, Outcome, Tool};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Plan;

const SEEDS_KEPT: usize = 6;
/// If fewer than one seed in ten passes, the solution depends on luck.
const SEEDS_TRIED: u64 = 60;

/// A challenge as its author writes it. An exercise is an ungraded challenge between two chapters.
pub struct ChallengeSpec {
    /// The cluster under each setting that the student can choose, starting with the initial one.
    pub clusters: Vec<Run>,
    /// The steps before the start.
    pub setup: &'static [Step],
    /// What the text says about the cluster at the start.
    pub true_at_start: Vec<Check>,
    /// Faults and requests that follow the start, which the student cannot cancel.
    pub scheduled_steps: &'static [Step],
    /// The kinds of action that the student may use.
    pub allowed_tools: &'static [Tool],
    /// The greatest number of actions; 0 allows any.
    pub max_actions: usize,
    /// The simulated time that an attempt may take.
    pub time_limit_ms: u64,
    /// How long the run plays after each action. If waiting would reach the goal, it plays on to the goal.
    pub play_after_action_ms: u64,
    /// Checks that must all hold at once.
    pub goal: Vec<Check>,
    /// Checks that each end the attempt as a failure, unless the goal is reached.
    pub failures: Vec<Check>,
    /// Whether a safety violation is intended. Otherwise it ends the attempt.
    pub allows_violation: bool,
    /// Whether the attempt is judged only after the messages in flight have arrived.
    pub awaits_messages: bool,
    /// The index of the cluster that the solution uses.
    pub solution_setting: usize,
    /// The author's solution. `play_after_action_ms` passes after each step.
    pub solution: &'static [Step],
    /// What the page must show, as keywords such as `log nextIndex`. An exercise shows the same as its chapter by
    /// default.
    pub on_screen: &'static str,
    /// Adapts the challenge for the [case](super::cases), or variation of it, with this index.
    pub vary_case: Option<fn(&mut Self, usize)>,
    /// Whether a case may add up to two committed entries to the start of each log, so that a goal at index 1 moves to
    /// index 2 or 3.
    pub varies_log_length: bool,
}

/// The defaults of a challenge on one cluster.
pub fn defaults_for(cluster: Run) -> ChallengeSpec {
    choice_of_settings(vec![cluster])
}

/// The defaults of a challenge in which the student chooses among clusters with different settings.
pub fn choice_of_settings(clusters: Vec<Run>) -> ChallengeSpec {
    ChallengeSpec {
        clusters,
        setup: &[],
        true_at_start: Vec::new(),
        scheduled_steps: &[],
        allowed_tools: &[],
        max_actions: 0,
        time_limit_ms: 50_000,
        play_after_action_ms: 2_500,
        goal: Vec::new(),
        failures: Vec::new(),
        allows_violation: false,
        awaits_messages: false,
        solution_setting: 0,
        solution: &[],
        on_screen: "",
        vary_case: None,
        varies_log_length: true,
    }
}

pub const fn leader(node: u8) -> Check {
    Check::Is(leads(node))
}

pub fn not(check: Check) -> Check {
    Check::Not(Box::new(check))
}

/// Gives each step its time, from `at_ms` onward and `gap_ms` apart. Also returns the time after the last step.
fn assign_times(steps: &[Step], mut at_ms: u64, gap_ms: u64) -> (Vec<(u64, Step)>, u64) {
    let mut timed_steps = Vec::new();
    for &step in steps {
        timed_steps.push((at_ms, step));
        at_ms += if let Step::WaitMs(ms) = step { ms } else { gap_ms };
    }
    (timed_steps, at_ms)
}

impl ChallengeSpec {
    pub fn build(self) -> Result<Challenge, String> {
        self.build_with_seeds(1, SEEDS_KEPT)
    }

    /// Keeps the first `seed_count` fair seeds from `first_seed` onward.
    pub fn build_with_seeds(self, first_seed: u64, seed_count: usize) -> Result<Challenge, String> {
        let (setup_steps, setup_end_ms) = assign_times(self.setup, 0, 0);
        // The student takes over just after the last step of the setup.
        let start_ms = setup_end_ms + 10;
        let (scheduled_steps, _) = assign_times(self.scheduled_steps, start_ms, 0);
        let (solution_steps, _) = assign_times(self.solution, start_ms, self.play_after_action_ms);
        // The run contains all steps. The flag tells which of them belong to the solution.
        let mut steps: Vec<_> = setup_steps.into_iter().chain(scheduled_steps).map(|step| (step, false)).collect();
        steps.extend(solution_steps.into_iter().map(|step| (step, true)));
        steps.sort_by_key(|&((at_ms, _), _)| at_ms);

        // A plan is a command with its time.
        let (mut plans, mut solution_plan_indexes) = (Vec::new(), Vec::new());
        for ((at_ms, step), is_solution) in steps {
            // Some steps name a message, so they need the run up to their time.
            let run = with_plans(&self.clusters[self.solution_setting], &plans);
            let mut script = Script { session: Session::from_run(run).map_err(|error| error.to_string())? };
            script.wait_ms(at_ms);
            for action in step.actions(script.session.sim()) {
                solution_plan_indexes.extend(is_solution.then_some(plans.len()));
                plans.push(Plan { at_us: at_ms * 1_000, command: action });
            }
        }
        let to_link = |cluster: &Run| uncompressed_link(&with_plans(cluster, &plans).to_link());
        let mut challenge = Challenge {
            runs: self.clusters.iter().map(to_link).collect(),
            seeds: Vec::new(),
            start_ms,
            limit_ms: self.time_limit_ms,
            turn_ms: self.play_after_action_ms,
            tools: self.allowed_tools.to_vec(),
            actions: self.max_actions,
            goal: self.goal,
            failures: self.failures,
            is_unsafe: self.allows_violation,
            settles: self.awaits_messages,
            setting: self.solution_setting,
            solution: solution_plan_indexes,
            ..Challenge::default()
        };
        let check_seed = |seed| check_fairness(&challenge, &self.true_at_start, seed);
        let seeds: Vec<u64> =
            (first_seed..first_seed + SEEDS_TRIED).filter(|&seed| check_seed(seed).is_ok()).take(seed_count).collect();
        if seeds.len() < seed_count {
            // Two examples keep the message short.
            let errors: Vec<_> =
                (first_seed..first_seed + SEEDS_TRIED).filter_map(|seed| check_seed(seed).err()).take(2).collect();
            return Err(format!("{} seeds pass; {}", seeds.len(), errors.join("; ")));
        }
        challenge.seeds = seeds;
        Ok(challenge)
    }
}

fn with_plans(cluster: &Run, plans: &[Plan]) -> Run {
    let mut run = cluster.clone();
    run.plans = plans.to_vec();
    run
}

fn describe_ending(attempt_name: &str, outcome: Outcome, session: &Session) -> String {
    let sim = session.sim();
    let summarize = |id| sim.status(id).map(|status| (status.role, status.epoch, status.end_offset, status.committed));
    let node_summaries: Vec<_> = sim.ids().map(summarize).collect();
    format!("{attempt_name} ends with {outcome:?} at {} ms: {node_summaries:?}", session.playhead_us() / 1_000)
}

/// Checks that a seed is fair. Waiting may succeed only under the right setting, if choosing it is the whole solution.
fn check_fairness(challenge: &Challenge, true_at_start: &[Check], seed: u64) -> Result<(), String> {
    for setting_index in 0..challenge.runs.len() {
        let mut session = challenge.start(setting_index, seed).ok_or("the run is invalid")?;
        claim(session.skipped().next().is_none(), "every step of the setup is possible")?;
        claim(true_at_start.iter().all(|check| check.holds(&session, RUN_START)), "the start is as described")?;
        claim(challenge.evaluate(&session).is_none(), "the challenge is open at its start")?;
        let outcome = challenge.play_to_end(&mut session);
        if outcome == Outcome::Solved && (setting_index != challenge.setting || !challenge.solution.is_empty()) {
            return Err(describe_ending(&format!("waiting under setting {setting_index}"), outcome, &session));
        }
    }
    let (session, outcome) = challenge.solve(seed).ok_or("a step of the solution is impossible")?;
    claim(outcome == Outcome::Solved, &describe_ending("the solution", outcome, &session))
}
