//! The tasks that a Raft client runs on its executor, and their results.
//!
//! As in Kafka, a [`RaftClient`](super::RaftClient) is the part of a node that runs its *replica*, the protocol state.
//! The *listener* is the replica's state machine. `client/scheduling.rs` decides when each task is queued.

use super::either::AnyMessage;
use super::ids::ReplicaId;
use super::request::{Fault, RequestError, UserRequest};
use super::timers::Timer;
use crate::executor::Work;

/// A unit of work on a Raft client's executor.
#[derive(Clone, Debug)]
pub enum Task {
    /// Polls the state, handles at most one message and updates the listener. Used only with
    /// [`ExecutorMode::OnePoll`](super::ExecutorMode::OnePoll).
    Poll,
    /// A *state poll*, which lets the replica do the work that is due, such as starting an election or sending
    /// heartbeats.
    PollState,
    /// Handles a message from the given replica.
    Message(ReplicaId, AnyMessage),
    /// Updates the listener: applies the newly committed entries, and reports leader changes.
    PollListeners,
    /// Handles an expired timer.
    Timer(Timer),
    /// Handles a user request, such as an append or a shutdown.
    Request(UserRequest),
    /// Passes a message to [`RaftClient::receive`](super::RaftClient::receive), which queues it for handling. A sender
    /// on another thread submits this task, because such a sender has access to the executor but not to the client.
    Arrival(ReplicaId, AnyMessage),
}

/// The kind of a [`Task`], without its payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskKind {
    /// [`Task::Poll`].
    Poll,
    /// [`Task::PollState`].
    PollState,
    /// [`Task::Message`], with its sender.
    Message(ReplicaId),
    /// [`Task::PollListeners`].
    PollListeners,
    /// [`Task::Timer`].
    Timer(Timer),
    /// [`Task::Request`].
    Request,
    /// [`Task::Arrival`], with its sender.
    Arrival(ReplicaId),
}

impl Task {
    #[must_use]
    #[inline]
    pub const fn kind(&self) -> TaskKind {
        match self {
            Self::Poll => TaskKind::Poll,
            Self::PollState => TaskKind::PollState,
            Self::Message(from, _) => TaskKind::Message(*from),
            Self::PollListeners => TaskKind::PollListeners,
            Self::Timer(timer) => TaskKind::Timer(*timer),
            Self::Request(_) => TaskKind::Request,
            Self::Arrival(from, _) => TaskKind::Arrival(*from),
        }
    }
}

/// Why a client's task failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TaskError {
    /// The task caused a fatal error, which stopped the client.
    #[error("the client stopped: {0:?}")]
    Fault(Fault),
    /// The replica rejected the request, and its state is unchanged.
    #[error(transparent)]
    Refused(#[from] RequestError),
    /// The client had already stopped, so the task did not run.
    #[error("the client has stopped")]
    Stopped,
}

impl Work for Task {
    /// For a user request, the log offset that [`Replica::request`](crate::raft::Replica::request) returns. For an
    /// append, that is the offset of the last record, as in Kafka's `prepareAppend`. `None` for all other tasks.
    type Value = Option<u64>;
    type Error = TaskError;
}
