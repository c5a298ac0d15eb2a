//! The names of the RPCs, as the paper and Kafka's schemas write them.

use super::classic::message::MessageKind as Raft;
use super::either::{AnyKind, Either};
use super::kraft::message::{ChangeKind, MessageKind as Kafka};

impl AnyKind {
    /// The RPC to which a request or response belongs; `None` for a client message.
    #[must_use]
    pub const fn rpc(self) -> Option<&'static str> {
        Some(match self {
            Either::Classic(kind) => match kind {
                Raft::PreVote => "PreVote",
                Raft::RequestVote | Raft::RequestVoteResponse => "RequestVote",
                Raft::AppendEntries | Raft::Heartbeat | Raft::AppendEntriesResponse => "AppendEntries",
                Raft::InstallSnapshot | Raft::InstallSnapshotResponse => "InstallSnapshot",
                Raft::TimeoutNow => "TimeoutNow",
                Raft::Transfer => "TransferLeader",
                Raft::ReadIndex | Raft::ReadIndexResponse => "ReadIndex",
                Raft::Client => return None,
            },
            Either::KRaft(kind) => match kind {
                Kafka::PreVote => "PreVote",
                Kafka::Vote | Kafka::VoteResponse => "Vote",
                Kafka::BeginQuorumEpoch | Kafka::BeginQuorumEpochResponse => "BeginQuorumEpoch",
                Kafka::EndQuorumEpoch | Kafka::EndQuorumEpochResponse => "EndQuorumEpoch",
                Kafka::Fetch | Kafka::FetchResponse => "Fetch",
                Kafka::FetchSnapshot | Kafka::FetchSnapshotResponse => "FetchSnapshot",
                Kafka::ChangeVoters(change) | Kafka::ChangeVotersResponse(change) => match change {
                    ChangeKind::Add => "AddVoter",
                    ChangeKind::Remove => "RemoveVoter",
                    ChangeKind::Update => "UpdateVoter",
                },
                Kafka::ApiVersions | Kafka::ApiVersionsResponse => "ApiVersions",
                Kafka::Client => return None,
            },
        })
    }

    /// Whether messages of this kind carry a term or an epoch.
    #[must_use]
    pub fn has_term(self) -> bool {
        !matches!(self.rpc(), None | Some("TransferLeader" | "ReadIndex" | "AddVoter" | "RemoveVoter" | "ApiVersions"))
    }

    /// The name of the argument that identifies the sender in Figure 2 of the paper, if this RPC has one. The simulated
    /// messages omit that argument, because the network reports the sender.
    #[must_use]
    pub const fn sender_field(self) -> Option<&'static str> {
        match self {
            Either::Classic(Raft::PreVote | Raft::RequestVote) => Some("candidateId"),
            Either::Classic(Raft::AppendEntries | Raft::Heartbeat | Raft::InstallSnapshot) => Some("leaderId"),
            _ => None,
        }
    }
}
