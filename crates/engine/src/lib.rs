#![doc = include_str!("crate.md")]

pub mod executor;
pub mod raft;
pub mod sim;
