#![doc = include_str!("crate.md")]

mod compat;
pub mod executor;
pub mod raft;
pub mod sim;
