//! A run as data.

use crate::raft::classic::{ClassicSettings, Reads, Revision};
use crate::raft::kraft::Behaviour;
use crate::raft::{ClientSettings, Family, ProtocolSettings, ReplicaId, StateEdit};
use crate::sim::{Action, Command, Extensions, LinkConditions, Placed, Plan};

/// How a replica starts, where it does not start empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Start {
    /// The epoch of each record of its log, by offset.
    pub log: Vec<u32>,
    pub epoch: u32,
    /// Whom it voted for in that epoch.
    pub voted: Option<ReplicaId>,
    /// Who leads that epoch, where the protocol keeps that on disk.
    pub leader: Option<ReplicaId>,
    /// The high watermark it knows.
    pub high_watermark: Option<u64>,
}

/// A place in the run with something to say about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// After how many steps.
    pub position: u64,
    /// What is said.
    pub text: String,
    /// What can be answered, if it asks something.
    pub choices: Vec<String>,
    /// Which of the choices is right, from 0, if whoever asks says so.
    pub right: Option<u8>,
}

/// Everything that determines a run, and the moment at which it opens. It succeeds [`Record`](super::Record).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Run {
    /// What the run is called; may be empty.
    pub title: String,
    /// How many replicas.
    pub replicas: u8,
    /// What the replicas are called: one name a replica, empty where that is its number; or no names at all.
    pub names: Vec<String>,
    /// The seed of all random numbers.
    pub seed: u64,
    /// How every link starts out.
    pub links: LinkConditions,
    /// How the clients work on their executors.
    pub client: ClientSettings,
    /// The protocol.
    pub protocol: ProtocolSettings,
    /// The settings that version 1.2 does not have.
    pub extensions: Extensions,
    /// How each replica starts; empty when all start empty.
    pub starts: Vec<Start>,
    /// The actions, in order.
    pub commands: Vec<Placed<Action>>,
    /// The scheduled actions, ordered by time.
    pub plans: Vec<Plan<Action>>,
    /// Places with something to say about them, rising by position.
    pub chapters: Vec<Chapter>,
    /// The position to look at, in steps.
    pub position: u64,
    /// How many executor tasks of the next step have run at that position.
    pub tasks: u32,
    /// The playhead at that position, in microseconds; not before the last step nor after the next.
    pub playhead_us: u64,
    /// The upper half of the state's digest there; without it nothing is compared.
    pub digest: Option<u32>,
}

impl Run {
    /// A cluster at its start, with the default links and executors.
    #[must_use]
    pub fn new(protocol: ProtocolSettings, replicas: u8, seed: u64) -> Self {
        Self { replicas, seed, protocol, ..Self::default() }
    }

    /// The same cluster at its start, with nothing done yet, and with another seed.
    #[must_use]
    pub fn at_start(&self, seed: u64) -> Self {
        Self {
            seed,
            commands: Vec::new(),
            plans: Vec::new(),
            chapters: Vec::new(),
            position: 0,
            tasks: 0,
            playhead_us: 0,
            digest: None,
            ..self.clone()
        }
    }

    /// The same record under the latest revision of the rules.
    #[must_use]
    pub fn with_latest_behaviour(self) -> Self {
        self.with_behaviour(Behaviour::default(), Revision::Repairing)
    }

    /// The same record as the basis of a new run on the page or in a lesson. Pipelining stays only if it was chosen:
    /// runs under the older revisions had it by default.
    #[doc(hidden)]
    #[must_use]
    pub fn into_new_run(mut self) -> Self {
        if let ProtocolSettings::Classic(settings) = &mut self.protocol
            && settings.off.revision() != Revision::Repairing
        {
            settings.off.set_pipelining(false);
        }
        self.with_latest_behaviour()
    }

    /// Whether there is anything to replay or compare.
    fn is_recorded(&self) -> bool {
        !self.commands.is_empty() || self.digest.is_some() || (self.position, self.tasks) != (0, 0)
    }

    /// Whether a follower may come to lack entries that its leader counts as acknowledged. Raft's revisions differ in
    /// no other run.
    pub(super) fn can_lose_entries(&self) -> bool {
        let planned = self.plans.iter().map(|plan| plan.command);
        let mut actions = self.commands.iter().map(|placed| placed.command).chain(planned);
        !self.protocol.switched_off().is_empty()
            || self.extensions != Extensions::default()
            || actions.any(|action| {
                let Some(command) = action.as_command() else { return true };
                matches!(
                    command,
                    Command::Restart { is_wiped: true, .. }
                        | Command::Edit { edit: StateEdit::Progress { match_index: 1.., .. }, .. }
                )
            })
    }

    /// Leaves the revision of the rules to the replay. A Raft run with disabled rules keeps the original one.
    /// The choice is frozen as in version 1.3: a file gets a later revision only by naming it.
    #[doc(hidden)]
    pub fn with_unspecified_behaviour(self) -> Self {
        let kraft = if self.is_recorded() { Behaviour::Unspecified } else { Behaviour::V4 };
        let raft = if self.protocol.switched_off().is_empty() { Revision::Unspecified } else { Revision::Original };
        self.with_behaviour(kraft, raft)
    }

    /// The run to replay first and, if its revision is unspecified, those to try next. The candidate that version 1.2
    /// preferred comes first, so that a file keeps its future even if later rules reproduce its past.
    pub(crate) fn into_candidates(self) -> (Self, Vec<Self>) {
        let others: &[Behaviour] = match &self.protocol {
            ProtocolSettings::KRaft(settings) if settings.behaviour == Behaviour::Unspecified => {
                &[Behaviour::V4, Behaviour::V1]
            }
            ProtocolSettings::Classic(settings)
                if settings.off.revision() == Revision::Unspecified
                    && self.is_recorded()
                    && self.can_lose_entries() =>
            {
                &[Behaviour::V1]
            }
            _ => return (self, Vec::new()),
        };
        let others = others.iter().map(|&kraft| self.clone().with_behaviour(kraft, Revision::Original)).collect();
        (self.with_behaviour(Behaviour::V2, Revision::Repairing), others)
    }

    fn with_behaviour(mut self, kraft: Behaviour, raft: Revision) -> Self {
        match &mut self.protocol {
            ProtocolSettings::KRaft(settings) => settings.behaviour = kraft,
            ProtocolSettings::Classic(settings) => settings.off.set_revision(raft),
        }
        self
    }

    #[doc(hidden)]
    #[must_use]
    pub fn has_local_reads(&self) -> bool {
        matches!(&self.protocol, ProtocolSettings::Classic(settings) if settings.reads == Reads::Local)
    }

    /// The run of a visitor without a link: a first election of the paper's Raft, slow enough to follow.
    /// `scenarios/newcomer.json` is the same.
    #[must_use]
    pub fn newcomer() -> Self {
        Self {
            seed: 7,
            protocol: ProtocolSettings::Classic(ClassicSettings {
                election_min_ms: 1_500,
                election_max_ms: 3_000,
                heartbeat_ms: 1_000,
                ..ClassicSettings::default()
            }),
            ..Self::of(Family::Classic)
        }
    }

    /// Five nodes of a protocol at their start, with the default settings.
    #[must_use]
    pub fn of(family: Family) -> Self {
        Self {
            title: String::new(),
            replicas: 5,
            names: Vec::new(),
            seed: 1,
            links: LinkConditions::default(),
            client: ClientSettings::default(),
            protocol: ProtocolSettings::of(family),
            extensions: Extensions::default(),
            starts: Vec::new(),
            commands: Vec::new(),
            plans: Vec::new(),
            chapters: Vec::new(),
            position: 0,
            tasks: 0,
            playhead_us: 0,
            digest: None,
        }
    }
}

impl Run {
    /// The same cluster at its start under a protocol. Each action that [suits any run](Action::suits_any_run) is scheduled
    /// for its time.
    #[must_use]
    pub fn under(&self, family: Family) -> Self {
        let done = self.commands.iter().map(|placed| Plan { at_us: placed.at_us, command: placed.command });
        let all = done.chain(self.plans.iter().copied()).filter(|plan| plan.command.suits_any_run());
        let mut plans: Vec<_> = all.collect();
        plans.sort_by_key(|plan| plan.at_us);
        let is_other = self.protocol.family() != family;
        let start = |start: &Start| Start { leader: start.leader.filter(|_| !is_other), ..start.clone() };
        Self {
            protocol: self.protocol.under(family),
            starts: self.starts.iter().map(start).collect(),
            commands: Vec::new(),
            plans,
            // They speak of positions of the other run.
            chapters: Vec::new(),
            ..self.clone()
        }
        .rewound()
    }

    /// The same run, opening at its start.
    #[must_use]
    pub fn rewound(self) -> Self {
        Self { position: 0, tasks: 0, playhead_us: 0, digest: None, ..self }
    }

    /// Changes the number of nodes. Names and initial states are removed, because a smaller cluster may lack their nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn resized(self, replicas: u8) -> Self {
        Self { replicas, names: Vec::new(), starts: Vec::new(), ..self }
    }
}

impl Default for Run {
    /// A KRaft cluster.
    fn default() -> Self {
        Self::of(Family::KRaft)
    }
}
