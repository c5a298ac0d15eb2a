//! The root component, the frame around the features (header, sidebar and footer), and the browser's events.
//!
//! `www/first.html` is a generated picture of the first screen, which is shown until the wasm file has loaded;
//! `www/early.js` hides it on other visits. `www/boot.js` replays a click on it, and splits startup into three tasks.
//! It also holds the run's latest link, so that a panic loses nothing.
//!
//! `www/bridge/` handles files, images and embed messages, which are typed in `protocol.d.ts`. `assets.js` has the
//! hashed names of the files that load on demand.

pub mod bottom_bar;
pub mod callbacks;
pub mod embed;
mod failed_downloads;
pub mod footer;
pub mod header;
pub mod history;
pub mod keyboard;
pub mod listeners;
pub mod message;
mod retained;
pub mod root;
pub mod settings;
pub mod sidebar;
pub mod sizes;
mod slide;
pub mod startup;
pub mod update_offer;
pub mod worker;
