//! Simulates one *trial* of an experiment: one seed, in the situation that its [`Preset`] describes.
//!
//! The cluster is first prepared, for example by electing a leader and crashing it. The elections and writes that
//! follow are measured.

use super::design::{NodeTimeout, Preset};
use crate::raft::{Payload, ReplicaId, ReplicaSet, RoleKind, StateEdit};
use crate::scenario::{InputError, Run, Start};
use crate::session::Session;
use crate::sim::{Command, Placed, Sim, Stream, TraceEventKind, scale};
use serde::{Deserialize, Serialize};

/// A trial ends after this many events, and then counts as having reached its limit.
pub const TRIAL_EVENTS_MAX: u64 = 200_000;
/// The number of writes of the presets that write steadily.
const STEADY_WRITES: u32 = 20;
/// The number of entries that the follower lacks in [`Preset::LogRepair`].
const MISSING_ENTRIES: usize = 30;
/// The value of the first write, which distinguishes the writes from the entries of an initial state.
const FIRST_VALUE: u64 = 1_001;

/// The measurements of one trial. They cover the time from the fault, or from the first write, to the last commit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trial {
    /// Whether it reached the limit of time or events before it finished.
    pub is_limited: bool,
    pub is_violated: bool,
    pub leaderless_us: u64,
    /// The number of terms that began, and of the nodes that were candidates in them.
    pub terms: u32,
    pub candidates: u32,
    /// Whether the first term with a candidate had no leader.
    #[serde(default)]
    pub is_split: bool,
    /// The final leader, counted from 1, if there was an election.
    pub winner: Option<u8>,
    /// The number of committed writes, and the sum of their latencies.
    pub writes: u32,
    pub commit_us: u64,
    pub messages: u64,
    /// All events, including those of the preparation.
    pub events: u64,
}

/// The virtual time that a trial may take: 30 s, or 30 of the longest timeouts if that is more.
pub(super) fn time_limit_us(cluster: &Run) -> u64 {
    (30 * cluster.protocol.longest_timeout_us()).max(30_000_000)
}

/// A run that is being played and measured.
pub(super) struct TrialRunner {
    run: Run,
    sim: Sim,
    now_us: u64,
    deadline_us: u64,
    trial: Trial,
    candidates: ReplicaSet,
    /// The first term that has had a candidate.
    first_election_term: Option<u32>,
}

fn highest_term(sim: &Sim) -> u32 {
    sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max().unwrap_or(0)
}

fn messages_sent(sim: &Sim) -> u64 {
    sim.sent().iter().copied().map(u64::from).sum()
}

impl TrialRunner {
    fn new(run: Run) -> Result<Self, InputError> {
        let sim = Session::from_run(run.clone())?.sim().clone();
        let (now_us, deadline_us) = (sim.now_us(), sim.now_us() + time_limit_us(&run));
        Ok(Self {
            run,
            sim,
            now_us,
            deadline_us,
            trial: Trial::default(),
            candidates: ReplicaSet::default(),
            first_election_term: None,
        })
    }

    fn apply(&mut self, command: Command) {
        let placed_command = Placed::manual(self.sim.steps(), self.now_us, command);
        if self.sim.perform(placed_command).is_ok() {
            self.run.commands.push(placed_command);
        }
    }

    fn advance_to(&mut self, at_us: u64) {
        if self.sim.leader().is_none() {
            self.trial.leaderless_us += at_us - self.now_us;
        }
        self.now_us = at_us;
    }

    /// Runs until a condition holds or until `end_us`. Returns whether it holds.
    fn run_until(&mut self, end_us: u64, mut is_reached: impl FnMut(&Sim) -> bool) -> bool {
        while !is_reached(&self.sim) {
            let due_us = self.sim.next_due_us().max(self.now_us);
            if self.sim.steps() >= TRIAL_EVENTS_MAX {
                return false;
            }
            self.advance_to(due_us.min(end_us));
            if due_us > end_us || !self.sim.step() {
                return false;
            }
            for event in self.sim.last_step() {
                let TraceEventKind::Note(note) = event.kind else { continue };
                match note.role_change().map(|change| (change.to, change.epoch)) {
                    Some((RoleKind::Candidate, term)) => {
                        self.candidates.insert(event.replica);
                        // The first election counts as split until a leader of its term appears.
                        self.trial.is_split |= self.first_election_term.is_none();
                        self.first_election_term.get_or_insert(term);
                    }
                    Some((RoleKind::Leader, term)) => self.trial.is_split &= self.first_election_term != Some(term),
                    _ => {}
                }
            }
        }
        true
    }

    fn await_leader(&mut self) -> Option<(ReplicaId, u32)> {
        self.run_until(self.deadline_us, |sim| sim.leader().is_some()).then(|| self.sim.leader())?
    }

    /// Submits a write, again to each new leader, until it is committed. Its latency starts at the first submission.
    /// `None` if the trial reaches its limit first.
    fn commit_write(&mut self, value: u64) -> Option<()> {
        let (mut checked_end, mut submitted_us) = (self.sim.committed_log().end_offset(), None);
        let mut is_committed = false;
        while !is_committed {
            let leader @ (replica, _) = self.await_leader()?;
            submitted_us.get_or_insert(self.now_us);
            self.apply(Command::Append { replica, key: 0, value, count: 1 });
            let is_committed_or_deposed = self.run_until(self.deadline_us, |sim| {
                let log = sim.committed_log();
                // Look only at the entries that were committed since the last check.
                let mut new_entries = (std::mem::replace(&mut checked_end, log.end_offset())..log.end_offset())
                    .filter_map(|offset| log.get(offset));
                is_committed |= new_entries.any(|entry| entry.payload == Payload::Set { key: 0, value });
                is_committed || sim.leader() != Some(leader)
            });
            if !is_committed_or_deposed {
                return None;
            }
        }
        self.trial.writes += 1;
        self.trial.commit_us += self.now_us - submitted_us?;
        Some(())
    }

    /// Crashes the leader at a uniformly random time within the next `within_us`.
    fn crash_leader(&mut self, within_us: u64) -> Option<()> {
        // Random streams are keyed by network link. No node has these ids, so this stream is independent of the run's.
        let random_number = Stream::of_link(self.run.seed, ReplicaId(30), ReplicaId(31)).draw();
        let delay_us = scale(random_number, u32::try_from(within_us).unwrap_or(u32::MAX));
        self.run_until(self.now_us + u64::from(delay_us), |_| false);
        let (replica, _) = self.await_leader()?;
        self.apply(Command::Crash { replica, keep_unflushed: false });
        Some(())
    }

    /// Brings the cluster to the moment at which the measurement starts. Some presets commit a warm-up write for that,
    /// with a value below those of the measured writes.
    fn prepare(&mut self, preset: Preset) -> Option<()> {
        let interval_us = u64::from(self.run.protocol.timing().idle_interval_ms) * 1_000;
        match preset {
            Preset::ColdStart | Preset::CurrentMoment => Some(()),
            Preset::SteadyWrites | Preset::LossyNetwork => self.commit_write(FIRST_VALUE - 1),
            Preset::LogRepair => {
                // Leave a bare majority running, so that a commit needs the lagging follower.
                for replica in self.sim.ids().skip(usize::from(self.run.replicas / 2 + 1)) {
                    self.apply(Command::Crash { replica, keep_unflushed: true });
                }
                Some(())
            }
            Preset::LeaderCrash => {
                self.commit_write(FIRST_VALUE - 1)?;
                // The followers catch up and the cluster becomes idle.
                self.run_until(self.now_us + 2 * interval_us + 2 * u64::from(self.run.links.latency_max_us), |_| false);
                self.crash_leader(interval_us)
            }
            Preset::Figure16 => {
                // The leader's first heartbeat resets all timers. It gets no response, so it repairs no log.
                let leader = ReplicaId(0);
                for from in self.sim.ids().skip(1) {
                    self.apply(Command::SetCut { from, to: leader, is_cut: true });
                }
                self.apply(Command::Edit { replica: leader, edit: StateEdit::Leader });
                self.crash_leader(interval_us)
            }
        }
    }

    /// Runs the measured part of the trial. `None` if it reaches the limit of time or events.
    fn measure(&mut self, preset: Preset) -> Option<()> {
        match preset {
            Preset::Figure16 => self.await_leader().map(drop),
            Preset::SteadyWrites | Preset::LossyNetwork => {
                (0..STEADY_WRITES).try_for_each(|number| self.commit_write(FIRST_VALUE + u64::from(number)))
            }
            Preset::ColdStart | Preset::LeaderCrash | Preset::LogRepair | Preset::CurrentMoment => {
                self.commit_write(FIRST_VALUE)
            }
        }
    }

    /// Plays a trial from the end of `run`.
    pub(super) fn play(mut run: Run, preset: Preset, timeout: Option<NodeTimeout>) -> Result<Self, InputError> {
        if preset == Preset::Figure16 {
            // A log is given as the terms of its entries. A bare majority has two entries, and the others have one.
            let up_to_date_count = usize::from(run.replicas / 2 + 1);
            let initial_state = |node| Start {
                log: vec![1; if node < up_to_date_count { 2 } else { 1 }],
                epoch: 1,
                voted: Some(ReplicaId(0)),
                leader: None,
                high_watermark: None,
            };
            run.starts = (0..run.replicas.into()).map(initial_state).collect();
        }
        if preset == Preset::LogRepair {
            // The last node of the majority that keeps running starts with an empty log.
            let lagging_node = run.replicas / 2;
            let initial_state = |node| Start {
                log: vec![1; if node == lagging_node { 0 } else { MISSING_ENTRIES }],
                epoch: 1,
                ..Start::default()
            };
            run.starts = (0..run.replicas).map(initial_state).collect();
        }
        let mut runner = Self::new(run)?;
        let is_prepared = runner.prepare(preset).is_some();
        if is_prepared {
            // The measurement starts here, so discard what the preparation has counted.
            (runner.trial, runner.candidates) = (Trial::default(), ReplicaSet::default());
            runner.deadline_us = runner.now_us + time_limit_us(&runner.run);
            // An election that is already under way, and has no winner yet, counts as the first.
            let running_statuses =
                runner.sim.ids().filter(|&id| runner.sim.replica(id).is_some()).filter_map(|id| runner.sim.status(id));
            runner.first_election_term =
                running_statuses.filter(|status| status.role == RoleKind::Candidate).map(|status| status.epoch).max();
            runner.first_election_term = runner
                .first_election_term
                .filter(|&term| runner.sim.leader().is_none_or(|(_, leader_term)| leader_term < term));
            runner.trial.is_split = runner.first_election_term.is_some();
            if let Some(NodeTimeout { node, ms }) = timeout {
                runner.apply(Command::SetTimeout { replica: ReplicaId(node - 1), after_us: ms * 1_000 });
            }
        }
        let (term, messages_before) = (highest_term(&runner.sim), messages_sent(&runner.sim));
        let was_electing = runner.first_election_term.is_some();
        let is_limited = !is_prepared || runner.measure(preset).is_none();
        let terms = highest_term(&runner.sim).saturating_sub(term);
        runner.trial = Trial {
            is_limited,
            is_violated: !runner.sim.violations().is_empty(),
            terms,
            candidates: runner.candidates.len(),
            winner: runner.sim.leader().filter(|_| (terms > 0 || was_electing) && !is_limited).map(|(id, _)| id.0 + 1),
            messages: messages_sent(&runner.sim) - messages_before,
            events: runner.sim.steps(),
            ..runner.trial
        };
        Ok(runner)
    }

    pub(super) const fn trial(&self) -> Trial {
        self.trial
    }

    /// The run, positioned at its end.
    pub(super) fn into_run(self) -> Run {
        Run { position: self.sim.steps(), playhead_us: self.sim.now_us(), tasks: 0, digest: None, ..self.run }
    }
}
