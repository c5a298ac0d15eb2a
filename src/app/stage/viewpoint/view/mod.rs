//! Projections that read nothing but one node's state and its [`Observations`](observations::Observations).

pub mod observations;
pub mod picture;
pub mod table;
pub mod text;
pub mod timeline;
