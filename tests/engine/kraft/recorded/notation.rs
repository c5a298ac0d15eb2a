//! Writes simulated nodes and messages in the notation of the recordings.

use super::recording::NodeState;
use raftwerk::executor::{MICROS_PER_MILLI, NEVER};
use raftwerk::raft::kraft::{Body, Change, ChangeKind, ErrorCode, FetchOutcome, KRaftReplica, ResponseHeader};
use raftwerk::raft::{EpochEnd, Log, Replica, ReplicaId, RoleKind, Timer, TimerKind};
use serde_json::{Value, json};

/// The state of a node, which is `None` while it is down.
pub fn node(replica: Option<&KRaftReplica>, has_voter_set: bool) -> NodeState {
    let Some(replica) = replica else { return [("role".to_owned(), json!("down"))].into() };
    let status = replica.status();
    let (told_epoch, told_leader) = replica.listener().heard().unwrap_or((0, None));
    let fields = [
        ("role", json!(format!("{:?}", status.role).to_lowercase())),
        ("epoch", json!(status.epoch)),
        ("leader", json!(number(status.leader))),
        ("voted", json!(number(status.voted))),
        ("start", json!(replica.log().start().end_offset)),
        ("log", json!(epoch_runs(replica.log()))),
        ("hwm", status.committed.map_or(json!(-1), Value::from)),
        ("applied", json!(replica.listener().next_offset())),
        ("told", json!(format!("{}@{told_epoch}", number(told_leader)))),
        ("voter", json!(replica.may_campaign())),
        ("timeout", main_deadline_ms(replica).map_or(json!(-1), Value::from)),
    ];
    let voters = has_voter_set.then(|| ("voters", json!(list(replica.voters().all().iter()))));
    fields.into_iter().chain(voters).map(|(name, value)| (name.to_owned(), value)).collect()
}

fn main_deadline_ms(replica: &KRaftReplica) -> Option<u64> {
    let deadline_us = |kind| Some(replica.timers().deadline_us(Timer::new(kind))).filter(|&at_us| at_us != NEVER);
    let kind = match replica.status().role {
        _ if deadline_us(TimerKind::Shutdown).is_some() => return None,
        RoleKind::Leader => TimerKind::CheckQuorum,
        RoleKind::Resigned => TimerKind::Election,
        _ if !replica.may_campaign() => return None,
        RoleKind::Follower => TimerKind::Fetch,
        RoleKind::Unattached | RoleKind::Prospective | RoleKind::Candidate => TimerKind::Election,
    };
    deadline_us(kind).map(|at_us| at_us / MICROS_PER_MILLI)
}

fn epoch_runs(log: &Log) -> String {
    let entries = (log.start().end_offset..log.end_offset()).filter_map(|offset| log.get(offset));
    let epochs: Vec<_> = entries.map(|entry| entry.epoch).collect();
    epochs.chunk_by(PartialEq::eq).map(|run| format!("{}x{}", run[0], run.len())).collect::<Vec<_>>().join(" ")
}

pub const fn is_request(body: &Body) -> bool {
    matches!(
        body,
        Body::VoteRequest { .. }
            | Body::BeginQuorumEpochRequest { .. }
            | Body::EndQuorumEpochRequest { .. }
            | Body::FetchRequest { .. }
            | Body::FetchSnapshotRequest { .. }
            | Body::ChangeRequest(_)
            | Body::ApiVersionsRequest
    )
}

/// A message's type, error and fields.
pub fn message(body: &Body) -> String {
    match body {
        Body::VoteRequest { epoch, last_epoch, last_offset, pre_vote } => {
            format!("Vote epoch={epoch} last={last_offset}@{last_epoch} pre={}", u8::from(*pre_vote))
        }
        Body::VoteResponse { header: answer, granted } => {
            format!("Vote {} granted={}", header(answer), u8::from(*granted))
        }
        Body::BeginQuorumEpochRequest { leader, epoch } => format!("BeginQuorumEpoch leader={leader} epoch={epoch}"),
        Body::BeginQuorumEpochResponse { header: answer } => format!("BeginQuorumEpoch {}", header(answer)),
        Body::EndQuorumEpochRequest { leader, epoch, successors } => {
            format!("EndQuorumEpoch leader={leader} epoch={epoch} successors={}", list(successors.iter()))
        }
        Body::EndQuorumEpochResponse { header: answer } => format!("EndQuorumEpoch {}", header(answer)),
        Body::FetchRequest { epoch, offset, last_epoch, high_watermark, .. } => {
            format!("Fetch epoch={epoch} last={offset}@{last_epoch} hwm={high_watermark}")
        }
        Body::FetchResponse { header: answer, high_watermark, outcome } => {
            let outcome = match outcome {
                FetchOutcome::Records(None) => String::new(),
                FetchOutcome::Records(Some(records)) => {
                    format!(" records={}-{}", records.base(), records.base() + records.entries().len() as u64 - 1)
                }
                FetchOutcome::Diverging(end) => format!(" diverging={}", position(end)),
                FetchOutcome::Snapshot(id) => format!(" snapshot={}", position(id)),
            };
            format!("Fetch {} hwm={high_watermark}{outcome}", header(answer))
        }
        Body::FetchSnapshotRequest { epoch, id, .. } => {
            format!("FetchSnapshot epoch={epoch} snapshot={}", position(id))
        }
        Body::FetchSnapshotResponse { header: answer, .. } => format!("FetchSnapshot {}", header(answer)),
        Body::ChangeRequest(Change::Add { voter, .. }) => format!("AddRaftVoter voter={voter}"),
        Body::ChangeRequest(Change::Remove { voter, .. }) => format!("RemoveRaftVoter voter={voter}"),
        Body::ChangeRequest(Change::Update { voter, epoch, .. }) => {
            format!("UpdateRaftVoter voter={voter} epoch={epoch}")
        }
        Body::ChangeResponse { kind: ChangeKind::Update, header: answer } => {
            format!("UpdateRaftVoter {}", header(answer))
        }
        Body::ChangeResponse { kind, header } => format!("{kind:?}RaftVoter {}", error_name(header.error)),
        Body::ApiVersionsRequest => "ApiVersions".to_owned(),
        Body::ApiVersionsResponse { error, .. } => format!("ApiVersions {}", error_name(*error)),
    }
}

fn header(response: &ResponseHeader) -> String {
    format!("{} leader={} epoch={}", error_name(response.error), number(response.leader), response.epoch)
}

/// Kafka's name for an error, such as `FENCED_LEADER_EPOCH`.
fn error_name(error: ErrorCode) -> String {
    let mut name = String::new();
    for letter in format!("{error:?}").chars() {
        if letter.is_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    name
}

fn position(end: &EpochEnd) -> String {
    format!("{}@{}", end.end_offset, end.epoch)
}

fn number(id: Option<ReplicaId>) -> u8 {
    id.map_or(0, |id| id.0 + 1)
}

fn list(ids: impl Iterator<Item = ReplicaId>) -> String {
    ids.map(|id| id.to_string()).collect::<Vec<_>>().join(",")
}
