//! Components.

pub mod panels;
