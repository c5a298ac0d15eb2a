//! Components.

pub mod bar;
