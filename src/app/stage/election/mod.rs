//! *Step through an election*: the user times out nodes and delivers each message, while the clock stands still.
//!
//! It is an ordinary run with a bare layout. It stays a guest however it is edited, so it never replaces the user's own
//! run, and its address restores it. `shell/model/election.rs` puts it on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
