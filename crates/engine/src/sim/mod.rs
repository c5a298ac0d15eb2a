//! A deterministic simulation of a cluster: replicas with their executors, disks, network links and one global clock.
//!
//! [`Sim`] holds the current state. [`History`] records a run, so that any earlier state can be restored.
//!
//! # Invariants
//!
//! A clone of a [`Sim`] behaves exactly like the original. Nothing here reads a real clock, uses external randomness or
//! depends on the iteration order of a hash map.

mod action;
mod clients;
mod cluster;
mod command;
mod extended_trace;
mod fate;
mod history;
mod invariants;
mod names;
mod network;
mod random;
mod settings;
mod trace;
mod work;

pub use self::trace::{Mark, MarkKind, TraceEvent, TraceEventKind};
pub use crate::compat::sim::*;
pub use action::Action;
pub use clients::{
    AppendedAt, Ask, CLIENTS_MAX, ClientNote, ClientOperation, ClientOptions, ClientRequest, ClientState, ClientTimer,
    NetworkMessage, Outcome, Reply, ReplyStatus, Tally, WAITING_MAX, Writes, client_id, client_number,
};
#[doc(hidden)]
pub use cluster::NodeState;
pub use cluster::{Digests, NextEvent, Sim};
pub use command::{Command, CommandError, EventName, FlightName, Groups, Placed, Plan};
#[doc(hidden)]
pub use extended_trace::{Extended, ExtendedEvent, ExtendedNote, StepTrace};
pub use fate::{RequestResult, fate};
pub use history::History;
pub use invariants::{Property, Violation};
pub use names::lost_name;
pub use network::{DeliveryKey, Flight, SendOutcome};
pub use random::{DRAWS_PER_MESSAGE, PPM, Stream, scale};
pub use settings::{DiskSettings, Durations, Extensions, LinkConditions, SimSettings, SyncMode};
pub use work::{DiskLoss, LossCause, NodeWork, QUEUE_MAX, WaitingTask, Work, WorkKind};
