//! *Step through an election*, called an *election by hand* in the code: the user times out, crashes and restarts
//! nodes, and delivers or drops each message, while the clock stands still.
//!
//! It is an ordinary run, shown with fewer controls. It stays a
//! [guest](crate::app::stage::saved_runs::model::current::Runs::is_guest) however it is edited, so it never replaces
//! the user's saved run, and its URL restores it. `shell/model/election.rs` puts it on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
