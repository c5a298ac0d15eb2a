#![doc = include_str!("crate.md")]

pub mod executor;
#[doc(hidden)]
pub mod order;
pub mod raft;
pub mod sim;
