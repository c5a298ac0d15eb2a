//! Links, scenario files, generated schemas, imported logs and pasted logs.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/mod.rs"]
mod common;
#[path = "../common/seeds.rs"]
mod seeds;
#[path = "../common/slow_disks.rs"]
mod slow_disks;
#[path = "../common/unsynced.rs"]
mod unsynced;

mod generated;
mod links;
mod paste;
mod scenarios;
mod trace;
