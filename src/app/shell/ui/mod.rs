//! Components.

pub mod callbacks;
pub mod embed;
pub mod footer;
pub mod header;
pub mod history;
pub mod keyboard;
pub mod listeners;
pub mod message;
pub mod root;
pub mod settings;
pub mod sidebar;
pub mod sizes;
pub mod startup;
pub mod update_offer;
pub mod worker;
