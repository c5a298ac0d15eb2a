//! Components.

pub mod app;
pub mod keyboard;
pub mod listeners;
pub mod message;
pub mod panel;
pub mod registry;
pub mod root;
pub mod sidebar;
pub mod sizes;
pub mod startup;
pub mod update_offer;
