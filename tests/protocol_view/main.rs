//! The protocol view shows what the engine does.
#![cfg(not(target_arch = "wasm32"))]

mod arrows;
mod executors;
mod page;
mod panels;
mod rules;
mod runs;
