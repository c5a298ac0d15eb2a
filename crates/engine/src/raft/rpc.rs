//! The RPCs of both protocols, by which shared code tells messages apart.

use super::classic::message::MessageKind as Raft;
use super::either::{AnyKind, Either};
use super::kraft::message::{ChangeKind, MessageKind as Kafka};

/// An RPC of the paper's Raft or of KRaft. It comprises a request and its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rpc {
    /// The only RPC that both protocols have.
    PreVote,
    RequestVote,
    AppendEntries,
    InstallSnapshot,
    TimeoutNow,
    TransferLeader,
    ReadIndex,
    Vote,
    BeginQuorumEpoch,
    EndQuorumEpoch,
    Fetch,
    FetchSnapshot,
    AddVoter,
    RemoveVoter,
    UpdateVoter,
    ApiVersions,
}

/// What the sender of a request wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestPurpose {
    /// A vote or a pre-vote.
    Vote,
    /// As the leader, it wants the receiver to store entries or a snapshot.
    Push,
    /// It wants records or a snapshot from the leader.
    Pull,
    /// It only tells the receiver about a change of leader.
    Announcement,
    /// It wants the receiver to do something for a client or an operator, or to describe itself.
    Service,
}

impl Rpc {
    /// The name, as the paper or Kafka's schemas write it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::PreVote => "PreVote",
            Self::RequestVote => "RequestVote",
            Self::AppendEntries => "AppendEntries",
            Self::InstallSnapshot => "InstallSnapshot",
            Self::TimeoutNow => "TimeoutNow",
            Self::TransferLeader => "TransferLeader",
            Self::ReadIndex => "ReadIndex",
            Self::Vote => "Vote",
            Self::BeginQuorumEpoch => "BeginQuorumEpoch",
            Self::EndQuorumEpoch => "EndQuorumEpoch",
            Self::Fetch => "Fetch",
            Self::FetchSnapshot => "FetchSnapshot",
            Self::AddVoter => "AddVoter",
            Self::RemoveVoter => "RemoveVoter",
            Self::UpdateVoter => "UpdateVoter",
            Self::ApiVersions => "ApiVersions",
        }
    }

    #[must_use]
    pub const fn purpose(self) -> RequestPurpose {
        match self {
            Self::PreVote | Self::RequestVote | Self::Vote => RequestPurpose::Vote,
            Self::AppendEntries | Self::InstallSnapshot => RequestPurpose::Push,
            Self::Fetch | Self::FetchSnapshot => RequestPurpose::Pull,
            Self::TimeoutNow | Self::BeginQuorumEpoch | Self::EndQuorumEpoch => RequestPurpose::Announcement,
            Self::TransferLeader
            | Self::ReadIndex
            | Self::AddVoter
            | Self::RemoveVoter
            | Self::UpdateVoter
            | Self::ApiVersions => RequestPurpose::Service,
        }
    }

    /// Whether it asks for a vote or a pre-vote.
    #[must_use]
    pub const fn is_vote(self) -> bool {
        matches!(self.purpose(), RequestPurpose::Vote)
    }

    /// Whether its request asks the receiver to follow the sender as the leader.
    #[must_use]
    pub const fn asserts_leadership(self) -> bool {
        matches!(self.purpose(), RequestPurpose::Push) || matches!(self, Self::BeginQuorumEpoch)
    }

    /// Whether its messages carry a term or an epoch.
    const fn has_term(self) -> bool {
        !matches!(self.purpose(), RequestPurpose::Service) || matches!(self, Self::UpdateVoter)
    }
}

impl AnyKind {
    /// The RPC to which a request or response belongs; `None` for a client message.
    #[must_use]
    pub const fn rpc(self) -> Option<Rpc> {
        Some(match self {
            Either::Classic(kind) => match kind {
                Raft::PreVote => Rpc::PreVote,
                Raft::RequestVote | Raft::RequestVoteResponse => Rpc::RequestVote,
                Raft::AppendEntries | Raft::Heartbeat | Raft::AppendEntriesResponse => Rpc::AppendEntries,
                Raft::InstallSnapshot | Raft::InstallSnapshotResponse => Rpc::InstallSnapshot,
                Raft::TimeoutNow => Rpc::TimeoutNow,
                Raft::Transfer => Rpc::TransferLeader,
                Raft::ReadIndex | Raft::ReadIndexResponse => Rpc::ReadIndex,
                Raft::Client => return None,
            },
            Either::KRaft(kind) => match kind {
                Kafka::PreVote => Rpc::PreVote,
                Kafka::Vote | Kafka::VoteResponse => Rpc::Vote,
                Kafka::BeginQuorumEpoch | Kafka::BeginQuorumEpochResponse => Rpc::BeginQuorumEpoch,
                Kafka::EndQuorumEpoch | Kafka::EndQuorumEpochResponse => Rpc::EndQuorumEpoch,
                Kafka::Fetch | Kafka::FetchResponse => Rpc::Fetch,
                Kafka::FetchSnapshot | Kafka::FetchSnapshotResponse => Rpc::FetchSnapshot,
                Kafka::ChangeVoters(change) | Kafka::ChangeVotersResponse(change) => match change {
                    ChangeKind::Add => Rpc::AddVoter,
                    ChangeKind::Remove => Rpc::RemoveVoter,
                    ChangeKind::Update => Rpc::UpdateVoter,
                },
                Kafka::ApiVersions | Kafka::ApiVersionsResponse => Rpc::ApiVersions,
                Kafka::Client => return None,
            },
        })
    }

    /// Whether messages of this kind carry a term or an epoch.
    #[must_use]
    pub fn has_term(self) -> bool {
        self.rpc().is_some_and(Rpc::has_term)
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
