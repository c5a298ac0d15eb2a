//! [`Script`] is the simulated cluster that a [lesson](crate::lessons) drives to record its run.
//!
//! This file creates and configures it. The submodules act on it, let time pass and read its state. Nodes and clients
//! count from 1, and times are in milliseconds.

mod actions;
mod state;
mod time;

use crate::plain::uncompressed_link;
use crate::steps::Step;
use raftwerk::raft::classic::ClassicSettings;
use raftwerk::raft::kraft::KRaftSettings;
use raftwerk::raft::{ProtocolSettings, ReplicaId, Rule};
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Session;

/// The start of a run, as a time or as a position. A position is the number of events that the run has executed.
pub const RUN_START: u64 = 0;

/// The result of a [`claim`]. An error has the statement that is false with this seed.
pub type Claim = Result<(), String>;

/// States something that the lesson's text relies on. A seed with which it is false is skipped.
pub fn claim(holds: bool, statement: &str) -> Claim {
    if holds { Ok(()) } else { Err(statement.to_owned()) }
}

/// The state with which a node starts. `log` has the term of each entry.
pub fn initial_state(log: &[u32], term: u32, commit_index: u64) -> Start {
    Start { log: log.to_vec(), epoch: term, high_watermark: Some(commit_index), ..Start::default() }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Timeouts {
    /// Election timeouts of 20 to 40 s, so that only the script starts elections.
    Forced,
    /// Election timeouts of 1.5 to 3 s.
    Natural,
}

pub struct Script {
    pub session: Session,
}

impl Script {
    /// A Raft cluster.
    pub fn new(node_count: u8, seed: u64, timeouts: Timeouts) -> Self {
        let (election_min_ms, election_max_ms, heartbeat_ms) =
            if timeouts == Timeouts::Forced { (20_000, 40_000, 5_000) } else { (1_500, 3_000, 1_000) };
        let settings =
            ClassicSettings { election_min_ms, election_max_ms, heartbeat_ms, ..ClassicSettings::figure_2() };
        Self::from_run(Run::new(ProtocolSettings::Classic(settings), node_count, seed))
    }

    /// Starts from a run, under the current rules.
    pub fn from_run(run: Run) -> Self {
        Self { session: Session::from_run(run.with_current_rules()).expect("a valid run") }
    }

    /// A cluster with this seed, after the steps of `setup`.
    pub fn after_setup(mut cluster: Run, seed: u64, setup: &[Step]) -> Result<Self, String> {
        cluster.seed = seed;
        let mut script = Self::from_run(cluster);
        script.perform_steps(setup)?;
        Ok(script)
    }

    /// Three KRaft controllers and some brokers with the default settings, after 3 s.
    pub fn kraft_with_brokers(seed: u64, broker_count: u8) -> Self {
        Self::kraft(seed, broker_count, KRaftSettings::default())
    }

    /// Like [`Self::kraft_with_brokers`], with any settings. Node 1 starts as a candidate, so it is usually the leader.
    pub fn kraft(seed: u64, broker_count: u8, mut settings: KRaftSettings) -> Self {
        let node_count = 3 + broker_count;
        (3..node_count).for_each(|broker| settings.observers.insert(ReplicaId(broker)));
        // Node 1, whose id is 0, has already voted for itself in epoch 1.
        let start_of = |node: u8| Start { epoch: 1, voted: (node == 0).then_some(ReplicaId(0)), ..Start::default() };
        let mut run = Run::new(ProtocolSettings::KRaft(settings), node_count, seed);
        run.starts = (0..node_count).map(start_of).collect();
        let mut script = Self { session: Session::from_run(run).expect("a valid run") };
        script.wait_ms(3_000);
        script
    }

    /// Starts again with a changed setup.
    pub fn rebuild(self, change: impl FnOnce(&mut Run)) -> Self {
        let mut run = self.session.base().clone();
        change(&mut run);
        Self::from_run(run)
    }

    /// Changes the settings of a Raft cluster.
    pub fn configure(self, change: impl FnOnce(&mut ClassicSettings)) -> Self {
        self.rebuild(|run| {
            let ProtocolSettings::Classic(settings) = &mut run.protocol else { panic!("expected a Raft cluster") };
            change(settings);
        })
    }

    /// A new leader appends a no-op entry.
    pub fn with_no_op(self) -> Self {
        self.configure(|raft| raft.rules.no_op = true)
    }

    pub fn starting_from(self, states: Vec<Start>) -> Self {
        self.rebuild(|run| run.starts = states)
    }

    /// Disables a rule of the protocol, such as `one_vote`.
    pub fn without_rule(self, rule: Rule) -> Self {
        self.rebuild(|run| {
            run.protocol.switch(rule, false);
        })
    }

    /// The run as the fragment of a link, from its start.
    pub fn link(&self) -> String {
        uncompressed_link(&self.session.run().rewound().to_link())
    }
}
