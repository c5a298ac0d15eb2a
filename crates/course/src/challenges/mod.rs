//! Builds the challenges and exercises of the lessons. See `docs/maintaining/lessons.md`.

pub mod cases;
pub mod clusters;
pub mod prelude;
mod renumbering;
pub mod spec;
