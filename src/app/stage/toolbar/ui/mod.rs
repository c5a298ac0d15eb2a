//! Components.

pub mod bar;
mod hint;
mod setup;
