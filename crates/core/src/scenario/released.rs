//! Keeps the Rust API of version 1.2 working. It described a simulation with a [`Record`], which cannot gain fields
//! without breaking its users, and which [`Run`] has replaced.
//!
//! The functions here convert to and from `Run`. They reject a run that uses an *extension*: a setting or an action
//! that was added later, such as [disk timing](Extensions).

#![expect(deprecated, reason = "these are the released calls")]

use super::json::{action_from_wire, action_to_wire, read_json, run_from_wire, run_to_wire};
use super::link::LinkError;
use super::run::{Chapter, Run, Start};
use super::v1;
use super::validate::{Code, InputError};
use crate::raft::{ClientSettings, Family, ProtocolSettings};
use crate::sim::{Action, Command, Extensions, LinkConditions, Placed, Plan};

/// A run without extensions. [`Run`] succeeds it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[deprecated(since = "1.6.0", note = "use `Run`")]
pub struct Record {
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
    /// One initial state per replica, or none if all start empty.
    pub starts: Vec<Start>,
    /// The applied commands, in order.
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
    /// 32 bits of a hash of the state at that position, which a replay must match. `None` skips that check.
    pub digest: Option<u32>,
}

impl From<Record> for Run {
    fn from(record: Record) -> Self {
        let Record {
            title,
            replicas,
            names,
            seed,
            links,
            client,
            protocol,
            starts,
            commands,
            plans,
            chapters,
            position,
            tasks,
            playhead_us,
            digest,
        } = record;
        Self {
            title,
            replicas,
            names,
            seed,
            links,
            client,
            protocol,
            starts,
            chapters,
            position,
            tasks,
            playhead_us,
            digest,
            extensions: Extensions::default(),
            commands: commands.into_iter().map(Into::into).collect(),
            plans: plans.into_iter().map(Into::into).collect(),
        }
    }
}

fn unsupported(path: impl Into<String>) -> InputError {
    InputError::new(Code::Version, path, "this was added after version 1.2, so `Record` cannot hold it; use `Run`")
}

impl TryFrom<Run> for Record {
    type Error = InputError;

    fn try_from(run: Run) -> Result<Self, InputError> {
        let is_extended = |action: Action| action.as_command().is_none();
        if run.extensions.reserve_nodes > 0 {
            return Err(unsupported("reserve_nodes"));
        }
        if run.extensions != Extensions::default() {
            return Err(unsupported("disk"));
        }
        if let Some(index) = run.commands.iter().position(|placed| is_extended(placed.command)) {
            return Err(unsupported(format!("commands[{index}].command")));
        }
        if let Some(index) = run.plans.iter().position(|plan| is_extended(plan.command)) {
            return Err(unsupported(format!("plans[{index}].command")));
        }
        Ok(Self::without_extensions(run))
    }
}

impl Record {
    #[doc(hidden)]
    pub fn without_extensions(run: Run) -> Self {
        let Run {
            title,
            replicas,
            names,
            seed,
            links,
            client,
            protocol,
            starts,
            commands,
            plans,
            chapters,
            position,
            tasks,
            playhead_us,
            digest,
            extensions: _,
        } = run;
        Self {
            title,
            replicas,
            names,
            seed,
            links,
            client,
            protocol,
            starts,
            chapters,
            position,
            tasks,
            playhead_us,
            digest,
            commands: commands.iter().filter_map(Placed::as_command).collect(),
            plans: plans.iter().filter_map(Plan::as_command).collect(),
        }
    }

    fn to_run(&self) -> Run {
        self.clone().into()
    }

    /// See [`Run::of`].
    #[must_use]
    pub fn of(family: Family) -> Self {
        Self::without_extensions(Run::of(family))
    }

    /// See [`Run::newcomer`].
    #[must_use]
    pub fn newcomer() -> Self {
        Self::without_extensions(Run::newcomer())
    }

    /// See [`Run::at_start`].
    #[must_use]
    pub fn at_start(&self, seed: u64) -> Self {
        Self::without_extensions(self.to_run().at_start(seed))
    }

    /// See [`Run::under`].
    #[must_use]
    pub fn under(&self, family: Family) -> Self {
        Self::without_extensions(self.to_run().under(family))
    }

    /// See [`Run::rewound`].
    #[must_use]
    pub fn rewound(self) -> Self {
        Self::without_extensions(Run::from(self).rewound())
    }

    /// See [`Run::with_latest_behaviour`].
    #[must_use]
    pub fn with_latest_behaviour(self) -> Self {
        Self::without_extensions(Run::from(self).with_latest_behaviour())
    }

    /// See [`Run::into_new_run`].
    #[doc(hidden)]
    #[must_use]
    pub fn into_new_run(self) -> Self {
        Self::without_extensions(Run::from(self).into_new_run())
    }
}

impl Default for Record {
    /// A KRaft cluster.
    fn default() -> Self {
        Self::without_extensions(Run::default())
    }
}

/// See [`Run::validate`].
///
/// # Errors
/// [`InputError`] with the path of the first invalid field.
#[deprecated(since = "1.6.0", note = "use `Run::validate`")]
pub fn validate(record: &Record) -> Result<(), InputError> {
    record.to_run().validate()
}

/// See [`Run::to_link`].
#[must_use]
#[deprecated(since = "1.6.0", note = "use `Run::to_link`")]
pub fn encode(record: &Record) -> String {
    record.to_run().to_link()
}

/// See [`Run::from_link`].
///
/// # Errors
/// [`LinkError`], also if the run uses an extension.
#[deprecated(since = "1.6.0", note = "use `Run::from_link`")]
pub fn decode(fragment: &str) -> Result<Option<Record>, LinkError> {
    Ok(Run::from_link(fragment)?.map(Record::try_from).transpose()?)
}

/// See [`Run::from_json`].
///
/// # Errors
/// [`InputError`], also if the run uses an extension.
#[deprecated(since = "1.6.0", note = "use `Run::from_json`")]
pub fn from_json(text: &str) -> Result<Record, InputError> {
    Run::from_json(text)?.try_into()
}

/// Like [`from_json`]. Errors that belong to no field have the path `root_path`.
///
/// # Errors
/// As with [`from_json`].
#[deprecated(since = "1.6.0", note = "use `Run::read`")]
pub fn read_scenario(root_path: &str, text: &str) -> Result<Record, InputError> {
    Run::read(root_path, text)?.try_into()
}

/// See [`Run::to_json`].
#[must_use]
#[deprecated(since = "1.6.0", note = "use `Run::to_json`")]
pub fn to_json(record: &Record) -> String {
    record.to_run().to_json()
}

/// Reads a record from the types of version 1.1.
///
/// # Errors
/// [`InputError`] if it is invalid.
#[deprecated(since = "1.6.0", note = "use `Run::from_json`")]
pub fn into_record(wire: v1::Scenario) -> Result<Record, InputError> {
    run_from_wire(wire.into())?.try_into()
}

/// Converts a record to the types of version 1.1, which lack later options such as `pipelining`. [`to_json`] keeps all
/// options.
#[must_use]
#[deprecated(since = "1.6.0", note = "use `Run::to_json`")]
pub fn to_wire(record: &Record) -> v1::Scenario {
    run_to_wire(&record.to_run()).into()
}

/// Reads a command. Whether its nodes exist is checked when it is applied.
///
/// # Errors
/// As with [`from_json`].
pub fn command_from_json(text: &str) -> Result<Command, InputError> {
    action_from_wire(&read_json("command", text)?)?.as_command().ok_or_else(|| unsupported("command"))
}

/// Reads a command from its JSON type. Whether its nodes exist is checked when it is applied.
///
/// # Errors
/// [`InputError`] if it is invalid.
pub fn into_command(wire: &v1::Command) -> Result<Command, InputError> {
    action_from_wire(&wire.clone().into())?.as_command().ok_or_else(|| unsupported("command"))
}

/// Converts a command to its JSON type.
///
/// # Panics
/// Never: every command has a released form.
#[must_use]
pub fn command_to_wire(command: Command) -> v1::Command {
    v1::Command::of(action_to_wire(command.into())).expect("every command has a released form")
}
