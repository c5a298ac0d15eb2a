//! State and update logic.

mod beats;
pub mod card;
pub mod challenge;
pub mod content;
pub mod majorities;
mod near_miss;
pub mod outline;
