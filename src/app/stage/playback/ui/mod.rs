//! The bottom bar, its playback buttons and their menus.

pub mod bar;
pub mod destinations;
pub mod speed;
pub mod transport;
