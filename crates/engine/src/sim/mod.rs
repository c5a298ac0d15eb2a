//! A whole cluster as one deterministic value: replicas on their executors, disks, links, one clock.
//!
//! [`Sim`] is `Clone`; a clone has the same future. Nothing in it reads a clock, takes random numbers from outside, or depends on
//! the order of a hash map. [`History`] remembers where it has been.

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

pub use self::trace::{Mark, Marked, TraceEvent, What};
pub use action::Action;
pub use clients::{
    Alarm, Ask, CLIENTS_MAX, CallNote, ClientOptions, ClientRequest, ClientState, Mail, Outcome, Reply, Says, Taken,
    Tally, WAITING_MAX, Want, Writes, client_id, client_number,
};
#[doc(hidden)]
pub use cluster::NodeState;
pub use cluster::{Digests, NextEvent, Sim};
pub use command::{Command, CommandError, EventName, FlightName, Groups, Placed, Plan};
#[doc(hidden)]
pub use extended_trace::{Extended, ExtendedEvent, ExtendedNote, StepTrace};
pub use fate::{CallFate, fate};
pub use history::History;
pub use invariants::{Property, Violation};
pub use names::lost_name;
pub use network::{DeliveryKey, Fate, Flight};
pub use random::{DRAWS_PER_MESSAGE, PPM, Stream, scale};
pub use settings::{DiskSettings, Durations, Extensions, LinkConditions, SimSettings, SyncMode};
pub use work::{DiskLoss, LossCause, NodeWork, QUEUE_MAX, WaitingTask, Work, WorkKind};
