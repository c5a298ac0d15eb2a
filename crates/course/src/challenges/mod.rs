//! Builds the challenges and exercises of the lessons. See `docs/maintaining/lessons.md`.

pub mod cases;
mod cast;
pub mod clusters;
pub mod design;
pub mod prelude;
