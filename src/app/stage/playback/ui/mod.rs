//! The playback buttons and their menus.

pub mod destinations;
pub mod speed;
pub mod transport;
