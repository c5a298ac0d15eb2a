//! Generates the teaching material that the page loads: the lessons, the story *Invent Raft*, and a demo of what breaks
//! without each rule. See `docs/maintaining/lessons.md`.
//!
//! Scripts drive the simulator, and check that each run does what its text says. `cargo xtask fix` writes the resulting
//! files, and `tests/app/lessons/` verifies that the committed files are current.

mod beats;
mod challenges;
mod chapter;
mod conditions;
pub mod demos;
pub mod files;
pub mod generate;
mod lessons;
mod movements;
mod nodes;
mod plain;
mod plan;
pub mod play;
mod prelude;
mod scenarios;
mod script;
mod steps;
pub mod story;
mod text;
