//! Validates the runs and commands that come from links, files and the JavaScript package, before they reach the
//! simulation.
//!
//! The checks cover ranges, sizes, references to nodes, and contradictions. Each takes the `path` of its value in a
//! scenario file, such as `commands[3].command`, so that the error can name the field.

use super::run::{ChosenEnding, Run, Start};
use crate::raft::classic::{ClassicSettings, Reads, Variant};
use crate::raft::kraft::KRaftSettings;
use crate::raft::{
    BATCH_ENTRIES, ProtocolSettings, REPLICAS_MAX, ReplicaId, ReplicaSet, Rule, StateEdit, TASKS_AT_ONCE_MAX, Voters,
};
use crate::sim::{CLIENTS_MAX, Command, Durations, EventName, LinkConditions, PPM, client_number};
use std::ops::RangeInclusive;

/// The maximum timeout: one hour, which is longer than anyone watches a run.
const TIMEOUT_MS_MAX: u32 = 3_600_000;
/// The maximum initial epoch, which is well below 2^31.
const EPOCH_MAX: u32 = 1_000_000_000;
/// The maximum latency: ten minutes.
const LATENCY_US_MAX: u32 = 600_000_000;
/// The maximum time, in microseconds: about 300 years.
pub(crate) const AT_US_MAX: u64 = 10_000_000_000_000_000;
/// The lowest value allowed for a link's `latency_max_us`.
const LOWEST_LATENCY_MAX_US: u32 = 100;
/// The maximum number of applied commands in a run, and also of scheduled ones.
pub(crate) const COMMANDS_MAX: usize = 100_000;
/// The maximum number of records in an initial log.
pub(super) const START_RECORDS_MAX: u64 = 10_000;
/// The maximum size of a title, a name or a chapter's text, in bytes. Long text is truncated when it is displayed.
const TEXT_BYTES_MAX: usize = 400_000;
const CHAPTERS_MAX: usize = 1_000;
/// The maximum position of a run, in steps. A run stops there, and replaying it takes about ten seconds.
pub const POSITION_MAX: u64 = 10_000_000;

/// The category of an [`InputError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    /// The input is malformed: it is not JSON, or a field is missing, unknown or of the wrong type.
    Shape,
    /// A number is too small or too large.
    Range,
    /// The input exceeds a size limit.
    TooMuch,
    /// The input refers to something that does not exist.
    NoSuch,
    /// A value conflicts with another value, or describes an impossible state.
    Contradiction,
    /// The format or the behaviour revision is not supported.
    Version,
    /// A command cannot be applied at its position in the run.
    CannotBeDone,
}

impl Code {
    /// The code's name in the JavaScript package.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shape => "shape",
            Self::Range => "range",
            Self::TooMuch => "too_much",
            Self::NoSuch => "no_such",
            Self::Contradiction => "contradiction",
            Self::Version => "version",
            Self::CannotBeDone => "cannot_be_done",
        }
    }
}

/// An error in external input.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {message}")]
pub struct InputError {
    /// The category of the error.
    pub code: Code,
    /// The path of the field.
    pub path: String,
    /// The message, written for the user who has to correct the input.
    pub message: String,
    /// For a number that is too small or too large, the values that the field accepts, in the unit of its path.
    pub allowed: Option<RangeInclusive<u64>>,
}

impl InputError {
    /// Creates an error for the field at `path`.
    pub fn new(code: Code, path: impl Into<String>, message: impl Into<String>) -> Self {
        Self { code, path: path.into(), message: message.into(), allowed: None }
    }

    /// Creates the error for a number outside the `allowed` values.
    pub fn out_of_range(path: impl Into<String>, value: u64, allowed: RangeInclusive<u64>) -> Self {
        let message = format!("{value} is not between {} and {}", allowed.start(), allowed.end());
        Self::new(Code::Range, path, message).allowing(allowed)
    }

    fn allowing(self, allowed: RangeInclusive<u64>) -> Self {
        Self { allowed: Some(allowed), ..self }
    }
}

fn contradiction(path: impl Into<String>, message: impl Into<String>) -> Result<(), InputError> {
    Err(InputError::new(Code::Contradiction, path, message))
}

fn check_range(path: &str, value: u64, low: u64, high: u64) -> Result<(), InputError> {
    if (low..=high).contains(&value) { Ok(()) } else { Err(InputError::out_of_range(path, value, low..=high)) }
}

fn check_link_conditions(path: &str, conditions: &LinkConditions) -> Result<(), InputError> {
    let (min_us, max_us) = (conditions.latency_min_us, conditions.latency_max_us);
    let wrong_latency = |field: &str, message: String, allowed| {
        Err(InputError::new(Code::Contradiction, format!("{path}.{field}"), message).allowing(allowed))
    };
    let (lowest_us, highest_us) = (LOWEST_LATENCY_MAX_US.into(), LATENCY_US_MAX.into());
    if max_us < LOWEST_LATENCY_MAX_US {
        let message = format!(
            "the maximum latency must be at least {lowest_us} µs, or leader discovery could loop without time advancing"
        );
        return wrong_latency("latency_max_us", message, lowest_us..=highest_us);
    }
    check_range(&format!("{path}.latency_max_us"), max_us.into(), lowest_us, highest_us)?;
    if min_us > max_us {
        let message = format!("the minimum latency ({min_us} µs) is above the maximum ({max_us} µs)");
        return wrong_latency("latency_min_us", message, 0..=max_us.into());
    }
    for (name, value) in [
        ("loss_ppm", conditions.loss_ppm),
        ("duplicate_ppm", conditions.duplicate_ppm),
        ("reorder_ppm", conditions.reorder_ppm),
    ] {
        check_range(&format!("{path}.{name}"), value.into(), 0, PPM.into())?;
    }
    Ok(())
}

fn check_kraft(path: &str, settings: &KRaftSettings) -> Result<(), InputError> {
    for (name, value) in [
        ("election_timeout_ms", settings.election_timeout_ms),
        ("fetch_timeout_ms", settings.fetch_timeout_ms),
        ("request_timeout_ms", settings.request_timeout_ms),
        ("retry_backoff_ms", settings.retry_backoff_ms),
        ("fetch_max_wait_ms", settings.fetch_max_wait_ms),
    ] {
        check_range(&format!("{path}.{name}"), value.into(), 1, TIMEOUT_MS_MAX.into())?;
    }
    check_range(
        &format!("{path}.election_backoff_max_ms"),
        settings.election_backoff_max_ms.into(),
        0,
        TIMEOUT_MS_MAX.into(),
    )
}

/// The range of clock rates: from a tenth to ten times the global rate.
const RATE_PPM_MIN: u32 = PPM / 10;
const RATE_PPM_MAX: u32 = PPM * 10;
/// The highest group number of a partition. With group 0, there is one group for each letter of the alphabet.
const GROUP_NUMBER_MAX: u64 = 25;
/// The minimum interval between a client's continuous writes: one millisecond.
const WRITE_INTERVAL_US_MIN: u32 = 1_000;

/// Validates a command for a cluster of `replicas` nodes. Whether the cluster's state allows the command is checked
/// when it is applied.
///
/// # Errors
/// [`InputError`] with the path of the first invalid field.
pub fn validate_command(path: &str, command: &Command, replicas: u8) -> Result<(), InputError> {
    let check_node = |field: &str, id: ReplicaId| {
        if id.0 < replicas {
            Ok(())
        } else {
            Err(InputError::new(Code::NoSuch, format!("{path}.{field}"), format!("there is no node {id}")))
        }
    };
    let check_client = |field: &str, client: u8| {
        if client < CLIENTS_MAX {
            Ok(())
        } else {
            Err(InputError::new(
                Code::NoSuch,
                format!("{path}.{field}"),
                format!("clients are numbered from 101, and there are {CLIENTS_MAX} at most"),
            ))
        }
    };
    // A link connects two replicas, or a client and a replica.
    let check_endpoint = |field: &str, id: ReplicaId| match client_number(id) {
        Some(client) => check_client(field, client),
        None => check_node(field, id),
    };
    let check_link = |from: ReplicaId, to: ReplicaId| {
        check_endpoint("from", from)?;
        check_endpoint("to", to)?;
        if client_number(from).is_some() && client_number(to).is_some() {
            return contradiction(format!("{path}.to"), "there is no link between two clients");
        }
        Ok(())
    };
    let check_event = |event: &EventName| match event {
        EventName::Task { replica, .. } => check_node("replica", *replica),
        EventName::Timer { replica, timer, .. } => {
            check_node("replica", *replica)?;
            timer.peer.map_or(Ok(()), |peer| check_node("peer", peer))
        }
        EventName::Delivery { from, to, .. } => check_link(*from, *to),
        EventName::Client { client, .. } => check_client("client", *client),
    };
    let check_delay =
        |field: &str, delay_us: u32| check_range(&format!("{path}.{field}"), delay_us.into(), 0, LATENCY_US_MAX.into());
    match command {
        Command::Crash { replica, .. }
        | Command::Restart { replica, .. }
        | Command::Resign { replica }
        | Command::TakeSnapshot { replica }
        | Command::Upgrade { replica }
        | Command::Pause { replica }
        | Command::Resume { replica }
        | Command::Ask { replica, .. }
        | Command::Cancel { replica, .. }
        | Command::FailTask { replica, .. }
        | Command::TakeBackup { replica }
        | Command::RestartFromBackup { replica }
        | Command::RestartTruncated { replica, .. } => check_node("replica", *replica),
        Command::SetSyncInterval { replica, interval_us } => {
            check_node("replica", *replica)?;
            check_duration(&format!("{path}.interval_us"), *interval_us)
        }
        Command::SetDurations { replica, durations } => {
            check_node("replica", *replica)?;
            check_durations(path, *durations)
        }
        Command::StallDisk { replica, duration_us } => {
            check_node("replica", *replica)?;
            check_duration(&format!("{path}.duration_us"), *duration_us)
        }
        Command::ChangeMembers { replica, nodes, .. } => {
            check_node("replica", *replica)?;
            nodes.iter().try_for_each(|id| check_node("who", id))
        }
        Command::Transfer { replica, to } => {
            check_node("replica", *replica)?;
            to.map_or(Ok(()), |to| check_node("to", to))
        }
        Command::Append { replica, count, .. } => {
            check_node("replica", *replica)?;
            check_range(&format!("{path}.count"), (*count).into(), 1, BATCH_ENTRIES as u64)
        }
        Command::Shutdown { replica, timeout_ms } => {
            check_node("replica", *replica)?;
            check_range(&format!("{path}.timeout_ms"), (*timeout_ms).into(), 0, TIMEOUT_MS_MAX.into())
        }
        Command::SetClock { replica, rate_ppm } => {
            check_node("replica", *replica)?;
            check_range(&format!("{path}.rate_ppm"), (*rate_ppm).into(), RATE_PPM_MIN.into(), RATE_PPM_MAX.into())
        }
        Command::RunNow { event } => check_event(event),
        Command::PushBack { event, by_us } => {
            check_event(event)?;
            if matches!(event, EventName::Delivery { .. } | EventName::Task { .. }) {
                return contradiction(format!("{path}.event"), "only timers can be postponed");
            }
            check_delay("by_us", *by_us)
        }
        Command::SpaceTimers { apart_us } => check_delay("apart_us", *apart_us),
        Command::Drop { from, to, .. } | Command::SetHeld { from, to, .. } | Command::SetCut { from, to, .. } => {
            check_link(*from, *to)
        }
        Command::Delay { from, to, by_us, .. } => {
            check_link(*from, *to)?;
            check_delay("by_us", *by_us)
        }
        Command::Swap { one: (from, to, ..), other: (other_from, other_to, ..) } => {
            check_link(*from, *to)?;
            check_link(*other_from, *other_to)
        }
        Command::Duplicate { from, to, after_us, .. } => {
            check_link(*from, *to)?;
            check_delay("after_us", *after_us)
        }
        Command::Partition { groups } => {
            // Check the members outside the default group 0, and then the highest group number.
            groups.apart().try_for_each(|(id, _)| check_endpoint("groups", id))?;
            check_range(&format!("{path}.groups"), groups.last().into(), 0, GROUP_NUMBER_MAX)
        }
        Command::Heal | Command::NumberEntries | Command::Reseed { .. } => Ok(()),
        Command::SetTimeout { replica, after_us } => {
            check_node("replica", *replica).and(check_delay("after_us", *after_us))
        }
        Command::Edit { replica, edit: StateEdit::Progress { follower, .. } } => {
            check_node("replica", *replica).and(check_node("follower", *follower))
        }
        Command::Edit { replica, .. } => check_node("replica", *replica),
        Command::AddClient { options } => {
            let path = format!("{path}.options");
            check_range(&format!("{path}.timeout_ms"), options.timeout_ms.into(), 1, TIMEOUT_MS_MAX.into())?;
            check_range(&format!("{path}.backoff_ms"), options.backoff_ms.into(), 1, TIMEOUT_MS_MAX.into())?;
            check_range(&format!("{path}.attempts"), options.attempts.into(), 1, 100)
        }
        Command::ClientRequest { client, .. } | Command::ClientRead { client, .. } => check_client("client", *client),
        Command::SetRate { client, every_us } => {
            check_client("client", *client)?;
            // An interval of 0 stops the writes.
            if *every_us == 0 {
                return Ok(());
            }
            check_range(
                &format!("{path}.every_us"),
                (*every_us).into(),
                WRITE_INTERVAL_US_MIN.into(),
                LATENCY_US_MAX.into(),
            )
        }
        Command::SetLink { link: endpoints, conditions } => {
            if let Some((from, to)) = endpoints {
                check_link(*from, *to)?;
            }
            check_link_conditions(&format!("{path}.conditions"), conditions)
        }
    }
}

fn check_classic(path: &str, settings: &ClassicSettings) -> Result<(), InputError> {
    for (name, value) in [("election_min_ms", settings.election_min_ms), ("heartbeat_ms", settings.heartbeat_ms)] {
        check_range(&format!("{path}.{name}"), value.into(), 1, TIMEOUT_MS_MAX.into())?;
    }
    let (min_ms, max_ms) = (settings.election_min_ms, settings.election_max_ms);
    check_range(&format!("{path}.election_max_ms"), max_ms.into(), min_ms.into(), TIMEOUT_MS_MAX.into())?;
    check_range(&format!("{path}.batch"), settings.batch.into(), 1, BATCH_ENTRIES as u64)?;
    check_range(&format!("{path}.snapshot_chunks"), settings.snapshot_chunks.into(), 1, 16)?;
    check_range(&format!("{path}.catch_up_rounds"), settings.catch_up_rounds.into(), 1, 100)?;
    check_range(&format!("{path}.lease_drift_percent"), settings.lease_drift_percent.into(), 0, 100)?;
    check_range(&format!("{path}.sessions_max"), settings.sessions_max.into(), 1, 100)?;
    if settings.reads == Reads::Lease && !settings.rules.check_quorum {
        return contradiction(
            format!("{path}.reads"),
            "lease reads require check_quorum, which stops followers from voting during the lease",
        );
    }
    Ok(())
}

/// Checks that the variants (deliberately altered rules) and the quorum sizes are compatible with each other and with
/// the other settings. `raft.off` holds both, as well as the disabled rules.
fn check_variants(raft: &ClassicSettings, replicas: u8) -> Result<(), InputError> {
    let conflict = |field: &str, message: String| contradiction(format!("protocol.classic.{field}"), message);
    for variant in raft.options.variants() {
        // The rule that this variant alters must be neither altered by another one nor disabled.
        let rule = variant.standard_rule();
        let rival_variants = raft
            .options
            .variants()
            .filter(|&other| other != variant && other.standard_rule() == rule)
            .map(Variant::name);
        let disabled_rules = raft.options.iter().filter(|&disabled| rule.switch == Some(disabled)).map(Rule::name);
        if let Some(other) = rival_variants.chain(disabled_rules).next() {
            return conflict("variants", format!("{} and {other} change the same rule", variant.name()));
        }
        if raft.reads == Reads::Lease && !variant.supports_leases() {
            let message = format!(
                "lease reads are not supported with {}, because a follower can time out during the lease",
                variant.name()
            );
            return conflict("variants", message);
        }
    }
    let Some(quorum) = raft.options.quorum() else { return Ok(()) };
    check_range("protocol.classic.quorum.election", quorum.election.into(), 1, replicas.into())?;
    check_range("protocol.classic.quorum.commit", quorum.commit.into(), 1, replicas.into())?;
    if !raft.newcomers.is_empty() {
        return conflict(
            "quorum",
            "separate quorum sizes require a fixed membership, so there can be no spare nodes".into(),
        );
    }
    if raft.reads == Reads::Lease {
        return conflict("quorum", "lease reads are not supported with separate quorum sizes".into());
    }
    Ok(())
}

fn check_protocol(run: &Run) -> Result<(), InputError> {
    match &run.protocol {
        ProtocolSettings::KRaft(kraft) => {
            check_kraft("protocol.kraft", kraft)?;
            if kraft.voters(run.replicas).all().is_empty() {
                return contradiction("protocol.kraft.observers", "at least one node must be a voter");
            }
            for (field, nodes) in [("observers", kraft.observers), ("moved", kraft.moved)] {
                if let Some(id) = nodes.without(ReplicaSet::first(run.replicas)).iter().next() {
                    let path = format!("protocol.kraft.{field}");
                    return Err(InputError::new(Code::NoSuch, path, format!("there is no node {id}")));
                }
            }
        }
        ProtocolSettings::Classic(classic) => {
            check_classic("protocol.classic", classic)?;
            check_variants(classic, run.replicas)?;
            let all_nodes = ReplicaSet::first(run.replicas);
            // `newcomers` are the spare nodes, which are outside the initial configuration.
            if let Some(id) = classic.newcomers.without(all_nodes).iter().next() {
                let message = format!("there is no node {id}");
                return Err(InputError::new(Code::NoSuch, "protocol.classic.newcomers", message));
            }
            if all_nodes.without(classic.newcomers).is_empty() {
                let message = "the initial configuration needs at least one node";
                return contradiction("protocol.classic.newcomers", message);
            }
            if let Some(index) = run.starts.iter().position(|start| start.leader.is_some()) {
                return contradiction(
                    format!("starts[{index}].leader"),
                    "Raft does not persist the leader; run an election instead",
                );
            }
        }
    }
    Ok(())
}

/// Checks the node names. They may contain any characters, because they are sanitised for display.
fn check_names(run: &Run) -> Result<(), InputError> {
    if run.names.is_empty() {
        return Ok(());
    }
    if run.names.len() != usize::from(run.replicas) {
        let message = format!("there are {} items for {} nodes", run.names.len(), run.replicas);
        return contradiction("names", message);
    }
    for (index, name) in run.names.iter().enumerate() {
        let path = || format!("names[{index}]");
        check_text(&path(), name)?;
        if name.trim() != name {
            return Err(InputError::new(Code::Shape, path(), "a name cannot start or end with a space"));
        }
        if !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit()) {
            return contradiction(path(), "a numeric name could be confused with another node");
        }
        if !name.is_empty() && run.names[..index].contains(name) {
            return contradiction(path(), "two nodes have this name");
        }
    }
    Ok(())
}

fn check_text(path: &str, text: &str) -> Result<(), InputError> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(InputError::new(Code::TooMuch, path, format!("the text is longer than {TEXT_BYTES_MAX} bytes")));
    }
    Ok(())
}

fn check_chapters(run: &Run) -> Result<(), InputError> {
    if run.chapters.len() > CHAPTERS_MAX {
        return Err(InputError::new(Code::TooMuch, "chapters", format!("there are more than {CHAPTERS_MAX} chapters")));
    }
    let mut previous_position = 0;
    for (index, chapter) in run.chapters.iter().enumerate() {
        let path = format!("chapters[{index}]");
        check_range(&format!("{path}.position"), chapter.position, previous_position, POSITION_MAX)?;
        previous_position = chapter.position;
        check_text(&format!("{path}.text"), &chapter.text)?;
        check_text(&format!("{path}.answer"), &chapter.answer)?;
        if let Some(ChosenEnding::Until(position)) = chapter.ending {
            check_range(&format!("{path}.ending.until"), position, chapter.position, POSITION_MAX)?;
        }
        if chapter.choices.len() == 1 {
            return contradiction(format!("{path}.choices"), "a question needs at least two choices");
        }
        for (choice_index, choice) in chapter.choices.iter().enumerate() {
            check_text(&format!("{path}.choices[{choice_index}]"), choice)?;
        }
        if chapter.right.is_some_and(|correct_index| usize::from(correct_index) >= chapter.choices.len()) {
            return Err(InputError::new(Code::NoSuch, format!("{path}.right"), "there is no such choice"));
        }
    }
    Ok(())
}

/// Checks each initial state on its own, and then the states against each other.
fn check_starts(run: &Run) -> Result<(), InputError> {
    let voters = run.protocol.voters(run.replicas);
    if run.starts.is_empty() {
        return Ok(());
    }
    if run.starts.len() != usize::from(run.replicas) {
        let message = format!("there are {} items for {} nodes", run.starts.len(), run.replicas);
        return contradiction("starts", message);
    }
    for (id, start) in (0..run.replicas).map(ReplicaId).zip(&run.starts) {
        check_start(&format!("starts[{}]", id.0), id, start, run.replicas, voters)?;
    }
    // Election Safety: an epoch has at most one leader.
    let mut leaders: Vec<(u32, ReplicaId)> = Vec::new();
    for (index, start) in run.starts.iter().enumerate() {
        let Some(leader) = start.leader else { continue };
        match leaders.iter().find(|&&(epoch, _)| epoch == start.epoch) {
            Some(&(_, other)) if other != leader => {
                let message = format!("node {other} leads epoch {} according to another node", start.epoch);
                return contradiction(format!("starts[{index}].leader"), message);
            }
            Some(_) => {}
            None => leaders.push((start.epoch, leader)),
        }
    }
    // Log Matching: logs with the same epoch at an offset are identical up to that offset.
    for (index, start) in run.starts.iter().enumerate() {
        for (other, other_start) in run.starts[..index].iter().enumerate() {
            let last_match = start.log.iter().zip(&other_start.log).rposition(|(epoch, other)| epoch == other);
            let shared_length = last_match.map_or(0, |last_match| last_match + 1);
            if start.log[..shared_length] != other_start.log[..shared_length] {
                let message = format!(
                    "this log matches the log of node {} at position {shared_length} but differs earlier, which \
                     violates Log Matching",
                    other + 1
                );
                return contradiction(format!("starts[{index}].log"), message);
            }
        }
    }
    // All nodes agree on the committed records, and a majority stores them.
    let most_committed_start = run.starts.iter().max_by_key(|start| start.high_watermark);
    let Some((committed_end, most_committed_start)) =
        most_committed_start.and_then(|start| Some((start.high_watermark?, start)))
    else {
        return Ok(());
    };
    let prefix =
        |start: &Start, end: u64| usize::try_from(end).ok().and_then(|end| start.log.get(..end).map(<[u32]>::to_vec));
    for (index, start) in run.starts.iter().enumerate() {
        let high_watermark = start.high_watermark.unwrap_or(0);
        if prefix(start, high_watermark) != prefix(most_committed_start, high_watermark) {
            let message = format!("this log conflicts with a log that is committed up to {committed_end}");
            return contradiction(format!("starts[{index}].high_watermark"), message);
        }
    }
    let has_committed_records =
        |id: &ReplicaId| prefix(&run.starts[id.index()], committed_end) == prefix(most_committed_start, committed_end);
    if !run.protocol.committers(voters).is_majority(voters.all().iter().filter(has_committed_records).collect()) {
        let index = run.starts.iter().position(|start| start == most_committed_start).unwrap_or(0);
        let message = format!("no majority of the voters holds the records below {committed_end}");
        return contradiction(format!("starts[{index}].high_watermark"), message);
    }
    Ok(())
}

fn check_start(path: &str, id: ReplicaId, start: &Start, replicas: u8, voters: Voters) -> Result<(), InputError> {
    let error = |field: &str, message: String| contradiction(format!("{path}.{field}"), message);
    if start.log.len() as u64 > START_RECORDS_MAX {
        return error("log", format!("there are more than {START_RECORDS_MAX} records"));
    }
    if start.log.first() == Some(&0) || start.log.windows(2).any(|pair| pair[0] > pair[1]) {
        return error("log", "terms must be at least 1 and must not decrease".into());
    }
    let last_epoch = start.log.last().copied().unwrap_or(0);
    if start.epoch < last_epoch {
        return error("epoch", format!("the epoch is lower than that of the last record ({last_epoch})"));
    }
    check_range(&format!("{path}.epoch"), start.epoch.into(), 0, EPOCH_MAX.into())?;
    if start.epoch == 0 && (start.leader.is_some() || start.voted.is_some()) {
        return error("epoch", "epoch 0 cannot have a vote or a leader".into());
    }
    for (field, node) in [("voted", start.voted), ("leader", start.leader)] {
        if let Some(node) = node {
            if node.0 >= replicas {
                return error(field, format!("there is no node {node}"));
            }
            if !voters.contains(node) {
                return error(field, format!("node {node} is an observer"));
            }
        }
    }
    if start.voted == Some(id) && start.leader.is_some_and(|leader| leader != id) {
        return error("voted", "a follower cannot start with a vote for itself".into());
    }
    if let Some(high_watermark) = start.high_watermark {
        check_range(&format!("{path}.high_watermark"), high_watermark, 0, start.log.len() as u64)?;
        if start.leader == Some(id) {
            return error(
                "high_watermark",
                "a former leader starts as resigned and cannot have a high watermark".into(),
            );
        }
    }
    Ok(())
}

fn check_duration(path: &str, duration_us: u32) -> Result<(), InputError> {
    check_range(path, duration_us.into(), 0, u64::from(TIMEOUT_MS_MAX) * 1_000)
}

fn check_durations(path: &str, durations: Durations) -> Result<(), InputError> {
    check_duration(&format!("{path}.sync_us"), durations.sync_us)?;
    check_duration(&format!("{path}.apply_us"), durations.apply_us)?;
    check_duration(&format!("{path}.snapshot_us"), durations.snapshot_us)
}

impl Run {
    /// Validates a run from an external source.
    ///
    /// # Errors
    /// [`InputError`] with the path of the first invalid field.
    pub fn validate(&self) -> Result<(), InputError> {
        check_run(self)
    }
}

fn check_run(run: &Run) -> Result<(), InputError> {
    check_text("title", &run.title)?;
    check_range("replicas", run.replicas.into(), 1, REPLICAS_MAX.into())?;
    check_link_conditions("links", &run.links)?;
    let age_ms = run.client.poll_state_max_age_ms;
    check_range("raft_client.poll_state_max_age_ms", age_ms.into(), 0, TIMEOUT_MS_MAX.into())?;
    check_duration("disk.sync_interval_us", run.extensions.disk.sync_interval_us)?;
    check_durations("disk", run.extensions.disk.durations)?;
    check_range("reserve_nodes", run.extensions.reserve_nodes.into(), 0, (REPLICAS_MAX - 1).into())?;
    let node_capacity = run.extensions.capacity(run.replicas);
    check_names(run)?;
    check_protocol(run)?;
    check_starts(run)?;
    check_range("view.position", run.position, 0, POSITION_MAX)?;
    check_range("view.playhead_us", run.playhead_us, 0, AT_US_MAX)?;
    check_range("view.tasks", run.tasks.into(), 0, TASKS_AT_ONCE_MAX.into())?;
    if run.commands.len() > COMMANDS_MAX {
        return Err(InputError::new(Code::TooMuch, "commands", format!("there are more than {COMMANDS_MAX} items")));
    }
    let (mut earliest_step, mut earliest_us) = (0, 0);
    for (index, placed) in run.commands.iter().enumerate() {
        let path = format!("commands[{index}]");
        if placed.step < earliest_step || placed.at_us < earliest_us {
            return contradiction(path, "commands must be in chronological order");
        }
        check_range(&format!("{path}.step"), placed.step, 0, POSITION_MAX)?;
        check_range(&format!("{path}.tasks"), placed.tasks.into(), 0, TASKS_AT_ONCE_MAX.into())?;
        check_range(&format!("{path}.at_us"), placed.at_us, 0, AT_US_MAX)?;
        (earliest_step, earliest_us) = (placed.step + 1, placed.at_us);
        validate_command(&format!("{path}.command"), &placed.command, node_capacity)?;
    }
    if run.plans.len() > COMMANDS_MAX {
        return Err(InputError::new(Code::TooMuch, "plans", format!("there are more than {COMMANDS_MAX} items")));
    }
    check_chapters(run)?;
    for (index, plan) in run.plans.iter().enumerate() {
        let path = format!("plans[{index}]");
        check_range(&format!("{path}.at_us"), plan.at_us, 0, AT_US_MAX)?;
        validate_command(&format!("{path}.command"), &plan.command, node_capacity)?;
    }
    Ok(())
}
