//! The executors, both protocols, the simulation and its explanations.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/mod.rs"]
mod common;
#[path = "../common/seeds.rs"]
mod seeds;
#[path = "../common/sleep.rs"]
mod sleep;
#[path = "../common/slow_disks.rs"]
mod slow_disks;
#[path = "../common/unsynced.rs"]
mod unsynced;

mod audit;
mod branches;
mod causes;
mod classic;
mod descriptions;
mod determinism;
mod disks;
mod elections;
mod executor_modes;
mod executors;
mod experiments;
mod extensions;
mod figures;
mod histories;
mod hunt;
mod interventions;
mod kraft;
mod live;
mod next_leaders;
mod outcomes;
mod partial_connectivity;
mod periodic_sync;
mod properties;
mod protocols;
mod questions;
mod safe_changes;
mod simulation;
mod statements;
mod sweeps;
mod transcripts;
