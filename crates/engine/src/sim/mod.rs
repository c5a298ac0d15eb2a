//! A deterministic simulation of a cluster: nodes with their executors and disks, network links and one global clock.
//!
//! [`Sim`] holds the current state. [`History`] records a run, so that any earlier state can be restored.
//!
//! # Terms
//!
//! - A *run* is one execution of a cluster. Its settings, its random seed and its commands determine it completely.
//! - A *node* is one server. Its *replica* is its protocol state, and its *executor* is its task queue.
//! - A *task* is one entry of that queue, such as handling a message. A *state poll* is the task in which a replica
//!   does whatever is due, such as sending heartbeats. See [`Task`](crate::raft::Task).
//! - *Work* is an operation that can [take simulated time](Durations): syncing the disk (fsync), applying entries or
//!   writing a snapshot. A node is *busy* while work prevents it from running tasks. A *stall* is a period, set by the
//!   user, in which a disk completes no sync or snapshot.
//! - A *client* sends reads and writes to the nodes over the network. [`RaftClient`](crate::raft::RaftClient) is
//!   unrelated: it is Kafka's name for a node's replica together with its executor.
//! - An *event* is something that the simulation has scheduled: a message arrives, a timer fires, a task becomes due,
//!   or work ends.
//! - A [`Command`] is an intervention by the user, such as crashing a node. [`Placed`] adds its place in a run.
//! - A *step* is one event or command, together with the tasks that it causes on one node at that instant. A step is
//!   *open* while only some of those tasks have run.
//! - A *position* is a point in a run: the number of completed steps, and the number of tasks run in the open step.
//! - A *trace* lists what happened in one step. A *note* is an entry of a trace that explains a decision or an effect.
//! - A *digest* is a hash with which a replay verifies that it reproduces a run. See [`Digests`].
//! - *Global* time is the simulation's clock, in microseconds. Each node also has a *local* clock, which can run at a
//!   different rate.
//!
//! Both protocols are described in Kafka's terms:
//!
//! | Here | Raft paper |
//! |---|---|
//! | Epoch | Term |
//! | Record | Log entry |
//! | Offset, from 0 | Log index, from 1 |
//! | High watermark, the offset after the last committed entry | commitIndex |
//!
//! # Invariants
//!
//! A clone of a [`Sim`] behaves exactly like the original. Nothing here reads a real clock, uses external randomness or
//! depends on the iteration order of a hash map.

mod clients;
mod cluster;
mod command;
mod disk_note;
mod fate;
mod history;
mod inputs;
mod invariants;
mod names;
mod network;
mod random;
mod settings;
mod trace;
mod work;

pub use self::trace::{Mark, MarkKind, MessageInTask, TraceEvent, TraceEventKind, command_of, disk_notes_of, notes_of};
pub use clients::{
    AppendedAt, CLIENTS_MAX, ClientNote, ClientOperation, ClientOptions, ClientRequest, ClientState, ClientTimer,
    NetworkMessage, Outcome, Reply, ReplyStatus, RequestMessage, Tally, WAITING_MAX, Writes, client_id, client_number,
};
pub use cluster::{Digests, NextEvent, Sim};
pub use cluster::{HandledInput, NodeState, SubmittedRead};
pub use command::{Command, CommandError, EventName, FlightName, Groups, Placed, Plan};
pub use disk_note::DiskNote;
pub use fate::{RequestResult, fate};
pub use history::History;
pub use inputs::{Input, InputSource, inputs_of};
pub use invariants::{Property, Violation};
pub use network::{DeliveryKey, Flight, SendOutcome};
pub use random::{DRAWS_PER_MESSAGE, PPM, Stream, scale};
pub use settings::{DiskSettings, Durations, Extensions, LinkConditions, SimSettings, SyncMode};
pub use work::{DiskLoss, LossCause, NodeWork, QUEUE_MAX, WaitingTask, Work, WorkKind};
