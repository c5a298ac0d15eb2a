//! Components. They are shown within the practice page.

pub mod answers;
pub mod challenge;
pub mod collect;
pub mod copyable;
pub mod create;
pub mod screen;
pub mod solve;
pub mod tables;
