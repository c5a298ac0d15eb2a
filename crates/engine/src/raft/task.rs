//! The tasks that a Raft client runs on its executor, and their results.

use super::either::AnyMessage;
use super::ids::ReplicaId;
use super::request::{Fault, RequestError, UserRequest};
use super::timers::Timer;
use crate::executor::Work;

/// What waits on a client's executor.
#[derive(Clone, Debug)]
pub enum Task {
    /// One poll event: the state, one message, the listeners.
    Poll,
    /// Do what the state asks for.
    PollState,
    /// Take a message.
    Message(ReplicaId, AnyMessage),
    /// Tell the listeners.
    PollListeners,
    /// A timer's time has come.
    Timer(Timer),
    /// Do what somebody asks for.
    Request(UserRequest),
    /// Another thread brings a message: it becomes a message of this client as soon as this runs.
    Arrival(ReplicaId, AnyMessage),
}

/// Which task, without its contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskKind {
    /// [`Task::Poll`].
    Poll,
    /// [`Task::PollState`].
    PollState,
    /// [`Task::Message`], and from whom.
    Message(ReplicaId),
    /// [`Task::PollListeners`].
    PollListeners,
    /// [`Task::Timer`].
    Timer(Timer),
    /// [`Task::Request`].
    Request,
    /// [`Task::Arrival`], and from whom.
    Arrival(ReplicaId),
}

impl Task {
    /// Which task it is.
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
    /// The client cannot go on.
    #[error("the client stopped: {0:?}")]
    Fault(Fault),
    /// The replica refused the request; nothing has changed.
    #[error(transparent)]
    Refused(#[from] RequestError),
    /// The client had stopped before.
    #[error("the client has stopped")]
    Stopped,
}

impl Work for Task {
    /// Of an append the offset of its last record, as `prepareAppend` gives it.
    type Value = Option<u64>;
    type Error = TaskError;
}
