//! The sources of the lessons, the story and the rule demos. See `docs/maintaining/lessons.md`.
//!
//! A script drives the engine and checks its claims while it runs. `cargo xtask fix` writes the resulting files, and
//! `tests/app/lessons/` verifies that the committed files are current.

mod beats;
mod challenges;
mod chapter;
mod conditions;
pub mod demos;
pub mod files;
pub mod generate;
mod lessons;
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
