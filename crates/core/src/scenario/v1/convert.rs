//! Converts between the [`wire`] types, which files and links store, and the simulation's types. The conversions are
//! explicit, so renaming or adding a field in the simulation causes a compile error here instead of breaking existing
//! files.
//!
//! A function named `…_in` reads a wire value, and reports an error at `path`, the value's place in the file. One named
//! `…_out` produces a wire value. Nodes count from 1 on the wire, and from 0 in the simulation. [`Big`] wraps a `u64`
//! that JSON stores as a string. `Classic` is the Raft of the paper.
//!
//! A *flight* is a message in flight. A [`Placed`] is a command with its position in the run, and a [`Plan`] is a
//! command that is scheduled for a later time.

use super::wire::{self, Big};
use crate::raft::classic::{
    self, Backtracking, ClassicSettings, Quorum, Reads, Revision, RuleOptions, Variant, WhenRefused,
};
use crate::raft::kraft::{Behaviour, Bootstrap, KRaftSettings, Rules, VoterSource};
use crate::raft::{
    ClientSettings, ExecutorMode, Family, MemberChange, ProtocolSettings, REPLICAS_MAX, ReplicaId, ReplicaSet, Rule,
    StateEdit, StateMachineRequest, Timer, TimerKind,
};
use crate::scenario::run::{Chapter, ChosenEnding, Run, Start};
use crate::scenario::validate::{Code, InputError, START_RECORDS_MAX};
use crate::sim::{
    CLIENTS_MAX, ClientOptions, ClientTimer, Command, DiskSettings, Durations, EventName, Extensions, FlightName,
    Groups, LinkConditions, Placed, Plan, SyncMode, Writes, client_id, client_number,
};

/// The format version that this module implements.
pub(in crate::scenario) const FORMAT: u16 = 1;

/// Each Raft rule with its name in files.
const RULES: [(Rule, wire::ClassicSwitch); 27] = [
    (Rule::OneVote, wire::ClassicSwitch::OneVote),
    (Rule::VoteOnDisk, wire::ClassicSwitch::VoteOnDisk),
    (Rule::EntriesOnDisk, wire::ClassicSwitch::EntriesOnDisk),
    (Rule::CompareLogs, wire::ClassicSwitch::CompareLogs),
    (Rule::CountOwnTerm, wire::ClassicSwitch::CountOwnTerm),
    (Rule::CheckPrev, wire::ClassicSwitch::CheckPrev),
    (Rule::CutAtConflict, wire::ClassicSwitch::CutAtConflict),
    (Rule::RefuseOldTerm, wire::ClassicSwitch::RefuseOldTerm),
    (Rule::KeepKnown, wire::ClassicSwitch::KeepKnown),
    (Rule::SessionsInSnapshot, wire::ClassicSwitch::SessionsInSnapshot),
    (Rule::ConfigFromLog, wire::ClassicSwitch::ConfigFromLog),
    (Rule::ConfigRollsBack, wire::ClassicSwitch::ConfigRollsBack),
    (Rule::OneChange, wire::ClassicSwitch::OneChange),
    (Rule::ChangeAfterOwnEntry, wire::ClassicSwitch::ChangeAfterOwnEntry),
    (Rule::Joint, wire::ClassicSwitch::Joint),
    (Rule::BothMajorities, wire::ClassicSwitch::BothMajorities),
    (Rule::RemovedDoesNotCount, wire::ClassicSwitch::RemovedDoesNotCount),
    (Rule::RoundForReads, wire::ClassicSwitch::RoundForReads),
    (Rule::OwnEntryForReads, wire::ClassicSwitch::OwnEntryForReads),
    (Rule::LeaseNeedsVotes, wire::ClassicSwitch::LeaseNeedsVotes),
    (Rule::LeaseAndRestart, wire::ClassicSwitch::LeaseAndRestart),
    (Rule::LeaseAndTerms, wire::ClassicSwitch::LeaseAndTerms),
    (Rule::LeaseAndTransfer, wire::ClassicSwitch::LeaseAndTransfer),
    (Rule::PreVoteLease, wire::ClassicSwitch::PreVoteLease),
    (Rule::RunOnce, wire::ClassicSwitch::RunOnce),
    (Rule::CatchUp, wire::ClassicSwitch::CatchUp),
    (Rule::TransferWhenCaughtUp, wire::ClassicSwitch::TransferWhenCaughtUp),
];

fn links_out(conditions: &LinkConditions) -> wire::Links {
    wire::Links {
        latency_min_us: conditions.latency_min_us,
        latency_max_us: conditions.latency_max_us,
        loss_ppm: conditions.loss_ppm,
        duplicate_ppm: conditions.duplicate_ppm,
        reorder_ppm: conditions.reorder_ppm,
    }
}

fn links_in(links: &wire::Links) -> LinkConditions {
    LinkConditions {
        latency_min_us: links.latency_min_us,
        latency_max_us: links.latency_max_us,
        loss_ppm: links.loss_ppm,
        duplicate_ppm: links.duplicate_ppm,
        reorder_ppm: links.reorder_ppm,
    }
}

fn id_in(path: &str, wire_number: u8) -> Result<ReplicaId, InputError> {
    wire_number
        .checked_sub(1)
        .map(ReplicaId)
        .ok_or_else(|| InputError::new(Code::NoSuch, path, "nodes are numbered from 1"))
}

/// Like [`id_in`], but also rejects a number that is too high for any cluster.
fn bounded_id_in(path: &str, wire_number: u8) -> Result<ReplicaId, InputError> {
    let id = id_in(path, wire_number)?;
    if id.0 < REPLICAS_MAX {
        Ok(id)
    } else {
        Err(InputError::new(Code::NoSuch, path, format!("there is no node {id}")))
    }
}

/// The number of the first client. Nodes and clients share one range of numbers.
const FIRST_CLIENT_NUMBER: u8 = 101;

/// Reads an endpoint of a link, which is a replica or a client.
fn endpoint_in(path: &str, wire_number: u8) -> Result<ReplicaId, InputError> {
    match wire_number.checked_sub(FIRST_CLIENT_NUMBER) {
        None => bounded_id_in(path, wire_number),
        Some(client_index) if client_index < CLIENTS_MAX => Ok(client_id(client_index)),
        Some(_) => Err(InputError::new(
            Code::NoSuch,
            path,
            format!("clients are numbered from {FIRST_CLIENT_NUMBER}, and there are at most {CLIENTS_MAX}"),
        )),
    }
}

fn client_in(path: &str, wire_number: u8) -> Result<u8, InputError> {
    let message = || format!("clients are numbered from {FIRST_CLIENT_NUMBER}");
    // Files from before version 1.0 number their clients from 1.
    let first_number = if wire_number <= CLIENTS_MAX { 1 } else { FIRST_CLIENT_NUMBER };
    wire_number.checked_sub(first_number).ok_or_else(|| InputError::new(Code::NoSuch, path, message()))
}

const fn timer_out(kind: TimerKind) -> wire::TimerKind {
    match kind {
        TimerKind::Election => wire::TimerKind::Election,
        TimerKind::Fetch => wire::TimerKind::Fetch,
        TimerKind::CheckQuorum => wire::TimerKind::CheckQuorum,
        TimerKind::BeginQuorumEpoch => wire::TimerKind::BeginQuorumEpoch,
        TimerKind::Request => wire::TimerKind::Request,
        TimerKind::RetryBackoff => wire::TimerKind::RetryBackoff,
        TimerKind::LongPoll => wire::TimerKind::LongPoll,
        TimerKind::Shutdown => wire::TimerKind::Shutdown,
        TimerKind::Linger => wire::TimerKind::Linger,
        TimerKind::Heartbeat => wire::TimerKind::Heartbeat,
        TimerKind::UpdateVoter => wire::TimerKind::UpdateVoter,
        TimerKind::VoterChange => wire::TimerKind::VoterChange,
        TimerKind::Transfer => wire::TimerKind::Transfer,
        TimerKind::CatchUp => wire::TimerKind::CatchUp,
    }
}

fn timer_in(path: &str, kind: &wire::TimerKind, peer: Option<u8>) -> Result<Timer, InputError> {
    let (kind, needs_peer) = match kind {
        wire::TimerKind::Election => (TimerKind::Election, false),
        wire::TimerKind::Fetch => (TimerKind::Fetch, false),
        wire::TimerKind::CheckQuorum => (TimerKind::CheckQuorum, false),
        wire::TimerKind::BeginQuorumEpoch => (TimerKind::BeginQuorumEpoch, false),
        wire::TimerKind::Request => (TimerKind::Request, true),
        wire::TimerKind::RetryBackoff => (TimerKind::RetryBackoff, true),
        wire::TimerKind::LongPoll => (TimerKind::LongPoll, false),
        wire::TimerKind::Shutdown => (TimerKind::Shutdown, false),
        wire::TimerKind::Linger => (TimerKind::Linger, false),
        wire::TimerKind::Heartbeat => (TimerKind::Heartbeat, false),
        wire::TimerKind::UpdateVoter => (TimerKind::UpdateVoter, false),
        wire::TimerKind::VoterChange => (TimerKind::VoterChange, false),
        wire::TimerKind::Transfer => (TimerKind::Transfer, false),
        wire::TimerKind::CatchUp => (TimerKind::CatchUp, false),
    };
    let path = format!("{path}.peer");
    let peer = peer.map(|peer| id_in(&path, peer)).transpose()?;
    if peer.is_some() != needs_peer {
        return Err(InputError::new(
            Code::Contradiction,
            path,
            "a peer is required for per-peer timers and not allowed for others",
        ));
    }
    Ok(Timer { kind, peer })
}

const fn client_timer_out(timer: ClientTimer) -> wire::Alarm {
    match timer {
        ClientTimer::Timeout => wire::Alarm::Timeout,
        ClientTimer::Retry => wire::Alarm::Retry,
        ClientTimer::Next => wire::Alarm::Next,
    }
}

const fn client_timer_in(alarm: &wire::Alarm) -> ClientTimer {
    match alarm {
        wire::Alarm::Timeout => ClientTimer::Timeout,
        wire::Alarm::Retry => ClientTimer::Retry,
        wire::Alarm::Next => ClientTimer::Next,
    }
}

fn flight_in(path: &str, flight: &wire::Flight) -> Result<FlightName, InputError> {
    let from = endpoint_in(&format!("{path}.from"), flight.from)?;
    Ok((from, endpoint_in(&format!("{path}.to"), flight.to)?, flight.number, flight.is_copy))
}

/// Reads the sides of a network partition. They become groups 1, 2 and so on, and unlisted nodes stay in group 0.
fn groups_in(path: &str, groups: &[Vec<u8>]) -> Result<Groups, InputError> {
    let mut partition = Groups::default();
    for (index, group) in groups.iter().enumerate() {
        let group_number =
            u8::try_from(index + 1).map_err(|_| InputError::new(Code::TooMuch, path, "there are too many groups"))?;
        for &member in group {
            let id = endpoint_in(path, member)?;
            if partition.of(id) != 0 {
                return Err(InputError::new(Code::Contradiction, path, "a node or client is in two groups"));
            }
            partition.put(id, group_number);
        }
    }
    Ok(partition)
}

/// Lists the members of each side of a network partition, except those of the implicit group 0.
fn groups_out(groups: &Groups) -> Vec<Vec<u8>> {
    let mut members_by_group = vec![Vec::new(); usize::from(groups.last())];
    for (id, group) in groups.apart() {
        if let Some(members) = members_by_group.get_mut(usize::from(group) - 1) {
            members.push(display_number(id));
        }
    }
    members_by_group
}

/// The user-facing number of a node (from 1) or a client (from 101).
#[must_use]
pub fn display_number(id: ReplicaId) -> u8 {
    client_number(id).map_or(id.0 + 1, |client| client + FIRST_CLIENT_NUMBER)
}

fn sync_mode_out(mode: SyncMode) -> wire::SyncMode {
    match mode {
        SyncMode::Blocking => wire::SyncMode::Blocking,
        SyncMode::Background => wire::SyncMode::Background,
    }
}

const fn sync_mode_in(mode: wire::SyncMode) -> SyncMode {
    match mode {
        wire::SyncMode::Blocking => SyncMode::Blocking,
        wire::SyncMode::Background => SyncMode::Background,
    }
}

pub fn disk_out(disk: DiskSettings) -> wire::Disk {
    let DiskSettings { sync_interval_us, durations, .. } = disk;
    let Durations { sync_us, apply_us, snapshot_us, sync_mode, .. } = durations;
    wire::Disk { sync_interval_us, sync_us, apply_us, snapshot_us, sync_mode: sync_mode_out(sync_mode) }
}

pub(in crate::scenario) fn command_out(command: Command) -> wire::Command {
    let flight_out = |(from, to, number, is_copy): FlightName| wire::Flight {
        from: display_number(from),
        to: display_number(to),
        number,
        is_copy,
    };
    match command {
        Command::Crash { replica, keep_unflushed } => {
            wire::Command::Crash { replica: display_number(replica), keep_unflushed }
        }
        Command::Restart { replica, is_wiped } => wire::Command::Restart { replica: display_number(replica), is_wiped },
        Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } } => {
            wire::Command::RunDelivery { from: display_number(from), to: display_number(to), number, is_copy }
        }
        Command::RunNow { event: EventName::Timer { replica, timer, number } } => wire::Command::RunTimer {
            replica: display_number(replica),
            kind: timer_out(timer.kind),
            peer: timer.peer.map(display_number),
            number,
        },
        Command::RunNow { event: EventName::Task { replica, number } } => {
            wire::Command::RunTask { replica: display_number(replica), number }
        }
        Command::Append { replica, key, value, count } => {
            wire::Command::Append { replica: display_number(replica), key, value: Big(value), count }
        }
        Command::Resign { replica } => wire::Command::Resign { replica: display_number(replica) },
        Command::ChangeMembers { replica, change, nodes } => wire::Command::ChangeMembers {
            replica: display_number(replica),
            how: match change {
                MemberChange::Add => wire::MemberChange::Add,
                MemberChange::Remove => wire::MemberChange::Remove,
                MemberChange::Learn => wire::MemberChange::Learn,
                MemberChange::Replace => wire::MemberChange::Replace,
            },
            who: nodes.iter().map(display_number).collect(),
        },
        Command::Transfer { replica, to } => {
            wire::Command::Transfer { replica: display_number(replica), to: to.map(display_number) }
        }
        Command::Ask { replica, request: StateMachineRequest::Read { key } } => {
            wire::Command::Read { replica: display_number(replica), key }
        }
        Command::Ask { replica, request: StateMachineRequest::Register } => {
            wire::Command::Register { replica: display_number(replica) }
        }
        Command::Ask { replica, request: StateMachineRequest::Add { session, number, key, by } } => {
            wire::Command::Add { replica: display_number(replica), session, number, key, by }
        }
        Command::TakeSnapshot { replica } => wire::Command::TakeSnapshot { replica: display_number(replica) },
        Command::Upgrade { replica } => wire::Command::Upgrade { replica: display_number(replica) },
        Command::Shutdown { replica, timeout_ms } => {
            wire::Command::Shutdown { replica: display_number(replica), timeout_ms }
        }
        Command::Cancel { replica, number } => wire::Command::Cancel { replica: display_number(replica), number },
        Command::Drop { from, to, number, is_copy } => {
            wire::Command::Drop { from: display_number(from), to: display_number(to), number, is_copy }
        }
        Command::SetHeld { from, to, number, is_copy, is_held } => {
            wire::Command::SetHeld { from: display_number(from), to: display_number(to), number, is_copy, is_held }
        }
        Command::Delay { from, to, number, is_copy, by_us } => {
            wire::Command::Delay { from: display_number(from), to: display_number(to), number, is_copy, by_us }
        }
        Command::Swap { one, other } => wire::Command::Swap { one: flight_out(one), other: flight_out(other) },
        Command::PushBack { event: EventName::Timer { replica, timer, number }, by_us } => {
            wire::Command::PushBackTimer {
                replica: display_number(replica),
                kind: timer_out(timer.kind),
                peer: timer.peer.map(display_number),
                number,
                by_us,
            }
        }
        Command::PushBack { event: EventName::Client { client, timer, number }, by_us } => {
            wire::Command::PushBackClient {
                client: display_number(client_id(client)),
                alarm: client_timer_out(timer),
                number,
                by_us,
            }
        }
        Command::PushBack { event: EventName::Delivery { .. } | EventName::Task { .. }, .. } => {
            unreachable!("the validator lets only timers be pushed back")
        }
        Command::RunNow { event: EventName::Client { client, timer, number } } => wire::Command::RunClient {
            client: display_number(client_id(client)),
            alarm: client_timer_out(timer),
            number,
        },
        Command::SpaceTimers { apart_us } => wire::Command::SpaceTimers { apart_us },
        Command::SetTimeout { replica, after_us } => {
            wire::Command::SetTimeout { replica: display_number(replica), after_us }
        }
        Command::Edit { replica, edit: edit @ (StateEdit::Candidate | StateEdit::Leader) } => {
            wire::Command::SetRole { replica: display_number(replica), is_leader: edit == StateEdit::Leader }
        }
        Command::Edit { replica, edit: StateEdit::Progress { follower, next_index, match_index } } => {
            wire::Command::SetProgress {
                replica: display_number(replica),
                follower: display_number(follower),
                next_index,
                match_index,
            }
        }
        Command::NumberEntries => wire::Command::NumberEntries,
        Command::Pause { replica } => wire::Command::Pause { replica: display_number(replica) },
        Command::Resume { replica } => wire::Command::Resume { replica: display_number(replica) },
        Command::SetClock { replica, rate_ppm } => {
            wire::Command::SetClock { replica: display_number(replica), rate_ppm }
        }
        Command::Partition { groups } => wire::Command::Partition { groups: groups_out(&groups) },
        Command::Heal => wire::Command::Heal,
        Command::AddClient { options: ClientOptions { timeout_ms, backoff_ms, attempts, writes } } => {
            let writes = match writes {
                Writes::Set => wire::Writes::Set,
                Writes::Add => wire::Writes::Add,
                Writes::AddOnce => wire::Writes::AddOnce,
            };
            wire::Command::AddClient { timeout_ms, backoff_ms, attempts, writes }
        }
        Command::ClientRead { client, key } => {
            wire::Command::ClientRead { client: display_number(client_id(client)), key }
        }
        Command::ClientRequest { client, key, value } => {
            wire::Command::ClientRequest { client: display_number(client_id(client)), key, value: Big(value) }
        }
        Command::SetRate { client, every_us } => {
            wire::Command::SetRate { client: display_number(client_id(client)), every_us }
        }
        Command::Duplicate { from, to, number, after_us } => {
            wire::Command::Duplicate { from: display_number(from), to: display_number(to), number, after_us }
        }
        Command::SetCut { from, to, is_cut } => {
            wire::Command::SetCut { from: display_number(from), to: display_number(to), is_cut }
        }
        Command::SetLink { link, conditions } => wire::Command::SetLink {
            link: link.map(|(from, to)| (display_number(from), display_number(to))),
            conditions: links_out(&conditions),
        },
        Command::SetSyncInterval { replica, interval_us } => {
            wire::Command::SetSyncInterval { replica: display_number(replica), interval_us }
        }
        Command::SetDurations { replica, durations: Durations { sync_us, apply_us, snapshot_us, sync_mode, .. } } => {
            let (replica, sync_mode) = (display_number(replica), sync_mode_out(sync_mode));
            wire::Command::SetDurations { replica, sync_us, apply_us, snapshot_us, sync_mode }
        }
        Command::StallDisk { replica, duration_us } => {
            wire::Command::StallDisk { replica: display_number(replica), duration_us }
        }
        Command::TakeBackup { replica } => wire::Command::TakeBackup { replica: display_number(replica) },
        Command::RestartFromBackup { replica } => wire::Command::RestartFromBackup { replica: display_number(replica) },
        Command::RestartTruncated { replica, offset } => {
            wire::Command::RestartTruncated { replica: display_number(replica), offset }
        }
        Command::FailTask { replica, number } => wire::Command::FailTask { replica: display_number(replica), number },
        Command::Reseed { seed } => wire::Command::Reseed { seed },
    }
}

pub(in crate::scenario) fn command_in(path: &str, command: &wire::Command) -> Result<Command, InputError> {
    let read_node_id = |field: &str, wire_number: u8| id_in(&format!("{path}.{field}"), wire_number);
    let read_endpoint = |field: &str, wire_number: u8| endpoint_in(&format!("{path}.{field}"), wire_number);
    let read_client = |wire_number: u8| client_in(&format!("{path}.client"), wire_number);
    Ok(match *command {
        wire::Command::SetSyncInterval { replica, interval_us } => {
            Command::SetSyncInterval { replica: read_node_id("replica", replica)?, interval_us }
        }
        wire::Command::SetDurations { replica, sync_us, apply_us, snapshot_us, sync_mode } => {
            let durations = Durations::new(sync_us, apply_us, snapshot_us, sync_mode_in(sync_mode));
            Command::SetDurations { replica: read_node_id("replica", replica)?, durations }
        }
        wire::Command::StallDisk { replica, duration_us } => {
            Command::StallDisk { replica: read_node_id("replica", replica)?, duration_us }
        }
        wire::Command::FailTask { replica, number } => {
            Command::FailTask { replica: read_node_id("replica", replica)?, number }
        }
        wire::Command::Reseed { seed } => Command::Reseed { seed },
        wire::Command::TakeBackup { replica } => Command::TakeBackup { replica: read_node_id("replica", replica)? },
        wire::Command::RestartFromBackup { replica } => {
            Command::RestartFromBackup { replica: read_node_id("replica", replica)? }
        }
        wire::Command::RestartTruncated { replica, offset } => {
            Command::RestartTruncated { replica: read_node_id("replica", replica)?, offset }
        }
        wire::Command::Crash { replica, keep_unflushed } => {
            Command::Crash { replica: read_node_id("replica", replica)?, keep_unflushed }
        }
        wire::Command::Restart { replica, is_wiped } => {
            Command::Restart { replica: read_node_id("replica", replica)?, is_wiped }
        }
        wire::Command::RunDelivery { from, to, number, is_copy } => Command::RunNow {
            event: EventName::Delivery {
                from: read_endpoint("from", from)?,
                to: read_endpoint("to", to)?,
                number,
                is_copy,
            },
        },
        wire::Command::RunTimer { replica, ref kind, peer, number } => {
            let timer = timer_in(path, kind, peer)?;
            Command::RunNow { event: EventName::Timer { replica: read_node_id("replica", replica)?, timer, number } }
        }
        wire::Command::PushBackTimer { replica, ref kind, peer, number, by_us } => {
            let timer = timer_in(path, kind, peer)?;
            Command::PushBack {
                event: EventName::Timer { replica: read_node_id("replica", replica)?, timer, number },
                by_us,
            }
        }
        wire::Command::PushBackClient { client, ref alarm, number, by_us } => {
            let event = EventName::Client { client: read_client(client)?, timer: client_timer_in(alarm), number };
            Command::PushBack { event, by_us }
        }
        wire::Command::RunClient { client, ref alarm, number } => Command::RunNow {
            event: EventName::Client { client: read_client(client)?, timer: client_timer_in(alarm), number },
        },
        wire::Command::Delay { from, to, number, is_copy, by_us } => {
            Command::Delay { from: read_endpoint("from", from)?, to: read_endpoint("to", to)?, number, is_copy, by_us }
        }
        wire::Command::Swap { ref one, ref other } => Command::Swap {
            one: flight_in(&format!("{path}.one"), one)?,
            other: flight_in(&format!("{path}.other"), other)?,
        },
        wire::Command::SpaceTimers { apart_us } => Command::SpaceTimers { apart_us },
        wire::Command::SetTimeout { replica, after_us } => {
            Command::SetTimeout { replica: read_node_id("replica", replica)?, after_us }
        }
        wire::Command::SetRole { replica, is_leader } => Command::Edit {
            replica: read_node_id("replica", replica)?,
            edit: if is_leader { StateEdit::Leader } else { StateEdit::Candidate },
        },
        wire::Command::SetProgress { replica, follower, next_index, match_index } => Command::Edit {
            replica: read_node_id("replica", replica)?,
            edit: StateEdit::Progress { follower: read_node_id("follower", follower)?, next_index, match_index },
        },
        wire::Command::NumberEntries => Command::NumberEntries,
        wire::Command::Pause { replica } => Command::Pause { replica: read_node_id("replica", replica)? },
        wire::Command::Resume { replica } => Command::Resume { replica: read_node_id("replica", replica)? },
        wire::Command::SetClock { replica, rate_ppm } => {
            Command::SetClock { replica: read_node_id("replica", replica)?, rate_ppm }
        }
        wire::Command::Partition { ref groups } => {
            Command::Partition { groups: groups_in(&format!("{path}.groups"), groups)? }
        }
        wire::Command::Heal => Command::Heal,
        wire::Command::AddClient { timeout_ms, backoff_ms, attempts, ref writes } => {
            let writes = match writes {
                wire::Writes::Set => Writes::Set,
                wire::Writes::Add => Writes::Add,
                wire::Writes::AddOnce => Writes::AddOnce,
            };
            Command::AddClient { options: ClientOptions { timeout_ms, backoff_ms, attempts, writes } }
        }
        wire::Command::ClientRead { client, key } => Command::ClientRead { client: read_client(client)?, key },
        wire::Command::ClientRequest { client, key, value } => {
            Command::ClientRequest { client: read_client(client)?, key, value: value.0 }
        }
        wire::Command::SetRate { client, every_us } => Command::SetRate { client: read_client(client)?, every_us },
        wire::Command::Append { replica, key, value, count } => {
            Command::Append { replica: read_node_id("replica", replica)?, key, value: value.0, count }
        }
        wire::Command::Resign { replica } => Command::Resign { replica: read_node_id("replica", replica)? },
        wire::Command::ChangeMembers { replica, how: ref change, ref who } => Command::ChangeMembers {
            replica: read_node_id("replica", replica)?,
            change: match change {
                wire::MemberChange::Add => MemberChange::Add,
                wire::MemberChange::Remove => MemberChange::Remove,
                wire::MemberChange::Learn => MemberChange::Learn,
                wire::MemberChange::Replace => MemberChange::Replace,
            },
            nodes: nodes_in(&format!("{path}.who"), who)?,
        },
        wire::Command::Transfer { replica, to } => Command::Transfer {
            replica: read_node_id("replica", replica)?,
            to: to.map(|to| read_node_id("to", to)).transpose()?,
        },
        wire::Command::Read { replica, key } => {
            Command::Ask { replica: read_node_id("replica", replica)?, request: StateMachineRequest::Read { key } }
        }
        wire::Command::Register { replica } => {
            Command::Ask { replica: read_node_id("replica", replica)?, request: StateMachineRequest::Register }
        }
        wire::Command::Add { replica, session, number, key, by } => Command::Ask {
            replica: read_node_id("replica", replica)?,
            request: StateMachineRequest::Add { session, number, key, by },
        },
        wire::Command::TakeSnapshot { replica } => Command::TakeSnapshot { replica: read_node_id("replica", replica)? },
        wire::Command::Upgrade { replica } => Command::Upgrade { replica: read_node_id("replica", replica)? },
        wire::Command::Shutdown { replica, timeout_ms } => {
            Command::Shutdown { replica: read_node_id("replica", replica)?, timeout_ms }
        }
        wire::Command::RunTask { replica, number } => {
            Command::RunNow { event: EventName::Task { replica: read_node_id("replica", replica)?, number } }
        }
        wire::Command::Cancel { replica, number } => {
            Command::Cancel { replica: read_node_id("replica", replica)?, number }
        }
        wire::Command::Drop { from, to, number, is_copy } => {
            Command::Drop { from: read_endpoint("from", from)?, to: read_endpoint("to", to)?, number, is_copy }
        }
        wire::Command::SetHeld { from, to, number, is_copy, is_held } => Command::SetHeld {
            from: read_endpoint("from", from)?,
            to: read_endpoint("to", to)?,
            number,
            is_copy,
            is_held,
        },
        wire::Command::Duplicate { from, to, number, after_us } => {
            Command::Duplicate { from: read_endpoint("from", from)?, to: read_endpoint("to", to)?, number, after_us }
        }
        wire::Command::SetCut { from, to, is_cut } => {
            Command::SetCut { from: read_endpoint("from", from)?, to: read_endpoint("to", to)?, is_cut }
        }
        wire::Command::SetLink { link, ref conditions } => Command::SetLink {
            link: link
                .map(|(from, to)| Ok::<_, InputError>((read_endpoint("link", from)?, read_endpoint("link", to)?)))
                .transpose()?,
            conditions: links_in(conditions),
        },
    })
}

fn nodes_in(path: &str, nodes: &[u8]) -> Result<ReplicaSet, InputError> {
    nodes.iter().enumerate().map(|(index, &number)| bounded_id_in(&format!("{path}[{index}]"), number)).collect()
}

/// Writes a node's initial state. Its log is run-length encoded: the epochs `[1, 1, 3]` become `[(1, 2), (3, 1)]`.
fn start_out(start: &Start) -> wire::Start {
    let mut log: Vec<(u32, u32)> = Vec::new();
    for &epoch in &start.log {
        match log.last_mut() {
            Some((last_epoch, count)) if *last_epoch == epoch => *count += 1,
            _ => log.push((epoch, 1)),
        }
    }
    wire::Start {
        log,
        epoch: start.epoch,
        voted: start.voted.map(|id| id.0 + 1),
        leader: start.leader.map(|id| id.0 + 1),
        high_watermark: start.high_watermark.map(Big),
    }
}

fn start_in(path: &str, start: &wire::Start) -> Result<Start, InputError> {
    let record_count: u64 = start.log.iter().map(|&(_, count)| u64::from(count)).sum();
    if record_count > START_RECORDS_MAX {
        return Err(InputError::new(
            Code::TooMuch,
            format!("{path}.log"),
            format!("there are more than {START_RECORDS_MAX} records"),
        ));
    }
    let read_node_id = |field: &str, wire_number: Option<u8>| {
        wire_number.map(|wire_number| id_in(&format!("{path}.{field}"), wire_number)).transpose()
    };
    Ok(Start {
        log: start.log.iter().flat_map(|&(epoch, count)| (0..count).map(move |_| epoch)).collect(),
        epoch: start.epoch,
        voted: read_node_id("voted", start.voted)?,
        leader: read_node_id("leader", start.leader)?,
        high_watermark: start.high_watermark.map(|offset| offset.0),
    })
}

fn protocol_out(protocol: &ProtocolSettings) -> wire::Protocol {
    match protocol {
        ProtocolSettings::KRaft(kraft) => wire::Protocol::Kraft(wire::KRaft {
            election_timeout_ms: kraft.election_timeout_ms,
            fetch_timeout_ms: kraft.fetch_timeout_ms,
            election_backoff_max_ms: kraft.election_backoff_max_ms,
            request_timeout_ms: kraft.request_timeout_ms,
            retry_backoff_ms: kraft.retry_backoff_ms,
            fetch_max_wait_ms: kraft.fetch_max_wait_ms,
            linger_ms: kraft.linger_ms,
            observers: kraft.observers.iter().map(|id| id.0 + 1).collect(),
            observers_flush: kraft.observers_flush,
            bootstrap: match kraft.bootstrap {
                Bootstrap::Voters => wire::Bootstrap::Voters,
                Bootstrap::Nobody => wire::Bootstrap::Nobody,
            },
            voters_from: match kraft.voters_from {
                VoterSource::Configured => wire::VoterSource::Configured,
                VoterSource::Upgradable => wire::VoterSource::Upgradable,
                VoterSource::Log => wire::VoterSource::Log,
            },
            auto_join: kraft.auto_join,
            moved: kraft.moved.iter().map(|id| id.0 + 1).collect(),
            snapshot_every: kraft.snapshot_every,
            rules: wire::KRaftRules {
                pre_vote: kraft.rules.pre_vote,
                check_quorum: kraft.rules.check_quorum,
                fetched_refuses_pre_vote: kraft.rules.fetched_refuses_pre_vote,
                one_vote: kraft.rules.one_vote,
                vote_on_disk: kraft.rules.vote_on_disk,
                compare_logs: kraft.rules.compare_logs,
                own_epoch: kraft.rules.own_epoch,
                only_voters: kraft.rules.only_voters,
                one_change: kraft.rules.one_change,
            },
        }),
        ProtocolSettings::Classic(raft) => wire::Protocol::Classic(wire::Classic {
            election_min_ms: raft.election_min_ms,
            election_max_ms: raft.election_max_ms,
            heartbeat_ms: raft.heartbeat_ms,
            batch: raft.batch,
            backtracking: match raft.backtracking {
                Backtracking::OneByOne => wire::Backtracking::OneByOne,
                Backtracking::TermHint => wire::Backtracking::TermHint,
                Backtracking::TwoSidedHint => wire::Backtracking::TwoSidedHint,
            },
            refused: match raft.refused {
                WhenRefused::Waits => wire::Refused::Waits,
                WhenRefused::StepsDown => wire::Refused::StepsDown,
            },
            rules: wire::ClassicRules {
                pre_vote: raft.rules.pre_vote,
                check_quorum: raft.rules.check_quorum,
                no_op: raft.rules.no_op,
                no_op_on_demand: raft.rules.no_op_on_demand,
            },
            newcomers: raft.newcomers.iter().map(display_number).collect(),
            snapshot_every: raft.snapshot_every,
            snapshot_keep: raft.snapshot_keep,
            snapshot_chunks: raft.snapshot_chunks,
            catch_up_rounds: raft.catch_up_rounds,
            reads: match raft.reads {
                Reads::Log => wire::Reads::Log,
                Reads::Index => wire::Reads::Index,
                Reads::Lease => wire::Reads::Lease,
                Reads::Local => wire::Reads::Local,
            },
            lease_drift_percent: raft.lease_drift_percent,
            sessions_max: raft.sessions_max,
            off: RULES.iter().filter(|(rule, _)| raft.options.contains(*rule)).map(|(_, name)| name.clone()).collect(),
            pipelining: raft.options.has_pipelining(),
            variants: VARIANTS
                .iter()
                .filter(|(variant, _)| raft.options.has_variant(*variant))
                .map(|(_, name)| name.clone())
                .collect(),
            quorum: raft
                .options
                .quorum()
                .map(|quorum| wire::Quorum { election: quorum.election, commit: quorum.commit }),
        }),
    }
}

const VARIANTS: [(Variant, wire::Variant); 22] = [
    (Variant::VolatileTerm, wire::Variant::VolatileTerm),
    (Variant::VolatileVote, wire::Variant::VolatileVote),
    (Variant::VolatileLog, wire::Variant::VolatileLog),
    (Variant::PersistentCommit, wire::Variant::PersistentCommit),
    (Variant::LongestLogWins, wire::Variant::LongestLogWins),
    (Variant::LastTermOnly, wire::Variant::LastTermOnly),
    (Variant::StrictlyNewerLog, wire::Variant::StrictlyNewerLog),
    (Variant::ResetOnAnyVoteRequest, wire::Variant::ResetOnAnyVoteRequest),
    (Variant::NoResetOnVote, wire::Variant::NoResetOnVote),
    (Variant::ResetOnHigherTerm, wire::Variant::ResetOnHigherTerm),
    (Variant::KeepVoteAcrossTerms, wire::Variant::KeepVoteAcrossTerms),
    (Variant::ClearVoteOnAppend, wire::Variant::ClearVoteOnAppend),
    (Variant::CommitToLogEnd, wire::Variant::CommitToLogEnd),
    (Variant::CommitBeforeCheck, wire::Variant::CommitBeforeCheck),
    (Variant::CommitIfOnAll, wire::Variant::CommitIfOnAll),
    (Variant::MatchFromLogEnd, wire::Variant::MatchFromLogEnd),
    (Variant::MatchCanDecrease, wire::Variant::MatchCanDecrease),
    (Variant::NextIndexFromStart, wire::Variant::NextIndexFromStart),
    (Variant::CountStaleVotes, wire::Variant::CountStaleVotes),
    (Variant::UseStaleResponses, wire::Variant::UseStaleResponses),
    (Variant::NoResetOnAppend, wire::Variant::NoResetOnAppend),
    (Variant::NoResetOnRejectedAppend, wire::Variant::NoResetOnRejectedAppend),
];

/// Reads Raft's disabled and changed rules. `behaviour` is the file's [revision of the
/// rules](wire::Scenario::behaviour).
fn options_in(settings: &wire::Classic, behaviour: u16) -> RuleOptions {
    let disabled_rules = RULES.iter().filter(|(_, name)| settings.off.contains(name));
    let mut options = RuleOptions::ORIGINAL.without(disabled_rules.map(|(rule, _)| *rule));
    options.set_pipelining(settings.pipelining);
    VARIANTS.iter().for_each(|(variant, name)| options.set_variant(*variant, settings.variants.contains(name)));
    options.set_quorum(settings.quorum.as_ref().map(|quorum| Quorum::new(quorum.election, quorum.commit)));
    options.set_revision(if behaviour < 3 { Revision::Original } else { Revision::Repairing });
    options
}

fn protocol_in(protocol: wire::Protocol, behaviour: u16) -> Result<ProtocolSettings, InputError> {
    Ok(match protocol {
        wire::Protocol::Kraft(kraft) => ProtocolSettings::KRaft(KRaftSettings {
            behaviour: match behaviour {
                1 => Behaviour::V1,
                // The protocols share the numbering, and revision 3 changed only Raft.
                2 | 3 => Behaviour::V2,
                _ => Behaviour::V4,
            },
            election_timeout_ms: kraft.election_timeout_ms,
            fetch_timeout_ms: kraft.fetch_timeout_ms,
            election_backoff_max_ms: kraft.election_backoff_max_ms,
            request_timeout_ms: kraft.request_timeout_ms,
            retry_backoff_ms: kraft.retry_backoff_ms,
            fetch_max_wait_ms: kraft.fetch_max_wait_ms,
            linger_ms: kraft.linger_ms,
            observers: nodes_in("protocol.kraft.observers", &kraft.observers)?,
            observers_flush: kraft.observers_flush,
            bootstrap: match kraft.bootstrap {
                wire::Bootstrap::Voters => Bootstrap::Voters,
                wire::Bootstrap::Nobody => Bootstrap::Nobody,
            },
            voters_from: match kraft.voters_from {
                wire::VoterSource::Configured => VoterSource::Configured,
                wire::VoterSource::Upgradable => VoterSource::Upgradable,
                wire::VoterSource::Log => VoterSource::Log,
            },
            auto_join: kraft.auto_join,
            moved: nodes_in("protocol.kraft.moved", &kraft.moved)?,
            snapshot_every: kraft.snapshot_every,
            rules: Rules {
                pre_vote: kraft.rules.pre_vote,
                check_quorum: kraft.rules.check_quorum,
                fetched_refuses_pre_vote: kraft.rules.fetched_refuses_pre_vote,
                one_vote: kraft.rules.one_vote,
                vote_on_disk: kraft.rules.vote_on_disk,
                compare_logs: kraft.rules.compare_logs,
                own_epoch: kraft.rules.own_epoch,
                only_voters: kraft.rules.only_voters,
                one_change: kraft.rules.one_change,
            },
        }),
        wire::Protocol::Classic(raft) => ProtocolSettings::Classic(ClassicSettings {
            election_min_ms: raft.election_min_ms,
            election_max_ms: raft.election_max_ms,
            heartbeat_ms: raft.heartbeat_ms,
            batch: raft.batch,
            backtracking: match raft.backtracking {
                wire::Backtracking::OneByOne => Backtracking::OneByOne,
                wire::Backtracking::TermHint => Backtracking::TermHint,
                wire::Backtracking::TwoSidedHint => Backtracking::TwoSidedHint,
            },
            refused: match raft.refused {
                wire::Refused::Waits => WhenRefused::Waits,
                wire::Refused::StepsDown => WhenRefused::StepsDown,
            },
            rules: classic::Rules {
                pre_vote: raft.rules.pre_vote,
                check_quorum: raft.rules.check_quorum,
                no_op: raft.rules.no_op,
                no_op_on_demand: raft.rules.no_op_on_demand,
            },
            newcomers: nodes_in("protocol.classic.newcomers", &raft.newcomers)?,
            snapshot_every: raft.snapshot_every,
            snapshot_keep: raft.snapshot_keep,
            snapshot_chunks: raft.snapshot_chunks,
            catch_up_rounds: raft.catch_up_rounds,
            reads: match raft.reads {
                wire::Reads::Log => Reads::Log,
                wire::Reads::Index => Reads::Index,
                wire::Reads::Lease => Reads::Lease,
                wire::Reads::Local => Reads::Local,
            },
            lease_drift_percent: raft.lease_drift_percent,
            sessions_max: raft.sessions_max,
            options: options_in(&raft, behaviour),
        }),
    })
}

pub(in crate::scenario) fn run_out(run: &Run) -> wire::Scenario {
    // There is no `..`, so a new field causes a compile error here.
    let Run {
        title,
        replicas,
        names,
        seed,
        links,
        client: ClientSettings { mode: executor_mode, poll_state_max_age_ms },
        protocol,
        extensions,
        starts,
        commands,
        plans,
        chapters,
        position,
        tasks,
        playhead_us,
        digest,
    } = run;
    let placed = |placed_command: &Placed| {
        let Placed { step, tasks, at_us, command, is_planned, check } = *placed_command;
        let command = command_out(command);
        wire::Placed { step: Big(step), tasks, at_us: Big(at_us), command, is_planned, check }
    };
    let plan = |&Plan { at_us, command }: &Plan| wire::Plan { at_us: Big(at_us), command: command_out(command) };
    let chapter = |Chapter { position, text, choices, right, hides_answer, answer, ending }: &Chapter| wire::Chapter {
        position: Big(*position),
        text: text.clone(),
        choices: choices.clone(),
        right: *right,
        hides_answer: *hides_answer,
        answer: answer.clone(),
        ending: ending.map(|ending| match ending {
            ChosenEnding::Until(position) => wire::Ending::Until(Big(position)),
            ChosenEnding::NextLeader => wire::Ending::NextLeader,
        }),
    };
    wire::Scenario {
        format: FORMAT,
        behaviour: match protocol {
            ProtocolSettings::KRaft(settings) if settings.behaviour == Behaviour::Unspecified => Behaviour::V2 as u16,
            ProtocolSettings::KRaft(settings) => settings.behaviour as u16,
            ProtocolSettings::Classic(settings) => match settings.options.revision() {
                Revision::Original => 1,
                // Both of Raft's revisions give the same run in this case, so write the one that every release can
                // read.
                Revision::Unspecified if settings.options.has_pipelining() && !run.can_lose_entries() => 1,
                _ => 3,
            },
        },
        title: title.clone(),
        protocol: protocol_out(protocol),
        replicas: *replicas,
        names: names.clone(),
        seed: Big(*seed),
        links: links_out(links),
        raft_client: wire::RaftClient {
            form: match executor_mode {
                ExecutorMode::SeparateEvents => wire::Form::SeparateEvents,
                ExecutorMode::OnePoll => wire::Form::OnePoll,
            },
            poll_state_max_age_ms: *poll_state_max_age_ms,
        },
        disk: disk_out(extensions.disk),
        reserve_nodes: extensions.reserve_nodes,
        starts: starts.iter().map(start_out).collect(),
        commands: commands.iter().map(placed).collect(),
        plans: plans.iter().map(plan).collect(),
        chapters: chapters.iter().map(chapter).collect(),
        view: wire::View { position: Big(*position), tasks: *tasks, playhead_us: Big(*playhead_us), digest: *digest },
    }
}

/// Whether the format version and the behaviour revision are supported.
pub(in crate::scenario) const fn is_supported_version(format: u16, behaviour: u16) -> bool {
    format == FORMAT && matches!(behaviour, 1..=4)
}

pub(in crate::scenario) fn run_in(scenario: wire::Scenario) -> Result<Run, InputError> {
    if !is_supported_version(scenario.format, scenario.behaviour) {
        let path = if scenario.format == FORMAT { "behaviour" } else { "format" };
        return Err(InputError::new(
            Code::Version,
            path,
            "the scenario was created by an unsupported version of Raftwerk",
        ));
    }
    let plan = |(index, plan): (usize, &wire::Plan)| {
        Ok(Plan { at_us: plan.at_us.0, command: command_in(&format!("plans[{index}].command"), &plan.command)? })
    };
    let placed = |(index, placed_command): (usize, &wire::Placed)| {
        Ok(Placed {
            step: placed_command.step.0,
            tasks: placed_command.tasks,
            at_us: placed_command.at_us.0,
            command: command_in(&format!("commands[{index}].command"), &placed_command.command)?,
            is_planned: placed_command.is_planned,
            check: placed_command.check,
        })
    };
    let chapter = |chapter: wire::Chapter| Chapter {
        position: chapter.position.0,
        text: chapter.text,
        choices: chapter.choices,
        right: chapter.right,
        hides_answer: chapter.hides_answer,
        answer: chapter.answer,
        ending: chapter.ending.map(|ending| match ending {
            wire::Ending::Until(position) => ChosenEnding::Until(position.0),
            wire::Ending::NextLeader => ChosenEnding::NextLeader,
        }),
    };
    let start = |(index, start): (usize, &wire::Start)| start_in(&format!("starts[{index}]"), start);
    let mut extensions = Extensions::default();
    let wire::Disk { sync_interval_us, sync_us, apply_us, snapshot_us, sync_mode } = scenario.disk;
    extensions.disk.sync_interval_us = sync_interval_us;
    extensions.disk.durations = Durations::new(sync_us, apply_us, snapshot_us, sync_mode_in(sync_mode));
    extensions.reserve_nodes = scenario.reserve_nodes;
    Ok(Run {
        title: scenario.title,
        replicas: scenario.replicas,
        names: scenario.names,
        seed: scenario.seed.0,
        links: links_in(&scenario.links),
        client: ClientSettings {
            mode: match scenario.raft_client.form {
                wire::Form::SeparateEvents => ExecutorMode::SeparateEvents,
                wire::Form::OnePoll => ExecutorMode::OnePoll,
            },
            poll_state_max_age_ms: scenario.raft_client.poll_state_max_age_ms,
        },
        protocol: protocol_in(scenario.protocol, scenario.behaviour)?,
        extensions,
        starts: scenario.starts.iter().enumerate().map(start).collect::<Result<_, _>>()?,
        commands: scenario.commands.iter().enumerate().map(placed).collect::<Result<_, _>>()?,
        plans: scenario.plans.iter().enumerate().map(plan).collect::<Result<_, _>>()?,
        chapters: scenario.chapters.into_iter().map(chapter).collect(),
        position: scenario.view.position.0,
        tasks: scenario.view.tasks,
        playhead_us: scenario.view.playhead_us.0,
        digest: scenario.view.digest,
    })
}

impl From<wire::ProtocolName> for Family {
    fn from(name: wire::ProtocolName) -> Self {
        match name {
            wire::ProtocolName::Classic => Self::Classic,
            wire::ProtocolName::Kraft => Self::KRaft,
        }
    }
}
