//! The settings form of a new cluster.
//!
//! Each field is identified by its path in a scenario. Values stay text until they are applied and validated, so an
//! invalid field keeps its input.

use crate::app::common::model::fields::{format_number, read};
use crate::raft::classic::{Backtracking, Reads, WhenRefused};
use crate::raft::kraft::{Bootstrap, VoterSource};
use crate::raft::{ExecutorMode, Family, ProtocolSettings, ReplicaSet, Rule};
use crate::scenario::{Code, InputError, Run};
use crate::sim::LinkConditions;

/// A field of the form.
pub struct Field {
    /// Its path in a scenario, by which errors identify it.
    pub path: &'static str,
    pub kind: Kind,
}

/// The type of a field, with its getter and setter. A getter returns `None` if the protocol lacks the setting.
#[derive(Clone, Copy)]
pub enum Kind {
    /// A number. The first value is the number of stored units in one displayed unit: 1,000 for microseconds shown as
    /// milliseconds, or 10,000 for parts per million shown as percent.
    Number(u32, fn(&Run) -> Option<u32>, fn(&mut Run, u32)),
    Seed,
    /// A checkbox.
    Checkbox(fn(&Run) -> Option<bool>, fn(&mut Run, bool)),
    /// An index into the options that `Phrases::setting_options` lists for the field.
    Choice(fn(&Run) -> Option<usize>, fn(&mut Run, usize)),
}

/// The getter and the setter of a setting.
type Accessors<T> = (fn(&Run) -> Option<T>, fn(&mut Run, T));

/// The getter and the setter of a protocol-specific setting.
macro_rules! accessors {
    ($family:ident, $settings:ident => $place:expr) => {
        (
            |run| match &run.protocol {
                ProtocolSettings::$family($settings) => Some($place),
                _ => None,
            },
            |run, value| {
                if let ProtocolSettings::$family($settings) = &mut run.protocol {
                    $place = value;
                }
            },
        )
    };
}

const fn number_field(path: &'static str, (get, set): Accessors<u32>) -> Field {
    Field { path, kind: Kind::Number(1, get, set) }
}

const fn checkbox_field(path: &'static str, (get, set): Accessors<bool>) -> Field {
    Field { path, kind: Kind::Checkbox(get, set) }
}

/// The fields that precede the protocol's own.
const LEADING_FIELDS: [Field; 2] = [
    Field {
        path: "replicas",
        kind: Kind::Number(
            1,
            |run| Some(run.replicas.into()),
            |run, count| run.replicas = u8::try_from(count).unwrap_or(u8::MAX),
        ),
    },
    Field { path: "seed", kind: Kind::Seed },
];

/// The fields that follow the protocol's own.
const TRAILING_FIELDS: [Field; 5] = [
    Field {
        path: "links.latency_min_us",
        kind: Kind::Number(1_000, |run| Some(run.links.latency_min_us), |run, us| run.links.latency_min_us = us),
    },
    Field {
        path: "links.latency_max_us",
        kind: Kind::Number(1_000, |run| Some(run.links.latency_max_us), |run, us| run.links.latency_max_us = us),
    },
    Field {
        path: "links.loss_ppm",
        kind: Kind::Number(10_000, |run| Some(run.links.loss_ppm), |run, ppm| run.links.loss_ppm = ppm),
    },
    Field {
        path: "raft_client.poll_state_max_age_ms",
        kind: Kind::Number(
            1,
            |run| Some(run.client.poll_state_max_age_ms),
            |run, ms| run.client.poll_state_max_age_ms = ms,
        ),
    },
    Field {
        path: "raft_client.form",
        kind: Kind::Choice(
            |run| EXECUTOR_MODES.iter().position(|mode| *mode == run.client.mode),
            |run, index| run.client.mode = EXECUTOR_MODES[index.min(1)],
        ),
    },
];

const READS_PATH: &str = "protocol.classic.reads";
const CHECK_QUORUM_PATH: &str = "protocol.classic.rules.check_quorum";

/// In the order of the field's options.
const VOTER_SOURCES: [VoterSource; 3] = [VoterSource::Configured, VoterSource::Upgradable, VoterSource::Log];

const KRAFT_FIELDS: [Field; 8] = [
    Field {
        path: "protocol.kraft.observers",
        kind: Kind::Number(
            1,
            |run| match &run.protocol {
                ProtocolSettings::KRaft(kraft) => Some(kraft.observers.len()),
                ProtocolSettings::Classic(_) => None,
            },
            |run, count| {
                let observers = last_nodes(run.replicas, count);
                if let ProtocolSettings::KRaft(kraft) = &mut run.protocol {
                    kraft.observers = observers;
                }
            },
        ),
    },
    number_field("protocol.kraft.election_timeout_ms", accessors!(KRaft, kraft => kraft.election_timeout_ms)),
    number_field("protocol.kraft.fetch_timeout_ms", accessors!(KRaft, kraft => kraft.fetch_timeout_ms)),
    number_field("protocol.kraft.linger_ms", accessors!(KRaft, kraft => kraft.linger_ms)),
    Field {
        path: "protocol.kraft.bootstrap",
        kind: Kind::Checkbox(
            |run| match &run.protocol {
                ProtocolSettings::KRaft(kraft) => Some(kraft.bootstrap == Bootstrap::Voters),
                ProtocolSettings::Classic(_) => None,
            },
            |run, has_bootstrap_servers| {
                if let ProtocolSettings::KRaft(kraft) = &mut run.protocol {
                    kraft.bootstrap = if has_bootstrap_servers { Bootstrap::Voters } else { Bootstrap::Nobody };
                }
            },
        ),
    },
    Field {
        path: "protocol.kraft.voters_from",
        kind: Kind::Choice(
            |run| match &run.protocol {
                ProtocolSettings::KRaft(kraft) => {
                    VOTER_SOURCES.iter().position(|&voter_source| voter_source == kraft.voters_from)
                }
                ProtocolSettings::Classic(_) => None,
            },
            |run, index| {
                if let ProtocolSettings::KRaft(kraft) = &mut run.protocol {
                    kraft.voters_from = VOTER_SOURCES[index.min(2)];
                }
            },
        ),
    },
    checkbox_field("protocol.kraft.auto_join", accessors!(KRaft, kraft => kraft.auto_join)),
    number_field("protocol.kraft.snapshot_every", accessors!(KRaft, kraft => kraft.snapshot_every)),
];

const RAFT_FIELDS: [Field; 13] = [
    number_field("protocol.classic.election_min_ms", accessors!(Classic, raft => raft.election_min_ms)),
    number_field("protocol.classic.election_max_ms", accessors!(Classic, raft => raft.election_max_ms)),
    number_field("protocol.classic.heartbeat_ms", accessors!(Classic, raft => raft.heartbeat_ms)),
    Field {
        path: "protocol.classic.batch",
        kind: Kind::Number(
            1,
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => Some(raft.batch.into()),
                ProtocolSettings::KRaft(_) => None,
            },
            |run, count| {
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.batch = u8::try_from(count).unwrap_or(u8::MAX);
                }
            },
        ),
    },
    Field {
        path: "protocol.classic.backtracking",
        kind: Kind::Choice(
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => {
                    BACKTRACKING_MODES.iter().position(|&option| option == raft.backtracking)
                }
                ProtocolSettings::KRaft(_) => None,
            },
            |run, index| {
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.backtracking = BACKTRACKING_MODES[index.min(2)];
                }
            },
        ),
    },
    Field {
        path: "protocol.classic.refused",
        kind: Kind::Choice(
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => Some(usize::from(raft.refused == WhenRefused::StepsDown)),
                ProtocolSettings::KRaft(_) => None,
            },
            |run, index| {
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.refused = if index == 0 { WhenRefused::Waits } else { WhenRefused::StepsDown };
                }
            },
        ),
    },
    Field {
        path: "protocol.classic.newcomers",
        kind: Kind::Number(
            1,
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => Some(raft.newcomers.len()),
                ProtocolSettings::KRaft(_) => None,
            },
            |run, count| {
                let newcomers = last_nodes(run.replicas, count);
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.newcomers = newcomers;
                }
            },
        ),
    },
    number_field("protocol.classic.snapshot_every", accessors!(Classic, raft => raft.snapshot_every)),
    Field {
        path: READS_PATH,
        kind: Kind::Choice(
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => READ_MODES.iter().position(|&option| option == raft.reads),
                ProtocolSettings::KRaft(_) => None,
            },
            |run, index| {
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.reads = READ_MODES[index.min(3)];
                }
            },
        ),
    },
    checkbox_field("protocol.classic.rules.no_op", accessors!(Classic, raft => raft.rules.no_op)),
    checkbox_field("protocol.classic.rules.pre_vote", accessors!(Classic, raft => raft.rules.pre_vote)),
    checkbox_field(CHECK_QUORUM_PATH, accessors!(Classic, raft => raft.rules.check_quorum)),
    Field {
        path: "protocol.classic.pipelining",
        kind: Kind::Checkbox(
            |run| match &run.protocol {
                ProtocolSettings::Classic(raft) => Some(raft.options.has_pipelining()),
                ProtocolSettings::KRaft(_) => None,
            },
            |run, is_enabled| {
                if let ProtocolSettings::Classic(raft) = &mut run.protocol {
                    raft.options.set_pipelining(is_enabled);
                }
            },
        ),
    },
];

const EXECUTOR_MODES: [ExecutorMode; 2] = [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll];
const BACKTRACKING_MODES: [Backtracking; 3] =
    [Backtracking::OneByOne, Backtracking::TermHint, Backtracking::TwoSidedHint];

const READ_MODES: [Reads; 4] = [Reads::Log, Reads::Index, Reads::Lease, Reads::Local];

/// The last `count` nodes of a cluster of `replicas` nodes.
fn last_nodes(replicas: u8, count: u32) -> ReplicaSet {
    let replicas = replicas.min(NODES_MAX);
    let count = u8::try_from(count).unwrap_or(u8::MAX).min(replicas);
    ReplicaSet::first(replicas).without(ReplicaSet::first(replicas - count))
}

/// The largest cluster the form offers.
const NODES_MAX: u8 = 25;

/// The fields for a protocol, in order.
pub fn fields(family: Family) -> impl Iterator<Item = &'static Field> {
    let protocol_fields: &'static [Field] = match family {
        Family::KRaft => &KRAFT_FIELDS,
        Family::Classic => &RAFT_FIELDS,
    };
    LEADING_FIELDS.iter().chain(protocol_fields).chain(&TRAILING_FIELDS)
}

/// The unvalidated content of the form.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// The protocol, which determines the fields.
    pub family: Family,
    /// One text for each of the [`fields`]: the typed text, `true` or `false`, or the index of the selected option.
    pub texts: Vec<String>,
    /// The disabled rules, by their names in scenario files.
    pub disabled_rules: Vec<Rule>,
    /// The validation error, if there is one.
    pub error: Option<InputError>,
}

impl Draft {
    /// The form filled with a run's settings.
    #[must_use]
    pub fn of_run(run: &Run) -> Self {
        let family = run.protocol.family();
        let field_text = |field: &Field| match field.kind {
            Kind::Number(scale, get, _) => get(run).map_or_else(String::new, |number| format_number(number, scale)),
            Kind::Seed => run.seed.to_string(),
            Kind::Checkbox(get, _) => get(run).unwrap_or(false).to_string(),
            Kind::Choice(get, _) => get(run).unwrap_or(0).to_string(),
        };
        let disabled_rules = run.protocol.switched_off();
        Self { family, texts: fields(family).map(field_text).collect(), disabled_rules, error: None }
    }

    /// The form with another text in one field. Lease reads need CheckQuorum, so choosing them turns it on, and turning
    /// it off returns to the usual reads.
    pub(crate) fn with_text(&self, index: usize, text: String) -> Self {
        let mut draft = self.clone();
        draft.texts[index] = text;
        let index_of = |path| fields(self.family).position(|field| field.path == path);
        let text_of = |reads| READ_MODES.iter().take_while(|&&mode| mode != reads).count().to_string();
        if let Some((reads_index, check_index)) = index_of(READS_PATH).zip(index_of(CHECK_QUORUM_PATH))
            && draft.texts[reads_index] == text_of(Reads::Lease)
            && draft.texts[check_index] != "true"
        {
            if index == check_index {
                draft.texts[reads_index] = text_of(Reads::default());
            } else {
                draft.texts[check_index] = true.to_string();
            }
        }
        draft
    }

    /// A new run with the settings of `base`, overridden by the form.
    ///
    /// # Errors
    /// [`InputError`] that names the field.
    pub fn apply(&self, base: &Run) -> Result<Run, InputError> {
        if base.protocol.family() != self.family {
            return Err(InputError::new(Code::Contradiction, "protocol", "the run now uses a different protocol"));
        }
        let mut run = base.at_start(base.seed);
        for (field, text) in fields(self.family).zip(&self.texts) {
            match field.kind {
                Kind::Number(scale, _, set) => set(&mut run, read(field.path, text, scale)?),
                Kind::Seed => run.seed = parse_seed(text)?,
                Kind::Checkbox(_, set) => set(&mut run, text == "true"),
                Kind::Choice(_, set) => set(&mut run, text.parse().unwrap_or(0)),
            }
        }
        for &rule in ProtocolSettings::rules(self.family) {
            run.protocol.switch(rule, !self.disabled_rules.contains(&rule));
        }
        if run.replicas != base.replicas {
            // The scheduled actions, initial states and names may refer to nodes that the resized cluster lacks.
            (run.plans, run.starts, run.names) = (Vec::new(), Vec::new(), Vec::new());
        }
        run.validate()?;
        Ok(run)
    }
}

fn parse_seed(text: &str) -> Result<u64, InputError> {
    let text = crate::scenario::number::ascii_number(text.trim());
    let is_canonical =
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    text.parse::<u64>().ok().filter(|_| is_canonical).ok_or_else(|| {
        InputError::new(
            Code::Range,
            "seed",
            "the seed must be an integer from 0 to 18446744073709551615, without leading zeros",
        )
    })
}

/// A preset for the network of a new cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Network {
    /// The latency is 60 to 120 ms.
    #[default]
    Good,
    /// The latency is 300 to 700 ms.
    Slow,
    /// Each message is lost with a probability of 20%.
    Lossy,
}

impl Network {
    /// All presets.
    pub const ALL: [Self; 3] = [Self::Good, Self::Slow, Self::Lossy];

    /// The link conditions of the preset.
    #[must_use]
    pub fn links(self) -> LinkConditions {
        let default_links = LinkConditions::default();
        match self {
            Self::Good => default_links,
            Self::Slow => LinkConditions { latency_min_us: 300_000, latency_max_us: 700_000, ..default_links },
            Self::Lossy => LinkConditions { loss_ppm: 200_000, ..default_links },
        }
    }
}

/// A new cluster with the given protocol, size, network and seed. All other settings have their defaults.
#[must_use]
pub fn cluster(family: Family, nodes: u8, network: Network, seed: u64) -> Run {
    // The cluster that a first-time visitor sees supplies the defaults of its protocol.
    let first_visit_cluster = Run::newcomer();
    let mut run = if first_visit_cluster.protocol.family() == family { first_visit_cluster } else { Run::of(family) };
    (run.title, run.replicas, run.links, run.seed) = (String::new(), nodes, network.links(), seed);
    if let ProtocolSettings::KRaft(kraft) = &mut run.protocol {
        // A dynamic quorum allows voters to be added and removed, as in current Kafka clusters.
        kraft.voters_from = VoterSource::Log;
    }
    run
}
