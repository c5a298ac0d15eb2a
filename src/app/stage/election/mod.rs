//! *Step through an election*, called an *election by hand* in the code: a calm way of showing an ordinary Raft run, in
//! which selecting a node fires its timer, and selecting an arrow delivers its message.
//!
//! Its playback, tools, undo and sharing are the sandbox's. The run stays a
//! [guest](crate::app::stage::saved_runs::model::current::Runs::is_guest) however it is edited, so it never replaces
//! the user's saved run, and its URL restores it. `shell/model/election.rs` puts it on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
