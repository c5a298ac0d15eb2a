//! A [`Run`] describes one execution of a simulated cluster, as links and files store it.
//!
//! The simulation is deterministic, so the settings, the seed and the user's commands are enough to reproduce every
//! event. A [`Session`](crate::session::Session) replays them.
//!
//! A change to the simulated rules would alter stored runs. Each run therefore names its *revision* of the rules, which
//! files call `behaviour`: a [`Behaviour`] for KRaft, or a [`Revision`] for Raft. If a file names none, several are
//! tried. Raft keeps its revision in [`ClassicSettings::options`], together with the disabled rules and other options.

use crate::order::Order;
use crate::raft::classic::{ClassicSettings, Reads, Revision};
use crate::raft::kraft::Behaviour;
use crate::raft::{ClientSettings, Family, ProtocolSettings, ReplicaId, StateEdit};
use crate::sim::{Command, Extensions, LinkConditions, Placed, Plan};
use serde::{Deserialize, Serialize};

/// The initial state of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Start {
    /// The epoch of each record of its log, by offset.
    pub log: Vec<u32>,
    pub epoch: u32,
    /// The candidate that it voted for in that epoch.
    pub voted: Option<ReplicaId>,
    /// The leader of that epoch. Only KRaft persists it.
    pub leader: Option<ReplicaId>,
    /// Its high watermark or commit index, if it knows one.
    pub high_watermark: Option<u64>,
}

/// Where the answer to a question ends, as its author has chosen. Saved runs contain its serialised form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChosenEnding {
    /// The run plays to this position. If that is the position of the question, nothing plays.
    Until(u64),
    /// The run stays at the question, and the reader is told who can become leader.
    NextLeader,
}

/// A position in the run with a note or a question. Links and files carry a question as this one value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chapter {
    /// The number of preceding steps.
    pub position: u64,
    /// The note or the question.
    pub text: String,
    /// The answer choices, if the text is a question.
    pub choices: Vec<String>,
    /// The index of the correct choice, if the author has specified one.
    pub right: Option<u8>,
    /// Whether the text is a question, whose answer is hidden at first. With `None`, an answer or any question mark
    /// makes it one.
    pub hides_answer: Option<bool>,
    /// The answer in its author's words. If it is empty, the page generates one.
    pub answer: String,
    /// With `None`, the page finds an ending by simulating ahead.
    pub ending: Option<ChosenEnding>,
}

impl Chapter {
    #[must_use]
    pub fn is_question(&self) -> bool {
        let is_implied = || !self.answer.is_empty() || self.text.contains(['?', '？']);
        !self.choices.is_empty() || self.hides_answer.unwrap_or_else(is_implied)
    }
}

/// One execution of a simulated cluster, as data: the settings, the seed and the commands that determine all its events,
/// and the moment at which it opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The title, which may be empty.
    pub title: String,
    /// The number of replicas.
    pub replicas: u8,
    /// One name per replica, or no names at all. A replica with an empty name is shown by its number.
    pub names: Vec<String>,
    /// The seed of all random numbers.
    pub seed: u64,
    /// The initial latency and fault rates of every network link.
    pub links: LinkConditions,
    /// The executor settings of each node's Raft client.
    pub client: ClientSettings,
    /// The protocol.
    pub protocol: ProtocolSettings,
    /// The disk settings, and the number of nodes that can be added during the run.
    pub extensions: Extensions,
    /// One initial state per replica, or none if all start empty.
    pub starts: Vec<Start>,
    /// The commands that have been performed, such as crashes and writes, each with its position.
    pub commands: Vec<Placed>,
    /// The scheduled commands, ordered by time.
    pub plans: Vec<Plan>,
    /// The annotated positions, in ascending order.
    pub chapters: Vec<Chapter>,
    /// The position at which the run opens, in steps.
    pub position: u64,
    /// How many executor tasks of the next step have run at that position.
    pub tasks: u32,
    /// The simulated time that is shown on opening, in microseconds. It is between the previous and the next step.
    pub playhead_us: u64,
    /// The upper 32 bits of the state's [digest](crate::sim::Digests) at that position. If it is `None`, the replayed
    /// state is not verified.
    pub digest: Option<u32>,
}

/// Whether a command is one of the extensions of the file format, which the oldest files cannot contain. The behaviour
/// of a file that names none depends on this list.
pub(crate) const fn is_extension(command: Command) -> bool {
    matches!(
        command,
        Command::SetSyncInterval { .. }
            | Command::SetDurations { .. }
            | Command::StallDisk { .. }
            | Command::TakeBackup { .. }
            | Command::RestartFromBackup { .. }
            | Command::RestartTruncated { .. }
            | Command::Reseed { .. }
            | Command::FailTask { .. }
    )
}

impl Run {
    /// A run without commands, with the default link and executor settings.
    #[must_use]
    pub fn new(protocol: ProtocolSettings, replicas: u8, seed: u64) -> Self {
        let family = protocol.family();
        Self { replicas, seed, protocol, ..Self::of(family) }
    }

    /// A copy with the given seed and without commands or chapters, which opens at its start.
    #[must_use]
    pub fn at_start(&self, seed: u64) -> Self {
        Self { seed, commands: Vec::new(), plans: Vec::new(), chapters: Vec::new(), ..self.clone() }.rewound()
    }

    /// The same run under the latest revision of the rules.
    fn with_latest_behaviour(self) -> Self {
        self.with_behaviour(Behaviour::default(), Revision::Repairing)
    }

    /// The settings of a stored run under the current rules, with the same options. Pipelining stays enabled only if it
    /// was chosen explicitly: the older revisions enabled it by default.
    #[must_use]
    pub fn with_current_rules(mut self) -> Self {
        if let ProtocolSettings::Classic(settings) = &mut self.protocol
            && settings.options.revision() != Revision::Repairing
        {
            settings.options.set_pipelining(false);
        }
        self.with_latest_behaviour()
    }

    /// A new run with the settings of a stored one. Like every other new run, it has the [current
    /// rules](Self::with_current_rules) and the no-op on demand.
    #[must_use]
    pub fn into_new_run(self) -> Self {
        self.with_current_rules().with_no_op_on_demand()
    }

    pub(super) const fn with_no_op_on_demand(mut self) -> Self {
        if let ProtocolSettings::Classic(settings) = &mut self.protocol {
            settings.rules.no_op_on_demand = true;
        }
        self
    }

    /// Whether the run has any commands, progress or digest that a replay has to reproduce.
    pub(super) fn is_recorded(&self) -> bool {
        !self.commands.is_empty() || self.digest.is_some() || (self.position, self.tasks) != (0, 0)
    }

    /// Whether a follower may come to lack entries that its leader counts as acknowledged, for example because its disk
    /// is wiped or the user raises its matchIndex. Any disabled rule or extension is assumed to allow that. Only such a
    /// run can tell Raft's revisions apart.
    pub(super) fn can_lose_entries(&self) -> bool {
        let planned_commands = self.plans.iter().map(|plan| plan.command);
        let mut commands = self.commands.iter().map(|placed| placed.command).chain(planned_commands);
        let loses_entries = |command| {
            matches!(
                command,
                Command::Restart { is_wiped: true, .. }
                    | Command::Edit { edit: StateEdit::Progress { match_index: 1.., .. }, .. }
            )
        };
        !self.protocol.switched_off().is_empty()
            || self.extensions != Extensions::default()
            || commands.any(|command| loses_entries(command) || is_extension(command))
    }

    /// Selects the rules for a file that names no revision. A file without a recorded run is a new run, and gets the
    /// latest.
    ///
    /// The others are usually left `Unspecified`, so that the replay can find the revision that fits. A Raft run with
    /// disabled rules gets `Original`. That choice must stay when revisions are added, or existing files would change
    /// their meaning.
    pub(super) fn with_unspecified_behaviour(self) -> Self {
        if !self.is_recorded() {
            return self.with_latest_behaviour();
        }
        let raft_revision =
            if self.protocol.switched_off().is_empty() { Revision::Unspecified } else { Revision::Original };
        self.with_behaviour(Behaviour::Unspecified, raft_revision)
    }

    /// The run to replay first, and the fallbacks to try if that replay differs from the recording. There are fallbacks
    /// only if the revision is unspecified: KRaft tries `V2`, `V4` and `V1`, and Raft tries `Repairing` and `Original`.
    /// Several revisions may fit the recording and still continue differently, so the order must not change.
    pub(crate) fn into_replay_candidates(self) -> (Self, Vec<Self>) {
        let fallbacks: &[Behaviour] = match &self.protocol {
            ProtocolSettings::KRaft(settings) if settings.behaviour == Behaviour::Unspecified => {
                &[Behaviour::V4, Behaviour::V1]
            }
            ProtocolSettings::Classic(settings)
                if settings.options.revision() == Revision::Unspecified
                    && self.is_recorded()
                    && self.can_lose_entries() =>
            {
                // One fallback, which gets `Revision::Original` below. Raft ignores the KRaft value.
                &[Behaviour::V1]
            }
            _ => return (self, Vec::new()),
        };
        let fallbacks = fallbacks
            .iter()
            .map(|&kraft_revision| self.clone().with_behaviour(kraft_revision, Revision::Original))
            .collect();
        (self.with_behaviour(Behaviour::V2, Revision::Repairing), fallbacks)
    }

    /// Sets the revision of the run's protocol. The argument for the other protocol is ignored.
    fn with_behaviour(mut self, kraft_revision: Behaviour, raft_revision: Revision) -> Self {
        match &mut self.protocol {
            ProtocolSettings::KRaft(settings) => settings.behaviour = kraft_revision,
            ProtocolSettings::Classic(settings) => settings.options.set_revision(raft_revision),
        }
        self
    }

    #[must_use]
    pub fn has_local_reads(&self) -> bool {
        matches!(&self.protocol, ProtocolSettings::Classic(settings) if settings.reads == Reads::Local)
    }

    /// The run for a visitor without a link: a first Raft election, slow enough to follow.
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

    /// A five-node cluster of the given protocol, with the default settings.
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

    /// Converts the run to the given protocol, and rewinds it. Each command that [suits any run](Command::suits_any_run)
    /// is scheduled for its original time, and the others are dropped.
    #[must_use]
    pub fn under(&self, family: Family) -> Self {
        let performed_commands =
            self.commands.iter().map(|placed| Plan { at_us: placed.at_us, command: placed.command });
        let transferable_plans =
            performed_commands.chain(self.plans.iter().copied()).filter(|plan| plan.command.suits_any_run());
        let mut plans: Vec<_> = transferable_plans.collect();
        plans.order_by_key(|plan| plan.at_us);
        let changes_protocol = self.protocol.family() != family;
        // Only KRaft persists the leader, so it cannot carry over to the other protocol.
        let convert_start =
            |start: &Start| Start { leader: start.leader.filter(|_| !changes_protocol), ..start.clone() };
        Self {
            protocol: self.protocol.under(family),
            starts: self.starts.iter().map(convert_start).collect(),
            commands: Vec::new(),
            plans,
            // Their positions refer to the original run.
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

    /// Changes the number of nodes. Names and initial states are removed, because a smaller cluster may lack their
    /// nodes.
    #[must_use]
    pub fn resized(self, replicas: u8) -> Self {
        Self { replicas, names: Vec::new(), starts: Vec::new(), ..self }
    }
}
