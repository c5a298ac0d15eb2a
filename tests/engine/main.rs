//! The executors, both protocols, the simulation and its explanations.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/mod.rs"]
mod common;
#[path = "../common/patience.rs"]
mod patience;
#[path = "../common/seeds.rs"]
mod seeds;

mod asking;
mod audit;
mod branches;
mod classic;
mod determinism;
mod elections;
mod executors;
mod experiments;
mod figures;
mod forms;
mod hunt;
mod interventions;
mod kraft;
mod live;
mod partial_connectivity;
mod properties;
mod protocols;
mod simulation;
