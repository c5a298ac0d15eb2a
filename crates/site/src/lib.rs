//! Builds the Raftwerk page with Cargo alone, and serves it. Shared by `cargo xtask` and the `raftwerk` command.
//!
//! This crate is an implementation detail of those two; its API may change in any release.

#[cfg(feature = "build")]
mod assets;
mod files;
#[cfg(feature = "build")]
mod lessons;
#[cfg(feature = "build")]
mod manual;
mod on_demand;
mod pages;
#[cfg(feature = "build")]
mod recipe;
#[cfg(feature = "serve")]
mod server;
mod single_file;
#[cfg(feature = "build")]
mod wasm;

#[cfg(feature = "build")]
pub use assets::SOURCES;
pub use files::{Site, base_url};
#[cfg(feature = "build")]
pub use manual::{package_docs, with_published_links};
pub use pages::Page;
#[cfg(feature = "build")]
pub use recipe::Recipe;
#[cfg(feature = "serve")]
pub use server::{Files, Server};
pub use single_file::SINGLE_FILE;
#[cfg(feature = "build")]
pub use wasm::{Compiler, TARGET, has_target};
