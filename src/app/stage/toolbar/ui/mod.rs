//! Draws the toolbar, its hint and its menus.

pub mod bar;
mod hint;
pub mod menu;
mod setup;
