//! *Assignments*: a set of practice problems for a class, without a server.
//!
//! A link holds the assignment, and a student's id selects the problems. The student hands in a text with the first
//! answers but no score; the lecturer's page generates the same problems again and grades them. Checksums detect
//! damage, not cheating. `docs/maintaining/stored-data.md` specifies the formats, and `tests/golden/assignments.txt`
//! guards them.
//!
//! Assignments are part of the place *Practice*. Grading runs on the main thread, in short slices.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
