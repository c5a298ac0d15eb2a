//! The protocol view shows what the engine does.

mod arrows;
mod executors;
mod page;
mod panels;
mod rules;
mod runs;
