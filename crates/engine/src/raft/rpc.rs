//! The names of the RPCs, as the paper and Kafka's schemas write them.

use super::classic::message::MessageKind as Raft;
use super::either::{AnyKind, Either};
use super::kraft::message::{ChangeKind, MessageKind as Kafka};

#[doc(hidden)]
impl AnyKind {
    /// The RPC to which a request or response belongs; `None` for a client message.
    #[must_use]
    pub const fn rpc(self) -> Option<&'static str> {
        Some(match self {
            Either::Classic(kind) => match kind {
                Raft::PreVote => "PreVote",
                Raft::RequestVote | Raft::Vote => "RequestVote",
                Raft::AppendEntries | Raft::Heartbeat | Raft::Appended => "AppendEntries",
                Raft::InstallSnapshot | Raft::Stored => "InstallSnapshot",
                Raft::TimeoutNow => "TimeoutNow",
                Raft::Transfer => "TransferLeader",
                Raft::ReadIndex | Raft::ReadIndexAnswer => "ReadIndex",
                Raft::Client => return None,
            },
            Either::KRaft(kind) => match kind {
                Kafka::PreVote => "PreVote",
                Kafka::Vote | Kafka::VoteAnswer => "Vote",
                Kafka::BeginQuorumEpoch | Kafka::BeginQuorumEpochAnswer => "BeginQuorumEpoch",
                Kafka::EndQuorumEpoch | Kafka::EndQuorumEpochAnswer => "EndQuorumEpoch",
                Kafka::Fetch | Kafka::FetchAnswer => "Fetch",
                Kafka::FetchSnapshot | Kafka::FetchSnapshotAnswer => "FetchSnapshot",
                Kafka::ChangeVoters(change) | Kafka::ChangeVotersAnswer(change) => match change {
                    ChangeKind::Add => "AddVoter",
                    ChangeKind::Remove => "RemoveVoter",
                    ChangeKind::Update => "UpdateVoter",
                },
                Kafka::ApiVersions | Kafka::ApiVersionsAnswer => "ApiVersions",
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
