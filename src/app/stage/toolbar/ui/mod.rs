//! Draws the toolbar, its hint and its menus.

pub mod action;
pub mod bar;
pub mod hint;
pub mod menu;
mod setup;
