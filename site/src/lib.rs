//! Builds the Raftwerk page with Cargo alone, and serves it. Shared by `cargo xtask` and the `raftwerk` command.
//!
//! This crate is an implementation detail of those two; its API may change in any release.

#[cfg(feature = "build")]
mod assets;
mod files;
mod on_demand;
#[cfg(feature = "serve")]
mod server;
#[cfg(feature = "build")]
mod wasm;

#[cfg(feature = "build")]
pub use assets::{SOURCES, assemble};
pub use files::{Site, base_url};
#[cfg(feature = "serve")]
pub use server::{Files, Server};
#[cfg(feature = "build")]
pub use wasm::{Binary, Compiler, TARGET, has_target};
